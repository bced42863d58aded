//go:build tools

// Package engine imports the command of stock wasmd, so that go.mod and go.sum cover all its dependencies.
// engine/build builds that command directly.
package engine

import _ "github.com/CosmWasm/wasmd/cmd/wasmd"
