package table_test

import (
	"context"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web/files"
)

func TestNewEngineNamesTheMistakeInItsConfig(t *testing.T) {
	onBoth(t, func(t *testing.T, d database) {
		s := defineShop(d, nil)
		imp, namesake := table.NewImport("items", "Items", s.items, s.isMember), table.NewImport("items", "Bills", s.bills, s.isMember)
		const lacks = "needs UserID, AsUser and Frame"
		for _, c := range []struct {
			change func(*table.Config)
			text   string
		}{
			{func(cfg *table.Config) { cfg.DB = nil }, "Config.DB is nil"},
			{func(cfg *table.Config) { cfg.UserID = nil }, lacks},
			{func(cfg *table.Config) { cfg.AsUser = nil }, lacks},
			{func(cfg *table.Config) { cfg.Frame = nil }, lacks},
			{func(cfg *table.Config) { cfg.Imports = append(cfg.Imports, nil) }, "has a nil import"},
			{func(cfg *table.Config) { cfg.Imports = append(cfg.Imports, namesake) }, `have the name "items"`},
			{func(cfg *table.Config) { cfg.Locale = &table.Locale{Language: "not a language"} }, "must be a BCP 47 tag"},
		} {
			cfg := table.Config{DB: d.DB, Files: files.Dir(t.TempDir()), Imports: []table.Import{imp}, UserID: userOf, AsUser: asUser, Frame: frame}
			c.change(&cfg)
			_, err := table.NewEngine(t.Context(), cfg)
			wantPart(t, "error", err, c.text)
		}
	})
}

func TestEngineNamesTheCallThatAProgramLacks(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		engine, err := table.NewEngine(t.Context(), table.Config{DB: s.DB})
		must(t, err)
		wantPanic(t, "is not in Config.Imports", func() {
			engine.MountImport(http.NewServeMux(), nil, "/items", table.NewImport("items", "Items", s.items, s.isMember))
		})
		wantPanic(t, "call Engine.Attach", func() {
			table.NewList("items", s.items, s.items.List).Export(nil, engine, s.items.StateOf)(nil, requestOf("acme", ""))
		})
	})
}

func TestImportNeedsARuleAndAReference(t *testing.T) {
	t.Parallel()
	s, all := defineShop(database{}, nil), func(context.Context, teamID) error { return nil }
	wantPanic(t, "decides who may import", func() { table.NewImport("a", "A", s.items, nil) })
	wantPanic(t, "not among the References", func() { table.NewImport("b", "B", s.items, all).Under("name", "name") })
}
