package views

import (
	"context"
	"encoding/json"
	"errors"
	"html"
	"io"

	"github.com/a-h/templ"
)

// Flash is the place for the message of web.Answer.Flash: a live region, <div role="status" data-ls-flash>, with a <p> in it while
// there is a message. Put it once into the layout of all pages. A message is shown once, and a page with this place is never cached.
//
// With JavaScript, the message of a submit appears only in the tab that has sent it. That needs [Script] earlier in the page.
//
// Flash cannot be inside of a component, because the message belongs to one visitor and one load of the page. On a page that is
// rendered without package web, it writes nothing, and a message waits for the next page that can show it.
func Flash() templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		f := frameOf(ctx)
		switch {
		case f.page == nil:
			return nil
		case f.within != nil:
			return errors.New("views.Flash inside " + f.within.String() + ": put it into the layout of the page, outside of all components")
		}
		if err := f.page.makePrivate(); err != nil {
			return err
		}
		waiting, message := f.page.waitingFlashes(), ""
		if f.page.Flash != nil {
			if text := f.page.Flash(); text != "" {
				message = "<p>" + html.EscapeString(text) + "</p>"
			}
		}
		_, err := io.WriteString(w, `<div role="status" data-ls-flash`+optionalAttribute("data-ls-waiting", waiting)+`>`+message+`</div>`)
		return err
	})
}

// waitingFlashes returns the JSON object from which the client takes the message of its tab. It returns "" if no message waits, or if
// the page has no client.
func (p *rendering) waitingFlashes() string {
	if !p.hasScript || p.TabFlashes == nil {
		return ""
	}
	byTab := p.TabFlashes()
	if len(byTab) == 0 {
		return ""
	}
	document, _ := json.Marshal(byTab) // strings can always be encoded
	return string(document)
}
