package dashboard

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

func TestProcessesPageShowsLoadAndMissedHeartbeats(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newSignApp(t)
		a.set(a.web, "first")
		openSign(a.web.site, "ines", "a")
		a.must(a.Register(t.Context(), store.Process{ID: "silent", Host: "web-3", PID: 7}))
		page := a.worker.site.Visitor().Get("/ops/processes")
		row := "#process-" + a.web.ProcessID()
		expectParts(t, page.Text(row), "running", "no current report")
		time.Sleep(9 * time.Second)
		page.WaitText(row+` [data-l="Pages"]`, "1")
		// Either process can have claimed the message.
		heldBy := func(p *signProcess) string { return page.Text("#process-" + p.ProcessID() + ` [data-l="Actors held"]`) }
		if inWeb, inWorker := heldBy(a.web), heldBy(a.worker); inWeb+inWorker != "1" {
			t.Errorf("the processes hold %q and %q actors, want one in all", inWeb, inWorker)
		}
		page.WaitNone("main .verdict")
		time.Sleep(40 * time.Second)
		expectParts(t, page.Text("main .verdict"), "web-3 (pid 7) has sent no heartbeat for 48 s. In 12 s, other processes take over its work.")
	})
}

func TestChecksWriteOnlyWhenAnOperatorRunsThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t, runtime.Config{})
		if body := f.get("/processes").body; !strings.Contains(body, "durability") || strings.Contains(body, "round trip") {
			t.Error("a GET must show the checks that read, and no others")
		}
		f.post("/processes/check", nil)
		expectParts(t, f.get("/processes").body, "round trip", "These checks need attention: configuration")
		f.post("/processes/recover", nil)
		f.refuse("diagnose")
		if body := f.get("/processes").body; !strings.Contains(body, "No dead process") || strings.Contains(body, "durability") {
			t.Error("an operator who may not diagnose must see the page without the checks")
		}
	})
}

func TestPublicProcessesHaveNoIDsOrHosts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t, runtime.Config{}, Public())
		body := f.get("/processes").body + f.get("/processes.json").body
		expectParts(t, body, "Process 1")
		for _, private := range []string{f.rt.ProcessID(), `"host"`, `"pid"`, "durability"} {
			if strings.Contains(body, private) {
				t.Errorf("the page contains %q", private)
			}
		}
	})
}

func TestOldDataIsDeletedAfterAPreview(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newSignApp(t)
		a.set(a.web, "first")
		a.set(a.web, "second")
		time.Sleep(5 * time.Second)
		synctest.Wait() // background work must not run while the clock jumps
		a.Offset(49 * time.Hour)
		mara := &fixture{t: t, site: a.web.site, mara: a.web.site.Visitor()}
		expectParts(t, mara.get("/processes/prune?days=3").body, "Delete 0 messages?")
		for _, c := range [][2]string{{"days=2", "2 messages"}, {"days=2&what=instances&type=sign", "1 actor"}} {
			path := "/processes/prune?" + c[0]
			expectParts(t, mara.get(path).body, "Delete "+c[1]+"?")
			mara.post(path, url.Values{keyField: {"k"}})
			expectParts(t, mara.get(path).body, "Deleted "+c[1]+".", "Delete 0 ")
		}
		for _, query := range []string{"days=0", "days=x", "what=all", "what=instances"} {
			if got := mara.get("/processes/prune?" + query).status; got != http.StatusBadRequest {
				t.Errorf("%s: status %d", query, got)
			}
		}
	})
}

func TestRightToPreviewIsEnoughForThePreviewOnly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t, runtime.Config{})
		f.refuse("prune")
		expectParts(t, f.get("/processes/prune").body, "Delete 0 messages?")
		if got := f.post("/processes/prune", url.Values{keyField: {"k"}}).status; got != http.StatusForbidden {
			t.Errorf("deleting has status %d", got)
		}
	})
}
