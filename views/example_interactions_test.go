package views_test

import (
	"context"
	"fmt"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/views"
)

type Motto struct {
	Text string `json:"text"`
}

var MottoForm = views.DefineForm[Motto]("motto")

// printOptions prints the attributes that the options of a form have added.
func printOptions(form templ.Component) {
	var out strings.Builder
	if err := form.Render(viewserver.Views.WithPage(context.Background(), viewserver.Page{}), &out); err != nil {
		panic(err)
	}
	start, _, _ := strings.Cut(out.String(), ">")
	fmt.Println(strings.SplitN(start, " ", 6)[5])
}

func ExampleFormConfirms() {
	// @MottoForm.Form("/motto", views.FormConfirms("Replace the motto?")) { … }
	printOptions(MottoForm.Form("/motto", views.FormConfirms("Replace the motto?")))
	// Output: data-ls-confirm="Replace the motto?"
}

func ExampleConfirm() {
	// <button formaction="/motto/delete" { views.Confirm("Delete the motto?")... }>Delete</button>
	fmt.Println(views.Confirm("Delete the motto?"))
	// Output: map[data-ls-confirm:Delete the motto?]
}

func ExampleFormAutosaves() {
	// @MottoForm.Form("/motto", views.FormAutosaves()) {
	//	<input aria-label="Motto" { views.Field(ctx, "text", stored.Text)... }/>
	//	<button>Save</button>
	// }
	printOptions(MottoForm.Form("/motto", views.FormAutosaves()))
	// Output: data-ls-autosaves autocomplete="off" hx-boost="false" data-turbo="false"
}

func ExampleFormWarnsUnsaved() {
	// @MottoForm.Form("/motto", views.FormWarnsUnsaved()) { … }
	printOptions(MottoForm.Form("/motto", views.FormWarnsUnsaved()))
	// Output: data-ls-warns
}
