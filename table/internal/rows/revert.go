package rows

import (
	"context"
	"database/sql"
)

// Revert is Update for a change that gives a row values which it has had. Their references need not be among the viewer's choices any
// more. The hook and the database can still refuse them.
func (r *Rows) Revert(ctx context.Context, tx *sql.Tx, id string, row any, change func() error) error {
	trusting := *r
	trusting.checked = map[reference]bool{}
	return trusting.Update(ctx, tx, id, row, func() error {
		err := change()
		for _, c := range r.written {
			source := r.def.References[c.Name]
			if c.HasTagIDs() {
				for _, tag := range c.TagIDs(row) {
					trusting.checked[reference{source, tag}] = true
				}
			} else if source != nil {
				trusting.checked[reference{source, c.In(row).String()}] = true
			}
		}
		return err
	})
}
