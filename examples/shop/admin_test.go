package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/runtime"
)

// admin runs an operator's command on the shop's database.
func (k *killable) admin(args ...string) (code int, stdout, stderr string) {
	k.t.Helper()
	var out, problems bytes.Buffer
	cmd := processtest.Command(append([]string{"-db", "sqlite:" + k.DB, "admin"}, args...)...)
	cmd.Stdout, cmd.Stderr = &out, &problems
	if err := cmd.Run(); err != nil {
		if _, exited := errors.AsType[*exec.ExitError](err); !exited {
			k.t.Fatal(err)
		}
	}
	return cmd.ProcessState.ExitCode(), out.String(), problems.String()
}

// says fails the test unless the command returns the exit code and prints all texts.
func (k *killable) says(code int, args []string, texts ...string) {
	k.t.Helper()
	got, out, problems := k.admin(args...)
	if got != code {
		k.t.Errorf("admin %q: exit code %d, want %d\n%s%s", args, got, code, out, problems)
	}
	for _, want := range texts {
		if !strings.Contains(out+problems, want) {
			k.t.Errorf("admin %q does not print %q:\n%s%s", args, want, out, problems)
		}
	}
}

// status returns what "admin status" reports.
func (k *killable) status() runtime.Status {
	k.t.Helper()
	code, out, problems := k.admin("status", "--json")
	var s runtime.Status
	if err := json.Unmarshal([]byte(out), &s); code != 0 || err != nil {
		k.t.Fatalf("status: exit code %d, %v\n%s%s", code, err, out, problems)
	}
	return s
}

func TestAdminCommandsWorkWithAndWithoutARunningShop(t *testing.T) {
	t.Parallel()
	k := startKillable(t)
	ada := k.guest(t)
	ada.get("/product/morning-mug").wants(200, "36 left")
	k.says(0, []string{"doctor"}, "pass  durability", "pass  workers        1 alive", "pass  builds", "pass  backlog")
	k.says(0, []string{"processes"}, "running, this one")
	if s := k.status(); s.Processes.Running != 2 || s.Processes.Stopped != 2 || s.Counts.DeadLettersOpen != 0 {
		t.Errorf("status = %+v, want the shop and this command running, and two commands stopped", s)
	}
	k.says(0, []string{"dead-letters"}, "no dead letters")
	k.says(1, []string{"retry", "00000000-0000-7000-8000-00000000000f"}, "gone")
	k.says(0, []string{"prune"}, "0 messages", "would be deleted")
	k.says(2, []string{"pause", "mug/morning-mug"}, `unknown actor type "mug"`)
	k.says(1, []string{"pause", "stock/chipped-mug"}, "there is no stock/chipped-mug")
	k.says(1, []string{"tell", "stock/morning-mug", "restock", `{"qty": 5}`}, actors.ErrUnauthorized.Error())

	// A paused stock does not answer carts until it is resumed.
	k.says(0, []string{"pause", "stock/morning-mug"}, "paused stock/morning-mug")
	ada.add("morning-mug", "2")
	for end := time.Now().Add(waitLimit); k.status().Counts.Paused != 1; time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("no message waits for the paused stock: %+v", k.status().Counts)
		}
	}
	ada.get("/product/morning-mug").wants(200, "36 left")
	k.says(0, []string{"resume", "stock/morning-mug"}, "resumed stock/morning-mug")
	ada.until("/product/morning-mug", "34 left")
	if c := k.status().Counts; c.Paused != 0 {
		t.Errorf("after the resume: %+v", c)
	}

	k.Kill()
	k.says(0, []string{"doctor"}, "pass  database")
	k.says(0, []string{"status"}, "sqlite, its clock says")

	k.says(0, []string{"triggers", "--drop"}, "dropped triggers on")
	k.says(0, []string{"doctor"}, "these tables have no triggers")
}

func TestAdminDoesNotCreateADatabase(t *testing.T) {
	nowhere := filepath.Join(t.TempDir(), "nowhere.db")
	for db, says := range map[string]string{
		"sqlite:" + nowhere: "does not exist", "sqlite::memory:": "in memory", "mysql:shop": "write it like", "sqlite:": "write it like",
	} {
		_, err := runAdmin(t.Context(), config{db: db, admin: []string{"status"}}, io.Discard, io.Discard, slog.New(slog.DiscardHandler))
		if err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%s: %v, want %q", db, err, says)
		}
	}
	if _, err := os.Stat(nowhere); err == nil {
		t.Error("it created a database")
	}
}

func TestOnlyStaffAndTheAdminCommandMayAdministerActors(t *testing.T) {
	ask := func(ctx context.Context) error {
		return policy.Administer(ctx, actors.AdminRequest{Action: "show", Resource: "runtime"})
	}
	former := withVisitor(t.Context(), Visitor{Cart: "boss", StaffUntil: time.Now().Add(-time.Second)})
	for who, ctx := range map[string]context.Context{
		"no visitor": t.Context(), "former staff": former, "a shopper": shopper(t, "eve"),
	} {
		if ask(ctx) == nil {
			t.Errorf("%s may administer actors", who)
		}
	}
	if err := ask(asOperator(t.Context())); err != nil {
		t.Errorf("the admin command: %v", err)
	}
}

func TestArgumentsAfterAdminAreAnOperatorsCommand(t *testing.T) {
	cfg, err := parseConfig([]string{"-db", "sqlite:x.db", "admin", "status", "--json"}, func(string) string { return "" }, io.Discard)
	if err != nil || strings.Join(cfg.admin, " ") != "status --json" || cfg.db != "sqlite:x.db" {
		t.Errorf("%+v, %v", cfg, err)
	}
	if cfg, err := parseConfig([]string{"admin"}, func(string) string { return "" }, io.Discard); err != nil || cfg.admin == nil {
		t.Errorf("shop admin without a command would start the shop: %+v, %v", cfg, err)
	}
}
