package views_test

import (
	"fmt"

	"github.com/lockstep-go/lockstep/views"
)

// The context of a render is all that a read needs. For a live query, write views.Read(ctx, Customers.With(search)).
func ExampleRead() {
	ctx := pageContext(onePoll{}, "/") // templates and the methods of Choices get this context
	poll, err := views.Read(ctx, Polls.Ref("lunch"))
	if err != nil {
		panic(err)
	}
	fmt.Println("Votes:", len(poll.Votes))
	// Output: Votes: 1
}
