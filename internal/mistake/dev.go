package mistake

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
)

// MarkerVariable is the environment variable by which "lockstep dev" asks for mistakes. The program then writes a line to its standard error
// for each: the variable's value, followed by a [Notice] as JSON. So the application's log handler and its level do not matter.
const MarkerVariable = "LOCKSTEP_DEV_MARKER"

var (
	marker = os.Getenv(MarkerVariable)
	stderr = os.Stderr // the application may replace that variable
)

// UnderDev reports whether "lockstep dev" has started this program.
func UnderDev() bool { return marker != "" }

// Notice is a [Mistake] as "lockstep dev" receives it.
type Notice struct {
	Text, Subject, Literal string
	Details                []string // each is "key: value"
	Lines                  []string // each is "file:line"; the innermost call is the first
	IsCertain              bool
	IsWithdrawn            bool
}

// Show makes the pages of "lockstep dev" show a mistake until the program ends, and does nothing in other programs. Use it instead of
// [Report] if the mistake reaches the log as an error or an event.
func Show(m Mistake) {
	if !UnderDev() || !shown.add(occurrence{nil, m.Text, m.Subject, m.IsCertain}) {
		return
	}
	n := Notice{Text: m.Text, Subject: m.Subject, Literal: m.Literal, Lines: m.Stack.lines(), IsCertain: m.IsCertain}
	for pair := range slices.Chunk(m.Attrs, 2) {
		n.Details = append(n.Details, fmt.Sprintf("%v: %v", pair...))
	}
	send(n)
}

// Withdraw removes a mistake from the pages, because the program has now done what was missing.
func Withdraw(m Mistake) {
	if shown.remove(occurrence{nil, m.Text, m.Subject, m.IsCertain}) {
		send(Notice{Text: m.Text, Subject: m.Subject, IsWithdrawn: true})
	}
}

func send(n Notice) {
	document, _ := json.Marshal(n)                         // strings always encode
	_, _ = fmt.Fprintf(stderr, "%s%s\n", marker, document) // the command may have ended
}
