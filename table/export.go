package table

import (
	"bytes"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/tempfiles"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/web"
)

// export returns the handler of a list's file. The function rowsOf returns the id of a request's result in the live query, and its rows.
func (e *Engine) export(live *web.Live, list actors.AnyType, rowsOf func(*http.Request) (string, *rows.Query, error)) http.HandlerFunc {
	name := list.Definition().Name
	// The file is built in memory, so that a slow download keeps no connection to the database, and an error does not leave half a file.
	build := func(r *http.Request) (*bytes.Buffer, error) {
		id, q, err := rowsOf(r)
		if err != nil {
			return nil, err
		}
		if err := e.host.Runtime().MayQuery(r.Context(), actors.Request{Type: name, ID: id, Operation: actors.SnapshotOp}); err != nil {
			return nil, err
		}
		var file bytes.Buffer
		if err := q.WriteCSV(r.Context(), e.cfg.DB, &file); err != nil {
			return nil, fmt.Errorf("export %s: %w", name, err)
		}
		return &file, nil
	}
	return func(w http.ResponseWriter, r *http.Request) {
		defer tempfiles.Remove(r)
		file, err := build(r)
		if err != nil {
			live.Page(func(*http.Request) (templ.Component, error) { return nil, err }).ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", "text/csv; charset=utf-8")
		w.Header().Set("Content-Disposition", `attachment; filename="`+strings.ReplaceAll(name, "_", "-")+`.csv"`)
		w.Header().Set("Content-Length", strconv.Itoa(file.Len()))
		w.Header().Set("Cache-Control", "no-store")
		_, _ = file.WriteTo(w) // the browser reports a download that is shorter than its length
	}
}
