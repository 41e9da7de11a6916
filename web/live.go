package web

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"reflect"
	"strings"
	"sync"
	"time"

	"github.com/gorilla/securecookie"
	"go.opentelemetry.io/otel/trace"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/executable"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/formreport"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/origin"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/internal/uploads"
)

// Runtime is the actor runtime as this package uses it. *runtime.Runtime implements it. A type that wraps a runtime embeds it or this
// interface, which has further methods for Lockstep's own packages.
type Runtime interface {
	actors.Client
	// Run handles messages until ctx ends, and returns after it has released its actors.
	Run(ctx context.Context) error
	// Ready reports whether Run handles messages.
	Ready() bool
	// Definition returns the actor type or the live query with a name, or nil.
	Definition(typ string) *actors.Definition
	// Revoke is [Live.Revoke].
	Revoke(ctx context.Context, r actors.Revocation) error

	engine
}

// engine has the methods of a Runtime that applications do not call. Package runtime describes them.
type engine interface {
	hub.Source
	SingleOwner() bool

	// For forms.
	MayMessage(ctx context.Context, r actors.Request) error
	FindKey(ctx context.Context, c actors.Call) (isUsed, isEqual bool, err error)
	CheckTx(tx reflect.Type) error
	WriteRows(ctx context.Context, w store.RowsWrite) (store.Written, error)
	ReportForms() *formreport.Registry

	// For presence.
	Presence() store.Presence
	AddQueries(group runtime.QueryGroup) error
}

// Identity identifies the visitor who sent a request. Its fields are Principal (the user who has signed in), Session (this sign-in, or the
// visit of an anonymous visitor with a cookie) and Expires. All are empty for visitors whom the application cannot tell apart.
type Identity = realtime.Identity

// Config configures a Live. The comments name the defaults of fields that are zero.
type Config struct {
	// Keys encrypt the tokens in pages, the sessions in the keys of forms, and flash messages. Each has at least 32 random bytes. The first one encrypts, all of them decrypt: keep an old key in
	// the list until the pages that use it are closed (TokenAge), and for as long as [Write] keeps the keys of forms.
	// Without keys, the process makes one, and open pages load themselves again
	// after a restart. If several processes serve a site, they need the same keys.
	Keys [][]byte
	// Identify returns who sent a request, usually from a value that the application's own middleware put into its context.
	// Nil: all visitors are anonymous, and Revoke can only name actors.
	Identify func(*http.Request) Identity
	// ViewerContext returns the context that policies and per-viewer components get while a socket is open. It is called
	// with the request that opened the socket. Nil: the context of that request.
	ViewerContext func(*http.Request) context.Context
	// Person returns how the visitor in ctx appears in a views.Presence. It is called when such a page is rendered and when it subscribes.
	// A visitor without an ID sees the others and is not listed. Nil: pages cannot show presence.
	Person func(ctx context.Context) views.Person
	// Address returns the network address of a visitor, to limit the connections, checks and uploads of strangers. Nil: realtime.ClientAddress, which
	// takes all private addresses for proxies. realtime.AddressBehind names the proxies.
	Address func(*http.Request) string
	// Subscribe wraps the Subscribe policy. The first middleware is the outermost. Policies and components of the viewer see the values
	// that it adds to the context.
	Subscribe []realtime.Middleware

	// RenderError writes the error page for a request: the status and Text of the Error, in the application's own layout.
	// Headers such as Retry-After are already set. It is not called for clients that want JSON, nor for forms that the
	// library's script sends. If it calls Render with its request, and that page fails, it is called with the new error.
	// An error that it is already writing gets a plain page. Nil: a plain page.
	RenderError func(w http.ResponseWriter, r *http.Request, e *Error)
	// Text translates the text of an Error. It returns "" to keep the text.
	Text func(r *http.Request, e *Error) string
	// Language returns the visitor's language as a BCP 47 tag, such as "de" or "pt-BR". Components get it from views.Language. A page
	// keeps the language of its request in all updates, and shared components are rendered once for each language. So return one of
	// the languages that the application has, for example with a Matcher of golang.org/x/text/language. A tag ends before the first
	// character that tags cannot have. After 64 different tags, further ones are cut to their two-letter language. If there is no tag, the language is
	// "und". Nil: "".
	Language func(*http.Request) string
	// Translate returns an English text in a language, or "" to keep it. It gets the texts that [Texts] lists, and those that the
	// application passes to views.Translate. A text is not a format: it can contain %. Placeholders such as {label} are replaced
	// afterwards, except in a text of the application that has a brace itself, since it can quote a user.
	// Translate is called concurrently, and must always return the same for equal arguments. If it is nil or has no
	// translation, the library's own texts are German in that language, and English in all others.
	Translate func(language, text string) string
	// Location returns the time zone in which an Action reads times that a form sends without an offset: those of the input
	// types date and datetime-local. Nil: UTC, whatever the visitor's time zone is.
	Location func(*http.Request) *time.Location

	// IgnoredFields names fields of forms that belong to other middleware, such as csrf_token or the answer to a captcha. Other fields that
	// an input does not have are errors.
	IgnoredFields []string
	// Files stores the files of forms, see package files. All processes of a site need the same store. Nil: files are refused.
	//
	// A request gets status 503 if a call of the store makes no progress for 30 s, plus 1 s for each MB that the store has received or
	// has to copy. Until the store has the whole upload, that time is at most 2 minutes. Waiting for the visitor does not count. A download
	// that has begun ends early instead, which is logged. Reads of a file that files.Open has opened in a directory have no limit.
	Files files.Store
	// FileAge is how long an upload that no submit has used is stored, and its handle is valid, 24 hours. Run deletes it afterwards.
	FileAge time.Duration

	// BasePath is the path at which browsers reach the socket and the library's script, "/lockstep" by default. If a proxy
	// strips a prefix, BasePath includes that prefix, and Handler is mounted without it.
	BasePath string
	// Origins are the public addresses of the site, like https://shop.example. They are required if a proxy changes the Host
	// header, and they decide about the scheme: if https://shop.example is listed, http://shop.example is refused. Pages of
	// hosts that are not listed may send requests to their own host.
	Origins []string
	// Build identifies the version of the program. "" is a hash of the executable.
	Build string
	// Logger receives errors and refused requests. Errors and panics of the application are logged with their text and
	// stack. Tokens, actor ids, form entries and HTML are never logged. Nil: slog.Default().
	Logger *slog.Logger
	// Tracer creates a span for each request to a Page or an Action, unless the application's own middleware has created one.
	// If runtime.Config.Tracer is set too, the trace includes the messages that the request caused. Nil: no spans.
	Tracer trace.TracerProvider
	// Metrics receives the metrics of the hub, and those of forms if it implements FormMetrics. Package metrics has an implementation. Nil: no metrics.
	Metrics realtime.Metrics

	// DisableCompression sends all updates uncompressed. Otherwise a WebSocket gets the HTML of components compressed, unless they
	// are PerViewer.
	DisableCompression bool
	// DisableDifferences sends each changed component, or item of a list, whole. Set both fields if a component shows a secret beside
	// text that an attacker can choose: the length of an update otherwise reveals whether the two are alike.
	// docs/reference/security.md has the conditions.
	DisableDifferences bool

	TokenAge time.Duration // how long a page that sleeps can continue without loading itself again, 7 days
	MaxBody  int64         // bytes of a form or JSON document that an Action accepts, without its files, 1 MiB
	Shutdown time.Duration // for requests to finish when Serve ends, 10 s

	// Limits of forms. Each process counts by itself. A visitor is a principal, or else an address (see Address), or else a session. Visitors
	// who have none of these share 50 times the limit.
	MaxValues    int // of one form, 10,000
	MaxNameBytes int // of the name of a field, 1,000
	MaxChecks    int // requests of a visitor in 10 s that ask for validation, run Answer.Check, or have their key looked up after a denial, 100
	// MaxUnusedBytes limits the uploads that a visitor has sent to one handler and that no submit has used, 200 MB. A file counts as at least
	// 1 MB. The limit is at least twice what the tags of the input allow. If it is reached, the visitor's uploads that are an hour old are deleted.
	MaxUnusedBytes int64

	// Durations and limits of the hub. A negative duration disables the feature.
	Heartbeat  time.Duration // between two pings of a connection, 15 s
	WriteStall time.Duration // after which a connection is closed if the client reads nothing, 10 s
	Recheck    time.Duration // between two checks of a subscription's policies, 30 s
	Compare    time.Duration // between two comparisons with the database, 1 s; disabled if the runtime is the single owner
	Resyncs    int           // pages that are answered at the same time, 16; if 512 times as many wait, the others are told to return later

	// Renew is the time within which a page replaces its WebSocket, so that the application's middleware sees the visitor again. The
	// visitor does not notice that. The default is 30 s, and 30 min for a public page: it has no principal and no PerViewer or By component,
	// rules of Public allow all that it shows, and Subscribe is empty. Set a longer time only if Subscribe reads the user and the session
	// again. Pages of [Live.At], such as the dashboard's, have their own middleware, and never get a longer time from this field.
	// A negative duration disables the renewal.
	Renew time.Duration

	// Limits of the hub.
	MaxConns     int // open connections, 50,000
	MaxConnsEach int // open connections of one principal, one session, or one address of strangers, 200
	MaxScopes    int // objects on one page, 1,000
	MaxTargets   int // of one connection, 10,000
	MaxPending   int // bytes of fragments that wait for one connection, 16 MiB
}

// Live serves the pages and actions of one runtime.
type Live struct {
	rt      Runtime
	cfg     Config
	log     *slog.Logger
	sealer  *wire.Sealer
	hub     *hub.Hub
	origins origin.Set
	static  string // address of the files that browsers load
	mount   string // the base path if At made this Live, otherwise ""

	visitors   *visitors  // nil without Config.Person
	languages  *languages // that Config.Language has returned
	flashes    []securecookie.Codec
	identities identitySealer
	limits     *formLimits
	uploads    *uploads.Manager // nil without Config.Files

	madeAt     mistake.Stack
	slowRoutes sync.Map // has the routes for which suggestPreload has logged
}

// New checks the configuration and the components of the program. It starts nothing. Its error joins all mistakes.
func New(rt Runtime, cfg Config) (*Live, error) {
	if rt == nil {
		return nil, errors.New("web: New needs a runtime")
	}
	l := &Live{rt: rt, cfg: cfg, log: cmp.Or(cfg.Logger, slog.Default()), languages: &languages{}, limits: &formLimits{}, madeAt: mistake.Here()}
	l.cfg.MaxBody = cmp.Or(cfg.MaxBody, 1<<20)
	l.cfg.MaxValues, l.cfg.MaxNameBytes = cmp.Or(cfg.MaxValues, 10_000), cmp.Or(cfg.MaxNameBytes, 1000)
	l.cfg.MaxChecks, l.cfg.MaxUnusedBytes = cmp.Or(cfg.MaxChecks, 100), cmp.Or(cfg.MaxUnusedBytes, 200e6)
	l.cfg.Shutdown = cmp.Or(cfg.Shutdown, 10*time.Second)
	if l.cfg.Identify == nil {
		l.cfg.Identify = func(*http.Request) Identity { return Identity{} }
	}
	if l.cfg.Location == nil {
		l.cfg.Location = func(*http.Request) *time.Location { return time.UTC }
	}
	var errs [7]error
	l.cfg.BasePath, errs[0] = basePath(cfg.BasePath)
	l.static = l.cfg.BasePath + "/static/" + static.Digest()
	if l.cfg.Build == "" {
		if l.cfg.Build, errs[1] = executable.Hash(); errs[1] != nil {
			errs[1] = fmt.Errorf("%w: set Config.Build", errs[1])
		}
	}
	l.origins, errs[2] = origin.ParseSet("Config.Origins", cfg.Origins)
	if len(cfg.Keys) == 0 {
		cfg.Keys = [][]byte{[]byte(rand.Text() + rand.Text())}
		l.log.Info("web.Config.Keys is empty, so this process made a key: pages that are open load themselves again after a restart")
	}
	l.flashes, l.identities = flashCodecs(cfg.Keys), newIdentitySealer(cfg.Keys)
	if cfg.Files != nil {
		l.uploads = uploads.New(cfg.Files, cfg.Keys, cmp.Or(cfg.FileAge, 24*time.Hour), l.log)
	}
	l.sealer, errs[3] = wire.NewSealer(cfg.Keys, cfg.TokenAge)
	if cfg.TokenAge < 0 || cfg.Shutdown < 0 || cfg.MaxBody < 0 || cfg.FileAge < 0 {
		errs[5] = errors.New("Config.TokenAge, FileAge, Shutdown and MaxBody must not be negative")
	}
	if cfg.MaxValues < 0 || cfg.MaxNameBytes < 0 || cfg.MaxChecks < 0 || cfg.MaxUnusedBytes < 0 {
		errs[6] = errors.New("Config.MaxValues, MaxNameBytes, MaxChecks and MaxUnusedBytes must not be negative")
	}
	if l.sealer == nil {
		errs[4] = viewserver.Views.Check()
	} else {
		errs[4] = l.makeHub()
	}
	if err := errors.Join(errs[:]...); err != nil {
		return nil, fmt.Errorf("web: %w", err)
	}
	l.reportFileStore()
	return l, nil
}

func (l *Live) makeHub() (err error) {
	var places hub.Presence
	if l.cfg.Person != nil {
		if l.visitors, err = newVisitors(l); err != nil {
			return err
		}
		places = l.visitors
	}
	pushed, err := viewserver.Views.NewRenderer(l.page(Identity{}))
	if err != nil {
		return err
	}
	compare := l.cfg.Compare
	if l.rt.SingleOwner() {
		compare = cmp.Or(compare, -1) // every commit is this process's own
	}
	l.hub, err = hub.New(hub.Config{
		Source: l.rt, Renderer: pushed, Sealer: l.sealer, Build: l.cfg.Build,
		Identify: l.cfg.Identify, UserTag: form.UserTag, ViewerContext: l.cfg.ViewerContext, Detach: detach, Presence: places,
		Subscribe: l.cfg.Subscribe, Origins: l.cfg.Origins, Logger: l.log,
		Heartbeat: l.cfg.Heartbeat, WriteStall: l.cfg.WriteStall, Recheck: l.cfg.Recheck, Compare: compare,
		Renew: l.cfg.Renew, Address: l.cfg.Address, Resyncs: l.cfg.Resyncs, Metrics: l.cfg.Metrics,
		MaxConns: l.cfg.MaxConns, MaxConnsEach: l.cfg.MaxConnsEach, MaxScopes: l.cfg.MaxScopes,
		MaxTargets: l.cfg.MaxTargets, MaxPending: l.cfg.MaxPending,
		DisableCompression: l.cfg.DisableCompression, DisableDifferences: l.cfg.DisableDifferences,
	})
	return err
}

// page returns what components need to render a page for a visitor.
func (l *Live) page(who Identity) viewserver.Page {
	p := viewserver.Page{
		Reader: l.rt, Sealer: l.sealer, Build: l.cfg.Build, Static: l.static, Logger: l.log,
		Viewer: l.sealer.Viewer(who.Principal, who.Session) + l.mount,
	}
	if l.visitors != nil {
		p.Visitors = l.visitors
	}
	if l.cfg.Translate != nil || l.cfg.Language != nil {
		p.Translate, p.ClientTexts = l.lookUp, clientTexts()
	}
	return p
}

// Identify returns who sent a request, according to Config.Identify.
func (l *Live) Identify(r *http.Request) Identity { return l.cfg.Identify(r) }

// Revoke ends the access of a principal or a session by closing its sockets, or checks the policies of all subscriptions to
// an actor. It acts at once in this process, and within two seconds in the other processes on the database. Call it after
// the application has stored that a visitor signed out or lost a right. If it returns an error, other processes may not have
// been notified: call it again.
//
// The pages connect again at once. A page whose user has signed out, or has been replaced by another, hides all of its content and loads
// again. Otherwise the policies are asked again, and each views.Object that they refuse is hidden. If the
// response sets another session cookie, send it first (http.ResponseController.Flush), because the pages connect with that cookie.
func (l *Live) Revoke(ctx context.Context, what realtime.Revocation) error {
	return l.hub.Revoke(ctx, what)
}

// Run keeps open pages up to date until ctx ends, and returns after their sockets are closed.
func (l *Live) Run(ctx context.Context) error {
	if l.visitors != nil {
		// The tracker stops together with the hub and not after it, so that the people whose sockets the hub closes stay listed.
		defer start(ctx, l.visitors.tracker.Run).stop()
	}
	if l.uploads != nil {
		defer start(ctx, l.uploads.Run).stop()
	}
	return l.hub.Run(ctx)
}

// basePath returns the base path for a setting, without a slash at the end.
func basePath(path string) (string, error) {
	path = strings.TrimRight(cmp.Or(path, "/lockstep"), "/")
	if !strings.HasPrefix(path, "/") || strings.HasPrefix(path, "//") || strings.ContainsAny(path, "{}*?#%\\ ") || strings.Contains(path, "/.") {
		return "", fmt.Errorf("Config.BasePath %q must be a path like /lockstep", path)
	}
	return path, nil
}
