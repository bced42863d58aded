# Builds the contracts as scripts/build-wasm does, and fails unless they have the checksums in
# docs/reference/checksums.txt. It leaves the wasm files in artifacts/:
#
#   docker build --platform linux/amd64 --file contracts.Dockerfile --output artifacts .
#
# Cargo.lock pins the crates, and scripts/tools/binaryen/package-lock.json the optimizer, which Node.js runs.

FROM node:22.22.3-bookworm-slim AS node

# The version of rust-toolchain.toml.
FROM rust:1.95.0-bookworm AS build
COPY --from=node /usr/local /opt/node
ENV PATH=$PATH:/opt/node/bin
WORKDIR /src
COPY Cargo.toml Cargo.lock ./
COPY contracts contracts
COPY packages packages
# Cargo reads every member of the workspace.
COPY tests/node tests/node
COPY tools tools
COPY --chmod=755 scripts/tools scripts/tools
# Without the check that a chain accepts the contracts, which would compile marsd.
RUN cargo run --locked --package xtask -- wasm --no-check --out /artifacts
COPY docs/reference/checksums.txt expected.txt
RUN diff expected.txt /artifacts/checksums.txt

FROM scratch
COPY --from=build /artifacts /
