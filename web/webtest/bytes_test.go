package webtest_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/web/webtest"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/board"
)

// denials is a policy that denies access to some viewers.
type denials struct {
	mu    sync.Mutex
	names map[string]bool
}

func (d *denials) add(name string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.names[name] = true
}

func (d *denials) check(ctx context.Context, _ actors.Request) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.names[board.ViewerOf(ctx).Name] {
		return actors.ErrUnauthorized
	}
	return nil
}

// C4, C5: in random orders of commits, faults and withdrawn rights, no visitor receives a byte of state without the right to it, of state
// that was committed after the right was withdrawn, or of HTML that was rendered for another viewer. On the second page, all components
// are shared, so the policies are asked only at subscribes and re-checks.
func TestC4_C5_EveryByteIsForItsViewer(t *testing.T) {
	first := seedtest.Seed(t)
	for i := range uint64(10) {
		seed := first + i
		path := []string{"/shelf/a", "/common/a"}[i%2]
		t.Run(fmt.Sprint("seed ", seed, path), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { newCrowd(t, path, rand.New(rand.NewPCG(seed, 6))).checkBytes() })
		})
	}
}

// crowd is a group of visitors who look at one shelf. The beginning of a name says what happens to the visitor's rights.
type crowd struct {
	*testing.T
	random   *rand.Rand
	app      *boardApp
	denials  *denials
	names    []string
	secrets  bool // the page shows each viewer a secret
	visitors map[string]*webtest.Visitor
	pages    map[string]*webtest.Page
	commits  int
}

func newCrowd(t *testing.T, path string, random *rand.Rand) *crowd {
	c := &crowd{
		T: t, random: random, denials: &denials{names: map[string]bool{}}, secrets: path != "/common/a",
		names:    []string{"allowed0", "allowed1", "allowed2", "denied0", "denied1", "revoked0", "revoked1", "withdrawn0", "withdrawn1"},
		visitors: map[string]*webtest.Visitor{}, pages: map[string]*webtest.Page{},
	}
	allow := func(context.Context, actors.Request) error { return nil }
	c.app = newBoardApp(t, actors.Policy{Message: allow, Query: c.denials.check, Subscribe: c.denials.check})
	for i, name := range c.names {
		v := c.app.site.Visitor()
		v.Header.Set("X-User", name)
		v.Header.Set("X-Role", teamOf(i))
		v.Header.Set("X-Secret", secretOf(name))
		c.app.route(name, random.IntN(2))
		var options []webtest.Option
		if random.IntN(3) == 0 {
			options = append(options, webtest.LongPolling())
		}
		c.visitors[name], c.pages[name] = v, v.Load(path, options...) // the shelf is still empty
	}
	for _, name := range c.names {
		if strings.HasPrefix(name, "denied") {
			c.denials.add(name)
		}
		c.pages[name].Connect()
	}
	return c
}

func secretOf(name string) string { return "secret of " + name + "." }

// commit commits unique numbers, with faults in between, and returns them.
func (c *crowd) commit() (numbers []string) {
	for range 15 {
		c.commits++
		by, number := c.app.processes[c.random.IntN(2)], 3*(770_000_000+c.commits)+1
		if err := by.set("a", []string{"n", "m"}[c.random.IntN(2)], number); err != nil {
			c.Fatal(err)
		}
		numbers = append(numbers, fmt.Sprint(number))
		p := c.pages[c.names[c.random.IntN(len(c.names))]]
		switch c.random.IntN(5) {
		case 0:
			p.Cut()
		case 1:
			p.Freeze()
			time.Sleep(time.Duration(c.random.IntN(500)) * time.Millisecond)
			p.Thaw()
		case 2:
			change := board.Change{What: []string{"put", "move", "take"}[c.random.IntN(3)], Name: thingNames[c.random.IntN(3)], To: c.random.IntN(4)}
			if err := errors.Join(by.set("a", "rows", c.random.IntN(4)), by.change("a", change)); err != nil {
				c.Fatal(err)
			}
		}
		time.Sleep(time.Duration(c.random.IntN(300)) * time.Millisecond)
	}
	return numbers
}

func (c *crowd) checkBytes() {
	early := c.commit()
	for _, name := range c.names {
		revoked := strings.HasPrefix(name, "revoked")
		if revoked || strings.HasPrefix(name, "withdrawn") {
			c.denials.add(name)
		}
		if revoked {
			if err := c.app.processes[c.random.IntN(2)].live.Revoke(c.Context(), actors.Revocation{Principal: name}); err != nil {
				c.Fatal(err)
			}
		}
	}
	time.Sleep(2 * time.Second) // until every process knows about the revocations
	between := c.commit()
	time.Sleep(30 * time.Second) // until every subscription was checked again
	late := c.commit()
	time.Sleep(time.Minute)
	for _, name := range c.names {
		c.check(name, early, between, late)
	}
}

// check checks what a visitor has received, of numbers that were committed before and after the rights were withdrawn.
func (c *crowd) check(name string, early, between, late []string) {
	received := c.visitors[name].Received()
	has := func(text string) bool { return strings.Contains(received, text) }
	hasNone := func(numbers []string, why string) {
		if i := slices.IndexFunc(numbers, has); i >= 0 {
			c.Errorf("%s has received %s, %s", name, numbers[i], why)
		}
	}
	for _, other := range c.names {
		if other != name && has(secretOf(other)) {
			c.Errorf("%s has received the secret of %s", name, other)
		}
	}
	switch strings.TrimRight(name, "012") {
	case "allowed":
		if c.secrets && !has(secretOf(name)) || !has(late[len(late)-1]) {
			c.Errorf("%s has not received its own HTML", name)
		}
		c.pages[name].Equal()
		return
	case "denied":
		hasNone(slices.Concat(early, between), "which it was never allowed to see")
	case "revoked":
		hasNone(between, "which was committed after its rights were revoked")
	}
	hasNone(late, "which was committed after its rights were withdrawn")
	if !strings.HasPrefix(name, "denied") && !slices.ContainsFunc(early, has) {
		c.Errorf("%s never received anything", name)
	}
}
