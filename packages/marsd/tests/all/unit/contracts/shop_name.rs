use marsd::tested::shop_name::{is_like_ascii, is_usual, normalized, shown, suspicion};

#[test]
fn accents_are_composed() {
    assert_eq!(normalized("Cafe\u{301}"), "Caf\u{e9}");
}

#[test]
fn shared_vectors() {
    let vectors = include_str!("../../../../../../tests/vectors/shop-names.json");
    let vectors: std::collections::BTreeMap<String, Vec<String>> = serde_json::from_str(vectors).unwrap();
    for name in &vectors["ordinary"] {
        assert_eq!(shown(name), format!("\"{name}\""));
    }
    for name in &vectors["suspicious"] {
        assert!(suspicion(name).is_some(), "{name}");
    }
}

/// Browsers do not have Unicode's security data.
#[test]
fn the_web_app_has_the_same_character_classes() {
    let usual: Vec<char> = ('\u{80}'..=char::MAX).filter(|c| is_usual(*c)).collect();
    let ranges = |class: fn(char) -> bool| {
        let points: Vec<u32> = usual.iter().copied().filter(|c| class(*c)).map(u32::from).collect();
        let ranges = points.chunk_by(|a, b| a + 1 == *b).map(|run| match run {
            [first, .., last] => format!("{first:x}-{last:x}"),
            _ => format!("{:x}", run[0]),
        });
        ranges.collect::<Vec<_>>().join(" ")
    };
    let classes = serde_json::json!({"like_ascii": ranges(is_like_ascii), "usual": ranges(is_usual)});
    let classes = format!("{classes:#}\n");
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../mars-types/meanings/characters.json");
    if std::env::var_os("UPDATE_SNAPSHOTS").is_some() {
        std::fs::write(file, &classes).unwrap();
    }
    assert!(std::fs::read_to_string(file).unwrap() == classes, "run this test with UPDATE_SNAPSHOTS=1");
}

#[test]
fn imitations_are_spelled_out() {
    for (name, warning) in [
        ("M\u{430}rs", r#"mixes scripts: "M\u{430}rs""#),
        ("\u{421}\u{43e}\u{43e}\u{440}", "only looks like ASCII"),
        ("\u{ff2d}ars", "only looks like ASCII"),
        ("Cafe\u{301}", r#"unusual characters: "Cafe\u{301}""#),
        ("C\u{251}fé", "unusual characters"),
    ] {
        assert!(shown(name).contains(warning), "{}", shown(name));
    }
}

#[test]
fn a_name_cannot_leave_its_quotes() {
    let text = shown("a\"\u{201d}│\n\u{202e}");
    assert_eq!(text.lines().next(), Some(r#""a\"\u{201d}\u{2502}\n\u{202e}""#));
}
