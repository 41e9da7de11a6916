package ui

import (
	"context"
	"io"
	"reflect"
	"strings"

	"github.com/a-h/templ"
)

// storedKey is the key of a bool in a context, which is true while the fields of a stored row are rendered.
type storedKey struct{}

// RowFields is Fields for the row with an id, which is "" for a new row. A stored row can lack a Required value, for example because the
// column was added later. The browser then lets the user save the other fields.
func RowFields(id string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return Fields().Render(context.WithValue(ctx, storedKey{}, id != ""), w)
	})
}

// ofRow is RowFields without an element around its children.
func ofRow(id string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		children := templ.GetChildren(ctx)
		return children.Render(context.WithValue(templ.ClearChildren(ctx), storedKey{}, id != ""), w)
	})
}

// attributesFor merges the attributes of a field. If a stored row lacks the value, the field is only announced as required.
func attributesFor(ctx context.Context, value any, all []templ.Attributes) templ.Attributes {
	attributes := merged(all)
	if attributes["required"] == true && ctx.Value(storedKey{}) == true && isEmpty(value) {
		delete(attributes, "required")
		attributes["aria-required"] = "true"
	}
	return attributes
}

func isEmpty(value any) bool {
	v := reflect.Indirect(reflect.ValueOf(value))
	return !v.IsValid() || v.Kind() == reflect.String && strings.TrimSpace(v.String()) == ""
}

// dateType returns the type of the input for a date or a time. It is text for a malformed value, which a date input would hide.
func dateType(value any, usual string) string {
	if date, ok := value.(interface{ IsMalformed() bool }); ok && !isEmpty(value) && date.IsMalformed() {
		return "text"
	}
	return usual
}
