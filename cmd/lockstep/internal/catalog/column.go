package catalog

import (
	"regexp"
	"strconv"
	"strings"
)

// Type is what a column holds.
type Type int

// The types. Other can be shown as text, and Opaque cannot. Records have their numbers, so a new one comes last.
const (
	Other Type = iota
	Opaque
	Text
	Integer
	Decimal
	Float
	Bool
	Date
	DateTime
	Instant // a time with a zone
	Enum
	UUID
)

// Column is a column of a table. A domain has become its base type. Records have the names of its fields (saved.go).
type Column struct {
	Table    *Table `json:"-"`
	Name     string
	Declared string // its type as the database writes it, in lower case
	Type     Type

	Length           int      // of a Text; 0 if it has no limit
	Bits             int      // of an Integer or a Float
	Precision, Scale int      // of a Decimal; Precision is 0 if it has no limit
	Values           []string // of an Enum

	Default       string // SQL, or ""
	IsNotNull     bool
	IsUnique      bool
	IsPadded      bool // the database fills it with spaces
	IsComputed    bool // from other columns
	IsCounter     bool // the database numbers the rows
	HasLineBreaks bool // in a stored value
	HasOwnFormat  bool // on SQLite, a stored day or time is not written as an edit would write it
	ReadsNumbers  bool // on SQLite, a Text has the affinity NUMERIC, which turns 01234 into 1234

	Refers      *Column  `json:"-"` // by a foreign key of this column alone
	Constraints []string // on PostgreSQL, the names of the checks and unique indexes of this column alone
}

var (
	typeSize      = regexp.MustCompile(` ?\( ?(\d+) ?(?:, ?(-?\d+) ?)?\)`)
	nullDefault   = regexp.MustCompile(`(?i)^null(?:::.*)?$`)
	quotedDefault = regexp.MustCompile(`^'((?:[^']|'')*)'(?:::[^']+)?$`)
	plainDefault  = regexp.MustCompile(`(?i)^(-?\d+(?:\.\d+)?|true|false)$`)
)

// CanBeKey reports whether the column's values can be the ids of rows.
func (c *Column) CanBeKey() bool { return c.Type == Integer || c.Type == UUID || c.Type == Text }

// HasDefault reports whether the database has a value for the column if an INSERT leaves it out.
func (c *Column) HasDefault() bool { return c.Default != "" || c.IsCounter || c.IsComputed }

// Constant returns the value of the default, and reports whether that is always the same. A Bool has "true" or "false".
func (c *Column) Constant() (string, bool) {
	found := quotedDefault.FindStringSubmatch(c.Default)
	if found == nil {
		found = plainDefault.FindStringSubmatch(c.Default)
	}
	if found == nil {
		return "", false
	}
	value := strings.ReplaceAll(found[1], "''", "'")
	if c.Type == Bool {
		truth, err := strconv.ParseBool(strings.ToLower(value))
		return strconv.FormatBool(truth), err == nil
	}
	return value, true
}

// add completes a column from its declared type, and appends a copy of it to the table. typeOf gets that type without its size.
func (t *Table) add(c Column, typeOf func(name string) (Type, int)) *Column {
	c.Table, c.Declared = t, strings.Join(strings.Fields(strings.ToLower(c.Declared)), " ")
	c.Type, c.Bits = typeOf(typeSize.ReplaceAllString(c.Declared, ""))
	if nullDefault.MatchString(c.Default) {
		c.Default = ""
	}
	if size := typeSize.FindStringSubmatch(c.Declared); size != nil {
		first, _ := strconv.Atoi(size[1])
		second, _ := strconv.Atoi(size[2]) // 0 if there is none
		switch {
		case c.Type == Text:
			c.Length = first
		case c.Type == Decimal && (second < 0 || second > first):
			c.Type = Other
		case c.Type == Decimal:
			c.Precision, c.Scale = first, second
		}
	}
	t.Columns = append(t.Columns, &c)
	return &c
}
