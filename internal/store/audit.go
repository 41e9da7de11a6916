package store

import (
	"context"
	"encoding/json"
	"math"
	"time"
)

// AuditLog stores what operators did (O6, O7).
type AuditLog interface {
	// AddAudit stores an entry with the database's time, unless one with its Key exists. It returns the entry that has the key afterwards.
	AddAudit(ctx context.Context, e AuditEntry) (AuditEntry, error)
	// FinishAudit stores the Outcome, Summary and Result of the entry with this Key.
	FinishAudit(ctx context.Context, e AuditEntry) error
	// AuditEntries lists entries without their results, the newest first.
	AuditEntries(ctx context.Context, p AuditPage) ([]AuditEntry, error)
	// ForgetAudit deletes up to limit entries that are at least age old, and returns how many.
	ForgetAudit(ctx context.Context, age time.Duration, limit int) (int, error)
}

// The most bytes of an AuditEntry's fields that all databases can index.
const (
	MaxAuditName       = 191 // of Operator, Via, Action and Resource
	MaxAuditResourceID = 383
)

// AuditEntry is a row of the audit log. See runtime.AuditEntry for the meaning of its fields.
type AuditEntry struct {
	ID         string
	Key        string // equal for repetitions of one request; it is not read back
	At         time.Time
	Operator   string
	Via        string
	Kind       string
	Action     string
	Resource   string
	ResourceID string
	Reason     string
	Detail     string
	Arguments  json.RawMessage
	Outcome    string
	Summary    string
	Result     json.RawMessage // what a repetition of the request returns
}

// AuditPage selects entries of the audit log. Zero fields select all.
type AuditPage struct {
	ResourceID string
	Operator   string
	Action     string
	Kind       string
	Since      time.Time
	Before     Position
	Limit      int
}

// AuditIndex names an index of the audit log.
type AuditIndex int

const (
	AuditByTime AuditIndex = iota
	AuditByObject
	AuditByOperator
	AuditByAction
	AuditByKind
)

// Index returns the index that usually has the fewest entries for the page.
func (p *AuditPage) Index() AuditIndex {
	switch {
	case p.ResourceID != "":
		return AuditByObject
	case p.Action != "":
		return AuditByAction
	case p.Operator != "":
		return AuditByOperator
	case p.Kind != "":
		return AuditByKind
	}
	return AuditByTime
}

// Position is a place in a list that is ordered by time and id. The zero Position is where a list begins.
type Position struct {
	At time.Time `json:"at"`
	ID string    `json:"id"`
}

// Next returns a position directly after p. As an upper bound, it includes p.
func (p Position) Next() Position { return Position{p.At, p.ID + "!"} }

// Upper returns the time in microseconds since the epoch, as the upper bound of a list.
func (p Position) Upper() int64 {
	if p.At.IsZero() {
		return math.MaxInt64
	}
	return p.At.UnixMicro()
}
