package schema

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A leftover is a table that exists although the migration that creates it has not run. A restore leaves such tables if it replaces
// only those of its backup. Their rows belong to the time that the restore has undone, so no migration may adopt them.

// refuseLeftovers returns the error that names these tables, or nil if there are none.
func (m *migrator) refuseLeftovers(names []string) error {
	if len(names) == 0 {
		return nil
	}
	var drops []string
	for _, name := range names {
		drops = append(drops, "DROP TABLE IF EXISTS "+m.Qualifier+m.Prefix+name+";")
	}
	return fmt.Errorf("the database was not changed, because it has tables that its recorded migrations have not created. "+
		"If they belong to another program, use another database or prefix. "+
		"If a backup was restored over a later schema, their rows are from the time that the restore has undone. Then run: %s",
		strings.Join(drops, " "))
}

// laterTables returns the tables of the current format that format 1 lacks.
func (m *migrator) laterTables() layout {
	later := layout{additionsTable: {columns: map[string]bool{"version": false, "installed_at": false}}}
	for _, migration := range m.migrations {
		later.add(migration.script, false)
	}
	for name := range m.format1 {
		delete(later, name)
	}
	return later
}

// setAside begins the name of a table of format 1 while an upgrade copies its rows.
const setAside = "format1_"

// leftoversBesideFormat1 returns the tables that an earlier upgrade of a database of format 1 has created, finished or not.
func (m *migrator) leftoversBesideFormat1(found *state) (names []string) {
	later := m.laterTables()
	for _, name := range slices.Sorted(maps.Keys(found.tables)) {
		original, aside := strings.CutPrefix(name, setAside)
		if later.has(name) || aside && m.format1.has(original) {
			names = append(names, name)
		}
	}
	return names
}

// leftoversOfAdditions returns the tables that are in the way of the missing additive migrations. MySQL commits a table before its
// migration is recorded. So there a table without rows may be that of another installer, or of one that was killed.
func (m *migrator) leftoversOfAdditions(ctx context.Context, found *state) (names []string, err error) {
	earlier := layout{}
	for i, migration := range m.migrations {
		created := layout{}
		created.add(migration.script, false)
		for _, name := range slices.Sorted(maps.Keys(created)) {
			if i < formatVersion || found.has(i+1) || earlier.has(name) || !found.tables.has(name) {
				continue
			}
			left := m.Transactional
			if !left {
				if left, err = m.hasRows(ctx, name); err != nil {
					return nil, err
				}
			}
			if left {
				names = append(names, name)
			}
		}
		maps.Copy(earlier, created)
	}
	return names, nil
}

// discardLeftovers repairs an unfinished upgrade that release 8a89a38 has begun in spite of leftovers. No
// program can have opened the database since, so all rows of the new tables are left over, unless a finished step has inserted them.
func (m *migrator) discardLeftovers(ctx context.Context, found *state, finished []step) error {
	later := m.laterTables()
	for _, name := range slices.Sorted(maps.Keys(later)) {
		filled := slices.ContainsFunc(finished, func(s step) bool { return strings.HasPrefix(s.statement, "INSERT INTO "+m.Tables+name+" ") })
		differences := layout{name: {columns: later[name].columns}}.compare(found.tables, m.Prefix, atLeast)
		if filled || len(differences) > 0 { // a table with other columns belongs to another program
			continue
		}
		if used, err := m.hasRows(ctx, name); err != nil {
			return err
		} else if !used {
			continue
		}
		m.Logger.WarnContext(ctx, "the upgrade discards rows from the time that a restore has undone", "table", m.Prefix+name)
		if err := m.exec(ctx, "DROP TABLE "+m.Tables+name); err != nil {
			return err
		}
	}
	// This also replaces the leftovers that an operator has dropped.
	for _, s := range finished {
		if strings.HasPrefix(s.statement, "CREATE TABLE IF NOT EXISTS ") {
			if err := m.exec(ctx, s.statement); err != nil {
				return err
			}
		}
	}
	return nil
}

func (m *migrator) hasRows(ctx context.Context, table string) (bool, error) {
	rows, err := m.conn.Query(ctx, "SELECT 1 FROM "+m.Tables+table+" LIMIT 1")
	if err != nil {
		return false, fmt.Errorf("read table %s: %w", m.Prefix+table, err)
	}
	return len(rows) > 0, nil
}
