package sqlite

import (
	"context"
	"fmt"
	"os"

	"github.com/lockstep-go/lockstep/internal/store"
)

// prepareShrinking makes SQLite record, for a file that is still empty, what Shrink needs. It cannot be turned on later.
func prepareShrinking(ctx context.Context, c *conn) error {
	pages, err := c.queryValue(ctx, "PRAGMA page_count")
	if err != nil || pages != int64(0) {
		return err
	}
	return c.run(ctx, "PRAGMA auto_vacuum = INCREMENTAL")
}

// Shrink moves the last pages of the file into unused ones and cuts the file. The log is written back to the file each time, so that
// the disk needs room for one step only. In memory there is no file.
func (s *engine) Shrink(ctx context.Context, pages int) (size store.FileSize, err error) {
	if s.path == "" {
		return size, nil
	}
	err = s.withWriter(ctx, func(c *conn) error {
		number := func(pragma string) (n int64, err error) {
			v, err := c.queryValue(ctx, "PRAGMA "+pragma)
			n, _ = v.(int64)
			return n, err
		}
		unused, err := number("freelist_count")
		if err != nil {
			return err
		}
		if unused > 0 {
			mode, err := number("auto_vacuum")
			if err != nil {
				return err
			}
			if mode == 0 {
				return &store.FixedSize{Path: s.path}
			}
		}
		if unused > 0 && pages > 0 { // the pragma takes 0 for all of them
			if err := c.run(ctx, fmt.Sprintf("PRAGMA incremental_vacuum(%d)", pages)); err != nil {
				return err
			}
			if unused, err = number("freelist_count"); err != nil {
				return err
			}
		}
		if err := c.run(ctx, "PRAGMA wal_checkpoint(PASSIVE)"); err != nil {
			return err
		}
		page, err := number("page_size")
		size.Unused = unused * page
		return err
	})
	if err != nil {
		return store.FileSize{}, translate("shrink the file", err)
	}
	info, err := os.Stat(s.path)
	if err != nil {
		return store.FileSize{}, fmt.Errorf("shrink the file: %w", err)
	}
	size.Bytes = info.Size()
	return size, nil
}
