//! Sets the allocator of the program that links this crate.
//!
//! Every allocation runs through code that is compiled where the allocator is declared. That is here, because
//! `marsd` itself is not optimised.

/// Blocks allocate and free many small objects, which mimalloc does faster than the system allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
