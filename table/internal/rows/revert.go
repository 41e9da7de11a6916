package rows

import (
	"context"
	"database/sql"
)

// Revert is Update for a change that gives a row values which it has had. They need not be among the viewer's choices or the Enums any
// more. The hook and the database can still refuse them.
func (r *Rows) Revert(ctx context.Context, tx *sql.Tx, id string, row any, change func() error) error {
	trusting := *r
	trusting.checked = map[reference]bool{}
	return trusting.Update(ctx, tx, id, row, func() error {
		err := change()
		trusting.reverted = CopyOf(row)
		for _, c := range r.written {
			source := r.def.References[c.Name]
			if c.HasTagIDs() {
				for _, tag := range c.TagIDs(row) {
					trusting.checked[reference{source: source, id: tag}] = true
				}
			} else if source != nil {
				trusting.checked[reference{source: source, id: c.In(row).String()}] = true
			}
		}
		return err
	})
}

// isReverted reports whether a column of a row has the value that Revert has given it.
func (r *Rows) isReverted(row any, c Column) bool {
	return r.reverted != nil && !c.differs(r.reverted, row)
}
