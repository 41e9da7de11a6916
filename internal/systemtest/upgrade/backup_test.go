package upgrade

import (
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/backuptest"
)

func TestU8_CommandsOfTheGuideRollAnUpgradeBack(t *testing.T) {
	t.Parallel()
	onEachDatabase(t, func(t *testing.T, db *database) {
		operator, administrator := backuptest.New(t, db.dialect, db.dsn), db.dsn
		db.sql.SetMaxIdleConns(0) // the restore replaces the database
		format1.load(t, db)
		if db.dialect == "mysql" {
			db.openAs(t, "ALL")
		}
		backUp := func() {
			operator.DSN = db.dsn
			operator.Run(operator.Backup)
			operator.DSN = administrator
			operator.Run(operator.Check)
		}

		before := db.contents(t)
		backUp()
		db.upgradeAndUse(t)
		operator.Run(operator.Restore)
		db.wantContents(t, "the restored database", before)

		// Only the current format has routines.
		check(t, openStore(t.Context(), db))
		backUp()
		operator.Forget()
		operator.Run(operator.Restore)
		checkLikeFirstUpgrade(t, db)
	})
}

func TestU9_DamagedBackupDestroysNothing(t *testing.T) {
	t.Parallel()
	onEachDatabase(t, func(t *testing.T, db *database) {
		operator := backuptest.New(t, db.dialect, db.dsn)
		db.sql.SetMaxIdleConns(0)
		release05.load(t, db)
		wantFailure := func(command string) {
			t.Helper()
			if out, err := operator.Try(command); err == nil {
				t.Fatalf("%s has succeeded:\n%s", command, out)
			}
		}
		wantFailure(operator.Check) // there is no backup
		wantFailure(operator.Restore)

		operator.Run(operator.Backup + ` && for file in backup.*; do head -c "$(($(wc -c <$file) * 9 / 10))" $file >cut && mv cut $file; done`)
		db.exec(t, "INSERT INTO sales VALUES (7)")
		present := db.contents(t)
		wantFailure(operator.Check)
		db.wantContents(t, "the database after the check", present)

		// An operator who ignores the check, and tries twice, can still go back. A file of SQL can load without an error although it is cut.
		_, _ = operator.Try(operator.Restore)
		wantFailure(operator.Restore)
		operator.Run(operator.Undo)
		db.wantContents(t, "the database after the undo", present)
	})
}

func TestU9_BackupReplacesADamagedSQLiteFile(t *testing.T) {
	t.Parallel()
	db := newDatabase(t, "sqlite")
	operator := backuptest.New(t, db.dialect, db.dsn)
	db.sql.SetMaxIdleConns(0)
	release05.load(t, db)
	before := db.contents(t)
	operator.Run(operator.Backup + " && echo 'not a database' >shop.db")
	if out, err := operator.Try(operator.Restore); err == nil {
		t.Fatalf("the restore has saved the damaged file:\n%s", out)
	}
	operator.Run(backuptest.Command(t, backuptest.Page(t, "reference/operations.md"), "A restore over a damaged database", "mv"))
	operator.Run(operator.Restore)
	db.wantContents(t, "the restored database", before)
}

func (db *database) wantContents(t *testing.T, what string, want []string) {
	t.Helper()
	for _, line := range difference(want, db.contents(t)) {
		t.Fatalf("%s differs: %s", what, line)
	}
}
