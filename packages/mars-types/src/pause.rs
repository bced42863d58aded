use cosmwasm_schema::cw_serde;

/// Guardian pause limits for operations that withdrawals do not depend on: the pause expires after
/// 14 days unless the owner confirms it.
pub const GUARDIAN_PAUSE: GuardianPause = GuardianPause { lapse: 14 * 86_400, rest: 0 };
/// Guardian pause limits for redemption, prices and anything else that could block a withdrawal: 72
/// hours, then a 7-day cooldown. All switches that stop redemption share both periods.
pub const GUARDIAN_EXIT_PAUSE: GuardianPause = GuardianPause { lapse: 72 * 3_600, rest: 7 * 86_400 };
/// Guardian pause limits for inbound transfers: 14 days, then a 7-day cooldown. A hostile chain
/// must stay blocked for the 8 days that a DAO proposal takes.
pub const GUARDIAN_BRIDGE_PAUSE: GuardianPause = GuardianPause { lapse: 14 * 86_400, rest: 7 * 86_400 };

/// The duration of a guardian pause (`lapse`) and the cooldown before the guardian can pause the
/// same switch again (`rest`), in seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GuardianPause {
    pub lapse: u64,
    pub rest: u64,
}

impl GuardianPause {
    /// The limits for a switch in a group with a shared pause window. The first pause opens the
    /// window, later pauses expire with it, and the cooldown then applies to the whole group.
    /// `rests_until` is the group's latest `guardian_rests_until`.
    ///
    /// # Errors
    /// `Resting` during the shared cooldown.
    pub fn shared(self, now: u64, rests_until: u64) -> Result<Self, PauseError> {
        if now >= rests_until {
            return Ok(self);
        }
        match rests_until.saturating_sub(self.rest).saturating_sub(now) {
            0 => Err(PauseError::Resting { until: rests_until }),
            left => Ok(Self { lapse: left.min(self.lapse), ..self }),
        }
    }
}

#[cw_serde]
#[derive(Copy)]
pub struct Pause {
    /// Start of the pause, in Unix seconds.
    pub since: u64,
    /// Expiry of the pause, in Unix seconds. If unset, it lasts until the owner unpauses.
    pub until: Option<u64>,
}

/// The pause state of one operation. The owner can pause and unpause; the guardian can only pause,
/// for a limited time.
#[cw_serde]
#[derive(Copy, Default)]
pub struct PauseSwitch {
    pub pause: Option<Pause>,
    /// End of the guardian's cooldown, in Unix seconds.
    pub guardian_rests_until: u64,
}

/// A contract's pause switches, possibly paginated.
#[cw_serde]
#[schemars(rename = "PausesResponse")]
pub struct PausesResponse<S> {
    pub pauses: Vec<PauseEntry<S>>,
}

/// A pause switch and its state.
#[cw_serde]
#[schemars(rename = "PauseEntry")]
pub struct PauseEntry<S> {
    pub switch: S,
    pub state: PauseSwitch,
    /// Whether the switch is currently paused.
    pub paused: bool,
}

// Former name, kept for compatibility with 0.1.0.
#[doc(hidden)]
pub use PauseError as PauseRefused;

/// Why the guardian cannot pause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PauseError {
    /// The operation is already paused. The guardian cannot shorten or extend an active pause.
    AlreadyPaused,
    /// The guardian is in cooldown until the given time.
    Resting { until: u64 },
}

impl PauseSwitch {
    /// Whether a pause is in effect at `now`.
    pub fn paused(&self, now: u64) -> bool {
        self.pause.is_some_and(|pause| pause.until.is_none_or(|until| now < until))
    }

    /// Applies an owner pause, which does not expire.
    pub fn by_owner(self, now: u64) -> Self {
        Self { pause: Some(Pause { since: now, until: None }), ..self }
    }

    /// Applies a time-limited guardian pause. Fails if already paused or during the guardian's cooldown.
    pub fn by_guardian(self, now: u64, rule: GuardianPause) -> Result<Self, PauseError> {
        if self.paused(now) {
            return Err(PauseError::AlreadyPaused);
        }
        if now < self.guardian_rests_until {
            return Err(PauseError::Resting { until: self.guardian_rests_until });
        }
        let until = now.saturating_add(rule.lapse);
        let guardian_rests_until = match rule.rest {
            // With no cooldown, the guardian can pause again as soon as the owner unpauses.
            0 => self.guardian_rests_until,
            rest => until.saturating_add(rest),
        };
        Ok(Self { pause: Some(Pause { since: now, until: Some(until) }), guardian_rests_until })
    }

    /// Lifts the pause but keeps the cooldown, so unpausing early does not let the guardian pause
    /// again sooner.
    pub fn lifted(self) -> Self {
        Self { pause: None, ..self }
    }
}
