//! The files of the web app, embedded at build time.

use std::io::Read;
use std::sync::OnceLock;

use flate2::read::GzDecoder;

/// Relative paths and contents. The paths of compressed files end in `.gz`.
pub type AppFiles = &'static [(&'static str, &'static [u8])];

static FILES: OnceLock<AppFiles> = OnceLock::new();

/// Makes these the files that this process serves.
pub fn provide(files: AppFiles) {
    FILES.get_or_init(|| files);
}

#[derive(Debug, Clone, Copy)]
pub struct File {
    pub content_type: &'static str,
    pub compressed: bool,
    bytes: &'static [u8],
}

impl File {
    pub fn find(path: &str) -> Option<Self> {
        let path = path.strip_prefix('/')?;
        let (name, bytes) =
            FILES.get()?.iter().find(|(name, _)| name.strip_suffix(".gz").unwrap_or(name) == path)?;
        Some(Self { content_type: content_type(path), compressed: name.ends_with(".gz"), bytes })
    }

    /// The contents as stored, possibly compressed.
    pub fn bytes(self) -> &'static [u8] {
        self.bytes
    }

    /// The contents for clients that do not accept gzip.
    pub fn decompressed(self) -> Vec<u8> {
        let mut text = vec![];
        // `app/build` writes only valid gzip files.
        let _ = GzDecoder::new(self.bytes).read_to_end(&mut text);
        text
    }
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("webmanifest") => "application/manifest+json",
        Some("woff2") => "font/woff2",
        _ => "application/octet-stream",
    }
}
