package schema

import (
	"context"
	"fmt"
	"io/fs"
	"strings"
	"sync"
	"time"
)

// While an upgrade is unfinished, schema_migrations has a row whose version is upgradeMark plus the number of finished steps.
// Releases 4177aaa and 88dba65 refuse such a version.
const (
	upgradeMark = 10000
	maxSteps    = 1000
)

// step is one statement of the upgrade. MySQL commits a change to a table before the step is recorded, so such a statement must be
// harmless if it runs again. The first step is the exception: it must change the tables, which then show that it has run.
type step struct{ topic, statement string }

// createMissing is a statement in upgrade/format1.sql that stands for the migrations of format 2, without the tables and indexes
// that exist.
const createMissing = "CREATE MISSING"

// readSteps returns the steps of the upgrade. In its file, a line "-- step: topic" comes before the statements about that topic.
func (m *migrator) readSteps() (steps []step, err error) {
	script, err := fs.ReadFile(m.Files, "upgrade/format1.sql")
	if err != nil {
		return nil, err
	}
	ifMissing := strings.NewReplacer("CREATE TABLE lockstep", "CREATE TABLE IF NOT EXISTS lockstep", " INDEX lockstep", " INDEX IF NOT EXISTS lockstep")
	for _, part := range strings.Split(string(script), "\n-- step: ")[1:] {
		topic, text, _ := strings.Cut(part, "\n")
		if strings.Contains(text, createMissing) {
			text = ""
			for _, migration := range m.migrations[:formatVersion] {
				text += ifMissing.Replace(migration.script)
			}
		}
		for _, statement := range statements(text) {
			steps = append(steps, step{strings.TrimSpace(topic), statement})
		}
	}
	return steps, nil
}

// upgrade takes a database of format 1 one phase further: it waits a moment for old processes, commits the mark, or runs the
// steps. Old processes are looked for again after the mark, because one may have read the versions just before.
func (m *migrator) upgrade(ctx context.Context) error {
	var obstacle *oldProcess
	var leftovers []string
	var began time.Time // when the steps began
	err := m.conn.Change(ctx, true, func(ctx context.Context) error {
		found, err := m.inspectUnlocked(ctx)
		if err != nil || !found.needsUpgrade() {
			return err
		}
		if found.format1 {
			if leftovers = m.leftoversBesideFormat1(found); len(leftovers) > 0 {
				return m.removeMark(ctx)
			}
			obstacle, err = m.findOldProcess(ctx)
		}
		switch {
		case err != nil:
			return err
		case obstacle != nil:
			return m.removeMark(ctx)
		case !found.upgrading:
			return m.exec(ctx, m.recordVersion(upgradeMark, ""))
		}
		began = time.Now()
		return m.runSteps(ctx, found)
	})
	switch {
	case err != nil && !began.IsZero():
		return fmt.Errorf("upgrade from format 1: %w; %s", err, m.withdraw(ctx))
	case err != nil:
		return fmt.Errorf("upgrade from format 1: %w", err)
	case !began.IsZero():
		m.Logger.InfoContext(ctx, "upgraded the database to format 2", "took", time.Since(began).Round(time.Millisecond))
		return nil
	case len(leftovers) > 0:
		return fmt.Errorf("upgrade from format 1: %w", m.refuseLeftovers(leftovers))
	case obstacle == nil:
		return nil
	case obstacle.refused:
		return obstacle
	}
	select {
	case <-ctx.Done():
		return fmt.Errorf("%w: %w", obstacle, ctx.Err())
	case <-time.After(heartbeatPoll):
		return nil
	}
}

// withdrawLimit bounds withdraw, which also runs if the caller has given up.
const withdrawLimit = 2 * time.Second

// withdraw removes the mark of an upgrade that failed without changing a table, so that the old release can run again. It returns
// what an operator can do now.
func (m *migrator) withdraw(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), withdrawLimit)
	defer cancel()
	var found *state
	err := m.conn.Change(ctx, true, func(ctx context.Context) (err error) {
		if found, err = m.inspect(ctx); err != nil || !found.format1 {
			return err
		}
		return m.removeMark(ctx)
	})
	if err == nil && found.format1 {
		return "the database is unchanged, and the old release can use it"
	}
	return "nothing is lost, and the next start continues the upgrade"
}

func (m *migrator) removeMark(ctx context.Context) error {
	return m.exec(ctx, fmt.Sprintf("DELETE FROM %s WHERE version >= %d", m.Tables+versionsTable, upgradeMark))
}

// runSteps runs the steps that are not recorded yet, and removes the mark.
func (m *migrator) runSteps(ctx context.Context, found *state) error {
	steps, err := m.readSteps()
	if err != nil {
		return err
	}
	done := found.steps
	if done == 0 && !found.format1 {
		done = 1
	}
	m.Logger.InfoContext(ctx, "upgrading the database from format 1", "steps", len(steps), "done", done)
	if done > 0 {
		if err := m.discardLeftovers(ctx, found, steps[:min(done, len(steps))]); err != nil {
			return err
		}
	}
	for i := done; i < len(steps); i++ {
		if i == done || steps[i].topic != steps[i-1].topic {
			m.Logger.InfoContext(ctx, "upgrading the database", "step", i+1, "of", len(steps), "doing", steps[i].topic)
		}
		if err := m.runStep(ctx, steps[i], i+1); err != nil {
			return fmt.Errorf("step %d (%s): %w", i+1, steps[i].topic, err)
		}
	}
	if err := m.createRoutines(); err != nil {
		return err
	}
	return m.removeMark(ctx)
}

// runStep runs and records one step. A step that changes rows commits together with its record.
func (m *migrator) runStep(ctx context.Context, s step, n int) error {
	defer m.logWhileRunning(ctx, s, n)()
	if runner, ok := m.conn.(StepRunner); ok {
		return runner.RunStep(ctx, s.statement)
	}
	if m.Transactional {
		return m.exec(ctx, s.statement)
	}
	record := fmt.Sprintf("UPDATE %s SET version = %d WHERE version >= %d", m.Tables+versionsTable, upgradeMark+n, upgradeMark)
	return m.exec(ctx, "START TRANSACTION", s.statement, record, "COMMIT")
}

// progressEvery is how often a long step is logged.
const progressEvery = 5 * time.Second

// logWhileRunning logs a step periodically until stop is called.
func (m *migrator) logWhileRunning(ctx context.Context, s step, n int) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	began := time.Now()
	var logging sync.WaitGroup
	logging.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(progressEvery):
				m.Logger.InfoContext(ctx, "still upgrading the database", "step", n, "doing", s.topic, "for", time.Since(began).Round(time.Second))
			}
		}
	})
	return func() {
		cancel()
		logging.Wait()
	}
}
