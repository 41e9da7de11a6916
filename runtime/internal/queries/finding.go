package queries

import (
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/rates"
)

// record keeps for operators how a read has ended. Engine.mu is held.
func (r *result) record(now time.Time, got reading) {
	if r.err == nil {
		r.failingSince = now
	}
	r.err = got.err
	r.engine.Rates.Counter(rates.Key{Kind: rates.Reads, Name: r.query.Name}).Observe(now, rates.Outcome{Took: got.took, Failed: got.err != nil})
}

// Finding returns what keeps a result from being current, or zero.
func (e *Engine) Finding(a actors.Address) pagereport.Finding {
	e.mu.Lock()
	defer e.mu.Unlock()
	r := e.results[a]
	if r == nil {
		return pagereport.Finding{}
	}
	if r.err != nil {
		return pagereport.Finding{Cause: pagereport.Unreadable, Reason: pagereport.ErrorKind(r.err), Next: max(time.Until(r.due), 0)}
	}
	if r.overdue {
		if table := e.uncountedTable(r.query); table != "" {
			return pagereport.Finding{Cause: pagereport.NotNotified, Reason: table}
		}
		return pagereport.Finding{Cause: pagereport.Rendering, For: time.Since(r.began)}
	}
	if slow := (pagereport.Finding{Cause: pagereport.Rendering, For: time.Since(r.began)}); r.reading && slow.Behind() {
		return slow
	}
	return pagereport.Finding{}
}
