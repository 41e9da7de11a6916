package views

import (
	"cmp"
	"context"
)

// Language returns the language of the page, as web.Config.Language named it when the page was requested. It works in all
// templates, also in updates and in components whose HTML viewers share: those are rendered once for each language. It returns "und" if
// that function has returned no tag, and "" if there is no such function.
func Language(ctx context.Context) string {
	if page := frameOf(ctx).page; page != nil {
		return page.Language
	}
	return ""
}

// Translate returns an English text in the language of the page, according to web.Config.Translate. If there is no translation, it
// returns the text. It works wherever Language does.
func Translate(ctx context.Context, text string) string {
	if page := frameOf(ctx).page; page != nil {
		return page.translate(text)
	}
	return text
}

func (p *rendering) translate(text string) string {
	if p.Translate == nil || text == "" {
		return text
	}
	return cmp.Or(p.Translate(p.Language, text), text)
}
