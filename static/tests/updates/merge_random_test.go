package updates_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// policyWithStyles lets the server's HTML have style attributes.
const policyWithStyles = fixture.Policy + "; style-src 'self' 'unsafe-inline'"

func openMergeCases(t *testing.T, p fixture.Window, module string) {
	t.Helper()
	st := fixture.NewStub(t, "")
	st.Set(func(st *fixture.Stub) { st.Policy = policyWithStyles })
	st.OpenWithCases(p, module)
}

func TestK1_MergeWithoutAScriptIsAFreshLoadPlusTheUsersInput(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		for _, mode := range seedtest.Some([]string{"mixed", "merge"}, 2) {
			checkRandomCases(t, p, mode)
		}
	})
}

// testdata/merge_oracle.js has the checks, which include K1 and K4.
func TestK2_NoChangeIsMissingStaleOrDoubledBesideARandomScript(t *testing.T) {
	const batch = 50
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		openMergeCases(t, p, "merge_random.js")
		first, count := int(seedtest.Seed(t)), randomCases(t)
		done, failed, changes, kept := 0, 0, 0, 0
		problems := map[string]string{}
		for ; done < count && failed < batch; done += batch {
			var got struct {
				Problems              map[string]string
				Failed, Changes, Kept int
			}
			p.Eval(fmt.Sprintf(`cases.runCases(%d, %d)`, first+done, batch), &got)
			maps.Copy(problems, got.Problems)
			failed, changes, kept = failed+got.Failed, changes+got.Changes, kept+got.Kept
		}
		t.Logf("%d of %d cases fail: %d changes of the server were shown, and %d of the script were kept", failed, done, changes, kept)
		for _, name := range slices.Sorted(maps.Keys(problems)) {
			t.Errorf("%s\n%s", name, problems[name])
		}
		if changes < done || kept < done/4 {
			t.Error("the cases contain too few changes")
		}
	})
}

func TestK2_RandomScriptFindsWrongUpdates(t *testing.T) {
	p := fixture.InChromium(t)
	openMergeCases(t, p, "merge_random.js")
	for way, want := range map[string][]string{
		"ignore":     {"K2 missing", "K2 stale"},
		"double":     {"K2 doubled"},
		"forgetBase": {"K1 attribute", "K1 unchanged element"},
		"silence":    {"K4 not announced as removed"},
	} {
		var broken []string
		p.Eval(fmt.Sprintf(`cases.rulesBrokenBy(%q)`, way), &broken)
		for _, rule := range want {
			if !slices.Contains(broken, rule) {
				t.Errorf("%s breaks %q, want also %q", way, broken, rule)
			}
		}
	}
}
