package generate

// With --actor and --for, the command writes a feature that gives each row of a resource an actor with a workflow. It changes no file of
// the resource.

import (
	"cmp"
	"fmt"
	"go/ast"
	"maps"
	"slices"
	"strconv"
	"strings"
)

const workflowByHand = `Lockstep's docs/guide/row-workflows.md shows how to write the workflow by hand`

// namesInWorkflows are those that the files of a workflow have in scope where they name a feature.
var namesInWorkflows = slices.Concat(namesInTests, strings.Fields("context sql time synctest actors table form id"))

// workflow is the data of the templates for the workflow of a resource's rows.
type workflow struct {
	goPackage
	Name      name
	Of        *resource
	Condition *condition // nil if each row gets a run
}

// condition is an argument such as status=unpaid.
type condition struct {
	field        *field
	value, other string // other does not meet it
}

func planWorkflow(app *application, request request) (addition, error) {
	r, err := app.resourceOfWorkflow(request.resource)
	if err != nil {
		return addition{}, fmt.Errorf("--for %s: %w", request.resource, err)
	}
	w := workflow{goPackage: app.packageFor(request.name), Name: request.name, Of: r}
	for _, typed := range request.fields {
		if w.Condition, err = r.parseCondition(typed); err != nil {
			return addition{}, fmt.Errorf("%s: %w", typed, err)
		}
	}
	files, err := w.render(w, "workflow", "workflow")
	notes := []string{
		fmt.Sprintf("The workflow runs for %s. That includes the rows that are stored already.", w.Rows()),
		fmt.Sprintf("All who may read one of the %s see its section %q.", r.Many.Words(), w.Name.Label()),
	}
	return addition{files: files, feature: w.goPackage, path: r.wayTo(r.Path(), r.Many) + ", and then a row", notes: notes}, err
}

// resourceOfWorkflow returns a resource of the application whose rows have a page.
func (app *application) resourceOfWorkflow(many name) (*resource, error) {
	definition, err := app.definitionOfWorkflow(many)
	if err != nil {
		return nil, err
	}
	m, err := app.readTables(app.hasTeams())
	if err != nil {
		return nil, err
	}
	if err := app.checkRecord(definition, m.tables); err != nil {
		return nil, err
	}
	r := app.resourceFor(definition, m.tables)
	r.isRecorded = true
	if err := r.define(app, definition); err != nil {
		return nil, fmt.Errorf("correct %s: %w", definitionFile(many), err)
	}
	for _, f := range r.Enums() {
		if values := app.textsOf(r.folder(), f.Variable()); len(values) > 1 { // the owner changes them without the record
			f.Values = values
		}
	}
	return r, nil
}

// definitionOfWorkflow returns the record of a resource, or says why its rows cannot get a workflow.
func (app *application) definitionOfWorkflow(many name) (request, error) {
	folder := app.packageFor(many).folder()
	definition, isRecorded := app.records[many]
	isDeclared, declaring := isDeclaredIn(app.folder, folder), app.identifiers[identifier{folder, "Resource"}]
	switch {
	case len(app.filesIn(folder)) == 0:
		return request{}, app.errorOfUnknown(many)
	case !isDeclared && isRecorded:
		return request{}, fmt.Errorf("%s has no resource.New, so its pages show no sections: convert it first. %s\n  %s", folder, howToConvert, definition.command())
	case !isDeclared:
		return request{}, fmt.Errorf("%s has no resource.New, so the command knows neither its rows nor its pages. %s", folder, workflowByHand)
	case !isRecorded:
		return request{}, fmt.Errorf("there is no %s, so the command does not know the fields. %s", definitionFile(many), workflowByHand)
	case definition.table != "":
		return request{}, fmt.Errorf("other programs write the table %s, and a workflow would not follow their changes at once. %s", definition.table, workflowByHand)
	case declaring == "" || app.identifiers[identifier{folder, "Row"}] == "":
		return request{}, fmt.Errorf("the new code needs the variable Resource and the struct Row in %s: give them these names again", folder)
	case app.claims[rowPage(many)] == "":
		return request{}, fmt.Errorf("its rows have no page for the section of a workflow. Add this line to With in %s:\n\tresource.RowPage,",
			cmp.Or(app.identifiers[identifier{folder, "Feature"}], declaring))
	}
	return definition, nil
}

func (app *application) errorOfUnknown(many name) error {
	var known []string
	for _, recorded := range slices.Sorted(maps.Keys(app.records)) {
		if len(app.filesIn(app.packageFor(recorded).folder())) > 0 {
			known = append(known, string(recorded))
		}
	}
	if meant := closest(string(many.plural()), known); meant != "" {
		return fmt.Errorf("there is no such resource: write --for %s", meant)
	}
	return fmt.Errorf("there is no such resource: generate it first, with --page%s", textIf(known != nil, "; the resources are "+strings.Join(known, ", ")))
}

// textsOf returns the texts in the value of a variable that a folder declares.
func (app *application) textsOf(folder, variable string) (texts []string) {
	for _, s := range app.sources {
		if s.name != app.identifiers[identifier{folder, variable}] {
			continue
		}
		for node := range ast.Preorder(s.syntax) {
			spec, ok := node.(*ast.ValueSpec)
			if !ok || spec.Names[0].Name != variable || len(spec.Values) != 1 {
				continue
			}
			if list, ok := spec.Values[0].(*ast.CompositeLit); ok {
				texts = each(list.Elts, func(item ast.Expr) string { return firstText([]ast.Expr{item}) })
			}
		}
	}
	if slices.Contains(texts, "") { // an item is a constant
		return nil
	}
	return texts
}

// parseCondition reads FIELD=VALUE, for an enum or a bool.
func (r *resource) parseCondition(typed string) (*condition, error) {
	typedName, value, hasValue := strings.Cut(typed, "=")
	if !hasValue {
		return nil, fmt.Errorf("write the condition as FIELD=VALUE; %s", r.possibleConditions())
	}
	fieldName, err := parseName(typedName)
	if err != nil {
		return nil, fmt.Errorf("write the condition as FIELD=VALUE, and any other in the code; %s", r.possibleConditions())
	}
	i := slices.IndexFunc(r.Fields, func(f *field) bool { return f.Name == fieldName })
	if i < 0 {
		return nil, fmt.Errorf("there is no field %s; %s", fieldName, r.possibleConditions())
	}
	f := r.Fields[i]
	values := f.conditionValues()
	switch {
	case values == nil:
		return nil, fmt.Errorf("a condition needs an enum or a bool, and %s has the type %s: leave it out, and write your own in table.RunWhile", f.Name, f.kind.name)
	case !slices.Contains(values, value):
		return nil, fmt.Errorf("%s has no value %q; its values are %s", f.Name, value, strings.Join(values, ", "))
	case value == values[0]:
		return &condition{f, value, values[1]}, nil
	}
	return &condition{f, value, values[0]}, nil
}

// conditionValues returns nil if the command writes no condition for the field.
func (f *field) conditionValues() []string {
	if f.kind.name == "bool" {
		return []string{"true", "false"}
	}
	return f.Values
}

func (r *resource) possibleConditions() string {
	fields := r.fieldsWhere(func(f *field) bool { return f.conditionValues() != nil })
	if len(fields) == 0 {
		return fmt.Sprintf("it needs an enum or a bool, and the %s have none", r.Many.Words())
	}
	return "the fields for it are " + strings.Join(each(fields, func(f *field) string { return string(f.Name) }), ", ")
}

// Rows says which rows get a run, such as: each invoice while its field status is unpaid.
func (w workflow) Rows() string {
	if c := w.Condition; c != nil {
		return fmt.Sprintf("each %s while its field %s is %s", w.Of.One.Words(), c.field.Name, c.value)
	}
	return "each " + w.Of.One.Words()
}

// ScopeType returns the type of the resource's scope.
func (w workflow) ScopeType() string { return cmp.Or(textIf(w.Of.IsTeam, "site.TeamID"), "string") }

// Own returns the name under which the test knows the new package.
func (w workflow) Own() string { return w.nameAmong(namesInWorkflows) }

// ImportOwn returns the line that imports the new package under that name.
func (w workflow) ImportOwn() string { return w.importAs(w.Own()) }

// Other returns the name under which the new files know the package of the resource.
func (w workflow) Other() string {
	return w.Of.nameAmong(slices.Concat(namesInWorkflows, []string{w.Own(), "section", "update"}))
}

// ImportOther returns the line that imports the package of the resource under that name.
func (w workflow) ImportOther() string { return w.Of.importAs(w.Other()) }

// Entries returns the resource with the fields to which the test gives samples. The condition has the value of the remaining one.
func (w workflow) Entries() *resource {
	r := *w.Of
	r.Fields = r.fieldsWhere(func(f *field) bool { return w.Condition == nil || f != w.Condition.field })
	return &r
}

// Code returns the condition in Go.
func (c condition) Code() string {
	column, not := "row."+c.field.goName(), textIf(c.value == "false", "!")
	switch {
	case c.field.Values != nil:
		return column + " == " + strconv.Quote(c.value)
	case c.field.isPointer():
		return column + " != nil && " + not + "*" + column
	}
	return not + column
}

// Meeting returns the arguments of Form.Fill that make a row meet the condition.
func (c condition) Meeting() string { return c.entry(c.value) }

// Leaving returns those that make a row leave it.
func (c condition) Leaving() string { return c.entry(c.other) }

func (c condition) entry(value string) string {
	column := strconv.Quote(string(c.field.Column()))
	if isCheckbox := c.field.Values == nil && !c.field.IsOptional; isCheckbox {
		return column + textIf(value == "true", `, "on"`)
	}
	return column + ", " + strconv.Quote(value)
}
