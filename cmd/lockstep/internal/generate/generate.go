// Package generate is the command "lockstep generate". It adds a resource or an actor to an application of the starter:
//
//	lockstep generate products name:string price:money category:references
//	lockstep generate --actor auction
//
// It reads the application's Go code and its migrations, without compiling or running either. It then renders the files of the folder
// templates in memory, and compares what they declare and use with what the application has. Only then does it write.
//
// The generated code uses the starter's packages ui, table and value. docs/reference/generate.md describes the result.
package generate

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"strings"
)

const usage = `usage:
  lockstep generate [FLAGS] PLURAL FIELD:TYPE…   adds a table with a live list, its forms and a test
  lockstep generate [FLAGS] --actor NAME         adds an actor with one message, a live page and a test

example:
  lockstep generate products name:string price:money status:enum:draft,active 'notes:text?' category:references

types, each optional with ? at its end:
  string  text  email  url  int  float  money  bool  date  datetime  enum:A,B,…  references  references:TABLE

:unique after a type refuses a value that another row of the same owner has, as in sku:string:unique.

flags:
  --shared          all signed-in users share the data; by default each user has their own
  --admin           only admins have access, and share the data
  --singular NAME   the name of one row, if it does not follow from the plural`

// addition is a feature that is ready to be written.
type addition struct {
	files   []file
	feature string   // the function for the list of features
	path    string   // of its page
	notes   []string // what the command has decided, such as who gets access
}

// Run runs the command for the application in a folder. today has the files of the starter. After an error, the folder is as it was.
func Run(folder string, today fs.FS, args []string, stdout io.Writer) error {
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
	plan := planResource
	if request.isActor {
		plan = planActor
	}
	added, err := plan(app, request)
	if err != nil {
		return err
	}
	if err := app.checkStarter(today, added.files); err != nil {
		return err
	}
	if err := app.checkCollisions(added.files); err != nil {
		return err
	}
	list, err := app.features.with(added.feature)
	if err != nil {
		return err
	}
	if err := write(folder, added.files, list); err != nil {
		return err
	}
	_, err = io.WriteString(stdout, added.report(list.name))
	return err
}

func (a addition) report(changed string) string {
	var b strings.Builder
	for _, f := range a.files {
		fmt.Fprintf(&b, "created  %s\n", f.name)
	}
	fmt.Fprintf(&b, "changed  %s\n\n%s\nWith \"make dev\" running, open %s.\n", changed, strings.Join(a.notes, "\n"), a.path)
	return b.String()
}
