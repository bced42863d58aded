# What the steps of a release share (RELEASING.md). It must work on macOS.
#
# shellcheck shell=bash disable=SC2034 # the variables are for those steps
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/../../scripts/tools/lib.sh"
case ${1-} in -h | --help) usage; exit ;; esac

version=$(sed -n '/^\[workspace.package\]/,/^$/s/^version = "\(.*\)"/\1/p' "$root/Cargo.toml")
# One for each address prefix.
nodes=(marschaind marsusdchaind)
# The last three have the names that docker-compose.yml gives them.
images=("${nodes[@]}" mars-validator mars-protocol mars-network)

# image_file IMAGE ARCHITECTURE
image_file() { echo "image-$1-$version-$2.tar.gz"; }
