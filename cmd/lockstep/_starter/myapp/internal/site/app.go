package site

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"
	"github.com/go-chi/chi/v5/middleware"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/metrics"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/ui"
)

// features returns the features whose code is in this package, such as teams. They come before those in the main.go of the main folder.
func features() []Feature {
	return []Feature{}
}

// App holds what handlers and jobs share.
type App struct {
	config   config
	db       *database
	rt       *runtime.Runtime
	metrics  *metrics.Metrics
	features []Feature
	// routes sets these. A command for operators has neither.
	live     *web.Live
	sessions *sessions

	tables *table.Engine
}

// openApp opens the database, applies the migrations and opens the runtime. The caller closes the app.
func openApp(ctx context.Context, cfg config) (*App, error) {
	open := openDatabase
	if cfg.isCommand {
		open = openExistingDatabase
	}
	db, err := open(ctx, cfg.databaseURL)
	if err != nil {
		return nil, err
	}
	a := &App{config: cfg, db: db, metrics: metrics.New(), features: slices.Concat(features(), featuresOfMain, cfg.test.features)}
	a.tables, err = a.newTableEngine(ctx)
	if err != nil {
		return nil, errors.Join(err, db.close())
	}
	for _, f := range a.features {
		if f.checkAtStart != nil && !cfg.isCommand { // a command applies no migration
			if err := f.checkAtStart(a, ctx); err != nil {
				return nil, errors.Join(err, db.close())
			}
		}
	}
	a.rt, err = runtime.Open(ctx, db.store, a.runtimeConfig())
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open the runtime: %w", err), db.close())
	}
	a.tables.Attach(a.rt)
	return a, nil
}

// runtimeConfig joins what the accounts need with the types, rules, jobs and effects of all features.
func (a *App) runtimeConfig() runtime.Config {
	var types []actors.AnyType
	var effects []actors.Executor
	rules := slices.Concat(signInRules, linkRules, passwordRules, ownAccountRules, adminRules, a.tables.Rules())
	jobs := []actors.JobExecutor{
		SendLink.By(a.sendLink),
		SendPasswordNotice.By(a.sendPasswordNotice),
		SendFailureNotice.By(a.sendFailureNotice),
		SendSiteInvitation.By(a.sendSiteInvitation),
		SendEmailChangeLink.By(a.sendEmailChangeLink),
		SendEmailChangeNotice.By(a.sendEmailChangeNotice),
		EndPages.By(a.endPages),
		DeleteExpired.By(a.deleteExpired),
	}
	jobs = slices.Concat(jobs, a.erasureJobs(), a.tables.Jobs())
	for _, f := range a.features {
		types = append(types, f.Types...)
		rules = append(rules, f.Rules...)
		if f.Jobs != nil {
			jobs = append(jobs, f.Jobs(a)...)
		}
		if f.Effects != nil {
			effects = append(effects, f.Effects(a)...)
		}
	}
	return runtime.Config{
		Types:           types,
		Policy:          actors.Rules(rules...),
		Jobs:            jobs,
		Effects:         effects,
		Events:          a.metrics.Event,
		InstallTriggers: !a.config.isCommand,
		SingleOwner:     a.config.singleOwner,
		Principals:      store.Table{Name: "users", Key: "id"},
		Sessions:        store.Table{Name: "sessions", Key: "token_hash"},
	}
}

func (a *App) close() error {
	return errors.Join(a.rt.Close(), a.db.close())
}

// routes returns the handler of the whole site. Call it once.
func (a *App) routes() (http.Handler, error) {
	a.sessions = newSessions(a.db, a.config)
	live, err := web.New(a.rt, web.Config{
		Keys:        a.config.keys,
		Origins:     []string{a.config.baseURL},
		Address:     a.config.clientAddress,
		Identify:    identify,
		Subscribe:   []realtime.Middleware{a.sessions.reloadUser},
		Renew:       30 * time.Minute, // reloadUser keeps open pages current, so they need not reconnect every 30 seconds
		Metrics:     a.metrics.Hub(),
		Language:    func(*http.Request) string { return ui.Language },
		RenderError: a.renderError,
		Files:       a.config.fileStore,
	})
	if err != nil {
		return nil, fmt.Errorf("check BASE_URL and SECRET_KEYS: %w", err)
	}
	a.live = live

	root := chi.NewRouter()
	root.Use(a.setSecurityHeaders)
	root.Use(middleware.GetHead) // monitors and link checkers ask with HEAD
	root.Get("/assets/*", serveAsset)
	root.Get("/healthz", a.checkHealth)
	a.mountStatusPage(root)

	visitors := root.With(a.sessions.LoadAndSave, a.sessions.loadUser, a.provideNavigation)
	visitors.Use(a.provideRegistrationPolicy, provideUserAgent)
	for _, f := range a.features {
		if f.Middleware != nil {
			visitors.Use(f.Middleware(a))
		}
	}
	visitors.NotFound(live.Page(showNotFound))
	live.Mount(visitors) // behind the sessions, because the connections of open pages have a user too
	a.signInRoutes(visitors)
	a.linkRoutes(visitors)

	users := visitors.With(requireUser, a.tables.Middleware)
	users.Get("/", live.Page(web.Show(startPage))) // a feature with this path replaces it
	a.passwordRoutes(users)
	a.ownAccountRoutes(users)
	a.adminRoutes(users)
	for _, f := range a.features {
		if f.Routes != nil {
			f.Routes(a, users)
		}
		if f.PublicRoutes != nil {
			f.PublicRoutes(a, visitors)
		}
		if f.RoutesWithoutSession != nil {
			f.RoutesWithoutSession(a, root)
		}
	}
	return root, nil
}

func (a *App) setSecurityHeaders(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		header := w.Header()
		// Browsers ignore style attributes, inline scripts and files of other sites under this policy. Use assets/app.css and app.js.
		header.Set("Content-Security-Policy", "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'")
		header.Set("Referrer-Policy", "same-origin")
		header.Set("X-Content-Type-Options", "nosniff")
		if a.config.isHTTPS() {
			header.Set("Strict-Transport-Security", "max-age=31536000")
		}
		next.ServeHTTP(w, r)
	})
}

// checkHealth tells a deploy whether this process can serve pages.
func (a *App) checkHealth(w http.ResponseWriter, r *http.Request) {
	if !a.rt.Ready() || a.db.PingContext(r.Context()) != nil {
		w.WriteHeader(http.StatusServiceUnavailable)
	}
}

func (a *App) renderError(w http.ResponseWriter, r *http.Request, e *web.Error) {
	a.live.Render(w, r, e.Status, errorPage(http.StatusText(e.Status), e.Text))
}

func showNotFound(*http.Request) (templ.Component, error) {
	return nil, actors.ErrNotFound
}
