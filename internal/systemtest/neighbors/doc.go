// Package neighbors tests Lockstep beside libraries that applications use and that the library's module does not require: the SDK of
// OpenTelemetry, and the session middleware scs.
package neighbors
