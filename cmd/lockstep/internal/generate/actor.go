package generate

// actor is the data of the templates for an actor.
type actor struct {
	access
	Module    string
	One, Many name
}

func planActor(app *application, request request) (addition, error) {
	a := actor{access: request.access, Module: app.module, One: request.name, Many: request.name.plural()}
	if a.Many == a.One {
		a.Many += "_actors"
	}
	files, err := renderCode("actor", a.One.fileStem(), a)
	return addition{files: files, feature: a.One.Local() + "Feature", path: a.Path(), notes: []string{a.note(a.One.Words())}}, err
}

// Path returns the address of the actor's page.
func (a actor) Path() string { return "/" + a.One.Dashed() }
