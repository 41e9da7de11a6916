package telemetry

import (
	"cmp"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/store"
)

func (e *Emitter) countAccepted(messages int) {
	if messages > 0 {
		e.Rates.Counter(rates.Key{Kind: rates.Accepted}).Add(time.Now(), messages)
	}
}

// countTurn counts an attempt whose end was committed.
func (e *Emitter) countTurn(t *store.Turn, kind *Kind, began time.Time) {
	o := rates.Outcome{Took: time.Since(began), Rejected: kind == TurnRejected, Failed: kind == TurnRetried || kind == TurnFailed}
	if kind == TurnCompleted || o.Rejected || o.Failed {
		e.Rates.Counter(rates.Key{Kind: rates.Turns, Name: t.Type}).Observe(began.Add(o.Took), o)
	}
}

func (e *Emitter) queueCounter(effect *store.Effect) *rates.Counter {
	return e.Rates.Counter(rates.Key{Kind: rates.Effects, Name: cmp.Or(effect.Queue, effect.Name)})
}

func (e *Emitter) countEffectEnd(effect *store.Effect, kind *Kind, began time.Time) {
	o := rates.Outcome{Took: time.Since(began), Rejected: kind == EffectRejected, Failed: kind == EffectRetried || kind == EffectFailed}
	e.queueCounter(effect).End(began.Add(o.Took), o)
	if jobactor.IsType(effect.Type) && kind != EffectHandedBack {
		e.Rates.Counter(rates.Key{Kind: rates.Jobs, Name: effect.Name}).Observe(began.Add(o.Took), o)
	}
}
