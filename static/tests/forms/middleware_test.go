package forms_test

import (
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// This file tests how the client tells the hidden inputs of other middleware from those of the application.

func TestDraftLacksTheInputOfMiddlewareInAWidget(t *testing.T) {
	for _, name := range []string{"gorilla.csrf.Token", "_xsrf", "captcha_id"} {
		t.Run(name, func(t *testing.T) {
			p := fixture.InChromium(t)
			s := openMemoSite(t, p, always(memoWith(`<div id="widget" data-ls-whole>`, hiddenInput(name, ""), `</div>`)))
			p.Type("#text", "Call Ada")
			p.Eval(fmt.Sprintf(`widget.firstChild.value = %q`, secretText), nil)
			s.follow("#away", "/away")
			wantOnlyText(t, p, storedDrafts)
		})
	}
}

func TestResetKeepsARenewedCSRFTokenAndClearsTheApplicationsToken(t *testing.T) {
	const inputs = `["_csrf", "_xsrf", "token"].map(name => text.form.elements[name])`
	p := fixture.InChromium(t)
	openMemoSite(t, p, always(memoWith(hiddenInput("_csrf", "old"), hiddenInput("_xsrf", "old"), hiddenInput("token", "old"))))
	p.Type("#text", "Call Ada")
	p.Eval(inputs+`.forEach(input => input.value = "new")`, nil)
	p.Eval(`text.form.reset()`, nil)
	fixture.WantJS(t, p, inputs+`.map(input => input.value).join()`, "new,new,old")
}
