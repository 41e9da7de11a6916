package wire_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/internal/wire"
)

func TestWholeListHasItsItemsAndItsVersion(t *testing.T) {
	items := []wire.Item{{Name: "a", HTML: `<li data-ls-item="a">1</li>`, Sum: [16]byte{1}}, {Name: "b", HTML: `<li data-ls-item="b">2</li>`, Sum: [16]byte{2}}}
	list := wire.NewList(`<ul data-ls="k"></ul>`, items)
	html := list.HTML()
	if want := `<ul data-ls="k" data-ls-list="` + list.Version + `"><li data-ls-item="a">1</li><li data-ls-item="b">2</li></ul>`; html != want || list.Size() != len(html) {
		t.Errorf("%d bytes: %s\nwant %s", list.Size(), html, want)
	}
	for name, other := range map[string]*wire.List{
		"another element": wire.NewList(`<ol data-ls="k"></ol>`, items),
		"another order":   wire.NewList(`<ul data-ls="k"></ul>`, []wire.Item{items[1], items[0]}),
		"fewer items":     wire.NewList(`<ul data-ls="k"></ul>`, items[:1]),
	} {
		if other.Version == list.Version {
			t.Errorf("%s has the same version", name)
		}
	}
	if again := wire.NewList(`<ul data-ls="k"></ul>`, items); again.Version != list.Version {
		t.Error("the same list has another version")
	}
}
