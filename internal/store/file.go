package store

import (
	"context"
	"time"
)

// File is the trait of a database in a file. The file keeps the space of deleted rows until it is shrunk, and its write-ahead log cannot
// shrink while a read is open.
type File interface {
	// Shrink returns up to the given number of unused pages to the file system, in one short transaction, and reports the new size.
	// The error is a *FixedSize if the file cannot shrink in steps.
	Shrink(ctx context.Context, pages int) (FileSize, error)
	// WriteAheadLog describes the log.
	WriteAheadLog(ctx context.Context) (WriteAheadLog, error)
	// Disk describes the file system of the file. It is zero in memory, and if the operating system does not tell.
	Disk() Disk
}

// Disk is the space of a file system, in bytes. Free is what an ordinary user can still fill.
type Disk struct{ Free, Total int64 }

// WriteAheadLog holds the size of the log and the age of this store's oldest open read, or zero if there is none. If the log
// stays large while OldestReader is zero, another client has a read open.
type WriteAheadLog struct {
	Bytes        int64
	OldestReader time.Duration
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
