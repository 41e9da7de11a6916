package mysql

// Warnings returns a *WeakDurability for each server setting that weakened the store's guarantees when it was opened.
func (s *Store) Warnings() []error { return s.warnings }
