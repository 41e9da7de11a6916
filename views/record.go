package views

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"html"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
)

// idField is the hidden input whose value names a form's record.
const idField = "id"

// recordAttributes returns the attributes that tell the client which record a form is for (S46). Unlike the form's id, they do not
// change with the filter of a list. docs/internals/protocol.md describes them.
func (c *formComponent) recordAttributes(forms *formCounter, actor actors.Address, content []byte) string {
	if c.def == nil && c.action != "" {
		actor = actors.Address{} // the form does not post to it, and the address of a live query has its filter
	}
	id, about := c.readHidden(content)
	place := fmt.Sprintf("%q", []string{actor.Type, actor.ID, c.name, c.action, c.key, forms.item})
	record := shortSum(fmt.Sprint(place, forms.next(place+id))) + "."
	if id != "" {
		record += shortSum(id)
	}
	attributes := ` data-ls-record="` + record + `"`
	if len(about) > 0 {
		attributes += ` data-ls-about="` + html.EscapeString(strings.Join(about, " ")) + `"`
	}
	return attributes
}

// readHidden returns the hidden id in the content of a form, and the names of the hidden inputs that can say what the form is about:
// the id, and the fields of the input outside of rows. In an edit form, those fields are values that a widget edits.
func (c *formComponent) readHidden(content []byte) (id string, about []string) {
	for control := range controls(content) {
		if control.kind != "hidden" {
			continue
		}
		if control.name == idField {
			id = control.value
		} else if c.record != nil || !c.isFieldOutsideRows(control.name) {
			continue
		}
		if name := strings.ReplaceAll(control.name, " ", "%20"); !slices.Contains(about, name) {
			about = append(about, name)
		}
	}
	return id, about
}

func (c *formComponent) isFieldOutsideRows(name string) bool {
	if _, _, isInRow := cutRow(name + "."); isInRow {
		return false
	}
	_, isField := c.input.Field(name)
	return isField
}

func shortSum(text string) string {
	sum := sha256.Sum256([]byte(text))
	return base64.RawURLEncoding.EncodeToString(sum[:9])
}
