// Package admin is a subcommand for operators, which an application adds to its own binary. So it uses the application's actor
// types, database and Administer policy.
//
//	os.Exit(admin.Command(ctx, rt, os.Args[2:], os.Stdout, os.Stderr)) // shop admin status
//
// The ctx identifies the operator to the policy. Run need not be running, and other processes may use the database meanwhile.
//
// # Output
//
// Commands print tables, or with --json one JSON document. Later versions only add fields to it. Arguments of messages and error
// texts may contain sensitive data. They are printed only with --details, for which the policy is asked about "inspect". Errors go
// to stderr.
//
// # Exit codes
//
//	0  success; for doctor: no check failed
//	1  the command was refused or failed, its object does not exist, or not everything could be retried; for doctor: a check failed
//	2  the command line is invalid or exceeds a limit; nothing was done
package admin
