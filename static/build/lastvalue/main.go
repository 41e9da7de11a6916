// Command lastvalue rewrites the scripts that tests run in WebKit, so that they assign their value to the variable lastValue.
// It reads each script as a JSON string, answers with a JSON string, and exits at the end of its input.
//
// It is a program, and no part of static/internal/webkittest, so that the library's module does not require esbuild.
package main

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"os"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

func main() {
	scripts, answers := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var js string
		err := scripts.Decode(&js)
		if errors.Is(err, io.EOF) {
			return
		}
		if err != nil {
			log.Fatal(err)
		}
		if err := answers.Encode(assignLastValue(js)); err != nil {
			log.Fatal(err)
		}
	}
}

// assignLastValue makes a script assign its last statement to lastValue, if that is an expression. The last statement starts at the first
// line break, semicolon or brace after which the rest is one expression.
func assignLastValue(js string) string {
	js = strings.TrimRight(js, "; \t\n")
	for i := range len(js) {
		if i > 0 && !strings.ContainsRune(";\n}", rune(js[i-1])) {
			continue
		}
		last := "\nlastValue = (" + js[i:] + "\n)"
		if isValid(last) && isValid(js[:i]+last) {
			return js[:i] + last
		}
	}
	return js
}

func isValid(js string) bool { return len(api.Transform(js, api.TransformOptions{}).Errors) == 0 }
