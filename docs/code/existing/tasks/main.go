// Tasks is an application with Gin, GORM, goose and htmx, to which docs/integrations/gin-and-echo.md adds a live page and a form.
// It needs DATABASE_URL, SECRET_KEY, and the file assets/htmx.min.js. Sessions and members are rows that another program writes.
package main

import (
	"errors"
	"flag"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/a-h/templ"
	"github.com/gin-gonic/gin"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

func main() {
	address := flag.String("addr", "127.0.0.1:8080", "address to listen on")
	flag.Parse()
	if err := run(*address, os.Getenv("DATABASE_URL")); err != nil {
		log.Fatal(err)
	}
}

func run(address, dsn string) (err error) {
	ctx := runtime.ShutdownContext()
	if err := openDatabase(ctx, dsn); err != nil { // GORM and goose, as before
		return err
	}

	db, err := postgres.Open(ctx, dsn)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	rt, live, err := openLockstep(ctx, db)
	if err != nil {
		return err
	}

	router := gin.Default()
	router.Static("/assets", "assets")
	router.GET("/about", wrap(live.Middleware(templ.Handler(layout("About")))))
	signedIn := router.Group("/", authenticate)
	signedIn.DELETE("/tasks/:id", deleteTask)
	addLiveRoutes(router, signedIn, live)

	server := &http.Server{Addr: address, Handler: router, ReadHeaderTimeout: 10 * time.Second}
	return serve(ctx, server, rt, live)
}
