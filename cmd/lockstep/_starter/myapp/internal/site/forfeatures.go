package site

// This file has what the handlers and jobs of a feature get from the App. Add a method here to give them a setting or a client of yours.
// Feature.Jobs and Effects are called before the runtime is open, so an executor calls these methods when it runs.

import (
	"context"
	"database/sql"

	"github.com/alexedwards/scs/v2"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"
)

// DB returns the connections for reads outside of a transaction. To write, use web.Write or TransactWithJobs.
func (a *App) DB() *sql.DB { return a.db.DB }

// Runtime returns what runs actors, live queries and jobs.
func (a *App) Runtime() *runtime.Runtime { return a.rt }

// Live returns what serves pages and forms. It is nil in a command for operators.
func (a *App) Live() *web.Live { return a.live }

// Tables returns what runs exports and imports.
func (a *App) Tables() *table.Engine { return a.tables }

// Sessions returns what keeps values in a visitor's session.
func (a *App) Sessions() *scs.SessionManager { return a.sessions.SessionManager }

// BaseURL returns the address at which browsers reach the site, without a slash at its end.
func (a *App) BaseURL() string { return a.config.baseURL }

// SendMail sends an e-mail in plain text. Call it from a job or an effect, which is retried while the mail server is down.
func (a *App) SendMail(ctx context.Context, to, subject, body string) error {
	return a.config.mailer.send(ctx, message{to: to, subject: subject, body: body})
}
