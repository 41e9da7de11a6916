package site

// This file opens the application for tests. It is no test file, because the tests of features could not import one.

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"os"
	"strings"
	"sync"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// TestApp is the application for sitetest.Open.
type TestApp struct {
	*App // nil until it is open

	// HasAllFeatures makes a tab need the page of its parent. Otherwise that page is a stand-in, unless the test has its feature.
	HasAllFeatures bool

	chosen  []Feature
	changes []func(*config)
}

// testConfig is the part of config that only tests set.
type testConfig struct {
	features      []Feature
	lacksFeatures bool
}

// ForTest returns the application with these features in place of those in main.go. So a test compiles no other folder.
func ForTest(features ...Feature) *TestApp {
	return &TestApp{chosen: features}
}

// Open opens the application of a main folder with the settings of tests, and returns its handler. The caller runs its runtime, and closes it.
func (t *TestApp) Open(ctx context.Context, folder, databaseURL, fileFolder string, inBubble bool, send func(to, subject, body string)) (http.Handler, error) {
	prepareForTests(folder)
	cfg := config{
		baseURL:       "http://site.example",
		databaseURL:   databaseURL,
		keys:          [][]byte{[]byte(strings.Repeat("k", 32))},
		mailer:        testMailer(send),
		fileStore:     files.Dir(fileFolder),
		clientAddress: addressInHeader("Test-Address"),
		singleOwner:   inBubble, // the polls of a week would take minutes
		test:          testConfig{features: t.chosen, lacksFeatures: !t.HasAllFeatures},
	}
	for _, change := range t.changes {
		change(&cfg)
	}
	var err error
	if t.App, err = openApp(ctx, cfg); err != nil {
		return nil, err
	}
	handler, err := t.routes()
	if err != nil {
		return nil, errors.Join(err, t.Close())
	}
	return handler, nil
}

// Features returns the features of the open application, with those of this package.
func (t *TestApp) Features() []Feature { return t.features }

// Close closes the runtime and the database. The application can then be opened again.
func (t *TestApp) Close() error { return t.close() }

var preparedForTests sync.Once

// prepareForTests does for tests what Main does for the program.
func prepareForTests(folder string) {
	preparedForTests.Do(func() {
		source := os.DirFS(folder).(embeddedFiles)
		assets, migrations = source, source
		hashSettings.Memory = 8 // with the real settings, hashing the passwords of new users would take a third of the tests' CPU time
	})
}

type testMailer func(to, subject, body string)

func (send testMailer) send(_ context.Context, m message) error {
	send(m.to, m.subject, m.body)
	return nil
}

// addressInHeader lets a test choose the network address of a visitor.
func addressInHeader(name string) func(*http.Request) string {
	return func(r *http.Request) string { return cmp.Or(r.Header.Get(name), realtime.ClientAddress(r)) }
}

// standInRowPage shows only the tab in the address. Unlike the real page of a row, it does not check that the row exists.
func standInRowPage(table string) web.PageFunc {
	return func(r *http.Request) (templ.Component, error) {
		for _, list := range relatedListsOf(r, table) {
			if strings.HasSuffix(web.PageURL(r).Path, list.Path) {
				return standInPage(list.Label, list.Show(r)), list.May(r)
			}
		}
		return nil, actors.ErrNotFound
	}
}
