// Exportcheck fails if a package has gained an export that is only for the runtime. The script .ci/compat runs it on package actors:
//
//	go run ./internal/exportcheck RELEASED_FOLDER CURRENT_FOLDER
//
// A name is for the runtime if its comment says so, or that of its group of declarations. So are all methods of such a type. The names
// that the release exports are allowed, whatever their comments say. So are new fields of structs.
package main

import (
	"fmt"
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"log"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const advice = `An export can never be removed. Move each name to a package below internal, as with internal/jobactor, or make it a field of an
existing type. If applications need the name, let its comment say what they use it for, and put it on a type that they use.`

// runtimeOnly matches the ways in which a comment says that applications have no use for a name.
var runtimeOnly = regexp.MustCompile(`(?i)\b(` + strings.Join([]string{
	`(for|only by) (the|a|an|package) (runtime|engine)([ ,:;)]|\.? *$|\. )`, // but not "the runtime's" or "a runtime.Config"
	`only (the|package) (runtime|engine) (calls|needs|uses)`,
	`applications (do not|never) (call|need|use) (it|them)\b`,
	`not for applications`,
	`for internal use`,
}, "|") + `)`)

// exports has the exported names of a package, with methods as "Type.Method". A value is true if the name is for the runtime.
type exports map[string]bool

func main() {
	log.SetFlags(0)
	if len(os.Args) != 3 {
		log.Fatal("usage: exportcheck RELEASED_FOLDER CURRENT_FOLDER")
	}
	added, err := addedForRuntime(os.Args[1], os.Args[2])
	if err != nil {
		log.Fatal(err)
	}
	if len(added) > 0 {
		log.Fatalf("These new exports of %s are for the runtime:\n\t%s\n%s", os.Args[2], strings.Join(added, "\n\t"), advice)
	}
}

// addedForRuntime returns the names that are for the runtime and that the release lacks, sorted.
func addedForRuntime(releasedFolder, currentFolder string) (added []string, err error) {
	released, err := readExports(releasedFolder)
	if err != nil {
		return nil, err
	}
	current, err := readExports(currentFolder)
	if err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(current)) {
		if _, isReleased := released[name]; current[name] && !isReleased {
			added = append(added, name)
		}
	}
	return added, nil
}

func readExports(folder string) (exports, error) {
	pkg, err := readPackage(folder)
	if err != nil {
		return nil, fmt.Errorf("read the exports of %s: %w", folder, err)
	}
	e := exports{}
	values, funcs := slices.Concat(pkg.Consts, pkg.Vars), pkg.Funcs
	for _, typ := range pkg.Types {
		values, funcs = slices.Concat(values, typ.Consts, typ.Vars), slices.Concat(funcs, typ.Funcs)
		e.addType(typ)
	}
	for _, f := range funcs {
		e.add(f.Name, f.Doc)
	}
	for _, group := range values {
		for _, spec := range group.Decl.Specs {
			value := spec.(*ast.ValueSpec)
			for _, name := range value.Names {
				e.add(name.Name, group.Doc, value.Doc.Text(), value.Comment.Text())
			}
		}
	}
	return e, nil
}

// addType adds a type and its methods.
func (e exports) addType(typ *doc.Type) {
	spec := typ.Decl.Specs[0].(*ast.TypeSpec)
	comment := typ.Decl.Doc.Text() + spec.Doc.Text() + spec.Comment.Text()
	e.add(typ.Name, comment)
	for _, method := range typ.Methods {
		e.add(typ.Name+"."+method.Name, comment, method.Doc)
	}
	if iface, ok := spec.Type.(*ast.InterfaceType); ok {
		for _, method := range iface.Methods.List {
			for _, name := range method.Names {
				e.add(typ.Name+"."+name.Name, comment, method.Doc.Text(), method.Comment.Text())
			}
		}
	}
}

// add adds a name if it is exported. Line breaks in its comments count as spaces.
func (e exports) add(name string, comments ...string) {
	if token.IsExported(name) {
		words := strings.Fields(strings.Join(comments, " "))
		e[name] = runtimeOnly.MatchString(strings.Join(words, " "))
	}
}

// readPackage returns the declarations that "go doc" shows for a folder.
func readPackage(folder string) (*doc.Package, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	fset := token.NewFileSet()
	var files []*ast.File
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) != ".go" {
			continue
		}
		file, err := parser.ParseFile(fset, filepath.Join(folder, entry.Name()), nil, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	return doc.NewFromFiles(fset, files, folder, doc.PreserveAST)
}
