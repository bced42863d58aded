// The test network of the package, which the tests of the app share.

export * from "../../../sdk/test/network";
