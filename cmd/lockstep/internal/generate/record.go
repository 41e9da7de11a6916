package generate

// Each resource has a record, which is a folder below recordsFolder. Its file definition has the arguments of the resource's commands, one
// on each line. The owner corrects it after a rename, and each later release must be able to read it. A command on one branch only appends
// lines, which Git merges with those of another branch.

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

const recordsFolder = ".lockstep/resources"

var recordAttributes = file{recordsFolder + "/.gitattributes", []byte(`# Git keeps the lines that two branches add to a definition.
definition merge=union
`)}

const definitionHead = `# The arguments of "lockstep generate" for this resource. "generate --add" renders its code from them.
# If you rename or remove a field by hand, do the same here.
`

// addFlag begins the line of a field that a later command has added.
const addFlag = "--add "

func recordFolder(resource name) string   { return path.Join(recordsFolder, string(resource)) }
func definitionFile(resource name) string { return path.Join(recordFolder(resource), "definition") }

// definition returns the text from which parseDefinition makes a request for the resource.
func (r *resource) definition() []byte {
	lines := []string{
		textIf(r.IsTeam, "--team"), textIf(r.IsShared, "--shared"), textIf(r.IsAdmin, "--admin"),
		textIf(r.HasPage && !r.HasHistory, "--page"), textIf(r.HasHistory, "--history"),
		textIf(r.Existing != nil, "--table="+string(r.TableName())), "--singular=" + string(r.One),
	}
	lines = slices.Concat(lines, each(r.Under(), func(f *field) string { return "--under=" + string(f.Name) }), []string{string(r.Many)})
	lines = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
	head := definitionHead + strings.Join(lines, "\n") + "\n"
	if r.Existing != nil {
		return []byte(head + strings.Join(each(r.Existing.named, func(column string) string { return column + "\n" }), ""))
	}
	return []byte(head + definitionOf(r.allFields()))
}

// definitionOf returns the lines of some fields.
func definitionOf(fields []*field) string {
	return strings.Join(each(fields, func(f *field) string { return textIf(f.IsAdded, addFlag) + f.argument() + "\n" }), "")
}

// parseDefinition ignores a line that is there twice, as it can be after a merge.
func parseDefinition(text []byte) (request, error) {
	var args, added []string
	for line := range strings.Lines(strings.TrimPrefix(string(text), "\uFEFF")) {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, "<<<<<<<") {
			return request{}, errors.New("it has a conflict of Git: keep the lines of both sides, and delete the markers")
		}
		if typed, isAdded := strings.CutPrefix(line, addFlag); isAdded {
			added = appendNew(added, strings.Trim(typed, " \t'\""))
		} else if line != "" && !strings.HasPrefix(line+" ", "# ") {
			args = appendNew(args, line)
		}
	}
	r, err := parseArguments(args)
	if err != nil {
		problem, _, _ := strings.Cut(err.Error(), "\n") // the usage follows
		return request{}, errors.New(problem)
	}
	r.added = added
	return r, nil
}

func appendNew(all []string, one string) []string {
	if slices.Contains(all, one) {
		return all
	}
	return append(all, one)
}

// readDefinitions returns the definitions of all records, by the names of their resources.
func readDefinitions(folder string) (map[name]request, error) {
	entries, err := os.ReadDir(filepath.Join(folder, recordsFolder))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	definitions := map[name]request{}
	for _, entry := range entries {
		resource := name(entry.Name())
		text, err := os.ReadFile(filepath.Join(folder, definitionFile(resource)))
		if !entry.IsDir() || errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		definition, err := parseDefinition(text)
		if err == nil && definition.name != resource {
			err = fmt.Errorf("it defines %s, so its folder must have that name", definition.name)
		}
		if err != nil {
			return nil, fmt.Errorf("correct %s: %w", definitionFile(resource), err)
		}
		definitions[resource] = definition
	}
	return definitions, nil
}

// newRecord returns the files of a resource's first record. It takes the place of one that is left from a deleted resource.
func (app *application) newRecord(r *resource) []file {
	record := []file{{definitionFile(r.Many), r.definition()}}
	if _, err := os.Lstat(filepath.Join(app.folder, recordAttributes.name)); err != nil {
		record = append(record, recordAttributes)
	}
	return record
}
