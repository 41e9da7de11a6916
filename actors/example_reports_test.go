package actors_test

import (
	"context"
	"fmt"
	"log"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// An executor reports words while it works. The actor has all of them when it gets the outcome.
func ExampleReports() {
	type Draft struct {
		Words []string `json:"words"`
	}
	drafts := actors.Define("draft", func() Draft { return Draft{} })
	dictate := actors.Effect[string, actors.None](drafts, "dictate")
	heard := actors.Reports(dictate, "heard", func(d *Draft, _ *actors.Turn[Draft], r actors.Reported[string, string]) error {
		if r.First {
			d.Words = nil // of an attempt that was interrupted
		}
		d.Words = append(d.Words, r.Items...)
		return nil
	})
	listen := dictate.By(func(ctx context.Context, call actors.EffectCall[string]) (actors.None, error) {
		for word := range strings.FieldsSeq(call.In) {
			if err := heard.Report(ctx, word); err != nil {
				return actors.None{}, err
			}
		}
		return actors.None{}, nil
	})
	begin := actors.Command(drafts, "begin", func(_ *Draft, t *actors.Turn[Draft], text string) error {
		dictate.Emit(t, text)
		return nil
	})

	ctx, stop := context.WithCancel(context.Background())
	dictate.Done(actors.Command(drafts, "done", func(d *Draft, _ *actors.Turn[Draft], _ actors.Done[string, actors.None]) error {
		fmt.Println(d.Words)
		stop()
		return nil
	}))

	db, err := sqlite.Open(ctx, ":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	rt, err := runtime.Open(ctx, db, runtime.Config{
		Types: []actors.AnyType{drafts}, Effects: []actors.Executor{listen}, Policy: actors.InsecureAllowAll(),
	})
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = rt.Close() }()
	if err := begin.Ask(ctx, rt, drafts.Ref("letter"), "Dear Ada, thank you"); err != nil {
		log.Fatal(err)
	}
	if err := rt.Run(ctx); err != nil {
		log.Fatal(err)
	}
	// Output: [Dear Ada, thank you]
}
