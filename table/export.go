package table

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/tempfiles"
	"github.com/lockstep-go/lockstep/table/internal/export"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/web"
)

// export returns the handler of a list's file. The function rowsOf returns the id of a request's result in the live query, and its rows.
func (e *Engine) export(live *web.Live, list actors.AnyType, rowsOf func(*http.Request) (string, *rows.Query, error)) http.HandlerFunc {
	name := list.Definition().Name
	write := func(r *http.Request, file io.Writer) error {
		id, q, err := rowsOf(r)
		if err != nil {
			return err
		}
		ctx := r.Context()
		return e.exports.Run(ctx, e.userOf(ctx), func() error {
			// The user may have lost the right while the export waited.
			if err := e.host.Runtime().MayQuery(ctx, actors.Request{Type: name, ID: id, Operation: actors.SnapshotOp}); err != nil {
				return err
			}
			if err := q.WriteCSV(ctx, e.cfg.DB, file); err != nil {
				return fmt.Errorf("export %s: %w", name, err)
			}
			return nil
		})
	}
	return func(w http.ResponseWriter, r *http.Request) {
		defer tempfiles.Remove(r)
		var file export.File
		defer file.Close()
		if err := write(r, &file); err != nil {
			live.Page(func(*http.Request) (templ.Component, error) { return nil, err }).ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", "text/csv; charset=utf-8")
		w.Header().Set("Content-Disposition", `attachment; filename="`+strings.ReplaceAll(name, "_", "-")+`.csv"`)
		w.Header().Set("Content-Length", strconv.FormatInt(file.Size(), 10))
		w.Header().Set("Cache-Control", "no-store")
		_, _ = io.Copy(w, file.Content()) // the browser reports a download that is shorter than its length
	}
}

// userOf returns "" in a program that has no Config.UserID.
func (e *Engine) userOf(ctx context.Context) string {
	if e.cfg.UserID == nil {
		return ""
	}
	return e.cfg.UserID(ctx)
}
