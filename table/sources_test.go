package table_test

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
)

// repair has a Source for each reference. Its site is narrowed by its client, and its room by its site.
type repair struct {
	ID       string       `json:"id" db:"id" form:"server"`
	Name     string       `json:"name" db:"name" fieldtag:"title,line,export"`
	RoomID   string       `json:"room_id" db:"room_id" fieldtag:"null"`
	Room     string       `json:"room" db:"-" fieldtag:"export" form:"server"`
	SiteID   string       `json:"site_id" db:"site_id" fieldtag:"null,filter"`
	Site     string       `json:"site" db:"-" fieldtag:"search,sort,export" form:"server"`
	ClientID string       `json:"client_id" db:"client_id" fieldtag:"null"`
	Client   string       `json:"client" db:"-" fieldtag:"search,sort,export" form:"server"`
	Since    int64        `json:"since" db:"client_row.created" form:"server"`
	State    string       `json:"state" db:"state" fieldtag:"export"`
	Stops    []repairStop `json:"stops" db:"-"`
}

type repairStop struct {
	ID       string `json:"id" db:"id"`
	ClientID string `json:"client_id" db:"client_id"`
	SiteID   string `json:"site_id" db:"site_id"`
	Site     string `json:"site" db:"-" fieldtag:"title" form:"server"`
	State    string `json:"state" db:"state"`
}

const (
	repairList  = acme + "/repairs"
	notOfClient = "This does not belong to the choice in “Client”. Choose another."
	notInEnum   = "This value is not offered. Choose another."
)

// The repair old is from before the rules: its site is another client's, and its state is no longer a value. That of leak refers to beta.
const repairSchema = `
	CREATE TABLE clients (id text PRIMARY KEY, team_id text NOT NULL, created bigint NOT NULL, name text NOT NULL);
	CREATE TABLE sites (id text PRIMARY KEY, team_id text NOT NULL, created bigint NOT NULL, name text NOT NULL, owned_by text);
	CREATE TABLE rooms (id text PRIMARY KEY, team_id text NOT NULL, created bigint NOT NULL, name text NOT NULL, site_id text);
	CREATE TABLE repairs (
		id text PRIMARY KEY, team_id text NOT NULL, created bigint NOT NULL, name text NOT NULL,
		client_id text, site_id text, room_id text, state text NOT NULL
	);
	CREATE UNIQUE INDEX repairs_unique_name ON repairs (team_id, name);
	CREATE TABLE repair_stops (
		id text PRIMARY KEY, team_id text NOT NULL, created bigint NOT NULL, repair_id text NOT NULL REFERENCES repairs ON DELETE CASCADE,
		position bigint NOT NULL, client_id text NOT NULL, site_id text NOT NULL, state text NOT NULL
	);
	INSERT INTO clients VALUES ('mill', 'acme', 11, 'Mill'), ('forge', 'acme', 12, 'Forge'), ('secret', 'beta', 13, 'Secret');
	INSERT INTO sites VALUES ('mill-head', 'acme', 1, 'Head office', 'mill'), ('forge-head', 'acme', 2, 'Head office', 'forge'),
		('depot', 'acme', 3, 'Depot', 'forge'), ('vault', 'beta', 4, 'Vault', 'secret');
	INSERT INTO rooms VALUES ('mill-hall', 'acme', 1, 'Hall', 'mill-head'), ('forge-hall', 'acme', 2, 'Hall', 'forge-head');
	INSERT INTO repairs VALUES ('old', 'acme', 1, 'Old', 'mill', 'depot', NULL, 'lost'), ('leak', 'acme', 2, 'Leak', 'secret', 'vault', NULL, '')`

func withRepairs(t *testing.T, test func(*testing.T, site, *table.Table[repair, teamID])) {
	withShop(t, func(t *testing.T, s shop) {
		s.exec(repairSchema)
		toClient, states := table.Source{Table: "clients", Label: "name"}, table.Enums{"state": {"open", "done"}}
		toSite := table.Source{
			Table: "sites", Label: "name", NarrowedBy: "client_id", NarrowedColumn: "owned_by",
			Parent: "(SELECT name FROM clients WHERE id = sites.owned_by AND team_id = sites.team_id)", Reads: map[string]string{"clients": "team_id"},
		}
		repairs := table.New[repair](s.perTeam, table.Def{
			Name: "repairs", Alias: "r", Enums: states,
			References: table.References{"client_id": toClient, "site_id": toSite, "room_id": table.Source{Table: "rooms", Label: "name", NarrowedBy: "site_id"}},
			Lines: table.Lines{"stops": table.NewLines[repairStop]("repair_id", table.Def{
				Name: "repair_stops", Alias: "s", Enums: states, References: table.References{"client_id": toClient, "site_id": toSite},
			})},
		})
		sites := table.NewFieldChoices("repair_site_choices", repairs, "site_id")
		s.choices["stop"] = table.NewFieldChoices("repair_stop_choices", repairs, "stops.site_id")
		test(t, s.serve(t, func(p *program) {
			addList(p, "repairs", repairs)
			p.rules = append(p.rules, sites.Readers(p.ask))
			p.routes = append(p.routes, func(s site, router table.Router) {
				router.Handle("GET /teams/{team}/sites", s.live.Page(func(r *http.Request) (templ.Component, error) {
					return pageOfChoices(sites.Narrowed(teamOf(r), r.FormValue("client")), r), nil
				}))
				imp := p.imports["repairs"].Under("client", "client_id")
				s.engine.MountImport(router, s.live, "/teams/{team}/clients/{client}/repairs", imp)
			})
		}), repairs)
	})
}

// repairRows returns the references and the state of each repair but leak.
func (s site) repairRows() string {
	return s.text(`SELECT string_agg(name || ' ' || coalesce(client_id, '-') || ' ' || coalesce(site_id, '-') || ' ' || coalesce(room_id, '-') ||
		' ' || state, '|' ORDER BY name) FROM repairs WHERE id <> 'leak'`)
}

func TestSourceGivesTheJoinAndTheLabelWithinItsScope(t *testing.T) {
	withRepairs(t, func(t *testing.T, s site, repairs *table.Table[repair, teamID]) {
		old, leak := readRow(s.database, repairs, "old"), readRow(s.database, repairs, "leak")
		want(t, "labels", fmt.Sprint(old.Client, "/", old.Site, "/", old.Since), "Mill/Depot (Forge)/11")
		want(t, "labels of another team", fmt.Sprint(leak.Client, "/", leak.Site, "/", leak.Since), "//0")
		want(t, "search", titlesOf(s.database, repairs, "q=forge"), "Old")
		want(t, "order", titlesOf(s.database, repairs, "sort=site"), "Old|Leak")
		want(t, "choices of a line", s.ada.Load(acme+"/choices/stop?q=dep").Text("#choices"), "Depot (Forge)")

		page := s.ada.Get(repairList)
		s.exec(`UPDATE clients SET name = 'Smithy' WHERE id = 'forge'`)
		waitForJSON(page, "Depot (Smithy)")
	})
}

func TestNarrowedChoicesAreThoseOfTheOtherReference(t *testing.T) {
	withRepairs(t, func(t *testing.T, s site, _ *table.Table[repair, teamID]) {
		for query, labels := range map[string]string{
			"client=":                            "Depot (Forge)|Head office (Forge)|Head office (Mill)",
			"client=forge":                       "Depot (Forge)|Head office (Forge)",
			"client=mill&q=head":                 "Head office (Mill)",
			"client=mill&id=depot":               "Depot (Forge)",
			"client=secret":                      "",
			"client=%00":                         "",
			"client=" + strings.Repeat("x", 999): "",
		} {
			want(t, query, s.ada.Load(acme+"/sites?"+query).Text("#choices"), labels)
		}
	})
}

func TestNarrowedReferenceIsCheckedIfEitherChanges(t *testing.T) {
	withRepairs(t, func(t *testing.T, s site, repairs *table.Table[repair, teamID]) {
		d := s.database
		wantRefusal(t, "new row", insertRow(d, repairs, repair{Name: "A", ClientID: "mill", SiteID: "depot"}), "site_id: "+notOfClient)
		stops := []repairStop{{ClientID: "forge", SiteID: "depot"}, {ClientID: "mill", SiteID: "depot"}}
		wantRefusal(t, "line", insertRow(d, repairs, repair{Name: "A", Stops: stops}),
			"stops.1.site_id: This does not belong to the choice in “Client id”. Choose another.")
		must(t, insertRow(d, repairs, repair{Name: "Free", SiteID: "depot"}))

		must(t, editRow(d, repairs, "old", func(r *repair) { r.Name = "Older" }))
		wantRefusal(t, "other site", editRow(d, repairs, "old", func(r *repair) { r.SiteID = "forge-head" }), "site_id: "+notOfClient)
		must(t, editRow(d, repairs, "old", func(r *repair) { r.ClientID = "forge" }))
		wantRefusal(t, "other client", editRow(d, repairs, "old", func(r *repair) { r.ClientID = "mill" }), "site_id: "+notOfClient)

		adas, bens := openEditor(d, repairs, "old"), openEditor(d, repairs, "old")
		must(t, adas(func(r *repair) { r.ClientID, r.SiteID = "mill", "mill-head" }))
		wantRefusal(t, "a room of the former site", bens(func(r *repair) { r.RoomID = "forge-hall" }),
			"room_id: This does not belong to the choice in “Site”. Choose another.")
		want(t, "rows", s.repairRows(), "Free - depot - |Older mill mill-head - lost")
	})
}

func TestImportFindsALabelAmongTheRowsOfTheOtherReference(t *testing.T) {
	withRepairs(t, func(t *testing.T, s site, _ *table.Table[repair, teamID]) {
		page := checkCSV(s.ada, repairList, "Name,Room,Site,Client\nA,hall,Head office,Mill\nB,Hall,head office,FORGE\nC,,Head office (Mill),Mill\n"+
			"D,,Depot,Mill\nE,,Head office (Forge),Mill\nF,,Head office,\nG,,Depot,\nH,,Nowhere,Mill\n")
		want(t, "errors before the confirmation", listedErrors(page), "5 Site, 6 Site, 7 Site, 9 Site")
		wantPart(t, "message", page.Text("#import-errors + .card"), notOfClient)
		confirmCSV(page)
		confirmCSV(checkCSV(s.ada, acme+"/clients/forge/repairs", "Name,Site\nI,Head office\n"))
		want(t, "rows", s.repairRows(),
			"A mill mill-head mill-hall |B forge forge-head forge-hall |C mill mill-head - |G - depot - |I forge forge-head - |Old mill depot - lost")
	})
}

func TestUpdateByAnImportFitsTheStoredReference(t *testing.T) {
	withRepairs(t, func(t *testing.T, s site, _ *table.Table[repair, teamID]) {
		confirmCSV(chooseStored(uploadCSV(s.ada, repairList, "Name,Site\nOld,Head office\n"), "update:name"))
		want(t, "a site without the client's column", s.repairRows(), "Old mill mill-head - lost")

		page := chooseStored(uploadCSV(s.ada, repairList, "Name,Client\nOld,Forge\nNew,Forge\n"), "update:name")
		wantPart(t, "the check of another client", page.Text("#import-errors + .card"), notOfClient)
		confirmCSV(page)
		want(t, "rows", s.repairRows(), "New forge - - |Old mill mill-head - lost")

		s.exec(`INSERT INTO clients VALUES ('mill2', 'acme', 14, 'Mill'); UPDATE repairs SET site_id = NULL;
			INSERT INTO sites VALUES ('mill2-head', 'acme', 5, 'Head office', 'mill2'), ('mill2-depot', 'acme', 6, 'Depot', 'mill2')`)
		page = chooseStored(uploadCSV(s.ada, repairList, "Name,Site\nOld,Depot\n"), "update:name")
		wantPart(t, "a site that only other clients have", page.Text("#import-errors + .card"), notOfClient)
		confirmCSV(chooseStored(uploadCSV(s.ada, repairList, "Name,Client,Site\nOld,Mill,Head office (Mill)\n"), "update:name"))
		want(t, "with two clients of one name", s.repairRows(), "New forge - - |Old mill mill-head - lost")
	})
}

func TestImportKeepsOldValuesAndItsUndoBringsThemBack(t *testing.T) {
	withRepairs(t, func(t *testing.T, s site, _ *table.Table[repair, teamID]) {
		export := s.download(s.ada, repairList+".csv?q=mill")
		page := confirmCSV(checkCSV(s.ada, repairList, edited(export, "Old", "Older")))
		want(t, "after another cell has changed", s.repairRows()+listedErrors(page), "Older mill depot - lost")

		page = confirmCSV(chooseStored(uploadCSV(s.ada, repairList, "Name,Site,Client,State\nOlder,Head office,Mill,Done\n"), "update:name"))
		want(t, "after the correction", s.repairRows(), "Older mill mill-head - done")
		undoCSV(page)
		want(t, "after the undo", s.repairRows(), "Older mill depot - lost")
	})
}

func TestNewValueOutsideOfAnEnumIsRefused(t *testing.T) {
	withRepairs(t, func(t *testing.T, s site, repairs *table.Table[repair, teamID]) {
		d := s.database
		wantRefusal(t, "new row", insertRow(d, repairs, repair{Name: "A", State: "lost"}), "state: "+notInEnum)
		wantRefusal(t, "line", insertRow(d, repairs, repair{Name: "A", Stops: []repairStop{{State: "Open"}}}), "stops.0.state: "+notInEnum)
		wantRefusal(t, "edit", editRow(d, repairs, "old", func(r *repair) { r.State = "gone" }), "state: "+notInEnum)
		must(t, editRow(d, repairs, "old", func(r *repair) { r.Name = "Older" }))

		repairs.OnWrite(func(_ context.Context, _ *sql.Tx, w table.Write[repair, teamID]) error {
			w.After.State = "late"
			return nil
		})
		wantRefusal(t, "value of a function", insertRow(d, repairs, repair{Name: "A"}), "state: "+notInEnum)
		want(t, "rows", s.repairRows(), "Older mill depot - lost")
	})
}

func TestFieldsDescribeATable(t *testing.T) {
	withRepairs(t, func(t *testing.T, _ site, repairs *table.Table[repair, teamID]) {
		var describe func(table.Field) string
		describe = func(f table.Field) string {
			return strings.TrimSpace(fmt.Sprint(f.Name, " ", f.Kind, " ", f.Table, f.NarrowedBy, strings.Join(f.Values, ","), joined(f.Lines[:min(len(f.Lines), 2)], describe)))
		}
		fields := repairs.Fields()
		want(t, "fields", joined(fields[4:], describe), "site_id reference sitesclient_id|site plain|client_id reference clients|client plain|"+
			"since plain|state enum open,done|stops lines id plain|client_id reference clients")
		want(t, "a filter and an order", fields[4].IsFilter && fields[5].IsSorted && !fields[6].IsFilter, true)
	})
}

func TestMistakeInASourceStopsTheStart(t *testing.T) {
	type tagged struct {
		ID     string         `json:"id" db:"id" form:"server"`
		A      string         `json:"a" db:"-" fieldtag:"title" form:"server"`
		AID    string         `json:"a_id" db:"a_id"`
		BID    string         `json:"b_id" db:"b_id"`
		TagIDs []string       `json:"tag_ids" db:"-"`
		Tags   []views.Choice `json:"tags" db:"-" form:"server"`
	}
	scope := table.Scope[teamID]{Column: "team_id", Of: teamOf, Schema: new(table.Schema)}
	plain, narrowedBy := table.Source{Table: "as", Label: "name"}, func(field string) table.Source {
		return table.Source{Table: "as", Label: "name", NarrowedBy: field}
	}
	define := func(a, b, tags table.Source) *table.Table[tagged, teamID] {
		return table.New[tagged](scope, table.Def{
			Name: "tagged", Alias: "t", References: table.References{"a_id": a, "b_id": b},
			Tags: table.Tags{"tag_ids": {Name: "links", RowColumn: "row_id", TagColumn: "tag_id", Labels: "tags", Choices: tags}},
		})
	}
	wantPanic(t, `the reference "a_id": the Source needs a Table and a Label`, func() { define(table.Source{}, plain, plain) })
	wantPanic(t, `"a_id" is NarrowedBy "c_id", so both must be`, func() { define(narrowedBy("c_id"), plain, plain) })
	wantPanic(t, `"tag_ids" is NarrowedBy "a_id"`, func() { define(plain, plain, narrowedBy("a_id")) })
	wantPanic(t, "is NarrowedBy itself", func() { define(narrowedBy("b_id"), narrowedBy("a_id"), plain) })
	wantPanic(t, "remove Follows", func() { define(plain, plain, table.Source{Table: "as", Label: "name", Follows: true}) })
	wantPanic(t, "call NewFieldChoices", func() { table.NewChoices[string]("as", scope, narrowedBy("b_id")) })
	wantPanic(t, `are for "c_id", which is not among`, func() { table.NewFieldChoices("cs", define(plain, plain, plain), "c_id") })
}
