//! Writes a source file anew, with a switch wherever it has mutants.
//!
//! A switch stands in place of a whole expression or block. It holds that piece
//! once for each mutant, changed as `cargo mutants` would change it, and last
//! as it was:
//!
//! ```text
//! (match crate::mutant::chosen() { 17 => a == b, 18 => a > b, _ => a < b })
//! ```
//!
//! Only the last of them has switches of its own, since one mutant is chosen at a time.

use std::{cmp::Reverse, collections::BTreeMap, iter::Peekable, mem, ops::Range};

use anyhow::{Context as _, Result};
use proc_macro2::Span;
use syn::{
    Block, Expr, PatGuard, Signature,
    spanned::Spanned as _,
    visit::{self, Visit},
};

use crate::mutant::{Mutant, Source};

/// A source file with switches.
#[derive(Default)]
pub struct Switched<'a> {
    /// The file.
    pub text: String,
    /// Which bytes of it stand there for the sake of which mutant.
    pub places: Vec<(Range<usize>, &'a Mutant)>,
}

/// The parts of a source file that matter here.
#[derive(Default)]
struct Parts {
    /// What a switch can stand in place of, with the brackets around it.
    pieces: Vec<(Range<usize>, [char; 2])>,
    /// The word `const` before a function, with the function's name.
    constants: Vec<(Range<usize>, String)>,
    /// Whether the expression being visited is an operand of a longer one.
    is_operand: bool,
}

const ROUND: [char; 2] = ['(', ')'];
const CURLY: [char; 2] = ['{', '}'];

impl Parts {
    fn note(&mut self, span: Span, brackets: [char; 2]) {
        self.pieces.push((span.byte_range(), brackets));
    }
}

impl<'ast> Visit<'ast> for Parts {
    fn visit_signature(&mut self, signature: &'ast Signature) {
        if let Some(word) = signature.constness {
            self.constants.push((word.span.byte_range(), signature.ident.to_string()));
        }
        visit::visit_signature(self, signature);
    }

    fn visit_block(&mut self, block: &'ast Block) {
        self.note(block.span(), CURLY);
        visit::visit_block(self, block);
    }

    fn visit_pat_guard(&mut self, pattern: &'ast PatGuard) {
        self.note(pattern.guard.span(), ROUND);
        visit::visit_pat_guard(self, pattern);
    }

    fn visit_expr(&mut self, expr: &'ast Expr) {
        let is_chain = matches!(expr, Expr::Binary(_)) && !has_let(expr);
        match expr {
            // A chain of operators is one piece: `a && b || c` groups anew when one of them changes.
            Expr::Binary(_) if is_chain && !self.is_operand => self.note(expr.span(), ROUND),
            Expr::Unary(_) | Expr::Struct(_) => self.note(expr.span(), ROUND),
            Expr::Match(_) => self.note(expr.span(), CURLY),
            _ => {}
        }
        let outer = mem::replace(&mut self.is_operand, is_chain);
        visit::visit_expr(self, expr);
        self.is_operand = outer;
    }
}

/// Whether it is a condition such as `let Some(a) = b && c`, which can stand nowhere else.
fn has_let(expr: &Expr) -> bool {
    match expr {
        Expr::Let(_) => true,
        Expr::Binary(binary) => has_let(&binary.left) || has_let(&binary.right),
        _ => false,
    }
}

/// Puts switches into a file for those of its mutants that `is_wanted`.
///
/// A switch asks the environment, so a function that holds one cannot be constant.
/// All cease to be but those of the names that `is_constant`.
pub fn switch(
    source: &Source,
    is_wanted: impl Fn(&Mutant) -> bool,
    is_constant: impl Fn(&str) -> bool,
) -> Result<Switched<'_>> {
    let mut parts = Parts::default();
    parts.visit_file(&syn::parse_file(&source.text)?);
    let mut text = source.text.clone();
    for (word, _) in parts.constants.iter().filter(|(_, name)| !is_constant(name)) {
        // Nothing else moves if spaces take its place.
        text.replace_range(word.clone(), &" ".repeat(word.len()));
    }
    let mut switches: BTreeMap<_, Switch<'_>> = BTreeMap::new();
    for mutant in source.mutants.iter().filter(|mutant| is_wanted(mutant)) {
        let holds = |piece: &Range<usize>| piece.start <= mutant.span.start && mutant.span.end <= piece.end;
        let pieces = parts.pieces.iter().filter(|(piece, _)| holds(piece));
        let (piece, brackets) = pieces.min_by_key(|(piece, _)| piece.len()).context(mutant.name.clone())?;
        let switch = Switch { piece: piece.clone(), brackets: *brackets, mutants: Vec::new() };
        let switch = switches.entry((piece.start, Reverse(piece.end))).or_insert(switch);
        switch.mutants.push(mutant);
    }
    let mut switched = Switched::default();
    switched.copy(&text, 0..text.len(), &mut switches.into_values().peekable());
    Ok(switched)
}

/// A piece of a file with the mutants that change it.
struct Switch<'a> {
    piece: Range<usize>,
    brackets: [char; 2],
    mutants: Vec<&'a Mutant>,
}

impl<'a> Switched<'a> {
    /// Copies a part of `text` with the switches in it, which come in order, the outer before the inner.
    fn copy(&mut self, text: &str, part: Range<usize>, switches: &mut Peekable<impl Iterator<Item = Switch<'a>>>) {
        let mut at = part.start;
        while let Some(Switch { piece, brackets, mutants }) = switches.next_if(|next| next.piece.start < part.end) {
            self.text += &text[at..piece.start];
            let start = self.text.len();
            self.text.push(brackets[0]);
            self.text += "match crate::mutant::chosen() { ";
            let head = start..self.text.len();
            for mutant in mutants {
                let Mutant { number, span, replacement, .. } = mutant;
                self.places.push((head.clone(), mutant));
                let start = self.text.len();
                let (before, after) = (&text[piece.start..span.start], &text[span.end..piece.end]);
                self.text += &format!("{number} => {before}{replacement}{after}, ");
                self.places.push((start..self.text.len(), mutant));
            }
            self.text += "_ => ";
            self.copy(text, piece.clone(), switches);
            self.text += " }";
            self.text.push(brackets[1]);
            at = piece.end;
        }
        self.text += &text[at..part.end];
    }
}
