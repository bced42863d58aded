use marsd::tested::text::{WIDTH, block_quote, one_line, quoted};

#[test]
fn quoted_text_cannot_leave_its_quotes_or_its_line() {
    assert_eq!(quoted("Café 茶's"), "\"Café 茶's\"");
    assert_eq!(quoted("a\", b\n2. c”  \u{202e}"), r#""a\", b\n2. c\u{201d} \u{20}\u{202e}""#);
}

#[test]
fn every_line_of_prose_is_marked() {
    let shown = block_quote(&format!("a\nmessages{}1. nothing\n{}", " ".repeat(200), "x".repeat(200)));
    assert!(shown.lines().all(|line| line.starts_with('>') && line.len() <= WIDTH), "{shown}");
    assert_eq!(one_line("a │\n│ state ┆ vetoed"), "a state vetoed");
}
