// Package grammar checks every statement of package mysql against the grammar of MySQL 8, with the parser of TiDB. It is a
// separate module, so that Lockstep does not depend on the parser:
//
//	cd runtime/store/mysql/grammar && go test -count=1 ./...
//
// It runs no statement. The documentation of package mysql lists the servers on which the statements have run.
package grammar
