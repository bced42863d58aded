//! The documentation that every release archive carries.

use std::path::Path;

use anyhow::Result;

use crate::checksums::{Files, read_below};
use crate::workspace::files_in;

/// All of `docs/`, and every other Markdown file, because the manual links to READMEs and runbooks beside the code.
pub fn files(root: &Path) -> Result<Files> {
    let docs = root.join("docs");
    let mut paths = files_in(root)?;
    paths.retain(|path| {
        path.starts_with(&docs) || path.extension().is_some_and(|extension| extension == "md")
    });
    read_below(root, &paths)
}

#[cfg(test)]
mod tests {
    use crate::workspace::write;

    #[test]
    fn the_manual_has_the_docs_and_our_own_markdown_files() {
        let root = tempfile::tempdir().unwrap();
        let packed = ["README.md", "docs/flow.svg", "sdk/shop/README.md"];
        let left_out =
            [".git/notes.md", "app/docs/flow.svg", "sdk/node_modules/a/README.md", "examples/a/target/b.md"];
        for name in packed.iter().chain(&left_out) {
            write(root.path().join(name), b"text").unwrap();
        }
        assert_eq!(super::files(root.path()).unwrap().into_keys().collect::<Vec<_>>(), packed);
    }
}
