package static

import (
	"encoding/json"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Texts returns the texts that the client shows to visitors, in English and in alphabetical order. It reads them from the source of
// the client at each call, so keep the result.
func Texts() []string {
	call := regexp.MustCompile(`\btranslate\(\s*("(?:[^"\\]|\\.)*")`)
	var texts []string
	for _, source := range sources() {
		if !strings.Contains(source, "translate(") { // much faster than the pattern, and programs with languages wait for this at their start
			continue
		}
		for _, match := range call.FindAllStringSubmatch(source, -1) {
			if text, err := strconv.Unquote(match[1]); err == nil {
				texts = append(texts, text)
			}
		}
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}

// sources returns the modules of the client as they are written. The source maps contain them.
func sources() (modules []string) {
	names, _ := fs.Glob(embedded, "dist/*.map.gz") // the pattern is valid
	for _, name := range names {
		var sourceMap struct{ SourcesContent []string }
		compressed, err := fs.ReadFile(embedded, name)
		if err == nil {
			err = json.Unmarshal(decompress(compressed), &sourceMap)
		}
		if err != nil {
			panic("static: " + err.Error()) // the build has written the file
		}
		modules = append(modules, sourceMap.SourcesContent...)
	}
	return modules
}
