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
	"github.com/lockstep-go/lockstep/internal/releasetest"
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
	version   string
	commit    string // "" for this checkout
	resources int
	file      string
}

var kinds = map[string]scenario{
	"0.6":   {version: "0.6", commit: releasetest.Release06, file: "invoices.go"},
	"today": {version: "today", file: "features/invoices/invoices.go"},
	"site":  {version: "today", file: "internal/site/session.go"},
}

func parseScenarios(list string) ([]scenario, error) {
	var scenarios []scenario
	for name := range strings.SplitSeq(list, ",") {
		kind, number, _ := strings.Cut(name, "/")
		s, isKnown := kinds[kind]
		resources, err := strconv.Atoi(number)
		if !isKnown || err != nil || resources < 2 || resources > len(nouns) {
			return nil, fmt.Errorf("-cases has %q, and takes 0.6/n, today/n and site/n with n from 2 to %d", name, len(nouns))
		}
		s.name, s.resources = name, resources
		scenarios = append(scenarios, s)
	}
	return scenarios, nil
}

// measure returns the processor time and the elapsed time of each edit. The application is in a folder in apps, and ends unchanged.
func (s scenario) measure(ctx context.Context, apps, scratch string) (processor, elapsed []time.Duration, err error) {
	folder := filepath.Join(apps, fmt.Sprintf("%s-%d", s.version, s.resources))
	if err := s.generate(ctx, folder); err != nil {
		return nil, nil, err
	}
	file := filepath.Join(folder, s.file)
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, nil, err
	}
	original, _, _ := strings.Cut(string(content), editStart) // a killed run leaves its edit
	defer func() { err = errors.Join(err, os.WriteFile(file, []byte(original), 0o600)) }()

	d, err := startDev(ctx, folder, filepath.Join(scratch, rand.Text()+".db"))
	if err != nil {
		return nil, nil, err
	}
	defer d.stop()
	for range *edits {
		before, err := d.processorTime()
		if err != nil {
			return nil, nil, err
		}
		word, saved := rand.Text(), time.Now()
		if err := os.WriteFile(file, fmt.Appendf(nil, "%s%s%q) }\n", original, editStart, word), 0o600); err != nil {
			return nil, nil, err
		}
		if err := d.awaitProgram(ctx, word); err != nil {
			return nil, nil, err
		}
		elapsed = append(elapsed, time.Since(saved))
		after, err := d.processorTime()
		if err != nil {
			return nil, nil, err
		}
		processor = append(processor, after-before)
	}
	return processor, elapsed, nil
}

// generate creates the application, unless its folder exists. It leaves no incomplete one, which the next run would measure.
func (s scenario) generate(ctx context.Context, folder string) (err error) {
	if _, err := os.Stat(folder); err == nil {
		return nil
	}
	recipe := starter.Recipe{Name: "edits"}
	if s.commit != "" {
		if recipe.Checkout, err = releasetest.Folder(s.commit); err != nil {
			return err
		}
	}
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
