# The chain of scripts/localnet in a container: `engine/build`, then `docker compose up --wait`.
# `docker compose down` keeps the chain, `docker compose down --volumes` forgets it.
#
# The test network of scripts/network, with a container per process: `scripts/network image`, then
# `docker compose --profile network up --wait`, or `--profile app` for the web app too.
# `--profile mars-chain` in place of `network` creates it with the Mars chain.
name: mars
x-network: &network
  profiles: [network, mars-chain, app]
  image: mars-network
  pull_policy: never # `chains` builds it
  volumes:
    - network:/home/mars/net
x-node: &node
  <<: *network
  depends_on:
    chains: { condition: service_completed_successfully }
  healthcheck: { test: [CMD, /opt/mars/engine/healthy], interval: 3s, timeout: 10s, start_period: 60s }
services:
  validator:
    profiles: [local]
    build:
      context: .
      dockerfile: engine/Dockerfile
      network: none # nothing is fetched while the image is built
    ports: &ports
      - "127.0.0.1:${MARS_RPC_PORT:-26657}:26657"
      - "127.0.0.1:${MARS_REST_PORT:-1317}:1317"
      - "127.0.0.1:${MARS_GRPC_PORT:-9090}:9090"
    volumes:
      - chain:/home/mars/.marsd

  mars-chain:
    <<: *network
    profiles: [mars-chain]
    command: [mars-chain]
  chains:
    <<: *network
    pull_policy: build
    build:
      context: .
      dockerfile: engine/Dockerfile.network
      network: none
    command: [chains]
    depends_on:
      mars-chain: { condition: service_completed_successfully, required: false }
  mars-0: { <<: *node, command: [node, mars-0], ports: *ports }
  mars-1: { <<: *node, command: [node, mars-1] }
  mars-2: { <<: *node, command: [node, mars-2] }
  mars-3: { <<: *node, command: [node, mars-3] }
  orbit-0:
    <<: *node
    command: [node, orbit-0]
    ports:
      - "127.0.0.1:${ORBIT_RPC_PORT:-26757}:26657"
      - "127.0.0.1:${ORBIT_REST_PORT:-1417}:1317"
  orbit-1: { <<: *node, command: [node, orbit-1] }
  setup:
    <<: *network
    command: [setup]
    depends_on:
      mars-0: { condition: service_healthy }
      orbit-0: { condition: service_healthy }
  relayer: &client
    <<: *network
    command: [relayer]
    depends_on:
      setup: { condition: service_completed_successfully }
  keeper:
    <<: *client
    command: [keeper]
    # Healthy when it has reported prices, so that everything can be used.
    healthcheck: { test: [CMD, marsd, doctor], interval: 3s, timeout: 20s, start_period: 60s }
  app:
    <<: *client
    profiles: [app]
    command: [app]
    # Browsers reach the nodes by the published ports.
    environment:
      PUBLISHED: >-
        mars-0:26657=${MARS_RPC_PORT:-26657} mars-0:1317=${MARS_REST_PORT:-1317}
        orbit-0:26657=${ORBIT_RPC_PORT:-26757} orbit-0:1317=${ORBIT_REST_PORT:-1417}
    ports:
      - "127.0.0.1:${MARS_APP_PORT:-8180}:8180"
volumes:
  chain:
  network:
