package dashboard

import (
	"bytes"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

type memo struct {
	Text string `json:"text"`
}

type scan struct {
	File actors.File `json:"file"`
}

var (
	memoForm = views.DefineForm[memo]("save_memo")
	scanForm = views.DefineForm[scan]("save_scan")
)

// fault makes calls fail or hang while it is set.
type fault struct{ fails, hangs atomic.Bool }

// strike ignores contexts, as a commit or a directory does.
func (f *fault) strike(text string) error {
	for f.hangs.Load() {
		time.Sleep(time.Second)
	}
	if f.fails.Load() {
		return errors.New(text)
	}
	return nil
}

type faultyFiles struct {
	files.Store
	fault
	puts atomic.Int64
}

func (s *faultyFiles) Put(ctx context.Context, name string, content io.Reader) error {
	s.puts.Add(1)
	if err := s.strike("bucket scans-7: access denied"); err != nil {
		return err
	}
	return s.Store.Put(ctx, name, content)
}

type faultyDatabase struct {
	*sqlite.Store
	writes, counts, reports fault
	warning                 error
}

// Warnings leaves out that the database is in memory.
func (db *faultyDatabase) Warnings() []error {
	if db.warning == nil {
		return nil
	}
	return []error{db.warning}
}

func (db *faultyDatabase) WriteRows(ctx context.Context, w store.RowsWrite) (store.Written, error) {
	if err := db.writes.strike("no such column: colour"); err != nil {
		return store.Written{}, err
	}
	return db.Store.WriteRows(ctx, w)
}

func (db *faultyDatabase) Count(ctx context.Context, limit int) (store.Counts, error) {
	if err := db.counts.strike("permission denied"); err != nil {
		return store.Counts{}, err
	}
	return db.Store.Count(ctx, limit)
}

func (db *faultyDatabase) WriteReport(ctx context.Context, process string, data []byte) error {
	if err := db.reports.strike("no room for reports"); err != nil {
		return err
	}
	return db.Store.WriteReport(ctx, process, data)
}

// office is a process with forms and a dashboard. Operators use other processes on the same database, without a bus.
type office struct {
	t      *testing.T
	db     *faultyDatabase
	folder string
	files  *faultyFiles
	web    *officeProcess

	deniesInspect, deniesDiagnose atomic.Bool

	mu       sync.Mutex
	measured []string // kind and outcome of each request, as Config.Metrics got them
}

type officeProcess struct {
	*runtime.Runtime
	live   *web.Live
	router chi.Router
	site   *webtest.Site
}

func newOffice(t *testing.T) *office {
	db, err := sqlite.Open(t.Context(), ":memory:")
	failOn(t, err)
	t.Cleanup(func() { _ = db.Close() })
	o := &office{t: t, db: &faultyDatabase{Store: db}, folder: t.TempDir()}
	o.files = &faultyFiles{Store: files.Dir(o.folder)}
	o.web = o.start(o.files)
	live, router := o.web.live, o.web.router
	withText, withFile := web.Answer{Stay: true, Editable: []string{"text"}}, web.Answer{Stay: true, Editable: []string{"file"}}
	router.Post("/memos", web.Write(live, memoForm, func(*http.Request, *sql.Tx, memo) (int, error) { return 1, nil }, withText))
	router.Post("/scans", web.Write(live, scanForm, func(*http.Request, *sql.Tx, scan) (int, error) { return 1, nil }, withFile))
	router.Post("/signs", web.Action(live, setSign, func(*http.Request) (actors.Ref[sign], error) { return signs.Ref("a"), nil }, web.Answer{Stay: true}))
	router.Post("/panics", web.Handle(live, memoForm, func(http.ResponseWriter, *http.Request, memo) (int, error) { panic("no ink") }, withText))
	return o
}

func (o *office) open(s files.Store) *officeProcess {
	log, policy := slog.New(slog.DiscardHandler), actors.InsecureAllowAll()
	policy.Administer = func(_ context.Context, r Access) error {
		if r.Action == "inspect" && o.deniesInspect.Load() || r.Action == "diagnose" && o.deniesDiagnose.Load() {
			return actors.ErrUnauthorized
		}
		return nil
	}
	rt, err := runtime.Open(o.t.Context(), o.db, runtime.Config{Types: []actors.AnyType{signs}, Policy: policy, Logger: log})
	failOn(o.t, err)
	live, err := web.New(rt, web.Config{Identify: identifyByHeader, Build: "test", Logger: log, Files: s, Metrics: o})
	failOn(o.t, err)
	return &officeProcess{Runtime: rt, live: live, router: chi.NewRouter()}
}

func (o *office) start(s files.Store) *officeProcess {
	p := o.open(s)
	ended := make(chan error)
	go func() { ended <- p.Run(o.t.Context()) }()
	o.t.Cleanup(func() {
		failOn(o.t, errors.Join(<-ended, p.Close()))
		// Close does not wait for a running test of the file store, which would create the folder again after its removal. Test does.
		p.ReportForms().Files.Test(context.Background())
	})
	p.live.Mount(p.router)
	Mount(p.router, "/ops", p.Runtime, p.live)
	Mount(p.router, "/status", p.Runtime, p.live, Public())
	p.site = webtest.Serve(o.t, p.live, p.router)
	waitForHub(p.live)
	return p
}

func (*office) Gauge(string, int)                          {}
func (*office) Count(string, string, int)                  {}
func (*office) Render(string, string, time.Duration, bool) {}

func (o *office) FormRequest(form, kind, outcome string, _ time.Duration) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.measured = append(o.measured, form+" "+kind+" "+outcome)
}

// command runs an admin command in a new process with a file store, which may be nil. It returns the output with single spaces.
func (o *office) command(s files.Store, args ...string) string {
	synctest.Wait()
	p := o.open(s)
	defer func() { _ = p.Close() }()
	var out strings.Builder
	code := admin.Command(o.t.Context(), p.Runtime, args, &out, &out)
	return fmt.Sprint(strings.Join(strings.Fields(out.String()), " "), " exit ", code)
}

func (o *office) wantProblems(parts ...string) {
	o.t.Helper()
	if len(parts) == 0 {
		parts = []string{"nothing needs attention exit 0"}
	}
	expectParts(o.t, o.command(nil, "problems"), parts...)
}

func (o *office) send(ctx context.Context, path, contentType string, body io.Reader) int {
	r, w := httptest.NewRequestWithContext(ctx, http.MethodPost, path, body), httptest.NewRecorder()
	r.Header.Set("Content-Type", contentType)
	r.Header.Set("Origin", "http://"+r.Host)
	r.Header.Set("Accept", "application/json")
	o.web.router.ServeHTTP(w, r)
	return w.Code
}

const urlEncoded = "application/x-www-form-urlencoded"

func (o *office) submit(path, fields string, want int) {
	o.t.Helper()
	if got := o.send(o.t.Context(), path, urlEncoded, strings.NewReader(fields)); got != want {
		o.t.Errorf("%s answers with %d, want %d", path, got, want)
	}
}

func (o *office) submitScan() int {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, err := form.CreateFormFile("file", "scan.txt")
	failOn(o.t, err)
	_, _ = fmt.Fprint(file, "a scan")
	failOn(o.t, form.Close())
	return o.send(o.t.Context(), "/scans", form.FormDataContentType(), &body)
}

func TestO18_FormThatAnswersWith500IsAProblemUntilItWorks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		p := o.start(nil).site.Visitor().Get("/ops")
		o.submit("/memos", "text=a", http.StatusOK)
		o.submit("/memos", "unknown=a", http.StatusUnprocessableEntity)
		time.Sleep(time.Second)
		o.db.writes.fails.Store(true)
		for range 312 {
			o.submit("/memos", "text=a", http.StatusInternalServerError)
		}
		const problem = "Form save_memo: 312 requests have failed since 00:00:01."
		o.wantProblems("fail "+problem, "The last (submit at 00:00:01) got status 500.", "no such column: colour", "exit 1")
		p.Wait(".notes .is-bad code:contains('no such column: colour')")
		wantProblems(t, p, problem)
		p.WaitText("#forms b.bad", "312")
		expectParts(t, o.command(nil, "rates"), "submits of save_memo", " 314 1 312 ")
		if want := []string{"save_memo submit accepted", "save_memo submit refused", "save_memo submit failed"}; !slices.Equal(slices.Compact(o.measured), want) {
			t.Errorf("the metrics are %q, want %q", o.measured, want)
		}

		o.deniesInspect.Store(true)
		for _, path := range []string{"/ops", "/status"} {
			other := o.web.site.Visitor().Get(path)
			wantProblems(t, other, problem)
			other.WaitNone(".notes code")
			other.Close()
		}
		p.Close()
		wantAbsent(t, o.command(nil, "problems"), "colour")

		time.Sleep(90 * time.Second) // nothing shows that the cause has ended
		o.wantProblems("warn "+problem, "exit 0")
		o.db.writes.fails.Store(false)
		o.submit("/memos", "text=a", http.StatusOK)
		time.Sleep(refresh) // until the next report
		o.wantProblems()
	})
}

func TestO18_FormThatFailsForSomeVisitorsIsAProblem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		for range 3 {
			o.submit("/panics", "text=a", http.StatusInternalServerError)
			time.Sleep(time.Second)
			o.submit("/memos", "text=a", http.StatusOK)
		}
		o.wantProblems("fail Form save_memo: 3 requests have failed", "no ink")
		time.Sleep(15 * time.Second)
		o.wantProblems()
	})
}

func TestO18_CommitsThatHangAreAProblem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		p := o.web.site.Visitor().Get("/ops")
		var visitors sync.WaitGroup
		slowBody, upload := io.Pipe()
		visitors.Go(func() { o.send(t.Context(), "/memos", urlEncoded, slowBody) }) // waiting for a visitor is no problem
		o.db.writes.hangs.Store(true)
		visitors.Go(func() { o.submit("/memos", "text=a", http.StatusOK) })
		time.Sleep(40 * time.Second)
		const problem = "Form save_memo hangs: 1 request has waited for more than 30 s."
		wantProblems(t, p, problem)
		o.wantProblems("fail "+problem, "exit 1")

		o.db.writes.hangs.Store(false)
		failOn(t, upload.Close())
		visitors.Wait()
		time.Sleep(2 * refresh)
		p.Wait(".notes .is-good")
	})
}

func TestO18_VisitorWhoLeavesCountsOnlyAfterALongWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		o.submit("/signs", "value=a", http.StatusOK)
		expectParts(t, o.command(nil, "pause", "sign/a"), "exit 0")
		leaveAfter := func(wait time.Duration) {
			ctx, leave := context.WithCancel(t.Context())
			defer leave()
			time.AfterFunc(wait, leave)
			o.send(ctx, "/signs", urlEncoded, strings.NewReader("value=b"))
		}
		leaveAfter(time.Second)
		o.wantProblems()
		leaveAfter(4500 * time.Millisecond)
		o.wantProblems("warn Form sign.set: 1 request has failed", "had no answer when its visitor left")
		o.submit("/signs", "value=c", http.StatusAccepted)
		o.wantProblems("warn Form sign.set: 2 requests have failed", "was stored, but not handled in time")

		expectParts(t, o.command(nil, "resume", "sign/a"), "exit 0")
		time.Sleep(time.Minute)
		o.wantProblems()
	})
}

func TestO18_FileStoreThatCannotBeWrittenIsAProblem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		time.Sleep(time.Minute)
		if n := o.files.puts.Load(); n > 0 {
			t.Errorf("%d files were written although no operator looks", n)
		}
		o.files.fails.Store(true)
		o.wantProblems("fail The file store cannot be written. These forms cannot take files: save_scan.", "scans-7: access denied", "exit 1")
		if status := o.submitScan(); status < http.StatusInternalServerError {
			t.Errorf("the submit has status %d", status)
		}
		p := o.web.site.Visitor().Get("/ops")
		wantProblems(t, p, "The file store cannot be written.", "Form save_scan: 1 request has failed since "+time.Now().UTC().Format(time.TimeOnly)+".")
		public := o.web.site.Visitor().Get("/status")
		public.WaitNone(".notes code")
		public.Close()

		o.files.fails.Store(false) // both end without another submit
		time.Sleep(5 * time.Second)
		p.Wait(".notes .is-good")
		p.Close()

		time.Sleep(time.Minute)
		o.files.hangs.Store(true)
		o.wantProblems("fail The file store cannot be written.", "no answer within 5s")
		o.files.hangs.Store(false)
		time.Sleep(time.Minute)
		o.wantProblems()
	})
}

func TestO18_DoctorWritesAFile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		own := &faultyFiles{Store: o.files.Store}
		expectParts(t, o.command(own, "doctor"), "pass files a file was written", "exit 0")
		own.fails.Store(true)
		expectParts(t, o.command(own, "doctor"), "fail files in this process: write a file: bucket scans-7: access denied", "exit 1")

		time.Sleep(time.Minute)
		o.files.fails.Store(true) // the command has no store, or more rights than the server
		expectParts(t, o.command(nil, "doctor"), "fail files on host", "access denied", "exit 1")
		failOn(t, filepath.WalkDir(o.folder, func(path string, _ fs.DirEntry, err error) error {
			if path != o.folder {
				t.Errorf("%s was left", path)
			}
			return err
		}))
	})
}

func TestOverviewQuotesAFailingCheckToThoseWhoMayDiagnose(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		finding := "fsync is off:" + strings.Repeat(" a long repair", 50)
		o.db.warning = errors.New(finding)
		o.web.site.Visitor().Get("/ops").WaitText(".notes [data-problem^=check] code", finding)
		o.wantProblems(`warn The check "durability" does not pass. ` + finding)

		o.deniesDiagnose.Store(true)
		for _, path := range []string{"/ops", "/status"} {
			p := o.web.site.Visitor().Get(path)
			p.Wait(".notes [data-problem^=check]")
			p.WaitNone(".notes code")
		}
		wantAbsent(t, o.command(nil, "problems"), "fsync")
	})
}

func TestO19_OverviewIsNotGreenWhileAReportIsMissing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		other := o.start(nil)
		client := o.open(nil) // does not run, so no report is expected
		defer func() { _ = client.Close() }()
		o.db.reports.fails.Store(true)
		time.Sleep(time.Second)
		p := other.site.Visitor().Get("/ops")
		o.wantProblems("warn 2 processes have not reported.")
		p.Wait(".notes strong:contains('Not all processes have reported')")
		p.WaitNone(".notes .is-good")

		o.db.reports.fails.Store(false)
		time.Sleep(10 * time.Second)
		p.Wait(".notes .is-good")
	})
}

func TestO19_OverviewIsBehindWhileItsReadHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t)
		p := o.web.site.Visitor().Get("/ops")
		o.db.counts.hangs.Store(true)
		time.Sleep(10 * time.Second)
		p.Wait("main [data-ls-status=behind] .if-stale")
		o.db.counts.hangs.Store(false)
		time.Sleep(10 * time.Second)
		p.Wait("main [data-ls-status=connected] .is-good")
	})
}
