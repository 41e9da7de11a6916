// Package sqliteaddress reads the address of a SQLite database, for the store and for package sqldb. Its errors do not quote the address.
package sqliteaddress

import (
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/lockstep-go/lockstep/internal/address"
	"github.com/lockstep-go/lockstep/internal/store"
)

// InMemory is the path of a database in memory.
const InMemory = ":memory:"

// Location is what an address of sqlite.Open means.
type Location struct {
	Path    string     // of the file, or InMemory
	Options url.Values // of the store and of the driver
}

// driverOptions are the options of modernc.org/sqlite that an address may have.
var driverOptions = strings.Fields(`_pragma _foreign_keys _fk _time_format _time_integer_format _timezone _inttotime _texttotime _dqs
	_defensive _txlock _busy_timeout _timeout _journal_mode _journal _synchronous _sync _auto_vacuum _vacuum _error_rc`)

var (
	// optionsPattern finds where the options begin. A name without a scheme may contain other question marks.
	optionsPattern = regexp.MustCompile(`\?\w+=`)
	// serverPattern matches the addresses of database servers: URLs, the format of the MySQL driver, and keywords with values.
	serverPattern = regexp.MustCompile(`(?i)^(jdbc:|[a-z][a-z0-9+.-]+:/|(tcp|unix)\(|[^/]*(:.*@|@(tcp\(|unix\(|/))|` +
		`([^/]*[\s;])?(host|server|user|password|pwd|dbname|data source)\s*=)`)
)

func invalid(reason string) error { return &store.InvalidDSN{Dialect: "sqlite", Reason: reason} }

// Locate returns the database of an address. Releases up to 88dba65 took every address, or what follows "sqlite:", for the name of a
// file. If that file exists, it has the user's data and is used.
func Locate(address string, log *slog.Logger) (Location, error) {
	meant, err := parseAddress(address)
	literal, query := address, ""
	if rest, ok := strings.CutPrefix(address, "sqlite:"); ok {
		literal, query, _ = strings.Cut(rest, "?")
	}
	if literal == InMemory || !isOtherFile(literal, meant.Path) {
		return meant, err
	}
	options, badOptions := parseOptions(query)
	if badOptions != nil {
		return Location{}, badOptions
	}
	shown, _, hasOptions := strings.Cut(literal, "?")
	if err != nil {
		shown = "(not shown, as it may hold a password)"
	} else if hasOptions {
		shown += "?…"
	}
	details := []any{"file", shown, "rename_to", "a plain name such as app.db, which is then the address"}
	if err == nil && meant.Path != InMemory {
		_, missing := os.Stat(meant.Path)
		details = []any{"file", shown, "rename_to", meant.Path, "new_name_is_taken", missing == nil}
	}
	log.Warn("the database is a file that is named exactly like its address: stop all processes, and rename it together with its -wal and -shm files",
		details...)
	return Location{literal, options}, nil
}

// isOtherFile reports whether path is an existing file, and not the same file as other.
func isOtherFile(path, other string) bool {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	otherInfo, err := os.Stat(other)
	return err != nil || !os.SameFile(info, otherInfo)
}

// parseAddress returns what an address means, whichever files exist.
func parseAddress(text string) (l Location, err error) {
	text = address.Trim(text)
	if strings.ContainsFunc(text, unicode.IsControl) {
		return l, invalid("it contains a line break or another control character")
	}
	var path, query string
	switch scheme, rest := address.CutScheme(text); scheme {
	case "sqlite", "sqlite3":
		if inner, _ := address.CutScheme(rest); inner == "file" {
			return parseAddress(rest)
		}
		path, query, _ = strings.Cut(strings.TrimPrefix(rest, "//"), "?")
	case "file":
		if path, query, err = splitURI(rest); err != nil {
			return l, err
		}
	default:
		path = text
		if at := optionsPattern.FindStringIndex(text); at != nil {
			path, query = text[:at[0]], text[at[0]+1:]
		}
	}
	if !filepath.IsAbs(path) && serverPattern.MatchString(path) {
		return l, invalid(`it looks like the address of a server, for package postgres or mysql; if it is the name of a file, begin it with "./"`)
	}
	options, err := parseOptions(query)
	if err != nil {
		return l, err
	}
	switch {
	case strings.EqualFold(strings.TrimPrefix(path, "/"), InMemory), options.Get("mode") == "memory":
		path = InMemory
	case path == "":
		return l, invalid("it has no path")
	case path[0] == ':':
		return l, invalid(`a database in memory is ":memory:"; if it is the name of a file, begin it with "./"`)
	case path[0] == '~' && (len(path) == 1 || os.IsPathSeparator(path[1])):
		home, err := os.UserHomeDir()
		if err != nil {
			return l, invalid("it begins with ~, and the home directory is not known")
		}
		path = filepath.Join(home, path[1:])
	}
	return Location{path, options}, nil
}

// splitURI returns the path and the query of what follows "file:", as https://sqlite.org/uri.html defines them.
func splitURI(uri string) (path, query string, err error) {
	uri, _, _ = strings.Cut(uri, "#")
	path, query, _ = strings.Cut(uri, "?")
	if rest, ok := strings.CutPrefix(path, "//"); ok {
		if path = strings.TrimPrefix(rest, "localhost"); !strings.HasPrefix(path, "/") {
			return "", "", invalid(`"file://" is followed by an absolute path; a relative one is written "file:dir/shop.db"`)
		}
	}
	if path, err = url.PathUnescape(path); err != nil {
		return "", "", invalid(`after "file:", a percent sign is written as %25`)
	}
	if len(path) > 1 && path[0] == '/' && path[1] != '/' && filepath.VolumeName(path[1:]) != "" {
		path = path[1:] // a drive letter
	}
	return path, query, nil
}

// parseOptions refuses the options that the store cannot honor.
func parseOptions(query string) (url.Values, error) {
	options, err := url.ParseQuery(query)
	if err != nil {
		return nil, invalid("its options are not a valid URL query")
	}
	for name, values := range options {
		is := func(allowed ...string) bool { return len(values) == 1 && slices.Contains(allowed, values[0]) }
		switch {
		case name == "prefix" && len(values) == 1:
		case name == "synchronous" && is("full", "unsafe_normal"):
		case name == "mode" && is("rwc", "memory"):
		case name == "cache" && is("shared", "private"): // the store's connections never share a cache
		case slices.Contains(driverOptions, name):
		default:
			return nil, invalid("known options are prefix, synchronous of full or unsafe_normal, and mode of rwc or memory, each once, and cache, " +
				strings.Join(driverOptions, ", "))
		}
	}
	return options, nil
}

// DriverOptions returns a copy of the options for the driver.
func (l Location) DriverOptions() url.Values {
	options := url.Values{}
	for _, name := range driverOptions {
		if l.Options.Has(name) {
			options[name] = slices.Clone(l.Options[name])
		}
	}
	return options
}
