# `marsd up`, with live prices. It continues the cached chain, which saves the deployment.
# shellcheck shell=bash
start_protocol local
stop_background
serve "marsd up" chain_is_ready
