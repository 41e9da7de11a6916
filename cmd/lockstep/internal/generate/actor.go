package generate

// actor is the data of the templates for an actor.
type actor struct {
	access
	goPackage
	One name
}

func planActor(app *application, request request) (addition, error) {
	if err := app.checkTeamPage(request); err != nil {
		return addition{}, err
	}
	a := actor{access: request.access, goPackage: app.packageFor(request.name), One: request.name}
	files, err := a.render(a, "actor", "actor")
	notes := []string{a.note(a.One.Words())}
	return addition{files: files, feature: a.goPackage, path: a.wayTo(a.Path(), a.One), notes: notes}, err
}

// Path returns the address of the actor's page, without its team.
func (a actor) Path() string { return "/" + a.One.Dashed() }
