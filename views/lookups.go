package views

import (
	"context"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/member"
	"github.com/lockstep-go/lockstep/internal/lookups"
)

// withLookups returns the context for the Choices of the field with a name and an initial value.
func withLookups(ctx context.Context, name string, value any) context.Context {
	f := frameOf(ctx)
	if f.page == nil {
		return ctx
	}
	if f.page.answers == nil {
		f.page.answers = map[any]any{}
	}
	return lookups.With(ctx, lookups.Render{Answers: f.page.answers, IDs: func() []string {
		return slices.Concat(idsIn(value), WasAll(ctx, name), idsInRows(ctx, name))
	}})
}

// idsInRows returns the stored and the entered values that a cell has in all rows of its list. A field that is no cell has none.
func idsInRows(ctx context.Context, name string) (ids []string) {
	open := frameOf(ctx).page.form
	if open == nil {
		return nil
	}
	for _, l := range open.lists {
		rest, isInList := strings.CutPrefix(name, l.name+".")
		if !isInList {
			continue
		}
		_, cell, _ := strings.Cut(rest, ".")
		if field, _ := member.Cut(member.Indirect(l.items.slice.Type().Elem()), cell); field != nil && field.Name == cell {
			for _, item := range l.items.slice.Seq2() {
				ids = append(ids, idsIn(field.Get(item).Interface())...)
			}
		}
		for _, row := range l.rows {
			ids = append(ids, WasAll(ctx, l.rowName(row.Index)+"."+cell)...)
		}
	}
	return ids
}

// idsIn returns the ids in the value of a field, as a form sends them.
func idsIn(value any) []string {
	if v := reflect.ValueOf(value); !v.IsValid() || v.IsZero() {
		return nil
	}
	return form.Element{Type: "select"}.Format(value)
}
