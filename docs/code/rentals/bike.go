// Package rentals is the small bike rental that the reference quotes for actors and testing. Its tests check what those pages say.
package rentals

import (
	"context"
	"database/sql"
	"time"
	_ "time/tzdata" // for hosts without time zones

	"github.com/lockstep-go/lockstep/actors"
)

// Bike is a bike that one rider at a time can rent.
type Bike struct {
	Rider string `json:"rider"` // an e-mail address, or "" if the bike is free
	Rides int    `json:"rides"`
}

// Rental is the input of Rent.
type Rental struct {
	Rider string `json:"rider"`
}

var (
	Bikes  = actors.Define("bike", func() Bike { return Bike{} })
	Rent   = actors.Message[Rental, int](Bikes, "rent")
	Return = actors.BareCommand(Bikes, "return", (*Bike).Return)
)

func init() { Rent.Handle((*Bike).Rent) }

// Rent gives the bike to a rider and returns the number of the ride.
func (b *Bike) Rent(t *actors.Turn[Bike], in Rental) (int, error) {
	if b.Rider != "" {
		return 0, actors.Reject("taken", "This bike is taken.")
	}
	b.Rider = in.Rider
	b.Rides++
	return b.Rides, remindTomorrow(t, "Europe/Berlin")
}

// Return makes the bike free, records the ride and rewards the rider. It does nothing to a free bike.
func (b *Bike) Return(t *actors.Turn[Bike]) error {
	if b.Rider == "" {
		return nil
	}
	Remind.Cancel(t)
	RecordRide.Stage(t, b.Rider)
	AddPoints.Send(t, Riders.Ref(b.Rider), 10)
	b.Rider = ""
	return nil
}

var (
	Rides    = actors.Shared(Bikes, "rides", func(b Bike) int { return b.Rides })
	RentedBy = actors.Observable(Bikes, "rider", func(b Bike) string { return b.Rider })
	IsFree   = actors.Query(Bikes, "is_free", func(b Bike) bool { return b.Rider == "" })
)

// Mail is an e-mail.
type Mail struct {
	To   string `json:"to"`
	Text string `json:"text"`
}

var (
	Remind   = actors.BareCommand(Bikes, "remind", (*Bike).Remind)
	SendMail = actors.Effect[Mail, actors.None](Bikes, "send_mail")
)

func remindTomorrow(t *actors.Turn[Bike], zone string) error {
	location, err := time.LoadLocation(zone)
	if err != nil {
		return err
	}
	year, month, day := t.Now().In(location).Date()
	Remind.Schedule(t, actors.At(time.Date(year, month, day+1, 9, 0, 0, 0, location)))
	return nil
}

func (b *Bike) Remind(t *actors.Turn[Bike]) error {
	if b.Rider != "" {
		SendMail.Emit(t, Mail{To: b.Rider, Text: "Please return the bike."})
	}
	return nil
}

// Mailer is the client of a mail service, which sends one mail for each key.
type Mailer interface {
	Send(ctx context.Context, key string, m Mail) error
}

func sendMailWith(mailer Mailer) actors.Executor {
	return SendMail.By(func(ctx context.Context, call actors.EffectCall[Mail]) (actors.None, error) {
		return actors.None{}, mailer.Send(ctx, call.ID, call.In)
	})
}

var RecordRide = actors.CommitAction(Bikes, "record_ride", recordRide)

func recordRide(ctx context.Context, tx *sql.Tx, c actors.Committing[string]) (actors.None, error) {
	_, err := tx.ExecContext(ctx, "INSERT INTO rides (bike, rider) VALUES (?, ?)", c.ActorID, c.In)
	return actors.None{}, err
}

// Rider is a customer.
type Rider struct {
	Points int `json:"points"`
}

var (
	Riders    = actors.Define("rider", func() Rider { return Rider{} })
	AddPoints = actors.Command(Riders, "add_points", (*Rider).AddPoints)
)

// AddPoints rewards the rider.
func (r *Rider) AddPoints(_ *actors.Turn[Rider], points int) error {
	r.Points += points
	return nil
}
