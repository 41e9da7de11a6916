package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/update"
)

// runUpdate is the command "update".
func runUpdate(ctx context.Context, args []string, stdout io.Writer) error {
	today, err := starter.LoadSet(starterFiles())
	if err != nil {
		return err
	}
	// A program from "go install" stays as it is after "go get". With a vendor folder, the module has no folder to compare.
	found, _ := goCommand(ctx, "", "list", "-m", "-f", "{{.Dir}}", lockstepModule).Output()
	if folder := strings.TrimSpace(string(found)); folder != "" {
		installed, err := starter.LoadSet(os.DirFS(filepath.Join(folder, "cmd/lockstep", startersFolder)))
		if err != nil || !installed.Equal(today) {
			if err := update.CheckRelease(".", today); err != nil { // the upgrade alone would not help
				return err
			}
			return errors.New(`this program has another starter than the Lockstep in go.mod: upgrade that, and run "go tool lockstep update"`)
		}
	}
	return update.Run(ctx, ".", today, args, stdout)
}
