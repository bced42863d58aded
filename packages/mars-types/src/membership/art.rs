//! Validates artwork against an SVG allowlist of shapes, text, gradients and filters. Everything else is
//! rejected, so an image cannot run scripts or load resources, even if a wallet inlines it.

use crate::refusal::InvalidInput;

const ELEMENTS: &str = "svg g defs symbol use title desc path rect circle ellipse line polyline polygon \
    text tspan textPath linearGradient radialGradient stop pattern clipPath mask filter feBlend \
    feColorMatrix feComposite feDropShadow feFlood feGaussianBlur feMerge feMergeNode feOffset feTurbulence";

/// Allowed attributes. Links and namespaces are validated separately.
const ATTRIBUTES: &str = "id class style version viewBox preserveAspectRatio width height x y x1 y1 x2 y2 \
    cx cy r rx ry fx fy dx dy d points rotate transform opacity color display visibility shape-rendering \
    paint-order fill fill-opacity fill-rule stroke stroke-width stroke-opacity stroke-linecap \
    stroke-linejoin stroke-miterlimit stroke-dasharray stroke-dashoffset font-family font-size font-style \
    font-weight letter-spacing text-anchor dominant-baseline textLength startOffset offset stop-color \
    stop-opacity gradientUnits gradientTransform spreadMethod patternUnits patternTransform clip-path \
    clip-rule clipPathUnits mask maskUnits filter filterUnits in in2 result mode type values operator \
    stdDeviation flood-color flood-opacity baseFrequency numOctaves seed";

/// Functions allowed in attribute values, in addition to `url(#id)`.
const FUNCTIONS: &str = "rgb rgba hsl hsla matrix translate scale rotate skewX skewY";

/// Punctuation allowed in attribute values. Excludes `&`, `\` and `/`, so that escapes and comments cannot
/// disguise a keyword.
const PUNCTUATION: &str = "#.,:;%+-_(){}'";

/// XML whitespace.
const WHITESPACE: [char; 4] = [' ', '\t', '\n', '\r'];

/// Checks that `art` is a single `svg` element containing only allowed elements and attributes.
pub(super) fn validate_svg(art: &str) -> Result<(), InvalidInput> {
    let (mut rest, mut open) = (art, Vec::new());
    if !art.starts_with("<svg") {
        return Err(invalid_art(art, "an svg element"));
    }
    loop {
        // Text nodes are safe to skip, because no allowed element interprets them.
        let tags = rest.split_once('<').and_then(|(_text, tags)| tags.split_once('>'));
        let (tag, after) = tags.ok_or_else(|| invalid_art(rest, "an end tag for every element"))?;
        if let Some(name) = tag.strip_prefix('/') {
            if open.pop() != Some(name.trim_end_matches(WHITESPACE)) {
                return Err(invalid_art(tag, "the end tag of the last open element"));
            }
        } else if let Some(empty) = tag.strip_suffix('/') {
            check_element(empty)?;
        } else {
            open.push(check_element(tag)?);
        }
        rest = after.trim_start_matches(WHITESPACE);
        if open.is_empty() {
            return if rest.is_empty() {
                Ok(())
            } else {
                Err(invalid_art(rest, "nothing after the svg element"))
            };
        }
    }
}

/// Validates the contents of a start tag and returns the element name.
fn check_element(tag: &str) -> Result<&str, InvalidInput> {
    let (element, mut rest) = tag.split_once(WHITESPACE).unwrap_or((tag, ""));
    if !is_allowlisted(ELEMENTS, element) {
        return Err(invalid_art(element, "an element for shapes, text, gradients or filters"));
    }
    while !rest.trim_matches(WHITESPACE).is_empty() {
        let (name, value, after) =
            split_attribute(rest).ok_or_else(|| invalid_art(rest, "name=\"value\""))?;
        check_attribute(name, value)?;
        rest = after;
    }
    Ok(element)
}

/// Splits off the first attribute, returning its name, its value and the remaining text.
fn split_attribute(text: &str) -> Option<(&str, &str, &str)> {
    let (name, rest) = text.split_once('=')?;
    let rest = rest.trim_start_matches(WHITESPACE);
    let quote = rest.chars().next().filter(|quote| matches!(quote, '"' | '\''))?;
    let (value, after) = rest.strip_prefix(quote)?.split_once(quote)?;
    Some((name.trim_matches(WHITESPACE), value, after))
}

fn check_attribute(name: &str, value: &str) -> Result<(), InvalidInput> {
    let allowed = match name {
        "xmlns" => value == "http://www.w3.org/2000/svg",
        "xmlns:xlink" => value == "http://www.w3.org/1999/xlink",
        "href" | "xlink:href" => value.starts_with('#') && is_safe_value(value),
        _ if is_allowlisted(ATTRIBUTES, name) => is_safe_value(value),
        _ => return Err(invalid_art(name, "an attribute for geometry or appearance")),
    };
    if allowed { Ok(()) } else { Err(invalid_art(value, "a value with no escapes or external references")) }
}

/// Whether a value contains only words, numbers and allowed functions.
fn is_safe_value(value: &str) -> bool {
    let is_safe_char =
        |c: char| c.is_ascii_alphanumeric() || WHITESPACE.contains(&c) || PUNCTUATION.contains(c);
    let functions_allowed = value.split('(').zip(value.split('(').skip(1)).all(|(before, arguments)| {
        let mut words =
            before.trim_end_matches(WHITESPACE).rsplit(|c: char| !c.is_ascii_alphanumeric() && c != '-');
        match words.next().unwrap_or_default() {
            "url" => arguments.starts_with('#'),
            function => is_allowlisted(FUNCTIONS, function),
        }
    });
    value.chars().all(is_safe_char) && functions_allowed
}

fn is_allowlisted(list: &str, name: &str) -> bool {
    list.split(' ').any(|listed| listed == name)
}

/// Builds an error that truncates the offending input, which can be thousands of bytes long.
fn invalid_art(found: &str, expected: &str) -> InvalidInput {
    InvalidInput::new("art", found.chars().take(40).collect::<String>(), expected)
}
