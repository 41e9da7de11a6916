package generate

// actor is the data of the templates for an actor.
type actor struct {
	access
	Module    string
	One, Many name
}

func planActor(app *application, request request) (addition, error) {
	if err := app.checkTeamPage(request); err != nil {
		return addition{}, err
	}
	a := actor{access: request.access, Module: app.module, One: request.name, Many: request.name.plural()}
	if a.Many == a.One {
		a.Many += "_actors"
	}
	files, err := renderCode("actor", a.One.fileStem(), a)
	notes := []string{a.note(a.One.Words())}
	return addition{files: files, feature: a.One.Local() + "Feature", path: a.wayTo(a.Path(), a.One), notes: notes}, err
}

// Path returns the address of the actor's page, without its team.
func (a actor) Path() string { return "/" + a.One.Dashed() }
