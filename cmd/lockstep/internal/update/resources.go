package update

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/generate"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/merge"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// resourcePlan is what an update does to the resources that "lockstep generate" has recorded.
type resourcePlan struct {
	changes []change
	records []file
	skipped []generate.Repair // their records stay, so a later update brings the repairs
}

func (app *application) planResources(ctx context.Context) (resourcePlan, error) {
	repairs, err := generate.Repairs(app.folder)
	if err != nil {
		return resourcePlan{}, err
	}
	tracked, err := app.git.regularFiles(ctx)
	if err != nil {
		return resourcePlan{}, err
	}
	var p resourcePlan
	for _, r := range repairs {
		if r.Problem != nil {
			p.skipped = append(p.skipped, r)
			continue
		}
		for _, f := range merge.Package(r.Old, r.Own, r.Next) {
			p.changes = append(p.changes, changeOf(r, f, tracked))
		}
		for _, name := range slices.Sorted(maps.Keys(r.Record)) {
			p.records = append(p.records, file{name, r.Record[name]})
		}
	}
	return p, nil
}

func changeOf(r generate.Repair, f merge.File, tracked map[string]bool) change {
	c := change{name: path.Join(r.Folder, f.Name), versions: versions{old: r.Old[f.Name], own: r.Own[f.Name], next: r.Next[f.Name]}}
	switch {
	case f.Content == nil:
		return c.skip("you have deleted it, and the generator has changed it")
	case c.own == nil:
		return c.write(created, f.Content)
	case !tracked[c.name]:
		return c.skip("the generator has changed it, but yours is a link or is not in Git")
	case f.Conflicts != nil:
		return c.write(conflict, f.Content)
	case bytes.Equal(starter.WithUnixLines(c.own), c.old):
		return c.write(updated, f.Content)
	}
	return c.write(merged, f.Content)
}

// String names the records that change, and the resources that get no repairs, each with the reason.
func (p resourcePlan) String() string {
	var b strings.Builder
	for i, f := range p.records {
		if folder := path.Dir(f.name); i == 0 || folder != path.Dir(p.records[i-1].name) {
			fmt.Fprintf(&b, "%-9s %s\n", "recorded", folder)
		}
	}
	for _, r := range p.skipped {
		fmt.Fprintf(&b, "%-9s %s gets no repairs, because %s\n", skipped, r.Folder, strings.ReplaceAll(r.Problem.Error(), "\n", "\n  "))
	}
	return b.String()
}
