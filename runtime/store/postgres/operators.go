package postgres

// Warnings returns a *weakCommit for each setting that weakened durability when the store was opened.
func (s *engine) Warnings() []error { return s.warnings }
