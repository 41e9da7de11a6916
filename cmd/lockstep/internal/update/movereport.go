package update

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

func (m move) happens() bool { return len(m.starters) > 0 }

// String returns paragraphs for the output, or "".
func (m move) String() string {
	if !m.happens() {
		return ""
	}
	var b strings.Builder
	fmt.Fprintf(&b, "\nPackage main has moved to %s, with %d files of the starter", starter.SiteFolder, len(m.starters))
	if len(m.own) > 0 {
		fmt.Fprintf(&b, " and these of yours:\n%s", wrapped(m.own))
	} else {
		b.WriteString(".\n")
	}
	fmt.Fprintf(&b, `Your code works there with the names in %s. New resources get a folder in features, and a line in main.go.
An edit in %s compiles all of that code again. To make the edits of a resource quick, follow
"Move a resource into a folder" in Lockstep's docs/reference/update.md.
`, oldNamesFile, starter.SiteFolder)
	for _, warning := range m.warnings {
		fmt.Fprintf(&b, "\nWARNING: %s\n", warning)
	}
	return b.String()
}

// wrapped returns indented lines with several names each.
func wrapped(names []string) string {
	const width = 120
	var text, line string
	for _, name := range names {
		if line != "" && len(line)+len(name) > width {
			text, line = text+line+"\n", ""
		}
		line += "  " + name
	}
	return text + line + "\n"
}

var (
	generateDirective = regexp.MustCompile(`(?m)^//go:generate `)
	gobRegistration   = regexp.MustCompile(`\bgob\.Register\(`)
)

// warningsOfMove describes what depends on the name or the folder of package main, and would stop working without an error of the compiler.
func (app *application) warningsOfMove(ctx context.Context, code map[string][]byte) ([]string, error) {
	withFlag, err := app.git.filesThatMatch(ctx, `-X[ =]*["']?main\.`, ":/", ":!vendor")
	if err != nil {
		return nil, err
	}
	flag := fmt.Sprintf("The linker's flag -X main.NAME now has no effect, and no error. If your builds set a variable so, write\n"+
		"-X %s/%s.NAME", app.goMod.Module.Mod.Path, starter.SiteFolder)
	if len(withFlag) > 0 {
		flag += " in: " + strings.Join(withFlag, ", ")
	}
	warnings := []string{flag}
	for _, name := range slices.Sorted(maps.Keys(code)) {
		if generateDirective.Match(code[name]) {
			warnings = append(warnings, fmt.Sprintf("%s has a go:generate line, which now runs in %s. Check its paths and its package name.", name, starter.SiteFolder))
		}
		if gobRegistration.Match(code[name]) {
			warnings = append(warnings, name+" calls gob.Register, which stores the package's name with each value, as in sessions.\n"+
				`To read the values that are stored, call gob.RegisterName("main.Cart", Cart{}) in its place, with the name of your type.`)
		}
	}
	return warnings, nil
}
