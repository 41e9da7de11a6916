package generate

import (
	"slices"
	"strings"
)

// sqlKeywords are the words that SQLite or PostgreSQL does not accept as the name of a table or a column without quotes, and the hidden
// columns of both. Go's keywords are no problem, because each generated identifier for a field has a capital letter.
var sqlKeywords = strings.Fields(`
	add all alter analyse analyze and any array as asc asymmetric authorization autoincrement between binary both case cast check cmax cmin
	collate collation column commit concurrently constraint create cross ctid current_catalog current_date current_role current_schema
	current_time current_timestamp current_user default deferrable delete desc distinct do drop else end escape except exists false fetch for
	foreign freeze from full grant group having if ilike in index initially inner insert intersect into is isnull join lateral leading left like
	limit localtime localtimestamp natural not nothing notnull null offset on only or order outer overlaps placing primary raise references
	returning right rowid select session_user set similar some symmetric system_user table tableoid tablesample then to trailing transaction true
	union unique update user using values variadic verbose when where window with xmax xmin`)

// reservedPrefixes begin the names of the tables of the databases, of Lockstep and of goose.
var reservedPrefixes = []string{"sqlite_", "pg_", "lockstep_", "goose_"}

// standardColumns are those that a resource has without a field.
var standardColumns = []string{"id", "owner", "created"}

// listParameters are the names that the address of each list uses.
var listParameters = []string{"q", "sort", "page", "new", "edit"}

func isKeyword(word string) bool { return slices.Contains(sqlKeywords, word) }
