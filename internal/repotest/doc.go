// Package repotest tests the repository itself: the direction of imports, the modules, the manual with its programs and links, and the
// lists in testdata. README.md describes those lists.
package repotest
