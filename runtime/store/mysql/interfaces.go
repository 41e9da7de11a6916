package mysql

import (
	"github.com/lockstep-go/lockstep/internal/standby"
	"github.com/lockstep-go/lockstep/internal/store"
)

var _ store.Store = (*Store)(nil)

// The runtime finds these optional interfaces by type assertions. Without this list, a changed method would disable its feature unnoticed.
var (
	_ store.Bounded         = (*Store)(nil)
	_ store.Confirmer       = (*Store)(nil)
	_ store.ExactKeys       = (*Store)(nil)
	_ store.FailureFinder   = (*Store)(nil)
	_ store.JobStore        = (*Store)(nil)
	_ store.KeyFinder       = (*Store)(nil)
	_ store.ReportForgetter = (*Store)(nil)
	_ store.RowWriter       = (*Store)(nil)
	_ store.Sharing         = (*Store)(nil)
	_ standby.Prober        = (*Store)(nil)
)
