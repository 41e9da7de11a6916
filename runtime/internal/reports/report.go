// Package reports lets a process see what the others have in memory: rates, load, forms and open pages.
//
// A process whose operator looks at these marks its row in the registry as watching, together with its questions about pages ([Watcher]). The others
// find the mark in the query with which they look for dead processes, or get a hint. While there is a mark, each of them writes a report every two
// seconds ([Reporter]). Without a mark, this package executes no statement and has no goroutine.
//
// A mark lasts 30 s, and is not written if there is no other process. A report has at most 64 KiB. One that a build cannot read is ignored.
package reports

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/form/formreport"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

const (
	// interval is the time between two reports of a process.
	interval = 2 * time.Second
	// maxBytes limits a stored report, and maxInflated its JSON.
	maxBytes    = 64 << 10
	maxInflated = 4 << 20
	// format changes when a field of Report changes its meaning. Reports of other formats are ignored. Adding a field needs no new format.
	format = 1
)

// Source describes this process.
type Source interface {
	// Report returns a new report with the answers to the questions.
	Report(ctx context.Context, questions []pagereport.Question) Report
	// Counts returns a report that has only Rates and Tallies. Unlike Report, it uses neither the database nor the file store.
	Counts() Report
}

// Report is what a process reports about itself.
type Report struct {
	Process string `json:"-"`
	Host    string `json:"-"`

	Format  int            `json:"format"`
	Rates   []rates.Series `json:"rates,omitempty"`
	Load    *Load          `json:"load,omitempty"` // nil if the report is not current
	Queries []Query        `json:"queries,omitempty"`
	Failing []Failing      `json:"failing,omitempty"`
	Running []Attempt      `json:"running,omitempty"` // the oldest first

	Tallies []telemetry.Tally `json:"tallies,omitempty"` // of dropped messages and abandoned runs

	Forms []formreport.Status     `json:"forms,omitempty"`
	Files *formreport.FilesStatus `json:"files,omitempty"` // nil if no form takes files

	// Answers has an answer of each hub of the process, by the KeyOf the question.
	Answers map[string][]pagereport.Answer `json:"answers,omitempty"`
}

// Load is what a process is doing. Package runtime documents it.
type Load struct {
	Turns  Workers            `json:"turns"`
	Queues map[string]Workers `json:"queues,omitempty"`
	Actors map[string]int     `json:"actors,omitempty"`
	Pages  int                `json:"pages"`
}

// Workers counts the workers of one kind.
type Workers struct {
	Busy  int `json:"busy"`
	Limit int `json:"limit"`
}

// Attempt is an attempt at an effect or a job whose function is running.
type Attempt struct {
	Effect string        `json:"effect"` // id
	Name   string        `json:"name"`
	Queue  string        `json:"queue"`
	For    time.Duration `json:"for_ns"`
}

// Query is the status of a live query. Package runtime documents it.
type Query struct {
	Name            string    `json:"name"`
	Tables          []string  `json:"tables,omitempty"`
	WithoutTriggers []string  `json:"without_triggers,omitempty"`
	Unlisted        []string  `json:"unlisted,omitempty"`
	Open            int       `json:"open,omitempty"`
	ErrorKind       string    `json:"error_kind,omitempty"`
	ErrorText       string    `json:"error_text,omitempty"`
	ErrorAt         time.Time `json:"error_at,omitzero"`
}

// Failing is something that keeps failing in a process, and leaves no trace in the database.
type Failing struct {
	Kind      FailingKind   `json:"kind"`
	Name      string        `json:"name,omitempty"` // of the query, the part or the effect
	For       time.Duration `json:"for_ns"`         // since the first failure
	ErrorKind string        `json:"error_kind"`
	ErrorText string        `json:"error_text"`

	// Of actors: their type and number, and the one that has failed for the longest time, with the id of its first message.
	Type    string `json:"type,omitempty"`
	Count   int    `json:"count,omitempty"`
	ActorID string `json:"actor_id,omitempty"`
	Message string `json:"message,omitempty"`

	Timeout time.Duration `json:"timeout_ns,omitempty"` // of a HungAttempt, whose For counts from its start
}

// FailingKind says what fails.
type FailingKind string

// The kinds of Failing.
const (
	FailingSetup FailingKind = "setup" // actors cannot be activated
	StoppedRun   FailingKind = "run"   // the code of workflows does not match the histories of their runs
	FailingQuery FailingKind = "query"
	FailingPart  FailingKind = "part" // of the runtime
	HungAttempt  FailingKind = "hung" // the function of an effect or a job ignores its timeout
)

// KeyOf returns the key of a question's answers.
func KeyOf(q pagereport.Question) string {
	text, _ := json.Marshal(q) // strings and numbers
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:8])
}

// history returns the part of the report that stays true when it gets old.
func (r Report) history() Report {
	old := Report{Process: r.Process, Host: r.Host, Rates: slices.Clone(r.Rates), Tallies: r.Tallies}
	for i := range old.Rates {
		old.Rates[i].Recent, old.Rates[i].Latest = 0, nil
	}
	return old
}

// encode returns the report as compressed JSON of at most maxBytes. It shortens the report until it fits.
func (r *Report) encode() []byte {
	for {
		r.Format = format
		text, _ := json.Marshal(r) // strings, integers and recent times
		var packed bytes.Buffer
		w, _ := gzip.NewWriterLevel(&packed, gzip.BestSpeed) // the level is valid
		w.Write(text)
		w.Close()
		if packed.Len() <= maxBytes && len(text) <= maxInflated {
			return packed.Bytes()
		}
		r.shorten()
	}
}

// shorten halves the long lists of connections and attempts. If there are none, it drops the less busy half of the rates, and at last everything.
func (r *Report) shorten() {
	const short = 25
	halved := len(r.Running) > short
	if halved {
		r.Running = r.Running[:len(r.Running)/2]
	}
	for _, answers := range r.Answers {
		for i, a := range answers {
			if n := len(a.Connections); n > short {
				answers[i].Connections, halved = a.Connections[:n/2], true
			}
		}
	}
	switch {
	case halved:
	case len(r.Rates) > 0:
		slices.SortFunc(r.Rates, func(a, b rates.Series) int { return cmp.Compare(b.Count(), a.Count()) })
		r.Rates = r.Rates[:len(r.Rates)/2]
	default:
		*r = Report{}
	}
}

// decode returns an empty report for data that this build cannot read.
func decode(data []byte) (r Report) {
	text, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil || json.NewDecoder(io.LimitReader(text, maxInflated)).Decode(&r) != nil || r.Format != format {
		return Report{}
	}
	return r
}
