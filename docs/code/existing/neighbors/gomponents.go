package neighbors

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/a-h/templ"
	g "maragu.dev/gomponents"
	"maragu.dev/gomponents/html"

	"github.com/lockstep-go/lockstep/views"
)

// fromNode returns a component that builds its node with the context of each render.
func fromNode(build func(context.Context) g.Node) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { return build(ctx).Render(w) })
}

// toNode returns a component as a node.
func toNode(ctx context.Context, c templ.Component) g.Node {
	return g.NodeFunc(func(w io.Writer) error { return c.Render(ctx, w) })
}

// field returns the attributes of views.Field.
func field(ctx context.Context, name string, value any) (attributes g.Group) {
	for _, a := range views.Field(ctx, name, value).Items() {
		attributes = append(attributes, g.Attr(a.Key, a.Value.(string)))
	}
	return attributes
}

var title = views.Component1("title", Topic, func(topic string) templ.Component {
	return fromNode(func(context.Context) g.Node { return html.H1(g.Text(topic)) })
})

func topicFields(ctx context.Context) g.Node {
	return g.Group{
		html.Label(g.Text("Topic "), html.Input(field(ctx, "topic", ""))),
		toNode(ctx, views.FieldError("topic")),
		html.Button(g.Text("Save")),
	}
}

func showNodes(r *http.Request) (templ.Component, error) {
	id := r.PathValue("room")
	form := around(views.Form(SetTopic, "/rooms/"+url.PathEscape(id)), fromNode(topicFields))
	return fromNode(func(ctx context.Context) g.Node {
		return html.Doctype(html.HTML(
			html.Head(html.TitleEl(g.Text("Room")), toNode(ctx, views.Script())),
			html.Body(toNode(ctx, views.Flash()), toNode(ctx, around(views.Object(Rooms.Ref(id)), title, form))),
		))
	}), nil
}
