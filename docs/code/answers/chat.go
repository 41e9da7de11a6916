// Package answers has the code of the recipe for an answer that is shown while it is written: an effect that reports its progress.
package answers

import (
	"context"
	"iter"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// Chat has the answer to its last question.
type Chat struct {
	Questions int    `json:"questions"`
	Answering int    `json:"answering"` // the number of the question that is being answered, or 0
	Answer    string `json:"answer"`
}

// Prompt is a question with its number in the chat.
type Prompt struct {
	Number int    `json:"number"`
	Text   string `json:"text"`
}

// Model writes answers.
type Model interface {
	Stream(ctx context.Context, question string) iter.Seq2[string, error]
}

// The actor and its messages.
var (
	Chats = actors.Define("chat", func() Chat { return Chat{} })
	Ask   = actors.Command(Chats, "ask", (*Chat).Ask)
	Stop  = actors.BareCommand(Chats, "stop", (*Chat).Stop)
)

// The effect and its reports.
var (
	Generate = actors.Effect[Prompt, actors.None](Chats, "generate")
	Wrote    = actors.Reports(Generate, "wrote", (*Chat).Wrote)
)

func generateWith(model Model) actors.Executor {
	return Generate.By(func(ctx context.Context, call actors.EffectCall[Prompt]) (actors.None, error) {
		for token, err := range model.Stream(ctx, call.In.Text) {
			if err != nil {
				return actors.None{}, err
			}
			if err := Wrote.Report(ctx, token); err != nil {
				return actors.None{}, err
			}
		}
		return actors.None{}, nil
	})
}

// Wrote adds the tokens since its last turn to the answer.
func (c *Chat) Wrote(_ *actors.Turn[Chat], r actors.Reported[Prompt, string]) error {
	if r.Args.Number != c.Answering {
		return actors.Reject("stopped", "")
	}
	if r.First {
		c.Answer = ""
	}
	c.Answer += strings.Join(r.Items, "")
	return nil
}

// Ask begins an answer, and stops the one before.
func (c *Chat) Ask(t *actors.Turn[Chat], text string) error {
	c.Questions++
	c.Answering, c.Answer = c.Questions, ""
	Generate.Emit(t, Prompt{Number: c.Questions, Text: text})
	return nil
}

// Stop keeps the answer as it is.
func (c *Chat) Stop(*actors.Turn[Chat]) error {
	c.Answering = 0
	return nil
}

// Answered lets the page show that the answer is complete.
func (c *Chat) Answered(_ *actors.Turn[Chat], done actors.Done[Prompt, actors.None]) error {
	if done.Args.Number == c.Answering {
		c.Answering = 0
	}
	return nil
}

// GaveUp is Answered for an answer that has failed.
func (c *Chat) GaveUp(_ *actors.Turn[Chat], failed actors.Failed[Prompt]) error {
	if failed.Args.Number == c.Answering {
		c.Answering, c.Answer = 0, "The model did not answer."
	}
	return nil
}

// Models allows 200 answers at once in all processes together.
var Models = actors.Queue("models", actors.QueueConfig{Total: actors.Limit{Concurrency: 200}})

func init() {
	Generate.Done(actors.Command(Chats, "answered", (*Chat).Answered))
	Generate.Failed(actors.Command(Chats, "gave_up", (*Chat).GaveUp))
	Generate.UseQueue(Models)
	Generate.Timeout(10 * time.Minute)
	Generate.MaxAttempts(3)
}

// Config returns the runtime's configuration, without a policy.
func Config(model Model) runtime.Config {
	return runtime.Config{
		Types:        []actors.AnyType{Chats},
		Effects:      []actors.Executor{generateWith(model)},
		QueueWorkers: map[string]int{"models": 200},
	}
}
