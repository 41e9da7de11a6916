package web_test

import (
	"testing"
)

func TestE2_EditsOfDifferentFieldsMerge(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Email: "ada@old", Notes: "not shown", Hash: "h"}, nameAndEmail)
	first, second := s.open(), s.open()
	second.set("email", "ada@new").submit(303)
	first.set("name", "Ada L.").submit(303)
	s.want(patron{Name: "Ada L.", Email: "ada@new", Notes: "not shown", Hash: "h"})
	s.open().set("name", "Ada K.").submit(303)
	first.set("name", "Ada K.").submit(303) // an equal change
}

func TestE2_ConflictIsResolvedWithoutJavaScript(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Email: "ada@old"}, nameAndEmail)
	keeps, yields := s.open(), s.open()
	s.change(func(p *patron) { p.Email = "<other>" })
	shown := []string{
		`Someone else has changed “E-mail” in the meantime.</span><span data-ls-conflict="email"`, `<q>&lt;other&gt;</q>`, `value="mine@x"`,
	}
	keeps.set("name", "Kept").set("email", "mine@x").submit(422, shown...).submit(422, shown...)
	s.want(patron{Name: "Ada", Email: "<other>"})

	s.change(func(p *patron) { p.Email = "third" })
	keeps.set("_ls_choice:email", "mine").submit(422, "<q>third</q>")
	keeps.set("_ls_choice:email", "mine").set("name", "").submit(422, "Please enter a name.")
	keeps.set("name", "Kept").submit(303)
	s.want(patron{Name: "Kept", Email: "mine@x"})

	yields.set("email", "lost").submit(422, "<q>mine@x</q>")
	yields.set("_ls_choice:email", "saved").set("name", "Late").submit(422, `value="mine@x"`, "<q>Kept</q>")
	yields.set("_ls_choice:name", "mine").submit(303)
	s.want(patron{Name: "Late", Email: "mine@x"})
}

func TestE3_OwnSaveIsNoConflict(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Email: "ada@old"}, nameAndEmail)
	tab := s.open()
	for _, name := range []string{"Ada L", "Ada Lo ", "Ada"} {
		if answer := tab.set("name", name).submitByScript(200); len(answer.Bases) != 1 {
			t.Errorf("bases: %v", answer.Bases)
		}
		s.want(patron{Name: name, Email: "ada@old"})
		if tab.storedPart("name") != s.open().storedPart("name") {
			t.Errorf("the base of %q differs from that of the next rendering", name)
		}
	}
}
