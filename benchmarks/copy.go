package main

import (
	"context"
	"fmt"
	"io"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// copyCost is what the base of a page with data-ls-merge costs.
type copyCost struct {
	copy, update float64 // ms for the copy, and for the first update of one row
	bytes        float64 // after both
}

// firstCopies prints what the copy costs that a page with data-ls-merge takes when it starts. Each round loads the page again, because
// the code is not compiled yet at a real start either.
func firstCopies(tab context.Context, out io.Writer, addr string) error {
	const rounds = 5
	_, _ = fmt.Fprintf(out, "\nThe first copy of a table with data-ls-merge, median of %d:\n\n", rounds)
	_, _ = fmt.Fprintln(out, "| rows | copy ms | first update of a row ms | KiB |\n| ---: | ---: | ---: | ---: |")
	for _, rows := range []int{100, 1000, 10_000} {
		var copies, updates, sizes []float64
		for range rounds {
			cost, err := firstCopy(tab, addr, rows)
			if err != nil {
				return fmt.Errorf("first copy of %d rows: %w", rows, err)
			}
			copies, updates, sizes = append(copies, cost.copy), append(updates, cost.update), append(sizes, cost.bytes)
		}
		_, _ = fmt.Fprintf(out, "| %d | %.1f | %.1f | %.0f |\n", rows, median(copies), median(updates), median(sizes)/1024)
	}
	return nil
}

func firstCopy(tab context.Context, addr string, rows int) (cost copyCost, err error) {
	if err := open(tab, "http://"+addr+"/page.html", "globalThis.firstCopy !== undefined"); err != nil {
		return cost, err
	}
	if _, err := evaluate[bool](tab, fmt.Sprintf("firstCopy.load(%d)", rows)); err != nil {
		return cost, err
	}
	before, err := heapSize(tab)
	if err != nil {
		return cost, err
	}
	if cost.copy, err = evaluate[float64](tab, "firstCopy.copy()"); err != nil {
		return cost, err
	}
	if cost.update, err = evaluate[float64](tab, "firstCopy.update()"); err != nil {
		return cost, err
	}
	after, err := heapSize(tab)
	cost.bytes = after - before
	return cost, err
}

// heapSize returns the bytes of a page's JavaScript objects and DOM nodes, after a collection.
func heapSize(tab context.Context) (size float64, err error) {
	err = chromedp.Do(tab, chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		for range 3 { // a node and its wrapper can take a collection each
			if _, err := cdp.Call(ctx, target, heapprofiler.CollectGarbage, cdp.Empty{}); err != nil {
				return err
			}
		}
		usage, err := cdp.Call(ctx, target, runtime.GetHeapUsage, cdp.Empty{})
		if err != nil {
			return err
		}
		size = usage.UsedSize + usage.EmbedderHeapUsedSize + usage.BackingStorageSize
		return nil
	}))
	return size, err
}
