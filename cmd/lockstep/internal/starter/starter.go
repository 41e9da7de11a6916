// Package starter describes the versions of the application that "lockstep new" copies.
//
//	today, err := starter.Load(files)
//	copies := today.Render("example.com/shop")
//	record, err := today.Record() // the content of the application's RecordFile
//
// An application keeps the starter that it has got in one file, its record. "lockstep update" compares that with today's starter, so it
// needs neither a version number nor a download. The files of teams are a second starter, with a record of its own.
package starter

import (
	"bytes"
	"io/fs"
	"maps"
	"path"
	"strings"

	"golang.org/x/mod/module"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

// Name and Module stand for the application's name and module path in the starter's files.
const (
	Name   = "myapp"
	Module = "example.com/" + Name
)

// SiteFolder has package site.
const SiteFolder = "internal/site"

// revision orders the starters, so that an update never goes back. A test says when to raise it.
const revision = 22

// oldestRevision is that of release 0.7. An application with an earlier one updates through that release.
const oldestRevision = 17

// requires has the versions with which the starter is tested, of the modules that it imports. The next version of go-mail needs a later
// Go than Lockstep does, and that of goose raises modernc.org/libc beyond the version that the SQLite driver asks for.
var requires = map[string]string{
	"github.com/alexedwards/argon2id":     "v1.0.0",
	"github.com/alexedwards/scs/v2":       "v2.9.0",
	"github.com/bojanz/currency":          "v1.5.1",
	"github.com/go-chi/chi/v5":            "v5.5.0",
	"github.com/goodsign/monday":          "v1.0.2",
	"github.com/jackc/pgx/v5":             "v5.14.1",
	"github.com/minio/minio-go/v7":        "v7.4.0",
	"github.com/pressly/goose/v3":         "v3.29.0",
	"github.com/prometheus/client_golang": "v1.19.1",
	"github.com/wneessen/go-mail":         "v0.8.1",
	"golang.org/x/crypto":                 "v0.61.0",
	"golang.org/x/net":                    "v0.64.0",
	"golang.org/x/text":                   "v0.45.0",
}

// Starter is one version of the starter. Its JSON is stored in records.
type Starter struct {
	Revision int               `json:"revision"`
	Files    map[string][]byte `json:"-"`        // by their paths with slashes, without the code of templates
	Requires map[string]string `json:"requires"` // versions by module path
	Repairs  []Repair          `json:"repairs"`  // the oldest first
	Oldest   int               `json:"-"`        // the first revision that an update to this starter can begin at
}

// Load returns today's starter, whose folder is files.
func Load(files fs.FS) (Starter, error) {
	contents, err := readFiles(files)
	return Starter{Revision: revision, Files: contents, Requires: requires, Repairs: repairs, Oldest: oldestRevision}, err
}

func readFiles(files fs.FS) (map[string][]byte, error) {
	contents := map[string][]byte{}
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || templcode.IsGenerated(name) {
			return err
		}
		content, err := fs.ReadFile(files, name)
		contents[name] = WithUnixLines(content) // Git may have converted the checkout
		return err
	})
	return contents, err
}

// Equal reports whether two starters are the same.
func (s Starter) Equal(other Starter) bool {
	return s.Revision == other.Revision && len(s.Repairs) == len(other.Repairs) &&
		maps.EqualFunc(s.Files, other.Files, bytes.Equal) && maps.Equal(s.Requires, other.Requires)
}

// Render returns the files for an application with a module path. It also renders the starters of records, so what it replaces in them
// must not change.
func (s Starter) Render(modulePath string) map[string][]byte {
	name := NameOf(modulePath)
	replacer := strings.NewReplacer(
		Module, modulePath,
		"-t "+Name, "-t "+dockerName(name),
		"-v "+Name, "-v "+dockerName(name)+"-data",
		"/data "+Name, "/data "+dockerName(name),
		Name, name,
	)
	files := map[string][]byte{}
	for file, content := range s.Files {
		files[file] = []byte(replacer.Replace(string(content)))
	}
	return files
}

// NameOf returns the name of an application: the last element of its module path that is not a major version.
func NameOf(modulePath string) string {
	prefix, _, _ := module.SplitPathVersion(modulePath)
	return path.Base(prefix)
}

// dockerName returns a name that Docker accepts for an image.
func dockerName(name string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return strings.ContainsRune("-._~+", r) }), "-")
}

// IsBinary reports whether a file has no lines that Git could merge.
func IsBinary(content []byte) bool { return bytes.IndexByte(content, 0) >= 0 }

// WithUnixLines returns a text with "\n" at the ends of its lines, and a binary file as it is.
func WithUnixLines(content []byte) []byte {
	if IsBinary(content) {
		return content
	}
	return bytes.ReplaceAll(content, []byte("\r\n"), []byte("\n"))
}

// WithLineEndsOf gives a text with Unix lines the line ends that most lines of another text have.
func WithLineEndsOf(other, text []byte) []byte {
	if 2*bytes.Count(other, []byte("\r\n")) <= bytes.Count(other, []byte("\n")) || IsBinary(text) {
		return text
	}
	return bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n"))
}
