# The guides' chain of docs/guides/setup.md.
# shellcheck shell=bash
start_protocol local
