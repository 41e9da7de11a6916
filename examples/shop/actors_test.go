package main

import (
	"testing"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

// testActors runs the shop's actors on the real runtime inside a synctest bubble. There is no policy, so a test can send every
// message. Effects do not run: the test decides how a charge ends.
type testActors struct {
	*runtimetest.Runtime
	t *testing.T
}

// withActors runs a test with new actors.
func withActors(t *testing.T, test func(t *testing.T, a *testActors)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		test(t, &testActors{openRuntime(t, actors.InsecureAllowAll()), t})
	})
}

// send sends a message and returns its result after all messages that follow from it were handled.
func send[S, In, Out any](a *testActors, m actors.AnyMessage[S, In, Out], id string, in In) (Out, error) {
	a.t.Helper()
	out, err := m.Message().Ask(a.t.Context(), a, m.Message().Type().Ref(id), in)
	a.Drain(a.t)
	return out, err
}

// mustSend is send for messages that must succeed.
func mustSend[S, In, Out any](a *testActors, m actors.AnyMessage[S, In, Out], id string, in In) Out {
	a.t.Helper()
	out, err := send(a, m, id, in)
	if err != nil {
		a.t.Fatalf("%s: %v", m.Message().Name(), err)
	}
	return out
}

// enqueue stores a message and does not wait until it is handled.
func enqueue[S, In, Out any](a *testActors, m actors.AnyMessage[S, In, Out], id string, in In) {
	a.t.Helper()
	if _, err := m.Message().Tell(a.t.Context(), a, m.Message().Type().Ref(id), in); err != nil {
		a.t.Fatalf("%s: %v", m.Message().Name(), err)
	}
}

// stateOf returns the committed state of an actor.
func stateOf[S any](a *testActors, typ *actors.Type[S], id string) S {
	a.t.Helper()
	return runtimetest.Snapshot(a.t, a.Runtime, typ.Ref(id))
}

// totals returns the numbers of the back office.
func (a *testActors) totals() OrderTotals {
	a.t.Helper()
	return runtimetest.Snapshot(a.t, a.Runtime, Totals.With(struct{}{}))
}

// pause makes the messages of a stock wait until resume is called.
func (a *testActors) pause(sku string) (resume func()) {
	a.t.Helper()
	stock := actors.Address{Type: Stocks.Name(), ID: sku}
	if found, err := a.Admin().Pause(a.t.Context(), stock); err != nil || !found {
		a.t.Fatalf("pause the stock of %s: %v, %v", sku, found, err)
	}
	return func() {
		a.t.Helper()
		if _, err := a.Admin().Resume(a.t.Context(), stock); err != nil {
			a.t.Fatal(err)
		}
		a.Drain(a.t)
	}
}

// charge returns the only charge that waits for an answer of the payment service.
func (a *testActors) charge() *runtimetest.Call[ChargeCard, Receipt] {
	a.t.Helper()
	return runtimetest.Staged(a.Runtime, Charge).One(a.t)
}

// void returns the only cancellation of a charge that waits for an answer.
func (a *testActors) void() *runtimetest.Call[VoidCharge, actors.None] {
	a.t.Helper()
	return runtimetest.Staged(a.Runtime, Void).One(a.t)
}

// addProduct introduces a product that costs 12.50.
func (a *testActors) addProduct(sku string, pieces int) {
	a.t.Helper()
	mustSend(a, Introduce, sku, Introduction{Name: "The " + sku, Price: Money{1250, "EUR"}, Quantity: pieces})
}

// validCheckout returns a checkout form without mistakes.
func validCheckout() Checkout {
	return Checkout{Name: "Ada Lovelace", Email: "ada@example.org", Street: "Rue du Pont 12", Postcode: "1000", City: "Brussels", Country: "Belgium", Card: cards[0].Token}
}
