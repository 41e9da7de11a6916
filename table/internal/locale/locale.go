// Package locale writes the texts and the values of tables in one language.
//
// A text is an English sentence of internal/texts, which is its own key. Code never joins parts of a sentence, because other languages
// order them differently. It uses whole texts with placeholders.
package locale

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/texts"
)

// Config has the fields of table.Locale.
type Config struct {
	Language  string
	Translate func(language, text string) string
	Label     func(name string) string
	Currency  string
	Months    []string
}

// Locale is safe for concurrent use.
type Locale struct {
	Config
	Tag                    language.Tag
	GroupMark, DecimalMark string

	isGerman bool
	printer  *message.Printer
}

// New fills the defaults of a Config.
func New(c Config) (*Locale, error) {
	c.Language = cmp.Or(c.Language, "en")
	tag, err := language.Parse(c.Language)
	if err != nil {
		return nil, fmt.Errorf("Locale.Language is %q, and must be a BCP 47 tag such as de-DE: %w", c.Language, err)
	}
	if n := len(c.Months); n != 0 && n != 12 && n != 24 {
		return nil, fmt.Errorf("Locale.Months has %d names, and must have 12 or 24", n)
	}
	if c.Label == nil {
		c.Label = wordsOf
	}
	base, _ := tag.Base()
	withLatinDigits, _ := tag.SetTypeForKey("nu", "latn") // it fails only for a malformed key or type
	l := &Locale{Config: c, Tag: tag, isGerman: base.String() == "de", printer: message.NewPrinter(withLatinDigits)}
	marks := strings.FieldsFunc(l.printer.Sprintf("%.1f", 1234567.5), unicode.IsDigit)
	l.GroupMark, l.DecimalMark = marks[0], marks[len(marks)-1]
	if mark := form.DecimalMark(c.Language); mark != 0 { // its data is newer, and a form must read what an export writes
		l.DecimalMark = string(mark)
	}
	if l.GroupMark == l.DecimalMark || strings.TrimSpace(l.GroupMark) == "" { // an ordinary space, as users type it
		l.GroupMark = " "
	}
	return l, nil
}

// wordsOf turns on_hold into "On hold".
func wordsOf(name string) string {
	words := []rune(strings.ReplaceAll(name, "_", " "))
	first := min(len(words), 1)
	return strings.ToUpper(string(words[:first])) + string(words[first:])
}

// Say translates a text, and then fills its placeholders. The values are pairs of a placeholder and its text: "{table}", "Products".
func (l *Locale) Say(text string, values ...string) string {
	return texts.Fill(l.translate(text), values...)
}

func (l *Locale) translate(text string) string {
	if own := l.Own(text); own != text || !l.isGerman {
		return own
	}
	return cmp.Or(texts.German[text], text)
}

// Own translates a text of the application, such as a label. The library's German could mean something else by the same word.
func (l *Locale) Own(text string) string {
	if l.Translate == nil || text == "" {
		return text
	}
	return cmp.Or(l.Translate(l.Language, text), text)
}

// Plural has the texts for 1 and for any other number, which replaces {count}. A language with more forms needs a translation of the
// second that fits each number, like "Rows: {count}".
type Plural struct {
	one, other string
}

// NewPlural lists two texts, as texts.New does.
func NewPlural(one, other string) Plural {
	return Plural{texts.New(one), texts.New(other)}
}

// SayCount is Say for the text that fits a number.
func (l *Locale) SayCount(p Plural, count int, values ...string) string {
	values = append(slices.Clip(values), "{count}", l.Count(count))
	if count == 1 {
		return l.Say(p.one, values...)
	}
	return l.Say(p.other, values...)
}

// Count writes a number with its groups: 1,234.
func (l *Locale) Count(n int) string {
	return l.grouped(int64(n))
}

func (l *Locale) grouped(n int64) string {
	digits := strings.Join(strings.FieldsFunc(l.printer.Sprintf("%d", n), isMark), l.GroupMark)
	if n < 0 {
		return "-" + digits
	}
	return digits
}

func isMark(r rune) bool { return !unicode.IsDigit(r) }

// LabelOf returns the name of a field or a table, or the value of an enum, for people.
func (l *Locale) LabelOf(name string) string {
	return l.Own(l.Label(name))
}

var textQuoted = texts.New("“{name}”")

// QuoteAll returns a list of names, each in the quotation marks of the language.
func (l *Locale) QuoteAll(names []string) string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = l.Say(textQuoted, "{name}", name)
	}
	return strings.Join(quoted, ", ")
}

var textMonths = [12]string{
	texts.New("January"), texts.New("February"), texts.New("March"), texts.New("April"), texts.New("May"), texts.New("June"),
	texts.New("July"), texts.New("August"), texts.New("September"), texts.New("October"), texts.New("November"), texts.New("December"),
}

// MonthNames returns the twelve long names of the months, and then twelve short ones. Unless the Config has those, they are the first
// three letters, or the long name if those letters are another month in English.
func (l *Locale) MonthNames() []string {
	names := slices.Clone(l.Months)
	for _, month := range textMonths[min(len(names), 12):] {
		names = append(names, l.translate(month))
	}
	for i, long := range names[len(names)-12 : 12] {
		letters := []rune(long)
		short := string(letters[:min(len(letters), 3)])
		if english := slices.IndexFunc(textMonths[:], func(month string) bool { return strings.EqualFold(month[:3], short) }); english >= 0 && english != i {
			short = long
		}
		names = append(names, short)
	}
	return names
}
