package dev

import (
	"io"
	"log"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/usererror"
)

// crash panics, and stores the line at which it does.
func crash(line *int) {
	_, _, *line, _ = runtime.Caller(0)
	*line += 2
	panic(`a "quoted" value`)
}

func TestPanicsAreFoundInEachLogFormat(t *testing.T) {
	root, err := os.Getwd()
	must(t, err)
	// The command builds without -trimpath, but this test may have been built with it.
	_, source, _, _ := runtime.Caller(0)
	untrimmed := strings.NewReplacer(source, filepath.Join(root, "output_test.go"))
	var line int
	library := func(h slog.Handler) {
		defer func() {
			p := usererror.NewPanicked(recover())
			slog.New(h).Error("request failed", "error", p, "stack", p.Stack)
		}()
		crash(&line)
	}
	server := func(logger *log.Logger) {
		s := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { crash(&line) }))
		s.Config.ErrorLog = logger
		s.Start()
		defer s.Close()
		if resp, err := s.Client().Get(s.URL); err == nil {
			_ = resp.Body.Close()
		}
	}
	for name, write := range map[string]func(io.Writer){
		"library, text":  func(w io.Writer) { library(slog.NewTextHandler(w, nil)) },
		"library, JSON":  func(w io.Writer) { library(slog.NewJSONHandler(w, nil)) },
		"net/http, log":  func(w io.Writer) { server(log.New(w, "", log.LstdFlags)) },
		"net/http, text": func(w io.Writer) { server(slog.NewLogLogger(slog.NewTextHandler(w, nil), slog.LevelWarn)) },
		"net/http, JSON": func(w io.Writer) { server(slog.NewLogLogger(slog.NewJSONHandler(w, nil), slog.LevelWarn)) },
	} {
		out := &output{root: root, templates: newTemplates(root, t.TempDir(), t.TempDir()), board: newBoard(), addresses: strings.NewReplacer()}
		out.templates.adoptLines()
		var printed strings.Builder
		write(&printed)
		_, err := io.WriteString(&stream{output: out, terminal: io.Discard}, untrimmed.Replace(printed.String()))
		must(t, err)
		s, _ := out.board.read()
		if p := s.Panic; p == nil || p.File != "output_test.go" || p.Line != line || p.Message != `panic: a "quoted" value` {
			t.Errorf("%s: got %+v, want line %d", name, p, line)
		}
	}
}
