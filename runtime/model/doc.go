// Package model has the tests that compare the stores and the runtime with a specification: a store agrees with a model in random
// interleavings, its broadcasts can be followed, and concurrent calls are linearizable.
//
// It is a module of its own, so that the library does not require rapid and porcupine.
package model
