//! A notice appears in every style of output, with the same exit code.

use std::fs;
use std::path::{Path, PathBuf};

use crate::bench::{Home, TRADER, text};
use crate::holdings::PRICES;
use crate::protocol::Protocol;
use crate::start::Running;

fn assert_warns(mars: &Protocol, line: &str, code: i32, words: &str) {
    for (flags, label) in [("", "warning: "), (" --quiet", "warning: "), (" --output json", r#"{"warning":"#)]
    {
        let line = format!("{line}{flags}");
        let said = text(&mars.home.exits(code, &line.split(' ').collect::<Vec<_>>()).get_output().stderr);
        assert!(said.lines().any(|it| it.trim().starts_with(label) && it.contains(words)), "{line}: {said}");
    }
}

#[test]
fn warnings_and_skipped_parts_show_in_every_style() {
    let home = Home::deployed();
    let (chain, mars) = (Running::with(&home, &["--step", "1s"]), Protocol { home });
    mars.run("dev mine 2");
    mars.feed(PRICES);
    mars.run("tx treasury mint 100USDC --from minter");
    mars.run("tx payments open C\u{430}fe --till keeper --from staker");
    let invoice = mars.run("invoice 5USDM --merchant 1 --id a --till keeper --expires 1d");
    for mode in ["--dry-run", "--generate-only"] {
        let pay = format!("tx payments pay {} --from minter {mode}", invoice["link"].as_str().unwrap());
        assert_warns(&mars, &pay, 0, "mixes scripts");
    }
    assert_warns(
        &mars,
        "query gateway mint-memo 100USDC --min-out 200USDM --owner minter",
        0,
        "would be refunded",
    );
    let unread = r#"tx wasm execute usdm {"burn":{"amount":"1","for":"x"}} --from minter --generate-only"#;
    assert_warns(&mars, unread, 0, "ignores the field");

    mars.run("dev set-balance governance 1000MARS");
    let guardian =
        format!(r#"{{"set_guardian":{{"guardian":{{"address":"{TRADER}","sunset":1956528000}}}}}}"#);
    for contract in ["treasury", "oracle"] {
        mars.run(&format!("tx wasm execute {contract} {guardian} --from governance --impersonate"));
    }
    assert_warns(&mars, "tx pause-all --from trader --dry-run", 10, "swap is left out");
    chain.stop();
}

fn sources(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    entries.flat_map(|path| if path.is_dir() { sources(&path) } else { vec![path] }).collect()
}

#[test]
fn only_the_printer_warns_and_only_a_declined_action_guards() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    for (words, home) in
        [("warning: ", "output/printer.rs"), ("note: ", "output/printer.rs"), ("Guarded {", "failure/mod.rs")]
    {
        for file in sources(&root).iter().filter(|file| !file.ends_with(home)) {
            let source = fs::read_to_string(file).unwrap();
            let starts = [format!("\"{words}"), format!("\\n{words}"), format!("Failure::{words}")];
            assert!(!starts.iter().any(|it| source.contains(it)), "{} has {words:?}", file.display());
        }
    }
}
