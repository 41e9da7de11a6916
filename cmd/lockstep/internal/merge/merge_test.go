package merge

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

// lines turns "a|>b" into two lines, of which the second is indented.
func lines(text string) string { return strings.NewReplacer("|", "\n", ">", "\t").Replace(text) + "\n" }

func TestChangesOfBothSidesAreKept(t *testing.T) {
	for name, c := range map[string][4]string{ // old, own, next and the result
		"at one place":           {"a|z", "a|own|z", "a|new|z", "a|own|new|z"},
		"next to each other":     {"a|b", "A|b", "a|B", "A|B"},
		"the same line":          {"a|z", "a|x|z", "a|x|z", "a|x|z"},
		"a line among others":    {"a|z", "a|own|x|more|z", "a|x|z", "a|own|x|more|z"},
		"the first of two lines": {"a|z", "a|x|z", "a|x|y|z", "a|x|y|z"},
		"alignment":              {"A int|B int", "A    int|Long int|B    int", "A int|B bool", "A    int|Long int|B bool"},
		"spaces in a text":       {`f("a b", 1)`, `f("a  b", 1)`, `f("a b", 2)`, `f("a  b", 2)`},
		"other words of a line":  {`@bar(list, "Search")`, `@bar(list, "Suche")`, `@bar(team, list, "Search")`, `@bar(team, list, "Suche")`},
		"between changed lines":  {"f(a, 1)|f(b, 1)", "f(a, 2)|f(b, 2)", "f(a, 1)|new|f(b, 1)", "f(a, 2)|new|f(b, 2)"},
		"in a removed place":     {"a|b|c|d", "a", "a|b|d", "a"},
		"after a removed line":   {"a|b|z", "a|z", "a|b|new|z", "a|new|z"},
		"above a return":         {"a|z", "a|own|if x {|>return|}|z", "a|new|z", "a|own|new|if x {|>return|}|z"},
		"in the first of two":    {"g {|>a|}", "g {|>a|}|if x {|>g {|>>b|>}|}", "g {|>a|>new|}", "g {|>a|>new|}|if x {|>g {|>>b|>}|}"},
		"above a comment":        {"a|z", "a|own|// about z|z", "a|new|z", "a|own|new|// about z|z"},
		"after an own block":     {"f {|>a|}", "f {|>if x {|>>a|>}|}", "f {|>a|>new|}", "f {|>if x {|>>a|>}|>new|}"},
		"before an own block":    {"f {|>a|>z|}", "f {|>a|>if x {|>>z|>}|}", "f {|>a|>new|>z|}", "f {|>a|>new|>if x {|>>z|>}|}"},
		"in a wrapped block":     {"f {|>g {|>>a|>}|}", "f {|>if x {|>>g {|>>>a|>>}|>}|}", "f {|>g {|>>a|>>new|>}|}", "f {|>if x {|>>g {|>>>a|>>new|>>}|>}|}"},
		"a block from both":      {"@bar(list)|z", "@bar(list) {|>own|}|z", "@bar(list) {|>new|}|z", "@bar(list) {|>own|>new|}|z"},
		"a new block":            {"@bar(list)|z", "@bar(list)|own|z", "@bar(list) {|>new|}|z", "@bar(list) {|>new|}|own|z"},
		"two blocks":             {"a|z", "a|if x {|>own|}|z", "a|if y {|>new|}|z", "a|if x {|>own|}|if y {|>new|}|z"},
		"between moved ones":     {"p|var a|var b", "p", "p|var a|var new|var b", "p|var new"},
	} {
		if got := Text(lines(c[0]), lines(c[1]), lines(c[2])); got != lines(c[3]) {
			t.Errorf("%s: got\n%swant\n%s", name, got, lines(c[3]))
		}
	}
}

func TestConflictHasBothSides(t *testing.T) {
	for name, c := range map[string][5]string{ // old, own, next, and the two sides of the conflict
		"the same word":        {"f(a, 1)", "f(a, 2)", "f(a, 3)", "f(a, 2)", "f(a, 3)"},
		"the end of a line":    {"f(a, 1)", "f(a, 1) // why", "f(a, 1) {", "f(a, 1) // why", "f(a, 1) {"},
		"another call":         {`@ui.Bar(list, "x")`, "@mine(list)", `@ui.Bar(list, "x") {`, "@mine(list)", `@ui.Bar(list, "x") {`},
		"in a rewritten place": {"a|b", "x", "a|new|b", "x", "a|new|b"},
		"in a removed block":   {"f {|>a|}", "x", "f {|>a|>new|}", "x", "f {|>a|>new|}"},
	} {
		old, own, next := lines("top|"+c[0]), lines("top|"+c[1]), lines("top|"+c[2])
		if got, want := Text(old, own, next), "top\n<<<<<<< yours\n"+lines(c[3])+"=======\n"+lines(c[4])+">>>>>>> new code\n"; got != want {
			t.Errorf("%s: got\n%swant\n%s", name, got, want)
		}
	}
}

// Each side inserts, changes and removes lines of a long file, but no line that the other changes or removes.
func TestRandomChangesOfDifferentLinesAllArrive(t *testing.T) {
	first := seedtest.Seed(t)
	for round := range seedtest.Rounds(t, 20, 500) {
		random := rand.New(rand.NewPCG(first+round, 0))
		var old, own, next, want []string
		for i := range 1000 {
			line := fmt.Sprintf("a%d b%[1]d c%[1]d d%[1]d", i)
			old = append(old, line)
			side, other := &own, &next
			if random.IntN(2) == 0 {
				side, other = other, side
			}
			switch added := fmt.Sprint("new", i); random.IntN(10) {
			case 0:
				*side, *other, want = append(*side, added, line), append(*other, line), append(want, added, line)
			case 1:
				*side, *other, want = append(*side, line+" changed"), append(*other, line), append(want, line+" changed")
			case 2:
				if i%2 == 0 { // an insertion between two removed lines would be a conflict
					*other = append(*other, line)
					break
				}
				fallthrough
			default:
				own, next, want = append(own, line), append(next, line), append(want, line)
			}
		}
		text := func(all []string) string { return strings.Join(all, "\n") + "\n" }
		if got := strings.Split(strings.TrimSpace(Text(text(old), text(own), text(next))), "\n"); !slices.Equal(got, want) {
			t.Fatalf("seed %d: the result differs:\n%s", first+round, Diff("result", text(want), text(got)))
		}
	}
}

func TestDiffIsWrittenAsInTheManual(t *testing.T) {
	got := Diff("f.go", lines("func g() {|>b {|>}||>c|>d|>f(1, 2)"), lines("func g() {|>b {|>}||>new|>c|>d|>f(1, 3)"))
	if want := lines("+++ f.go|@@ func g() {| >b {| >}| |+>new|@@ func g() {| >d|->f(1, 2)|+>f(1, 3)"); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestLineDoesNotLeaveTheOwnersBlockWithoutAConflict(t *testing.T) {
	if got := Text(lines("a|b|c"), lines("guard {|>a|}|b|c"), lines("b|c|a")); !strings.Contains(got, firstMarker+"\ta\n") {
		t.Errorf("got\n%s", got)
	}
}

func TestConflictIsNamedAfterItsDeclaration(t *testing.T) {
	text := lines("var a|"+firstMarker+"=======|// about f|func f() {|}") + ">>>>>>>\n" + lines("func g() {|"+firstMarker+">x|=======") + ">>>>>>>\n}\n"
	if got := conflictsIn(text); !slices.Equal(got, []string{"func f() {", "func g() {"}) {
		t.Errorf("got %q", got)
	}
}

func TestStrictMergeCombinesOnlyChangesOfDifferentPlaces(t *testing.T) {
	for name, c := range map[string][4]string{ // old, own, next and the result, or "" for a conflict
		"different places":      {"a|b|c", "A|b|c", "a|b|C", "A|b|C"},
		"the same change":       {"a|z", "a|x|z", "a|x|z", "a|x|z"},
		"alignment":             {"A int|B int|z", "A    int|Long int|B    int|z", "A int|B int|Z", "A    int|Long int|B    int|Z"},
		"at one place":          {"a|z", "a|own|z", "a|new|z", ""},
		"other words of a line": {"f(a, 1)", "f(b, 1)", "f(a, 2)", ""},
		"in a guarded place":    {"a|b", "if x {|>a|>b|}", "a|new|b", ""},
	} {
		got, isClean := Strict("f.txt", []byte(lines(c[0])), []byte(lines(c[1])), []byte(lines(c[2])))
		if isClean != (c[3] != "") || isClean && string(got) != lines(c[3]) || isClean == strings.Contains(string(got), firstMarker) {
			t.Errorf("%s: got\n%s", name, got)
		}
	}
}
