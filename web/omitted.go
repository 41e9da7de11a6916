package web

import (
	"cmp"
	"net/http"
	"sync"

	"github.com/lockstep-go/lockstep/internal/form"
)

// warnAboutOmitted logs once if the input of an Action has a value that its actor will not get.
func (l *Live) warnAboutOmitted(r *http.Request, once *sync.Once, in any) {
	if field := cmp.Or(form.Omitted(in), omittedInEdit(in)); field != "" {
		once.Do(func() {
			l.log.WarnContext(r.Context(), "a field of a message is set, but JSON leaves it out, so the actor gets it empty: "+
				`export it, give it a name in JSON, and close it for visitors with the tag form:"server"`, "route", routeOf(r), "field", field)
		})
	}
}
