package generate

import (
	"fmt"
	"maps"
	"slices"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/catalog"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/merge"
)

// Repair is a resource that today's generator renders otherwise than its record has it.
type Repair struct {
	Folder         string // of its code
	Old, Own, Next merge.Files
	Record         map[string][]byte // the files of the record that change, by their paths; nil for one that goes
	Problem        error             // why the resource cannot get its repairs; only Folder is set then
}

// Repairs returns what "lockstep update" merges into the resources of the application in a folder. It changes nothing.
func Repairs(folder string) ([]Repair, error) {
	if definitions, err := readDefinitions(folder); err != nil || len(definitions) == 0 {
		return nil, err
	}
	app, err := readApplication(folder)
	if err != nil {
		return nil, err
	}
	m, err := app.readTables(app.hasTeams())
	if err != nil {
		return nil, err
	}
	var repairs []Repair
	for _, resource := range slices.Sorted(maps.Keys(app.records)) {
		repair, err := app.planRepair(app.records[resource], m.tables)
		if err != nil {
			repair = Repair{Folder: app.packageFor(resource).folder(), Problem: err}
		}
		if repair.Folder != "" {
			repairs = append(repairs, repair)
		}
	}
	return repairs, nil
}

// planRepair returns the zero Repair if a resource is up to date.
func (app *application) planRepair(definition request, tables schema) (Repair, error) {
	folder := app.packageFor(definition.name).folder()
	own := app.filesIn(folder)
	if len(own) == 0 {
		return Repair{}, fmt.Errorf("you have deleted or moved it: move it back, or delete %s too", recordFolder(definition.name))
	}
	if definition.table == "" {
		if err := app.checkRecord(definition, tables); err != nil {
			return Repair{}, err
		}
	}
	steps, err := app.readSteps(definition.name)
	if err != nil {
		return Repair{}, err
	}
	r, today, err := app.renderAgain(definition, tables, steps[0].catalog)
	if err != nil {
		return Repair{}, fmt.Errorf("%s needs a correction: %w", definitionFile(definition.name), err)
	}
	sortSteps(steps, r.definition())
	repair := Repair{Folder: folder, Old: filesAfter(steps, r.Package), Own: own, Next: sourcesOf(today)}
	repeated, err := app.repeat(steps, tables)
	if err != nil { // an earlier definition names a table that is gone, so the record begins again
		record, err := app.replaceRenderings(r, today)
		return repair.with(record), err
	}
	next := filesAfter(repeated, r.Package)
	if maps.EqualFunc(repair.Old, next, func(a, b []byte) bool { return merge.Equal(string(a), string(b)) }) {
		return Repair{}, nil
	}
	// The owner has made the corrections of the definition in the code too. So the old files get them, and then differ from today's
	// only by the generator's changes.
	for name, old := range repair.Old {
		repair.Old[name] = []byte(merge.PreferRemoval(string(next[name]), string(old), string(repair.Next[name])))
	}
	var record []file
	for _, s := range repeated {
		archive, err := s.file()
		if err != nil {
			return Repair{}, err
		}
		record = append(record, archive)
	}
	return repair.with(record), nil
}

func (r Repair) with(record []file) Repair {
	r.Record = map[string][]byte{}
	for _, f := range record {
		r.Record[f.name] = f.content
	}
	return r
}

// repeat returns the steps as today's generator would have made them. They stay apart, so that two branches which update to one release
// write the same archives, whichever fields they have added.
func (app *application) repeat(steps []step, tables schema) ([]step, error) {
	repeated := slices.Clone(steps)
	known := map[string]merge.Files{"": nil} // by definition
	for i := range repeated {
		for _, r := range []*rendering{&repeated[i].before, &repeated[i].after} {
			if _, isKnown := known[string(r.definition)]; !isKnown {
				definition, err := parseDefinition(r.definition)
				if err != nil {
					return nil, err
				}
				_, files, err := app.renderAgain(definition, tables, repeated[i].catalog)
				if err != nil {
					return nil, err
				}
				known[string(r.definition)] = sourcesOf(files)
			}
			r.files = known[string(r.definition)]
		}
	}
	return repeated, nil
}

// renderAgain returns a resource that the application has, and its files as the generator writes them today. With --table, it needs the
// catalog of the record, so that no database has to run, and a column that the table has got since then stays hidden.
func (app *application) renderAgain(definition request, tables schema, savedCatalog []byte) (*resource, []file, error) {
	r := app.resourceFor(definition, maps.Clone(tables))
	r.isRecorded = true
	var err error
	if definition.table == "" {
		err = r.define(app, definition)
	} else if db, loadErr := catalog.Load(savedCatalog); loadErr != nil {
		err = fmt.Errorf("the first command had no --table: %w", loadErr)
	} else {
		err = r.defineExisting(app, definition, db)
	}
	if err != nil {
		return nil, nil, err
	}
	files, err := r.files()
	return r, files, err
}
