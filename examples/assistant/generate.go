package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
)

// Model answers questions.
type Model interface {
	// Name returns the author of the answers.
	Name() string
	// Answer calls write with each token of the answer to the last message, and stops at its first error. It returns nil only if the
	// answer is complete.
	Answer(ctx context.Context, prompt []Message, write func(token string) error) error
}

// generate is the executor of Generate. It runs in any process, and again after an error that is not a rejection.
func (a *app) generate(ctx context.Context, call actors.EffectCall[Answer]) (actors.None, error) {
	chat, err := Chats.Ref(call.ActorID).Snapshot(actors.AsServer(ctx), a.rt)
	if err != nil {
		return actors.None{}, err
	}
	if chat.unfinished(call.In.ID) == nil {
		return actors.None{}, nil // it was stopped a moment ago
	}
	size := 0
	err = a.model.Answer(ctx, promptOf(chat), func(token string) error {
		size += len(token)
		if size > maxAnswerBytes {
			return actors.Reject("too_long", fmt.Sprintf("It is longer than %d KiB.", maxAnswerBytes>>10))
		}
		return Wrote.Report(ctx, strings.ReplaceAll(token, "\x00", "")) // databases cannot store this character
	})
	return actors.None{}, err
}

// promptOf returns the newest messages up to the last question. It leaves out earlier questions that got no text, because some servers
// require that the roles alternate.
func promptOf(chat Chat) []Message {
	messages := newest(chat.Messages, maxPromptBytes)
	last := len(messages) - 2
	var prompt []Message
	for i := 0; i < last; i += 2 {
		if question, answer := messages[i], messages[i+1]; answer.Text != "" {
			prompt = append(prompt, question, answer)
		}
	}
	return append(prompt, messages[last])
}
