package starter

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

func load(t *testing.T, checkout string) Starter {
	t.Helper()
	s, err := Load(os.DirFS(folderIn(checkout)))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func folderIn(checkout string) string { return filepath.Join(checkout, "cmd/lockstep/_starter/myapp") }

const checkout = "../../../.."

func loadSet(t *testing.T) Set {
	t.Helper()
	set, err := LoadSet(os.DirFS(filepath.Dir(folderIn(checkout))))
	if err != nil {
		t.Fatal(err)
	}
	return set
}

// joinAll returns the files and repairs of both starters. It fails the test if they have a file of the same name.
func joinAll(t *testing.T) Starter {
	t.Helper()
	set := loadSet(t)
	all := set.Main
	for name, content := range set.Teams.Files {
		if all.Files[name] != nil {
			t.Errorf("both starters have %s", name)
		}
		all.Files[name] = content
	}
	all.Repairs = slices.Concat(all.Repairs, set.Teams.Repairs)
	return all
}

func TestRecordHasTheWholeStarterAndAlwaysTheSameBytes(t *testing.T) {
	today := load(t, checkout)
	first, _ := today.Record()
	read, err := Of(fstest.MapFS{RecordFile: {Data: first}})
	if err != nil || !read.Equal(today) {
		t.Fatalf("the starter differs; the error is %v", err)
	}
	if second, _ := read.Record(); !bytes.Equal(first, second) {
		t.Error("the records differ")
	}
}

func digest(content []byte) string { return fmt.Sprintf("%.6x", sha256.Sum256(content)) }

// revisions has the digest of each revision of the starter, from 1.
var revisions = []string{
	"f72e9da8e27d", "9dd403a0bad6", "5693d008f954", "b0bd11bba323", "957f7b537113", "01e69f343b20", "17683700330f", "5dc849c04da6",
	"eee4006f7f2c", "5dde609b452c", "99138fd284f2", "1c76cfb1bc2c", "86b46fdec3fc", "f14ee365eac3", "6618fff6c726", "ba01157f15e0",
	"89dc1742cb82", "58e76fffe34e", "f031ee3eca16", "06327d81570c", "abef0b63662d", "a9b33919fcd1",
}

func TestChangedStarterHasANewRevision(t *testing.T) {
	today := load(t, checkout)
	if got := digest(fmt.Append(nil, today.Files, today.Requires, today.Repairs)); len(revisions) != revision || revisions[revision-1] != got {
		t.Errorf("the starter has changed: raise revision, and append %q to revisions. Does the change belong into repairs?", got)
	}
}

// teamsRevisions has the digest of each revision of the files of teams, from 1.
var teamsRevisions = []string{
	"4b92d5609af0", "facdd93ad792", "5fb37aa10722", "e18f138da369", "65c1e2f21f2a", "e9fb9d2d62c3", "dd09d4a4dda1", "652198519dcd",
	"89ac8a990a0b", "9221338a9185", "04f6fa1f227f", "e1049fbc5000", "356333cb3392", "563599d4ce6f", "642c2bd72874",
}

func TestChangedTeamsHaveANewRevision(t *testing.T) {
	today := loadSet(t).Teams
	got := digest(fmt.Append(nil, today.Files, today.Repairs))
	if len(teamsRevisions) != teamsRevision || teamsRevisions[teamsRevision-1] != got {
		t.Errorf("teams have changed: raise teamsRevision, and append %q to teamsRevisions. Does the change belong into teamsRepairs?", got)
	}
}

func TestTeamsAreRecognizedWithoutTheirRecord(t *testing.T) {
	if _, err := TeamsOf(os.DirFS(filepath.Join(folderIn(checkout), "../teams"))); !errors.Is(err, ErrLostTeamsRecord) {
		t.Errorf("the error is %v", err)
	}
}

func TestMigrationsStayAndNewOnesHaveTimes(t *testing.T) {
	landed := map[string]string{
		"001_accounts.sql": "09852d8fa5c2", "002_notes.sql": "cbe709b5efe6", "20260101000000_teams.sql": "6849550a3395",
		"20270102000000_stored_files.sql": "abfa9759d366", "20270102000100_csv_imports.sql": "ca9398e1a802",
		"20270104000000_password_failures.sql": "aef67199a4ef", "20270105020000_history.sql": "16491627c7e7",
		"20270105020100_team_history.sql": "0305fe33c368", "20270105020200_team_roles.sql": "d714aa9d9eb5",
		"20270105030000_csv_import_parts.sql": "68d56c16e67d", "20270105190000_account_settings.sql": "088456c2811f",
		"20270109124500_undelivered_invitations.sql": "c71817bf3f13", "20270110000000_row_runs.sql": "2dd0b20f7ba8",
	}
	found := map[string]string{}
	for name, content := range joinAll(t).Files {
		base, isMigration := strings.CutPrefix(name, "migrations/")
		if !isMigration {
			continue
		}
		found[base] = digest(content)
		number, _, _ := strings.Cut(base, "_")
		if _, err := time.Parse("20060102150405", number); err != nil && number > "002" {
			t.Errorf("%s needs a time as its number, because applications have taken the small ones", name)
		}
	}
	if !maps.Equal(found, landed) {
		t.Errorf("the migrations are %v: list a new one here, but change none, because no application would get that change", found)
	}
}

func TestRepairsNameFilesOfTheStarter(t *testing.T) {
	today := joinAll(t)
	for _, repair := range today.Repairs {
		for _, name := range repair.Files {
			if today.Files[name] == nil {
				t.Errorf("the starter has no %s: %s", name, repair.Text)
			}
		}
	}
}
