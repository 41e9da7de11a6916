package views

import (
	"encoding/json"
	"html"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form/editform"
	"github.com/lockstep-go/lockstep/internal/texts"
)

var (
	textSomeoneSaved = texts.New("Someone else has saved: {value}")
	textMergedWith   = texts.New("Your changes were checked together with the saved rows: {value}")
	textKeepMine     = texts.New("Keep mine")
	textUseSaved     = texts.New("Use the saved value")
)

// showConflicts adds the choice of each conflict to the content of a form. It follows the field's error, or else its last control and the
// label around that.
func (e editForm) showConflicts(content []byte, conflicts []editform.Conflict) []byte {
	if len(conflicts) == 0 {
		return content
	}
	places := e.conflictPlaces(content)
	place := func(c editform.Conflict) int {
		if at, ok := places[c.Field]; ok {
			return at
		}
		return len(content) - len("</form>")
	}
	slices.SortStableFunc(conflicts, func(a, b editform.Conflict) int { return place(a) - place(b) })
	out := editor{text: content}
	for _, c := range conflicts {
		out.replace(place(c), place(c), e.conflictElement(c))
	}
	return out.result()
}

// conflictPlaces returns for each field the index in the content at which its conflict is shown.
func (e editForm) conflictPlaces(content []byte) map[string]int {
	places, hasError := map[string]int{}, map[string]bool{}
	var waiting []string // for the end of the element that is open
	until := ""
	for t := range tags(content) {
		element := string(t.name)
		errorName, isError := t.attribute(content, errorAttribute)
		name, _ := t.attribute(content, "name")
		switch field := e.tokens.FieldOf(name); {
		case t.closing:
		case isError:
			waiting, hasError[errorName] = append(waiting, errorName), true
		case field != "" && !hasError[field]:
			waiting = append(waiting, field)
		}
		if until == "" && !t.closing && (element == "label" || len(waiting) > 0 && element != "input") {
			until = element
		} else if t.closing && element == until {
			until = ""
		}
		if until == "" {
			for _, field := range waiting {
				places[field] = t.end
			}
			waiting = nil
		}
	}
	return places
}

// partsAttribute returns the attribute that names the disputed cells and rows of a list in JSON, or "" for a conflict of a whole field.
func partsAttribute(parts []editform.Part) string {
	names := []string{}
	for _, p := range parts {
		if p.Name != "" {
			names = append(names, p.Name)
		}
	}
	document, _ := json.Marshal(names) // they are strings
	return flag(` data-ls-parts="`+html.EscapeString(string(document))+`"`, len(parts) > 0)
}

func (e editForm) conflictElement(c editform.Conflict) string {
	say := func(text string) string { return html.EscapeString(e.frame.page.translate(text)) }
	choice := func(value, text string) string {
		return ` <label><input type="radio" name="` + html.EscapeString(editform.FieldChoice+c.Field) + `" value="` + value + `" autocomplete="off"> ` +
			say(text) + `</label>`
	}
	escape := func(text string) string { return html.EscapeString(strings.ToValidUTF8(text, "\uFFFD")) }
	if c.Token == "" {
		return `<span data-ls-merged>` + texts.Fill(say(textMergedWith), "{value}", `<q>`+escape(c.Stored)+`</q>`) + `</span>`
	}
	parts := c.Parts
	if len(parts) == 0 {
		parts = []editform.Part{{Text: textSomeoneSaved, Stored: c.Stored}}
	}
	var sentences []string
	for _, p := range parts {
		sentences = append(sentences, texts.Fill(say(p.Text), "{label}", escape(p.Label), "{row}", escape(p.Row), "{value}", `<q>`+escape(p.Stored)+`</q>`))
	}
	return `<span data-ls-conflict="` + html.EscapeString(c.Field) + `" role="group"` + partsAttribute(c.Parts) + `><span>` +
		strings.Join(sentences, " <br>") +
		`</span>` + choice(editform.KeepMine, textKeepMine) + choice(editform.UseSaved, textUseSaved) +
		hiddenInputs([]editform.Hidden{{Name: editform.FieldMine + c.Field, Value: c.Token}}) + `</span>`
}
