// Package fleet tests sites that several processes serve from one database: what pages show when processes commit changes, lose hints, are
// killed, run different builds or revoke sessions. Each process of a site is a child process that runs the binary of these tests.
package fleet
