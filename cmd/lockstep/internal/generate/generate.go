// Package generate is the command "lockstep generate". It adds a resource or an actor to an application of the starter:
//
//	lockstep generate products name:string price:money category:references
//	lockstep generate --add products supplier:string
//	lockstep generate --actor auction
//	lockstep generate --actor --for invoices reminders status=unpaid
//
// It reads the application's Go code and its migrations, without running either. It then renders the files of the folder
// templates in memory, and compares what they register and use with what the application has. Only then does it write.
// The first command with --team also copies the files of teams (teams.go). With --table, it also reads a database (existing.go).
//
// Each resource (define.go) gets a record (record.go). From that, --add (add.go) renders it without and with the new fields. Package merge
// carries the difference into the files as their owner has them by then.
//
// Each feature gets a package of its own below features (package.go), and a line in main.go (features.go). The code of a resource only declares
// its table to the starter's package resource (definition.go). docs/reference/generate.md describes the result.
package generate

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
)

const usage = `usage:
  lockstep generate [FLAGS] PLURAL FIELD:TYPE…   adds a table with a live list, its forms and a test
  lockstep generate --add PLURAL FIELD:TYPE…     adds fields to such a table, and keeps your edits of its code
  lockstep generate [FLAGS] --actor NAME         adds an actor with one message, a live page and a test
  lockstep generate --actor --for PLURAL NAME [FIELD=VALUE]
                                                 adds a workflow for each row of a table, while an enum or a bool has that value
  lockstep generate --shared --table TABLE PLURAL [COLUMN…]
                                                 adds the list and the forms for a table that DATABASE_URL already has

examples:
  lockstep generate products name:string price:money status:enum:draft,active 'notes:text?' category:references
  lockstep generate --actor --for invoices reminders status=unpaid

types, each optional with ? at its end:
  string  text  email  url  int  float  money  bool  date  datetime  enum:A,B,…  references  references:TABLE
  tags  tags:TABLE  file  file:image  file:pdf,20MB  'sum:lines.quantity*price'

:unique after a type refuses a value that another row of the same owner or team has, as in sku:string:unique.
A field with a dot, such as lines.price:money, belongs to rows that are edited in the form of their parent. A sum adds those up.
tags are any number of rows of another table, which is a many-to-many relation.

flags:
  --team            each team has its own data; the first such command adds teams, members and invitations
  --shared          all signed-in users share the data; by default each user has their own
  --admin           only admins have access, and share the data
  --page            each row has a page of its own
  --history         that page says who has changed what, and deleted rows can be restored; includes --page
  --under FIELD     the list is also on the page of the row to which this reference leads
  --singular NAME   the name of one row, if it does not follow from the plural
  --force           with --add: writes the files even if they have conflicts or do not compile`

// addition is a feature that is ready to be written.
type addition struct {
	files   []file
	changed []file // of the application, with their new contents
	record  []file // of a resource
	feature goPackage
	path    string   // of its page
	notes   []string // what the command has decided, such as who gets access

	unfinished error // what --force leaves to the developer
}

// Run runs the command for the application in a folder. today is the folder _starter. After an error, the folder is as it was,
// unless the command has --force.
func Run(folder string, today fs.FS, args []string, stdout io.Writer) error {
	return run(folder, today, args, stdout, (*application).compile)
}

// compiler returns an error unless an application compiles with some changed files.
type compiler func(app *application, changed []file) error

func run(folder string, today fs.FS, args []string, stdout io.Writer, compile compiler) error {
	request, err := parseArguments(args)
	if errors.Is(err, flag.ErrHelp) {
		_, err := fmt.Fprintln(stdout, usage)
		return err
	}
	if err != nil {
		return err
	}
	app, err := readApplication(folder)
	if err != nil {
		return err
	}
	var added addition
	if request.isAdding {
		added, err = app.planFields(request, compile)
	} else {
		added, err = app.plan(today, request)
	}
	if err != nil {
		return err
	}
	if err := write(folder, added.files, slices.Concat(added.record, added.changed)...); err != nil {
		return err
	}
	_, err = io.WriteString(stdout, added.report())
	return errors.Join(err, added.unfinished)
}

// plan returns the feature of a request, together with teams if it is the first that needs them.
func (app *application) plan(today fs.FS, request request) (addition, error) {
	if !request.IsTeam || !app.lacksTeams() {
		return app.planFeature(today, request)
	}
	teams, err := app.planTeams(today)
	if err != nil {
		return addition{}, err
	}
	added, err := app.planFeature(today, request)
	if err != nil {
		return addition{}, err
	}
	added.files = withMigrationsLast(slices.Concat(teams.files, added.files))
	added.notes = slices.Concat(teams.notes, []string{""}, added.notes)
	return added, nil
}

func (app *application) planFeature(today fs.FS, request request) (addition, error) {
	plan := planResource
	if request.resource != "" {
		plan = planWorkflow
	} else if request.isActor {
		plan = planActor
	}
	added, err := plan(app, request)
	if err != nil {
		return addition{}, err
	}
	if err := app.checkStarter(today, slices.Concat(app.pending, added.files)); err != nil {
		return addition{}, err
	}
	if err := app.checkCollisions(added); err != nil {
		return addition{}, err
	}
	if err := app.addToMain(added.feature); err != nil {
		return addition{}, err
	}
	added.changed = append(added.changed, app.changed...) // main.go is the last, because with it "make dev" builds the feature
	return added, nil
}

func (a addition) report() string {
	var b strings.Builder
	for _, f := range a.files {
		fmt.Fprintf(&b, "created  %s\n", f.name)
	}
	for _, f := range a.changed {
		fmt.Fprintf(&b, "changed  %s\n", f.name)
	}
	if a.record != nil {
		fmt.Fprintf(&b, "recorded %s\n", path.Dir(a.record[0].name))
	}
	fmt.Fprintf(&b, "\n%s\nWith \"make dev\" running, open %s.\n", strings.Join(a.notes, "\n"), a.path)
	return b.String()
}
