package neighbors

import (
	"context"
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

//go:embed room.html
var roomHTML string

var templates = template.Must(template.New("").Parse(roomHTML))

// around puts children between the braces of a component, such as a views.Object or a form.
func around(parent templ.Component, children ...templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return parent.Render(templ.WithChildren(ctx, templ.Join(children...)), w)
	})
}

// fromTemplate returns a template as a component. The template gets a view.
func fromTemplate(name string, data any) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return templates.ExecuteTemplate(w, name, view{ctx, data})
	})
}

// view is the dot of one execution of a template.
type view struct {
	ctx  context.Context
	Data any
}

func (v view) Show(c templ.Component) (template.HTML, error) { return templ.ToGoHTML(v.ctx, c) }
func (v view) Script() (template.HTML, error)                { return v.Show(views.Script()) }
func (v view) Flash() (template.HTML, error)                 { return v.Show(views.Flash()) }
func (v view) FieldError(name string) (template.HTML, error) { return v.Show(views.FieldError(name)) }

func (v view) Field(name string, value any) template.HTMLAttr {
	var attributes strings.Builder
	for _, a := range views.Field(v.ctx, name, value).Items() {
		fmt.Fprintf(&attributes, ` %s="%s"`, a.Key, template.HTMLEscapeString(a.Value.(string)))
	}
	return template.HTMLAttr(attributes.String())
}

var heading = views.Component1("heading", Topic, func(topic string) templ.Component {
	return fromTemplate("heading", topic)
})

func showTemplate(r *http.Request) (templ.Component, error) {
	id := r.PathValue("room")
	form := around(views.Form(SetTopic, "/rooms/"+url.PathEscape(id)), fromTemplate("fields", nil))
	return fromTemplate("page", around(views.Object(Rooms.Ref(id)), heading, form)), nil
}
