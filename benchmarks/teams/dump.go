package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

// dump is a pg_dump that cannot finish, because its output is not read.
type dump struct {
	process *exec.Cmd
}

// startDump returns when the dump has its snapshot. The caller stops it.
func startDump(ctx context.Context, db *starter.Database) (*dump, error) {
	d := &dump{exec.CommandContext(ctx, "pg_dump", "--dbname", db.Address)}
	d.process.Stderr = os.Stderr
	output, err := d.process.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := d.process.Start(); err != nil {
		return nil, err
	}
	if _, err := output.Read(make([]byte, 1)); err != nil {
		d.stop()
		return nil, fmt.Errorf("read from pg_dump: %w", err)
	}
	return d, nil
}

func (d *dump) stop() {
	_ = d.process.Process.Kill() // it may have ended already
	_ = d.process.Wait()         // reports the signal
}

// checkDump returns an error unless a dump holds a snapshot.
func checkDump(ctx context.Context, db *starter.Database) error {
	const find = `
		SELECT EXISTS (
			SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'pg_dump' AND backend_xmin IS NOT NULL)`
	var holds bool
	if err := db.QueryRowContext(ctx, find).Scan(&holds); err != nil || holds {
		return err
	}
	return errors.New("pg_dump has ended before the measurement: use more teams, so that its output does not fit into a pipe")
}
