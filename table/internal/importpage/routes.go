package importpage

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/tempfiles"
	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/csvimport"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// maxSize is the tag max of upload for people.
const maxSize = "50 MB"

// upload is the input of uploadForm. It has no tag accept, because package csvfile explains better what is wrong with a file.
type upload struct {
	File actors.File `json:"file" max:"50MB" label:"CSV file"`
}

func (in upload) Validate(p *actors.Problems) {
	p.Check("file", in.File.Key != "", "missing", textChooseFile)
}

// All lists share these forms.
var (
	uploadForm   = views.DefineForm[upload]("upload_csv_import")
	decisionForm = views.DefineForm[csvimport.Decision]("decide_csv_import")
)

// FormRules returns the rules of the forms. They ask the rule of the list whose route has got the request.
func FormRules() []actors.Rule {
	return []actors.Rule{web.Senders(uploadForm, maySend[upload]), web.Senders(decisionForm, mayDecide)}
}

// pagesKey is the key of the *Pages in the context of their forms.
type pagesKey struct{}

func maySend[In any](r *http.Request, _ In) error {
	p, ok := r.Context().Value(pagesKey{}).(*Pages)
	if !ok {
		return actors.ErrUnauthorized
	}
	_, err := p.allowedRef(r)
	return err
}

func mayDecide(r *http.Request, d csvimport.Decision) error {
	if err := maySend(r, d); err != nil || d.Choice != "undo" {
		return err
	}
	p := r.Context().Value(pagesKey{}).(*Pages)
	return p.Allow(r.Context(), p.ScopeOf(r), csvimport.MayUndo)
}

// Pages has the handlers of one list's import.
type Pages struct {
	*List
	Live   *web.Live
	DB     *sql.DB
	Files  files.Store
	Engine *csvimport.Engine
	UserID func(context.Context) string
	Frame  func(title string) templ.Component
}

// Routes returns the handlers below the path of a list, by patterns that chi and net/http both understand.
func (p *Pages) Routes(list string) map[string]http.Handler {
	start := strings.TrimSuffix(list, "/") + "/import"
	one := start + "/{csvImport}"
	toImport := web.Result(func(r *http.Request, id string) string { return r.URL.EscapedPath() + "/" + id })
	return map[string]http.Handler{
		"GET " + start:                p.Live.Page(p.showUpload),
		"POST " + start:               p.provide(web.Handle(p.Live, uploadForm, p.upload, web.Answer{NextFrom: toImport, Again: p.showUpload})),
		"GET " + one:                  p.Live.Page(p.showImport),
		"POST " + one:                 p.provide(web.WriteCommand(p.Live, decisionForm, p.decide, web.Answer{Stay: true, Again: p.showImport})),
		"GET " + one + "/errors.csv":  p.download("errors.csv", p.Engine.WriteProblems),
		"GET " + one + "/skipped.csv": p.download("skipped.csv", p.Engine.WriteSkipped),
		"GET " + one + "/changes.csv": p.download("changes.csv", p.Engine.WriteChanges),
		"GET " + one + "/newer.csv":   p.download("newer.csv", p.Engine.WriteNewer),
		"GET " + one + "/kept.csv":    p.download("kept.csv", p.Engine.WriteKept),
	}
}

func (p *Pages) provide(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), pagesKey{}, p)))
	})
}

func (p *Pages) refOf(r *http.Request) csvimport.Ref {
	return csvimport.Ref{Resource: p.Name, UserID: p.UserID(r.Context()), Scope: p.ScopeOf(r), ID: r.PathValue("csvImport")}
}

// allowedRef is refOf that asks the rule.
func (p *Pages) allowedRef(r *http.Request) (csvimport.Ref, error) {
	ref := p.refOf(r)
	return ref, p.allow(r.Context(), ref.UserID, ref)
}

func (p *Pages) showUpload(r *http.Request) (templ.Component, error) {
	imp, err := p.begin(r)
	if err != nil {
		return nil, err
	}
	return p.uploadPage(p.wordingIn(imp.Scope), imp), nil
}

// begin returns an import without a file. It answers 404 if the path names a row that the user cannot choose.
func (p *Pages) begin(r *http.Request) (csvimport.Import, error) {
	ref, err := p.allowedRef(r)
	if err != nil {
		return csvimport.Import{}, err
	}
	imp := csvimport.Import{Ref: ref, List: strings.TrimSuffix(r.URL.EscapedPath(), "/import")}
	for _, parent := range p.Parents {
		id := pathValue(r, parent.Parameter)
		if id == "" {
			continue
		}
		choice, err := p.findChoice(r.Context(), p.RowsOfUser(r.Context(), ref.Scope), parent.Field, id)
		if err != nil {
			return imp, err
		}
		imp.Presets = append(imp.Presets, csvimport.Preset{Field: parent.Field, ID: choice.ID, Label: choice.Label})
	}
	return imp, nil
}

// pathValue returns a parameter without its escapes. http.ServeMux has removed them, but chi returns a segment of a RawPath as it is.
func pathValue(r *http.Request, name string) string {
	value := r.PathValue(name)
	if unescaped, err := url.PathUnescape(value); err == nil && slices.Contains(strings.Split(r.URL.RawPath, "/"), value) {
		return unescaped
	}
	return value
}

func (p *Pages) findChoice(ctx context.Context, into *importer.Importer, field, id string) (rows.Choice, error) {
	tx, err := p.DB.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return rows.Choice{}, err
	}
	defer func() { _ = tx.Rollback() }() // it has written nothing
	choices, err := into.Choices(ctx, tx, field, id)
	if err != nil {
		return rows.Choice{}, err
	}
	if len(choices) == 0 {
		return rows.Choice{}, actors.ErrNotFound
	}
	return choices[0], nil
}

// upload moves the file from the store into the database, because the store can be a folder that other processes lack.
func (p *Pages) upload(_ http.ResponseWriter, r *http.Request, in upload) (string, error) {
	ctx := r.Context()
	defer func() {
		if err := files.Delete(context.WithoutCancel(ctx), p.Files, in.File); err != nil {
			slog.Warn("the upload of an import stays in the file store", "error", err)
		}
	}()
	imp, err := p.begin(r)
	if err != nil {
		return "", err
	}
	content, err := files.Open(ctx, p.Files, in.File)
	if err != nil {
		return "", fmt.Errorf("open the upload: %w", err)
	}
	defer func() { _ = content.Close() }() // it was only read
	imp.Name, imp.Digest = in.File.Name, in.File.Digest
	into := p.RowsOfUser(ctx, imp.Scope)
	id, err := p.Engine.Upload(ctx, into, imp, content)
	if refusal, ok := errors.AsType[*csvfile.Refusal](err); ok {
		return "", actors.RejectField("file", "unreadable", refusal.In(into.Locale))
	}
	return id, err
}

func (p *Pages) showImport(r *http.Request) (templ.Component, error) {
	imp, err := p.find(r)
	if err != nil {
		return nil, err
	}
	page := func(parameter string) int {
		number, _ := strconv.Atoi(web.PageURL(r).Query().Get(parameter)) // any other text is the first page
		return number
	}
	at := imp.At(page(errorPage), page(recordPage))
	at.NewerPage = page(newerPage)
	return p.importPage(p.wordingIn(imp.Scope), imp, at), nil
}

func (p *Pages) find(r *http.Request) (csvimport.Import, error) {
	ref, err := p.allowedRef(r)
	if err != nil {
		return csvimport.Import{}, err
	}
	imp, err := csvimport.Find(r.Context(), p.DB, ref)
	return imp, p.explainMissing(ref, err)
}

func (p *Pages) explainMissing(ref csvimport.Ref, err error) error {
	if errors.Is(err, sql.ErrNoRows) {
		return web.Fail(http.StatusNotFound, "no_import", p.wordingIn(ref.Scope).Say(textNoImport))
	}
	return err
}

func (p *Pages) decide(r *http.Request, tx *sql.Tx, d csvimport.Decision) error {
	ref := p.refOf(r)
	return p.explainMissing(ref, p.Engine.Decide(r.Context(), tx, p.Rows(ref.Scope), ref, d))
}

func (p *Pages) download(name string, write func(context.Context, io.Writer, *importer.Importer, csvimport.Import) error) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer tempfiles.Remove(r)
		imp, err := p.find(r)
		if err != nil {
			p.Live.Page(func(*http.Request) (templ.Component, error) { return nil, err }).ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", "text/csv; charset=utf-8")
		w.Header().Set("Content-Disposition", `attachment; filename="`+name+`"`)
		w.Header().Set("Cache-Control", "no-store")
		if err := write(r.Context(), w, p.Rows(imp.Scope), imp); err != nil && r.Context().Err() == nil {
			slog.Error("send a file of an import", "file", name, "error", err)
			panic(http.ErrAbortHandler) // makes the browser report a broken download
		}
	})
}
