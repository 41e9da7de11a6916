package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/http"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

var errNoAccess = web.Fail(http.StatusForbidden, "no_access", "You can only work on your own tickets.")

// agent returns the name of the agent who has signed in, or "".
func (d *desk) agent(ctx context.Context) string { return d.sessions.GetString(ctx, "agent") }

func (d *desk) identify(r *http.Request) web.Identity {
	return web.Identity{Principal: d.agent(r.Context())}
}

func (d *desk) person(ctx context.Context) views.Person {
	return views.Person{ID: d.agent(ctx), Name: d.agent(ctx)}
}

// maySee is the policy of all live queries. It is asked again while a page is open, so it looks the rights up in the database.
func (d *desk) maySee(ctx context.Context, r actors.Request) error {
	switch in := r.Input.(type) {
	case Filter:
		return d.checkAgent(ctx, `name = $2`, in.Assignee)
	case TicketID:
		return d.mayWorkOn(ctx, in)
	case views.Place:
		var id TicketID
		if _, err := fmt.Sscanf(string(in), ticketPlace, &id); err == nil {
			return d.mayWorkOn(ctx, id)
		}
	}
	return errNoAccess
}

func (d *desk) mayWorkOn(ctx context.Context, id TicketID) error {
	return d.checkAgent(ctx, `name = (SELECT assignee FROM tickets WHERE id = $2)`, id)
}

// checkAgent returns errNoAccess unless the agent sees all tickets or meets a condition.
func (d *desk) checkAgent(ctx context.Context, condition string, value any) error {
	var allowed bool
	query := `SELECT EXISTS (SELECT 1 FROM agents WHERE name = $1 AND (sees_all OR ` + condition + `))`
	if err := d.db.QueryRowContext(ctx, query, d.agent(ctx), value).Scan(&allowed); err != nil {
		return fmt.Errorf("%w: %w", actors.ErrUndecided, err) // so that open pages continue after an outage
	}
	if !allowed {
		return errNoAccess
	}
	return nil
}

func (d *desk) requireAgent(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if d.agent(r.Context()) == "" {
			http.Redirect(w, r, "/sign-in", http.StatusSeeOther)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// changeAgent signs in with the name in the form, or signs out if there is none. A real application checks a password here.
func (d *desk) changeAgent(w http.ResponseWriter, r *http.Request) {
	ctx := r.Context()
	before, name := d.agent(ctx), r.PostFormValue("name")
	if err := d.sessions.RenewToken(ctx); err != nil {
		d.sessions.ErrorFunc(w, r, err)
		return
	}
	d.sessions.Put(ctx, "agent", name)
	http.Redirect(w, r, Filter{Assignee: name}.URL(), http.StatusSeeOther)
	if before == "" {
		return
	}
	// The open pages of the previous agent must connect again. The response is sent first, because it has the new cookie.
	sent := http.NewResponseController(w).Flush()
	revoked := d.live.Revoke(context.WithoutCancel(ctx), actors.Revocation{Principal: before})
	if err := errors.Join(sent, revoked); err != nil {
		log.Print("open pages may still have the rights of the previous agent: ", err)
	}
}
