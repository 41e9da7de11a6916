package main

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"sync"
	"time"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/dashboard"
)

// The public demo (-demo) shows every visitor what happens when a process dies. The shop starts worker processes with simulated shoppers,
// and serves a public dashboard with a button that kills one of them.

const (
	demoWorkers  = 2
	restartAfter = 10 * time.Second // so that visitors see that a worker is missing; it also limits how often they can kill one
)

// showDemo is the right to see the page with the button. All visitors have it.
var showDemo = dashboard.Access{Action: "show", Resource: "demo"}

// workers keeps the worker processes of the demo running.
type workers struct {
	cfg     config
	gateway []string      // environment variables with which a worker reaches the payment service
	kill    chan struct{} // received from once for each worker that is running
}

// startWorkers starts the worker processes. The function stop returns when they have ended.
func startWorkers(ctx context.Context, cfg config, gatewayURL, secret string, log *slog.Logger) (w *workers, stop func()) {
	w = &workers{cfg, []string{"SHOP_GATEWAY=" + gatewayURL, "SHOP_GATEWAY_SECRET=" + secret}, make(chan struct{})}
	ctx, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	for range demoWorkers {
		wg.Go(func() {
			for ; ctx.Err() == nil; pause(ctx, restartAfter) {
				if err := w.supervise(ctx); err != nil && ctx.Err() == nil {
					log.Warn("a worker of the demo has ended", "error", err)
				}
			}
		})
	}
	return w, func() { cancel(); wg.Wait() }
}

// supervise runs one worker until it ends, a visitor kills it, or ctx ends.
func (w *workers) supervise(ctx context.Context) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, program, "-db", w.cfg.db, "-catalogue", w.cfg.catalogue, "worker")
	cmd.Env, cmd.Stderr = append(os.Environ(), w.gateway...), os.Stderr
	input, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	cmd.Cancel = input.Close
	if err := cmd.Start(); err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	select {
	case err := <-ended:
		return err
	case <-w.kill:
		cmd.Process.Kill() // fails only if it has just ended
		return <-ended
	}
}

// demoRoutes adds the public dashboard and the target of its button.
func (s *site) demoRoutes(r chi.Router) {
	page := web.Show(demoPage)
	dashboard.Mount(r, "/demo", s.rt, s.live, dashboard.Name(shopName), dashboard.Public(), dashboard.Page("Kill a process", "kill", showDemo, page))
	r.Post("/kill-worker", s.killWorker)
}

func (s *site) killWorker(w http.ResponseWriter, r *http.Request) {
	select {
	case s.workers.kill <- struct{}{}:
		redirect(w, r, "/demo/processes")
	default:
		s.renderError(w, r, web.Fail(http.StatusConflict, "no_worker", "All workers were just killed. New ones start in a few seconds."))
	}
}

// runWorker handles messages and simulates shoppers until its input is closed. That also happens if the shop is killed.
func runWorker(ctx context.Context, cfg config, input io.Reader, log *slog.Logger) error {
	path, err := cfg.databasePath()
	if err != nil {
		return err
	}
	catalogue, err := openCatalogue(cfg.catalogue)
	if err != nil {
		return err
	}
	db, store, err := openDatabase(ctx, path)
	if err != nil {
		return err
	}
	defer db.Close()
	defer store.Close()
	rt, err := runtime.Open(ctx, store, runtimeConfig(newPaymentClient(os.Getenv("SHOP_GATEWAY"), os.Getenv("SHOP_GATEWAY_SECRET")), log))
	if err != nil {
		return fmt.Errorf("open runtime: %w", err)
	}
	defer rt.Close()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	go func() {
		io.Copy(io.Discard, input)
		stop()
	}()
	go simulateShoppers(ctx, rt, catalogue, log)
	return rt.Run(ctx)
}

// simulateShoppers puts products into carts and removes them again, until ctx ends. It buys nothing, so the stock lasts.
func simulateShoppers(ctx context.Context, rt *runtime.Runtime, c *Catalogue, log *slog.Logger) {
	for ctx.Err() == nil {
		cart, sku := fmt.Sprint("demo-", rand.N(20)), c.Products[rand.N(len(c.Products))].SKU
		shopper := withVisitor(ctx, Visitor{Cart: cart})
		_, err := Add.Tell(shopper, rt, Carts.Ref(cart), AddItem{SKU: sku, Qty: 1})
		if pause(ctx, rand.N(2*time.Second)); err == nil {
			_, err = Remove.Tell(shopper, rt, Carts.Ref(cart), RemoveItem{SKU: sku})
		}
		if err != nil && ctx.Err() == nil {
			log.Warn("a simulated shopper could not use its cart", "error", err)
		}
	}
}

// pause returns after d, or when ctx ends.
func pause(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}
