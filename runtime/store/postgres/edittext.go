package postgres

// This file reads the statements of an edit's function.

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Patterns for SQL, which Go and the server read alike. Both ignore the case.
const (
	rowLock      = `\Wfor\s+(no\s+key\s+update|update|key\s+share|share)(\W|$)`
	advisoryLock = `pg_(try_)?advisory_(xact_)?lock`

	quotedOrComment = `("[^"]*"|'[^']*')|--[^\n]*|/\*(?:[^*]|\*+[^*/])*\*+/`
)

const sqlName = `(?:"[^"]+"|[\pL_][\pL\d_$]*)`

var (
	literalOrComment = regexp.MustCompile(quotedOrComment)
	explicitLock     = regexp.MustCompile(`(?i)` + rowLock + `|` + advisoryLock + `|^\s*lock\s`)
	readingStatement = regexp.MustCompile(`(?i)\bselect\b|^\s*(call|execute|table)\s`)
	calledName       = regexp.MustCompile(sqlName + `\s*\(`)
	// writtenTable captures the name of a table with its schema, and without it. In the context of an error, a quote precedes the statement.
	writtenTable = regexp.MustCompile(`(?i)(?:^|[();"])\s*(?:insert\s+into|update|delete\s+from|merge\s+into)\s+(?:only\s+)?((?:` + sqlName + `\.)*(` + sqlName + `))`)
)

// editStatements is what the statements of a function have shown. It is safe for concurrent use.
type editStatements struct {
	mu      sync.Mutex
	locks   bool
	written map[string]bool // tables, as the catalog names them
	called  map[string]bool // names with the parenthesis that follows them
}

// note records a text with one or more statements. A function locks if it asks for a lock, or if it reads after it has written, because each
// write locks its rows.
func (s *editStatements) note(text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.locks = s.locks || !strings.ContainsAny(text, " \t\n"); s.locks { // the name of a prepared statement can stand for anything
		return
	}
	if s.written == nil {
		s.written, s.called = map[string]bool{}, map[string]bool{}
	}
	for one := range strings.SplitSeq(withoutLiterals(text), ";") {
		if s.locks = len(s.written) > 0 && readingStatement.MatchString(one) || explicitLock.MatchString(one); s.locks {
			return
		}
		for _, match := range writtenTable.FindAllStringSubmatch(one, -1) {
			s.written[catalogName(match[2])] = true
		}
		for _, name := range calledName.FindAllString(one, -1) {
			s.called[name] = true
		}
	}
}

// noteUnseen records that the function can run statements which note does not get. They may lock.
func (s *editStatements) noteUnseen() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.locks = true
}

func (s *editStatements) takeLock() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.locks
}

// names returns the written tables, and a text with the calls.
func (s *editStatements) names() (written []string, calls string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.AppendSeq([]string{}, maps.Keys(s.written)), strings.Join(slices.Collect(maps.Keys(s.called)), " ")
}

func withoutLiterals(text string) string {
	return literalOrComment.ReplaceAllStringFunc(text, func(part string) string {
		if part[0] == '"' { // a name, which may contain a quote
			return part
		}
		return " "
	})
}

func catalogName(name string) string {
	if name[0] == '"' {
		return strings.Trim(name, `"`)
	}
	return strings.ToLower(name)
}

// tablesWrittenBy returns the tables that a text writes, as it spells them.
func tablesWrittenBy(text string) (tables []string) {
	for _, match := range writtenTable.FindAllStringSubmatch(text, -1) {
		tables = append(tables, match[1])
	}
	return tables
}
