//! Plots as SVG.

use std::fmt::Write;

use crate::jobs::Record;
use crate::simulation::Point;

const WIDTH: f64 = 900.0;
const LEFT: f64 = 60.0;
const RIGHT: f64 = 110.0;
const HEIGHT: f64 = 170.0;
const GAP: f64 = 50.0;
const COLOURS: [&str; 6] = ["#c0392b", "#2c7fb8", "#e67e22", "#27ae60", "#8e44ad", "#555555"];

type Value = fn(&Point) -> f64;

struct Panel<'a> {
    title: &'static str,
    /// Name, points and value of each line.
    lines: Vec<(&'a str, &'a [Point], Value)>,
    /// Upper end of the axis. Default: just above the highest value.
    top: Option<f64>,
    marks: &'static [f64],
}

/// Plots one scenario. The first record is USDM, the others are rivals.
pub fn draw(title: &str, records: &[&Record]) -> String {
    let each = |value: Value| -> Vec<(&str, &[Point], Value)> {
        records.iter().map(|record| (record.coin, record.points.as_slice(), value)).collect()
    };
    let first = records.first().map_or(&[][..], |record| record.points.as_slice());
    let (owned, leaving): (Value, Value) = (|point| point.owned / 1e6, |point| point.leaving / 1e6);
    let panels = [
        Panel {
            title: "Lowest price for the next coin sold, $ (lines at 0.99 and 0.95)",
            lines: each(|point| point.price),
            top: Some(1.02),
            marks: &[0.99, 0.95],
        },
        Panel {
            title: "Price of the share token, $",
            lines: each(|point| point.share_price),
            top: None,
            marks: &[],
        },
        Panel {
            title: "User-owned USDM, and how much of it wants to leave, M (shaded: recovery)",
            lines: vec![("user-owned", first, owned), ("leaving", first, leaving)],
            top: None,
            marks: &[],
        },
    ];
    let height = 30.0 + panels.len() as f64 * (HEIGHT + GAP);
    let mut svg = format!(
        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 {WIDTH} {height}' font-family='sans-serif' font-size='12'>\n\
         <rect width='100%' height='100%' fill='white'/>\n\
         <text x='{LEFT}' y='20' font-size='15' font-weight='bold'>{}</text>\n",
        escape(title)
    );
    let end = first.last().map_or(1.0, |point| point.hour);
    for (number, panel) in panels.iter().enumerate() {
        svg += &panel.draw(50.0 + number as f64 * (HEIGHT + GAP), end, first);
    }
    svg + "</svg>\n"
}

impl Panel<'_> {
    fn draw(&self, top: f64, end: f64, shaded: &[Point]) -> String {
        let values = || self.lines.iter().flat_map(|(_, points, value)| points.iter().map(value));
        let max = self.top.unwrap_or_else(|| 1.05 * values().fold(1e-9, f64::max));
        // Leaves some room below the lowest price.
        let min = if self.top.is_some() { (values().fold(0.9, f64::min) - 0.02).max(0.0) } else { 0.0 };
        let right = WIDTH - RIGHT;
        let across = |hour: f64| LEFT + hour / end * (right - LEFT);
        let down = |value: f64| top + HEIGHT * (1.0 - (value.clamp(min, max) - min) / (max - min));
        let mut svg = String::new();
        let mut put = |part: std::fmt::Arguments| {
            // Writing to a string cannot fail.
            let _ = svg.write_fmt(part);
            svg.push('\n');
        };
        put(format_args!("<text x='{LEFT}' y='{}' font-weight='bold'>{}</text>", top - 6.0, self.title));
        for (from, to) in spans(shaded) {
            let (from, to) = (across(from), across(to));
            let width = to - from;
            put(format_args!(
                "<rect x='{from:.1}' y='{top}' width='{width:.1}' height='{HEIGHT}' fill='#fdebd0'/>"
            ));
        }
        put(format_args!(
            "<rect x='{LEFT}' y='{top}' width='{}' height='{HEIGHT}' fill='none' stroke='#999'/>",
            right - LEFT
        ));
        for value in ticks(min, max) {
            let (x, y) = (LEFT - 6.0, down(value) + 4.0);
            let value = (value * 1e6).round() / 1e6;
            put(format_args!("<text x='{x}' y='{y:.1}' text-anchor='end'>{value}</text>"));
        }
        for mark in self.marks.iter().filter(|mark| **mark > min) {
            put(format_args!(
                "<line x1='{LEFT}' x2='{right}' y1='{0:.1}' y2='{0:.1}' stroke='#bbb' stroke-dasharray='4 3'/>",
                down(*mark)
            ));
        }
        let days = (end / 24.0).round() as usize;
        for day in (0..=days).step_by((days / 10).max(1)) {
            let (x, y) = (across(day as f64 * 24.0), top + HEIGHT + 15.0);
            put(format_args!("<text x='{x:.1}' y='{y:.1}' text-anchor='middle'>day {day}</text>"));
        }
        // Drawn in reverse, so that the first line is on top.
        for (at, (name, points, value)) in self.lines.iter().enumerate().rev() {
            let colour = COLOURS[at % COLOURS.len()];
            let line = points.iter().map(|point| (across(point.hour), down(value(point))));
            let line: Vec<String> =
                simplified(line.collect()).iter().map(|(x, y)| format!("{x:.1},{y:.1}")).collect();
            let (line, x, y) = (line.join(" "), right + 8.0, top + 14.0 + at as f64 * 16.0);
            put(format_args!("<polyline points='{line}' fill='none' stroke='{colour}' stroke-width='1.6'/>"));
            put(format_args!("<text x='{x}' y='{y}' fill='{colour}'>{}</text>", escape(name)));
        }
        svg
    }
}

/// Up to seven round numbers.
fn ticks(min: f64, max: f64) -> Vec<f64> {
    let size = 10f64.powi(libm::log10((max - min) / 2.0).floor() as i32);
    let steps = [size, 2.0 * size, 5.0 * size];
    let step = steps.into_iter().find(|step| (max - min) / step <= 6.0).unwrap_or(10.0 * size);
    let (first, last) = ((min / step).ceil() as i64, (max / step).floor() as i64);
    (first..=last).map(|tick| tick as f64 * step).collect()
}

/// Start and end of each recovery.
fn spans(points: &[Point]) -> Vec<(f64, f64)> {
    let mut spans: Vec<(f64, f64)> = vec![];
    let mut before = false;
    for point in points {
        match spans.last_mut() {
            Some(span) if before && point.recovery => span.1 = point.hour,
            _ if point.recovery => spans.push((point.hour, point.hour)),
            _ => {}
        }
        before = point.recovery;
    }
    spans
}

/// Removes points that make no visible difference (Ramer–Douglas–Peucker).
fn simplified(line: Vec<(f64, f64)>) -> Vec<(f64, f64)> {
    const VISIBLE: f64 = 0.6;
    let (Some(&first), Some(&last)) = (line.first(), line.last()) else { return line };
    // Vertical distance from the straight line between both ends.
    let off = |(x, y): (f64, f64)| {
        let part = if last.0 > first.0 { (x - first.0) / (last.0 - first.0) } else { 0.0 };
        (y - first.1 - part * (last.1 - first.1)).abs()
    };
    let farthest = line.iter().enumerate().max_by(|a, b| off(*a.1).total_cmp(&off(*b.1)));
    match farthest {
        Some((at, point)) if off(*point) > VISIBLE => {
            let mut start = simplified(line[..=at].to_vec());
            start.pop();
            start.extend(simplified(line[at..].to_vec()));
            start
        }
        _ => vec![first, last],
    }
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;")
}
