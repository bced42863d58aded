//! `marsd doctor`: shows the findings of all checks.

use mars_inspect::doctor::{self, Findings, NOT_CHECKED};
use serde_json::json;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::list;

pub async fn run(context: &Context) -> Outcome {
    let Findings { checks, warnings } = doctor::check(context).await?;
    warnings.iter().for_each(|warning| context.warn(warning));
    let found = checks.iter().filter(|check| check.found.is_err()).count();
    let json = checks.iter().map(|check| {
        let (ok, text) = match &check.found {
            Ok(text) => (true, text),
            Err(text) => (false, text),
        };
        json!({"check": check.name, "ok": ok, "found": text})
    });
    let json = json!({"problems": found, "checks": json.collect::<Vec<_>>()});
    let rows = checks.iter().map(|check| match &check.found {
        Ok(text) if text.starts_with(NOT_CHECKED) => ["?".into(), check.name.clone(), text.clone()],
        Ok(text) => ["ok".into(), check.name.clone(), text.clone()],
        Err(text) => ["PROBLEM".into(), check.name.clone(), text.clone()],
    });
    let shown = Output::new(json, list(&["", "check", "found"], rows));
    if found == 0 { Ok(shown) } else { Err(Failure::Problems { found, shown: Box::new(shown) }) }
}
