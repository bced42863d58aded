# The guides' chain before the launch.
# shellcheck shell=bash
start_protocol before-launch
