package generate

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

// compile returns an error unless a package, those that import it, and their tests compile with some changed files. The go command reads
// these files from an overlay, so nothing is written to the application.
func (app *application) compile(changed []file) (err error) {
	if len(changed) == 0 {
		return nil
	}
	scratch, err := os.MkdirTemp("", "lockstep-generate-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()

	overlay, err := app.writeOverlay(scratch, slices.Concat(app.codeOfTemplates(), changed))
	if err != nil {
		return err
	}
	args := append([]string{"list", "-export", "-test", "-buildvcs=false", "-overlay", overlay}, app.withImporters(path.Dir(changed[0].name))...)
	var messages bytes.Buffer
	cmd := exec.Command("go", args...)
	cmd.Dir, cmd.Stderr = app.folder, &messages
	if err := cmd.Run(); messages.Len() == 0 || err == nil {
		return err
	}
	return fmt.Errorf("the result does not compile:\n%s\n%s", scratchFolder.ReplaceAll(bytes.TrimSpace(messages.Bytes()), nil), adviceOnCompiling)
}

// scratchFolder matches the start of an error in a file of the overlay.
var scratchFolder = regexp.MustCompile(`(?m)^.*lockstep-generate-\d+[/\\]`)

const adviceOnCompiling = `If an error names something of internal/site, internal/ui or internal/value, run "go tool lockstep update" first.`

// codeOfTemplates returns the code of all templates, because that in the folder may be missing or out of date.
func (app *application) codeOfTemplates() []file {
	var files []file
	for _, s := range app.sources {
		if code, err := s.goCode(); err == nil && templcode.IsTemplate(s.name) { // a source is valid
			files = append(files, file{templcode.FileOf(s.name), code})
		}
	}
	return files
}

// writeOverlay stores files in a folder, and returns the path of their list for the go command. Of two files with one name, it takes the last.
func (app *application) writeOverlay(scratch string, files []file) (string, error) {
	replaced := map[string]string{}
	for _, f := range files {
		name := filepath.FromSlash(f.name) // the go command takes it as relative to its folder
		replaced[name] = filepath.Join(scratch, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(replaced[name]), 0o700), os.WriteFile(replaced[name], f.content, 0o600)); err != nil {
			return "", err
		}
	}
	list, err := json.Marshal(map[string]any{"Replace": replaced})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(scratch, "overlay.json")
	return overlay, os.WriteFile(overlay, list, 0o600)
}

// withImporters returns the patterns of the package in a folder, and of those that import it.
func (app *application) withImporters(folder string) []string {
	patterns := []string{"./" + folder}
	for _, s := range app.sources {
		if slices.ContainsFunc(s.syntax.Imports, func(spec *ast.ImportSpec) bool { return importedPath(spec) == app.module+"/"+folder }) {
			patterns = appendNew(patterns, "./"+path.Dir(s.name))
		}
	}
	return patterns
}
