// Package jobactor builds and reads the types and ids of the actors that store jobs.
//
// The type of such an actor is "job:NAME". Its id shows how the job was enqueued:
//
//	key-HASH           with actors.IdempotencyKey, also as a list
//	for-KEY            with actors.Replace
//	many-UUID          as a list, with EnqueueMany
//	at-TIME-SCHEDULE   by a schedule
//	any other id       alone, and without a key
//
// Other actors can have such ids too, so the functions that read an id apply only if the type is that of a job.
//
// These names are stored, and processes of different releases share them, so they must not change.
package jobactor

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"strings"
	"time"

	"github.com/google/uuid"
)

const (
	// TypePrefix begins the actor type of each job. The destroy.sql of each store driver has it too.
	TypePrefix = "job:"
	// AfterTypes sorts directly after all texts that begin with TypePrefix.
	AfterTypes = "job;"
	// ReplaceIDOverhead is the number of bytes that ReplaceID adds to a key.
	ReplaceIDOverhead = len(replacePrefix)
)

const (
	idempotentPrefix = "key-"
	replacePrefix    = "for-"
	listPrefix       = "many-"
	occurrencePrefix = "at-"
	occurrenceLayout = "20060102T1504Z"
)

// Type returns the actor type of the jobs with this name.
func Type(name string) string { return TypePrefix + name }

// IsType reports whether an actor type is that of a job, which this program may lack.
func IsType(typ string) bool { return strings.HasPrefix(typ, TypePrefix) }

// Name returns the name of the job that has this actor type. For any other type, it returns typ and false.
func Name(typ string) (name string, ok bool) { return strings.CutPrefix(typ, TypePrefix) }

// IdempotentID returns the id of the actor for an idempotency key.
func IdempotentID(key string) string {
	sum := sha256.Sum256([]byte(key))
	return idempotentPrefix + hex.EncodeToString(sum[:16])
}

// ReplaceID returns the id of the actor that all jobs with this key of actors.Replace share.
func ReplaceID(key string) string { return replacePrefix + key }

// NewListID returns a new id for the actor of a list that has no idempotency key.
func NewListID() string { return listPrefix + uuid.NewString() }

// OccurrenceID returns the id of the actor for an occurrence of a schedule.
func OccurrenceID(occurrence time.Time, schedule string) string {
	return occurrencePrefix + occurrence.UTC().Format(occurrenceLayout) + "-" + schedule
}

// HasIdempotencyKey reports whether IdempotentID has made an id.
func HasIdempotencyKey(actorID string) bool { return strings.HasPrefix(actorID, idempotentPrefix) }

// ReplaceKey returns the key from which ReplaceID has made an id. For any other id, it returns "" and false.
func ReplaceKey(actorID string) (key string, ok bool) {
	if key, ok = strings.CutPrefix(actorID, replacePrefix); !ok {
		return "", false
	}
	return key, true
}

// EndsWithItsJob reports whether an actor can be deleted as soon as its job has finished. Other actors keep an idempotency key, or may have
// further jobs.
func EndsWithItsJob(actorID string) bool {
	return !HasIdempotencyKey(actorID) && !strings.HasPrefix(actorID, listPrefix) && !strings.HasPrefix(actorID, replacePrefix)
}

// Time returns the time of a job in UTC: the occurrence if OccurrenceID has made the id of its actor, and otherwise the time at which its own id
// was made.
func Time(actorID, jobID string) time.Time {
	if rest, ok := strings.CutPrefix(actorID, occurrencePrefix); ok {
		text, _, _ := strings.Cut(rest, "-")
		if occurrence, err := time.Parse(occurrenceLayout, text); err == nil {
			return occurrence
		}
	}
	id, err := uuid.Parse(jobID)
	if err != nil {
		return time.Time{}
	}
	// The first 48 bits are Unix milliseconds. UUID.Time does not know that of the ids in a list, which have version 8.
	return time.UnixMilli(int64(binary.BigEndian.Uint64(id[:8]) >> 16)).UTC()
}
