package generate

// This file makes a resource of a request, and refuses one that the application cannot have.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

func planResource(app *application, request request) (addition, error) {
	migrations, err := app.readTables(request.IsTeam || app.hasTeams())
	if err != nil {
		return addition{}, err
	}
	folder := app.packageFor(request.name).folder()
	if _, isRecorded := app.records[request.name]; isRecorded && request.table == "" && len(app.filesIn(folder)) > 0 {
		return addition{}, fmt.Errorf("the folder %s has a feature already: choose another name, or give it fields with --add %s %s",
			folder, request.name, strings.Join(each(request.fields, forShell), " "))
	}
	if request.table != "" {
		return planExisting(app, request, migrations)
	}
	_, hasTable := migrations.tables[string(request.name)]
	if hasTable {
		request = request.withAddedOf(app.records[request.name])
	}
	r := app.resourceFor(request, maps.Clone(migrations.tables))
	if err := r.checkNames(); err != nil {
		return addition{}, err
	}
	if err := r.define(app, request); err != nil {
		return addition{}, err
	}
	if err := r.checkUsersOffered(r.allFields()); err != nil {
		return addition{}, err
	}
	if err := r.checkStored(migrations); err != nil {
		return addition{}, err
	}
	if err := r.checkHistoryTables(); err != nil {
		return addition{}, err
	}
	if err := app.checkTeamPage(request); err != nil && !hasTable { // the routes below an earlier page are its tabs
		return addition{}, err
	}
	added, err := app.additionOf(r)
	if err != nil {
		return addition{}, err
	}
	notes := []string{fmt.Sprintf("One row is called %q.", r.One.Words()), r.note(r.Many.Words())}
	if hasTable {
		notes = append(notes, r.notesOnStored(migrations)...)
	} else { // "make dev" applies a migration as soon as it exists, so it is the last file
		added.files = append(added.files, file{migrations.nextFile(r.Many), r.migration()})
	}
	notes = append(notes, r.notesOnFields(r.allFields())...)
	if r.HasHistory {
		notes = append(notes, "The history has the changes that pass Rows, and none of other programs. Deleted rows can be restored for 30 days.")
	}
	added.notes = notes
	return added, nil
}

// resourceFor returns the resource of a request, still without fields.
func (app *application) resourceFor(request request, tables schema) *resource {
	return &resource{
		access: request.access, goPackage: app.packageFor(request.name), tables: tables,
		One: cmp.Or(request.singular, request.name.singular()), Many: request.name, HasPage: request.hasPage, HasHistory: request.hasHistory,
	}
}

// additionOf returns the code and the record of a new resource.
func (app *application) additionOf(r *resource) (addition, error) {
	files, err := r.files()
	if err != nil {
		return addition{}, err
	}
	return addition{files: files, record: app.newRecord(r), feature: r.goPackage, path: r.wayTo(r.Path(), r.Many)}, nil
}

func (r *resource) files() ([]file, error) {
	return r.render(r, "resource", cmp.Or(textIf(r.Existing != nil, "existing"), "resource"))
}

// define gives the resource the fields and the tabs of a request, and puts its tables into its schema.
func (r *resource) define(app *application, request request) error {
	fields, err := r.addFields(request.fields, false)
	if err != nil {
		return err
	}
	if len(r.titleCandidates()) == 0 {
		return fmt.Errorf("files, lines, tags and sums cannot name a row of %s in its list: add a field like name:string", r.Many)
	}
	if err := app.checkNotExisting(r, fields); err != nil && !r.isRecorded {
		return err
	}
	r.follow(r.migration())
	r.avoidTitleOfParent(request.under)
	stored := schema{}
	for _, part := range r.withLines() { // no added field takes the place of a title
		part.title, stored[string(part.Many)] = part.Title(), r.tables[string(part.Many)]
	}
	added, err := r.addFields(request.added, true)
	if err != nil {
		return err
	}
	r.follow(slices.Concat(r.migrationsOf(added, stored)))
	for _, part := range r.withLines() {
		part.markTitle(app.titles[string(part.Many)])
	}
	r.markParents(request.under)
	for _, f := range slices.Concat(fields, added) {
		if f.HasChoices() {
			err = f.resolve(r.tables)
		} else if f.IsSum() {
			err = f.resolveFormula()
		}
		if err != nil {
			return fmt.Errorf("%s: %w", f.typed, err)
		}
	}
	if err := r.checkSeenFields(); err != nil {
		return err
	}
	for _, reference := range request.under {
		if err := r.placeUnder(app, reference); err != nil {
			return fmt.Errorf("--under %s: %w", reference, err)
		}
	}
	return nil
}

// follow applies a migration of the resource to its schema.
func (r *resource) follow(migration []byte) {
	r.tables.apply(string(migration))
	if r.IsTeam {
		r.tables.markTeams()
	}
	r.describeColumns()
}

// markTitle lets references to the table show the column that its code has as the title, or else the title of the first command.
func (r *resource) markTitle(inCode string) {
	columns := r.tables[string(r.Many)]
	if !columns.has(inCode) {
		inCode = string(r.Title().Column())
	}
	for i := range columns {
		columns[i].isTitle = columns[i].name == inCode
	}
}

// historyTables have the changes and the deleted rows of all resources with --history.
var historyTables = []string{"row_history", "deleted_rows"}

// checkHistoryTables returns an error if the resource has a history, and the migrations have no place for it.
func (r *resource) checkHistoryTables() error {
	const advice = `Run "go tool lockstep update", which adds the starter's migration for it`
	for _, table := range historyTables {
		switch stored, scope := r.tables[table], r.Scope(); {
		case !r.HasHistory:
		case stored == nil:
			return fmt.Errorf("--history needs the table %s, which no migration creates. %s", table, advice)
		case scope != nil && !stored.has(scope.Column):
			return fmt.Errorf("--history needs the column %s in the table %s, which no migration adds. %s", scope.Column, table, advice)
		}
	}
	return nil
}

func (r *resource) checkPlural() error {
	table := string(r.Many)
	isPlural := r.One != r.Many && validName.MatchString(string(r.One))
	switch {
	case !isPlural && r.Many.plural() != r.Many:
		return fmt.Errorf("%q is not a plural: write %s, or name one row with --singular %[1]s_item", table, r.Many.plural())
	case !isPlural:
		return fmt.Errorf("one row needs another name than all %s: add a flag like --singular %[1]s_item", table)
	}
	return nil
}

func (r *resource) checkNames() error {
	if err := r.checkPlural(); err != nil {
		return err
	}
	table := string(r.Many)
	switch {
	case isKeyword(table):
		return fmt.Errorf("%q is a keyword of SQL: choose another name, such as app_%[1]s", table)
	case slices.ContainsFunc(reservedPrefixes, func(prefix string) bool { return strings.HasPrefix(table+"_", prefix) }):
		return fmt.Errorf("names that begin with %s are reserved: choose another, such as app_%s", strings.Join(reservedPrefixes, ", "), table)
	}
	return nil
}

// addFields adds fields to the resource, or to its lines, and returns them.
func (r *resource) addFields(typedFields []string, isAdded bool) ([]*field, error) {
	var fields []*field
	for _, typed := range typedFields {
		f, err := r.parseOwnField(typed)
		if err == nil {
			f.IsAdded = isAdded
			err = f.of.admit(f)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", typed, err)
		}
		fields = append(fields, f)
	}
	return fields, nil
}

// parseOwnField reads a field of the resource, or of its lines.
func (r *resource) parseOwnField(typed string) (*field, error) {
	slice, rest, isOfLine := cutLines(typed)
	f, err := parseField(rest)
	if err != nil {
		return nil, err
	}
	f.of, f.typed = r, typed
	if isOfLine {
		f.of, err = r.linesNamed(slice)
	}
	return f, err
}

// admit appends a field, unless the resource cannot have it.
func (r *resource) admit(f *field) error {
	if r.parent != nil {
		if err := r.checkLineField(f); err != nil {
			return err
		}
	}
	if err := r.checkField(f); err != nil {
		return err
	}
	r.Fields = append(r.Fields, f)
	return nil
}

func (r *resource) checkField(f *field) error {
	instead := fmt.Sprintf("choose another name, such as %s_%s", r.One, f.Name)
	switch {
	case r.Root().isRecorded:
	case isKeyword(string(f.Column())) && f.hasOwnColumn():
		return fmt.Errorf("%q is a keyword of SQL: %s", f.Name, instead)
	case slices.Contains(standardColumns, string(f.Name)) && (!r.IsTeam || f.Column() != "owner_id"):
		return fmt.Errorf("the command manages the columns %s itself: leave the field out, or %s", strings.Join(standardColumns, ", "), instead)
	case r.IsTeam && (f.Name == "team" || f.Name == "team_id"):
		return fmt.Errorf("with --team, the command manages the team of a row itself: leave the field out, or %s", instead)
	case r.tables.hasTeams() && f.Column() == "team_id":
		return fmt.Errorf("the column team_id is for rows that belong to a team: use --team in place of the field, or %s", instead)
	case f.hidesParameter():
		return fmt.Errorf("the field gets a filter, and each list already uses %q: %s", f.Name, instead)
	}
	for _, member := range f.members() {
		if slices.Contains(r.members(), member) {
			return fmt.Errorf("the struct %s would have %s twice: %s", r.RowType(), member, instead)
		}
	}
	return nil
}

// members returns the names that the struct has so far.
func (r *resource) members() []string {
	members := []string{"ID", "Validate"}
	for _, f := range r.Fields {
		members = append(members, f.members()...)
	}
	for _, lines := range r.Lines {
		members = append(members, lines.Slice.Exported())
	}
	return members
}

func (f *field) members() []string {
	return []string{f.Name.Exported(), cmp.Or(f.editName().Exported(), f.goName())}
}
