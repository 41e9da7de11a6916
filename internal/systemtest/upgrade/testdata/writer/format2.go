package writer

import (
	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

func init() {
	configureMore = func(cfg *runtime.Config) {
		AddFormat2(cfg)
		cfg.InstallTriggers = true
	}
	storeMore = (*writer).storeFormat2
}

func (w *writer) storeFormat2() {
	must(Fulfil.Ask(w.ctx, w.rt, Orders.Ref("order"), "book"))
	must(sendMail.Ask(w.ctx, w.rt, Mailers.Ref("mailer"), []string{"ann", "ann", "zoë", "zoë"}, actors.HighPriority()))
	check(plan.Ask(w.ctx, w.rt, Mailers.Ref("calendar")))
	w.await("the first step, and a mail to each recipient", func() bool {
		order, mailer := must(Orders.Ref("order").Snapshot(w.ctx, w.rt)), must(Mailers.Ref("mailer").Snapshot(w.ctx, w.rt))
		return len(order.Lines) == 1 && len(mailer.Lines) == 2
	})
}
