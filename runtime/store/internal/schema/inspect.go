package schema

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Foreign reports a table of versions that another program has created. Drivers turn it into their own ForeignSchema.
type Foreign struct{ Identity string }

func (e *Foreign) Error() string { return fmt.Sprintf("the tables belong to %q", e.Identity) }

// state is what a database has. While upgrading is set, its tables may be those of neither format.
type state struct {
	tables       layout
	installation string
	version      int          // the highest one in schema_migrations, without the mark of an upgrade
	additions    map[int]bool // versions in additive_schema_migrations

	format1   bool // the tables are exactly those of format 1
	upgrading bool // schema_migrations has the mark of an upgrade
	steps     int  // how many steps of that upgrade are recorded
}

func (s *state) needsUpgrade() bool { return s.format1 || s.upgrading }

// has reports whether the migration with a version is recorded.
func (s *state) has(version int) bool {
	return version <= min(s.version, formatVersion) || s.additions[version]
}

// inspectUnlocked is inspect while other processes may change the schema. The catalog and the versions are read one after the
// other, so a mismatch counts only if the versions are the same in two rounds.
func (m *migrator) inspectUnlocked(ctx context.Context) (*state, error) {
	var before *state
	for {
		found, err := m.inspect(ctx)
		if err == nil || found == nil || before != nil && found.sameVersions(before) {
			return found, err
		}
		before = found
	}
}

func (s *state) sameVersions(other *state) bool {
	return s.version == other.version && s.upgrading == other.upgrading && maps.Equal(s.additions, other.additions)
}

// inspect reads what the database has. If that is neither a known format nor on the way to one, it returns the state and an error.
func (m *migrator) inspect(ctx context.Context) (*state, error) {
	rows, err := m.conn.Catalog(ctx)
	if err != nil {
		return nil, fmt.Errorf("list the tables: %w", err)
	}
	tables := catalogLayout(rows, m.Prefix)
	found, err := m.readVersions(ctx, tables)
	if err != nil {
		return nil, err
	}
	// The versions of the formats overlap. Every schema with this column is format 1, or from a commit near it.
	if _, old := tables["instances"].columns["broadcast_previous"]; old {
		return found, m.checkFormat1(found)
	}
	switch {
	case found.upgrading:
		return found, nil
	case found.version > formatVersion:
		return found, fmt.Errorf("%w: it has version %d, this build knows %d", store.ErrSchemaTooNew, found.version, formatVersion)
	}
	if found.version == formatVersion {
		if names, err := m.leftoversOfAdditions(ctx, found); err != nil || len(names) > 0 {
			return found, cmp.Or(err, m.refuseLeftovers(names))
		}
	}
	return found, m.refuse(found, "the current format", m.compareCurrent(found, tables))
}

func (m *migrator) readVersions(ctx context.Context, tables layout) (*state, error) {
	found := &state{tables: tables, additions: map[int]bool{}}
	versions, ok := tables[versionsTable]
	if !ok {
		return found, nil
	}
	for _, column := range []string{"version", "identity", m.InstallationColumn} {
		if _, ok := versions.columns[column]; !ok {
			return nil, &Foreign{"something else"}
		}
	}
	rows, err := m.conn.Query(ctx, "SELECT version, identity, "+m.InstallationColumn+" FROM "+m.Tables+versionsTable)
	if err != nil {
		return nil, fmt.Errorf("read the versions: %w", err)
	}
	for _, r := range rows {
		switch version := int(number(r[0])); {
		case r[1] != m.Identity:
			return nil, &Foreign{r[1]}
		case version >= upgradeMark && version < upgradeMark+maxSteps:
			found.upgrading, found.steps = true, version-upgradeMark
		default:
			found.version = max(found.version, version)
			if version == 1 {
				found.installation = r[2]
			}
		}
	}
	// A build without such migrations has no use for the table, and its account may have no right to read it.
	if _, ok := tables[additionsTable]; !ok || len(m.migrations) <= formatVersion {
		return found, nil
	}
	if rows, err = m.conn.Query(ctx, "SELECT version FROM "+m.Tables+additionsTable); err != nil {
		return nil, fmt.Errorf("read the additive versions: %w", err)
	}
	for _, r := range rows {
		found.additions[int(number(r[0]))] = true
	}
	return found, nil
}

// number returns the value of an integer column.
func number(text string) int64 {
	n, _ := strconv.ParseInt(text, 10, 64) // NULL is 0
	return n
}

// checkFormat1 sets found.format1, or refuses tables that only resemble that format.
func (m *migrator) checkFormat1(found *state) error {
	differences := m.format1.compare(found.tables, m.Prefix, exactly)
	if found.version != m.Format1Version {
		differences = append(differences, fmt.Sprintf("its version is not %d", m.Format1Version))
	}
	found.format1 = len(differences) == 0
	if found.upgrading {
		return nil
	}
	return m.refuse(found, "format 1", differences)
}

// compareCurrent returns how the tables differ from what the recorded migrations create. It also reports tables that are in the
// way of the missing migrations.
func (m *migrator) compareCurrent(found *state, tables layout) []string {
	recorded, pending := layout{}, layout{}
	for i, migration := range m.migrations {
		if found.has(i + 1) {
			recorded.add(migration.script, m.NamesIndexes)
		} else {
			pending.add(migration.script, false)
		}
	}
	differences := recorded.compare(tables, m.Prefix, atLeast)
	for _, name := range slices.Sorted(maps.Keys(pending)) {
		_, exists := tables[name]
		if _, ours := recorded[name]; !exists || ours {
			continue
		}
		if m.Transactional {
			differences = append(differences, "table "+m.Prefix+name+" exists, but no migration has created it")
		} else { // an installer may have created it a moment ago, or may have been killed
			differences = append(differences, layout{name: {columns: pending[name].columns}}.compare(tables, m.Prefix, atLeast)...)
		}
	}
	return differences
}

// shownDifferences is how many differences an error names.
const shownDifferences = 8

// refuse returns the error for a schema with differences from a format, or nil if there are none.
func (m *migrator) refuse(found *state, format string, differences []string) error {
	if len(differences) == 0 {
		return nil
	}
	if more := len(differences) - shownDifferences; more > 0 {
		differences = append(differences[:shownDifferences], fmt.Sprintf("and %d more", more))
	}
	return fmt.Errorf("the tables with prefix %s have version %d, but are not those of any release. Compared with %s: %s. "+
		"Restore a backup, give this account rights on all of these tables, or use another database or prefix",
		m.Prefix, found.version, format, strings.Join(differences, "; "))
}
