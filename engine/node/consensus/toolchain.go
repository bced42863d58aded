//go:build !go1.26 || go1.27 || goexperiment.jsonv2

package consensus

// The SDK, wasmd and ibc-go use Go's standard library for results on which nodes must agree, and Go 1.27 replaces
// encoding/json. This undefined name stops a build that has bypassed the check in engine/build.
func init() { theNodeNeedsGo1_26WithoutTheExperimentJSONv2() }
