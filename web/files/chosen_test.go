package files_test

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
)

func TestS24_WrongFileIsReportedWhenItIsChosen(t *testing.T) {
	a := openApp(t)
	a.run()
	field := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return templruntime.RenderAttributes(ctx, w, io.Discard, "input", views.Field(ctx, "picture", nil))
	})
	routes := http.NewServeMux()
	routes.Handle("/", a)
	routes.Handle("/choose", a.live.Page(func(*http.Request) (templ.Component, error) {
		return templ.Join(templ.Raw(`<!DOCTYPE html><title>Album</title>`), views.Script(), within(views.Object(Albums.Ref("1")),
			within(views.Form(AddEntry, "/add", views.FormValidates()), templ.Raw(`<input id="picture" type="file"`), field, templ.Raw(`>`), views.FieldError("picture")))), nil
	}))
	server := httptest.NewServer(routes)
	t.Cleanup(func() { server.CloseClientConnections(); server.Close() })
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(server.URL + "/choose")
	p.WaitFor(`window.Lockstep && picture.accept === "image/*"`)
	for _, c := range []struct{ parts, want string }{
		{`"text"`, "This file seems to be of the type TXT. This type of file is not accepted. Accepted types: JPG, PNG, GIF, WEBP."},
		{gif + `, new Uint8Array(2e6)`, "This file is too large. The limit is 1 MB."},
		{gif, ""},
	} {
		p.Eval(`{
			const choice = new DataTransfer()
			choice.items.add(new File([`+c.parts+`], "a.gif"))
			picture.files = choice.files
			for (const type of ["input", "change"]) picture.dispatchEvent(new Event(type, {bubbles: true}))
		}`, nil)
		p.WaitText("[data-ls-error]", c.want)
	}
	if puts := a.store.puts.Load(); puts != 0 {
		t.Errorf("%d files were stored without a submit", puts)
	}
}
