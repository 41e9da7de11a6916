package mysql

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

// namedStatement is a statement with the name of the argument for each of its placeholders.
type namedStatement struct {
	statement
	parameters []string
}

// recordStatements are the statements that package records runs, and those that find the rows of deletions. MySQL lacks the statements for
// which it needs several steps.
var recordStatements = func() map[records.Statement]namedStatement {
	names := records.Statements()
	for _, d := range deletions {
		names = append(names, d.find)
	}
	all, parameters := map[records.Statement]namedStatement{}, records.ReadParameters(files)
	for _, name := range names {
		if _, ok := sources[string(name)]; ok {
			all[name] = namedStatement{declare(string(name)), parameters.Each(name)}
		}
	}
	return all
}()

// deletion deletes a limited number of rows in two steps: find returns their keys, and remove takes them. A DELETE with a limit cannot name
// its index, and might lock other rows.
type deletion struct {
	find   records.Statement
	remove statement
}

// deletions take the place of statements of package records.
var deletions = map[records.Statement]deletion{
	"JournalForget": {"JournalExpired", journalDelete},
	"WritesForget":  {"WritesExpired", declare("WritesDelete")},
	"ForgetEffects": {"PrunableEffects", declare("EffectsDelete")},
	"PresenceSweep": {"PresenceOfLease", declare("PresenceRemove")},
}

// recordsStore is embedded in engine.
type recordsStore = records.Store

// recordsDB implements records.Database.
type recordsDB struct{ store *engine }

func (db recordsDB) Read(ctx context.Context, doing string, queries ...records.Query) ([][]records.Row, error) {
	return read(ctx, db.store, doing, func(s *session) (results [][]records.Row, err error) {
		tx := &recordsTx{session: s}
		results = make([][]records.Row, len(queries))
		for i, q := range queries {
			if results[i], err = tx.Read(q); err != nil {
				return nil, err
			}
		}
		return results, nil
	})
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
	return db.store.write(ctx, doing, func(w *work) error { return do(&recordsTx{session: w.session}) })
}

// recordsTx implements records.Tx.
type recordsTx struct {
	session *session
	now     int64 // zero until a statement needs it
}

func (tx *recordsTx) Read(q records.Query) (rows []records.Row, err error) {
	calls, err := tx.bind(q)
	for i := 0; i < len(calls) && err == nil; i++ {
		err = tx.session.allText(calls[i].text, func(r row) error {
			rows = append(rows, records.Row(r))
			return nil
		}, calls[i].args)
	}
	return rows, err
}

func (tx *recordsTx) Write(q records.Query) (changed int, err error) {
	if d, ok := deletions[q.Statement]; ok {
		return tx.delete(d, q.Args)
	}
	if q.Statement == "PresenceLeaseRenew" {
		return tx.renewPresence(q.Args)
	}
	calls, err := tx.bind(q)
	for i := 0; i < len(calls) && err == nil; i++ {
		var n int64
		n, err = tx.session.execText(calls[i].text, calls[i].args)
		changed += int(n)
	}
	return changed, err
}

func (tx *recordsTx) Queue(q records.Query) error {
	_, err := tx.Write(q)
	return err
}

func (tx *recordsTx) delete(d deletion, args records.Args) (int, error) {
	found, err := tx.Read(records.Query{Statement: d.find, Args: args})
	if err != nil || len(found) == 0 {
		return 0, err
	}
	n, err := tx.session.many(d.remove, len(found[0]), slices.Concat(found...))
	return int(n), err
}

// call is a text with its arguments.
type call struct {
	text string
	args []any
}

// bind returns what to send for a query. The marked part of a statement is repeated for each element of a list. Long lists take several
// calls, and an empty one takes none.
func (tx *recordsTx) bind(q records.Query) (calls []call, err error) {
	named, ok := recordStatements[q.Statement]
	if !ok {
		return nil, fmt.Errorf("there is no statement %s", q.Statement)
	}
	if _, given := q.Args["now"]; !given && slices.Contains(named.parameters, "now") {
		if err := tx.readClock(); err != nil {
			return nil, err
		}
	}
	s := tx.session.store
	values, err := q.Values(named.parameters, records.Args{"now": tx.now, "offset": s.offset.Load()})
	if err != nil {
		return nil, err
	}
	from, to := repeatedArguments(declared[named.statement])
	if from == to {
		return []call{{s.texts.text(named.statement), values}}, nil
	}
	width := to - from
	for repeated := slices.Concat(records.Spread(values[from:to])...); len(repeated) > 0; {
		n, err := tx.session.fitting(width, repeated)
		if err != nil {
			return nil, err
		}
		calls = append(calls, call{s.texts.text(named.statement, n/width), slices.Concat(values[:from], repeated[:n], values[to:])})
		repeated = repeated[n:]
	}
	return calls, nil
}

// repeatedArguments returns the range of the arguments that belong to the first marked part of a text. It is empty if there is none.
func repeatedArguments(text string) (from, to int) {
	upToEnd, _, found := strings.Cut(text, "/*end*/")
	if !found {
		return 0, 0
	}
	marker := strings.LastIndex(upToEnd, "/*")
	return strings.Count(upToEnd[:marker], "?"), strings.Count(upToEnd, "?")
}

// readClock reads the server's clock into tx.now, unless it has done so before.
func (tx *recordsTx) readClock() error {
	if tx.now != 0 {
		return nil
	}
	r, _, err := tx.session.first(clockRead)
	if err == nil {
		tx.now = r.int(0) + tx.session.store.offset.Load()
	}
	return err
}
