# All images. Build one from the root of the repository: docker build --file engine/Dockerfile --target IMAGE .
#
#   validator   an empty wasmd chain
#   protocol    wasmd with the protocol, prices and the web app
#   network     every process of the test network
#   node        the node of the Mars chain, for validators
#
# Scripts and data are copied with --chmod, because their modes depend on the system that cloned them.

# `source` compiles the binaries, and `host` copies them from engine/bin.
ARG BINARIES=source
# The address prefix of the image `node`.
ARG PREFIX=mars

# Each stage NAME-source leaves its binaries in /src/engine/bin. The lock on the cache lets only one compile at a time,
# because each may use all the memory.

FROM scratch AS build-scripts
COPY --chmod=755 scripts/tools/lib.sh /scripts/tools/
COPY --chmod=755 engine/compile /engine/

FROM golang:1.26-bookworm AS go-toolchain
WORKDIR /src
COPY --from=build-scripts / ./
COPY --chmod=755 engine/build engine/go.sh engine/go.mod engine/go.sum engine/

FROM go-toolchain AS wasmd-source
COPY engine/clock engine/clock
RUN --mount=type=cache,id=mars,target=/cache,sharing=locked engine/compile engine/build --stock

FROM go-toolchain AS node-source
ARG PREFIX
COPY Cargo.toml ./
COPY engine/node engine/node
RUN --mount=type=cache,id=mars,target=/cache,sharing=locked engine/compile engine/build --node "$PREFIX"

FROM node:22.22.3-bookworm-slim AS app
WORKDIR /src
COPY --from=build-scripts / ./
COPY packages/mars-lab/results packages/mars-lab/results
COPY packages/mars-types/meanings packages/mars-types/meanings
COPY packages/marsd/assets/accounts packages/marsd/assets/
COPY schema schema
COPY docs docs
COPY sdk sdk
COPY --chmod=755 app app
RUN --mount=type=cache,id=mars,target=/cache,sharing=locked engine/compile app/build --out app/dist

# The version of rust-toolchain.toml. That file stays out, or rustup would download clippy and rustfmt.
FROM rust:1.95.0-bookworm AS rust-toolchain
WORKDIR /src
COPY --from=build-scripts / ./

FROM rust-toolchain AS marsd-source
COPY Cargo.toml Cargo.lock ./
COPY prebuilt prebuilt
COPY deploy deploy
COPY tests tests
COPY tools tools
COPY contracts contracts
COPY packages packages
COPY app/public/logos app/public/logos
COPY --from=app /src/app/dist app/dist
# Cargo trusts file times, and the cache may hold a later build of other sources.
RUN --mount=type=cache,id=mars,target=/cache,sharing=locked find . -type f -exec touch {} + \
    && engine/compile cargo build --locked --profile node --package marsd \
    && install -D target/node/marsd engine/bin/marsd

FROM rust-toolchain AS hermes
COPY --chmod=755 scripts/tools/relayer scripts/tools/
RUN --mount=type=cache,id=mars,target=/cache,sharing=locked engine/compile scripts/tools/relayer --no-toxiproxy \
    && install -D --strip target/relayer/bin/hermes engine/bin/hermes

FROM rust-toolchain AS contracts
COPY prebuilt prebuilt
RUN tar --extract --file prebuilt/contracts.tar.xz --one-top-level=artifacts

FROM wasmd-source AS network-source
RUN --mount=type=cache,id=mars,target=/cache,sharing=locked engine/compile engine/build orbit
COPY --from=node-source /src/engine/bin engine/bin
COPY --from=marsd-source /src/engine/bin engine/bin
COPY --from=hermes /src/engine/bin engine/bin
COPY --from=contracts /src/artifacts artifacts

# Each stage NAME-host has the same files, as the host has built them.

FROM scratch AS wasmd-host
COPY --chmod=755 engine/bin /src/engine/bin
FROM wasmd-host AS node-host
FROM wasmd-host AS marsd-host
FROM wasmd-host AS network-host
COPY artifacts /src/artifacts

FROM wasmd-${BINARIES} AS wasmd-built
FROM node-${BINARIES} AS node-built
FROM marsd-${BINARIES} AS marsd-built
FROM network-${BINARIES} AS network-built

# The images. Each creates the folder for its volume, so that the user mars owns it.

FROM debian:bookworm-slim AS runtime
RUN useradd --create-home mars && mkdir /opt/mars
COPY --chmod=644 engine/NOTICE LICENSE.singlepass /opt/mars/
USER mars

FROM runtime AS validator
RUN mkdir /home/mars/.marsd
COPY --from=wasmd-built /src/engine/bin/wasmd /src/engine/bin/libwasmvm.so /opt/mars/engine/bin/
COPY --chmod=755 engine/healthy /opt/mars/engine/
COPY --chmod=755 packages/marsd/assets/accounts /opt/mars/packages/marsd/assets/
COPY --chmod=755 scripts/localnet /opt/mars/scripts/
COPY --chmod=755 scripts/tools/lib.sh scripts/tools/chain.sh /opt/mars/scripts/tools/
ENV WASMD=/opt/mars/engine/bin/wasmd
EXPOSE 26657 1317 9090
HEALTHCHECK --interval=3s --timeout=10s --start-period=5m CMD ["/opt/mars/engine/healthy"]
ENTRYPOINT ["/opt/mars/scripts/localnet", "--listen", "0.0.0.0"]

FROM validator AS protocol
COPY --from=marsd-built /src/engine/bin/marsd /usr/local/bin/
COPY --chmod=755 engine/protocol engine/serve-app /opt/mars/engine/
WORKDIR /home/mars
EXPOSE 8181
# The web app starts last.
HEALTHCHECK --interval=3s --timeout=10s --start-period=15m \
    CMD ["bash", "-c", ": </dev/tcp/127.0.0.1/8181 && /opt/mars/engine/healthy"]
ENTRYPOINT ["/opt/mars/engine/protocol"]

FROM runtime AS network
RUN mkdir /home/mars/net
COPY --from=network-built /src/engine/bin /opt/mars/engine/bin
COPY --from=network-built --chmod=755 /src/artifacts /opt/mars/artifacts
COPY --chmod=755 engine/healthy engine/network engine/serve-app /opt/mars/engine/
COPY --chmod=755 deploy /opt/mars/deploy
COPY --chmod=755 packages/marsd/assets /opt/mars/packages/marsd/assets
COPY --chmod=755 scripts /opt/mars/scripts
ENV PATH=/opt/mars/engine/bin:$PATH MARSD_HOME=/home/mars/net/client MARSD_KEYRING_BACKEND=test
ENTRYPOINT ["/opt/mars/engine/network"]

# It stays last, so that it is the default target.
FROM runtime AS node
ARG PREFIX
RUN mkdir /home/mars/.${PREFIX}chaind
COPY --from=node-built /src/engine/bin/${PREFIX}chaind /opt/mars/bin/marschaind
COPY --from=node-built /src/engine/bin/libwasmvm.so /opt/mars/bin/
ENV PATH=/opt/mars/bin:$PATH
EXPOSE 26656 26657 1317 9090
ENTRYPOINT ["marschaind"]
CMD ["start"]
