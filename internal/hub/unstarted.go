package hub

import (
	"time"

	"github.com/lockstep-go/lockstep/internal/mistake"
)

// runGrace is how long pages may try to connect before Run. A program can start its HTTP server first.
const runGrace = 2 * time.Second

// checkRunning is called for each attempt to connect. It reports if pages keep trying and Run was never called.
func (h *Hub) checkRunning() {
	if h.ran.Load() {
		return
	}
	h.firstAttempt.CompareAndSwap(nil, new(time.Now()))
	if time.Since(*h.firstAttempt.Load()) >= runGrace {
		mistake.Report(h.ctx, h.cfg.Logger, h.notRunning())
	}
}

func (h *Hub) notRunning() mistake.Mistake {
	return mistake.Mistake{
		Text:  "pages get no updates, because live.Run is not running: use live.Serve, or run live.Run and rt.Run beside your own server",
		Stack: h.madeAt, IsCertain: true,
	}
}
