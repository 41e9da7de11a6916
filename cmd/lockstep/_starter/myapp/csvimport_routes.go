package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"

	"example.com/myapp/internal/csvfile"
	"example.com/myapp/internal/csvimport"
	"example.com/myapp/internal/table"
)

// csvImportLimit is the tag max of csvImportFile for people.
const csvImportLimit = "50 MB"

// csvImportFile is the input of csvImportUpload. It has no tag accept, because package csvfile explains better what is wrong with a file.
type csvImportFile struct {
	File actors.File `json:"file" max:"50MB"`
}

func (in csvImportFile) Validate(p *actors.Problems) {
	p.Check("file", in.File.Key != "", "missing", "Choose a CSV file.")
}

// All lists share these forms.
var (
	csvImportUpload   = views.DefineForm[csvImportFile]("upload_csv_import")
	csvImportDecision = views.DefineForm[csvimport.Decision]("decide_csv_import")

	csvImportRules = []actors.Rule{
		web.Senders(csvImportUpload, mayUseCSVImport[csvImportFile]),
		web.Senders(csvImportDecision, mayUseCSVImport[csvimport.Decision]),
	}
)

var errNoCSVImport = web.Fail(http.StatusNotFound, "no_import", "This import does not exist, or has expired.")

// csvImportKey is the key of the *csvImport in the context of its routes.
type csvImportKey struct{}

func mayUseCSVImport[In any](r *http.Request, _ In) error {
	c, ok := r.Context().Value(csvImportKey{}).(*csvImport)
	if !ok {
		return actors.ErrUnauthorized
	}
	return c.allow(r.Context(), c.keyOf(r))
}

func (c *csvImport) provide(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), csvImportKey{}, c)))
	})
}

func (c *csvImport) keyOf(r *http.Request) csvimport.Key {
	return csvimport.Key{Resource: c.name, UserID: userOf(r.Context()).ID, Scope: c.scopeOf(r), ID: r.PathValue("csvImport")}
}

// csvImportPages has the handlers of one list's import.
type csvImportPages struct {
	*csvImport
	a *app
}

// csvImportRoutes adds the pages of an import below the route of a list. Call it for each route that shows the list.
func (a *app) csvImportRoutes(r chi.Router, list string, c *csvImport) { //nolint:unused // for generated code
	p := csvImportPages{c, a}
	toImport := web.Result(func(r *http.Request, id string) string { return r.URL.EscapedPath() + "/" + id })

	r = r.With(c.provide)
	r.Get(list+"/import", a.live.Page(p.showUpload))
	r.Post(list+"/import", web.Handle(a.live, csvImportUpload, p.upload, web.Answer{NextFrom: toImport, Again: p.showUpload}))
	r.Get(list+"/import/{csvImport}", a.live.Page(p.showImport))
	r.Post(list+"/import/{csvImport}", web.Write(a.live, csvImportDecision, p.decide,
		web.Answer{Stay: true, Again: p.showImport, FlashFrom: web.Result(flashOfCSVImport)}))
	r.Get(list+"/import/{csvImport}/errors.csv", p.sendProblems)
}

func (p csvImportPages) showUpload(r *http.Request) (templ.Component, error) {
	imp, err := p.begin(r)
	if err != nil {
		return nil, err
	}
	return p.uploadPage(imp), nil
}

// begin returns an import without a file. It answers 404 if the path names a row that the user cannot choose.
func (p csvImportPages) begin(r *http.Request) (csvimport.Import, error) {
	ctx := r.Context()
	imp := csvimport.Import{Key: p.keyOf(r), List: strings.TrimSuffix(r.URL.EscapedPath(), "/import")}
	if err := p.allow(ctx, imp.Key); err != nil {
		return imp, err
	}
	for _, parent := range p.parents {
		id := r.PathValue(parent.parameter)
		if unescaped, err := url.PathUnescape(id); err == nil && r.URL.RawPath != "" { // chi has matched the escaped path
			id = unescaped
		}
		if id == "" {
			continue
		}
		choice, err := p.findChoice(ctx, p.rows(imp.Scope), parent.field, id)
		if err != nil {
			return imp, err
		}
		imp.Presets = append(imp.Presets, csvimport.Preset{Field: parent.field, ID: choice.ID, Label: choice.Label})
	}
	return imp, nil
}

func (p csvImportPages) findChoice(ctx context.Context, rows table.Importer, field, id string) (views.Choice, error) {
	tx, err := p.a.db.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return views.Choice{}, err
	}
	defer rollBack(tx)
	choices, err := rows.Choices(ctx, tx, field, id)
	if err != nil {
		return views.Choice{}, err
	}
	if len(choices) == 0 {
		return views.Choice{}, actors.ErrNotFound
	}
	return choices[0], nil
}

// upload moves the file from the store into the database, because the store can be a folder that other processes lack.
func (p csvImportPages) upload(_ http.ResponseWriter, r *http.Request, in csvImportFile) (string, error) {
	ctx := r.Context()
	defer func() {
		if err := files.Delete(context.WithoutCancel(ctx), p.a.config.fileStore, in.File); err != nil {
			slog.Warn("the upload of an import stays in the file store", "error", err)
		}
	}()
	imp, err := p.begin(r)
	if err != nil {
		return "", err
	}
	content, err := files.Open(ctx, p.a.config.fileStore, in.File)
	if err != nil {
		return "", fmt.Errorf("open the upload: %w", err)
	}
	defer func() { _ = content.Close() }() // it was only read
	imp.Name, imp.Digest = in.File.Name, in.File.Digest
	id, err := p.a.csvImports.Upload(ctx, p.rows(imp.Scope), imp, content)
	if refusal, ok := errors.AsType[csvfile.Refusal](err); ok {
		return "", actors.RejectField("file", "unreadable", string(refusal))
	}
	return id, err
}

func (p csvImportPages) showImport(r *http.Request) (templ.Component, error) {
	imp, err := p.find(r)
	if err != nil {
		return nil, err
	}
	page, _ := strconv.Atoi(web.PageURL(r).Query().Get("page")) // any other text is the first page
	return p.importPage(imp, page), nil
}

func (p csvImportPages) find(r *http.Request) (csvimport.Import, error) {
	key := p.keyOf(r)
	if err := p.allow(r.Context(), key); err != nil {
		return csvimport.Import{}, err
	}
	imp, err := csvimport.Find(r.Context(), p.a.db, key)
	if errors.Is(err, sql.ErrNoRows) {
		return imp, errNoCSVImport
	}
	return imp, err
}

func (p csvImportPages) decide(r *http.Request, tx *sql.Tx, d csvimport.Decision) (checksAgain bool, err error) {
	key := p.keyOf(r)
	checksAgain, err = p.a.csvImports.Decide(r.Context(), tx, p.rows(key.Scope), key, d)
	if errors.Is(err, sql.ErrNoRows) {
		return false, errNoCSVImport
	}
	return checksAgain, err
}

func flashOfCSVImport(_ *http.Request, checksAgain bool) string {
	if checksAgain {
		return "Nothing is imported yet. After your changes, the file is checked again."
	}
	return ""
}

func (p csvImportPages) sendProblems(w http.ResponseWriter, r *http.Request) {
	imp, err := p.find(r)
	if err != nil {
		p.a.live.Page(func(*http.Request) (templ.Component, error) { return nil, err }).ServeHTTP(w, r)
		return
	}
	w.Header().Set("Content-Type", "text/csv; charset=utf-8")
	w.Header().Set("Content-Disposition", `attachment; filename="errors.csv"`)
	w.Header().Set("Cache-Control", "no-store")
	if err := p.a.csvImports.WriteProblems(r.Context(), w, imp); err != nil && r.Context().Err() == nil {
		slog.Error("send the errors of an import", "error", err)
		panic(http.ErrAbortHandler) // makes the browser report a broken download
	}
}
