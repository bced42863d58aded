# How Go compiles everything in engine/. With the same settings, all programs, tests and `go vet` share Go's cache.
#
# shellcheck shell=bash disable=SC2034,SC2154 # flags is for the caller, root from lib.sh

# `sys_wasmvm` links the library by name, without the path of the module cache that wasmvm would put in.
# The linker strips debug information, so the compiler need not write it.
flags=(-mod=readonly -trimpath -gcflags=all=-dwarf=false -tags 'netgo,ledger,sys_wasmvm')
export CGO_ENABLED=1 LIBRARY_PATH=$root/engine/bin
