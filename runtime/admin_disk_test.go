package runtime_test

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// smallDisk is a store on a disk of 20 GB, which is full while its writes fail.
type smallDisk struct {
	*breakable
	store.File
	free int64
}

func (d *smallDisk) Traits() store.Traits { return store.Traits{File: d} }

func (d *smallDisk) Disk() store.Disk { return store.Disk{Free: d.free, Total: 20e9} }

func (d *smallDisk) Register(ctx context.Context, p store.Process) error {
	if err := errorIn(&d.writes); err != nil {
		return err
	}
	return d.breakable.Register(ctx, p)
}

func TestProcessStartsOnAFullDiskAndWorksOnceThereIsSpace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := openMailroom(t)
		m.stop()
		var logged strings.Builder
		m.cfg.Logger = slog.New(slog.NewTextHandler(&logged, nil))
		db := &smallDisk{breakable: m.db, File: m.db.Traits().File}
		m.db.writes.Store(new(fmt.Errorf("%w: database or disk is full (13)", store.ErrDiskFull)))

		alone := m.cfg
		alone.SingleOwner = true
		if _, err := runtime.Open(t.Context(), db, alone); !strings.Contains(fmt.Sprint(err), "disk is full") {
			t.Errorf("a process that cannot exclude others has started: %v", err)
		}
		rt, err := runtime.Open(t.Context(), db, m.cfg)
		m.must(err)
		ctx, stop := context.WithCancel(t.Context())
		ended := make(chan error)
		go func() { ended <- rt.Run(ctx) }()
		time.Sleep(10*time.Minute - time.Second)
		if !rt.Ready() {
			t.Error("the process is not ready")
		}

		m.db.writes.Store(nil)
		time.Sleep(time.Minute)
		for free, verdict := range map[int64]runtime.Verdict{0: runtime.Fail, 900e6: runtime.Warn, 1100e6: ""} {
			db.free = free
			report, err := rt.Admin().Doctor(t.Context())
			m.must(err)
			verdictOf := func(name string) runtime.Verdict {
				checks := append(report.Checks, runtime.Check{Name: name})
				return checks[slices.IndexFunc(checks, func(c runtime.Check) bool { return c.Name == name })].Verdict
			}
			if verdictOf("disk") != verdict || verdictOf("round trip") != runtime.Pass {
				t.Errorf("with %d bytes left, the doctor finds %v", free, report.Checks)
			}
		}
		stop()
		m.must(<-ended)
		m.must(rt.Close())
		if lines := strings.Count(logged.String(), "disk is full"); lines < 1 || lines > 10 {
			t.Errorf("the log has %d lines about ten minutes with a full disk", lines)
		}
	})
}
