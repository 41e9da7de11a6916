package generate

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"
)

// request is what the command line asks for.
type request struct {
	name     name
	singular name     // "" unless the flag is given
	fields   []string // as typed
	access   access
	isActor  bool
}

// access says who may use a feature. At most one field is true.
type access struct {
	IsShared, IsAdmin bool
}

// IsOwned reports whether each user has their own data.
func (a access) IsOwned() bool { return !a.IsShared && !a.IsAdmin }

// note tells the developer who may use a thing.
func (a access) note(thing string) string {
	switch {
	case a.IsShared:
		return "All signed-in users see and change the same " + thing + ", and anyone can register."
	case a.IsAdmin:
		return "Only admins see and change the " + thing + `. To make a user an admin, run "go run . admin grant EMAIL".`
	}
	return "Each user sees and changes only their own " + thing + "."
}

// parseArguments accepts flags before, between and after the other arguments.
func parseArguments(args []string) (request, error) {
	var r request
	flags := flag.NewFlagSet("generate", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.BoolVar(&r.isActor, "actor", false, "")
	flags.BoolVar(&r.access.IsShared, "shared", false, "")
	flags.BoolVar(&r.access.IsAdmin, "admin", false, "")
	flags.Func("singular", "", func(typed string) (err error) {
		r.singular, err = parseName(typed)
		return err
	})
	var words []string
	for len(args) > 0 {
		if err := flags.Parse(args); err != nil {
			return r, fmt.Errorf("%w\n%s", err, usage)
		}
		if args = flags.Args(); len(args) > 0 {
			words, args = appendWord(words, args[0]), args[1:]
		}
	}
	switch {
	case len(words) == 0 || strings.Contains(words[0], ":"):
		return r, errors.New("generate needs a name as its first argument\n" + usage)
	case r.access.IsShared && r.access.IsAdmin:
		return r, errors.New("use either --shared or --admin: admins share their data anyway")
	case r.isActor && (len(words) > 1 || r.singular != ""):
		return r, fmt.Errorf("--actor takes only a name: run \"lockstep generate --actor %s\", and add fields to the struct that it writes", words[0])
	case !r.isActor && len(words) == 1:
		return r, fmt.Errorf("name at least one field, as in \"lockstep generate %s name:string\"", words[0])
	}
	var err error
	r.name, err = parseName(words[0])
	r.fields = words[1:]
	return r, err
}

// appendWord joins the values of an enum that a space after a comma has separated.
func appendWord(words []string, word string) []string {
	if last := len(words) - 1; last > 0 && strings.HasSuffix(words[last], ",") && !strings.Contains(word, ":") {
		words[last] += word
		return words
	}
	return append(words, word)
}
