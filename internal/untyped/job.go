package untyped

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"slices"
	"time"

	"github.com/google/uuid"
)

// JobExecutor performs the jobs of one name. JobType.By makes it.
type JobExecutor struct {
	def    *Definition
	effect Executor
}

// NewJobExecutor returns the executor of the jobs whose actors have this type.
func NewJobExecutor(def *Definition, effect Executor) JobExecutor { return JobExecutor{def, effect} }

// Definition returns the type of the job's actors, or nil if the executor has no function.
func (x JobExecutor) Definition() *Definition { return x.def }

// Effect returns the executor of the job's effect.
func (x JobExecutor) Effect() Executor { return x.effect }

// JobDefinition is a job without its type parameter.
type JobDefinition struct {
	Name      string
	Schedules []JobSchedule
}

// JobSchedule is a call of JobType.Repeat.
type JobSchedule struct {
	When      When
	Arguments json.RawMessage
}

// JobState is the state of a job's actor.
type JobState struct {
	// Effects are the ids of the effects that the actor has emitted. There are several only if an idempotency key was used again after it had expired.
	Effects []string `json:"effects"`
	// Lists has the number of jobs in each message of EnqueueMany, by the message's id. Their effects are not in Effects.
	Lists map[string]int `json:"lists,omitempty"`

	// The other fields are for a key of Replace. While it has a Next, the actor has a reminder or its message, and any Effects are dropped.
	Next      *NextJob  `json:"next,omitempty"`
	Priority  Priority  `json:"priority,omitzero"`   // of the latest job; the message of a reminder has none
	DroppedAt time.Time `json:"dropped_at,omitzero"` // since when the Effects get no further attempt
}

// EffectIDs returns the ids of all effects that the actor has emitted, with those of its lists.
func (s JobState) EffectIDs() []string {
	ids := slices.Clone(s.Effects)
	for message, jobs := range s.Lists {
		for n := range jobs {
			ids = append(ids, ListedJobID(message, n))
		}
	}
	return ids
}

// ListedJobID returns the id of the n-th job of a list: a UUID of the time in the message's id, n and a hash. So a job keeps its id if the turn
// runs again after a restore, and the jobs of a list sort in its order. Stored lists depend on this formula, so it must not change.
func ListedJobID(message string, n int) string {
	id, _ := uuid.Parse(message) // any other text has no time, and the hash suffices
	sum := sha256.Sum256([]byte(message))
	binary.BigEndian.PutUint16(id[6:], 0x8000|uint16(n)) // version 8: made by a rule of our own; 12 bits hold MaxJobs
	copy(id[8:], sum[:])
	id[8] = id[8]&0x3f | 0x80
	return id.String()
}

// The messages of a job's actor.
const (
	JobOperation     = "run"     // starts one job
	ReplaceOperation = "replace" // changes the job of a key
)

// NextJob is the job of a key that has no effect yet.
type NextJob struct {
	ID    string          `json:"id,omitempty"`            // of its call, and later of its effect
	Input json.RawMessage `json:"input" lockstep:"hidden"` // encoded, so its own hidden fields are unknown here
	Due   time.Time       `json:"due,omitzero"`

	WaitingSince time.Time `json:"waiting_since,omitzero"` // the due time of the effect whose place in the line it takes
}

// StoredEffect is an effect that waits, runs or was given up.
type StoredEffect struct {
	ID        string
	Arguments json.RawMessage
	Tried     bool      // an attempt is running or has failed
	Due       time.Time // of its next attempt; zero if it runs or was given up
}

// KeyChange is the input of the message "replace". The zero value cancels the key's job.
type KeyChange struct {
	// Next is the new job, without an id. Its input is nested as deeply as in JobState, so the state can hold what the call has accepted.
	Next *NextJob `json:"next,omitempty"`
	// After and Calendar form a When together with Next.Due.
	After    time.Duration `json:"after,omitzero"`
	Calendar string        `json:"calendar,omitempty"`

	Only  string `json:"only,omitempty"` // if set, nothing changes unless the key's latest job has this id
	Hurry bool   `json:"hurry,omitzero"` // makes the waiting job due
}

// CancelJobCall returns a call to the actor of a key that cancels a job, unless another one has replaced it.
func CancelJobCall(actor Address, jobID string) Call {
	return newOperatorCall(actor, KeyChange{Only: jobID})
}

// HurryJobCall returns a call to the actor of a key that makes a job for later due, unless another one has replaced it.
func HurryJobCall(actor Address, jobID string) Call {
	return newOperatorCall(actor, KeyChange{Only: jobID, Hurry: true})
}

func newOperatorCall(actor Address, change KeyChange) Call {
	doc, _ := json.Marshal(change) // without an input, it can always be encoded
	return Call{Type: actor.Type, ID: actor.ID, Operation: ReplaceOperation, Arguments: doc, job: true}
}
