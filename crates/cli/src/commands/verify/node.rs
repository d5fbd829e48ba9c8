//! `plenary verify node`: checks that the signed heads of several nodes belong to one history.
//!
//! Each head must be signed by a quorum of the validators then in office, and
//! each must extend the smaller ones, among them the head that was seen the last
//! time. Nothing is replayed.

use plenary_core::merkle;
use plenary_verifier::checks::{self, TrustedGenesis};

use crate::{
    client::{anchors, remote::Remote, session::Session},
    commands::verify::{
        epochs::Epochs,
        fork::{Fork, SignedHead},
        known_heads::KnownHeads,
        unverified::Unverified,
        verdict,
    },
    exit::Exit,
    problem::Problem,
    screen::Screen,
};

/// What the verdict does not cover.
const NOT_CHECKED: [&str; 3] = [
    "what the log holds: plenary verify ledger replays it",
    "that the validators' keys belong to the organisations named",
    "that the validators did not tell yet another story to somebody else",
];

/// A head, and the node that can lead to it from smaller ones; none for a head that was seen before.
pub type HeadOfNode<'a> = (SignedHead, Option<&'a Remote>);

/// Compares the nodes at `urls`.
pub fn run(
    urls: &[String],
    since: Option<&std::path::Path>,
    anchor: Option<&str>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let nodes: Vec<Remote> = urls.iter().map(|url| session.remote.another(url)).collect::<Result<_, _>>()?;
    let (mut first, mut trust) = (None, None);
    let mut trusted = Vec::with_capacity(nodes.len());
    for node in &nodes {
        let line = node.ask(async |client| client.genesis().await)?.line;
        let found = plenary_core::genesis::Genesis::ledger(line.as_bytes());
        let first = *first.get_or_insert(found);
        trust = anchors::choose(anchor, session.machine, first)?;
        let genesis = checks::genesis_is_trusted(line.as_bytes(), trust).map_err(Unverified::Gap);
        trusted.push(genesis.map_err(|why| if trust.is_some() { why.about(node.url()) } else { why }));
    }
    let seen = first.map(|ledger| KnownHeads::of(ledger, session.machine));
    let result = trusted.into_iter().collect::<Result<Vec<TrustedGenesis>, Unverified>>().and_then(|trusted| {
        let (mut shown, mut longest): (Vec<HeadOfNode<'_>>, Option<Epochs>) = (Vec::new(), None);
        for (node, trusted) in nodes.iter().zip(&trusted) {
            let (head, epochs) = Epochs::fetch(node, trusted).map_err(|why| why.about(node.url()))?;
            shown.push((head, Some(node)));
            if longest.as_ref().is_none_or(|longest| longest.term.epoch < epochs.term.epoch) {
                longest = Some(epochs);
            }
        }
        let mut heads: Vec<HeadOfNode<'_>> = Vec::new();
        if let (Some(seen), Some(epochs)) = (&seen, &longest) {
            heads.extend(seen.heads(since, epochs)?.into_iter().map(|head| (head, None)));
        }
        heads.extend(shown);
        one_history(heads)
    });
    let evidence = seen.as_ref().map(KnownHeads::evidence);
    let heads = result.or_else(|unverified| unverified.tell(trust, &NOT_CHECKED, evidence, screen))?;
    verdict::show((Exit::Done, &verified(&heads)), trust, &NOT_CHECKED, screen)?;
    if let Some((seen, head)) = seen.zip(heads.last()) {
        seen.keep(head, screen)?;
    }
    screen.done("plenary verify ledger")
}

/// The heads by size, if each extends the one before it.
pub fn one_history(mut heads: Vec<HeadOfNode<'_>>) -> Result<Vec<SignedHead>, Unverified> {
    heads.sort_by_key(|(head, _)| head.checkpoint.head.size);
    // The node with the largest log can prove the way from any head to any other.
    let last = heads.iter().rev().find_map(|(head, node)| node.map(|node| (head.checkpoint.head.size, node)));
    for pair in heads.windows(2) {
        let ([(first, _), (second, node)], Some((size, guide))) = (pair, last) else { continue };
        let signed = second.checkpoint.head.size;
        if size < signed {
            return Err(Unverified::Behind { node: guide.url(), size, signed });
        }
        extends(first, second, node.unwrap_or(guide))?;
    }
    Ok(heads.into_iter().map(|(head, _)| head).collect())
}

fn extends(first: &SignedHead, second: &SignedHead, node: &Remote) -> Result<(), Unverified> {
    let (small, large) = (first.checkpoint.head, second.checkpoint.head);
    let path = node.path_between(small, large)?;
    let fork = |path| Unverified::Fork(Box::new(Fork { first: first.clone(), second: second.clone(), path }));
    merkle::verify_consistency(&small, &large, &path).map_err(|_| fork(path))
}

fn verified(heads: &[SignedHead]) -> String {
    let lines: String = heads
        .iter()
        .map(|SignedHead { from, checkpoint }| {
            let signed: Vec<String> = checkpoint.cosignatures.iter().map(|it| it.name.to_string()).collect();
            let head = checkpoint.head;
            format!(
                "  head          {} entries, {from}\n                {}\n                signed by {}\n",
                head.size,
                head.root,
                signed.join(", ")
            )
        })
        .collect();
    format!("VERIFIED   {} heads are of one history\n\n{lines}", heads.len())
}
