package generate

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// migrations is what the application's folder of that name says about its database.
type migrations struct {
	subjects []string // the names of the files after their numbers
	tables   schema
	names    relations
	last     string // the highest version, with its leading zeros
}

// schema has tables by their names. It comes from the text of migrations, because those for PostgreSQL cannot run without a server.
type schema map[string]columns

type columns []column

type column struct {
	name       string
	sqlType    string // its first word
	refersTo   string // a table, or ""
	isRequired bool   // an INSERT must give it a value
	isNullable bool   // it lacks NOT NULL
	isString   bool   // a record says so, or it has the index that a field of the type string gets
	isEnum     bool   // a record says so, or it has the index that an enum gets
	isAdded    bool   // by --add, as a record says
	isTitle    bool   // its field in the application's code has the fieldtag title
	isParent   bool   // --under names its reference, as a record says
	isTeam     bool   // it has the team of its row; markTeams sets it
	hasTeamKey bool   // with team_id, it is a foreign key, or a unique key if it is the id
	isDemanded bool   // a record says that its form requires a value
	unit       string // "cents" if a record says so, or if its line ends with that comment

	refersToOwned bool // the rows of refersTo have owners; only label sets it
}

// The expressions match SQL in lower case, with single spaces, and without comments and double quotes.
var (
	createTable  = regexp.MustCompile(`^create (?:unlogged )?table (?:if not exists )?(?:\w+\.)?(\w+) ?\((.*)\)`)
	stringIndex  = regexp.MustCompile(`^create .*index .* on (\w+) ?\(.*(?:lower|nullif)\((\w+)`)
	enumIndex    = regexp.MustCompile(`^create index .* on (\w+) ?\(.*\(case (\w+) when `)
	dropTable    = regexp.MustCompile(`^drop table (?:if exists )?(?:\w+\.)?(\w+)`)
	alterTable   = regexp.MustCompile(`^alter table (?:if exists )?(?:only )?(?:\w+\.)?(\w+) (.*)`)
	renameTable  = regexp.MustCompile(`^rename to (\w+)`)
	renameColumn = regexp.MustCompile(`^rename (?:column )?(\w+) to (\w+)`)
	dropColumn   = regexp.MustCompile(`^drop (?:column )?(?:if exists )?(\w+)`)
	addColumn    = regexp.MustCompile(`^add (?:column )?(?:if not exists )?(\w+) (\w+)(.*)`)
	foreignKey   = regexp.MustCompile(` references (?:\w+\.)?(\w+)`)
	tableKey     = regexp.MustCompile(`\b(foreign key|primary key|unique) ?\(([\w, ]+)\)(?: ?references (?:\w+\.)?(\w+))?`)
	uniqueIndex  = regexp.MustCompile(`^create unique index .*\bon (?:\w+\.)?(\w+)(?: using btree)? ?(\([\w, ]+\))$`)
)

var (
	downSection  = regexp.MustCompile(`(?is)--\s*\+goose\s+down\b.*`)
	ignoredSQL   = regexp.MustCompile(`(?s)--[^\n]*|/\*.*?\*/|'[^']*'|["\x{FEFF}]`)
	postgresLine = regexp.MustCompile(`(?m)^-- postgres: ((?:CREATE|DROP) INDEX .*;)`)
	centsComment = regexp.MustCompile(`(?m)([,;]?) -- cents\r?$`)
	parentheses  = regexp.MustCompile(`\([^()]*\)`)
)

// readMigrations follows the migrations of an application, and then those among the files that are not written yet.
func readMigrations(folder string, pending ...file) (migrations, error) {
	folder = filepath.Join(folder, "migrations")
	entries, err := os.ReadDir(folder)
	if err != nil {
		return migrations{}, fmt.Errorf("a resource needs the starter's folder migrations: %w", err)
	}
	slices.SortFunc(entries, func(a, b os.DirEntry) int { return cmp.Compare(versionOf(a.Name()), versionOf(b.Name())) })
	m := migrations{tables: schema{}, names: relations{}, last: "000"}
	for _, entry := range entries {
		if versionOf(entry.Name()) == 0 {
			continue
		}
		m.last, _, _ = strings.Cut(entry.Name(), "_")
		if filepath.Ext(entry.Name()) != ".sql" {
			continue
		}
		script, err := os.ReadFile(filepath.Join(folder, entry.Name()))
		if err != nil {
			return migrations{}, err
		}
		_, subject, _ := strings.Cut(strings.TrimSuffix(entry.Name(), ".sql"), "_")
		m.subjects = append(m.subjects, subject)
		m.tables.apply(string(script))
		m.names.apply(string(script))
	}
	for _, f := range pending {
		if f.isMigration() {
			m.tables.apply(string(f.content))
			m.last = fmt.Sprint(max(versionOf(m.last), versionOf(filepath.Base(f.name))))
		}
	}
	return m, nil
}

// versionOf returns the number with which the name of a migration begins, or 0.
func versionOf(file string) uint64 {
	digits, _, _ := strings.Cut(file, "_")
	version, _ := strconv.ParseUint(digits, 10, 64)
	return version
}

// nextFile returns the name of a migration that follows all others. Its number is the time, so that two branches do not choose the same one.
func (m migrations) nextFile(table name) string {
	version := max(versionOf(m.last)+1, versionOf(time.Now().UTC().Format("20060102150405")))
	return fmt.Sprintf("migrations/%0*d_%s.sql", len(m.last), version, table)
}

// statementsOf returns the statements of a migration in the form that the expressions match.
func statementsOf(script string) []string {
	script = centsComment.ReplaceAllString(postgresLine.ReplaceAllString(script, "$1"), " in cents$1")
	script = ignoredSQL.ReplaceAllString(downSection.ReplaceAllString(script, ""), "")
	statements := strings.Split(strings.ToLower(script), ";")
	for i, statement := range statements {
		statements[i] = strings.Join(strings.Fields(statement), " ")
	}
	return statements
}

// apply follows the statements of a migration that create, change, index and drop tables. It ignores all others.
func (s schema) apply(script string) {
	for _, statement := range statementsOf(script) {
		if m := createTable.FindStringSubmatch(statement); m != nil {
			s[m[1]] = nil
			for _, definition := range splitList(m[2]) {
				s.alter(m[1], "add "+definition)
			}
			s[m[1]].addTeamKeys(m[2])
		} else if m := alterTable.FindStringSubmatch(statement); m != nil {
			for _, action := range splitList(m[2]) {
				s.alter(m[1], action)
			}
			s[m[1]].addTeamKeys(m[2])
		} else if m := uniqueIndex.FindStringSubmatch(statement); m != nil {
			s[m[1]].addTeamKeys("unique " + m[2])
		} else if m := dropTable.FindStringSubmatch(statement); m != nil {
			delete(s, m[1])
		} else if m := stringIndex.FindStringSubmatch(statement); m != nil {
			s[m[1]].change(m[2], func(c *column) { c.isString = true })
		} else if m := enumIndex.FindStringSubmatch(statement); m != nil {
			s[m[1]].change(m[2], func(c *column) { c.isEnum = true })
		}
	}
}

// alter follows one action of ALTER TABLE.
func (s schema) alter(table, action string) {
	if m := renameTable.FindStringSubmatch(action); m != nil {
		s[m[1]] = s[table]
		delete(s, table)
		s.redirectReferences(table, m[1])
	} else if m := renameColumn.FindStringSubmatch(action); m != nil {
		s[table].change(m[1], func(c *column) { c.name = m[2] })
	} else if m := dropColumn.FindStringSubmatch(action); m != nil {
		s[table] = slices.DeleteFunc(s[table], func(c column) bool { return c.name == m[1] })
	} else if m := addColumn.FindStringSubmatch(action); m != nil && !isKeyword(m[1]) { // a constraint begins with a keyword
		c := column{name: m[1], sqlType: m[2], isRequired: strings.Contains(m[3], " not null") && !strings.Contains(m[3]+" ", " default ")}
		c.isNullable = !strings.Contains(m[3], " not null")
		c.unit = textIf(strings.HasSuffix(m[3], " in cents"), "cents")
		if key := foreignKey.FindStringSubmatch(m[3]); key != nil {
			c.refersTo = key[1]
		}
		s[table] = append(s[table], c)
	}
}

// redirectReferences lets foreign keys follow a table that is renamed, as both databases do.
func (s schema) redirectReferences(from, to string) {
	for _, cs := range s {
		for i := range cs {
			if cs[i].refersTo == from {
				cs[i].refersTo = to
			}
		}
	}
}

// addTeamKeys follows the constraints of a table that name team_id, alone or with one other column.
func (cs columns) addTeamKeys(definitions string) {
	for _, m := range tableKey.FindAllStringSubmatch(definitions, -1) {
		isForeign, names, table := m[1] == "foreign key", splitList(m[2]), m[3]
		team := slices.Index(names, teamScope.Column)
		switch {
		case team < 0:
		case isForeign && len(names) == 1:
			cs.change(names[team], func(c *column) { c.refersTo = table })
		case isForeign && len(names) == 2:
			cs.change(names[1-team], func(c *column) { c.refersTo, c.hasTeamKey = table, true })
		case len(names) == 2 && slices.Contains(names, "id"):
			cs.change("id", func(c *column) { c.hasTeamKey = true })
		}
	}
}

// splitList returns the items between commas, without what they have in parentheses.
func splitList(list string) []string {
	for parentheses.MatchString(list) {
		list = parentheses.ReplaceAllString(list, "")
	}
	items := strings.Split(list, ",")
	for i, item := range items {
		items[i] = strings.TrimSpace(item)
	}
	return items
}

func (cs columns) find(name string) (column, bool) {
	for _, c := range cs {
		if c.name == name {
			return c, true
		}
	}
	return column{}, false
}

func (cs columns) has(name string) bool {
	_, found := cs.find(name)
	return found
}

func (cs columns) change(name string, change func(*column)) {
	for i := range cs {
		if cs[i].name == name {
			change(&cs[i])
		}
	}
}

// standardType returns the name that the kinds have for the column's type.
func (c column) standardType() string { return cmp.Or(sqlSynonyms[c.sqlType], c.sqlType) }

func (c column) isBool() bool { return strings.HasPrefix(c.sqlType, "bool") }

func (c column) isText() bool {
	return strings.Contains(c.sqlType, "text") || strings.Contains(c.sqlType, "char")
}
