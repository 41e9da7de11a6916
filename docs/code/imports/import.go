// Package imports shows the progress of an import, as docs/recipes/progress-bar.md describes.
package imports

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Import is the state of the latest import of contacts.
type Import struct {
	Number int    `json:"number"` // counts the imports
	Status string `json:"status"` // "", "running", "done", "cancelled" or "failed"
	Rows   Count  `json:"rows"`
}

// Count is how far an import is.
type Count struct {
	Done  int `json:"done"`
	Total int `json:"total"`
}

// Run names one import, so that a late report or click does not affect the next one.
type Run struct {
	Number int `json:"number"`
}

var (
	Imports = actors.Define("import", func() Import { return Import{} })
	Start   = actors.BareCommand(Imports, "start", (*Import).Start)
	Cancel  = actors.Command(Imports, "cancel", (*Import).Cancel)
	Current = actors.Observable(Imports, "current", func(i Import) Import { return i })
)

var (
	CopyRows = actors.Effect[Run, actors.None](Imports, "copy_rows")
	Copied   = actors.Reports(CopyRows, "copied", (*Import).Copied)
)

func init() {
	CopyRows.Timeout(time.Hour)
	CopyRows.MaxAttempts(3)
	CopyRows.Done(actors.Command(Imports, "done", (*Import).Done))
	CopyRows.Failed(actors.Command(Imports, "failed", (*Import).Failed))
}

// Contacts reads the rows of an import and stores them. Save must accept a row twice, because another attempt begins with the first row.
type Contacts interface {
	Read(ctx context.Context, importID string) ([]string, error)
	Save(ctx context.Context, row string) error
}

func copyRowsWith(contacts Contacts) actors.Executor {
	return CopyRows.By(func(ctx context.Context, call actors.EffectCall[Run]) (actors.None, error) {
		rows, err := contacts.Read(ctx, call.ActorID)
		if err != nil {
			return actors.None{}, err
		}
		for n, row := range rows {
			if err := contacts.Save(ctx, row); err != nil {
				return actors.None{}, err
			}
			if err := Copied.Report(ctx, Count{Done: n + 1, Total: len(rows)}); err != nil {
				return actors.None{}, err
			}
		}
		return actors.None{}, nil
	})
}

// Start begins an import, unless one is running.
func (i *Import) Start(t *actors.Turn[Import]) error {
	if i.Status != "running" {
		*i = Import{Number: i.Number + 1, Status: "running"}
		CopyRows.Emit(t, Run{Number: i.Number})
	}
	return nil
}

// Copied keeps the newest count. Its rejection ends the executor's context.
func (i *Import) Copied(_ *actors.Turn[Import], report actors.Reported[Run, Count]) error {
	if !i.isRunning(report.Args) {
		return actors.Reject("cancelled", "")
	}
	if report.First {
		i.Rows = Count{}
	}
	if n := len(report.Items); n > 0 {
		i.Rows = report.Items[n-1]
	}
	return nil
}

// Cancel ends an import. The rows that were saved stay.
func (i *Import) Cancel(_ *actors.Turn[Import], run Run) error {
	i.finish(run, "cancelled")
	return nil
}

// Done runs after the last report.
func (i *Import) Done(_ *actors.Turn[Import], done actors.Done[Run, actors.None]) error {
	i.finish(done.Args, "done")
	return nil
}

// Failed runs after the last attempt, and after a rejection.
func (i *Import) Failed(_ *actors.Turn[Import], failed actors.Failed[Run]) error {
	i.finish(failed.Args, "failed")
	return nil
}

func (i *Import) finish(run Run, status string) {
	if i.isRunning(run) {
		i.Status = status
	}
}

func (i *Import) isRunning(run Run) bool { return i.Status == "running" && i.Number == run.Number }
