package sqlite

import (
	"embed"
	"fmt"
	"strings"

	"github.com/lockstep-go/lockstep/runtime/store/internal/sqlfile"
)

//go:embed sql/*.sql
var files embed.FS

// defaultPrefix is what every table name begins with in the texts.
const defaultPrefix = "lockstep_"

// sources are the texts in the folder sql, by name.
var sources = sqlfile.Load(files, sqlfile.Numbered)

// statement is one of these texts, by its place in texts.
type statement int

var texts []string

// declare returns the statement with a name.
func declare(name string) statement {
	text, ok := sources[name]
	if !ok {
		panic(fmt.Sprintf("there is no statement %s", name)) // every test finds this mistake
	}
	texts = append(texts, text)
	return statement(len(texts) - 1)
}

// prefixed puts the table prefix into a text.
func prefixed(text, prefix string) string {
	if prefix == defaultPrefix {
		return text
	}
	return strings.ReplaceAll(text, defaultPrefix, prefix)
}

// withPrefix returns all texts for one store.
func withPrefix(prefix string) []string {
	out := make([]string, len(texts))
	for i, text := range texts {
		out[i] = prefixed(text, prefix)
	}
	return out
}

var (
	beginImmediate = declare("BeginImmediate")
	commitWork     = declare("Commit")
	rollbackWork   = declare("Rollback")
	savepoint      = declare("Savepoint")
	rollbackTo     = declare("RollbackTo")
	releasePoint   = declare("ReleaseSavepoint")
	dataVersion    = declare("DataVersion")
)
