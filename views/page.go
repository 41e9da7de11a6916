package views

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime/wire"
)

// Reader reads actors for pages. An actors.Client of package runtime implements it.
type Reader interface {
	// ReadCall returns committed state, after it has asked the Query policy about actors.SnapshotOp.
	ReadCall(ctx context.Context, typ, id string) (actors.Snapshot, error)
	// MayQuery asks the Query policy.
	MayQuery(ctx context.Context, r actors.Request) error
}

// Page is what a page needs to know about its server. The middleware of package web creates one for each request.
type Page struct {
	Reader  Reader
	Sealer  *wire.Sealer
	Build   string // identifies the program
	Viewer  string // wire.Sealer.Viewer of the visitor
	Static  string // address of the client's files: BASE/static/DIGEST
	Outcome *Outcome
	Logger  *slog.Logger // for warnings to the developer; nil is slog.Default()

	// Visitors is nil if the application does not use Presence.
	Visitors Visitors

	// ID and Route name the page for operators. Route returns its pattern, which a router knows only after its middleware has run. It may be nil.
	ID    wire.PageID
	Route func() string

	// Sealed, if set, is called before a token is written. If it returns an error, the render fails. The server uses it to keep
	// responses with tokens out of shared caches.
	Sealed func() error
}

func (p *Page) route() string {
	if p.Route == nil {
		return ""
	}
	return p.Route()
}

func (p *Page) logger() *slog.Logger { return cmp.Or(p.Logger, slog.Default()) }

// Outcome is the reason why a submitted form was refused. The form with its id shows it.
type Outcome struct {
	Form    string // id of the form, or "" if Form did not create it
	Code    string
	Text    string
	Field   string              // the field that caused it, if it was one
	Details json.RawMessage     // of an actors.RejectWith
	Values  map[string][]string // as submitted
}

// WithPage returns a context for one render of a page.
func WithPage(ctx context.Context, p Page) context.Context {
	return frame{page: &rendering{Page: p}, forms: &formCounter{}}.in(ctx)
}

// OutcomeOf returns why the form around ctx was refused, if it was. Use it for what the form's alert does not say, such as which
// field is wrong. Pushes never have an outcome.
func OutcomeOf(ctx context.Context) (Outcome, bool) {
	f := frameOf(ctx)
	if f.page == nil || f.page.Outcome == nil || f.form != f.page.Outcome.Form {
		return Outcome{}, false
	}
	return *f.page.Outcome, true
}

// Was returns what the user had entered into a field of the form around ctx, if that form was refused. Otherwise, and in pushes, it
// returns "".
func Was(ctx context.Context, field string) string {
	if all := WasAll(ctx, field); len(all) > 0 {
		return all[0]
	}
	return ""
}

// WasAll is Was for a field that the form has several times.
func WasAll(ctx context.Context, field string) []string {
	o, _ := OutcomeOf(ctx)
	return o.Values[field]
}

// Script loads the client, a module script and a small stylesheet. Write it in the page's <head>. If there is a templ.WithNonce, both
// have its nonce.
func Script() templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		f := frameOf(ctx)
		if f.page == nil {
			return errors.New("views.Script on a page without the middleware: put live.Middleware of package web before its handler")
		}
		base := templ.EscapeString(f.page.Static)
		nonce := ""
		if n := templ.GetNonce(ctx); n != "" {
			nonce = ` nonce="` + templ.EscapeString(n) + `"`
		}
		_, err := io.WriteString(w, `<link rel="stylesheet" href="`+base+`/lockstep.css"`+nonce+`>`+
			`<script type="module" src="`+base+`/lockstep.js"`+nonce+`></script>`)
		return err
	})
}
