package dashboard

import (
	"cmp"
	"net/http"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
)

func init() {
	addRoute(route{
		method: http.MethodGet, path: "/actors/{type}/{id}/components",
		access: accessOf(parseActorKey, needsFor[actorKey]("inspect", "instance")), serve: (*dashboard).servePreview,
	})
}

// previewPolicy allows the application's components no scripts and no forms, also if their document is opened outside of its frame.
const previewPolicy = "sandbox; default-src 'none'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; form-action 'none'; base-uri 'none'; " +
	"frame-ancestors 'self'"

// ComponentStyles names stylesheets of the application, like "/static/app.css". They apply in the frame that shows the components of an actor
// at a revision. They must be on the dashboard's origin and need no sign-in.
func ComponentStyles(paths ...string) Option { return func(d *dashboard) { d.componentStyles = paths } }

// servePreview renders the components of an actor from its state at a revision. That state has no hidden fields, so they cannot show any.
func (d *dashboard) servePreview(w http.ResponseWriter, r *http.Request) error {
	k, err := parseActorKey(r)
	if err != nil {
		return err
	}
	revision, err := strconv.ParseInt(cmp.Or(r.URL.Query().Get("revision"), "0"), 10, 64)
	if err != nil {
		return badRequest("The revision must be a number.")
	}
	state, _, err := d.rt.Admin().StateAt(r.Context(), k.address(), revision)
	if state.State == nil {
		return cmp.Or[error](err, errNotFound)
	}
	def := d.rt.Definition(k.Type)
	components, err := viewserver.Views.Preview(r.Context(), def, k.ID, actors.Snapshot{Version: def.StateVersion(), State: state.State})
	if err != nil {
		return err
	}
	w.Header().Set("Content-Security-Policy", previewPolicy)
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	return previewDocument(k, d.componentStyles, components).Render(r.Context(), w)
}

// withTable puts a table around parts of one, because browsers drop their tags elsewhere.
func withTable(html string) string {
	for _, tag := range []string{"<tr ", "<td ", "<th ", "<tbody ", "<thead ", "<tfoot "} {
		if strings.HasPrefix(html, tag) {
			return "<table>" + html + "</table>"
		}
	}
	return html
}
