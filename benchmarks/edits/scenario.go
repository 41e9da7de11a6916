package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

// editStart begins the function that an edit appends to a file.
const editStart = "\nfunc init() { println("

// nouns names the resources. In each pair, the first is like the README's customers, and the second like its invoices.
var nouns = strings.Fields(`customer invoice  supplier purchase  client quote  vendor bill  carrier shipment  tenant lease  patient visit
	student enrollment  donor pledge  guest booking  driver trip  author book  dealer contract  partner payout  sponsor campaign
	farmer harvest  broker deal  artist concert  builder estimate  agent claim`)

// scenario is an application, and the file that is edited in it.
type scenario struct {
	name      string // as in the flag -cases
	resources int
	file      string
}

var kinds = map[string]scenario{
	"today": {file: "features/invoices/invoices.go"},
	"site":  {file: "internal/site/session.go"},
}

func parseScenarios(list string) ([]scenario, error) {
	var scenarios []scenario
	for name := range strings.SplitSeq(list, ",") {
		kind, number, _ := strings.Cut(name, "/")
		s, isKnown := kinds[kind]
		resources, err := strconv.Atoi(number)
		if !isKnown || err != nil || resources < 2 || resources > len(nouns) {
			return nil, fmt.Errorf("-cases has %q, and takes today/n and site/n with n from 2 to %d", name, len(nouns))
		}
		s.name, s.resources = name, resources
		scenarios = append(scenarios, s)
	}
	return scenarios, nil
}

// start returns when the scenario's application runs under "lockstep dev". The caller closes the result.
func (s scenario) start(ctx context.Context, apps, scratch string) (*editor, error) {
	folder := filepath.Join(apps, strings.ReplaceAll(s.name, "/", "-"))
	if err := s.generate(ctx, folder); err != nil {
		return nil, err
	}
	e := &editor{scenario: s, path: filepath.Join(folder, s.file)}
	content, err := os.ReadFile(e.path)
	if err != nil {
		return nil, err
	}
	e.original, _, _ = strings.Cut(string(content), editStart) // a killed run leaves its edit
	e.dev, err = startDev(ctx, folder, filepath.Join(scratch, rand.Text()+".db"))
	return e, err
}

// editor has a running application, and the times of its edits.
type editor struct {
	scenario
	dev            *dev
	path, original string // of the edited file

	processor, elapsed []time.Duration
}

// edit saves one edit, and waits for the new program.
func (e *editor) edit(ctx context.Context) error {
	before, err := e.dev.processorTime()
	if err != nil {
		return err
	}
	word, saved := rand.Text(), time.Now()
	if err := os.WriteFile(e.path, fmt.Appendf(nil, "%s%s%q) }\n", e.original, editStart, word), 0o600); err != nil {
		return err
	}
	if err := e.dev.awaitProgram(ctx, word); err != nil {
		return err
	}
	e.elapsed = append(e.elapsed, time.Since(saved))
	after, err := e.dev.processorTime()
	e.processor = append(e.processor, after-before)
	return err
}

func (e *editor) close() error {
	e.dev.stop()
	return os.WriteFile(e.path, []byte(e.original), 0o600)
}

// generate creates the application, unless its folder exists. It leaves no incomplete one, which the next run would measure.
func (s scenario) generate(ctx context.Context, folder string) error {
	if _, err := os.Stat(folder); err == nil {
		return nil
	}
	recipe := starter.Recipe{Name: "edits"}
	for i, noun := range nouns[:s.resources] {
		plural := noun + "s"
		if i%2 == 0 {
			recipe.Resources = append(recipe.Resources, "--team --page "+plural+" name:string email:email? notes:text?")
			continue
		}
		recipe.Resources = append(recipe.Resources, fmt.Sprintf("--team --page --under %s %s subject:string %[1]s:references "+
			"status:enum:draft,sent,paid due:date pdf:file:pdf? lines.item:string lines.quantity:int lines.price:money", nouns[i-1], plural))
	}
	if err := recipe.Generate(ctx, folder); err != nil {
		return errors.Join(err, os.RemoveAll(folder))
	}
	return nil
}
