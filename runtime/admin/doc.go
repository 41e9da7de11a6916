// Package admin is a subcommand for operators, which an application adds to its own binary. [Command] runs it, with the
// application's actor types, database and rule of actors.Operators.
//
//	os.Exit(admin.Command(ctx, rt, os.Args[2:], os.Stdout, os.Stderr)) // shop admin status
//
// The ctx identifies the operator to the policy. Run need not be running, and other processes may use the database meanwhile,
// unless one has runtime.Config.SingleOwner. A command is a process too, and leaves a row in the registry, so a frequent job should call
// runtime.Admin inside the program. The audit log names the operator as user@host. docs/reference/admin.md lists the commands.
//
// For a command, open the store with NoUpgrade or sqldb.OpenExisting, apply no migrations, and leave runtime.Config.InstallTriggers off.
// Otherwise a command of a new build changes the schema before its deploy, and "doctor" repairs what it should report.
//
// # Output
//
// Commands print tables, or with --json one JSON document. Later versions only add fields to it. Arguments of messages and error
// texts may contain sensitive data. They are printed only with --details, for which the policy is asked about "inspect". Errors go
// to stderr.
//
// Tables shorten a long id, and print all of it below. They name the kind of an error in words, such as "url error". JSON has its Go type, and
// --error accepts both.
//
// "processes" lists a process that was killed or lost the database as crashed for a day, and other stopped ones with --all. Its column TYPES is a
// fingerprint of actor types, state versions, observables and effects: processes that differ in it treat the same actors differently.
//
// "problems" shows the last error of work that keeps failing if the policy allows it, and with --details also those of work that was given up.
// "history --failed" searches 2,500 messages at a time.
//
// "runs" shows up to 20 steps and conditions that a run waits for. In JSON, blocked and stopped runs have the status "running", with "blocked": true
// or the reason in "stopped". In "runs show", an effect whose next attempt has passed waits for a worker or its queue, and an unfinished one
// without a next attempt is being performed. "runs check" also lists runs that continue although a call has other arguments, which does not affect
// its exit code. With --id, "runs cancel" and "runs terminate" leave a later run of the actor alone.
//
// # Exit codes
//
//	0  success; for doctor: no check failed
//	1  the command was refused or failed, its object does not exist, or not everything could be retried; for doctor: a check failed
//	2  the command line is invalid or exceeds a limit; nothing was done
package admin
