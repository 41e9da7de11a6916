package update

import (
	"bytes"
	"embed"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/gosource"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// The code of a flat application calls the starter by names that package site now exports with a capital. Two files keep the old names,
// one for the program and one for its tests. They depend on what the developer has declared, so they are not merged: each update that
// changes the application writes them again, until the developer deletes them.

const (
	oldNamesFile     = siteFolder + "oldnames.go"
	oldTestNamesFile = siteFolder + "oldnames_test.go"
)

// oldNames has those two files with all names. An application with teams also gets the declarations in the files that begin with "team".
//
//go:embed oldnames
var oldNames embed.FS

// plainAlias matches a declaration whose two names can change places.
var plainAlias = regexp.MustCompile(`^(var|type) (\w+) = (\w+)$`)

// planOldNames returns the changes of the two files.
func (pl planner) planOldNames(isMoving bool) ([]change, error) {
	names := slices.DeleteFunc([]string{oldNamesFile, oldTestNamesFile}, func(name string) bool { return !isMoving && !pl.app.has(name) })
	if len(names) == 0 {
		return nil, nil
	}
	declared, ofStarter := pl.declaredInSite()
	var changes []change
	for _, name := range names {
		if isTest(name) && !declared["site"] { // the developer has deleted the starter's tests
			continue
		}
		code, err := pl.allOldNames(name)
		if err == nil {
			code, err = withoutUnfit(code, declared, ofStarter)
		}
		if err == nil {
			code, err = withoutUnusedImports(code)
		}
		if err != nil {
			return nil, err
		}
		c := change{source: name, name: name}
		if own, err := pl.app.read(name); err != nil {
			changes = append(changes, c.write(created, code))
		} else if !bytes.Equal(starter.WithUnixLines(own), code) {
			changes = append(changes, c.write(updated, starter.WithLineEndsOf(own, code)))
		}
	}
	return changes, nil
}

// allOldNames returns one of the files before withoutUnfit.
func (pl planner) allOldNames(name string) ([]byte, error) {
	base := strings.TrimPrefix(name, siteFolder) + ".txt"
	code, err := oldNames.ReadFile("oldnames/" + base)
	if err != nil {
		return nil, err
	}
	if pl.next[siteFolder+"team.go"] != nil && pl.app.has(siteFolder+"team.go") {
		ofTeams, err := oldNames.ReadFile("oldnames/team_" + base)
		if err != nil {
			return nil, err
		}
		code = slices.Concat(code, []byte("\n"), ofTeams)
	}
	code = bytes.ReplaceAll(starter.WithUnixLines(code), []byte(starter.Module), []byte(pl.app.goMod.Module.Mod.Path))
	if isTest(name) {
		return code, nil
	}
	return pl.withOwnFields(code), nil
}

// withOwnFields gives the old type feature the fields that the developer has added to Feature, and their imports.
func (pl planner) withOwnFields(code []byte) []byte {
	const source = siteFolder + "feature.go"
	own, _ := pl.app.read(source) // without it, there are no such fields
	_, known := fieldsOfFeature(pl.old[source])
	imports, fields := fieldsOfFeature(own)
	var declarations, copies string
	for _, f := range fields {
		if !slices.ContainsFunc(known, func(other field) bool { return strings.EqualFold(other.name, f.name) }) {
			declarations += "\t" + f.name + " " + f.typ + "\n"
			copies += "\t\t" + f.name + ": f." + f.name + ",\n"
		}
	}
	imports = slices.DeleteFunc(imports, func(line string) bool { return bytes.Contains(code, []byte(line)) })
	return []byte(strings.NewReplacer(
		"import (\n", "import (\n"+strings.Join(imports, ""),
		"\t// own fields\n", declarations,
		"\t\t// own values\n", copies,
	).Replace(string(code)))
}

type field struct{ name, typ string }

// fieldsOfFeature returns the lines of a file's imports, and the named fields of its type Feature.
func fieldsOfFeature(code []byte) (imports []string, fields []field) {
	parsed, _ := parser.ParseFile(token.NewFileSet(), "", append([]byte{}, code...), parser.SkipObjectResolution) // the build reports a mistake
	textOf := func(node ast.Node) string { return string(code[offset(node.Pos()):offset(node.End())]) }
	for _, imported := range parsed.Imports {
		imports = append(imports, "\t"+textOf(imported)+"\n")
	}
	for node := range ast.Preorder(parsed) {
		spec, isType := node.(*ast.TypeSpec)
		if !isType || spec.Name.Name != "Feature" {
			continue
		}
		if structure, ok := spec.Type.(*ast.StructType); ok {
			for _, f := range structure.Fields.List {
				for _, name := range f.Names {
					fields = append(fields, field{name.Name, textOf(f.Type)})
				}
			}
		}
	}
	return imports, fields
}

// withoutUnfit removes the declarations of names that the package has, and those that use a name of the starter which it lacks. If the
// developer has taken a function out of the starter's file, it has kept its old name, and the new one becomes the alias.
func withoutUnfit(code []byte, declared, ofStarter map[string]bool) ([]byte, error) {
	parsed, err := parser.ParseFile(token.NewFileSet(), "", code, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	isLacking := func(name string) bool { return ofStarter[name] && !declared[name] }
	for _, declaration := range slices.Backward(parsed.Decls[1:]) { // the first has the imports
		start, end := offset(declaration.Pos()), offset(declaration.End())
		isTaken := slices.ContainsFunc(gosource.Declared(declaration), func(name string) bool { return declared[name] })
		text := string(code[start:end])
		alias := plainAlias.FindStringSubmatch(text)
		switch {
		case alias != nil && isTaken && isLacking(alias[3]):
			text = alias[1] + " " + alias[3] + " = " + alias[2] + "\n"
		case isTaken, slices.ContainsFunc(word.FindAllString(text, -1), func(w string) bool { return isLacking(w) || isLacking("App."+w) }):
			text = ""
		default:
			text += "\n"
		}
		code = slices.Concat(code[:start], []byte(text), code[end+1:])
	}
	return code, nil
}

func withoutUnusedImports(code []byte) ([]byte, error) {
	parsed, err := parser.ParseFile(token.NewFileSet(), "", code, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, imported := range slices.Backward(parsed.Imports) {
		name := starter.NameOf(strings.Trim(imported.Path.Value, `"`))
		if imported.Name != nil {
			name = imported.Name.Name
		}
		if !regexp.MustCompile(`\b` + regexp.QuoteMeta(name) + `\.[A-Z]`).Match(code) {
			code = slices.Concat(code[:offset(imported.Pos())-len("\t")], code[offset(imported.End())+len("\n"):])
		}
	}
	return formatted(code), nil
}
