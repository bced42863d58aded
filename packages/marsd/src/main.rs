//! The binary is separate from the library so that cargo can compile the command line while the node is still being
//! optimised. It also holds the web app, so that a change to the app or the manual only links marsd again.

use std::process::ExitCode;

use mars_alloc as _;

fn main() -> ExitCode {
    marsd::run(include!(env!("APP_FILES")))
}
