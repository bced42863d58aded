# Local chains that need nothing but Docker; see docs/operate/local-chains.md. They use the same ports, so run one at a time:
#
#   docker compose up --wait                        an empty wasmd chain
#   docker compose --profile protocol up --wait     wasmd with the protocol, prices and the web app
#   docker compose --profile network up --wait      the test network; `app` adds the web app, `mars-chain` runs the Mars chain
#
# `down` with the same profile keeps the chain, and `down --volumes` deletes it.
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
    build: &build
      context: .
      dockerfile: engine/Dockerfile
      target: validator
      args:
        BINARIES: ${MARS_BINARIES:-source}
    ports: &ports
      - &rpc "127.0.0.1:${MARS_RPC_PORT:-26657}:26657"
      - &rest "127.0.0.1:${MARS_REST_PORT:-1317}:1317"
      - &grpc "127.0.0.1:${MARS_GRPC_PORT:-9090}:9090"
    volumes:
      - chain:/home/mars/.marsd

  protocol:
    profiles: [protocol]
    build: { <<: *build, target: protocol }
    environment:
      PUBLISHED: >-
        127.0.0.1:26657=${MARS_RPC_PORT:-26657} 127.0.0.1:1317=${MARS_REST_PORT:-1317}
        127.0.0.1:9090=${MARS_GRPC_PORT:-9090}
    ports: [*rpc, *rest, *grpc, "127.0.0.1:${MARS_APP_PORT:-8180}:8181"]
    volumes:
      - protocol:/home/mars/.marsd

  mars-chain:
    <<: *network
    profiles: [mars-chain]
    command: [mars-chain]
  chains:
    <<: *network
    pull_policy: build
    build: { <<: *build, target: network }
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
  protocol:
  network:
