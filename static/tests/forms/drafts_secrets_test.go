package forms_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// This file tests what is never in the tab's storage or in a quote (S47).

const secretText = "4242secret"

// secretField is the field #secret, and how the user fills it.
type secretField struct {
	attributes string
	enter      func(p fixture.Window)
}

func typeSecret(p fixture.Window) { p.Type("#secret", secretText) }

var secretFields = map[string]secretField{
	"password":      {`type="password"`, typeSecret},
	"card number":   {`autocomplete="billing cc-number"`, typeSecret},
	"one-time code": {`autocomplete="one-time-code"`, typeSecret},
	"password that is shown after typing": {`type="password"`, func(p fixture.Window) {
		typeSecret(p)
		p.Eval(`secret.type = "text"`, nil)
	}},
	"file": {`type="file"`, func(p fixture.Window) {
		p.Eval(fmt.Sprintf(`const choice = new DataTransfer()
			choice.items.add(new File(["content"], %q))
			secret.files = choice.files
			void secret.dispatchEvent(new Event("input", {bubbles: true}))`, secretText), nil)
	}},
}

// secretViews have a form with a secret field until the second tick, by the attributes of that field.
var secretViews = map[string]templ.Component{}

func init() {
	for _, field := range secretFields {
		if secretViews[field.attributes] != nil {
			continue
		}
		secretViews[field.attributes] = tickingView(fmt.Sprint("secret", len(secretViews)), func(ticks int) templ.Component {
			if ticks > 1 {
				return fixture.Parts()
			}
			return memoWith(`<input id="secret" name="secret" `, field.attributes, `>`)
		})
	}
}

// wantOnlyText checks that an expression has the ordinary text and lacks the secret.
func wantOnlyText(t *testing.T, p fixture.Window, js string) {
	t.Helper()
	if got := p.String(js); !strings.Contains(got, "Call Ada") || strings.Contains(got, secretText) {
		t.Errorf("want the text without the secret, got %s", got)
	}
}

func checkSecretIsNotStored(t *testing.T, field secretField) {
	for _, how := range []string{"visit", "load"} {
		t.Run(how, func(t *testing.T) {
			p := fixture.InChromium(t)
			s := openMemoSite(t, p, always(memoWith(`<input id="secret" name="secret" `, field.attributes, `>`)))
			p.Type("#text", "Call Ada")
			field.enter(p)
			if how == "load" {
				p.Eval(`away.target = "_self"`, nil)
			}
			s.follow("#away", "/away")
			wantOnlyText(t, p, storedDrafts)
		})
	}
}

func checkSecretIsNotQuoted(t *testing.T, field secretField) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(secretViews[field.attributes]))
	p.Type("#text", "Call Ada")
	field.enter(p)
	s.Push(p)
	wantOnlyText(t, p, shownMessages)
}

func TestS47_SecretIsNotStored(t *testing.T) {
	for name, field := range secretFields {
		t.Run(name, func(t *testing.T) { checkSecretIsNotStored(t, field) })
	}
	t.Run("autocomplete off", func(t *testing.T) { checkSecretIsNotStored(t, secretField{`autocomplete="off"`, typeSecret}) })
}

func TestS47_SecretIsNotQuoted(t *testing.T) {
	for name, field := range secretFields {
		t.Run(name, func(t *testing.T) { checkSecretIsNotQuoted(t, field) })
	}
}

// The server renders the rows again with what they contain.
func TestS47_SecretInAnAddedRowIsNotStored(t *testing.T) {
	for _, attributes := range []string{`type="password"`, `autocomplete="cc-number"`, `autocomplete="off"`} {
		t.Run(attributes, func(t *testing.T) {
			p := fixture.InChromium(t)
			s := openMemoSite(t, p, always(memoWith(memoLines(attributes))))
			p.Type("#text", "Call Ada")
			p.Click("#add")
			p.WaitFor(`document.querySelector(".item")`)
			p.Type(".item", secretText)
			p.Click("#add")
			p.WaitFor(`document.querySelectorAll(".item").length === 2`)
			s.follow("#away", "/away")
			wantOnlyText(t, p, storedDrafts)
		})
	}
}
