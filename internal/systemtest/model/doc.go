// Package model has the tests that compare the stores and the runtime with a specification: a store agrees with a model in random
// interleavings, its broadcasts can be followed, and concurrent calls are linearizable.
package model
