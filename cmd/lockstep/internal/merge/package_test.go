package merge

import (
	"slices"
	"strings"
	"testing"
)

func goFile(imports, code string) []byte {
	return []byte("package p\n\nimport (\n\t\"" + strings.Join(strings.Fields(imports), "\"\n\t\"") + "\"\n)\n\n" + lines(code))
}

func wantFiles(t *testing.T, got []File, want ...File) {
	t.Helper()
	isSame := func(a, b File) bool {
		return a.Name == b.Name && string(a.Content) == string(b.Content) && slices.Equal(a.Conflicts, b.Conflicts)
	}
	if !slices.EqualFunc(got, want, isSame) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestImportsFollowTheMergedCode(t *testing.T) {
	old := Files{"p.go": goFile("fmt os slices", "func f() {|>fmt.Println()|>slices.Sort(x)|>g()|>os.Exit(1)|}")}
	own := Files{"p.go": goFile("fmt io os", "func f() {|>fmt.Println(io.EOF)|>g()|>os.Exit(1)|}")}
	next := Files{"p.go": goFile("fmt slices strings", "func f() {|>fmt.Println()|>slices.Sort(x)|>g()|>slices.Reverse(strings.Fields(y))|}")}
	wantFiles(t, Package(old, own, next),
		File{Name: "p.go", Content: goFile("fmt io slices strings", "func f() {|>fmt.Println(io.EOF)|>g()|>slices.Reverse(strings.Fields(y))|}")})
}

func TestDeclarationGetsItsChangeInAnotherFile(t *testing.T) {
	crlf := func(content []byte) []byte { return []byte(strings.ReplaceAll(string(content), "\n", "\r\n")) }
	old := Files{"p.go": goFile("os", "var a = os.Args||func (r Row) f() {|>os.Exit(1)|}")}
	own := Files{"p.go": goFile("os", "var a = os.Args"), "f.go": crlf(goFile("os", "func (r Row) f() {|>os.Exit(2)|}"))}
	next := Files{"p.go": goFile("fmt os", "var a = os.Args||func (r Row) f() {|>fmt.Println()|>os.Exit(1)|}")}
	wantFiles(t, Package(old, own, next), File{Name: "f.go", Content: crlf(goFile("fmt os", "func (r Row) f() {|>fmt.Println()|>os.Exit(2)|}"))})
}

func TestRenamedFileGetsNewDeclarations(t *testing.T) {
	old := Files{"p.go": goFile("os", "var a = os.Args")}
	next := Files{"p.go": goFile("os", "var a = os.Args||var b = 1")}
	wantFiles(t, Package(old, Files{"q.go": old["p.go"]}, next), File{Name: "q.go", Content: next["p.go"]})
	wantFiles(t, Package(old, Files{}, next), File{Name: "p.go"})
}

func TestDeletedTestStaysDeletedAndAnotherFunctionConflicts(t *testing.T) {
	for name, wantsConflict := range map[string]bool{"TestA": false, "fill": true} {
		old := Files{"p_test.go": goFile("os", "var a = os.Args||func "+name+"() {|>one()|}")}
		own := Files{"p_test.go": goFile("os", "var a = os.Args")}
		next := Files{"p_test.go": goFile("os", "var a = os.Args||func "+name+"() {|>one()|>two()|}")}
		if got := Package(old, own, next); wantsConflict != (len(got) > 0) || wantsConflict && len(got[0].Conflicts) != 1 {
			t.Errorf("%s: got %s", name, got)
		}
	}
}
