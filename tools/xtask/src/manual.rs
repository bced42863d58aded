//! The documentation that every release archive carries.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::checksums::Files;
use crate::workspace::read;

/// Folders of other people's packages, and of builds.
const SKIPPED: [&str; 2] = ["node_modules", "target"];

/// All of `docs/`, and every other Markdown file, because the manual links to READMEs and runbooks beside the code.
pub fn files(root: &Path) -> Result<Files> {
    let mut files = Files::new();
    let mut folders = vec![root.to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).with_context(|| format!("cannot list {}", folder.display()))? {
            let entry = entry?;
            let path = entry.path();
            let name = path.strip_prefix(root)?.to_string_lossy().into_owned();
            if entry.file_type()?.is_dir() {
                if !name.starts_with('.') && !SKIPPED.iter().any(|skipped| path.ends_with(skipped)) {
                    folders.push(path);
                }
            } else if name.starts_with("docs/") || path.extension().is_some_and(|it| it == "md") {
                files.insert(name, read(path)?);
            }
        }
    }
    Ok(files)
}
