// Command build writes the browser client as it is served to static/dist: lockstep.js, which has all modules of static/src,
// reload.js, and a source map for each. Run it with "make generate" after each change of a module.
package main

import (
	"errors"
	"log"
	"os"
	"path/filepath"

	"github.com/evanw/esbuild/pkg/api"
)

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: build SOURCES DIST")
	}
	if err := run(os.Args[1], os.Args[2]); err != nil {
		log.Fatal(err)
	}
}

// run builds the modules in one folder and replaces the contents of another.
func run(sources, dist string) error {
	files, err := build(sources)
	if err != nil {
		return err
	}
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

// build returns the files of the client by name. The same modules always give the same bytes.
func build(sources string) (map[string][]byte, error) {
	sources, err := filepath.Abs(sources)
	if err != nil {
		return nil, err
	}
	result := api.Build(api.BuildOptions{
		AbsWorkingDir:     sources,
		EntryPoints:       []string{"lockstep.js", "connection/reload.js"},
		EntryNames:        "[name]",
		External:          []string{"./reload.js"}, // a page gets it from the server of another version
		Outdir:            "../dist",
		Bundle:            true,
		Format:            api.FormatESModule,
		Target:            api.ES2022,
		MinifyWhitespace:  true,
		MinifyIdentifiers: true,
		MinifySyntax:      true,
		LegalComments:     api.LegalCommentsNone,
		Sourcemap:         api.SourceMapExternal, // static.Handler names it in a header
	})
	var errs []error
	for _, message := range result.Errors {
		errs = append(errs, errors.New(describe(message)))
	}
	files := map[string][]byte{}
	for _, file := range result.OutputFiles {
		files[filepath.Base(file.Path)] = file.Contents
	}
	return files, errors.Join(errs...)
}

// describe returns the text of a message with its place in the sources.
func describe(message api.Message) string {
	return api.FormatMessages([]api.Message{message}, api.FormatMessagesOptions{Kind: api.ErrorMessage})[0]
}
