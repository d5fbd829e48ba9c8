//! Small files of each format, made here, with what is to be found in them.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a failing test may panic")]

use std::{
    assert_matches,
    io::{Cursor, Write as _},
};

use flate2::{Compression, write::ZlibEncoder};
use plenary_hygiene::{
    check::{check, check_within},
    finding::Kind,
    report::CheckError,
};
use plenary_tests::mutation::mutations;
use zip::{ZipWriter, write::SimpleFileOptions};

fn office(parts: &[(&str, &str)]) -> Vec<u8> {
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in parts {
        writer.start_file(*name, SimpleFileOptions::default()).unwrap();
        writer.write_all(text.as_bytes()).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

fn packed(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

/// A file whose one page shows object 4, the first of `objects`, with `font`.
fn pdf(font: &str, objects: &[(&str, &[u8])]) -> Vec<u8> {
    let pages = format!("<< /Type /Pages /Kids [3 0 R] /Count 1 {} >>", resources(font));
    let frame: [(&str, &[u8]); 3] = [
        ("<< /Type /Catalog /Pages 2 0 R >>", b""),
        (&pages, b""),
        ("<< /Type /Page /Parent 2 0 R /Contents 4 0 R >>", b""),
    ];
    let (mut file, mut table) = (b"%PDF-1.7\n".to_vec(), "0000000000 65535 f \n".to_owned());
    for (number, (value, stream)) in (1..).zip(frame.iter().chain(objects)) {
        table.push_str(&format!("{:010} 00000 n \n", file.len()));
        let head = format!("<< {value} /Length {} >>\nstream\n", stream.len());
        let body = if stream.is_empty() {
            value.as_bytes().to_vec()
        } else {
            [head.as_bytes(), stream, b"\nendstream"].concat()
        };
        file.extend([format!("{number} 0 obj\n").as_bytes(), &body, b"\nendobj\n"].concat());
    }
    let (size, at) = (table.lines().count(), file.len());
    file.extend(
        format!("xref\n0 {size}\n{table}trailer << /Size {size} /Root 1 0 R >>\nstartxref\n{at}\n%%EOF\n").bytes(),
    );
    file
}

fn resources(font: &str) -> String {
    format!("/Resources << /ProcSet [/ImageB] /Font << /F1 << /Type /Font {font} >> >> /XObject << /X 5 0 R >> >>")
}

const HELVETICA: &str = "/Subtype /Type1 /BaseFont /Helvetica";
const HARMLESS: (&str, &[u8]) = ("", b"BT /F1 12 Tf (Terms and definitions) Tj ET");
const ADDRESS: &[u8] = b"BT /F1 12 Tf (anna@example.org) Tj ET";

fn kinds(file: &[u8]) -> Vec<Kind> {
    found(file).into_iter().map(|(_, kind)| kind).collect()
}

fn found(file: &[u8]) -> Vec<(String, Kind)> {
    let findings = check(file).unwrap();
    for finding in &findings {
        for secret in ["anna@example.org", "s3cretKey", "A. Muster", "X1234567"] {
            assert!(!format!("{finding:?}").contains(secret), "{finding:?}");
        }
    }
    findings.into_iter().map(|finding| (finding.place, finding.kind)).collect()
}

fn rows(rows: &[(&str, Kind)]) -> Vec<(String, Kind)> {
    rows.iter().map(|(place, kind)| ((*place).to_owned(), *kind)).collect()
}

#[test]
fn an_office_file_gives_up_its_changes_authors_and_links() {
    let document = r#"<w:document xmlns:w="w"><w:body>
        <w:p><w:r><w:t>Contact: anna@</w:t></w:r><w:r><w:t>example.org</w:t></w:r></w:p>
        <w:p><w:ins w:author="A. Muster" w:date="2017-10-17"><w:r><w:t>new</w:t></w:r></w:ins></w:p>
        <w:p><w:del w:author="A. Muster"><w:r><w:delText>X1234567</w:delText></w:r></w:del></w:p>
        </w:body></w:document>"#;
    let file = office(&[
        ("word/document.xml", document),
        ("word/comments.xml", r#"<w:comments xmlns:w="w"><w:comment w:author="A. Muster"/></w:comments>"#),
        (
            "word/_rels/document.xml.rels",
            r#"<Relationships><Relationship Target="mailto:anna@example.org"/></Relationships>"#,
        ),
        (
            "docProps/core.xml",
            "<c><dc:creator>A. Muster</dc:creator><cp:lastModifiedBy>A. Muster</cp:lastModifiedBy></c>",
        ),
        ("word/media/image1.png", "x"),
        ("notes.txt", "wireless key: s3cretKey\n"),
    ]);
    assert_eq!(
        found(&file),
        rows(&[
            ("word/document.xml, paragraph 1", Kind::Email),
            ("word/document.xml, paragraph 2", Kind::TrackedChange),
            ("word/document.xml, paragraph 3", Kind::TrackedChange),
            ("word/document.xml, paragraph 3", Kind::Identity),
            ("word/comments.xml, paragraph 1", Kind::Comment),
            ("word/_rels/document.xml.rels, paragraph 1", Kind::Email),
            ("docProps/core.xml", Kind::Author),
            ("docProps/core.xml", Kind::Author),
            ("notes.txt", Kind::Secret),
        ])
    );
    assert_eq!(found(&office(&[("word/document.xml", "<d><p><t>Terms and definitions</t></p></d>")])), []);
}

#[test]
fn what_cannot_be_unpacked_or_read_is_named() {
    assert_matches!(check(b"PK\x03\x04 and nothing more"), Err(CheckError::Damaged(_)));
    let broken = office(&[("word/document.xml", "<w:p><w:t>anna@example.org</w:q></w:p>")]);
    let kinds: Vec<Kind> = found(&broken).into_iter().map(|(_, kind)| kind).collect();
    assert_eq!(kinds, [Kind::Email, Kind::Unread]);
    // Entities are not expanded, so that none can grow.
    let bomb = r#"<!DOCTYPE d [<!ENTITY a "aaaaaaaa"><!ENTITY b "&a;&a;&a;">]><d>&b;</d>"#;
    assert_eq!(found(&office(&[("word/document.xml", bomb)])), []);
}

#[test]
fn whoever_commented_or_changed_is_found_in_any_part() {
    for (part, kind) in [
        (r#"<w:sectPrChange w:author="A. Muster"/>"#, Kind::TrackedChange),
        (r#"<w:cellMerge w:author="A. Muster"/>"#, Kind::TrackedChange),
        (r#"<w15:person w15:author="A. Muster"/>"#, Kind::Author),
        (r#"<p188:author name="A. Muster"/>"#, Kind::Author),
        (r#"<p:cmAuthor name="A. Muster"/>"#, Kind::Author),
        (r#"<person displayName="A. Muster"/>"#, Kind::Author),
        (r#"<p188:cm authorId="1"/>"#, Kind::Comment),
        (r#"<threadedComment personId="1"/>"#, Kind::Comment),
        ("<w:p><w:t>Number</w:t><w:tab/><w:t>X1234567</w:t></w:p>", Kind::Identity),
        ("<w:t>anna&#64;example.org</w:t>", Kind::Email),
    ] {
        assert_eq!(kinds(&office(&[("part.xml", part)])), [kind], "{part}");
    }
}

#[test]
fn a_pdf_gives_up_its_text_links_and_author() {
    let text = b"BT /F1 12 Tf (Contact: anna@) Tj 9 0 Td [(exam) -20 (ple.org)] TJ 0 -14 Td (passport \\130) Tj <31323334353637> Tj ET";
    let file = pdf(
        HELVETICA,
        &[
            ("/Filter /FlateDecode", &packed(text)),
            ("<< /Author 6 0 R >>", b""),
            ("(A. Muster)", b""),
            ("<< /S /URI /URI (mailto:anna@example.org) >>", b""),
            ("/Subtype /Image /Filter /DCTDecode", b"\xff\xd8"),
            (&format!("/Subtype /Form /BBox [0 0 1 1] {}", resources(HELVETICA)), ADDRESS),
            ("<< /Subtype /Widget /Rect [0 0 1 1] /T (passport) /V (123456789) >>", b""),
            ("<< /Subtype /Highlight /Rect [0 0 1 1] /T (A. Muster) >>", b""),
            ("/Type /Metadata", b"<dc:creator><rdf:Seq><rdf:li>A. Muster</rdf:li></rdf:Seq></dc:creator>"),
        ],
    );
    assert_eq!(
        found(&file),
        rows(&[
            ("page 1", Kind::Email),
            ("page 1", Kind::Identity),
            ("the properties", Kind::Author),
            ("object 7", Kind::Email),
            ("object 9", Kind::Email),
            ("object 10", Kind::Identity),
            ("object 11", Kind::Comment),
            ("the XMP properties", Kind::Author),
        ])
    );
    let own = "/Subtype /Type1 /Encoding << /Differences [33 /a /at /b /period /c /h] >>";
    assert_eq!(kinds(&pdf(own, &[("", b"BT /F1 9 Tf <212223242526> Tj ET")])), [Kind::Email]);
    assert_eq!(found(&pdf(HELVETICA, &[HARMLESS])), []);
}

#[test]
fn what_was_saved_over_is_found() {
    let before = String::from_utf8(pdf(HELVETICA, &[("", ADDRESS)])).unwrap();
    let (at, earlier) = (before.len(), before.find("xref").unwrap());
    let file = format!("{before}4 0 obj\n<< /Length 1 >>\nstream\n \nendstream\nendobj\n");
    let table = format!("xref\n4 1\n{at:010} 00000 n \ntrailer << /Size 5 /Root 1 0 R /Prev {earlier} >>");
    let file = format!("{file}{table}\nstartxref\n{}\n%%EOF\n", file.len());
    assert_eq!(found(file.as_bytes()), rows(&[("page 1 of an earlier version in the file", Kind::Email)]));
}

#[test]
fn what_a_pdf_hides_is_named() {
    let locked = format!(
        "/Encrypt << /Filter /Standard /V 1 /R 2 /P -4 /O ({0}) /U ({0}) >> /ID [(a) (a)] /Root",
        "x".repeat(32)
    );
    let hidden = [
        pdf("/Subtype /Type0 /Encoding /Identity-H /DescendantFonts []", &[("", b"BT /F1 9 Tf <00410042> Tj ET")]),
        pdf("/Subtype /Type1 /Encoding << /Differences [65 /g7 /g9] >>", &[("", b"BT /F1 9 Tf (AB) Tj ET")]),
        pdf(HELVETICA, &[("/Filter /FlateDecode", b"no such bytes at all")]),
        pdf(HELVETICA, &[("", b"/X Do"), ("/Subtype /Image /Width 1", b"x")]),
        pdf(HELVETICA, &[HARMLESS, ("<< /Type /Filespec /EF << /F 6 0 R >> >>", b""), ("", b"x")]),
        pdf(HELVETICA, &[HARMLESS, ("<< /XFA 6 0 R >>", b"")]),
        String::from_utf8(pdf(HELVETICA, &[HARMLESS])).unwrap().replace("/Root", &locked).into_bytes(),
    ];
    for file in hidden {
        assert_eq!(kinds(&file), [Kind::Unread], "{}", String::from_utf8_lossy(&file));
    }
    assert_matches!(check(b"%PDF-1.7\n1 0 obj << >>\nstream\nabc"), Err(CheckError::Damaged(_)));
}

#[test]
fn no_damage_makes_the_check_panic_or_show_what_it_found() {
    let files = [pdf(HELVETICA, &[("", ADDRESS)]), office(&[("a.xml", "<t>anna@example.org</t>")]), ADDRESS.to_vec()];
    for file in files.iter().flat_map(|file| mutations(file, 1_000)) {
        assert!(!format!("{:?}", check(&file)).contains("anna@example.org"));
    }
}

/// A few kilobytes that inflate to more than the budget are refused, and not held in memory whole.
#[test]
fn a_bomb_is_refused() {
    let file = pdf(HELVETICA, &[("/Filter /FlateDecode", &packed(&vec![b' '; 1 << 20]))]);
    assert_eq!(check_within(&file, 1 << 20), Ok(vec![]));
    assert_eq!(check_within(&file, 1 << 19), Err(CheckError::Inflated));
    assert_eq!(kinds(&pdf(HELVETICA, &[("/Filter /FlateDecode", &packed(&vec![b' '; 9 << 20]))])), [Kind::Unread]);
    let text = " ".repeat(1 << 20);
    let file = office(&[("a.txt", &text), ("b.txt", " ")]);
    assert!(file.len() < 8_192);
    assert_eq!(check_within(&file, (1 << 20) + 1), Ok(vec![]));
    assert_eq!(check_within(&file, 1 << 20), Err(CheckError::Inflated));
}
