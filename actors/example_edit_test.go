package actors_test

import (
	"errors"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
)

type Customer struct {
	Name   string `json:"name"`
	Email  string `json:"email"`
	Editor string `json:"editor" form:"server"`
}

func ExampleEdit() {
	seen := Customer{Name: "Ada", Email: "ada@old.example"}
	// Three people have opened the same record. A form makes such edits from what they change.
	rename := actors.NewEdit(seen, Customer{Name: "Ada Lovelace", Email: seen.Email})
	move := actors.NewEdit(seen, Customer{Name: seen.Name, Email: "ada@new.example"})
	renameToo := actors.NewEdit(seen, Customer{Name: "Ada King", Email: seen.Email})

	stored := seen
	for _, edit := range []actors.Edit[Customer]{rename, move, renameToo} {
		if rejected, ok := errors.AsType[*actors.Rejected](edit.Apply(&stored)); ok {
			fmt.Println(rejected.Problems()[0].Code, "at", rejected.Problems()[0].Field)
		}
	}
	fmt.Println(stored.Name, stored.Email)
	// Output:
	// conflict at name
	// Ada Lovelace ada@new.example
}

func ExampleEdit_Set() {
	var edit actors.Edit[Customer] // a fill function gets a pointer to it
	if err := edit.Set("editor", "grace"); err != nil {
		panic(err)
	}

	stored := Customer{Name: "Ada", Editor: "charles"}
	err := edit.Apply(&stored)
	fmt.Println(stored.Name, stored.Editor, err)
	// Output: Ada grace <nil>
}
