package sqlite

import (
	"errors"
	"fmt"
)

// weakCommit is the warning that a power cut may lose commits that were acknowledged.
type weakCommit struct{ Synchronous Synchronous }

func (e *weakCommit) Error() string {
	return fmt.Sprintf("synchronous is %s, not %s: a power cut may lose commits that were acknowledged", e.Synchronous, Full)
}

// errInMemory is the warning that nothing outlives the process.
var errInMemory = errors.New("the database is in memory: it ends with the process")

// Warnings returns errInMemory or a *weakCommit if commits are not durable.
func (s *engine) Warnings() []error {
	switch {
	case s.path == "":
		return []error{errInMemory}
	case s.cfg.Synchronous != Full:
		return []error{&weakCommit{s.cfg.Synchronous}}
	}
	return nil
}
