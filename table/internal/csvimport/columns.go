package csvimport

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/tidy"
)

const (
	maxSamples = 3
	// maxWords is the number of different words up to which they may be placeholders in a column of numbers or dates.
	maxWords = 5
	// maxShown is the number of characters after which a page cuts a head or a cell.
	maxShown = 100
)

// remark matches the end of "Price (USD)".
var remark = regexp.MustCompile(`\s*[(\[][^()\[\]]*[)\]]\W*$`)

// Column is a column of the file.
type Column struct {
	Head    string   `json:"head"`
	Samples []string `json:"samples"` // its first different cells; none if the column is empty
	Dates   Clues    `json:"dates"`
	Numbers Clues    `json:"numbers"`

	Nulls []string `json:"nulls,omitempty"` // its different cells that databases write for a missing value
	Words []string `json:"words,omitempty"` // its different cells without a digit, up to one more than maxWords
}

func newColumns(d *csvfile.Dialect, heads []string) []Column {
	columns := make([]Column, len(heads))
	for i, head := range heads {
		columns[i].Head = shown(d.Unguard(head))
	}
	return columns
}

// observe learns from a cell of the column. It looks for clues of each kind, because the user can match the column to any field.
func (c *Column) observe(d *csvfile.Dialect, cell string) {
	if csvfile.IsBlank(cell) {
		return
	}
	cell = unwrap(d, cell)
	if len(c.Samples) < maxSamples && !slices.Contains(c.Samples, shown(cell)) {
		c.Samples = append(c.Samples, shown(cell))
	} else if importer.LooksLikeMark(cell) && !c.hasMarks() { // the first rows can have notes in place of their marks
		c.Samples[len(c.Samples)-1] = shown(cell)
	}
	if word := strings.TrimSpace(cell); (word == "NULL" || word == `\N`) && !slices.Contains(c.Nulls, word) {
		c.Nulls = append(c.Nulls, word)
	}
	switch hasDigit := strings.ContainsFunc(cell, unicode.IsDigit) && cell != "#DIV/0!"; {
	case len(cell) > maxShown:
	case hasDigit && strings.ContainsAny(cell, ".,/-．，／ %"):
		cell = narrow(cell)
		c.Dates.observeDate(cell)
		c.Numbers.observeNumber(cell)
	case !hasDigit && len(c.Words) <= maxWords:
		if word := narrow(cell); !slices.Contains(c.Words, word) && !accountantsZero.MatchString(word) {
			c.Words = append(c.Words, word)
		}
	}
}

// IsUnused reports whether a column has neither a head nor a cell.
func (c Column) IsUnused() bool {
	return c.Head == "" && len(c.Samples) == 0
}

// ColumnName returns the head of the column at an index, or its letters in a spreadsheet if it has none.
func (imp Import) ColumnName(l *locale.Locale, index int) string {
	if head := imp.Columns[index].Head; head != "" {
		return head
	}
	var letters string
	for n := index + 1; n > 0; n = (n - 1) / 26 {
		letters = string(rune('A'+(n-1)%26)) + letters
	}
	return l.Say(textColumn, "{letters}", letters)
}

// shown returns a short text of one line, which both databases can store.
func shown(cell string) string {
	return cutAfter(tidy.Words(cell), maxShown)
}

func cutAfter(text string, length int) string {
	if characters := []rune(text); len(characters) > length {
		return string(characters[:length]) + "…"
	}
	return text
}

// heads are the names that the columns of a file can have for a table.
type heads struct {
	fields   []importer.Field
	exported []string
	ofMarks  string
	known    map[string]bool // all names in all spellings
}

func headsOf(into *importer.Importer) heads {
	h := heads{fields: into.Fields(), exported: into.Exported(), ofMarks: into.Locale.Say(importer.TextMarkHead), known: map[string]bool{}}
	names := append(slices.Clone(h.exported), h.ofMarks)
	for _, f := range h.fields {
		names = append(names, f.Label, f.EnglishLabel, f.Name, f.Column)
	}
	for _, spell := range spellings {
		for _, name := range names {
			h.known[spell(name)] = spell(name) != ""
		}
	}
	return h
}

// spellings simplify a name, each more than the one before.
var spellings = []func(string) string{
	caseless,
	bare,
	func(name string) string { return bare(remark.ReplaceAllString(name, "")) },
}

// Has implements csvfile.Heads.
func (h heads) Has(head string) bool {
	return len(head) <= 4*maxShown && slices.ContainsFunc(spellings, func(spell func(string) string) bool { return h.known[spell(head)] })
}

func (h heads) isExported(head string, spell func(string) string) bool {
	return slices.ContainsFunc(h.exported, func(name string) bool { return spell(name) == spell(head) })
}

// namesOf returns the names of a field: its label, and those that count only for a head which is no field's label.
func namesOf(f importer.Field) [2][]string {
	return [2][]string{{f.Label}, {f.EnglishLabel, f.Name, f.Column}}
}

func isAmong(names []string, head string, spell func(string) string) bool {
	head = spell(head)
	return head != "" && slices.ContainsFunc(names, func(name string) bool { return spell(name) == head })
}

func isNamed(f importer.Field, head string, spell func(string) string) bool {
	names := namesOf(f)
	return isAmong(names[0], head, spell) || isAmong(names[1], head, spell)
}

// match returns the field of each column, or "". If two columns fit a field equally well, neither gets it, and the user chooses. Labels go
// first, because the German label Note of one field can be the English name of another.
func (h heads) match(columns []Column) []string {
	matched := make([]string, len(columns))
	isSettled := make([]bool, len(columns))
	for i, column := range columns { // a field can have the same label
		isSettled[i] = column.Head == h.ofMarks && column.hasMarks()
	}
	open := slices.Clone(h.fields)
	for _, spell := range spellings {
		for rank := range 2 {
			open = slices.DeleteFunc(open, func(f importer.Field) bool {
				var fitting []int
				for i, column := range columns {
					if !isSettled[i] && isAmong(namesOf(f)[rank], column.Head, spell) {
						fitting, isSettled[i] = append(fitting, i), true
					}
				}
				if len(fitting) == 1 {
					matched[fitting[0]] = f.Name
				}
				return len(fitting) > 0
			})
		}
		for i, column := range columns { // a computed column such as "Price (gross)" must not fill the field Price
			isSettled[i] = isSettled[i] || h.isExported(column.Head, spell)
		}
	}
	return matched
}

// rematch is match after the file was read again. The user's choice stays for a column whose head is the same, or has no field.
func (h heads) rematch(columns, before []Column, chosen []string) []string {
	matched := h.match(columns)
	if len(columns) != len(before) {
		return matched
	}
	for i, column := range columns {
		if column.Head == before[i].Head {
			matched[i] = ""
		}
	}
	for i, field := range chosen {
		if matched[i] == "" && !slices.Contains(matched, field) {
			matched[i] = field
		}
	}
	return matched
}

// withKeys marks the references whose column has a head like boss_id, and not the label Boss. Its cells are keys.
func (imp Import) withKeys(fields []importer.Field) []importer.Field {
	fields = slices.Clone(fields)
	for i, f := range fields {
		if column := slices.Index(imp.Fields, f.Name); f.IsReference && column >= 0 {
			head := caseless(imp.Columns[column].Head)
			isLabel := head == caseless(f.Label) || head == caseless(f.EnglishLabel)
			if !isLabel && (head == caseless(f.Column) || bare(head) == bare(f.Name)) {
				fields[i] = f.WithKeys()
			}
		}
	}
	return fields
}

// caseless removes the differences of case, spaces and apostrophes.
func caseless(text string) string {
	return strings.ReplaceAll(strings.ToLower(tidy.Words(text)), "’", "'")
}

// bare leaves only the letters and digits of a name, without accents: "E-Mail*" becomes "email".
func bare(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, norm.NFKD.String(name))
}
