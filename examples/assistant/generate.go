package main

import (
	"context"
	"errors"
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

// codeShorten is the code of a Model's rejections that a shorter prompt may avoid.
const codeShorten = "shorten"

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
	write := func(token string) error {
		token = strings.ReplaceAll(token, "\x00", "")                                 // databases cannot store this character
		kept := strings.ToValidUTF8(token[:min(len(token), maxAnswerBytes-size)], "") // a token can be a whole answer
		size += len(kept)
		if err := Wrote.Report(ctx, kept); err != nil {
			return err
		}
		if len(kept) < len(token) {
			return actors.Reject("too_long", fmt.Sprintf("It is longer than %d KiB.", maxAnswerBytes>>10))
		}
		return nil
	}
	// The size of the model's context is not known, so the prompt shrinks until the model begins to answer.
	for prompt := promptOf(chat); ; prompt = newerHalf(prompt) {
		err := a.model.Answer(ctx, prompt, write)
		rejected, ok := errors.AsType[*actors.Rejected](err)
		if !ok || rejected.Code != codeShorten || size > 0 || len(prompt) == 1 {
			return actors.None{}, err
		}
	}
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

// newerHalf returns the last question, and the newer half of the earlier questions with their answers.
func newerHalf(prompt []Message) []Message {
	earlier := len(prompt) / 2
	dropped := earlier - earlier/2
	return prompt[2*dropped:]
}
