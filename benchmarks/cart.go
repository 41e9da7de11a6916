package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"time"
)

// cartProducts are the lines of the cart. The first gets more pieces.
var cartProducts = []string{"enamel-saucepan", "cast-iron-skillet", "whistling-kettle"}

// cartBytes adds a piece to a cart of examples/shop eleven times, while the cart's page is open. Each time, the cart commits twice: the line
// waits for the stock, and then it is reserved. Both updates are counted.
func cartBytes(ctx context.Context, differences bool) (sizes byteCounts, err error) {
	addr, stop, err := startShop(ctx)
	if err != nil {
		return sizes, err
	}
	defer stop()
	jar, err := cookiejar.New(nil)
	if err != nil {
		return sizes, err
	}
	client := &http.Client{Jar: jar}
	if _, err := scopeOf(client, "http://"+addr+"/cart"); err != nil { // starts the session
		return sizes, err
	}
	for _, sku := range cartProducts {
		if err := addPiece(client, addr, sku); err != nil {
			return sizes, err
		}
	}
	token, err := scopeOf(client, "http://"+addr+"/cart")
	if err != nil {
		return sizes, err
	}
	const quiet = 400 * time.Millisecond
	var page *reader
	for range 2 { // the first connection waits for the reservations, so that the second gets only its answer
		if page, err = readLockstep(ctx, client, addr, token, differences); err != nil {
			return sizes, err
		}
		defer page.close()
		if sizes.answer, err = page.await(showing("Go to checkout"), quiet); err != nil {
			return sizes, err
		}
	}
	for pieces := 2; pieces <= 12; pieces++ {
		if err := addPiece(client, addr, cartProducts[0]); err != nil {
			return sizes, err
		}
		line, total := showing(fmt.Sprintf("<span>%d × ", pieces), `class="line held" id="line-`+cartProducts[0]), showing("Go to checkout")
		size, err := page.await(func(shows map[string]string) bool { return line(shows) && total(shows) }, quiet)
		if err != nil {
			return sizes, err
		}
		sizes.updates = append(sizes.updates, size)
	}
	return sizes, nil
}

// addPiece submits the form "Add to cart".
func addPiece(client *http.Client, addr, sku string) error {
	form := url.Values{"sku": {sku}, "qty": {"1"}, "_ls_key": {rand.Text()}}
	request, err := http.NewRequest(http.MethodPost, "http://"+addr+"/cart/add", strings.NewReader(form.Encode()))
	if err != nil {
		return err
	}
	request.Header = http.Header{"Origin": {"http://" + addr}, "Content-Type": {"application/x-www-form-urlencoded"}}
	answer, err := client.Do(request)
	if err != nil {
		return err
	}
	if answer.StatusCode != http.StatusOK {
		err = fmt.Errorf("add %s to the cart: status %d", sku, answer.StatusCode)
	}
	return errors.Join(err, answer.Body.Close())
}

// startShop builds examples/shop and runs it on a database in memory.
func startShop(ctx context.Context) (addr string, stop func(), err error) {
	root, err := exec.CommandContext(ctx, "go", "list", "-m", "-f", "{{.Dir}}", "github.com/lockstep-go/lockstep").Output()
	if err != nil {
		return "", nil, fmt.Errorf("find the shop, for which the program must run in the folder benchmarks: %w", err)
	}
	dir, err := os.MkdirTemp("", "bench-shop")
	if err != nil {
		return "", nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }() // a running program does not need its file
	build := exec.CommandContext(ctx, "go", "-C", strings.TrimSpace(string(root)), "build", "-o", dir+"/shop", "./examples/shop")
	if text, err := build.CombinedOutput(); err != nil {
		return "", nil, fmt.Errorf("build the shop: %w: %s", err, text)
	}
	shop := exec.CommandContext(ctx, dir+"/shop", "-addr", "127.0.0.1:0", "-db", "sqlite::memory:")
	shop.Stderr = os.Stderr
	out, err := shop.StdoutPipe()
	if err != nil {
		return "", nil, err
	}
	if err := shop.Start(); err != nil {
		return "", nil, err
	}
	stop = func() { _, _ = shop.Process.Kill(), shop.Wait() } // it has nothing to save
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if addr, ok := strings.CutPrefix(lines.Text(), "listening on http://"); ok {
			return addr, stop, nil
		}
	}
	stop()
	return "", nil, errors.New("the shop ended before it listened")
}
