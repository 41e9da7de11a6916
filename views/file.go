package views

import (
	"context"
	"html"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/internal/viewserver"
)

// KeptFile is a file that was uploaded with a form that is rendered again. A browser empties the file input then, so the form shows a
// checked checkbox behind it, in a <label data-ls-kept>. The next submit has the file unless the visitor unchecks it or chooses another.
type KeptFile struct {
	Name   string
	Handle string // valid for this visitor, form and field, until web.Config.FileAge has passed
}

var (
	textKeepFile = texts.New("Keep “{name}”")
	textSomeFile = texts.New("(a file)")
)

// fileAttribute marks a file input whose [Field] was given the stored files. Its value is a mark of them, a space and their names, or "" if
// there are none.
const fileAttribute = "data-ls-file"

// storedFileAttribute returns the fileAttribute for the value of a Field, or "" if that is no file and no slice of files.
func storedFileAttribute(value any) string {
	files, ok := form.FilesIn(value)
	if !ok {
		return ""
	}
	var keys, names []string
	for _, file := range files {
		keys, names = append(keys, file.Key), append(names, file.Name)
	}
	text := ""
	if len(files) > 0 {
		text = string(form.MarkOf(strings.Join(keys, " "), "")) + " " + strings.ToValidUTF8(strings.Join(names, ", "), "\uFFFD")
	}
	return " " + fileAttribute + `="` + html.EscapeString(text) + `"`
}

// markFileInputs gives a fileAttribute to the file inputs in the content of an edit form. Field replaces it if it was given the stored files.
// Any other input stands for no stored file, so it has a conflict with each one, whose name is not known. A row has its base in its item.
func (e editForm) markFileInputs(content []byte) []byte {
	if len(e.input.Files()) == 0 {
		return content
	}
	out := editor{text: content}
	for t := range tags(content) {
		if kindOf(content, t) != "file" {
			continue
		}
		name, _ := t.attribute(content, "name")
		_, isMarked := t.attribute(content, fileAttribute)
		if !isMarked && slices.Contains(e.input.Files(), name) {
			out.change(t, " "+fileAttribute+`="- `+html.EscapeString(e.frame.page.translate(textSomeFile))+`"`)
		}
	}
	return out.result()
}

// showKeptFiles adds the kept files to the content of a form, each behind its input or the label around that. Such an input is
// no longer required. The receiver may be nil.
func (o *formOutcome) showKeptFiles(ctx context.Context, content []byte) []byte {
	if o == nil || len(o.Files) == 0 {
		return content
	}
	e, shown := editor{text: content}, map[string]bool{}
	inLabel, waiting := false, ""
	for t := range tags(content) {
		switch string(t.name) {
		case "label":
			inLabel = !t.closing
		case "input":
			name, _ := t.attribute(content, "name")
			if kind, _ := t.attribute(content, "type"); strings.EqualFold(kind, "file") && len(o.Files[name]) > 0 {
				e.change(t, "", "required")
				if !shown[name] {
					shown[name], waiting = true, waiting+keptFiles(ctx, name, o.Files[name])
				}
			}
		}
		if waiting != "" && !inLabel {
			e.replace(t.end, t.end, waiting)
			waiting = ""
		}
	}
	return e.result()
}

func keptFiles(ctx context.Context, field string, files []viewserver.KeptFile) (text string) {
	for _, f := range files {
		text += `<label data-ls-kept><input type="checkbox" name="` + html.EscapeString(viewserver.FieldKept+field) + `" value="` + html.EscapeString(f.Handle) +
			`" checked> ` + html.EscapeString(texts.Fill(Translate(ctx, textKeepFile), "{name}", f.Name)) + `</label>`
	}
	return text
}
