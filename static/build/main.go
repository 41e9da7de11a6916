// Command build writes the browser client as it is served to static/dist: lockstep.js, which has all modules of static/src,
// reload.js, and a compressed source map for each. Run it with "make generate" after each change of a module.
package main

import (
	"bytes"
	"compress/gzip"
	"errors"
	"hash/crc32"
	"io"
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
	files = compressMaps(files, dist)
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

// compressMaps returns the files with NAME.map.gz in place of each NAME.map, because every application's binary contains them.
//
// It keeps a file of dist that has the right content. Versions of Go may compress differently, and dist must change only with the modules.
func compressMaps(files map[string][]byte, dist string) map[string][]byte {
	stored := map[string][]byte{}
	for name, body := range files {
		if filepath.Ext(name) != ".map" {
			stored[name] = body
			continue
		}
		compressed, err := os.ReadFile(filepath.Join(dist, name+".gz"))
		if err != nil || !decompressesTo(compressed, body) {
			compressed = compress(body)
		}
		stored[name+".gz"] = compressed
	}
	return stored
}

// compress returns body with gzip. The header has neither a name nor a time.
//
// Like "gzip --rsyncable", it ends a block at places that depend only on the bytes just before them. A small change of a module then changes
// only a few blocks, so that Git need not store the whole file again for each commit.
func compress(body []byte) []byte {
	const window, averageBlock = 32, 8 << 10 // in bytes
	compressed := new(bytes.Buffer)
	w, _ := gzip.NewWriterLevel(compressed, gzip.BestCompression) // the level is valid
	start := 0
	for end := window; end < len(body); end++ {
		if crc32.ChecksumIEEE(body[end-window:end])%averageBlock == 0 {
			_, _ = w.Write(body[start:end]) // a bytes.Buffer returns no errors
			_ = w.Flush()
			start = end
		}
	}
	_, _ = w.Write(body[start:])
	_ = w.Close()
	return compressed.Bytes()
}

func decompressesTo(compressed, want []byte) bool {
	r, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return false
	}
	got, err := io.ReadAll(r)
	return err == nil && bytes.Equal(got, want)
}

// describe returns the text of a message with its place in the sources.
func describe(message api.Message) string {
	return api.FormatMessages([]api.Message{message}, api.FormatMessagesOptions{Kind: api.ErrorMessage})[0]
}
