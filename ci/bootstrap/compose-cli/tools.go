//go:build tools

// Package composecli pins the version of docker compose, which ci/bootstrap/docker.sh builds if it is not installed.
package composecli

import _ "github.com/docker/compose/v2/cmd"
