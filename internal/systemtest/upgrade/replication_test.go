package upgrade

import "testing"

// PostgreSQL refuses to update or delete rows of a published table that has no replica identity. It does so at every wal_level.
const publishAll = "CREATE PUBLICATION everything FOR ALL TABLES"

func TestU2_PublishedTablesAreUpgradedAndTheirWorkIsCompleted(t *testing.T) {
	t.Parallel()
	db := newDatabase(t, "postgres")
	format1.load(t, db)
	db.exec(t, publishAll)
	w := findWork(t, format1, db)
	w.open(t)
	equal(t, "tables whose replica identity is not their primary key", db.texts(t, `SELECT relname FROM pg_class c
		WHERE relnamespace = 'public'::regnamespace AND relkind = 'r'
			AND (relreplident <> 'd' OR NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary))`), nil)
	w.complete(t, w.runHere)
}

func TestU2_UpgradeKeepsAChosenReplicaIdentity(t *testing.T) {
	t.Parallel()
	for identity, want := range map[string]string{
		"FULL":                                "f",
		"USING INDEX lockstep_reminders_name": "i",
		"USING INDEX lockstep_reminders_pkey": "d", // the upgrade replaces this index with another primary key
	} {
		t.Run(identity, func(t *testing.T) {
			db := newDatabase(t, "postgres")
			format1.load(t, db)
			db.exec(t, publishAll+"; ALTER TABLE lockstep_reminders REPLICA IDENTITY "+identity)
			check(t, openStore(t.Context(), db))
			equal(t, "replica identity", db.texts(t, "SELECT relreplident::text FROM pg_class WHERE relname = 'lockstep_reminders'"), []string{want})
			db.exec(t, "DELETE FROM lockstep_reminders")
		})
	}
}
