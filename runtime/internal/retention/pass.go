package retention

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// maxExpired limits the actors of one transaction, which keeps them locked.
const maxExpired = 100

// Pass is one walk over what may be deleted.
type Pass struct {
	Rules   Rules
	Type    string // only of this actor type; "" is any
	Limit   int    // of what is deleted
	Execute bool   // delete; otherwise only count

	// The result, also after an error.
	Count  int
	ByType map[string]int
	More   bool // it stopped at the limit
}

func (p *Pass) add(typ string, n int) {
	if n == 0 {
		return
	}
	if p.ByType == nil {
		p.ByType = map[string]int{}
	}
	p.ByType[typ] += n
	p.Count += n
}

// Messages deletes finished messages. It walks the history once, oldest first, so that messages which stay hold nothing up.
func (r *Retention) Messages(ctx context.Context, p *Pass) error {
	least := p.Rules.ShortestMessageAge()
	if least < 0 {
		return nil
	}
	now, err := r.Store.Now(ctx)
	if err != nil {
		return err
	}
	pace := r.newPace()
	var after store.Finished
	for end := false; !end && !p.More; {
		began, limit := time.Now(), pace.Batch
		page, err := r.Store.Finished(ctx, least, after, limit)
		if err == nil {
			err = r.forget(ctx, p, p.choose(page, now))
		}
		if err == nil {
			if end = len(page) < limit; len(page) > 0 {
				after = page[len(page)-1]
			}
		}
		if err := pace.Done(ctx, time.Since(began), err); err != nil {
			return err
		}
	}
	return nil
}

// choose returns the ids of the messages that may be deleted, by actor type, up to the limit of the pass.
func (p *Pass) choose(page []store.Finished, now time.Time) map[string][]string {
	chosen, n := map[string][]string{}, p.Count
	for _, m := range page {
		age := p.Rules.MessageAge(m.Type)
		if m.Needed || age < 0 || now.Sub(m.At) < age || p.Type != "" && m.Type != p.Type {
			continue
		}
		if n >= p.Limit {
			p.More = true
			break
		}
		n++
		chosen[m.Type] = append(chosen[m.Type], m.ID)
	}
	return chosen
}

// forget deletes or counts messages. If it fails, the next batch does not find again what was deleted.
func (r *Retention) forget(ctx context.Context, p *Pass, chosen map[string][]string) error {
	for typ, ids := range chosen {
		n := len(ids)
		if p.Execute {
			var err error
			if n, err = r.Store.Forget(ctx, ids); err != nil {
				return err
			}
		}
		p.add(typ, n)
	}
	return nil
}

// Actors destroys actors that were not used for long, of all types whose actors expire. It also destroys those of finished jobs, and of schedules that have
// ended.
func (r *Retention) Actors(ctx context.Context, p *Pass) error {
	types := r.Program.TypeNames
	if p.Type != "" {
		types = []string{p.Type}
	}
	for _, typ := range types {
		age := p.Rules.ActorAge(typ)
		if r.Program.IsJob(typ) && age <= 0 {
			age = leftJobAge
		}
		if age > 0 {
			if err := r.actorsOf(ctx, p, typ, age); err != nil {
				return err
			}
		}
	}
	if p.Type != "" || len(r.Program.JobTypes) == 0 {
		return nil
	}
	return r.actorsOf(ctx, p, program.ScheduleType, program.ScheduleActorAge)
}

// actorsOf walks the actors of a type once.
func (r *Retention) actorsOf(ctx context.Context, p *Pass, typ string, age time.Duration) error {
	now, err := r.Store.Now(ctx)
	if err != nil {
		return err
	}
	pace := r.newPace()
	after := ""
	for end := false; !end && !p.More; {
		began, limit := time.Now(), min(pace.Batch, maxExpired)
		page, err := r.Store.Instances(ctx, typ, after, limit)
		candidates := page
		if err == nil && jobactor.IsType(typ) { // also a job that this program lacks
			candidates, err = r.withoutUnfinishedJobs(ctx, page, now, p.Rules.MessageAge(typ))
		}
		if err == nil {
			err = r.expire(ctx, p, typ, p.chooseUnused(candidates, now, age), age)
		}
		if err == nil {
			if end = len(page) < limit; len(page) > 0 {
				after = page[len(page)-1].Key.ID
			}
		}
		if err := pace.Done(ctx, time.Since(began), err); err != nil {
			return err
		}
	}
	return nil
}

// chooseUnused returns the instances that were not used for age, up to the limit of the pass.
func (p *Pass) chooseUnused(page []store.Instance, now time.Time, age time.Duration) (unused []string) {
	for i := range page {
		if !page[i].Quiet() || now.Sub(page[i].UsedAt) < age {
			continue
		}
		if p.Count+len(unused) >= p.Limit {
			p.More = true
			break
		}
		unused = append(unused, page[i].ID)
	}
	return unused
}

func (r *Retention) expire(ctx context.Context, p *Pass, typ string, unused []string, age time.Duration) error {
	if !p.Execute || len(unused) == 0 {
		p.add(typ, len(unused))
		return nil
	}
	expired, err := r.Store.Expire(ctx, unused, age)
	for i := range expired {
		r.Destroyed(expired[i].Key, expired[i].ID)
		r.Emit.ActorEvent(ctx, telemetry.ActorExpired, expired[i].Key, nil)
	}
	p.add(typ, len(expired))
	return err
}
