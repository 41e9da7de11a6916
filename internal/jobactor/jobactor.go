// Package jobactor keeps the time of a job in its ids, which all releases store and pass on unchanged.
package jobactor

import (
	"encoding/binary"
	"strings"
	"time"

	"github.com/google/uuid"
)

// Stored jobs depend on these, so they must not change.
const (
	prefix = "at-"
	layout = "20060102T1504Z"
)

// ActorID returns the id of the actor of the job for an occurrence of a schedule.
func ActorID(occurrence time.Time, schedule string) string {
	return prefix + occurrence.UTC().Format(layout) + "-" + schedule
}

// Of returns the time of a job in UTC: the occurrence if ActorID has made the id of its actor, and otherwise the time at which its own id was made.
func Of(actorID, jobID string) time.Time {
	if rest, ok := strings.CutPrefix(actorID, prefix); ok {
		text, _, _ := strings.Cut(rest, "-")
		if occurrence, err := time.Parse(layout, text); err == nil {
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
