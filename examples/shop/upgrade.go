package main

// This file lets the shop continue on what its first version has stored. That version had other names for some fields and
// messages, and its orders were not workflows. upgrade_cookie.go reads its cookies.
//
// The states are read under both names, and not migrated with Type.Migrate. A migration would give them a new version, which
// the previous build of the shop refuses during a rolling deploy or after a rollback.

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// UnmarshalJSON also reads the old names of fields. The runtime keeps those in the stored state, so they count only until the
// new fields have values.
func (c *Cart) UnmarshalJSON(doc []byte) error {
	type fields Cart
	old := struct {
		*fields
		Asks int    `json:"asks"`
		Over string `json:"over"`
	}{fields: (*fields)(c)}
	err := json.Unmarshal(doc, &old)
	c.Requests, c.FailedOrder = cmp.Or(c.Requests, old.Asks), cmp.Or(c.FailedOrder, old.Over)
	return err
}

// UnmarshalJSON also reads the old names of fields, like that of Cart.
func (s *Stock) UnmarshalJSON(doc []byte) error {
	type fields Stock
	old := struct {
		*fields
		Told int   `json:"told"`
		Past []int `json:"past"`
	}{fields: (*fields)(s)}
	err := json.Unmarshal(doc, &old)
	if s.History == nil && old.Past != nil {
		s.Reported, s.History = old.Told, old.Past
	}
	return err
}

// UnmarshalJSON also reads the old names of a field and of LineExpired.
func (l *Line) UnmarshalJSON(doc []byte) error {
	type fields Line
	err := json.Unmarshal(doc, &struct {
		*fields
		Ask *int `json:"ask"`
	}{(*fields)(l), &l.Request})
	if l.State == "lapsed" {
		l.State = LineExpired
	}
	return err
}

// UnmarshalJSON also reads the old name of Request.
func (c *Claim) UnmarshalJSON(doc []byte) error {
	type fields Claim
	return json.Unmarshal(doc, &struct {
		*fields
		Ask *int `json:"ask"`
	}{(*fields)(c), &c.Request})
}

// UnmarshalJSON also reads the old names of Request and FailedOrder.
func (h *HoldItem) UnmarshalJSON(doc []byte) error {
	type fields HoldItem
	return json.Unmarshal(doc, &struct {
		*fields
		Ask  *int    `json:"ask"`
		Over *string `json:"over"`
	}{(*fields)(h), &h.Request, &h.FailedOrder})
}

// UnmarshalJSON also reads the old name of Request.
func (h *HeldItem) UnmarshalJSON(doc []byte) error {
	type fields HeldItem
	return json.Unmarshal(doc, &struct {
		*fields
		Ask *int `json:"ask"`
	}{(*fields)(h), &h.Request})
}

// UnmarshalJSON also reads the old name of Request.
func (r *Refusal) UnmarshalJSON(doc []byte) error {
	type fields Refusal
	return json.Unmarshal(doc, &struct {
		*fields
		Ask *int `json:"ask"`
	}{(*fields)(r), &r.Request})
}

// UnmarshalJSON also reads "colours", so that a catalogue file of the first version stays valid. It refuses unknown fields.
func (p *Picture) UnmarshalJSON(doc []byte) error {
	type fields Picture
	return actors.DecodeStrict("picture", doc, &struct {
		*fields
		Colours *[3]string `json:"colours"`
	}{(*fields)(p), &p.Colors}, maxFile)
}

// oldExpireItem is the old form of ExpireItem.
type oldExpireItem struct {
	Cart    string `json:"cart"`
	Request int    `json:"ask"`
}

// oldExpiredItem is the old form of ExpiredItem.
type oldExpiredItem struct {
	SKU     string `json:"sku"`
	Request int    `json:"ask"`
}

// These messages may wait in a mailbox, in a reminder, or as the outcome of an effect.
var (
	_               = actors.Command(Stocks, "lapse", (*Stock).oldExpire)
	_               = actors.Command(Carts, "lapsed", (*Cart).oldExpired)
	_               = actors.Command(Offices, "shelf_news", (*Office).StockChanged)
	_               = actors.Command(Offices, "order_news", (*Office).oldOrderChanged)
	_               = actors.Command(Orders, "paid", (*Order).charged)
	oldChargeFailed = actors.Command(Orders, "unpaid", (*Order).chargeFailed)
	oldVoid         = actors.Command(Orders, "void", (*Order).oldVoid)
	oldVoidFailed   = actors.Command(Orders, "unvoided", (*Order).oldVoidFailed)
)

// Adopt takes over an order of the first version.
var Adopt = actors.Workflow[actors.None, actors.None](Orders, "adopt")

func init() {
	Void.Failed(oldVoidFailed) // not sent for the steps of a workflow
	Adopt.Handle((*Order).Adopt)
}

func (s *Stock) oldExpire(t *actors.Turn[Stock], in oldExpireItem) error {
	return s.Expire(t, ExpireItem(in))
}

func (c *Cart) oldExpired(t *actors.Turn[Cart], in oldExpiredItem) error {
	return c.Expired(t, ExpiredItem(in))
}

// oldOrderChanged does nothing, because Adopt saves the order's row.
func (*Office) oldOrderChanged(*actors.Turn[Office], OrderRow) error { return nil }

func (*Order) oldVoid(t *actors.Turn[Order], in VoidCharge) error {
	Void.Emit(t, in)
	return nil
}

func (*Order) oldVoidFailed(t *actors.Turn[Order], in actors.Failed[VoidCharge]) error {
	oldVoid.Schedule(t, actors.In(time.Minute), in.Args)
	return nil
}

// Adopt saves the order's row for the back office, and continues an order that waits for its goods. An order that waits for the
// payment already has its effect, whose outcome goes to charged or chargeFailed.
func (o *Order) Adopt(run *actors.Run[Order], _ actors.None) (actors.None, error) {
	if o.Status == "" {
		return actors.None{}, actors.Reject("not_placed", "The order was not placed.")
	}
	o.enter(run.Turn, o.Status)
	if o.Status != OrderReserving {
		return actors.None{}, nil
	}
	return o.complete(run)
}

// charged handles the success of a charge that the first version has emitted.
func (o *Order) charged(t *actors.Turn[Order], in actors.Done[ChargeCard, Receipt]) error {
	if o.Status == OrderPaying {
		o.Receipt = in.Result
		o.sell(t)
	}
	return nil
}

// chargeFailed handles the failure of a charge that the first version has emitted.
func (o *Order) chargeFailed(t *actors.Turn[Order], in actors.Failed[ChargeCard]) error {
	switch {
	case o.Status != OrderPaying:
	case o.Receipt.ID != "": // a notice has confirmed the charge
		o.sell(t)
	case in.Code == codeDeclined:
		o.fail(t, OrderDeclined, in.Message)
	default:
		o.fail(t, OrderFailed, paymentUnanswered)
		Void.Emit(t, VoidCharge{Charge: in.EffectID})
	}
	return nil
}

// adoptOrders sends Adopt to each order that has no row in the table "orders". It does so once for a database. If it is
// interrupted, the next start repeats it, and the idempotency key prevents a second message.
func adoptOrders(ctx context.Context, db *sql.DB, rt *runtime.Runtime) error {
	var done bool
	if err := db.QueryRowContext(ctx, "SELECT count(*) FROM upgrades WHERE name = 'adopt_orders'").Scan(&done); err != nil || done {
		return err
	}
	for page := (runtime.ActorSelection{Type: Orders.Name()}); ; {
		list, err := rt.Admin().ListActors(actors.AsServer(ctx), page)
		if err != nil {
			return err
		}
		for _, order := range list.Actors {
			if err := adoptOrder(ctx, db, rt, order.ID); err != nil {
				return fmt.Errorf("order %s: %w", order.ID, err)
			}
		}
		if page.After = list.Next; page.After == "" {
			break
		}
	}
	_, err := db.ExecContext(ctx, "INSERT INTO upgrades (name) VALUES ('adopt_orders') ON CONFLICT DO NOTHING")
	return err
}

func adoptOrder(ctx context.Context, db *sql.DB, rt *runtime.Runtime, id string) error {
	var listed bool
	if err := db.QueryRowContext(ctx, "SELECT count(*) FROM orders WHERE id = ?", id).Scan(&listed); err != nil || listed {
		return err
	}
	_, err := Adopt.Tell(actors.AsServer(ctx), rt, Orders.Ref(id), actors.None{}, actors.IdempotencyKey(Adopt.Name()))
	return err
}
