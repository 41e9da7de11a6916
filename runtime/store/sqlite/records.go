package sqlite

import (
	"context"
	"strings"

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

// recordsDB implements records.Database.
type recordsDB struct{ store *engine }

func (db recordsDB) Read(ctx context.Context, doing string, queries ...records.Query) ([][]records.Row, error) {
	results := make([][]records.Row, len(queries))
	err := db.store.read(ctx, doing, func(s session) (err error) {
		tx := recordsTx{s, db.store.now()}
		for i, q := range queries {
			if results[i], err = tx.Read(q); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return results, nil
}

func (db recordsDB) Write(ctx context.Context, doing string, q records.Query) (changed int, err error) {
	err = db.Transact(ctx, doing, func(tx records.Tx) (err error) {
		changed, err = tx.Write(q)
		return err
	})
	if err != nil {
		return 0, err
	}
	return changed, nil
}

func (db recordsDB) Transact(ctx context.Context, doing string, do func(records.Tx) error) error {
	return db.store.write(ctx, doing, func(w *work) error { return do(recordsTx{w, w.Now}) })
}

// recordsTx implements records.Tx.
type recordsTx struct {
	session session
	now     int64
}

func (tx recordsTx) Read(q records.Query) (rows []records.Row, err error) {
	st, calls, err := tx.bind(q)
	for i := 0; i < len(calls) && err == nil; i++ {
		err = tx.session.all(st, func(r row) error {
			values := make(records.Row, len(r))
			for i, v := range r {
				values[i] = v
			}
			rows = append(rows, values)
			return nil
		}, calls[i]...)
	}
	return rows, err
}

func (tx recordsTx) Write(q records.Query) (changed int, err error) {
	st, calls, err := tx.bind(q)
	for i := 0; i < len(calls) && err == nil; i++ {
		var n int64
		n, err = tx.session.exec(st, calls[i]...)
		changed += int(n)
	}
	return changed, err
}

func (tx recordsTx) Queue(q records.Query) error {
	_, err := tx.Write(q)
	return err
}

// bind returns the statement of a query, and the arguments for each time that it has to run. A statement with json_each takes a list as
// a JSON array. Any other runs once for each element.
func (tx recordsTx) bind(q records.Query) (st statement, calls [][]any, err error) {
	named := recordStatements[q.Statement]
	values, err := q.Values(named.parameters, records.Args{"now": tx.now})
	if err != nil {
		return 0, nil, err
	}
	for i, v := range values {
		if elements, ok := v.([]string); ok && strings.Contains(texts[named.statement], "json_each(") {
			values[i] = list(elements)
		}
	}
	return named.statement, records.Spread(values), nil
}
