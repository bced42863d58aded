//! Checks tests/coverage.md and pages of the manual against the sources.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

const COVERAGE: &str = "packages/mars-testing/tests/coverage.md";

pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(root().join(&path)).unwrap_or_else(|error| panic!("{:?}: {error}", path.as_ref()))
}

/// Words between backticks in the format of a test name.
fn named(text: &str) -> Vec<&str> {
    let quoted = text.split('`').skip(1).step_by(2);
    let word = |part: &str| part.chars().all(|c| c.is_ascii_alphanumeric() || "_:/-".contains(c));
    quoted.filter(|name| word(name) && (name.contains("::") || name.split('/').count() == 2)).collect()
}

/// The file that should contain a test of this name.
fn file(place: &str) -> PathBuf {
    match place.split_once('/').unwrap() {
        (package @ ("math" | "testing"), file) => {
            format!("packages/mars-{package}/tests/all/{file}.rs").into()
        }
        (contract, file) => format!("contracts/{contract}/tests/all/{file}.rs").into(),
    }
}

/// Names of the tests in a file, including those in `proptest!`.
fn tests(source: &str) -> BTreeSet<&str> {
    let after = source.split("#[test]").skip(1);
    after.filter_map(|rest| rest.split("fn ").nth(1)?.split('(').next()).collect()
}

#[test]
fn every_test_named_in_the_tables_exists() {
    let text = read(COVERAGE);
    // The introduction explains the format of the names.
    let names = named(text.split_once("\n## ").unwrap().1);
    assert!(names.len() > 170, "{}", names.len());
    let mut missing = vec![];
    for name in names {
        let (place, test) = name.split_once("::").map_or((name, None), |(place, test)| (place, Some(test)));
        let Ok(source) = fs::read_to_string(root().join(file(place))) else {
            missing.push(name);
            continue;
        };
        let known = tests(&source);
        if test.map_or(known.is_empty(), |test| !known.contains(test))
            || source.contains(concat!("#[", "ignore"))
        {
            missing.push(name);
        }
    }
    assert!(missing.is_empty(), "{COVERAGE} names tests that do not exist or do not run: {missing:#?}");
}

#[test]
fn overflows_trap_in_release_builds() {
    let manifest = read("Cargo.toml");
    let profile = |name: &str| manifest.split(name).nth(1).unwrap().split("\n[").next().unwrap();
    let (release, wasm) = (profile("[profile.release]"), profile("[profile.wasm]"));
    assert!(release.lines().any(|line| line == "overflow-checks = true"), "{release}");
    assert!(wasm.contains("inherits = \"release\"") && !wasm.contains("overflow-checks"), "{wasm}");
}

/// The names of the dependencies of the package in a folder.
fn dependencies(folder: &str) -> Vec<String> {
    let manifest = read(format!("{folder}/Cargo.toml"));
    let table = manifest.split("\n[dependencies]\n").nth(1).unwrap().split("\n[").next().unwrap();
    table.lines().map(|line| line.split(['.', ' ']).next().unwrap().into()).collect()
}

/// The code of the package in a folder and of our libraries that it uses, by file and without unit tests.
fn sources(folder: &str) -> BTreeMap<PathBuf, String> {
    let code = |path: PathBuf| {
        let code = read(&path).split("#[cfg(test)]\nmod tests {").next().unwrap().to_owned();
        (path, code)
    };
    let libraries = dependencies(folder).into_iter().filter(|name| name.starts_with("mars-"));
    let libraries = libraries.flat_map(|name| sources(&format!("packages/{name}")));
    files(&format!("{folder}/src"), "rs").into_iter().map(code).chain(libraries).collect()
}

fn contracts() -> Vec<String> {
    let entries = fs::read_dir(root().join("contracts")).unwrap().map(Result::unwrap);
    let folders = entries.filter(|entry| entry.path().is_dir());
    folders.map(|entry| entry.file_name().into_string().unwrap()).collect()
}

/// The dependencies in the diagram of ARCHITECTURE.md, including indirect ones.
fn drawn_dependencies() -> BTreeMap<String, BTreeSet<String>> {
    let text = read("ARCHITECTURE.md");
    let diagram = text.split("flowchart TD\n").nth(1).unwrap().split("```").next().unwrap();
    let mut drawn: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for line in diagram.lines().filter(|line| line.contains(" --> ")) {
        let levels: Vec<Vec<&str>> =
            line.trim().split(" --> ").map(|level| level.split(" & ").collect()).collect();
        for (users, used) in levels.iter().zip(&levels[1..]) {
            for user in users {
                drawn.entry((*user).into()).or_default().extend(used.iter().map(|name| (*name).into()));
            }
        }
    }
    // The longest path is shorter than the number of packages.
    for _ in 0..drawn.len() {
        let direct = drawn.clone();
        for used in drawn.values_mut() {
            let indirect = used.iter().filter_map(|name| direct.get(name)).flatten();
            *used = used.iter().chain(indirect).cloned().collect();
        }
    }
    drawn
}

#[test]
fn no_module_of_marsd_imports_a_higher_one() {
    let lib = read("packages/marsd/src/lib.rs");
    let groups = lib.split("\n\n").filter(|group| group.starts_with("mod "));
    let mut ranks = BTreeMap::new();
    for (rank, group) in groups.enumerate() {
        ranks.extend(group.lines().map(|line| (line.trim_start_matches("mod ").trim_end_matches(';'), rank)));
    }
    assert!(ranks["output"] < ranks["cli"]);
    for path in files("packages/marsd/src", "rs") {
        let in_src = path.to_str().unwrap().split_once("marsd/src/").unwrap().1;
        let module = in_src.split(['/', '.']).next().unwrap();
        let Some(own) = ranks.get(module) else { continue };
        let source = read(&path);
        let code = source.split("#[cfg(test)]").next().unwrap();
        for import in code.split("crate::").skip(1) {
            let names = import.split(if import.starts_with('{') { '}' } else { ':' }).next().unwrap();
            for name in names.split(';').next().unwrap().split(['{', ',', ':']).map(str::trim) {
                let is_lower = name == module || ranks.get(name).is_none_or(|rank| rank < own);
                assert!(is_lower, "{in_src} imports {name}");
            }
        }
    }
}

/// A write in place destroys the old file if it fails, so everything else goes through `atomic_file`.
#[test]
fn marsd_overwrites_no_file_in_place() {
    let exceptions = [
        ("mars-client/src/io/atomic_file.rs", "drafts and streams"),
        ("mars-deploy/src/built_in.rs", "a new temporary folder"),
        ("mars-deploy/src/deployment/shipped.rs", "only tests use it"),
        ("mars-exec/src/wasm/compiled.rs", "a cache that is checked before use"),
        ("mars-keeper/src/spending.rs", "a record of fixed length, which must not need free space"),
        ("marsd/src/local/up/mod.rs", "logs, which each start begins anew"),
    ];
    let writes = ["fs::write", "fs::copy", "File::create(", ".write(true)"];
    let found: Vec<String> = sources("packages/marsd")
        .into_iter()
        .filter(|(path, code)| !path.ends_with("tests.rs") && writes.iter().any(|call| code.contains(call)))
        .map(|(path, _)| path.strip_prefix(root().join("packages")).unwrap().display().to_string())
        .collect();
    assert_eq!(found, exceptions.map(|(path, _)| path), "use mars_client::io::atomic_file");
}

#[test]
fn dependencies_match_the_architecture() {
    let drawn = drawn_dependencies();
    let names: BTreeSet<String> = drawn.keys().chain(drawn.values().flatten()).cloned().collect();
    let contracts = contracts();
    let node = |package: &str| {
        if contracts.iter().any(|name| name == package) { "contracts".into() } else { package.to_owned() }
    };
    let packages = fs::read_dir(root().join("packages")).unwrap();
    let packages = packages.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let packages: Vec<String> = packages.chain(contracts.clone()).collect();
    for package in packages.iter().filter(|package| names.contains(&node(package))) {
        let folder = if contracts.contains(package) { "contracts" } else { "packages" };
        for name in &dependencies(&format!("{folder}/{package}")) {
            if packages.iter().any(|package| package == name) && names.contains(&node(name)) {
                let known = drawn.get(&node(package)).is_some_and(|used| used.contains(&node(name)));
                assert!(known, "ARCHITECTURE.md has no arrow from {package} to {name}");
            }
        }
    }
}

/// The names under which a contract stores data. Panics at one that is neither a literal nor a constant.
fn storage_names(contract: &str) -> Vec<String> {
    let mut sources = sources(&format!("contracts/{contract}"));
    // These two only pass on the names that they are given.
    sources.retain(|path, _| {
        !path.ends_with("mars-storage/src/lib.rs") && !path.ends_with("mars-votes/src/lib.rs")
    });
    let code: String = sources.into_values().collect();
    let value = |argument: &str| {
        let definition = format!("const {argument}: &str = \"");
        let literals: Vec<&str> =
            argument.strip_prefix('"').into_iter().chain(code.split(&definition).skip(1)).collect();
        assert_eq!(literals.len(), 1, "{contract}: cannot read the storage name {argument}");
        literals[0].split('"').next().unwrap().to_owned()
    };
    let kinds = ["Item", "Map", "Deque", "History", "Electorate"].map(|kind| format!("{kind}::new"));
    let calls = kinds.iter().flat_map(|kind| code.split(kind).skip(1));
    let arguments = calls.flat_map(|call| call.split(['(', ')']).nth(1).unwrap().split(',')).map(str::trim);
    // Those of cw2 and cw-ownable.
    let external = ["contract_info", "ownership"].map(String::from);
    arguments.filter(|argument| !argument.is_empty()).map(value).chain(external).collect()
}

/// cw-storage-plus writes the length of a map's name before the name, so only equal names could collide.
#[test]
fn storage_names_are_unique() {
    for (contract, name) in [("treasury", "registry"), ("usdm-cw20", "balance"), ("staking", "power")] {
        assert!(storage_names(contract).contains(&name.into()), "{contract} stores {name}");
    }
    for contract in contracts() {
        let mut seen = BTreeSet::new();
        for name in storage_names(&contract) {
            assert!(seen.insert(name.clone()), "{contract} uses the name {name} twice");
        }
    }
}

/// No floating-point numbers (also denied by the lint `float_arithmetic`), no maps with a random order, and
/// no clock but the block time.
#[test]
fn contracts_are_deterministic() {
    let lints = read("Cargo.toml");
    assert!(lints.contains("float_arithmetic = \"deny\""));
    for contract in contracts() {
        for (path, source) in sources(&format!("contracts/{contract}")) {
            for word in ["HashMap", "HashSet", "SystemTime", "Instant::", "f32", "f64", "rand::"] {
                assert!(!source.contains(word), "{}: {word}", path.display());
            }
        }
    }
}

/// Files in a folder of the repository with this extension.
fn files(folder: &str, ending: &str) -> Vec<PathBuf> {
    let mut found = vec![];
    let mut folders = vec![root().join(folder)];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|found| found == ending) {
                found.push(path);
            }
        }
    }
    found
}

/// Citations of rules in comments, such as R12.
fn cited_rules(source: &str) -> BTreeSet<String> {
    let words = source.split(|c: char| !c.is_ascii_alphanumeric());
    let rule = |word: &&str| {
        word.strip_prefix('R').is_some_and(|number| {
            (1..=2).contains(&number.len()) && number.chars().all(|digit| digit.is_ascii_digit())
        })
    };
    words.filter(rule).map(String::from).collect()
}

#[test]
fn every_cited_rule_is_documented() {
    let page = read("contracts/RULES.md");
    for source in files("contracts", "rs").iter().chain(&files("packages", "rs")) {
        for rule in cited_rules(&fs::read_to_string(source).unwrap()) {
            assert!(page.contains(&format!("\n| {rule} | ")), "{}: {rule}", source.display());
        }
    }
}
