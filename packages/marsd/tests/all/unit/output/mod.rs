mod event;
mod figures;
mod table;

use marsd::tested::{OutputFormat, escape_control};

#[test]
fn control_characters_are_escaped() {
    assert_eq!(escape_control("a µ\tb\nc │"), "a µ\tb\nc │");
    assert_eq!(
        escape_control("\u{1b}[2Ja\rb\u{9b}1A\u{7f}\u{202e}x"),
        "\\u{1b}[2Ja\\u{d}b\\u{9b}1A\\u{7f}\\u{202e}x"
    );
}

#[test]
fn output_format_is_found_in_invalid_arguments() {
    let of = |text: &str| OutputFormat::of_raw_arguments(text.split(' ').map(String::from));
    assert_eq!(of("marsd nope -o json"), OutputFormat::Json);
    assert_eq!(of("marsd --output=json nope"), OutputFormat::Json);
    assert_eq!(of("marsd nope -o text"), OutputFormat::Text);
    assert_eq!(of("marsd nope"), OutputFormat::Text);
}
