package main

import (
	"context"
	"fmt"
	"log"
	"net/http"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

var ChangeAgent = views.DefineForm[AgentInput]("change_agent")

var agentRules = []actors.Rule{ChangeAgent.Public()}

var errNoAccess = web.Fail(http.StatusForbidden, "no_access", "You can only work on your own tickets.")

// agent returns the name of the agent who has signed in, or "".
func (d *desk) agent(ctx context.Context) string { return d.sessions.GetString(ctx, "agent") }

func (d *desk) identify(r *http.Request) web.Identity {
	return web.Identity{Principal: d.agent(r.Context())}
}

func (d *desk) person(ctx context.Context) views.Person {
	return views.Person{ID: d.agent(ctx), Name: d.agent(ctx)}
}

// checkAgent returns errNoAccess unless the agent sees all tickets or meets a condition. Rules are asked again while a page is open, so it
// looks the rights up in the database.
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

// AgentInput names the agent who signs in. Without a name, the agent signs out.
type AgentInput struct {
	Name string `json:"name"`
}

// Validate runs before changeAgent.
func (in AgentInput) Validate(p *actors.Problems) {
	problem := textProblem("name", in.Name, maxName)
	p.Check("name", problem == "", "bad_name", problem)
}

// changeAgent signs in or out, and returns the address of the next page. A real application checks a password here.
func (d *desk) changeAgent(_ http.ResponseWriter, r *http.Request, in AgentInput) (next string, err error) {
	if err := d.sessions.RenewToken(r.Context()); err != nil {
		return "", err
	}
	d.sessions.Put(r.Context(), "agent", in.Name)
	if in.Name == "" {
		return "/sign-in", nil
	}
	return Filter{Assignee: in.Name}.URL(), nil
}

// revokePreviousAgent makes the open pages of an agent who has signed out connect again.
func (d *desk) revokePreviousAgent(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		before := d.agent(r.Context())
		next.ServeHTTP(w, r)
		if before != "" && before != d.agent(r.Context()) {
			_ = http.NewResponseController(w).Flush() // the pages need the response's cookie, unless their browser has left
			d.revoke(context.WithoutCancel(r.Context()), before)
		}
	})
}

func (d *desk) revoke(ctx context.Context, agent string) {
	if err := d.live.Revoke(ctx, actors.Revocation{Principal: agent}); err != nil {
		log.Print("open pages may keep their rights until the next check of the policy: ", err)
	}
}
