package csvimport

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/base64"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// valuesPerStatement limits the parameters of a statement, for which the driver of SQLite needs quadratic time.
const valuesPerStatement = 150

// targets are what an import remembers between its batches: ids of stored rows or numbers of the file's rows, by the digest of a text.
type targets map[digest][]string

// digest stands for a text of any length, so that it fits into an index.
type digest string

func digestOf(parts ...string) digest {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return digest(base64.RawURLEncoding.EncodeToString(sum[:16]))
}

// add keeps at most two targets, which is enough to know that a text is ambiguous.
func (k targets) add(d digest, target string) {
	if len(k[d]) < 2 && !slices.Contains(k[d], target) {
		k[d] = append(k[d], target)
	}
}

func (r run) saveTargets(ctx context.Context, tx *sql.Tx, k targets) error {
	var values [][]any
	for _, d := range slices.Sorted(maps.Keys(k)) {
		for _, target := range k[d] {
			values = append(values, []any{r.imp.ID, string(d), target})
		}
	}
	return r.insertAll(ctx, tx, "csv_import_keys (import_id, digest, target)", values)
}

func (r run) readTargets(ctx context.Context, digests []digest) (targets, error) {
	type stored struct {
		Digest digest `db:"digest"`
		First  string `db:"first"`
		Last   string `db:"last"`
	}
	found := targets{}
	for some := range slices.Chunk(slices.Compact(slices.Sorted(slices.Values(digests))), valuesPerStatement) {
		args := []any{r.imp.ID}
		var wanted []string
		for _, d := range some {
			args = append(args, string(d))
			wanted = append(wanted, "($"+strconv.Itoa(len(args))+")")
		}
		// With IN, PostgreSQL would read all targets of the import for each batch, because its statistics do not know them yet.
		read, err := rows.ReadAll[stored](ctx, r.db, `
			SELECT column1 AS digest,
				(SELECT min(target) FROM csv_import_keys WHERE import_id = $1 AND digest = column1) AS first,
				(SELECT max(target) FROM csv_import_keys WHERE import_id = $1 AND digest = column1) AS last
			FROM (VALUES `+strings.Join(wanted, ", ")+`) AS wanted`, args...)
		if err != nil {
			return nil, err
		}
		for _, row := range read {
			if row.First != "" {
				found.add(row.Digest, row.First)
				found.add(row.Digest, row.Last)
			}
		}
	}
	return found, nil
}

// insertAll adds rows to a table with its list of columns. It leaves out those that the table has.
func (e *Engine) insertAll(ctx context.Context, tx *sql.Tx, into string, values [][]any) error {
	return statement.WriteLists(ctx, tx, "INSERT INTO "+into+" VALUES ", " ON CONFLICT DO NOTHING", values)
}
