package update

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/merge"
)

const (
	// finishCommand ends with the update, which fails if a file that no compiler reads still has markers.
	finishCommand = "go mod tidy && go fmt ./... && make test && go tool lockstep update && git add ."

	howToResolve = `Edit each place from "<<<<<<< ` + merge.OwnLabel + `" to ">>>>>>>", so that it has the changes of both sides`
	howToFinish  = "When you have corrected that, run this, and commit: " + finishCommand
	howToUndo    = "To return to your last commit, also in go.mod, run: git restore --source=HEAD --staged --worktree ."

	undoneNotice = "The file %s records an update that most files lack, as after an undo that has missed it.\n" +
		"So this update begins at the earlier starter, which has revision %d.\n\n"
)

func (p plan) String() string {
	return p.listChanges() + p.listRepairs() + p.undeclared
}

// listChanges returns a line for each file and each requirement.
func (p plan) listChanges() string {
	var b strings.Builder
	for _, c := range p.changes {
		fmt.Fprintf(&b, "%-9s %s", c.outcome, c.name)
		if c.reason != "" {
			fmt.Fprintf(&b, " (%s)", c.reason)
		}
		b.WriteString("\n")
	}
	for _, module := range p.requires {
		fmt.Fprintf(&b, "%-9s %s\n", "required", module)
	}
	return b.String()
}

// listRepairs returns the repairs that the application gets, each with the files that keep it from being complete.
func (p plan) listRepairs() string {
	if len(p.repairs) == 0 {
		return ""
	}
	var b strings.Builder
	b.WriteString("\nRepairs that concern security or data:\n")
	for _, r := range p.repairs {
		fmt.Fprintf(&b, "- %s\n", strings.ReplaceAll(r.Text, "\n", "\n  "))
		for _, c := range p.changes {
			if !slices.Contains(r.Files, c.source) {
				continue
			}
			if c.outcome == conflict {
				fmt.Fprintf(&b, "  NOT COMPLETE until you resolve the conflict in %s.\n", c.name)
			}
			if c.outcome == skipped {
				fmt.Fprintf(&b, "  NOT APPLIED to %s. If you have its code elsewhere, see Lockstep's docs/reference/update.md.\n", c.name)
			}
		}
	}
	return b.String()
}

// conflictError returns an error that names the files with conflicts, or nil.
func (p plan) conflictError() error {
	var names []string
	for _, c := range p.conflicts() {
		names = append(names, c.name)
	}
	if len(names) == 0 {
		return nil
	}
	return fmt.Errorf("there are conflicts in %s\n%s", strings.Join(names, ", "), howToResolve)
}
