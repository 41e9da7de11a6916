package postgres

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

// namedStatement is a statement with the names of its arguments.
type namedStatement struct {
	statement
	parameters []string
}

// recordStatements are the statements that package records runs.
var recordStatements = func() map[records.Statement]namedStatement {
	all, parameters := map[records.Statement]namedStatement{}, records.ReadParameters(files)
	for _, name := range records.Statements() {
		all[name] = namedStatement{declare(string(name)), parameters.Distinct(name)}
	}
	return all
}()

// recordsStore is embedded in engine.
type recordsStore = records.Store

// recordsDB implements records.Database. Read and Write take one round trip.
type recordsDB struct{ store *engine }

func (db recordsDB) Read(ctx context.Context, doing string, queries ...records.Query) (results [][]records.Row, err error) {
	statements, args := make([]statement, len(queries)), make([][]any, len(queries))
	for i, q := range queries {
		if statements[i], args[i], err = db.bind(q); err != nil {
			return nil, fmt.Errorf("%s: %w", doing, err)
		}
	}
	err = db.store.read(ctx, doing, func(p *pipe) {
		results = make([][]records.Row, len(queries))
		for i, st := range statements {
			p.query(st, appendRowTo(&results[i]), args[i]...)
		}
	})
	if err != nil {
		return nil, err
	}
	return results, nil
}

func (db recordsDB) Write(ctx context.Context, doing string, q records.Query) (changed int, err error) {
	st, args, err := db.bind(q)
	if err != nil {
		return 0, fmt.Errorf("%s: %w", doing, err)
	}
	err = db.store.single(ctx, doing, func(p *pipe) {
		if q.Local {
			p.add(commitLocally, nil)
		}
		p.counted(st, &changed, args...)
	}, func() bool { return changed > 0 })
	if err != nil {
		return 0, err
	}
	return changed, nil
}

func (db recordsDB) Transact(ctx context.Context, doing string, do func(records.Tx) error) error {
	return db.store.transact(ctx, doing, lockTimeout, func(w *work) error { return do(recordsTx{db, w.pipe}) })
}

// bind returns the statement of a query and its arguments. A list is an array.
func (db recordsDB) bind(q records.Query) (statement, []any, error) {
	named := recordStatements[q.Statement]
	values, err := q.Values(named.parameters, records.Args{"offset": db.store.offset.Load()})
	for i, value := range values {
		switch v := value.(type) {
		case json.RawMessage:
			values[i] = document(v)
		case []string:
			values[i] = list(v)
		}
	}
	return named.statement, values, err
}

func appendRowTo(list *[]records.Row) func(pgx.Rows) error {
	return func(rows pgx.Rows) error {
		values, err := rows.Values()
		*list = append(*list, values)
		return err
	}
}

// recordsTx implements records.Tx. Read and Write take a round trip each, and Queue takes none.
type recordsTx struct {
	db   recordsDB
	pipe *pipe
}

func (tx recordsTx) Read(q records.Query) (rows []records.Row, err error) {
	st, args, err := tx.db.bind(q)
	if err != nil {
		return nil, err
	}
	tx.pipe.query(st, appendRowTo(&rows), args...)
	if err := tx.pipe.sync(); err != nil {
		return nil, err
	}
	return rows, nil
}

func (tx recordsTx) Write(q records.Query) (changed int, err error) {
	st, args, err := tx.db.bind(q)
	if err != nil {
		return 0, err
	}
	tx.pipe.counted(st, &changed, args...)
	err = tx.pipe.sync()
	return changed, err
}

func (tx recordsTx) Queue(q records.Query) error {
	st, args, err := tx.db.bind(q)
	if err != nil {
		return err
	}
	if q.Local {
		tx.pipe.add(commitLocally, nil)
	}
	tx.pipe.exec(st, args...)
	return nil
}
