//! The binary is separate from the library so that cargo can compile the command line while the node is still being
//! optimised.

use std::process::ExitCode;

use mars_alloc as _;

fn main() -> ExitCode {
    marsd::run()
}
