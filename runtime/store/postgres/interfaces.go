package postgres

import (
	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/migrating"
	"github.com/lockstep-go/lockstep/internal/standby"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/storecheck"
)

var _ store.Store = (*Store)(nil)

// The runtime finds these optional interfaces by type assertions. Without this list, a changed method would disable its feature unnoticed.
var (
	_ store.Confirmer       = (*Store)(nil)
	_ store.ExactKeys       = (*Store)(nil)
	_ store.FailureFinder   = (*Store)(nil)
	_ store.JobStore        = (*Store)(nil)
	_ store.KeyFinder       = (*Store)(nil)
	_ store.Parallel        = (*Store)(nil)
	_ store.ReportForgetter = (*Store)(nil)
	_ store.RowWriter       = (*Store)(nil)
	_ store.Sharing         = (*Store)(nil)
	_ store.Versioned       = (*Store)(nil)
	_ standby.Prober        = (*Store)(nil)
	_ storecheck.Prober     = (*Store)(nil)
	_ migrating.Prober      = (*Store)(nil)
	_ bus.Bus               = (*Store)(nil)
)
