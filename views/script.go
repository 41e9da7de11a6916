package views

import (
	"context"
	"encoding/json"
	"io"

	"github.com/a-h/templ"
)

// Script loads the client, a module script and a small stylesheet. Write it in the page's <head>. If there is a templ.WithNonce, both
// have its nonce. Script passes the page's build to the client in a <meta> element, and likewise its language, translations and sealed visitor.
//
// On a page that is rendered without package web, Script writes nothing. So live pages can share their layout with other pages.
func Script() templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		page := frameOf(ctx).page
		if page == nil {
			return nil
		}
		page.hasScript = true
		base, nonce := templ.EscapeString(page.Static), optionalAttribute("nonce", templ.GetNonce(ctx))
		_, err := io.WriteString(w, `<link rel="stylesheet" href="`+base+`/lockstep.css"`+nonce+`>`+
			`<script type="module" src="`+base+`/lockstep.js"`+nonce+
			optionalAttribute("data-ls-user", page.User)+`></script>`+page.buildElement()+page.languageElement()+page.visitorElement())
		return err
	})
}

// buildElement returns the element by which the client recognizes a page of another build.
func (p *rendering) buildElement() string {
	return `<meta name="lockstep-build" content="` + templ.EscapeString(p.Build) + `">`
}

// languageElement returns the element that the client reads, or "" if the page needs none. It is a <meta>,
// because Turbo replaces those when it shows another page, and keeps scripts.
func (p *rendering) languageElement() string {
	translations, signed := p.clientTranslations(), ""
	if p.Language == "" && translations == "" {
		return ""
	}
	if p.Language != "" && p.Sealer != nil {
		signed = p.Sealer.SignLanguage(p.Language)
	}
	return `<meta name="lockstep-language" content="` + templ.EscapeString(p.Language) + `"` +
		optionalAttribute("data-ls-signed", signed) + optionalAttribute("data-ls-texts", translations) + `>`
}

// visitorElement returns the element from which the client completes the key of a pushed form, or "". It is no attribute of the script,
// because a visit loads a page whose scripts differ.
func (p *rendering) visitorElement() string {
	if p.Visitor == "" {
		return ""
	}
	return `<meta name="lockstep-visitor" content="` + templ.EscapeString(p.Visitor) + `">`
}

// optionalAttribute returns an attribute with a space before it, or "" if its value is empty.
func optionalAttribute(name, value string) string {
	if value == "" {
		return ""
	}
	return " " + name + `="` + templ.EscapeString(value) + `"`
}

// clientTranslations returns a JSON object with the translations of the client's texts, or "" if there are none.
func (p *rendering) clientTranslations() string {
	translations := map[string]string{}
	for _, text := range p.ClientTexts {
		if translated := p.translate(text); translated != text {
			translations[text] = translated
		}
	}
	if len(translations) == 0 {
		return ""
	}
	document, _ := json.Marshal(translations) // strings can always be encoded
	return string(document)
}
