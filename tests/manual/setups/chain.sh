# An empty embedded chain.
# shellcheck shell=bash
start_chain
