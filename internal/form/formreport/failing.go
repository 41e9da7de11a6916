package formreport

import (
	"maps"
	"slices"
	"time"
)

const (
	// HangsAfter is how long a request may wait for the server.
	HangsAfter = 30 * time.Second
	// calm is how long a form that has failed repeatedly must work before its failures have ended. Some of its requests may work all the time.
	calm = 15 * time.Second
	// recent is how long a failure describes the present.
	recent = time.Minute
	// remembered is how long a failure counts if no later request shows whether its cause has ended.
	remembered = 15 * time.Minute
)

// The statuses of a Cause that are special. The runtime does not link net/http.
const (
	StatusNone        = 0 // the visitor left without an answer
	StatusUnfinished  = 202
	statusUnavailable = 503
)

// Status describes the latest requests of one kind to a form, or its requests that hang. Durations are the time since an event.
type Status struct {
	Form    string        `json:"form"`
	Kind    Kind          `json:"kind,omitempty"`    // "" for requests that hang
	Hanging int           `json:"hanging,omitempty"` // First is the wait of the oldest
	Worked  time.Duration `json:"worked_ns"`         // the last request that was accepted; at most 15 minutes

	Failures int           `json:"failures,omitempty"`
	First    time.Duration `json:"first_ns,omitempty"`
	Last     time.Duration `json:"last_ns,omitempty"`
	Cause
}

// Age makes the status describe a time that is later by d.
func (s *Status) Age(d time.Duration) {
	s.Worked += d
	s.First += d
	s.Last += d
}

// Failure is a form that fails, in all processes together.
type Failure struct {
	Form        string
	Failures    int
	Hanging     int
	First, Last time.Duration // since the first and the last failure
	Kind        Kind          // of the last request that failed
	Cause                     // of that request
}

// Urgent reports whether requests hang, or have failed repeatedly until a moment ago. An unfinished submit is not lost, so it is not urgent.
func (f Failure) Urgent() bool {
	return f.Hanging > 0 || f.Failures > 1 && f.Last < recent && f.Status != StatusUnfinished
}

// Failing returns the forms that fail, in the order of their names.
func Failing(all []Status) []Failure {
	type key struct {
		form string
		kind Kind
	}
	worked := map[key]time.Duration{}
	for _, s := range all {
		k := key{s.Form, s.Kind}
		if other, ok := worked[k]; !ok || s.Worked < other {
			worked[k] = s.Worked
		}
	}

	byForm := map[string]Failure{}
	for _, s := range all {
		if s.Hanging == 0 && !s.stillFails(worked[key{s.Form, s.Kind}]) {
			continue
		}
		f := byForm[s.Form]
		if s.Failures > 0 && (f.Failures == 0 || s.Last < f.Last) {
			f.Last, f.Kind, f.Cause = s.Last, s.Kind, s.Cause
		}
		f.Form = s.Form
		f.Failures += s.Failures
		f.Hanging += s.Hanging
		f.First = max(f.First, s.First)
		byForm[s.Form] = f
	}
	var list []Failure
	for _, name := range slices.Sorted(maps.Keys(byForm)) {
		list = append(list, byForm[name])
	}
	return list
}

// stillFails reports whether the cause of the failures may still exist. A request of the same kind has worked in some process at worked.
func (s Status) stillFails(worked time.Duration) bool {
	switch {
	case s.Failures == 0:
		return false
	case worked <= s.Last:
		return s.Failures > 1 && s.Last < calm
	case s.Status == statusUnavailable || s.Status == StatusNone || s.Status == StatusUnfinished: // such causes pass by themselves
		return s.Last < recent
	}
	return s.Last < remembered
}
