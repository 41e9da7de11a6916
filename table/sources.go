package table

// A Source in the References of a Def is one value for four things: choices, a join, a label and an entry in Follows.

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/querydef"
)

var errPointer = errors.New("write its Source without &")

// replaceSources puts choices in the place of each Source, also in the lines. It changes no map and no slice of the application.
func (d *Def) replaceSources(row reflect.Type, scope untypedScope) error {
	d.References, d.Tags, d.Lines, d.labels = maps.Clone(d.References), maps.Clone(d.Tags), maps.Clone(d.Lines), map[string]string{}
	ownJoins := d.Joins
	d.Joins = nil
	for _, name := range slices.Sorted(maps.Keys(d.References)) {
		if err := d.replaceReference(name, row, scope); err != nil {
			return fmt.Errorf("the reference %q: %w", name, err)
		}
	}
	d.Joins = append(d.Joins, ownJoins...) // they come last, so that they can use the aliases of the others
	for name, tags := range d.Tags {
		if _, isPointer := tags.Choices.(*Source); isPointer {
			return fmt.Errorf("the Tags %q: %w", name, errPointer)
		}
		source, isSource := tags.Choices.(Source)
		if !isSource {
			continue
		}
		choices, err := source.choices(reflect.TypeFor[string](), scope)
		if source.Follows {
			err = errors.New("a row cannot follow its tags, so remove Follows")
		}
		if err != nil {
			return fmt.Errorf("the Tags %q: %w", name, err)
		}
		tags.Choices = choices
		d.Tags[name] = tags
	}
	for name, given := range d.Lines {
		lines := *given
		if err := lines.def.replaceSources(lines.row, scope); err != nil {
			return fmt.Errorf("its lines in %s: %w", lines.def.Name, err)
		}
		d.Lines[name] = &lines
	}
	return nil
}

func (d *Def) replaceReference(name string, row reflect.Type, scope untypedScope) error {
	if _, isPointer := d.References[name].(*Source); isPointer {
		return errPointer
	}
	source, isSource := d.References[name].(Source)
	if !isSource {
		return nil
	}
	labelName, labelType := strings.TrimSuffix(name, "_id"), reflect.TypeFor[string]()
	label := fieldNamed(row, labelName)
	if label.Type != nil && labelName != name {
		labelType = label.Type
	}
	choices, err := source.choices(labelType, scope)
	if err != nil {
		return err
	}
	d.References[name] = choices
	if source.Follows {
		d.Follows = append(slices.Clip(d.Follows), name)
	}
	if label.Tag.Get("db") != "-" {
		return nil
	}
	if strings.EqualFold(d.Alias, source.Table) {
		return errors.New("the Alias of the Def is the name of that table, so choose another Alias")
	}
	var join string
	join, d.labels[labelName] = choices.source.Join(labelName+"_row", d.Name, d.Alias, fieldNamed(row, name).Tag.Get("db"))
	d.Joins = append(d.Joins, join)
	return nil
}

// fieldNamed returns the field with a name in JSON, or the zero value.
func fieldNamed(row reflect.Type, name string) reflect.StructField {
	if row.Kind() == reflect.Struct {
		for _, field := range reflect.VisibleFields(row) {
			if querydef.JSONName(field) == name {
				return field
			}
		}
	}
	return reflect.StructField{}
}

// choicesOf returns those of the field with a name such as part_id or lines.part_id, or nil.
func (d Def) choicesOf(field string) AnyChoices {
	if slice, ofLine, _ := strings.Cut(field, "."); d.Lines[slice] != nil {
		return d.Lines[slice].def.choicesOf(ofLine)
	}
	if tags, ok := d.Tags[field]; ok {
		return tags.Choices
	}
	return d.References[field]
}
