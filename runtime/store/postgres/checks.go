package postgres

import (
	"context"
	"fmt"
)

// invalidIndexes leaves out the tables on which an index is being built, because that is invalid until it is complete. It finds them by their
// locks, since the server shows only the pid of another role's build.
const invalidIndexes = `SELECT i.indexrelid::regclass FROM pg_catalog.pg_index i JOIN pg_catalog.pg_class c ON c.oid = i.indexrelid
WHERE NOT i.indisvalid AND c.relkind = 'i' AND pg_table_is_visible(i.indrelid) AND NOT EXISTS (
	SELECT FROM pg_catalog.pg_stat_progress_create_index b JOIN pg_catalog.pg_locks l USING (pid)
	WHERE b.datname = current_database() AND l.relation = i.indrelid)`

// indexProblems finds what an interrupted or failed CREATE INDEX CONCURRENTLY has left. IF NOT EXISTS takes such an index for complete.
func (s *engine) indexProblems(ctx context.Context) (problems []string, err error) {
	var indexes []string
	if err := (catalog{s}).query(ctx, asTexts(invalidIndexes), nil, &indexes); err != nil {
		return nil, err
	}
	for _, index := range indexes {
		problems = append(problems, fmt.Sprintf(
			"the index %s is invalid, so it serves no query and may not keep values unique: "+
				"drop it, or remove any duplicates and run REINDEX INDEX CONCURRENTLY %[1]s", index))
	}
	return problems, nil
}
