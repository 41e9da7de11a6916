package postgres

import (
	"embed"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/runtime/store/internal/sqlfile"
)

//go:embed sql/*.sql
var files embed.FS

// What every table's name begins with in the texts, and what indexes and constraints begin with.
const (
	tablePrefix = "lockstep.lockstep_"
	namePrefix  = "lockstep_"
)

// sources are the texts in the folder sql, by name.
var sources = sqlfile.Load(files, sqlfile.Dollar)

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

// qualify puts schema and table prefix into a text.
func qualify(text, schema, prefix string) string {
	return strings.NewReplacer(tablePrefix, pgx.Identifier{schema}.Sanitize()+"."+prefix, namePrefix, prefix).Replace(text)
}

// qualifyAll returns all texts for one store.
func qualifyAll(schema, prefix string) []string {
	out := make([]string, len(texts))
	for i, text := range texts {
		out[i] = qualify(text, schema, prefix)
	}
	return out
}
