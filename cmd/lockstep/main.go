// Command lockstep creates an application, adds screens to it, runs it during development, and keeps it up to date.
//
//	lockstep new MODULE [FOLDER]   creates an application with accounts, a chat and notes
//	lockstep generate NAME FIELD…  adds a table with a live list and its forms, or an actor with its page
//	lockstep dev                   runs the application in this folder, and shows each saved change in open pages
//	lockstep update                merges the repairs of the installed Lockstep into the application in this folder
//
// It needs no installation. In a clone of the repository:
//
//	go run ./cmd/lockstep new example.com/myapp ../myapp && cd ../myapp && make dev
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/dev"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/generate"
)

const usage = `usage:
  lockstep new MODULE [FOLDER]   creates an application, for example: lockstep new example.com/myapp
  lockstep generate NAME FIELD…  adds a live screen, for example: lockstep generate products name:string price:money
  lockstep dev                   runs the application in this folder, and shows each saved change in open pages
  lockstep update                merges the repairs of the installed Lockstep into the application in this folder`

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "lockstep:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	if len(args) == 0 {
		return errors.New("name a command\n" + usage)
	}
	switch args[0] {
	case "new":
		return runNew(ctx, args[1:], stdout, stderr)
	case "generate":
		return generate.Run(".", starterFiles(), args[1:], stdout)
	case "dev":
		return dev.Run(ctx, args[1:], stdout, stderr)
	case "update":
		return runUpdate(ctx, args[1:], stdout)
	case "help", "-h", "-help", "--help":
		_, err := fmt.Fprintln(stdout, usage)
		return err
	}
	return fmt.Errorf("unknown command %q\n%s", args[0], usage)
}
