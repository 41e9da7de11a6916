package views_test

import (
	"io"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/views"
)

func TestFormThatCannotBeSavedWhileTypingNamesTheReason(t *testing.T) {
	for _, c := range []struct {
		question string
		content  templ.Component
		want     string
	}{
		{"Sure?", templ.NopComponent, "give it to a button with views.Confirm"},
		{"", views.Step("one"), `its step "one"`},
		{"", templ.Raw(`<INPUT name="pin" TYPE=Password>`), `the password "pin"`},
		{"", templ.Raw(`<input type="file" name="photo">`), `the file "photo"`},
	} {
		ctx := templ.WithChildren(viewserver.Views.WithPage(t.Context(), viewserver.Page{}), c.content)
		err := MottoForm.Form("/motto", views.FormAutosaves(), views.FormConfirms(c.question)).Render(ctx, io.Discard)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("the render ends with %v, want an error with %q", err, c.want)
		}
	}
}

func TestRepeatedAutosavingFormNeedsAKey(t *testing.T) {
	for key, wantsError := range map[string]bool{"": true, "second": false} {
		rows := templ.Join(MottoForm.Form("/motto", views.FormAutosaves()), MottoForm.Form("/motto", views.FormAutosaves(), views.FormKey(key)))
		err := rows.Render(viewserver.Views.WithPage(t.Context(), viewserver.Page{}), io.Discard)
		if (err != nil && strings.Contains(err.Error(), "views.FormKey")) != wantsError {
			t.Errorf("with the key %q, the render ends with %v", key, err)
		}
	}
}
