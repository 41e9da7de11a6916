package web_test

import (
	"fmt"
	"net/http"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type Supplier struct {
	Name  string `json:"name"`
	Email string `json:"email"`
}

var EditSupplier = views.DefineForm[actors.Edit[Supplier]]("edit_supplier")

func ExampleAnswer_editable() {
	withExampleLive(func(live *web.Live) {
		stored := Supplier{Name: "Ada", Email: "ada@old.example"} // a program would read its row in a web.Write
		save := web.Handle(live, EditSupplier, func(_ http.ResponseWriter, _ *http.Request, edit actors.Edit[Supplier]) (Supplier, error) {
			err := edit.Apply(&stored)
			return stored, err
		}, web.Answer{Stay: true, Editable: []string{"email"}})

		fmt.Print(sendExample(save, "application/json", `{"from":{"email":"ada@old.example"},"to":{"email":"ada@new.example"}}`).Body)
		fmt.Println(sendExample(save, "application/json", `{"from":{"email":"ada@old.example"},"to":{"email":"ada@late.example"}}`).Code)
	})
	// Output:
	// {"result":{"name":"Ada","email":"ada@new.example"}}
	// 422
}
