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

// exported is what a request for a list's file selects.
type exported struct {
	id    string // of its result in the live query
	query *rows.Query
	marks rows.ExtraColumn // or nil
}

// export returns the handler of a list's file.
func (e *Engine) export(live *web.Live, list actors.AnyType, rowsOf func(*http.Request) (exported, error)) http.HandlerFunc {
	name := list.Definition().Name
	write := func(r *http.Request, file io.Writer) error {
		of, err := rowsOf(r)
		if err != nil {
			return err
		}
		ctx := r.Context()
		return e.exports.Run(ctx, e.userOf(ctx), func() error {
			// The user may have lost the right while the export waited.
			if err := e.host.Runtime().MayQuery(ctx, actors.Request{Type: name, ID: of.id, Operation: actors.SnapshotOp}); err != nil {
				return err
			}
			if err := of.query.WriteCSV(ctx, e.cfg.DB, file, of.marks); err != nil {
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
