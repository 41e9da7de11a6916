// Package ids makes the ids of stored rows, and the fingerprints by which a repeated message is recognized.
package ids

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/jobactor"
)

// New returns a new id. Ids sort by the time at which they were made.
func New() string { return uuid.Must(uuid.NewV7()).String() }

// NewMessage returns the id for a message to an actor of a type. The id of a job is also its time, so unlike other ids it follows a clock that has
// gone back, as that of each synctest bubble does.
func NewMessage(typ string) string {
	id, now := uuid.Must(uuid.NewV7()), time.Now()
	if jobactor.IsType(typ) && time.Unix(id.Time().UnixTime()).Sub(now) > time.Second {
		copy(id[9:], id[4:8])                                                 // keeps the order within a millisecond
		binary.BigEndian.PutUint64(id[:], uint64(now.UnixMilli())<<16|0x7000) // the time and the version
		id[8] = 0x80                                                          // the variant
	}
	return id.String()
}

// Fingerprint returns a text that is equal for equal operations and arguments, whatever the order of keys and the white space.
func Fingerprint(operation string, arguments json.RawMessage) (string, error) {
	canonical, err := document.Canonical(arguments)
	if err != nil {
		return "", err
	}
	h := sha256.New()
	fmt.Fprintf(h, "%d:%s", len(operation), operation)
	h.Write(canonical)
	return hex.EncodeToString(h.Sum(nil)), nil
}
