package mysql

import (
	"embed"
	"fmt"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/runtime/store/internal/sqlfile"
)

//go:embed sql/*.sql
var files embed.FS

// defaultPrefix is what every table name begins with in the texts.
const defaultPrefix = "lockstep_"

// sources are the texts in the folder sql, by name. What stands in one between a marker and /*end*/ is repeated for each row or value.
var sources = sqlfile.Load(files, sqlfile.Plain)

// statement is one of these texts, by its place in declared.
type statement int

var declared []string

// declare returns the statement with a name.
func declare(name string) statement {
	text, ok := sources[name]
	if !ok {
		panic(fmt.Sprintf("there is no statement %s", name)) // every test finds this mistake
	}
	declared = append(declared, text)
	return statement(len(declared) - 1)
}

// maxRows bounds the rows or values of one statement, and with that the number of texts.
const maxRows = 200

// maxWrittenRows is the same for session.many. It is more than the items of a flush, so that one statement writes them all.
const maxWrittenRows = 2 * maxRows

// texts are the statements of one store, with its prefix.
type texts struct {
	prefix string
	// txIsolation is set if the server has that old name for the variable transaction_isolation, as MariaDB before 11.1 does.
	txIsolation bool
	made        sync.Map // of form to string
}

// form is a statement with the counts of its repeated parts.
type form struct {
	st     statement
	counts [2]int
}

func (t *texts) text(st statement, counts ...int) string {
	f := form{st: st}
	copy(f.counts[:], counts)
	if text, ok := t.made.Load(f); ok {
		return text.(string)
	}
	text := t.adapt(expand(declared[st], counts...))
	t.made.Store(f, text)
	return text
}

// adapt puts the names of the store's tables and of the server's variables into a text.
func (t *texts) adapt(text string) string {
	if t.txIsolation {
		text = strings.ReplaceAll(text, "transaction_isolation", "tx_isolation")
	}
	return prefixed(text, t.prefix)
}

// prefixed puts the table prefix into a text.
func prefixed(text, prefix string) string {
	if prefix == defaultPrefix {
		return text
	}
	return strings.ReplaceAll(text, defaultPrefix, prefix)
}

// separators are the markers, and what stands between the repetitions.
var separators = map[string]string{"/*each*/": ", ", "/*any*/": " OR ", "/*rows*/": " UNION ALL "}

// expand repeats the marked parts, the first counts[0] times and so on.
func expand(text string, counts ...int) string {
	var b strings.Builder
	for _, n := range counts {
		at, marker := len(text), ""
		for m := range separators {
			if i := strings.Index(text, m); i >= 0 && i < at {
				at, marker = i, m
			}
		}
		part, rest, _ := strings.Cut(text[at+len(marker):], "/*end*/")
		b.WriteString(text[:at])
		for i := range n {
			if i > 0 {
				b.WriteString(separators[marker])
			}
			b.WriteString(part)
		}
		text = rest
	}
	b.WriteString(text)
	return b.String()
}
