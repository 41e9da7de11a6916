package viewserver

import (
	"context"
	"log/slog"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Reader reads actors for pages. *runtime.Runtime implements it.
type Reader interface {
	// ReadCall returns committed state, after it has asked the Query policy about actors.SnapshotOp.
	ReadCall(ctx context.Context, typ, id string) (actors.Snapshot, error)
	// MayQuery asks the Query policy.
	MayQuery(ctx context.Context, r actors.Request) error
	// Snapshots returns the committed state of actors, in their order. It asks no policy.
	Snapshots(ctx context.Context, of []actors.Address) ([]actors.Snapshot, error)
	// Definition returns the actor type or the live query with a name, or nil.
	Definition(typ string) *actors.Definition
}

// Visitors is what views.Presence needs of the server. Package web implements it.
type Visitors interface {
	// PersonID returns the id under which the viewer in ctx is listed, or "".
	PersonID(ctx context.Context) string
	// MayFollow reports whether a page of the viewer in ctx could subscribe to a place.
	MayFollow(ctx context.Context, place actors.Address) bool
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

	// User is a tag of the signed-in user for whom the page is rendered, or "". Script passes it to the client.
	User string
	// Visitor is the sealed identity of the visitor, or "". It is part of the keys of forms, and Script passes it to the client.
	Visitor string

	// Address is the path and query of the page, to which a browser without JavaScript returns after a submit. It may be "".
	Address string
	// NeededForm is the id of a form that the page must contain, or "". Each LazyObject is then read with the page, until that form was
	// rendered in an Object.
	NeededForm string
	// Flash returns the message that views.Flash shows, and forgets it. It may be nil.
	Flash func() string
	// TabFlashes returns the messages that wait for single tabs, by the name of the tab, and leaves them to the client. Flash does not
	// return one of them afterwards. It may be nil.
	TabFlashes func() map[string]string

	// Language is that of the whole page and of its updates, or "". Translate is nil if the application has no translations. Script
	// passes those of ClientTexts, which are in English, to the client.
	Language    string
	Translate   func(language, text string) string
	ClientTexts []string

	// Visitors is nil if the application does not use Presence.
	Visitors Visitors

	// ID and Route name the page for operators. Route returns its pattern, which a router knows only after its middleware has run. It may be nil.
	ID    wire.PageID
	Route func() string

	// Sealed, if set, is called before a token, the key of a form or a flash is written. If it returns an error, the render fails. The
	// server uses it to keep such responses out of caches.
	Sealed func() error

	// ManyReads, if set, is called once if the page has read so many actors singly that it should use Preload. It gets the page's route, and
	// the type of the last actor.
	ManyReads func(route, typ string)
}
