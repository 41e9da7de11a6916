package generate

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"regexp"
	"strings"
)

const howToAddTeams = `the first command like "lockstep generate --team customers name:string" adds teams to the application`

// request is what the command line asks for.
type request struct {
	access
	name       name
	singular   name     // "" unless the flag is given
	fields     []string // as typed
	added      []string // the same for those of later commands; only a record has them
	under      []name   // of references
	resource   name     // "" unless the actor belongs to each of its rows; fields then has the condition
	table      string   // "" unless the table exists; fields then has the names of its columns
	isActor    bool
	isAdding   bool // the resource exists, and gets the fields
	isForced   bool
	hasPage    bool
	hasHistory bool
}

// access says who may use a feature. At most one field is true.
type access struct {
	IsShared, IsAdmin, IsTeam bool
}

// IsOwned reports whether each user has their own data.
func (a access) IsOwned() bool { return a == access{} }

// note tells the developer who may use a thing.
func (a access) note(thing string) string {
	switch {
	case a.IsShared:
		return "All signed-in users see and change the same " + thing + ". REGISTRATION says who can get an account."
	case a.IsTeam:
		return "Only the owners and members of a team see and change its " + thing + ". To admit another role, add it to the rights in the code."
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
	flags.BoolVar(&r.isAdding, "add", false, "")
	flags.BoolVar(&r.isForced, "force", false, "")
	flags.BoolVar(&r.IsShared, "shared", false, "")
	flags.BoolVar(&r.IsAdmin, "admin", false, "")
	flags.BoolVar(&r.IsTeam, "team", false, "")
	flags.BoolVar(&r.hasPage, "page", false, "")
	flags.BoolVar(&r.hasHistory, "history", false, "")
	flags.Func("table", "", func(typed string) error {
		if r.table = typed; typed == "" || strings.HasPrefix(typed, "--") {
			return errors.New("it needs the name of a table, as in --table Track")
		}
		return nil
	})
	flags.Func("under", "", func(typed string) error {
		reference, err := parseName(typed)
		r.under = append(r.under, reference)
		return err
	})
	flags.Func("for", "", func(typed string) (err error) {
		if strings.HasPrefix(typed, "--") {
			return errors.New("it needs the name of a resource, as in --for invoices")
		}
		r.resource, err = parseName(typed)
		return err
	})
	isTeams := flags.Bool("teams", false, "")
	flags.Func("singular", "", func(typed string) (err error) {
		r.singular, err = parseName(typed)
		return err
	})
	var words []string
	for len(args) > 0 {
		if err := flags.Parse(args); err != nil {
			return r, errorOfFlag(err)
		}
		if args = flags.Args(); len(args) > 0 {
			words, args = appendWord(words, args[0]), args[1:]
		}
	}
	command := "lockstep generate" + textIf(r.IsTeam, " --team")
	lacksName := len(words) == 0 || strings.Contains(words[0], ":")
	switch {
	case r.isForced && !r.isAdding:
		return r, errors.New("--force is only for --add: no other command changes your files")
	case r.isAdding && (flags.NFlag() > 2 || flags.NFlag() > 1 && !r.isForced):
		return r, errors.New("--add takes fields and no other flag: the resource keeps the flags of its first command, and you add another by hand. " + stepsByHand)
	case !lacksName && words[0] == "add" && r.singular == "":
		return r, errors.New("add is a flag: write --add")
	case r.isAdding && (lacksName || len(words) == 1):
		return r, errors.New(`--add needs a resource and a field, as in "lockstep generate --add invoices phone:string"`)
	case *isTeams:
		return r, errors.New("there is no flag --teams: " + howToAddTeams)
	case r.resource != "" && (!r.isActor || len(words) == 0 || strings.ContainsAny(words[0], ":=")):
		return r, fmt.Errorf(`--for needs --actor and a name for the workflow, as in "lockstep generate --actor --for %s reminders"`, r.resource)
	case r.resource != "" && flags.NFlag() > 2:
		return r, errors.New("--for takes no flag but --actor: the actor of a row has the rights of that row")
	case r.resource != "" && len(words) > 2:
		return r, errors.New("--for takes a name and one condition, such as status=unpaid: add further ones to table.RunWhile in the new code")
	case r.resource != "":
	case r.table != "" && r.isActor:
		return r, errors.New("use either --table or --actor: an actor has no table")
	case r.hasHistory && r.isActor:
		return r, errors.New("use either --history or --actor: a history records the rows of a table, and an actor has none")
	case r.hasHistory && r.table != "":
		return r, errors.New("use either --history or --table: other programs write a table that exists, and a history would miss their changes")
	case r.table != "" && (r.IsOwned() || r.IsTeam):
		return r, errors.New("--table needs --shared or --admin: the rows of a table that exists belong to no user or team of this application")
	case r.table != "" && lacksName:
		return r, fmt.Errorf("name the screen in the plural, as in \"lockstep generate %s --table %s %s\"",
			cmp.Or(textIf(r.IsAdmin, "--admin"), "--shared"), forShell(r.table), nameOf(r.table).plural())
	case lacksName && r.IsTeam:
		return r, errors.New("--team needs the name of what belongs to a team: " + howToAddTeams)
	case lacksName:
		return r, errors.New("generate needs a name as its first argument\n" + usage)
	case r.IsTeam && (r.IsShared || r.IsAdmin):
		return r, errors.New("use --team without --shared and --admin: the members of a team share its data, and no one else sees it")
	case r.IsShared && r.IsAdmin:
		return r, errors.New("use either --shared or --admin: admins share their data anyway")
	case r.isActor && (len(words) > 1 || r.singular != "" || r.hasPage || r.under != nil):
		return r, fmt.Errorf("--actor takes only a name: run \"%s --actor %s\", and add fields to the struct that it writes", command, words[0])
	case !r.isActor && r.table == "" && len(words) == 1:
		return r, fmt.Errorf("name at least one field, as in \"%s %s name:string\"", command, words[0])
	}
	var err error
	r.name, err = parseName(words[0])
	r.fields = words[1:]
	r.hasPage = r.hasPage || r.hasHistory
	return r, err
}

// changingFlag matches the error for a flag with which other generators change or remove a field.
var changingFlag = regexp.MustCompile(`not defined: -(remove|rename|drop|delete|change)\b`)

func errorOfFlag(err error) error {
	if changingFlag.MatchString(err.Error()) {
		return errors.New("the command adds fields, and removes, renames or changes none, because the previous build still uses them. " + stepsByHand)
	}
	return fmt.Errorf("%w\n%s", err, usage)
}

// appendWord joins the values of an enum that a space after a comma has separated.
func appendWord(words []string, word string) []string {
	if last := len(words) - 1; last > 0 && strings.HasSuffix(words[last], ",") && !strings.Contains(word, ":") {
		words[last] += word
		return words
	}
	return append(words, word)
}
