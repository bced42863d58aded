//! The guardian's cooldown.

use mars_types::PauseSwitch;
use mars_types::pause::{GUARDIAN_EXIT_PAUSE, GUARDIAN_PAUSE};

const DAY: u64 = 86_400;

#[test]
fn only_a_pause_that_cannot_be_renewed_starts_a_cooldown() {
    for (rule, rests_until) in [(GUARDIAN_PAUSE, 0), (GUARDIAN_EXIT_PAUSE, (1 + 3 + 7) * DAY)] {
        assert_eq!(PauseSwitch::default().by_guardian(DAY, rule).unwrap().guardian_rests_until, rests_until);
    }
}
