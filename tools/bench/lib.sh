# What the benchmarks in this folder share. They source scripts/tools/lib.sh first.
#
# shellcheck shell=bash disable=SC2034,SC2154 # script_name and root belong to that file

script_name=bench

# in_range LOW HIGH FLAG VALUE
in_range() {
    [[ ${4-} =~ ^[1-9][0-9]{0,8}$ && $4 -ge $1 && $4 -le $2 ]] || misuse "$3 needs a number from $1 to $2, got '${4-}'"
}

# run_js NAME [ARGUMENT...]: runs a script of tests/e2e/network.
run_js() { node --enable-source-maps "$root/tests/e2e/build/network/$1.js" "${@:2}"; }

machine() { echo "$(sed --quiet 's/^model name.*: //p' /proc/cpuinfo | head --lines 1), $(nproc) cores"; }

# update_page BENCHMARK FILE: replaces a benchmark's tables in README.md.
update_page() {
    local page=$root/tools/bench/README.md marker text
    local begin="<!-- begin of what scripts/bench $1 --update writes -->" end="<!-- end of the $1 table -->"
    for marker in "$begin" "$end"; do
        grep --quiet --line-regexp "$marker" "$page" || die "$page has no line $marker"
    done
    text=$(
        sed "\\|^$begin\$|q" "$page"
        printf '\n%s\n\n' "$(<"$2")"
        sed --quiet "/^$end\$/,\$p" "$page"
    )
    echo "$text" >"$page"
}
