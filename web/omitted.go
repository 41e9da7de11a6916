package web

import (
	"cmp"

	"github.com/lockstep-go/lockstep/internal/form"
)

// warnAboutOmitted reports if the input of an Action has a value that its actor will not get.
func (p *post) warnAboutOmitted(in any) {
	if field := cmp.Or(form.Omitted(in), omittedInEdit(in)); field != "" {
		p.reportMistake("a field of a message is set, but JSON leaves it out, so the actor gets it empty: "+
			`export it, give it a name in JSON, and close it for visitors with the tag form:"server"`, "field", field)
	}
}
