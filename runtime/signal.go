package runtime

import (
	"context"
	"os"
	"os/signal"
	"syscall"
)

// ShutdownContext returns a context that ends at the first SIGTERM or Ctrl+C. Call it once, in main, and pass the context to Runtime.Run
// or web.Live.Serve, which then let requests and jobs finish.
//
// During that shutdown, Ctrl+C ends the program at once. SIGTERM changes nothing, because some platforms send it several times.
func ShutdownContext() context.Context {
	// Without a listener that stays, stop would let the next SIGTERM end the program.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGTERM)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop)
	return ctx
}
