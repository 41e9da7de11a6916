package rows

import (
	"context"
	"database/sql"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// TextHidden replaces the label of a row that the viewer does not see.
var TextHidden = texts.New("Hidden")

var (
	// qualifier matches the alias before a column.
	qualifier = regexp.MustCompile(`([\pL_][\pL\d_]*)"?\s*\.`)
	joinWord  = regexp.MustCompile(`(?i)\bLEFT\s+(?:OUTER\s+)?JOIN\b`)
)

// shown is a value as people have read it at the time of a write. It is stored in a history, and with a deleted row.
type shown struct {
	Text string `json:"text"`
	ID   string `json:"id,omitempty"` // of the row whose label the text is

	Tags []shown `json:"tags,omitempty"` // in place of both

	IsSecret bool `json:"secret,omitempty"` // no page has shown the value, so only an operator may read it
}

// show returns the value of a column in a row that was read with all its labels.
func (r *Rows) show(ctx context.Context, tx *sql.Tx, c Column, row any) (shown, error) {
	field, source := c.In(row), r.def.References[c.Name]
	switch {
	case c.IsFile():
		return shown{Text: c.file(row).Name}, nil
	case c.tags != nil:
		var value shown
		for _, tag := range c.tags.labelsIn(row) {
			value.Tags = append(value.Tags, shown{Text: tag.Label, ID: tag.ID})
		}
		return value, nil
	case source == nil || field.IsZero():
		return shown{Text: r.Display(c, row)}, nil
	}
	if label := r.LabelColumn(c); label.IsExpression { // it also has the label of a row that is no longer among the choices
		return shown{Text: r.locale.Title(label.In(row).Interface()), ID: field.String()}, nil
	}
	found, err := source.find(ctx, tx, nil, lookupOf(r.scope, field.String()))
	if len(found) == 0 {
		return shown{Text: r.locale.Title(""), ID: field.String()}, err
	}
	return shown{Text: found[0].Label, ID: field.String()}, err
}

// Display returns the value of a column as pages show it, unless that is a file or a single reference.
func (t *Table) Display(c Column, row any) string {
	switch field := c.In(row); {
	case c.tags != nil:
		var labels []string
		for _, tag := range c.tags.labelsIn(row) {
			labels = append(labels, tag.Label)
		}
		return csvfile.JoinList(labels)
	case c.isText && field.IsZero():
		return ""
	case t.def.Enums[c.Name] != nil:
		return t.locale.LabelOf(field.String())
	default:
		return t.locale.Display(field.Interface())
	}
}

func (t *Table) showTitle(row any) shown {
	title := shown{Text: t.Title(row)}
	if c, ok := t.titleReference(); ok {
		title.ID = c.In(row).String()
	}
	return title
}

// titleReference finds the reference whose label is the title.
func (t *Table) titleReference() (Column, bool) {
	i := slices.IndexFunc(t.columns, func(c Column) bool { return t.def.References[c.Name] != nil && t.LabelColumn(c).DB == t.title.DB })
	if i < 0 {
		return Column{}, false
	}
	return t.columns[i], true
}

// LabelColumn returns the column that shows a reference, such as category for category_id. Without one, it returns the column itself.
func (t *Table) LabelColumn(reference Column) Column {
	if reference.tags != nil {
		return reference.tags.labels
	}
	i := slices.IndexFunc(t.columns, func(c Column) bool {
		return c.IsExpression && c.tags == nil && (c.Name+"_id" == reference.Name || t.EnglishLabelOf(c) == t.EnglishLabelOf(reference))
	})
	if i < 0 || t.def.References[reference.Name] == nil {
		return reference
	}
	return t.columns[i]
}

// reader turns stored values into texts for one viewer. It asks for each label once, and keeps its first error.
type reader struct {
	tx      *sql.Tx
	choices map[reference][]Choice
	users   map[string]string
	err     error
}

func newReader(tx *sql.Tx) *reader {
	return &reader{tx: tx, choices: map[reference][]Choice{}, users: map[string]string{}}
}

// text returns a value of a column. A viewer who does not see all rows of a reference gets the label that they see now, or none.
func (rd *reader) text(ctx context.Context, r *Rows, c Column, value shown) string {
	source := r.def.References[c.Name]
	switch {
	case value.Tags != nil:
		var labels []string
		for _, tag := range value.Tags {
			labels = append(labels, rd.text(ctx, r, c, tag))
		}
		return csvfile.JoinList(labels)
	case value.ID == "" || r.restrictions == nil || source != nil && !r.restrictions.Affects(source.sql()+" "+r.sqlBehind(r.LabelColumn(c))):
		return value.Text
	case source == nil: // the field is no longer a reference
		return r.locale.Say(TextHidden)
	}
	if found, ok := rd.choice(ctx, r, source, value.ID); ok {
		return found.Label
	}
	return r.locale.Say(TextHidden)
}

// choice finds the row of a source with an id, and reports whether the viewer sees it now. The result has its detail.
func (rd *reader) choice(ctx context.Context, r *Rows, source *Source, id string) (Choice, bool) {
	key := reference{source: source, id: id}
	if _, isKnown := rd.choices[key]; !isKnown && rd.err == nil && (r.scope != "" || !source.NeedsScope) {
		q := source.query(lookupOf(r.scope, id))
		q.Restrictions = r.restrictions
		rd.choices[key], rd.err = source.read(ctx, rd.tx, q, 1)
	}
	if len(rd.choices[key]) == 0 {
		return Choice{}, false
	}
	return rd.choices[key][0], true
}

// title is text for the title of a row. It hides one whose expression may have read a row that the viewer does not see.
func (rd *reader) title(ctx context.Context, r *Rows, title shown) string {
	if c, ok := r.titleReference(); ok {
		return rd.text(ctx, r, c, title)
	}
	if r.restrictions.Affects(r.sqlBehind(r.title)) {
		return r.locale.Say(TextHidden)
	}
	return title.Text
}

// sqlBehind returns the expression of a column with the joins that it uses, also through other joins. If it errs, it returns more joins.
func (t *Table) sqlBehind(c Column) string {
	if !c.IsExpression || c.tags != nil { // their Source has all that tags read
		return ""
	}
	if !qualifier.MatchString(c.DB) {
		return c.DB + " " + t.def.Joins
	}
	read, joins := c.DB, joinWord.Split(t.def.Joins, -1)
	for {
		i := slices.IndexFunc(joins, func(join string) bool {
			return slices.ContainsFunc(qualifier.FindAllStringSubmatch(read, -1), func(m []string) bool {
				return !strings.EqualFold(m[1], t.def.Alias) && statement.Mentions(join, m[1])
			})
		})
		if i < 0 {
			return read
		}
		read += " " + joins[i]
		joins = slices.Delete(joins, i, i+1)
	}
}

// user returns the name that a user has now, or "" if there is no such user.
func (rd *reader) user(ctx context.Context, r *Rows, id string) string {
	if _, isKnown := rd.users[id]; !isKnown && id != "" && rd.err == nil {
		q := statement.Query{Select: r.def.Users.Name, From: statement.Quote(r.def.Users.Table)}
		q.Where("id = ?", id)
		var name sql.NullString
		name, rd.err = statement.Value[sql.NullString](ctx, rd.tx, q)
		rd.users[id] = name.String
	}
	return rd.users[id]
}
