package views

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/texts"
)

// Picker is a field of a [Form] in which the user chooses any number of records, such as tags. It is a <fieldset data-ls-picker> with a
// checkbox for each chosen record, and for the first 20 choices. If there are more, it has a search field, which renders the form again
// with web.Answer.Again. The field is a slice of ids, and has a name and an initial value as in [Field]. The label is translated.
//
// A record without a label has no box, so an edit form keeps it. Give the slice the tag merge:"set", and two users who change it have no
// conflict. The handler must still check the ids, as for any field. It works without JavaScript.
func Picker(name, label string, value any, choices Choices) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		p := picker{combobox: combobox{name: name, label: Translate(ctx, label), value: value, choices: choices}}
		if err := p.load(withLookups(ctx, name, value)); err != nil {
			return fmt.Errorf("picker %q: %w", name, err)
		}
		return p.write(ctx, w)
	})
}

// picker is one render of a Picker. It searches as a combobox does.
type picker struct {
	combobox
	others []Choice // the initial and the chosen records that are not among the shown results
}

func (p *picker) load(ctx context.Context) error {
	if err := p.loadResults(ctx, Was(ctx, form.ComboboxSearch+p.name)); err != nil {
		return err
	}
	isLoaded := map[string]bool{}
	for _, choice := range p.shown() {
		isLoaded[choice.ID] = true
	}
	for _, id := range slices.Concat(idsIn(p.value), WasAll(ctx, p.name)) {
		if isLoaded[id] {
			continue
		}
		isLoaded[id] = true
		if choice, err := p.lookUp(ctx, id); err != nil {
			return err
		} else if choice.ID != "" {
			p.others = append(p.others, choice)
		}
	}
	return nil
}

func (p *picker) write(ctx context.Context, w io.Writer) error {
	var b strings.Builder
	id := "ls-pick-" + frameOf(ctx).form + "-" + url.PathEscape(p.name)
	hasSearch := p.text != "" || len(p.results) > maxChoices || !p.offersFirst()
	b.WriteString(`<fieldset data-ls-picker><legend>` + escapeText(p.label) + `</legend>`)
	if hasSearch {
		search := escapeText(texts.Fill(Translate(ctx, textSearchFor), "{label}", p.label))
		b.WriteString(`<input id="` + escapeText(id) + `" type="search" name="` + escapeText(form.ComboboxSearch+p.name) + `" value="` +
			escapeText(p.text) + `" aria-label="` + search + `" placeholder="` + escapeText(Translate(ctx, textSearch)) + `" maxlength="` +
			strconv.Itoa(maxSearchRunes) + `" autocomplete="off" ` + typingAttribute + `><noscript>` + p.searchButton(ctx) + `</noscript>`)
	}
	match := p.match()
	if p.text != "" && len(p.results) == 1 {
		match = p.results[0].ID
	}
	for _, choice := range slices.Concat(p.others, p.shown()) {
		// An update has only the first choices. It keeps the boxes of a form that was rendered again.
		b.WriteString(`<label id="` + escapeText(id+"-"+url.PathEscape(choice.ID)) + `"><input type="checkbox" value="` + escapeText(choice.ID) + `"` +
			flag(" data-ls-match", choice.ID == match) + flag(" "+rerenderAttribute, hasSearch))
		if err := templruntime.RenderAttributes(ctx, &b, io.Discard, "input", Field(ctx, p.name, p.value)); err != nil {
			return err
		}
		b.WriteString(`> ` + escapeText(choice.Label) + `</label>`)
	}
	if hasSearch || len(p.results) == 0 {
		b.WriteString(`<span role="status" data-ls-results="` + escapeText(p.text) + `">` + escapeText(p.summary(ctx)) + `</span>`)
	}
	b.WriteString(`</fieldset>`)
	_, err := io.WriteString(w, b.String())
	return err
}
