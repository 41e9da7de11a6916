package mysql

// Warnings returns a *weakDurability for each server setting that weakened the store's guarantees when it was opened.
func (s *engine) Warnings() []error { return s.warnings }
