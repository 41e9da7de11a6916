package views

import (
	"cmp"
	"context"
	"log/slog"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/editform"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/viewserver"
)

// engine implements viewserver.Engine, which describes its methods.
type engine struct{}

func init() { viewserver.Views = engine{} }

// WithPage returns a context for one render of a page.
func (engine) WithPage(ctx context.Context, p viewserver.Page) context.Context {
	post := editform.PostOf(ctx)
	page := &rendering{Page: p, posted: post.Address, edit: post.Edit, rendered: form.PageOf(ctx)}
	return frame{page: page, forms: &formCounter{}}.in(rule.AsVisitor(ctx))
}

func (p *rendering) route() string {
	if p.Route == nil {
		return ""
	}
	return p.Route()
}

// makePrivate reports to the server that the page is for one visitor.
func (p *rendering) makePrivate() error {
	if p.Sealed == nil {
		return nil
	}
	return p.Sealed()
}

func (p *rendering) logger() *slog.Logger { return cmp.Or(p.Logger, slog.Default()) }
