package admin

import (
	"flag"
	"fmt"
	"strings"

	"github.com/lockstep-go/lockstep/runtime"
)

// script is a way to write SQL statements that contain semicolons: the texts around all of them, and around each one.
type script struct{ head, before, after, tail string }

var (
	plainScript     = script{after: ";"}
	gooseScript     = script{head: "-- +goose Up\n", before: "-- +goose StatementBegin\n", after: ";\n-- +goose StatementEnd"}
	delimiterScript = script{head: "DELIMITER //\n", after: "//", tail: "DELIMITER ;\n"}
)

func triggers(f *flag.FlagSet) func(*call, []string) int {
	missing := f.Bool("missing", false, "only the triggers that this database lacks")
	unused := f.Bool("unused", false, "print SQL that drops the triggers which this program does not need")
	drop := f.Bool("drop", false, "drop all of Lockstep's triggers now, or with --unused only those")
	goose := f.Bool("goose", false, "print a migration for goose")
	delimiter := f.Bool("delimiter", false, "print a script for the mysql and mariadb clients")
	return func(c *call, _ []string) int {
		switch {
		case *missing && *unused:
			return c.usageError("triggers: use either --missing or --unused")
		case *goose && *delimiter:
			return c.usageError("triggers: use either --goose or --delimiter")
		case *drop && (*missing || *goose || *delimiter):
			return c.usageError("triggers: --drop changes the database and prints no SQL, so it can only be combined with --unused")
		case *drop:
			return c.dropTriggers(*unused)
		}
		read, format := c.admin.Triggers, plainScript
		if *missing {
			read = c.admin.MissingTriggers
		} else if *unused {
			read = c.admin.UnusedTriggers
		}
		if *goose {
			format = gooseScript
		} else if *delimiter {
			format = delimiterScript
		}
		list, err := read(c.ctx)
		if err != nil {
			return c.fail(err)
		}
		return c.printTriggers(list, format)
	}
}

// printTriggers prints the DDL, and fails if a table cannot have triggers.
func (c *call) printTriggers(list []runtime.Trigger, format script) int {
	code, text := done, &strings.Builder{}
	for _, t := range list {
		if t.Problem != "" {
			code = c.fail(fmt.Errorf("no triggers for table %q: %s", t.Table, t.Problem))
		}
		for _, statement := range t.Statements {
			text.WriteString(format.before + statement + format.after + "\n\n")
		}
	}
	if text.Len() == 0 {
		text.WriteString("-- no statements\n")
	}
	return c.print(map[string]any{"triggers": list}, func(t *table) { fmt.Fprint(t.w, format.head+text.String()+format.tail) }, code)
}

func (c *call) dropTriggers(onlyUnused bool) int {
	drop := c.admin.DropTriggers
	if onlyUnused {
		drop = c.admin.DropUnusedTriggers
	}
	tables, err := drop(c.ctx)
	if err != nil {
		return c.fail(err)
	}
	return c.print(map[string]any{"tables": tables}, func(t *table) {
		if len(tables) == 0 {
			t.line("no triggers to drop")
		}
		for _, name := range tables {
			t.line("dropped triggers on %s", name)
		}
	}, done)
}
