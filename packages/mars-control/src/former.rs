//! Aliases kept for backward compatibility with release 0.1.0.

pub use crate::hook::{Received as Sent, parse_hook as sent};
pub use crate::owner::{PauseRole as Stopper, pause_role as stopper};
pub use crate::ratio::assert_control_ratio as refuse_low_control;
pub use crate::switch::{
    assert_not_paused as refuse_paused, load_switch as switch, pause_with_role as pause_as,
    query_pauses as pauses,
};
pub use crate::terms::{assert_deadline as on_time, assert_min_out as accept, assert_nonzero as nonzero};
