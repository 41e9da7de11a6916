package postgres

// Warnings returns a *WeakCommit for each setting that weakened durability when the store was opened.
func (s *Store) Warnings() []error { return s.warnings }
