package update

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/merge"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// moduleFiles are what the go command changes.
var moduleFiles = []string{"go.mod", "go.sum", "vendor"}

// repository runs Git in the application's folder. That may be a part of a larger repository, whose other files it leaves alone.
type repository struct {
	folder string
}

// check returns an error unless Git has a commit of the application.
func (r repository) check(ctx context.Context) error {
	_, err := r.run(ctx, nil, "cat-file", "-e", "HEAD:./go.mod")
	if errors.Is(err, exec.ErrNotFound) {
		return errors.New("update merges with Git, which is not installed: get it from https://git-scm.com")
	}
	if err != nil {
		return fmt.Errorf("the application must be in Git, so that you can read the update and undo it. To begin with Git, run:\n\n"+
			"\tgit init && git add . && git commit -m \"Add the application\"\n\n%w", err)
	}
	return nil
}

// checkCommitted returns an error if the folder has other changes than those of an upgrade of modules.
func (r repository) checkCommitted(ctx context.Context) error {
	status, err := r.run(ctx, nil, "status", "--porcelain", "--untracked-files=normal", "--", ".", ":!go.mod", ":!go.sum", ":!vendor")
	if err != nil || status == "" {
		return err
	}
	return fmt.Errorf("these changes are not committed, and the update would mix with them:\n%sCommit them, and run the command again", status)
}

// regularFiles returns the files that Git can restore. Links, submodules and ignored files are not among them.
func (r repository) regularFiles(ctx context.Context) (map[string]bool, error) {
	entries, err := r.run(ctx, nil, "ls-files", "--stage", "-z")
	files := map[string]bool{}
	for entry := range strings.SplitSeq(entries, "\x00") {
		mode, name, _ := strings.Cut(entry, "\t")
		files[name] = strings.HasPrefix(mode, "100")
	}
	return files, err
}

// commitsOf returns the commits that have changed a file, the latest first.
func (r repository) commitsOf(ctx context.Context, name string) ([]string, error) {
	commits, err := r.run(ctx, nil, "rev-list", "HEAD", "--", name)
	return strings.Fields(commits), err
}

// filesWithMarkers returns the files that have a conflict of an update.
func (r repository) filesWithMarkers(ctx context.Context) ([]string, error) {
	pattern := "^(<<<<<<< " + merge.OwnLabel + "|>>>>>>> " + merge.NextLabel + ")"
	names, err := r.run(ctx, nil, "grep", "--files-with-matches", "--no-color", "-z", "-E", "-e", pattern, "--", ".", ":!vendor")
	if exitCode(err) == 1 {
		return nil, nil
	}
	return strings.Split(strings.TrimSuffix(names, "\x00"), "\x00"), err
}

// stage puts the update into the index as "git merge" would. So a commit or an undo cannot separate the record from the files, Git refuses
// to commit a conflict, and editors offer their tools for merges.
func (r repository) stage(ctx context.Context, files []file, conflicts []change) error {
	paths := slices.Clone(moduleFiles)
	for _, f := range files {
		paths = append(paths, f.name)
	}
	if err := r.add(ctx, paths); err != nil {
		return err
	}
	if _, err := r.run(ctx, nil, "add", "--force", filepath.Dir(starter.RecordFile)); err != nil { // a pattern such as ".*" may ignore it
		return err
	}
	for _, c := range conflicts {
		if err := r.markUnmerged(ctx, c); err != nil {
			return err
		}
	}
	return r.checkNotIgnored(ctx, paths[len(moduleFiles):])
}

// checkNotIgnored returns an error that names those of some files which Git ignores, because a clone would lack them.
func (r repository) checkNotIgnored(ctx context.Context, paths []string) error {
	names, err := r.run(ctx, nil, append([]string{"ls-files", "--others", "--ignored", "--exclude-standard", "--", starter.RecordFile}, paths...)...)
	if err != nil || names == "" {
		return err
	}
	ignored := strings.Join(strings.Fields(names), " ")
	return fmt.Errorf("a rule of Git ignores some of them, so no commit would have these. To find the rule, and to add them, run:\n\n"+
		"\tgit check-ignore --verbose %s\n\tgit add --force %[1]s", ignored)
}

// markUnmerged replaces a file's entry in the index by its three versions.
func (r repository) markUnmerged(ctx context.Context, c change) error {
	entry, err := r.run(ctx, nil, "ls-files", "--stage", "--full-name", "-z", "--", c.name)
	if err != nil {
		return err
	}
	mode, rest, _ := strings.Cut(entry, " ")
	_, path, _ := strings.Cut(rest, "\t") // with the zero byte at its end
	entries := []byte("0 " + rest)        // the mode 0 removes an entry
	for i, content := range [][]byte{c.old, c.own, c.next} {
		if content == nil {
			continue
		}
		id, err := r.run(ctx, starter.WithLineEndsOf(c.own, starter.WithUnixLines(content)), "hash-object", "-w", "--stdin", "--path", c.name)
		if err != nil {
			return err
		}
		entries = fmt.Appendf(entries, "%s %s %d\t%s", mode, strings.TrimSpace(id), i+1, path)
	}
	_, err = r.run(ctx, entries, "update-index", "-z", "--index-info")
	return err
}

// add stages the changes of files and folders. Unlike "git add", it accepts those that are missing or ignored.
func (r repository) add(ctx context.Context, paths []string) error {
	names, err := r.run(ctx, nil, append([]string{"ls-files", "--modified", "--others", "--exclude-standard", "-z", "--"}, paths...)...)
	if err != nil {
		return err
	}
	_, err = r.run(ctx, []byte(names), "update-index", "--add", "--remove", "-z", "--stdin")
	return err
}

// run returns the output of a command, also if it fails.
func (r repository) run(ctx context.Context, input []byte, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, "git", args...)
	cmd.Dir, cmd.Stdin, cmd.Stderr = r.folder, bytes.NewReader(input), &stderr
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("git %s: %w: %s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return string(out), err
}

// exitCode returns the code with which a command has failed, or -1.
func exitCode(err error) int {
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return exit.ExitCode()
	}
	return -1
}
