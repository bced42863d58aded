# What all bash scripts of this repository share. Source it before changing the directory:
#
#   source "$(dirname "${BASH_SOURCE[0]}")/tools/lib.sh"
#
# shellcheck shell=bash

# The repository's folder.
# shellcheck disable=SC2034 # for the scripts that source this file
root=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# The prefix of messages. A script whose file name says little, such as `run`, sets another one.
script_name=${0##*/}
case $0 in /*) script_file=$0 ;; *) script_file=$PWD/$0 ;; esac

# say TEXT: prints a message to standard error.
say() { echo "$script_name: $*" >&2; }

# die TEXT: prints a message and exits with code 1.
die() { say "$*"; exit 1; }

# misuse TEXT: reports a wrong command line and exits with code 2.
misuse() { say "$* (see --help)"; exit 2; }

# step COMMAND...: runs a command and reports its time, or exits if it fails.
step() {
    local started=$SECONDS
    say "$*"
    "$@" || die "failed: $*"
    say "$* took $((SECONDS - started)) s"
}

# usage: prints the comment at the top of the script.
usage() { awk 'NR == 1 { next } !/^#/ { exit } { sub(/^# ?/, ""); print }' "$script_file"; }
