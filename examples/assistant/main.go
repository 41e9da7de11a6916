// Command assistant is a chat with a language model that a team shares.
package main

import (
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"log"
	"net/url"
	"os"
	"strings"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

func main() {
	addr := flag.String("addr", "127.0.0.1:8080", "address to listen on")
	database := flag.String("db", "assistant.db", "a SQLite file, or postgres://user@host/database")
	api := flag.String("api", "", "address of a server with the chat API of OpenAI, up to /v1; its key is read from ASSISTANT_API_KEY")
	name := flag.String("model", "", "name of the model on that server")
	flag.Parse()
	ctx := runtime.ShutdownContext()

	model, err := chooseModel(*api, *name)
	check(err)
	secret, err := readSecret()
	check(err)
	db, err := openStore(ctx, *database)
	check(err)
	defer func() { _ = db.Close() }()
	a := &app{model: model}
	rt, err := runtime.Open(ctx, db, a.runtimeConfig())
	check(err)
	check(a.connect(rt, secret))
	log.Print("open http://" + *addr + " in a normal and in a private window, and sign in with two names")
	check(a.live.Serve(ctx, *addr, a.routes()))
}

func chooseModel(api, name string) (Model, error) {
	if api == "" && name == "" {
		return standIn{}, nil
	}
	address, err := url.Parse(api)
	if err != nil || address.Host == "" || address.Scheme != "http" && address.Scheme != "https" || name == "" {
		return nil, errors.New("name a server and its model, such as -api http://127.0.0.1:11434/v1 -model llama3.2")
	}
	return openAI{url: api, model: name, key: strings.TrimSpace(os.Getenv("ASSISTANT_API_KEY"))}, nil
}

// readSecret returns the secret that protects cookies and pages. All processes need the same one.
func readSecret() ([]byte, error) {
	secret := os.Getenv("ASSISTANT_SECRET")
	if secret == "" {
		log.Print("ASSISTANT_SECRET is not set: users stay signed in only with this process")
		secret = rand.Text() + rand.Text()
	}
	if len(secret) < 32 {
		return nil, fmt.Errorf("ASSISTANT_SECRET has %d bytes, and needs at least 32", len(secret))
	}
	return []byte(secret), nil
}

func openStore(ctx context.Context, address string) (store.Store, error) {
	if strings.HasPrefix(address, "postgres://") || strings.HasPrefix(address, "postgresql://") {
		return postgres.Open(ctx, address)
	}
	return sqlite.Open(ctx, address)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
