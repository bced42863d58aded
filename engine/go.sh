# How Go compiles everything in engine/. With the same settings, all binaries, tests and `go vet` share Go's cache.
#
# shellcheck shell=bash disable=SC2034,SC2154 # flags is for the caller, root from lib.sh

# `sys_wasmvm` links the library by name, without the path of the module cache that wasmvm would put in.
# The linker strips debug information, so the compiler need not write it.
flags=(-mod=readonly -trimpath -gcflags=all=-dwarf=false -tags 'netgo,ledger,sys_wasmvm')
export CGO_ENABLED=1 LIBRARY_PATH=$root/engine/bin

# Go's standard library decides some results of a block, so all validators need the same minor version. Any other Go
# downloads this one.
go_release=1.26.12
go_installed=$(cd / && go env GOVERSION 2>/dev/null) || true
[[ $go_installed = go${go_release%.*}.* ]] || export GOTOOLCHAIN=go$go_release

# unmet_go: prints what this machine's Go lacks, or nothing.
unmet_go() {
    if [ -z "$go_installed" ]; then
        echo "Go ${go_release%.*}"
    elif [[ $(cd / && go env GOVERSION) != go${go_release%.*}.* ]]; then
        echo "Go ${go_release%.*} (found ${go_installed#go}, which could not download it)"
    elif [[ ,$(go env GOEXPERIMENT), = *,jsonv2,* ]]; then
        echo "Go without GOEXPERIMENT=jsonv2, which would change the node's results"
    fi
}
