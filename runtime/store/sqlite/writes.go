package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"reflect"

	lib "modernc.org/sqlite/lib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

var _ store.RowWriter = (*Store)(nil)

var (
	writeRead   = declare("WriteRead")
	writeInsert = declare("WriteInsert")
)

// TxTypes returns *sql.Tx.
func (s *Store) TxTypes() []reflect.Type { return []reflect.Type{reflect.TypeFor[*sql.Tx]()} }

// WriteRows implements store.RowWriter on the store's own writer. All actors and all other writes wait meanwhile, for at most
// Config.WriteLimit.
func (s *Store) WriteRows(ctx context.Context, rows store.RowsWrite) (written store.Written, err error) {
	err = s.write(ctx, "write rows", func(w *work) error {
		first, found, err := w.first(writeRead, rows.Key)
		if err != nil {
			return err
		}
		if found {
			written, err = writes.Repeated(first.text(0), first.doc(1))
			return err
		}
		call := &writes.Call{Write: rows, Unwrap: func(tx actors.Tx) any { return tx.(transaction).tx }}
		if err := w.runAction(ctx, call); err != nil {
			return err
		}
		written = call.Written()
		_, err = w.exec(writeInsert, rows.Key, rows.Digest, w.Now+rows.Keep.Microseconds(), call.Result)
		return err
	})
	switch {
	case code(err)&0xff == lib.SQLITE_CONSTRAINT: // a deferred one, at the commit
		return store.Written{}, &store.WriteFailed{Cause: err}
	case unavailable(err):
		return store.Written{}, writes.Translate(writes.Interrupted(err))
	case err != nil:
		return store.Written{}, writes.Translate(err)
	}
	return written, nil
}

// unavailable reports whether the function has failed because the file cannot be written, such as on a full disk.
func unavailable(err error) bool {
	failed, ok := errors.AsType[*store.ActionFailed](err)
	if !ok {
		return false
	}
	c := code(failed.Cause) & 0xff
	return c == lib.SQLITE_FULL || c == lib.SQLITE_IOERR || c == lib.SQLITE_READONLY
}
