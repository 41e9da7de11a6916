// Package systemtest has no code. Its folders test the library as a whole:
//
//   - costs: the cost of a request to a form is linear in its size
//   - crash: processes are killed and stopped while they work
//   - field: deploys, failovers and other situations from production, on each database
//   - fleet: several processes serve one site
//   - lengths: what the length of an update reveals
//   - model: the stores and the runtime agree with a specification
//   - neighbors: the library works with scs and the SDK of OpenTelemetry
//   - rows: the workflows of rows survive processes that are killed
//   - upgrade: the data of each release opens, and the last release works beside the current code
//
// It is a module of its own, so that applications do not get its requirements.
package systemtest
