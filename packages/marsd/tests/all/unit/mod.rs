//! Unit tests, in folders like those of `src`. They reach the library through `marsd::tested`.

mod account;
mod cli;
mod contracts;
mod cosmos;
mod describe;
mod failure;
mod input;
mod local;
mod operate;
mod output;
mod proposal_file;
mod submit;
