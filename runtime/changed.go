package runtime

import (
	"context"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
)

// ChangedQueries returns those of the live queries whose followers may lack a commit from before the call. It reads the counters of their
// tables and no rows. The hub uses it after a submit, so that it reads only the queries that the submit can have changed.
func (rt engine) ChangedQueries(ctx context.Context, of []actors.Address) ([]actors.Address, error) {
	changed, err := rt.queries.Changed(ctx, of)
	if err != nil {
		return nil, fmt.Errorf("read the counters of live queries: %w", err)
	}
	return changed, nil
}
