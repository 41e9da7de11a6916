// Package field tests whole runtimes against the field cases, on each of the three databases: several builds on one database
// during a deployment, concurrent installers, servers that become read-only, clock skew, and actors that are destroyed while they
// work. It contains only tests.
//
//	go test ./internal/systemtest/field                       # at the sizes of CI
//	LOCKSTEP_TEST_FULL=1 go test ./internal/systemtest/field  # at their full sizes
//
// A database without a server is skipped, unless LOCKSTEP_TEST_REQUIRE_POSTGRES or LOCKSTEP_TEST_REQUIRE_MYSQL is 1.
package field
