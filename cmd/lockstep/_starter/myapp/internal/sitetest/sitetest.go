// Package sitetest opens the application for tests, whose visitors need no browser:
//
//	s := sitetest.Open(t, site.ForTest(notes.Feature))
//	page := s.User("ada").Get("/notes")
//
// It does not import package site, so that the tests in that package can use it too.
package sitetest

import (
	"context"
	"database/sql"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// App is what site.ForTest returns.
type App interface {
	Open(ctx context.Context, folder, databaseURL, fileFolder string, inBubble bool, send func(to, subject, body string)) (http.Handler, error)
	Close() error

	DB() *sql.DB
	Runtime() *runtime.Runtime
	Live() *web.Live
}

// Site is an open application.
type Site struct {
	*webtest.Site
	App     App
	Handler http.Handler // for httptest.NewServer, because a real browser needs a port
	Mailbox chan Mail    // the e-mails that NextMail has not returned yet
	t       *testing.T
}

// Mail is an e-mail that the application has sent.
type Mail struct{ To, Subject, Body string }

// Open runs the application until the test ends, on a database of its own that has all migrations.
func Open(t *testing.T, app App) Site {
	return OpenOn(t, app, "")
}

// OpenOn is Open on the database with an address, unless that is "". Two sites on one database are like two processes.
func OpenOn(t *testing.T, app App, databaseURL string) Site {
	logToTest(t)
	if databaseURL == "" {
		databaseURL = MigratedDatabase(t, app)
	}
	mailbox := make(chan Mail, 100)
	send := func(to, subject, body string) { mailbox <- Mail{to, subject, body} }
	handler, err := app.Open(t.Context(), Folder(), databaseURL, t.TempDir(), InBubble(), send)
	Must(t, err)
	ctx, stop := context.WithCancel(context.Background())
	stopped := make(chan error)
	go func() { stopped <- app.Runtime().Run(ctx) }()
	t.Cleanup(func() {
		stop()
		Must(t, <-stopped)
		Must(t, app.Close())
	})
	return Site{Site: webtest.Serve(t, app.Live(), handler), App: app, Handler: handler, Mailbox: mailbox, t: t}
}

// Folder returns the application's main folder.
func Folder() string { return mainFolder }

// mainFolder is found before the tests begin, because a test may change the working folder.
var mainFolder = findMainFolder()

func findMainFolder() string {
	folder, _ := os.Getwd() // without a folder, no test finds the migrations
	for ; folder != filepath.Dir(folder); folder = filepath.Dir(folder) {
		if _, err := os.Stat(filepath.Join(folder, "go.mod")); err == nil {
			break
		}
	}
	return folder
}

// InBubble reports whether the test runs in a synctest bubble, whose clock starts on 1 January 2000.
func InBubble() bool {
	return time.Now().Year() < 2020
}
