package form

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/member"
)

var fileFields = typeSearch{matches: member.IsFile}

// Files returns the names of the fields that take files, in alphabetical order. "*" stands for the index of a row. If a row contains rows
// of its own type, only the outermost are listed. The caller must not change the result.
func (s *Schema) Files() []string { return s.files }

// appendFiles appends the names of the files in a table. outer has the tables of the rows around it, and that of the input.
func (t *table) appendFiles(all []string, prefix string, outer []*table) []string {
	if len(outer) > maxDepth || slices.Contains(outer, t) {
		return all
	}
	for name, p := range t.places {
		if p.IsFile {
			all = append(all, prefix+name)
		} else if p.row != nil {
			all = p.row.appendFiles(all, prefix+name+".*.", append(outer, t))
		}
	}
	return all
}

// findFiles returns the entries for Options.Files, and records their rows. It reports files that the input has no place for.
func (d *decoder) findFiles() (entries []entry) {
	if len(d.Files) == 0 {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(d.Files)) {
		switch p, steps := d.schema.find(name); {
		case len(d.Files[name]) == 0, p == nil && d.isIgnored(name):
		case p == nil:
			d.reportUnknown(name, unwantedFile)
		case !p.IsFile:
			d.report(name, p.Label, unwantedFile)
		case d.addRows(steps):
			entries = append(entries, entry{name, p, steps})
		}
	}
	return entries
}

// setFiles stores Options.Files in the input.
func (d *decoder) setFiles(entries []entry) {
	for _, e := range entries {
		row, p, files := d.rowOf(e), e.place, d.Files[e.name]
		if !p.Many && len(files) > 1 {
			d.report(e.name, p.Label, severalFiles)
			continue
		}
		field := fieldAt(row, p.index)
		for _, file := range files {
			v := reflect.New(p.typ).Elem()
			allocate(v).Set(reflect.ValueOf(file).Convert(member.Indirect(p.typ)))
			if p.Many {
				v = reflect.Append(field, v)
			}
			field.Set(v)
		}
	}
}

// removeFiles reports and removes each file that the visitor's values have put into the input. It searches the decoded input and
// not the request, so it does not matter how a key was spelled, or which UnmarshalJSON has created the file.
func (d *decoder) removeFiles() {
	if !fileFields.finds(d.input.Type()) {
		return
	}
	search := fileSearch{seen: visits{}}
	search.clear(d.input, d.schema.rootPath())
	slices.Sort(search.found)
	for _, name := range slices.Compact(search.found) {
		d.reportAt(d.FormName(name), notUploaded)
	}
}

// fileSearch finds the files in a value.
type fileSearch struct {
	found []string // the names of those that are not zero
	seen  visits
}

// clear sets the files in v to zero, and the pointers to files and the slices of files to nil. A file in an unexported field is only found.
func (s *fileSearch) clear(v reflect.Value, path []string) {
	typ := v.Type()
	if !fileFields.finds(typ) {
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		if !member.IsFile(typ) {
			for f, field := range v.Fields() {
				s.clear(field, appendKey(path, f))
			}
		} else if !v.IsZero() {
			s.found = append(s.found, strings.Join(path, "."))
		}
	case reflect.Pointer:
		if s.seen.enter(v) {
			s.clear(v.Elem(), path)
		}
	case reflect.Slice, reflect.Array:
		typ = typ.Elem()
		for i := range v.Len() {
			if member.IsFile(member.Indirect(typ)) {
				s.clear(v.Index(i), path)
			} else {
				s.clear(v.Index(i), append(path, strconv.Itoa(i)))
			}
		}
	case reflect.Map:
		before := len(s.found)
		for key, value := range v.Seq2() {
			s.clear(value, append(path, clip(fmt.Sprint(key))))
		}
		if len(s.found) > before && v.CanSet() { // the values of a map cannot be changed in place
			v.SetZero()
		}
	}
	if member.IsFile(member.Indirect(typ)) && v.CanSet() {
		v.SetZero()
	}
}

// appendKey appends the JSON key of a field. An embedded struct has none.
func appendKey(path []string, f reflect.StructField) []string {
	name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	if name != "" {
		return append(path, name)
	}
	if _, nested := member.StructOf(f.Type); nested && f.Anonymous {
		return path
	}
	return append(path, f.Name)
}
