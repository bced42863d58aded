//! Rehearsals of many proposals on production's deployment.

mod accidents;
mod templates;
mod users;
