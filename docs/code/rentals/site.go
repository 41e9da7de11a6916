package rentals

import (
	"context"
	"database/sql"
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
)

func config(mailer Mailer, policy actors.Policy) runtime.Config {
	return runtime.Config{
		Types:   []actors.AnyType{Bikes, Riders},
		Effects: []actors.Executor{sendMailWith(mailer)},
		Policy:  policy,
	}
}

// register stores a customer and their first points together.
func register(ctx context.Context, db *sqlite.Store, rt *runtime.Runtime, email string) error {
	return db.Write(ctx, func(ctx context.Context, tx *sql.Tx) error {
		if _, err := tx.ExecContext(ctx, "INSERT INTO customers (email) VALUES (?)", email); err != nil {
			return err
		}
		_, err := AddPoints.Tell(ctx, rt, Riders.Ref(email), 100)
		return err
	})
}

func routes(live *web.Live) http.Handler {
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/bikes/{id}", live.Page(showBike))
	r.Post("/bikes/{id}/rent", web.Action(live, Rent, theBike, web.Answer{Stay: true, Again: showBike}))
	return r
}

var theBike = web.ByPath(Bikes, "id")

func showBike(r *http.Request) (templ.Component, error) {
	bike, err := theBike(r)
	return bikePage(bike), err
}
