package dashboard

import (
	"context"
	"net/http"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
)

func init() {
	addPage(page[remindersParams, remindersData]{
		name: "reminders", path: "/reminders", params: parseRemindersParams, access: needs[remindersParams]("list", "reminder"),
		read: readReminders, show: remindersPage,
	})
}

type remindersParams struct {
	Type  string `json:"type,omitempty"`
	Late  bool   `json:"late,omitzero"`
	After string `json:"after,omitempty"`
}

func parseRemindersParams(r *http.Request) (remindersParams, error) {
	return remindersParams{r.FormValue("type"), r.FormValue("late") != "", r.FormValue("after")}, nil
}

type remindersData struct {
	Reminders []runtime.Reminder `json:"reminders"`
	Next      string             `json:"next,omitempty"`
	types     []string
}

func readReminders(ctx context.Context, s source, p remindersParams) (d remindersData, err error) {
	d.types = s.rt.TypeNames()
	d.Reminders, err = s.admin.Reminders(ctx, runtime.ReminderSelection{Type: p.Type, Late: p.Late, After: p.After, Limit: pageRows + 1})
	d.Reminders, d.Next = cutPage(d.Reminders)
	return d, err
}

func (v view) reminderState(r runtime.Reminder) (shapeKind, string) {
	switch late := v.Now.Sub(r.Next); {
	case late < 0:
		return shapeScheduled, "in " + v.until(r.Next)
	case r.TriedAt.After(v.Now):
		return shapeRetrying, duration(late) + " late, next try in " + v.until(r.TriedAt)
	case late > time.Minute:
		return shapeWarning, duration(late) + " late"
	}
	return shapeWaiting, "due"
}
