package views_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
)

type Booking struct {
	Day   time.Time `json:"day"`
	Rooms []Room    `json:"rooms"`
	Tags  []string  `json:"tags"`
}

type Room struct {
	Beds int `json:"beds"`
}

var Book = views.DefineForm[Booking]("book")

// input is what a template writes for <input type={ kind } { views.Field(ctx, name, value)... }/>.
func input(kind, name string, value any) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		attributes := views.Field(ctx, name, value)
		attributes["type"] = kind
		var b strings.Builder
		if err := templruntime.RenderAttributes(ctx, &b, io.Discard, "input", attributes); err != nil {
			return err
		}
		_, err := io.WriteString(w, "<input"+b.String()+">\n")
		return err
	})
}

// printForm prints the form Book around some content, without its start.
func printForm(w io.Writer, outcome func(id string) *submitted, content ...templ.Component) error {
	var out strings.Builder
	var page viewserver.Page
	for range 2 { // the first render finds the form's id
		ctx := templ.WithChildren(viewserver.Views.WithPage(context.Background(), page), templ.Join(templ.Raw("\n"), templ.Join(content...)))
		out.Reset()
		if err := Book.Form("/book").Render(ctx, &out); err != nil {
			return err
		}
		if outcome != nil {
			page.Outcome = outcome(idsOf(out.String())[0])
		}
	}
	_, text, _ := strings.Cut(strings.ReplaceAll(out.String(), idsOf(out.String())[0], "ID"), "\n")
	_, err := io.WriteString(w, text+"\n")
	return err
}

// A field shows its value at first, and the user's entry with its error after a refusal.
func ExampleField() {
	day := []templ.Component{input("date", "day", time.Date(2027, 3, 4, 0, 0, 0, 0, time.UTC)), views.FieldError("day")}
	refused := func(id string) *submitted { // package web makes it
		return &submitted{Form: id, Values: map[string][]string{"day": {"2020-01-01"}}, Problems: []actors.Problem{{Field: "day", Message: "That is past."}}}
	}
	_ = printForm(os.Stdout, nil, day...)
	_ = printForm(os.Stdout, refused, day...)
	// Output:
	// <input name="day" type="date" value="2027-03-04">
	// <span data-ls-error="day"></span></form>
	// <input name="day" type="date" aria-invalid="true" aria-describedby="ls-ID-day" value="2020-01-01">
	// <span data-ls-error="day" id="ls-ID-day">That is past.</span></form>
}

// The user has changed the first room, and has pressed a button with the attributes of views.AddRow("rooms").
func ExampleRows() {
	rooms := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		for row, room := range views.Rows(ctx, "rooms", []Room{{Beds: 1}}) {
			if err := input("number", row.Name("beds"), room.Beds).Render(ctx, w); err != nil {
				return err
			}
		}
		return nil
	})
	_ = printForm(os.Stdout, func(id string) *submitted {
		return &submitted{Form: id, Values: map[string][]string{"rooms.0.beds": {"2"}}, Rerender: fmt.Sprint(views.AddRow("rooms")["value"])}
	}, rooms)
	// Output:
	// <input name="rooms.0.beds" type="number" value="2">
	// <input name="rooms.1.beds" type="number" value="0">
	// </form>
}

func TestS12_NameThatTheInputLacksFailsInTests(t *testing.T) {
	for _, wrong := range []templ.Component{input("text", "dya", ""), views.FieldError("dya"), input("text", "rooms.0.dya", "")} {
		if err := printForm(io.Discard, nil, wrong); err == nil || !strings.Contains(err.Error(), `dya"`) {
			t.Errorf("error: %v", err)
		}
	}
	if err := printForm(io.Discard, nil, views.FieldError("rooms"), views.FieldError("")); err != nil {
		t.Errorf("the errors of a list and of the whole input have no place: %v", err)
	}
}

func TestS12_FieldsOfASliceShowOneValueEach(t *testing.T) {
	tag := input("text", "tags", []string{"a", "b"})
	var out strings.Builder
	if err := printForm(&out, nil, tag, tag, tag); err != nil {
		t.Fatal(err)
	}
	if got := strings.NewReplacer(`<input name="tags" type="text" value=`, "", ">\n", " ").Replace(out.String()); got != `"a" "b" "" </form ` {
		t.Errorf("values: %s", got)
	}
}

var (
	statusField = views.Component1("status_field", fixture.Status, func(status string) templ.Component { return input("text", "sku", status) })
	sharedFlash = views.Component1("shared_flash", fixture.Status, func(string) templ.Component { return views.Flash() })
)

// inCart renders content in the Object of the cart "a".
func inCart(t *testing.T, p viewserver.Page, content templ.Component) (string, error) {
	return renderIn(templ.WithChildren(viewserver.Views.WithPage(t.Context(), p), content), views.Object(fixture.Carts.Ref("a")))
}

func TestS12_FieldInAComponentIsCompleteInUpdates(t *testing.T) {
	s := carts("a", fixture.Cart{Status: "open"})
	text, err := inCart(t, page(t, s), templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return views.Form(fixture.Add, "/add").Render(templ.WithChildren(ctx, statusField), w)
	}))
	if err != nil {
		t.Fatal(err)
	}
	pushed, err := pusher(t, s).Render(t.Context(), wire.RenderRequest{
		Actor: actors.Address{Type: "cart", ID: "a"}, Target: wire.Target{Component: "status_field"}, Snapshot: s.snapshot("cart", "a"),
	})
	if err != nil || !strings.Contains(pushed.HTML, `value="open"`) || !strings.Contains(text, pushed.HTML) {
		t.Errorf("update: %s, %v\npage: %s", pushed.HTML, err, text)
	}
}

func TestS20_FlashIsNeverPartOfAComponent(t *testing.T) {
	p := page(t, carts("a", fixture.Cart{}))
	p.Flash = func() string { return "private" }
	if text, err := inCart(t, p, sharedFlash); err == nil || !strings.Contains(err.Error(), "layout") {
		t.Errorf("%s, %v", text, err)
	}
}
