package store

import "context"

// Shrinker is a Store whose file keeps the space of deleted rows until it is shrunk (SQLite).
type Shrinker interface {
	// Shrink returns up to the given number of unused pages to the file system, in one short transaction, and reports the new size.
	// The error is a *FixedSize if the file cannot shrink in steps.
	Shrink(ctx context.Context, pages int) (FileSize, error)
}

// FileSize is the size of a database file.
type FileSize struct {
	Bytes  int64 // on the disk
	Unused int64 // bytes of it that belong to no table
}

// FixedSize reports a file that was not created by the store, and for which SQLite does not record what it needs to shrink it in steps.
type FixedSize struct{ Path string }

func (e *FixedSize) Error() string {
	return "the file was created without PRAGMA auto_vacuum, so only VACUUM makes it smaller; stop the program and run: sqlite3 '" +
		e.Path + "' 'PRAGMA auto_vacuum = INCREMENTAL; VACUUM'"
}
