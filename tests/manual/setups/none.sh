# No chain: the page needs none, or starts its own.
# shellcheck shell=bash
