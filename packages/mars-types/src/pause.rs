use cosmwasm_schema::cw_serde;

/// The guardian's usual pause: 14 days, renewable at any time.
pub const GUARDIAN_PAUSE: GuardianPause = GuardianPause { lapse: 14 * 86_400, rest: 0 };
/// Guardian pause limits for new stakes: 72 hours, then a 7-day cooldown, so that the guardian cannot keep
/// voters out.
pub const GUARDIAN_EXIT_PAUSE: GuardianPause = GuardianPause { lapse: 72 * 3_600, rest: 7 * 86_400 };
/// Seconds until the guardian's `unpause` takes effect. Without a delay, the guardian could unpause, trade
/// alone and pause again in one transaction.
pub const GUARDIAN_LIFT: u64 = 3_600;

/// The duration of a guardian pause (`lapse`) and the cooldown before the guardian can pause the
/// same switch again (`rest`), in seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GuardianPause {
    pub lapse: u64,
    pub rest: u64,
}

#[cw_serde]
#[derive(Copy)]
pub struct Pause {
    /// Start of the pause, in Unix seconds.
    pub since: u64,
    /// Expiry of the pause, in Unix seconds. If unset, it lasts until the owner unpauses.
    pub until: Option<u64>,
}

/// The pause state of one operation. The owner can pause and unpause; the guardian can pause for a
/// limited time, and end such a pause with an hour's notice.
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

impl<S> PausesResponse<S> {
    /// Applies [`PauseSwitch::without_cooldown`] to every switch.
    pub fn without_cooldowns(mut self) -> Self {
        for entry in &mut self.pauses {
            entry.state = entry.state.without_cooldown();
        }
        self
    }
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

/// Why the guardian cannot pause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PauseError {
    /// The operation is already paused, and this pause cannot be renewed.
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

    /// Applies a time-limited guardian pause. A rule without a cooldown renews a running pause, unless that
    /// has no end. A rule with one fails during a pause and during the cooldown.
    pub fn by_guardian(self, now: u64, rule: GuardianPause) -> Result<Self, PauseError> {
        let renewable = rule.rest == 0;
        let since = match self.pause.filter(|_| self.paused(now)) {
            Some(Pause { since, until: Some(_) }) if renewable => since,
            Some(_) => return Err(PauseError::AlreadyPaused),
            None => now,
        };
        if !renewable && now < self.guardian_rests_until {
            return Err(PauseError::Resting { until: self.guardian_rests_until });
        }
        let until = now.saturating_add(rule.lapse);
        let guardian_rests_until = if renewable { 0 } else { until.saturating_add(rule.rest) };
        Ok(Self { pause: Some(Pause { since, until: Some(until) }), guardian_rests_until })
    }

    /// Ends the pause within [`GUARDIAN_LIFT`]. Returns `None` unless there is a pause with an end.
    pub fn lifted_by_guardian(self, now: u64) -> Option<Self> {
        let pause = self.pause?;
        let until = pause.until?.min(now.saturating_add(GUARDIAN_LIFT));
        Some(Self { pause: Some(Pause { until: Some(until), ..pause }), ..self })
    }

    /// Drops the cooldown that an earlier version may have stored for a renewable switch.
    pub fn without_cooldown(self) -> Self {
        Self { guardian_rests_until: 0, ..self }
    }

    /// Lifts the pause but keeps the cooldown, so unpausing early does not let the guardian pause
    /// again sooner.
    pub fn lifted(self) -> Self {
        Self { pause: None, ..self }
    }
}
