package main

import (
	"context"
	_ "embed"
	"strings"
	"time"
)

//go:embed standin.md
var standInText string

// standIn takes the place of a model if no server is named. It writes the same text for each question.
type standIn struct{}

func (standIn) Name() string { return "Stand-in" }

func (standIn) Answer(ctx context.Context, _ []Message, write func(string) error) error {
	for word := range strings.SplitAfterSeq(standInText, " ") {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(80 * time.Millisecond):
		}
		if err := write(word); err != nil {
			return err
		}
	}
	return nil
}
