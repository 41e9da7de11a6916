//go:build unix

package main

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/ownertest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// Two resources get random edits and random fields. The previous build stores rows before the migrations, and runs during them.
func TestEditedResourcesGetFields(t *testing.T) {
	t.Parallel()
	first := seedtest.Seed(t)
	for seed := range seedtest.Rounds(t, 1, 10) {
		t.Run(fmt.Sprint("seed ", first+seed), func(t *testing.T) { liveSecondMonth(t, rand.New(rand.NewPCG(first+seed, 0))) })
	}
}

func liveSecondMonth(t *testing.T, random *rand.Rand) {
	s := newApplication.copy(t)
	s.generate("--shared services name:string", "--history products name:string price:money")
	s.run("cp features/chat/chat.go kept")
	s.generate("--team invoices name:string price:money lines.item:string")
	s.run("mv kept features/chat/chat.go") // the chat stays the start page
	s.run("make build && mv bin/myapp bin/previous")

	// The edits of a copy come after the fields. Both orders must give the same lines.
	later := s.in(t, t.TempDir())
	later.run("cp -R " + quoteForShell(s.dir) + "/. . && rm -r bin")
	edits := map[string][]ownertest.Edit{}
	for _, resource := range []string{"products", "invoices"} {
		edits[resource] = slices.DeleteFunc(slices.Clone(ownertest.Edits), func(ownertest.Edit) bool { return random.IntN(3) == 0 })
		s.edit(resource, edits[resource])
		for _, fields := range randomFields(random, resource) {
			t.Log("generate --add", resource, fields)
			s.generate("--add " + resource + " " + fields)
			later.generate("--add " + resource + " " + fields)
		}
	}
	for resource, edits := range edits {
		later.edit(resource, edits)
		got, want := s.resource(resource).Lines(), later.resource(resource).Lines()
		if !slices.Equal(got, want) {
			t.Errorf("%s has lost %q, and has gained %q", resource, without(want, got), without(got, want))
		}
	}

	s.run("make build && mv bin/myapp bin/next")
	tests := s.buildTests("./features/products ./features/invoices")
	for _, database := range []string{"SQLite", "PostgreSQL"} {
		t.Run(database, func(t *testing.T) {
			s := s.in(t, s.dir)
			if database == "PostgreSQL" {
				maps.Copy(s.env, map[string]string{"DATABASE_URL": emptyPostgres(t), "TEST_DATABASE_URL": emptyPostgres(t), "SECRET_KEYS": strings.Repeat("k", 32)})
			}
			s.deployBesidePreviousBuild()
			for _, folder := range tests {
				s.runWithoutSkips(testsOf(folder) + " -test.v")
			}
		})
	}
}

func (s *shell) resource(name string) ownertest.Resource {
	return ownertest.Read(s.t, filepath.Join(s.dir, "features", name))
}

func (s *shell) edit(name string, edits []ownertest.Edit) {
	r := s.resource(name)
	r.Apply(s.t, name, edits...)
	r.Write(s.t, filepath.Join(s.dir, "features", name))
}

func without(lines, others []string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return slices.Contains(others, line) })
}

// randomFields returns the fields of two commands. Those of the second include lines, and a reference to the resource itself.
func randomFields(random *rand.Rand, resource string) []string {
	var fields []string
	for n, i := range random.Perm(len(ownertest.Types))[:10] {
		field := ownertest.Field(n, ownertest.Types[i], random.IntN(3) == 0)
		if resource != "invoices" { // only a team's resource can refer to users
			field = strings.Replace(field, ":users", ":services", 1)
		}
		if n >= 7 && !strings.Contains(field, ":file") && !strings.Contains(field, ":unique") {
			field = "lines." + field
		}
		fields = append(fields, quoteForShell(field))
	}
	return []string{strings.Join(fields[:4], " "), strings.Join(fields[4:], " ") + " 'earlier:references:" + resource + "?'"}
}

// deployBesidePreviousBuild lets each build change the rows that the other one has stored or deleted.
func (s *shell) deployBesidePreviousBuild() {
	serve := func(build string) server {
		s.run("ln -sf " + build + " bin/myapp")
		return s.serve()
	}
	previous := serve("previous")
	defer previous.stop()
	registerAndChat(previous.Site, previous.process).Close()
	before := signIn(previous.Site)
	page := before.Load("/teams")
	page.Form("main form").Fill("name", "Acme").Submit()
	invoices := strings.TrimSuffix(page.URL(), "/invoices") + "/invoices"
	store := func(name string) {
		before.Load("/products?new=1").Form("dialog form").Fill("name", name).Fill("price", "1").Press("Add product")
		form := before.Load(invoices+"?new=1").Form("dialog form").Fill("name", name).Fill("price", "1")
		form.Press("Add line")
		form.Fill("lines.0.item", "Tea").Press("Add invoice")
	}
	deleteNewest := func() {
		list := before.Load("/products")
		list.Form("#selection").Fill("ids", list.Find("tbody [name=ids]")[0].Attr("value")).Press("Delete")
	}
	store("Before")
	store("Deleted before")
	deleteNewest()

	next := serve("next")
	defer next.stop()
	store("During")
	store("Deleted during")
	deleteNewest()

	after := signIn(next.Site)
	for range 2 {
		after.Load("/products/deleted").Form("tbody tr:first-child form").Submit()
	}
	for _, list := range []string{"/products", invoices} {
		for _, link := range after.Load(list).Find("tbody th a") {
			renameRow(after.Load(link.Attr("href")), link.Text()+" and after")
		}
		for _, build := range []*webtest.Visitor{before, after} {
			var names []string
			for _, link := range build.Load(list + "?sort=name").Find("tbody th a") {
				names = append(names, link.Text())
			}
			if got, want := strings.Join(names, ", "), "Before and after, Deleted before and after, Deleted during and after, During and after"; got != want {
				s.t.Errorf("%s has %s, want %s", list, got, want)
			}
		}
	}
}

// renameRow saves a row from its page or its dialog, and leaves its other fields as they are.
func renameRow(page *webtest.Page, name string) {
	if len(page.Find("dialog form")) == 0 {
		page.Goto(page.URL() + "?edit-row=1")
	}
	page.Form("dialog form").Fill("name", name).Press("Save")
}
