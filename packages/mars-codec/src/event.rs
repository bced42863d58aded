//! Events with plain-text attributes, as in CometBFT since 0.37.

use std::sync::{Arc, Mutex, PoisonError};

use serde::{Deserialize, Serialize};

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The type, for example `transfer`.
    #[serde(rename = "type")]
    pub kind: String,
    /// The attributes, in order.
    pub attributes: Vec<Attribute>,
}

/// An attribute of an [`Event`]. All attributes are indexed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attribute {
    pub key: String,
    pub value: String,
}

impl Event {
    /// An event without attributes.
    pub fn new(kind: impl Into<String>) -> Self {
        Self { kind: kind.into(), attributes: Vec::new() }
    }

    /// Adds an attribute.
    #[must_use]
    pub fn with(mut self, key: impl Into<String>, value: impl Into<String>) -> Self {
        // Events stay in memory, and most have fewer attributes than the four that a vector reserves.
        if self.attributes.is_empty() {
            self.attributes.reserve_exact(2);
        }
        self.attributes.push(Attribute { key: key.into(), value: value.into() });
        self
    }
}

/// A collection of events. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct Events(Arc<Mutex<Vec<Event>>>);

impl Events {
    /// Adds one event.
    pub fn emit(&self, event: Event) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).push(event);
    }

    /// Adds several events.
    pub fn emit_all(&self, events: impl IntoIterator<Item = Event>) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).extend(events);
    }

    /// Removes and returns all events.
    pub fn take(&self) -> Vec<Event> {
        std::mem::take(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}
