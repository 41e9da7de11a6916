// Command build writes the browser client as it is served to static/dist: the entry, which every page loads, the modules
// that the entry imports on demand, and a source map for each. Run it with "make generate" after each change of a module.
package main

import (
	"errors"
	"fmt"
	"log"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/evanw/esbuild/pkg/api"
)

const entry = "lockstep.js"

// copied are small modules without state of their own. Each file gets its own copy, so that it also works with an entry that is older than the module.
var copied = []string{"dom.js", "keys.js", "say.js"}

// forOlderEntries are modules that the entry does not import. Pages with the entry of an earlier release load them during a deploy.
var forOlderEntries = []string{"forms.js"}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: build FOLDER, where FOLDER contains the client's modules")
	}
	if err := run(os.Args[1]); err != nil {
		log.Fatal(err)
	}
}

// run builds the modules in a folder and replaces the contents of its subfolder dist.
func run(folder string) error {
	files, err := build(folder, forOlderEntries...)
	if err != nil {
		return err
	}
	dist := filepath.Join(folder, "dist")
	if err := os.RemoveAll(dist); err != nil {
		return err
	}
	if err := os.Mkdir(dist, 0o755); err != nil {
		return err
	}
	for name, body := range files {
		if err := os.WriteFile(filepath.Join(dist, name), body, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// build returns the files of the client by name: the entry, what it imports on demand, and further modules. The same modules always
// give the same bytes.
func build(folder string, further ...string) (map[string][]byte, error) {
	folder, err := filepath.Abs(folder)
	if err != nil {
		return nil, err
	}
	b := &builder{folder: folder, files: map[string][]byte{}, onDemand: map[string]bool{}, inEntry: map[string]bool{}}
	for _, name := range further {
		b.onDemand[name] = true
	}
	if err := b.bundle(entry); err != nil {
		return nil, err
	}
	for name := b.nextOnDemand(); name != ""; name = b.nextOnDemand() {
		if err := b.bundle(name); err != nil {
			return nil, err
		}
	}
	return b.files, b.checkExports()
}

type builder struct {
	folder   string
	files    map[string][]byte
	onDemand map[string]bool // modules that are imported with import()
	inEntry  map[string]bool // modules that the entry contains
}

// nextOnDemand returns a module that is imported on demand and has no file yet, or "". Each file can import further ones.
func (b *builder) nextOnDemand() string {
	for _, name := range slices.Sorted(maps.Keys(b.onDemand)) {
		if b.files[name] == nil {
			return name
		}
	}
	return ""
}

// bundle adds a minified file that contains a module and what it imports. A module that is loaded on demand does not get a
// second copy of a module in the entry: it imports the entry, which exports what such modules need. Therefore a module that the
// entry awaits at its top level must not import modules of the entry: each would wait for the other.
func (b *builder) bundle(name string) error {
	var mu sync.Mutex // esbuild resolves the imports of several modules at the same time
	resolve := func(args api.OnResolveArgs) (api.OnResolveResult, error) {
		mu.Lock()
		defer mu.Unlock()
		module := filepath.Base(args.Path)
		switch {
		case args.Kind == api.ResolveJSDynamicImport:
			b.onDemand[module] = true
			return api.OnResolveResult{Path: args.Path, External: true}, nil
		case args.Kind != api.ResolveJSImportStatement: // the file named in EntryPoints
		case slices.Contains(copied, module):
		case name == entry:
			b.inEntry[module] = true
		case module == entry || b.inEntry[module]:
			return api.OnResolveResult{Path: "./" + entry, External: true}, nil
		}
		return api.OnResolveResult{}, nil
	}
	result := api.Build(api.BuildOptions{
		AbsWorkingDir:     b.folder,
		EntryPoints:       []string{name},
		Outdir:            "dist",
		Bundle:            true,
		Format:            api.FormatESModule,
		Target:            api.ES2022,
		MinifyWhitespace:  true,
		MinifyIdentifiers: true,
		MinifySyntax:      true,
		LegalComments:     api.LegalCommentsNone,
		Sourcemap:         api.SourceMapExternal, // static.Handler names it in a header
		Plugins: []api.Plugin{{Name: "modules", Setup: func(p api.PluginBuild) {
			p.OnResolve(api.OnResolveOptions{Filter: `^\./`}, resolve)
		}}},
	})
	var errs []error
	for _, message := range result.Errors {
		errs = append(errs, fmt.Errorf("bundle %s: %s", name, message.Text))
	}
	for _, file := range result.OutputFiles {
		b.files[filepath.Base(file.Path)] = file.Contents
	}
	return errors.Join(errs...)
}

var (
	exports = regexp.MustCompile(`export\{([^}]*)\};?\s*$`)
	imports = regexp.MustCompile(`import\{([^}]*)\}from"\./` + regexp.QuoteMeta(entry) + `"`)
)

// checkExports returns an error if a module on demand imports something that the entry does not export. Browsers would refuse
// to load such a module.
func (b *builder) checkExports() error {
	exported := map[string]bool{}
	if found := exports.FindSubmatch(b.files[entry]); found != nil {
		for item := range strings.SplitSeq(string(found[1]), ",") { // "a as name" or "name"
			exported[item[strings.LastIndex(item, " ")+1:]] = true
		}
	}
	var errs []error
	for _, module := range slices.Sorted(maps.Keys(b.onDemand)) {
		for _, found := range imports.FindAllSubmatch(b.files[module], -1) {
			for item := range strings.SplitSeq(string(found[1]), ",") { // "name as a" or "name"
				if name, _, _ := strings.Cut(item, " "); !exported[name] {
					errs = append(errs, fmt.Errorf("%s uses %s of a module in %s: add it to the exports there", module, name, entry))
				}
			}
		}
	}
	return errors.Join(errs...)
}
