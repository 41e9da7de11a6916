package main

import (
	"context"
	crand "crypto/rand"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const users = 16

// submit is one bid of a user.
type submit struct {
	due     time.Duration // after the start of the measurement
	missing atomic.Int64  // pages that do not show it
	shown   time.Time     // when the last page got it
}

// schedule has the submits of each user, in order. The first one of each warms the servers up and is not measured.
type schedule struct {
	submits [users][]*submit
	shown   chan struct{} // receives a value for each submit that all pages show
}

// newSchedule returns the same submits for the same seed. Think times are exponential, and do not depend on the answers.
func newSchedule(seed uint64, pages int) *schedule {
	s := &schedule{}
	random := rand.New(rand.NewPCG(seed, 0))
	for user := range s.submits {
		for due := time.Duration(0); due < *duration; due += time.Duration(random.ExpFloat64() * users / *rate * float64(time.Second)) {
			next := &submit{due: due}
			next.missing.Store(int64(pages))
			s.submits[user] = append(s.submits[user], next)
		}
	}
	s.shown = make(chan struct{}, users+len(s.measured()))
	return s
}

func (s *schedule) measured() (all []*submit) {
	for _, submits := range s.submits {
		all = append(all, submits[1:]...)
	}
	return all
}

// noteShown records that one page has gone from a table to a newer one.
func (s *schedule) noteShown(before, after *table) {
	for user, submits := range s.submits {
		for _, submit := range submits[before.bids[user]:after.bids[user]] {
			if submit.missing.Add(-1) == 0 {
				submit.shown = time.Now()
				s.shown <- struct{}{}
			}
		}
	}
}

// warmUp sends the first submit of each user, and waits until all pages show them.
func (a *audience) warmUp(ctx context.Context) error {
	var running sync.WaitGroup
	for user := range users {
		running.Go(func() { a.submit(user, 0) })
	}
	running.Wait()
	return await(ctx, a.schedule.shown, users, "the first submits")
}

// play sends the other submits when they are due, and returns the time from then until the last page showed each. A user's submit waits
// for the answer to the one before, as in a browser, and that wait counts.
func (a *audience) play(ctx context.Context) (delays []time.Duration, err error) {
	var running sync.WaitGroup
	start := time.Now()
	for user, submits := range a.schedule.submits {
		running.Go(func() {
			for n := 1; n < len(submits) && ctx.Err() == nil; n++ {
				time.Sleep(time.Until(start.Add(submits[n].due)))
				a.submit(user, n)
			}
		})
	}
	running.Wait()
	measured := a.schedule.measured()
	if err := await(ctx, a.schedule.shown, len(measured), "the submits"); err != nil {
		return nil, err
	}
	for _, s := range measured {
		delays = append(delays, s.shown.Sub(start.Add(s.due)))
	}
	return delays, nil
}

// submit posts the n-th bid of a user to the server of the user's page, with the headers and the key of Lockstep's script.
func (a *audience) submit(user, n int) {
	p := a.pages[user]
	form := url.Values{
		"lot": {fmt.Sprint(user)}, "cents": {fmt.Sprint(10_000 + 250*n + user)}, "bidder": {fmt.Sprint("Bidder ", user)}, "_ls_key": {crand.Text()},
	}
	request := must(http.NewRequest(http.MethodPost, "http://"+p.server+"/bid", strings.NewReader(form.Encode())))
	request.Header = http.Header{
		"Content-Type": {"application/x-www-form-urlencoded"}, "Origin": {"http://" + p.server}, "Lockstep-Action": {"1"}, "Lockstep-Page": {"/page"},
	}
	_, err := bodyOf(client.Do(request))
	if err == nil && a.design.isLockstep {
		err = p.send(fmt.Appendf(nil, `{"t":"sync","n":%d}`, n+1))
	}
	if err != nil {
		a.fail(err)
	}
}

// patience is how long anything may take.
const patience = 15 * time.Second

// await receives n values.
func await(ctx context.Context, values <-chan struct{}, n int, what string) error {
	timeout := time.After(patience)
	for range n {
		select {
		case <-values:
		case <-timeout:
			return fmt.Errorf("some pages did not get %s within %v", what, patience)
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}
