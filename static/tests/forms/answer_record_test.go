package forms_test

import (
	"context"
	"net/url"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests the answer to a form whose page has changed on the server since it was loaded (S46).

func TestS46_FormInALoopIsRenderedAgainAfterItsRowHasMoved(t *testing.T) {
	var hasNewRow atomic.Bool
	p := fixture.InChromium(t)
	openMemoSite(t, p, func(url.Values) templ.Component {
		ids := []string{"1"}
		if hasNewRow.Load() {
			ids = []string{"2", "1"}
		}
		var rows []any
		for _, id := range ids {
			rows = append(rows, fixture.Within(memoForm.Form("/memo"), hiddenInput("id", id), func(ctx context.Context) templ.Component {
				return fixture.Parts(`<input`, views.Field(ctx, "text", ""), `><output>`, views.Was(ctx, "text"), `</output>`,
					`<button name="ls:render" value="text">Preview</button>`)
			}))
		}
		return fixture.Parts(rows...)
	})
	p.Type("[name=text]", "Call Ada")
	hasNewRow.Store(true)
	p.Click(`[name="ls:render"]`)
	shown := `document.querySelector("output").textContent + ` + shownMessages
	p.WaitFor(shown + ` !== ""`)
	fixture.WantJS(t, p, shown, "Call Ada")
}
