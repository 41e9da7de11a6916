package webtest_test

import (
	"log/slog"
	"net/http"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

type enquiry struct {
	Text string `json:"text"`
}

func (in enquiry) Validate(p *actors.Problems) {
	p.Check("text", in.Text != "", "empty", "Enter a text.")
}

var enquire = views.DefineForm[enquiry]("enquire")

// The reset after a refusal replaces the form's content, and with it the element of the Object.
func TestObjectInsideAFormStaysLiveAfterTheFormWasReset(t *testing.T) {
	rt := runtimetest.Open(t, offers)
	setTitle := func(title string) {
		if _, err := setOffer.Ask(t.Context(), rt, offers.Ref("a"), offer{Card: offerCard{Title: title}}); err != nil {
			t.Fatal(err)
		}
	}
	setTitle("Chair")
	live, err := web.New(rt, web.Config{Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	show := web.Show(func() templ.Component {
		card := inside(views.Object(offers.Ref("a")), sharedCard)
		return join(views.Script(), inside(enquire.Form("/"), join(templ.Raw(`<input name="text">`), card)))
	})
	accept := func(http.ResponseWriter, *http.Request, enquiry) error { return nil }
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/", live.Page(show))
	r.Post("/", web.HandleCommand(live, enquire, accept, web.Answer{Stay: true, Again: show}))
	page := webtest.Serve(t, live, r).Visitor().Get("/")

	page.Form("form").Submit()
	page.Form("form").Fill("text", "Is it new?").Submit()
	setTitle("Lamp")
	page.WaitText("form p", "Lamp, while stocks last and only in the shops that take part in this offer")
}
