package rows

import (
	"context"
	"database/sql"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
)

// onEach runs a benchmark on each database, with and without a history and a workflow.
func onEach(b *testing.B, measure func(*testing.B, *site, features)) {
	for _, database := range databases {
		for _, kind := range []struct {
			name string
			has  features
		}{
			{"plain", features{}}, {"workflow", features{workflow: true}},
			{"history", features{history: true}}, {"history+workflow", features{history: true, workflow: true}},
		} {
			b.Run(database+"/"+kind.name, func(b *testing.B) {
				s := openSite(b, database, kind.has, runtime.Config{})
				ended := make(chan error)
				go func() { ended <- s.rt.Run(b.Context()) }()
				b.Cleanup(func() { must(b, <-ended) })
				measure(b, s, kind.has)
			})
		}
	}
}

// settle waits until each run has made its first step, and sleeps.
func (s *site) settle() {
	s.waitUntil("no message waits", func() bool { return s.count(`lockstep_ready`) == 0 })
}

// BenchmarkSave times the transaction of a save. The turns that it causes run between two saves, and do not count.
func BenchmarkSave(b *testing.B) {
	onEach(b, func(b *testing.B, s *site, _ features) {
		rows, spent := s.invoices.AllIn("acme"), map[string]time.Duration{}
		save := func(metric string, work func(context.Context, *sql.Tx) error) {
			start := time.Now()
			must(b, s.write(b.Context(), work))
			spent[metric] += time.Since(start)
			time.Sleep(10 * time.Millisecond)
			s.settle()
		}
		for b.Loop() {
			var id string
			change := func(set func(*invoice)) func(context.Context, *sql.Tx) error {
				return func(ctx context.Context, tx *sql.Tx) error {
					return rows.Update(ctx, tx, id, func(row *invoice) error { set(row); return nil })
				}
			}
			save("µs/insert", func(ctx context.Context, tx *sql.Tx) (err error) {
				id, err = rows.Insert(ctx, tx, invoice{Title: "New", Status: "paid"})
				return err
			})
			save("µs/start", change(func(row *invoice) { row.Status = "unpaid" }))
			save("µs/other-change", change(func(row *invoice) { row.Title = "Changed" }))
		}
		for metric, sum := range spent {
			b.ReportMetric(float64(sum.Microseconds())/float64(b.N), metric)
		}
	})
}

// BenchmarkImport times an import of 10,000 unpaid invoices from its confirmation: until it is done, and until each run has made its first step.
func BenchmarkImport(b *testing.B) {
	onEach(b, func(b *testing.B, s *site, has features) {
		var imported, started time.Duration
		for b.Loop() {
			address := s.upload("acme", 10_000)
			s.waitUntil("the file is checked", func() bool { return s.isAt(address, "checked") })
			start := time.Now()
			s.press(address, "#import-confirm")
			s.waitUntil("the import is done", func() bool { return s.isAt(address, "done") })
			imported += time.Since(start)
			s.waitUntil("each run has made a step", func() bool {
				time.Sleep(200 * time.Millisecond)
				return !has.workflow || s.count(`invoices WHERE reminders = 0`) == 0
			})
			started += time.Since(start)
		}
		b.ReportMetric(imported.Seconds()/float64(b.N), "s/import")
		b.ReportMetric(started.Seconds()/float64(b.N), "s/first-steps")
	})
}
