package admin_test

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// A program runs "shop admin pause cart/alice". It would pass os.Args[2:], close the runtime and the database, and exit with the code.
func ExampleCommand() {
	ctx, args := context.Background(), []string{"pause", "cart/alice"}
	db, err := sqlite.Open(ctx, ":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	carts := actors.Define("cart", func() struct{} { return struct{}{} })
	rt, err := runtime.Open(ctx, db, runtime.Config{Types: []actors.AnyType{carts}, Policy: actors.Rules()})
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = rt.Close() }()

	code := admin.Command(actors.AsServer(ctx), rt, args, os.Stdout, os.Stderr)
	fmt.Println("exit code", code)
	// Output:
	// there is no cart/alice: it was never used, or was destroyed
	// exit code 1
}
