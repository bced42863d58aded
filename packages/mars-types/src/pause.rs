use cosmwasm_schema::cw_serde;

/// For whatever nobody needs in order to withdraw: a guardian's pause ends after 14 days unless the owner
/// confirms it.
pub const GUARDIAN_PAUSE: GuardianPause = GuardianPause { lapse: 14 * 86_400, rest: 0 };
/// For redemption, prices and anything else that could block a withdrawal: a guardian's pause ends after 72
/// hours and cannot be repeated for 7 days. The switches that stop redemption share both periods.
pub const GUARDIAN_EXIT_PAUSE: GuardianPause = GuardianPause { lapse: 72 * 3_600, rest: 7 * 86_400 };
/// For transfers from another chain. A vote of the DAO takes 8 days, and a hostile chain must stay blocked until it
/// ends. A guardian's pause ends after 14 days and cannot be repeated for 7 days.
pub const GUARDIAN_BRIDGE_PAUSE: GuardianPause = GuardianPause { lapse: 14 * 86_400, rest: 7 * 86_400 };

/// How long a guardian's pause lasts, and how long the guardian must then wait before pausing the same switch
/// again, in seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GuardianPause {
    pub lapse: u64,
    pub rest: u64,
}

impl GuardianPause {
    /// The rule for one of several switches that share their periods. `rests_until` is the latest
    /// `guardian_rests_until` among them. The first pause starts the clock, later ones end together with it,
    /// and then all of the switches rest.
    ///
    /// # Errors
    /// `Resting` during the shared rest.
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
    /// Block time at which the pause began.
    pub since: u64,
    /// First block time at which it has ended; none: it lasts until the owner lifts it.
    pub until: Option<u64>,
}

/// Pauses one thing. The owner can pause and unpause; the guardian can only pause, for a limited time.
#[cw_serde]
#[derive(Copy, Default)]
pub struct PauseSwitch {
    pub pause: Option<Pause>,
    /// First block time at which the guardian may pause again.
    pub guardian_rests_until: u64,
}

/// All switches of a contract, or a page of them.
#[cw_serde]
#[schemars(rename = "PausesResponse")]
pub struct PausesResponse<S> {
    pub pauses: Vec<PauseEntry<S>>,
}

/// One switch and its state.
#[cw_serde]
#[schemars(rename = "PauseEntry")]
pub struct PauseEntry<S> {
    pub switch: S,
    pub state: PauseSwitch,
    /// Whether it is paused in this block.
    pub paused: bool,
}

// The name in 0.1.0.
#[doc(hidden)]
pub use PauseError as PauseRefused;

/// Why the guardian cannot pause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PauseError {
    /// The guardian can neither shorten nor extend a pause.
    AlreadyPaused,
    /// The guardian has to wait until the given time.
    Resting { until: u64 },
}

impl PauseSwitch {
    pub fn paused(&self, now: u64) -> bool {
        self.pause.is_some_and(|pause| pause.until.is_none_or(|until| now < until))
    }

    pub fn by_owner(self, now: u64) -> Self {
        Self { pause: Some(Pause { since: now, until: None }), ..self }
    }

    pub fn by_guardian(self, now: u64, rule: GuardianPause) -> Result<Self, PauseError> {
        if self.paused(now) {
            return Err(PauseError::AlreadyPaused);
        }
        if now < self.guardian_rests_until {
            return Err(PauseError::Resting { until: self.guardian_rests_until });
        }
        let until = now.saturating_add(rule.lapse);
        let guardian_rests_until = match rule.rest {
            // The owner lifting a false alarm early must not stop the guardian from pausing again.
            0 => self.guardian_rests_until,
            rest => until.saturating_add(rest),
        };
        Ok(Self { pause: Some(Pause { since: now, until: Some(until) }), guardian_rests_until })
    }

    /// Keeps the guardian's waiting time, so lifting a pause early does not allow the next one sooner.
    pub fn lifted(self) -> Self {
        Self { pause: None, ..self }
    }
}
