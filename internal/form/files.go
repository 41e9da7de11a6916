package form

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form/member"
)

var fileFields = typeSearch{matches: member.IsFile}

// Files returns the names of the fields that take files, in alphabetical order. "*" stands for the index of a row. If a row contains rows
// of its own type, only the outermost are listed. Of a struct that has more than maxFileRepeats places in the input, only the outermost
// places are. The caller must not change the result.
func (s *Schema) Files() []string { return s.files }

const maxFileRepeats = 100

// FilesIn returns the files in the value of a field, without those that are zero. It reports false if the value is of a type for no files.
func FilesIn(value any) (files []actors.File, ok bool) {
	v := reflect.ValueOf(value)
	if !v.IsValid() {
		return nil, false
	}
	if v.Kind() != reflect.Slice {
		v = reflect.Append(reflect.Zero(reflect.SliceOf(v.Type())), v)
	}
	if !member.IsFile(member.Indirect(v.Type().Elem())) {
		return nil, false
	}
	for _, element := range v.Seq2() {
		if element = reflect.Indirect(element); element.Kind() == reflect.Struct && !element.IsZero() {
			file, _ := reflect.TypeAssert[actors.File](element.Convert(reflect.TypeFor[actors.File]()))
			files = append(files, file)
		}
	}
	return files, true
}

// fileHolder is the input, a nested struct or a row, with fields that can lead to files.
type fileHolder struct {
	fields []*member.Field
	prefix string         // of their names in the form
	rows   []reflect.Type // the structs of the input and of the rows around the fields
}

// listFiles returns the result of Files. It searches the outer structs first.
func (s *Schema) listFiles() (names []string) {
	queue := []fileHolder{{fields: []*member.Field{s.single}}}
	if s.single == nil {
		queue[0] = fileHolder{fields: member.Fields(s.root), rows: []reflect.Type{s.root}}
	}
	entered := map[reflect.Type]int{}
	for ; len(queue) > 0; queue = queue[1:] {
		holder := queue[0]
		for _, f := range holder.fields {
			switch inner := cmp.Or(f.Nested, f.Row); {
			case f.IsClosed:
			case place{f}.isFile():
				names = append(names, holder.prefix+f.Name)
			case inner == nil, !fileFields.finds(inner), entered[inner] == maxFileRepeats:
			case f.Nested != nil:
				entered[inner]++
				queue = append(queue, fileHolder{f.Inner(), holder.prefix, holder.rows})
			case len(holder.rows) <= maxDepth && !slices.Contains(holder.rows, inner):
				entered[inner]++
				queue = append(queue, fileHolder{member.Fields(inner), holder.prefix + f.Name + ".*.", append(slices.Clip(holder.rows), inner)})
			}
		}
	}
	slices.Sort(names)
	return names
}

// findFiles returns the entries for Options.Files, and records their rows. It reports files that the input has no place for.
func (d *decoder) findFiles() (entries []entry) {
	if len(d.Files) == 0 {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(d.Files)) {
		switch p, steps, isKnown := d.schema.find(name); {
		case len(d.Files[name]) == 0, !isKnown && d.isIgnored(name):
		case !isKnown:
			d.reportUnknown(name, unwantedFile)
		case !p.isFile():
			d.report(name, p.label(), unwantedFile)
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
		if !p.IsMany && len(files) > 1 {
			d.report(e.name, p.label(), severalFiles)
			continue
		}
		field := fieldAt(row, p.Index)
		for _, file := range files {
			v := reflect.New(p.element()).Elem()
			allocate(v).Set(reflect.ValueOf(file).Convert(member.Indirect(p.element())))
			if p.IsMany {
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
