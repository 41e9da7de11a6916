package web

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/static"
)

// Texts returns all texts that the library shows to visitors, those of its script included, in English and in alphabetical order. They
// are what Config.Translate is asked for. A translation keeps the placeholders in braces, such as {label}. The library has German ones
// of its own, which a language model has made. It uses them if Config.Translate has none.
func Texts() []string {
	all := slices.Concat(texts.All(), clientTexts())
	slices.Sort(all)
	return slices.Compact(all)
}

var clientTexts = sync.OnceValue(static.Texts)

// undetermined is the tag of BCP 47 for a language that is not known. It distinguishes such pages from those of a program without languages.
const undetermined = "und"

// language returns the language in which a request is answered, or "" without Config.Language. The answer to a form becomes part of the
// page that sent it, so it has that page's language. Only a POST can name it, because caches keep the answers to a GET.
func (l *Live) language(r *http.Request) string {
	if l.cfg.Language == nil {
		return ""
	}
	if r.Method == http.MethodPost {
		if tag := l.sealer.VerifyLanguage(r.Header.Get("Lockstep-Language")); tag != "" {
			return tag
		}
	}
	tag := cmp.Or(leadingTag(l.cfg.Language(r)), undetermined)
	if tag == undetermined || l.languages.admit(tag) {
		return tag
	}
	mistake.Report(r.Context(), l.log, mistake.Mistake{
		Text: "web.Config.Language returns too many different tags or too long ones, so they are cut to their language: " +
			"return only those that the application has",
		Attrs: []any{"max_tags", maxLanguages, "max_bytes", maxLanguageBytes}, Stack: l.madeAt,
	})
	return cmp.Or(twoLetterLanguage(tag), undetermined)
}

// say returns an English text in the language of a request.
func (l *Live) say(r *http.Request, text string) string {
	if text == "" {
		return text
	}
	return l.lookUp(l.language(r), text)
}

// lookUp returns the application's translation of a text, or else the library's own, or else the text.
func (l *Live) lookUp(language, text string) string {
	return translator{language, l.cfg.Translate}.say(text)
}

// translator translates English texts into one language.
type translator struct {
	language string
	own      func(language, text string) string // the application's, or nil
}

func (t translator) say(text string) string {
	if t.own != nil && text != "" {
		if own := t.own(t.language, text); own != "" && own != text {
			return own
		}
	}
	if twoLetterLanguage(t.language) == "de" {
		return cmp.Or(texts.German[text], text)
	}
	return text
}

// Each language costs a render of each shared component, and visitors choose their Accept-Language.
const (
	maxLanguages     = 64
	maxLanguageBytes = 35
)

// languages are the tags that pages can have beside those of two letters, of which there is a limited number. A visitor who fills the
// set therefore takes at most the region or the script from the others.
type languages struct {
	mu   sync.RWMutex
	tags map[string]bool
}

// admit reports whether pages can have a tag. It adds the tag if there is room.
func (s *languages) admit(tag string) bool {
	if tag == twoLetterLanguage(tag) {
		return true
	}
	s.mu.RLock()
	known := s.tags[tag]
	s.mu.RUnlock()
	if known || len(tag) > maxLanguageBytes {
		return known
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.tags == nil {
		s.tags = map[string]bool{}
	}
	if len(s.tags) < maxLanguages {
		s.tags[strings.Clone(tag)] = true // the tag can be part of a long header
	}
	return s.tags[tag]
}

// leadingTag returns the start of a text, up to the first character that no language tag has: "de-AT" for "de-AT,de;q=0.9".
func leadingTag(text string) string {
	rest := strings.TrimLeft(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_")
	return text[:len(text)-len(rest)]
}

// twoLetterLanguage returns "de" for "de-AT", and "" for a tag that does not begin with a language of two letters.
func twoLetterLanguage(tag string) string {
	if end := strings.IndexAny(tag, "-_"); end >= 0 {
		tag = tag[:end]
	}
	if len(tag) != 2 || strings.ContainsAny(tag, "0123456789") {
		return ""
	}
	return strings.ToLower(tag)
}
