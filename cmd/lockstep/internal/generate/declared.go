package generate

// Package resource makes the names and routes of a feature from its call of resource.New. This file reads those calls.

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
)

const howToConvert = `Lockstep's docs/reference/update.md has the steps, under "Convert a feature". They need this command:`

// declaration is a call of resource.New.
type declaration struct {
	access
	one, many name
	call      *ast.CallExpr
}

func declarationsIn(syntax *ast.File) (all []declaration) {
	for node := range ast.Preorder(syntax) {
		if call, ok := node.(*ast.CallExpr); ok && strings.HasPrefix(types.ExprString(call.Fun), "resource.New[") && len(call.Args) == 2 {
			d := declaration{one: name(textIn(call, "resource.Def", "Singular")), call: call}
			d.many, d.IsTeam = name(cmp.Or(textIn(call, "resource.Def", "Plural"), tableOf(call))), types.ExprString(call.Args[0]) == teamScope.area
			if d.one != "" && d.many != "" {
				all = append(all, d)
			}
		}
	}
	return all
}

func (d declaration) listRoute() string { return d.Route("/" + d.many.Dashed()) }

// claims returns those names of the resource that another one, or an actor, can meet.
func (d declaration) claims() []claim {
	queries := append([]name{d.many, d.one, d.many + "_filter_choices"}, choicesIn(d.call, d.one+"_")...)
	forms := []name{"add_" + d.one, "edit_" + d.one, "delete_" + d.many}
	if valueIn(d.call, "table.Def", "History") != nil {
		queries, forms = append(queries, d.one+"_history", "deleted_"+d.many), append(forms, "restore_"+d.many)
	}
	claimed := func(registrar string) func(name) claim {
		return func(n name) claim { return claim(registrars[registrar] + " " + strconv.Quote(string(n))) }
	}
	return slices.Concat([]claim{pageRoute(d.listRoute())}, each(queries, claimed("livequery.New")), each(forms, claimed("views.DefineForm")))
}

// choicesIn returns the names of the live queries for the references and tags of the first table.Def in a node, and of its lines.
func choicesIn(node ast.Node, prefix name) (queries []name) {
	keysOf := func(field string) (keys []string, values map[string]ast.Expr) {
		values = pairsOf(valueIn(node, "table.Def", field))
		return slices.Sorted(maps.Keys(values)), values
	}
	references, _ := keysOf("References")
	for _, key := range references {
		queries = append(queries, prefix+name(strings.TrimSuffix(strings.Trim(key, `"`), "_id"))+"_choices")
	}
	keys, tags := keysOf("Tags")
	for _, key := range keys {
		queries = append(queries, prefix+name(firstText([]ast.Expr{pairsOf(tags[key])["Labels"]}))+"_choices")
	}
	keys, lines := keysOf("Lines")
	for _, key := range keys {
		queries = append(queries, choicesIn(lines[key], prefix+name(strings.Trim(key, `"`))+"_")...)
	}
	return queries
}

// learnRowPages adds the claims of resource.RowPage, which can stand in any file of its feature.
func (app *application) learnRowPages() {
	hasPage := map[string]bool{} // by folder
	for _, s := range app.sources {
		for node := range ast.Preorder(s.syntax) {
			if selector, ok := node.(*ast.SelectorExpr); ok && selector.Sel.Name == "RowPage" && types.ExprString(selector.X) == "resource" {
				hasPage[path.Dir(s.name)] = hasPage[path.Dir(s.name)] || !s.isTest()
			}
		}
	}
	for _, s := range app.sources {
		if !hasPage[path.Dir(s.name)] || s.isTest() {
			continue
		}
		for _, d := range declarationsIn(s.syntax) {
			app.claims[rowPage(d.many)], app.claims[pageRoute(fmt.Sprintf("%s/{%s_id}", d.listRoute(), d.one))] = s.name, s.name
		}
	}
}

// isDeclaredIn reports whether a folder of an application calls resource.New. It parses nothing, so it also works during a merge.
func isDeclaredIn(application, folder string) bool {
	files := os.DirFS(application)
	names, _ := fs.Glob(files, folder+"/*.go") // the pattern is valid
	return slices.ContainsFunc(names, func(name string) bool {
		content, _ := fs.ReadFile(files, name) // a file that cannot be read declares nothing
		return bytes.Contains(content, []byte("resource.New["))
	})
}

// Undeclared returns a paragraph about the generated resources of the application in a folder that have routes and pages of their own. It
// returns "" if there are none.
func Undeclared(application string) string {
	definitions, err := readDefinitions(application)
	if err != nil {
		return fmt.Sprintf("\nThe generator cannot read its records: %v\n", err)
	}
	var list strings.Builder
	for _, resource := range slices.Sorted(maps.Keys(definitions)) {
		folder := packageNamed("", resource).folder()
		if _, err := fs.Stat(os.DirFS(application), folder); err == nil && !isDeclaredIn(application, folder) {
			fmt.Fprintf(&list, "  %s: %s\n", folder, definitions[resource].command())
		}
	}
	return textIf(list.Len() > 0, "\nThe features below have no resource.New. They keep working, but their routes and pages get no repairs, "+
		"and no fields from --add.\nIf their TestExportIsImported fails, delete the comparison of the two exports at its end.\nYou can convert each when you like. "+howToConvert+"\n"+list.String())
}

// command returns the one that generates the resource of a record again.
func (r request) command() string {
	flags := []string{
		textIf(r.IsTeam, "--team"), textIf(r.IsShared, "--shared"), textIf(r.IsAdmin, "--admin"),
		textIf(r.hasPage && !r.hasHistory, "--page"), textIf(r.hasHistory, "--history"), textIf(r.table != "", "--table "+forShell(r.table)),
		textIf(r.singular != "" && r.singular != r.name.singular(), "--singular "+string(r.singular)),
	}
	under := each(r.under, func(reference name) string { return "--under " + string(reference) })
	words := slices.Concat([]string{"go tool lockstep generate"}, flags, under, []string{string(r.name)}, each(slices.Concat(r.fields, r.added), forShell))
	return strings.Join(slices.DeleteFunc(words, func(word string) bool { return word == "" }), " ")
}
