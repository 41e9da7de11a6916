package views

import (
	"context"
	"fmt"
	"html"
	"io"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

const (
	maxChoices     = 20  // that one search shows
	maxSearchRunes = 200 // of its text
)

var (
	textNothingChosen = texts.New("Nothing chosen")
	textCurrentEntry  = texts.New("Current entry")
	textSearch        = texts.New("Search")
	textSearchFor     = texts.New("Search: {label}")
	textNoResults     = texts.New("No results.")
	textResults       = texts.New("Results: {count}")
	textMoreResults   = texts.New("More than {count} results. Type more to narrow them down.")
)

// Choice is a record that a [Combobox] offers.
type Choice struct {
	ID    string // is submitted; it must not be empty
	Label string // is shown, as text
}

// Choices are the records of a [Combobox] or a [Picker]. A visitor can send any text and any id, so both methods must find only what they may
// see. They get the context of the render, so they can call [Read]. If one returns an error, the render fails. An error of Read about a
// missing row, or about parameters that are too long, only means that nothing was found.
type Choices interface {
	// Search returns at most limit records for a text, the best first. The text has 1 to 200 characters, and no spaces around it.
	Search(ctx context.Context, text string, limit int) ([]Choice, error)
	// Label returns the label of a record, or "" if there is no such record. It is called in each render that shows a chosen one.
	Label(ctx context.Context, id string) (string, error)
}

// FirstChoices are Choices of which a [Combobox] offers some before the user types.
type FirstChoices interface {
	Choices
	// First returns at most limit records that the visitor may see, the best first. It is called in each render without a text to search for.
	First(ctx context.Context, limit int) ([]Choice, error)
}

// Combobox is a field of a [Form] in which the user chooses one of many records. While they type, the server renders the form again with
// web.Answer.Again, and the list shows the first 20 results. The field has a name and an initial value as in [Field], and submits the id of
// the chosen record, or "" if there is none. The zero value chooses none. The label is translated. An initial record without a label
// stays chosen, and is shown as "Current entry". If the choices are [FirstChoices], the list also opens without a text.
//
// Typing ends the choice at once. If the text is the label of exactly one result, apart from case and spaces, leaving the field chooses
// that record. The browser does not submit a text for which nothing is chosen. The handler must still check the id, as for any field.
// Without JavaScript, the visitor gets a search field, a button, and a select with the results.
func Combobox(name, label string, value any, choices Choices) templ.Component {
	return newCombobox(combobox{name: name, label: label, value: value, choices: choices})
}

// RequiredCombobox is a [Combobox] that screen readers announce as required. The browser still submits it without a choice, so the
// input's Validate or the handler must refuse that.
func RequiredCombobox(name, label string, value any, choices Choices) templ.Component {
	return newCombobox(combobox{name: name, label: label, value: value, choices: choices, isRequired: true})
}

func newCombobox(given combobox) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		c := given
		c.label = Translate(ctx, c.label)
		if err := c.load(withLookups(ctx, c.name, c.value)); err != nil {
			return fmt.Errorf("combobox %q: %w", c.name, err)
		}
		return c.write(ctx, w)
	})
}

// combobox is one render of a Combobox. Its select holds the choice, so forms treat it like any other select. It has an option for each
// result, and for the initial and the chosen record. The client shows these options as a list below the text field.
type combobox struct {
	name, label string
	value       any
	choices     Choices
	isRequired  bool

	initial, chosen Choice   // zero if there is none
	text            string   // that was searched for, or ""
	results         []Choice // can be one more than is shown
}

// load reads the records that the combobox shows.
func (c *combobox) load(ctx context.Context) (err error) {
	if id := first(idsIn(c.value)); id != "" {
		if c.initial, err = c.lookUp(ctx, id); err != nil {
			return err
		}
		if c.initial.ID == "" { // a submit would otherwise remove the stored id
			c.initial = Choice{id, Translate(ctx, textCurrentEntry)}
		}
	}
	c.chosen = c.initial
	if sent := WasAll(ctx, c.name); len(sent) > 0 && sent[0] != c.initial.ID {
		if c.chosen, err = c.lookUp(ctx, sent[0]); err != nil {
			return err
		}
	}
	var text string
	if search := WasAll(ctx, form.ComboboxSearch+c.name); len(search) > 0 {
		text = search[0]
	} else if Was(ctx, c.name) == "" { // otherwise the text is the label of the chosen record
		text = Was(ctx, form.ComboboxText+c.name)
	}
	return c.loadResults(ctx, text)
}

func (c *combobox) loadResults(ctx context.Context, text string) (err error) {
	if strings.TrimSpace(text) != "" {
		c.text = text
	}
	c.results, err = c.search(ctx)
	if err = usererror.Checked(err); isFailure(err) {
		return fmt.Errorf("search: %w", err)
	}
	return nil
}

// search returns the results for the text. Without one, they are the first choices, if any.
func (c *combobox) search(ctx context.Context) ([]Choice, error) {
	if runes := []rune(strings.TrimSpace(c.text)); len(runes) > 0 {
		text := strings.TrimSpace(string(runes[:min(len(runes), maxSearchRunes)]))
		return c.choices.Search(ctx, text, maxChoices+1)
	}
	if choices, ok := c.choices.(FirstChoices); ok {
		return choices.First(ctx, maxChoices+1)
	}
	return nil, nil
}

// match returns the id of the only result whose label is the text, apart from case and spaces, or "". If the search has found more than it
// returns, that result must be the first. Otherwise the search does not rank such labels highest, and can have left out another one.
func (c *combobox) match() string {
	plain := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	id := ""
	for _, choice := range c.results {
		if c.text == "" || choice.ID == id || !strings.EqualFold(plain(choice.Label), plain(c.text)) {
			continue
		}
		if id != "" {
			return ""
		}
		id = choice.ID
	}
	if len(c.results) > maxChoices && c.results[0].ID != id {
		return ""
	}
	return id
}

func (c *combobox) offersFirst() bool {
	_, ok := c.choices.(FirstChoices)
	return ok
}

// lookUp returns the record with an id, or zero.
func (c *combobox) lookUp(ctx context.Context, id string) (Choice, error) {
	if id == "" {
		return Choice{}, nil
	}
	label, err := c.choices.Label(ctx, id)
	if err = usererror.Checked(err); isFailure(err) {
		return Choice{}, fmt.Errorf("read a label: %w", err)
	}
	if label == "" {
		return Choice{}, nil
	}
	return Choice{id, label}, nil
}

func (c *combobox) write(ctx context.Context, w io.Writer) error {
	var b strings.Builder
	id := "ls-list-" + frameOf(ctx).form + "-" + url.PathEscape(c.name) // updates pair kept elements without an id by their order
	label, limit := escapeText(c.label), ` maxlength="`+strconv.Itoa(maxSearchRunes)+`"`
	// With the attribute required, the browser would refuse a submit because of the control that is not shown.
	required := flag(` aria-required="true"`, c.isRequired)
	b.WriteString(`<lockstep-combobox` + flag(" data-ls-first", c.offersFirst()) + `>`)
	b.WriteString(`<label data-ls-text>` + label + ` <input name="` + escapeText(form.ComboboxText+c.name) + `" value="` +
		escapeText(c.initial.Label) + `" role="combobox" aria-autocomplete="list" aria-expanded="false" autocomplete="off" spellcheck="false" ` +
		typingAttribute + required + `></label><span id="` + escapeText(id) + `" data-ls-keep></span>`)

	searchLabel := texts.Fill(Translate(ctx, textSearchFor), "{label}", c.label)
	b.WriteString(`<noscript><label>` + escapeText(searchLabel) + ` <input type="search" name="` + escapeText(form.ComboboxSearch+c.name) +
		`" value="` + escapeText(c.text) + `"` + limit + `></label> ` + c.searchButton(ctx) + `</noscript>`)

	b.WriteString(`<span data-ls-select><span data-ls-results="` + escapeText(c.text) + `">` + escapeText(c.summary(ctx)) + `</span>` +
		`<label>` + label + ` <select aria-label="` + label + `" autocomplete="off"` + required)
	if err := templruntime.RenderAttributes(ctx, &b, io.Discard, "select", Field(ctx, c.name, c.value)); err != nil {
		return err
	}
	b.WriteString(`><option value="">` + escapeText(Translate(ctx, textNothingChosen)) + `</option>`)
	shown := c.shown()
	isWritten, match := map[string]bool{"": true}, c.match()
	for i, choice := range slices.Concat(shown, []Choice{c.chosen, c.initial}) {
		if !isWritten[choice.ID] {
			b.WriteString(`<option value="` + escapeText(choice.ID) + `"` + flag(" data-ls-found", i < len(shown) && c.text != "") +
				flag(" data-ls-match", choice.ID == match) + `>` + escapeText(choice.Label) + `</option>`)
		}
		isWritten[choice.ID] = true
	}
	b.WriteString(`</select></label></span></lockstep-combobox>`)
	_, err := io.WriteString(w, b.String())
	return err
}

func (c *combobox) shown() []Choice { return c.results[:min(len(c.results), maxChoices)] }

// searchButton returns the button for visitors without JavaScript.
func (c *combobox) searchButton(ctx context.Context) string {
	return `<button name="` + FieldRerender + `" value="` + escapeText("search:"+c.name) + `" formnovalidate>` +
		escapeText(Translate(ctx, textSearch)) + `</button>`
}

// summary returns the sentence about the number of results, or "" if nothing was searched for.
func (c *combobox) summary(ctx context.Context) string {
	text := textResults
	switch {
	case c.text == "" && !c.offersFirst():
		return ""
	case len(c.results) == 0:
		text = textNoResults
	case len(c.results) > maxChoices:
		text = textMoreResults
	}
	return texts.Fill(Translate(ctx, text), "{count}", strconv.Itoa(min(len(c.results), maxChoices)))
}

func escapeText(text string) string { return html.EscapeString(strings.ToValidUTF8(text, "\uFFFD")) }
