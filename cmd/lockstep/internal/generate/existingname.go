package generate

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/catalog"
)

// The tag of a struct cannot hold a backtick, package table takes ? for a parameter, and a live query refuses the others.
const (
	unusableInColumn = "` \" \\ ?"
	unusableInTable  = unusableInColumn + " ' / { } . :"
)

var (
	anyWordBoundary = regexp.MustCompile(`([\p{Ll}\d])(\p{Lu})|(\p{Lu})(\p{Lu}\p{Ll}{2})`)
	identifierName  = regexp.MustCompile(`^[\pL_][\pL\d_]*$`)
	plainWord       = regexp.MustCompile(`^[\pL_][\pL\d_:.,]*$`)
	secretName      = regexp.MustCompile(`passw(or)?d|secret|(^|_)(pass|pwd?|passphrase|tokens?|hash|hashed|digest|salt|t?otp|credentials?|(api|private|access|session)_?key)(_|$)`)
	automaticName   = regexp.MustCompile(`(^|_)(created?|creation|inserted|updated?|modified|changed)(_|$)`)
	longTextName    = regexp.MustCompile(`(^|_)(description|notes?|body|comments?|bio|content|summary|message|remarks?)$`)
)

func isUsableColumn(name string) bool { return isFreeOf(name, unusableInColumn) }
func isUsableTable(name string) bool  { return len(name) <= 63 && isFreeOf(name, unusableInTable) }

func isFreeOf(name, signs string) bool {
	return name != "" && !strings.ContainsAny(name, strings.ReplaceAll(signs, " ", "")) && !strings.ContainsFunc(name, unicode.IsControl)
}

// wordsOf splits a name in a catalog: "UnitPrice" and "unit price" give the same words.
func wordsOf(stored string) []string {
	spaced := strings.ToLower(anyWordBoundary.ReplaceAllString(stored, "${1}${3} ${2}${4}"))
	return strings.FieldsFunc(spaced, func(r rune) bool { return !unicode.In(r, unicode.Letter, unicode.Digit, unicode.Mark) })
}

// nameOf returns the name for Go and for forms of a name in a catalog: "Größe" gives grosse.
func nameOf(stored string) name {
	ascii := strings.Map(func(r rune) rune {
		if r > unicode.MaxASCII {
			return -1
		}
		return r
	}, norm.NFKD.String(strings.ReplaceAll(strings.Join(wordsOf(stored), " "), "ß", "ss")))
	text := strings.Join(strings.Fields(strings.ToLower(ascii)), "_")
	text = strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }), "_")
	if !validName.MatchString(text) {
		text = "column_" + text
	}
	return name(strings.TrimRight(text[:min(len(text), maxName-len("_99"))], "_"))
}

// labelOf returns what users read for the words of a name.
func labelOf(words []string) string {
	label := []rune(cmp.Or(name(strings.Join(words, "_")).Words(), "value"))
	return strings.ToUpper(string(label[:1])) + string(label[1:])
}

// dbTagOf returns the tag db of a column.
func dbTagOf(c *catalog.Column) string {
	if identifierName.MatchString(c.Name) {
		return c.Name
	}
	return catalog.Quote(c.Name)
}

func namesOf(columns []*catalog.Column) []string {
	var names []string
	for _, c := range columns {
		names = append(names, c.Name)
	}
	return names
}

// closestName is closest for the names in a catalog, which may be spelled in any style.
func closestName(typed string, names []string) string {
	var plain []string
	for _, n := range names {
		plain = append(plain, strings.Join(wordsOf(n), ""))
	}
	if i := slices.Index(plain, closest(strings.Join(wordsOf(typed), ""), plain)); i >= 0 {
		return names[i]
	}
	return ""
}

func forShell(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// isSecret reports whether the name of a column suggests that users should not see it.
func isSecret(c *catalog.Column) bool {
	canHold := slices.Contains([]catalog.Type{catalog.Text, catalog.UUID, catalog.Other, catalog.Opaque}, c.Type)
	return canHold && secretName.MatchString(strings.Join(wordsOf(c.Name), "_"))
}

// isAutomaticTime reports whether a column is like created_at or last_update, which users do not enter.
func isAutomaticTime(c *catalog.Column) bool {
	isTime := c.Type == catalog.DateTime || c.Type == catalog.Instant || c.Type == catalog.Date && c.HasDefault()
	return isTime && automaticName.MatchString(string(nameOf(c.Name)))
}

// isLongText reports whether a column needs a field of several lines.
func isLongText(c *catalog.Column) bool {
	const longLine = 500
	return c.HasLineBreaks || c.Length > longLine || c.Length == 0 && longTextName.MatchString(string(nameOf(c.Name)))
}

// namingColumns returns the one or two columns by which people know a row, or nil if the table has none.
func namingColumns(t *catalog.Table, columns []*catalog.Column) []*catalog.Column {
	texts := slices.DeleteFunc(slices.Clone(columns), func(c *catalog.Column) bool {
		return c.Type != catalog.Text || c.Refers != nil || isSecret(c) || !isUsableColumn(c.Name)
	})
	first := func(pattern string, mustBeFilled bool) []*catalog.Column {
		matches := regexp.MustCompile("^(" + pattern + ")$").MatchString
		for _, c := range texts {
			if matches(string(nameOf(c.Name))) && (!mustBeFilled || c.IsNotNull && !isLongText(c) && c != t.Key()) {
				return []*catalog.Column{c}
			}
		}
		return nil
	}
	person := slices.Concat(first("(first|given|fore)_?name", false), first("(last|family|sur)_?name", false))
	if len(person) < 2 {
		person = nil
	}
	one := string(nameOf(t.Name).singular())
	for _, found := range [][]*catalog.Column{
		first("name|(full|display)_?name|"+one+"_?name", false),
		person,
		first("title|subject|label|"+one+"(_?title)?", false),
		first(".*_(name|title)|username|email|code|number|sku", true),
		first(".*", true),
	} {
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

// existingTarget is the table to which a foreign key leads. A row without a name is known by its key, and by the name of its parent if
// it has one, as an invoice is by its number and its customer.
type existingTarget struct {
	referred *catalog.Column
	naming   []*catalog.Column
	via      *catalog.Column // the reference to the parent; nil if naming is not
	parent   *existingTarget
}

func (r *resource) targetOf(referred *catalog.Column) *existingTarget {
	t := &existingTarget{referred: referred, naming: namingColumns(referred.Table, referred.Table.Columns)}
	if t.naming != nil {
		return t
	}
	for _, c := range referred.Table.Columns {
		if c.Refers == nil || !c.IsNotNull || !isUsableColumn(c.Name) || !r.mayLabel(c.Refers) {
			continue
		}
		if naming := namingColumns(c.Refers.Table, c.Refers.Table.Columns); naming != nil {
			t.via, t.parent = c, &existingTarget{referred: c.Refers, naming: naming}
			break
		}
	}
	return t
}

// label is target.Label. It is never empty for a column that may be, because a combobox does not offer a row without a label.
func (t *existingTarget) label() string {
	id := "CAST(" + catalog.Quote(t.referred.Name) + " AS text)"
	switch {
	case t.parent != nil:
		return fmt.Sprintf("concat_ws(' · ', %s, (SELECT %s FROM %s parent WHERE parent.%s = %s.%s))", id, joinedNames(t.parent.naming, "parent."),
			catalog.Quote(t.parent.referred.Table.Name), catalog.Quote(t.parent.referred.Name), catalog.Quote(t.referred.Table.Name), catalog.Quote(t.via.Name))
	case t.naming == nil:
		return id
	case !slices.ContainsFunc(t.naming, func(c *catalog.Column) bool { return c.IsNotNull && !c.HasDefault() }):
		return "coalesce(nullif(" + joinedNames(t.naming, "") + ", ''), " + id + ")"
	}
	return joinedNames(t.naming, "")
}

// reads is target.reads.
func (t *existingTarget) reads() []string {
	if t.parent == nil {
		return nil
	}
	return []string{t.parent.referred.Table.Name}
}

// joinedNames returns the SQL for the texts in naming columns.
func joinedNames(naming []*catalog.Column, prefix string) string {
	var texts []string
	for _, c := range naming {
		text := prefix + catalog.Quote(c.Name)
		if c.IsPadded {
			text = "rtrim(" + text + ")"
		}
		texts = append(texts, text)
	}
	if len(texts) == 1 {
		return texts[0]
	}
	return "concat_ws(' ', " + strings.Join(texts, ", ") + ")"
}

// words tells the developer what the label shows.
func (t *existingTarget) words() string {
	switch {
	case t.parent != nil:
		return t.referred.Name + " (with the " + t.parent.words() + " of its " + t.parent.referred.Table.Name + ")"
	case t.naming == nil:
		return t.referred.Name
	}
	return strings.Join(namesOf(t.naming), " and ")
}
