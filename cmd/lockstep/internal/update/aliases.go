package update

import (
	"bytes"
	"context"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

// An application gets aliases in the update that removes its copy of the engine, if its own code uses that copy. Later updates bring the
// changes of those groups of aliases of which it still has a file.

const tableFolder = "internal/table"

// aliasGroup is a set of files that an application has together.
type aliasGroup int

const (
	plainFiles  aliasGroup = iota // for code without a Def; most have the names and the history of the engine's files
	defAliases                    // for the resources of 0.6
	teamAliases                   // for those of its teams
)

func groupOf(name string) aliasGroup {
	switch base := path.Base(name); {
	case strings.HasPrefix(base, "team_"):
		return teamAliases
	case strings.Contains(base, "alias"):
		return defAliases
	}
	return plainFiles
}

// withAliases returns the parts with one for the aliases that the application keeps or needs, if there are any or it has their record.
func (app *application) withAliases(ctx context.Context, parts []part, today starter.Starter) ([]part, error) {
	aliases := aliasesPart(starter.Starter{}, today)
	if last := parts[len(parts)-1]; last.recordFile == starter.AliasesRecordFile {
		aliases, parts = last, parts[:len(parts)-1]
	}
	had := map[string][]byte{}
	for _, p := range parts {
		maps.Copy(had, p.old.Render(app.goMod.Module.Mod.Path))
	}
	if hasEngine(had) { // the record of aliases can only be a rest of an update that was undone
		maps.DeleteFunc(aliases.old.Files, func(name string, _ []byte) bool { return had[name] != nil || !app.has(name) })
	}
	wanted, err := app.neededGroups(ctx, had)
	if err != nil {
		return nil, err
	}
	for name := range aliases.old.Files {
		wanted[groupOf(name)] = wanted[groupOf(name)] || app.has(name)
	}
	aliases.today.Files = maps.Clone(today.Files)
	maps.DeleteFunc(aliases.today.Files, func(name string, _ []byte) bool { return !wanted[groupOf(name)] })
	if len(aliases.today.Files) == 0 && !app.has(starter.AliasesRecordFile) {
		return parts, nil
	}
	return append(slices.Clip(parts), aliases), nil
}

func aliasesPart(old, today starter.Starter) part {
	return part{name: "the aliases", recordFile: starter.AliasesRecordFile, old: old, today: today}
}

// neededGroups returns the groups that replace what the application has got of the engine, or none if its own code does not use that.
func (app *application) neededGroups(ctx context.Context, had map[string][]byte) (map[aliasGroup]bool, error) {
	hadTeams := had[siteFolder+"team_csvimport.go"] != nil // another branch may have added them since the rest was updated
	if !hasEngine(had) && !hadTeams {
		return map[aliasGroup]bool{}, nil
	}
	isUsed, err := app.usesEngine(ctx, had)
	hadDefs := had[tableFolder+"/rows.go"] != nil || hadTeams
	return map[aliasGroup]bool{plainFiles: isUsed, defAliases: isUsed && hadDefs, teamAliases: isUsed && hadTeams}, err
}

// usesEngine reports whether the developer has imported the package internal/table in a file, or has added code to it.
func (app *application) usesEngine(ctx context.Context, had map[string][]byte) (bool, error) {
	tracked, err := app.regularFiles(ctx)
	if err != nil {
		return false, err
	}
	importPath := []byte(`"` + app.goMod.Module.Mod.Path + "/" + tableFolder + `"`)
	for name := range tracked {
		if !isCode(name) || templcode.IsGenerated(name) || strings.HasPrefix(name, "vendor/") || bytes.Contains(had[name], importPath) {
			continue
		}
		content, _ := app.read(name) // in a dry run, the file may be deleted
		if bytes.Contains(content, importPath) || path.Dir(name) == tableFolder && had[name] == nil {
			return true, nil
		}
	}
	return false, nil
}
