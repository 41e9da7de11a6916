// Package code has no code itself. Its folders have the programs that the manual quotes, with tests of what the pages say about them.
// Whole applications to read or copy are in the repository's folder examples.
//
// It is a module of its own, so that applications do not get its requirements.
package code
