package static_test

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// clientParts are the folders of src. A module may import from its own part and from those before it.
var clientParts = []string{"page", "fields", "connection", "updates", "forms", "submits", "visits", "interactions"}

// clientModules returns the sources of the client by their path below src, without tests.
func clientModules(t *testing.T) map[string]string {
	t.Helper()
	modules := map[string]string{}
	src := os.DirFS("src")
	err := fs.WalkDir(src, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".js" || strings.HasSuffix(name, ".test.js") {
			return err
		}
		source, err := fs.ReadFile(src, name)
		modules[name] = string(source)
		return err
	})
	if err != nil || len(modules) == 0 {
		t.Fatalf("src has %d modules: %v", len(modules), err)
	}
	return modules
}

// relativeImport matches `from "./a.js"`, `import "./a.js"` and `import("./a.js")`, in code and in JSDoc types.
var relativeImport = regexp.MustCompile(`\b(?:from|import)[\s*(]*["'](\.\.?/[^"']+)["']`)

// clientImports returns the paths of the modules that each module imports.
func clientImports(t *testing.T) map[string][]string {
	t.Helper()
	imports := map[string][]string{}
	for name, source := range clientModules(t) {
		var imported []string
		for _, match := range relativeImport.FindAllStringSubmatch(source, -1) {
			imported = append(imported, path.Join(path.Dir(name), match[1]))
		}
		slices.Sort(imported)
		imports[name] = slices.Compact(imported)
	}
	return imports
}

// partIndex returns the position of a module's part in clientParts, or -1 if it has none. The entry follows all parts.
func partIndex(module string) int {
	if module == "lockstep.js" {
		return len(clientParts)
	}
	part, _, _ := strings.Cut(module, "/")
	return slices.Index(clientParts, part)
}

func TestClientPartsImportOnlyEarlierParts(t *testing.T) {
	imports := clientImports(t)
	for _, module := range slices.Sorted(maps.Keys(imports)) {
		if partIndex(module) < 0 {
			t.Errorf("%s belongs to none of the parts %q", module, clientParts)
			continue
		}
		for _, imported := range imports[module] {
			if _, ok := imports[imported]; !ok {
				t.Errorf("%s imports %s, which is not a module of the client", module, imported)
			} else if partIndex(imported) > partIndex(module) {
				t.Errorf("%s imports %s, which belongs to a later part", module, imported)
			}
		}
	}
}

func TestClientModulesHaveNoImportCycle(t *testing.T) {
	imports := clientImports(t)
	checked := map[string]bool{}
	var visit func(importers []string, module string)
	visit = func(importers []string, module string) {
		if i := slices.Index(importers, module); i >= 0 {
			t.Errorf("import cycle: %s → %s", strings.Join(importers[i:], " → "), module)
			return
		}
		if checked[module] {
			return
		}
		checked[module] = true
		for _, imported := range imports[module] {
			visit(append(importers, module), imported)
		}
	}
	for _, module := range slices.Sorted(maps.Keys(imports)) {
		visit(nil, module)
	}
}

func TestEachClientPartSaysWhatItOwns(t *testing.T) {
	modules := clientModules(t)
	for _, part := range clientParts {
		if index := part + "/index.js"; !strings.HasPrefix(modules[index], "// ") {
			t.Errorf("%s must exist, and begin with a comment that says what the part owns", index)
		}
	}
}

// A page can get reload.js from the server of another build, whose other modules it must not need.
func TestReloadModuleImportsNothing(t *testing.T) {
	if imported, ok := clientImports(t)["connection/reload.js"]; !ok || len(imported) > 0 {
		t.Errorf("connection/reload.js must exist and import nothing; it imports %q", imported)
	}
}

func TestOnlyOneClientModuleKnowsTheNamesOfMiddleware(t *testing.T) {
	for module, source := range clientModules(t) {
		if module != "page/middleware.js" && (strings.Contains(source, "srf") || strings.Contains(source, "captcha")) {
			t.Errorf("%s has its own pattern for the inputs of middleware: use page/middleware.js", module)
		}
	}
}
