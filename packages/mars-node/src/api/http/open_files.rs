//! Shares the process's limit of open files among its servers, so that connections never take the files that the
//! chain needs.

/// Files that are left for the chain, its contracts' code, logs and listeners.
const RESERVED: u64 = 64;
/// RPC, REST, gRPC, the faucet, the metrics and a site.
const SERVERS: u64 = 6;
/// The usual soft limit, which is assumed if the real one cannot be read or raised.
const USUAL_LIMIT: u64 = 1_024;

/// Raises the soft limit to the hard limit, as Go programs do. Returns how many sockets one server may open.
pub fn claim_share() -> usize {
    let limit = rlimit::increase_nofile_limit(u64::MAX).unwrap_or(USUAL_LIMIT);
    usize::try_from(limit.saturating_sub(RESERVED) / SERVERS).unwrap_or(usize::MAX)
}
