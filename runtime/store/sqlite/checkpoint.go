package sqlite

import "context"

// A checkpoint copies the pages of the write-ahead log into the database file. SQLite does that inside the commit that fills the log, so
// all actors wait for about ten times as long as for other commits. The store therefore copies most pages earlier, beside the writer.
const (
	// checkpointPages is the length of the log at which the store starts a checkpoint.
	checkpointPages = 4000
	// autoCheckpointPages is the length at which SQLite does it. The log reaches it if a reader still needs old pages, or the disk is slow.
	autoCheckpointPages = 8000
)

var logLength = declare("LogLength")

// checkpointIfDue starts a checkpoint in the background if the log is long enough. The caller holds the writer, and has just committed.
func (s *engine) checkpointIfDue(writer *conn) {
	if s.path == "" || s.checkpointing.Load() {
		return
	}
	r, ok, _ := writer.first(logLength) // after an error, SQLite's own checkpoint follows
	if ok && r.int(1) >= checkpointPages && r.int(1) < autoCheckpointPages {
		s.checkpointing.Store(true)
		go s.checkpoint()
	}
}

// checkpoint copies the log into the file. A reader copies what is there. The writer then copies the pages that it has added meanwhile,
// because SQLite reuses the log only if all of it was copied. Errors are ignored, as they are in SQLite's own checkpoints: the pages stay
// in the log.
func (s *engine) checkpoint() {
	defer s.checkpointing.Store(false)
	ctx := context.Background()
	copyPages := func(c *conn) error { return c.run(ctx, "PRAGMA wal_checkpoint(PASSIVE)") }
	if s.readOn(ctx, s.readers, "checkpoint", copyPages) == nil {
		s.withWriter(ctx, copyPages)
	}
}
