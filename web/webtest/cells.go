package webtest

import (
	"cmp"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/net/html"
)

// This file finds the disputes of a list that the server merges by the ids of its rows, as tracked.js and list_cells.js in
// static/src/forms do. A form that shows the newest rendering compares the cells itself. Otherwise an answer of the server has them.

const (
	showsPrefix = "_ls_shows:" // of the name under which a request has base.shows
	mayRepeat   = "?"          // begins that value if base.isUnanswered
	minePrefix  = "_ls_mine:"  // of the name of the hidden input with the token of a verdict
	yieldField  = "_ls_yield"  // names a cell that has got its stored value
	partsAttr   = "data-ls-parts"

	cellSavedByOther = "Someone else has saved “{label}” in row {row}: {value}"
)

// idMark matches the token of a merged list, with the name of the id in its rows.
var idMark = regexp.MustCompile(`\*(.+)~`)

// dispute is a cell that the visitor and another person have changed to different values.
type dispute struct {
	row, savedRow string // the names of its row in the form and in the newest rendering
	cell          string
}

// verdict is what the server has said about the disputes of a list.
type verdict struct {
	token   string // for both answers
	message string // HTML, or "" if the answer had no page
}

func (b *base) merges() bool { return idMark.MatchString(b.token) }

// isUnchanged reports whether a control has the values on which the edit is based.
func (b *base) isUnchanged(name string, values []string) bool {
	return b.values != nil && slices.Equal(values, b.values[name])
}

// overrule returns the base that follows a choice for which the server has made a token.
func (b *base) overrule(token string) *base {
	return &base{token: token, shows: b.shows, passed: append(b.passed, storedIn(b.token))}
}

// losesEditedRow reports whether a rendering lacks a row of a merged list in which the visitor has changed a cell.
func (s *formState) losesEditedRow(shown, fresh *html.Node) bool {
	rows, own, rendered := renameRows(shown, fresh), s.values(shown), namesIn(fresh)
	bare := map[string]bool{} // the rows whose items an answer has not found
	for list, record := range shownIn(shown).Lists {
		for index, row := range record.ParseRows() {
			bare[list+"."+strconv.Itoa(index)] = row.Key == ""
		}
	}
	for name := range namesIn(shown) {
		if !s.entries.Has(name) && len(s.files[name]) == 0 {
			continue
		}
		for list, b := range s.bases {
			isLost := belongsTo(name, list) && (!rendered[rows.rename(name)] || bare[rowOf(list, name)])
			if isLost && b.merges() && !b.isUnchanged(name, own[name]) {
				return true
			}
		}
	}
	return false
}

// followCells prepares the merged lists of a form for a rendering that their unchanged cells will show.
func (s *formState) followCells(shown, fresh *html.Node, rows rowNames) {
	earlier := tokensIn(s.pristine(shown))
	for list, token := range tokensIn(fresh) {
		b := s.bases[list]
		if b == nil || !b.merges() || storedIn(token) == storedIn(cmp.Or(b.shows, earlier[list])) {
			continue
		}
		if !b.knows(token) {
			maps.DeleteFunc(s.entries, func(name string, entry []string) bool { return belongsTo(name, list) && b.isUnchanged(name, entry) })
		}
		if b.shows = token; b.values != nil {
			b.values = renameAll(b.values, rows)
		}
	}
}

// findDisputes compares the values of a list with those of a rendering that has a token. It returns false if only the server can decide,
// because the form does not show that rendering or all of its changes, or because the base lacks one of its rows.
func (b *base) findDisputes(list, token string, own, saved url.Values) (disputes []dispute, ok bool) {
	id := idMark.FindStringSubmatch(token)
	if id == nil || !b.merges() || b.knows(token) || storedIn(b.shows) != storedIn(token) || b.values == nil {
		return nil, false
	}
	oldRows, ownRows := rowsByID(list, id[1], b.values), rowsByID(list, id[1], own)
	for key, stored := range rowsByID(list, id[1], saved) {
		old, mine := oldRows[key], ownRows[key]
		cells := url.Values{}
		for _, row := range []rowValues{old, mine, stored} {
			maps.Copy(cells, row.cells)
		}
		for cell := range cells {
			switch {
			case stored.hasCellOf(old, cell), stored.hasCellOf(mine, cell):
			case old.name == "", mine.name == "", mine.hasCellOf(old, cell):
				return nil, false
			default:
				disputes = append(disputes, dispute{mine.name, stored.name, cell})
			}
		}
	}
	return disputes, true
}

// rowValues is a row of a list. The zero value stands for a row that the list lacks.
type rowValues struct {
	name  string
	cells url.Values
}

func (r rowValues) hasCellOf(other rowValues, cell string) bool {
	return other.name != "" && slices.Equal(r.cells[cell], other.cells[cell])
}

func rowsByID(list, idName string, values url.Values) map[string]rowValues {
	rows := map[string]rowValues{}
	for name, texts := range only(values, list) {
		row := rowOf(list, name)
		id := values.Get(row + "." + idName)
		if rows[id].name == "" {
			rows[id] = rowValues{row, url.Values{}}
		}
		rows[id].cells[strings.TrimPrefix(name, row+".")] = texts
	}
	return rows
}

// rowOf returns the name of the row that a control of a list belongs to.
func rowOf(list, name string) string {
	index, _, _ := strings.Cut(strings.TrimPrefix(name, list+"."), ".")
	return list + "." + index
}

// describeDisputes returns the HTML of a sentence for each disputed cell of a list, in the order of the form.
func (s *formState) describeDisputes(form *html.Node, list string) string {
	var rows, sentences []string
	open := slices.Clone(s.bases[list].disputes)
	for _, n := range controlsOf(form) {
		name := attr(n, "name")
		if row := rowOf(list, name); belongsTo(name, list) && !slices.Contains(rows, row) {
			rows = append(rows, row)
		}
		if i := slices.IndexFunc(open, func(d dispute) bool { return name == d.row+"."+d.cell }); i >= 0 {
			d := open[i]
			open = slices.Delete(open, i, i+1)
			sentences = append(sentences, strings.NewReplacer(
				"{label}", html.EscapeString(describeField(form, name)),
				"{row}", strconv.Itoa(slices.Index(rows, d.row)+1)+html.EscapeString(s.titleOf(form, d.row, idMark.FindStringSubmatch(s.bases[list].token)[1])),
				"{value}", quoteValue(describeValue(s.newest, d.savedRow+"."+d.cell)),
			).Replace(cellSavedByOther))
		}
	}
	return strings.Join(sentences, " <br>")
}

// describeField returns the label of the controls with a name, or else that name.
func describeField(form *html.Node, name string) string {
	visible := slices.DeleteFunc(controlsNamed(form, name), isHidden)
	if len(visible) != 1 {
		return name
	}
	return cmp.Or(attr(visible[0], "aria-label"), labelText(form, visible[0]), name)
}

// titleOf returns the first words in the lines of text and selects of a row, in parentheses after a space, or "".
func (s *formState) titleOf(form *html.Node, row, idName string) string {
	values := s.values(form)
	for _, n := range controlsOf(form) {
		if !belongsTo(attr(n, "name"), row) || isButton(n) || isTick(n) || slices.Contains([]string{"hidden", "file", "textarea"}, typeOf(n)) {
			continue
		}
		title := strings.TrimSpace(values.Get(attr(n, "name")))
		if title == "" || attr(n, "name") == row+"."+idName {
			continue
		}
		if i := slices.Index(choicesOf(n), title); i >= 0 && typeOf(n) == "select" {
			title = cmp.Or(attr(optionsOf(n)[i], "label"), visibleText(optionsOf(n)[i]))
		}
		if strings.ContainsFunc(title, unicode.IsLetter) {
			return " (" + title + ")"
		}
	}
	return ""
}

// readEcho notes what the form of an answer says about merged lists. After "Use the saved value", the cells that it names lose their entries.
func (s *submit) readEcho(echo *html.Node, state *formState) {
	sent := s.values()
	for list, token := range tokensIn(echo) {
		if verdictIn(echo, list).token != "" {
			state.adoptSent(s.rendered, sent, list)
		}
		switch b := state.bases[list]; {
		case b == nil, !b.merges():
		case !sent.Has(minePrefix + list):
			state.readVerdict(echo, list)
		case idMark.MatchString(token):
			state.bases[list] = b.overrule(token)
			for _, cell := range defaultsOf(echo)[yieldField] {
				state.dropEntries(cell)
			}
		default: // the server has given up the whole list
			state.endEdit(list)
		}
	}
}

// readVerdict notes the disputes that the form of an answer shows for a list, unless it is about an earlier token.
func (s *formState) readVerdict(echo *html.Node, list string) {
	b, token, found := s.bases[list], tokensIn(echo)[list], verdictIn(echo, list)
	if storedIn(token) != storedIn(b.token) {
		return
	}
	if b.verdict.token != "" && found.token == "" {
		b.found, b.isRefused = "", false
	}
	if s.newest == nil && found.token != "" {
		s.newest = s.rendered
	}
	b.token, b.verdict = token, found
	b.echoes++
}

func verdictIn(echo *html.Node, list string) (v verdict) {
	for _, n := range elements(echo, func(n *html.Node) bool { return has(n, partsAttr) && attr(n, conflictAttr) == list }) {
		v.token = hiddenValues(n)[minePrefix+list]
		for child := range n.FirstChild.ChildNodes() {
			v.message += render(child)
		}
	}
	return v
}

// askForDisputes asks the server in the background about each merged list that has kept its rows in an update; p.mu is held.
func (p *Page) askForDisputes(form *html.Node, state *formState) {
	if !state.reshaped || state.newest == nil || p.isSubmitting(form) {
		return
	}
	for list, token := range tokensIn(state.newest) {
		b := state.bases[list]
		if b == nil || !b.merges() || storedIn(token) == storedIn(cmp.Or(b.asked, b.token)) {
			continue
		}
		b.asked = token
		b.echoes++
		s, echoes := p.newSubmit(form, nil), b.echoes
		s.purpose = rerendering
		s.set(rerenderField, "update")
		go func() {
			_, d := s.ask()
			echo := formOf(parsePage(d.Page), s.form.id)
			s.change(func(form *html.Node, state *formState) {
				if echo != nil && state.bases[list] == b && b.echoes == echoes {
					sent := b.token
					state.readVerdict(echo, list)
					b.token = sent // the form does not show this echo
					p.showConflicts(form, state)
				}
			})
		}()
	}
}

// useSavedCells gives up the visitor's disputed changes of a list; p.mu is held. If the server has found them, it returns the request
// with which the server renders the list without them.
func (p *Page) useSavedCells(form *html.Node, list string) *submit {
	state := p.stateOf(form)
	b := state.bases[list]
	if len(b.disputes) == 0 {
		s := p.newSubmit(form, nil)
		s.purpose = rerendering
		s.set(choicePrefix+list, "saved")
		s.set(minePrefix+list, b.verdict.token)
		s.set(rerenderField, "update")
		return s
	}
	for _, d := range b.disputes {
		name := d.row + "." + d.cell
		state.dropEntries(name)
		removeKept(form, name)
		takeControls(form, name, controlsNamed(state.newest, d.savedRow+"."+d.cell))
	}
	state.bases[list] = state.newestBase(list)
	return nil
}
