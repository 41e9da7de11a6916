package views

import (
	"context"
	"io"
	"time"

	"github.com/a-h/templ"
)

// TimeOption is an option of [Time]. If there are several, the last one applies.
type TimeOption func(*timeTag)

// timeTag is what the options say about the element of a time.
type timeTag struct{ style string }

// TimeRelative shows a time as "3 minutes ago" or "in 2 days", and keeps that current. Less than a minute is "now". It depends on the
// clock of the visitor's device. The date and the time of day are in a tooltip. In a live region, such as role="log", screen readers get
// those in place of the text that changes.
func TimeRelative() TimeOption { return func(t *timeTag) { t.style = "relative" } }

// TimeAsDate shows only the date that the time has in the visitor's zone. Do not use it for a day without a time, such as a birthday:
// midnight in UTC is the day before in America.
func TimeAsDate() TimeOption { return func(t *timeTag) { t.style = "date" } }

// TimeAsClock shows only the hour and the minute. The date is in a tooltip.
func TimeAsClock() TimeOption { return func(t *timeTag) { t.style = "clock" } }

// Time shows a date with its time of day, in the zone of the visitor's browser and in the language of the page. The zero time shows nothing.
//
// The browser formats the time, so the HTML is the same for all viewers and does not change as time passes. Time therefore works in every
// template and component. Without JavaScript, and in package webtest, the text is "2026-03-04 09:05 UTC", or has the offset of t's
// location: "2026-03-04 10:05 UTC+01:00". The element is a <lockstep-time> around a <time>.
func Time(t time.Time, opts ...TimeOption) templ.Component {
	return templ.ComponentFunc(func(_ context.Context, w io.Writer) error {
		if t.IsZero() {
			return nil
		}
		var tag timeTag
		for _, opt := range opts {
			opt(&tag)
		}
		layout := "2006-01-02 15:04 UTC"
		if _, offset := t.Zone(); offset != 0 {
			layout += "-07:00"
		}
		instant := t.UTC().Format(time.RFC3339)
		_, err := io.WriteString(w, `<lockstep-time data-ls-time="`+instant+`"`+optionalAttribute("data-ls-as", tag.style)+`>`+
			`<time datetime="`+instant+`">`+t.Format(layout)+`</time></lockstep-time>`)
		return err
	})
}
