package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"
)

// Chat is the state of one conversation. Each question is followed by its answer, and only the last answer can be unfinished.
type Chat struct {
	Messages []Message `json:"messages"` // oldest first
}

// Message is a question or an answer.
type Message struct {
	ID     string    `json:"id"`
	Role   string    `json:"role"`   // "user" or "assistant", as in the model's API
	Author string    `json:"author"` // the name of the user or the model
	At     time.Time `json:"at"`
	Text   string    `json:"text"`
	Status Status    `json:"status,omitempty"`
	Note   string    `json:"note,omitempty"` // why an answer has ended early or begun again
}

// Status is how far an answer is. A question has none.
type Status string

const (
	Writing  Status = "writing"
	Complete Status = "complete"
	Stopped  Status = "stopped"
	Failed   Status = "failed"
)

const (
	maxQuestion    = 4000     // characters
	maxAnswerBytes = 16 << 10 // about 4,000 tokens
	maxPromptBytes = 32 << 10 // of the messages that the model gets
	maxWait        = 10 * time.Minute

	// The whole state is stored ten times a second while an answer is written, so it has to stay small.
	maxMessages  = 100
	maxChatBytes = 64 << 10
)

var (
	Chats = actors.Define("chat", func() Chat { return Chat{} })
	Ask   = actors.Message[Question, actors.None](Chats, "ask")
	Stop  = actors.Command(Chats, "stop", (*Chat).Stop)

	// Generate writes an answer. Each report has a copy of its input, so that is only an id, and the executor reads the chat.
	Generate = actors.Effect[Answer, actors.None](Chats, "generate")
	Wrote    = actors.Reports(Generate, "wrote", (*Chat).Wrote)
	// modelQueue limits the answers of all processes together. runtime.Config.QueueWorkers limits those of one.
	modelQueue = actors.Queue("model", actors.QueueConfig{Total: actors.Limit{Concurrency: 200}})

	Messages = actors.Observable(Chats, "messages", func(c Chat) []Message { return c.Messages })
	Latest   = actors.Observable(Chats, "latest", Chat.latest)
)

func init() {
	Ask.Handle((*Chat).Ask)
	Generate.Done(actors.Command(Chats, "generated", (*Chat).Generated))
	Generate.Failed(actors.Command(Chats, "not_generated", (*Chat).NotGenerated))
	Generate.UseQueue(modelQueue)
	Generate.Timeout(5 * time.Minute)
	Generate.MaxAttempts(3)
}

// chatRules let all users who are signed in read each chat, ask in their own name, and stop any answer.
var chatRules = []actors.Rule{
	Chats.Readers(func(ctx context.Context, _ string) error { return actors.AllowIf(userOf(ctx) != "") }),
	Ask.Senders(func(ctx context.Context, _ string, in Question) error {
		return actors.AllowIf(in.Author != "" && in.Author == userOf(ctx))
	}),
	Stop.Senders(func(ctx context.Context, _ string, in StopRequest) error {
		return actors.AllowIf(in.User != "" && in.User == userOf(ctx))
	}),
}

// Question is the input of Ask.
type Question struct {
	Author string `json:"author" form:"server"`
	Model  string `json:"model" form:"server"`
	Text   string `json:"text"`
}

// Validate runs before Ask. The form shows its problems at their fields.
func (in Question) Validate(p *actors.Problems) {
	n := utf8.RuneCountInString(strings.TrimSpace(in.Text))
	p.Check("text", n > 0 && n <= maxQuestion, "length", fmt.Sprintf("A question has 1 to %d characters. Yours has %d.", maxQuestion, n))
}

// Answer is the input of Generate.
type Answer struct {
	ID string `json:"id"`
}

// StopRequest is the input of Stop. It names the answer, so that a late request cannot stop the next one.
type StopRequest struct {
	User string `json:"user" form:"server"`
	ID   string `json:"id"`
}

// Ask adds a question and its empty answer, and forgets the oldest messages if there are too many.
func (c *Chat) Ask(t *actors.Turn[Chat], in Question) (actors.None, error) {
	if c.latest().Status == Writing {
		return actors.None{}, actors.Reject("busy", "An answer is being written. Wait for it, or stop it.")
	}
	question := Message{ID: t.MessageID(), Role: "user", Author: in.Author, At: t.Now(), Text: strings.TrimSpace(in.Text)}
	answer := Message{ID: question.ID + "-answer", Role: "assistant", Author: in.Model, At: t.Now(), Status: Writing}
	c.Messages = newest(append(c.Messages, question, answer), maxChatBytes)
	Generate.Emit(t, Answer{ID: answer.ID})
	return actors.None{}, nil
}

// Wrote adds the tokens since the last report. A rejection ends the executor's context, in whichever process it runs.
func (c *Chat) Wrote(t *actors.Turn[Chat], report actors.Reported[Answer, string]) error {
	answer := c.unfinished(report.Args.ID)
	if answer == nil {
		return actors.Reject("stopped", "")
	}
	if report.First && t.Now().Sub(answer.At) > maxWait {
		return actors.Reject("overloaded", "The model was not available for too long.")
	}
	if report.First && answer.Text != "" { // an earlier attempt has failed, or its process has ended
		answer.Text = ""
		answer.Note = "The answer was interrupted, and began again."
	}
	answer.Text += strings.Join(report.Items, "")
	return nil
}

// Stop ends an answer and keeps its text. Wrote then rejects the next report.
func (c *Chat) Stop(_ *actors.Turn[Chat], in StopRequest) error {
	c.finish(in.ID, Stopped, "Stopped by "+in.User+".")
	return nil
}

// Generated runs after the last report of a complete answer.
func (c *Chat) Generated(_ *actors.Turn[Chat], done actors.Done[Answer, actors.None]) error {
	c.finish(done.Args.ID, Complete, "")
	return nil
}

// NotGenerated runs after a rejection, which has a message for users, or after the last attempt.
func (c *Chat) NotGenerated(_ *actors.Turn[Chat], failed actors.Failed[Answer]) error {
	c.finish(failed.Args.ID, Failed, "The answer failed. "+cmp.Or(failed.Message, "The model's server did not complete it."))
	return nil
}

// finish ends an answer, unless it has ended already.
func (c *Chat) finish(id string, status Status, note string) {
	if answer := c.unfinished(id); answer != nil {
		answer.Status = status
		answer.Note = note
	}
}

// unfinished returns the answer with this id, or nil if it has ended.
func (c *Chat) unfinished(id string) *Message {
	if latest := c.latest(); latest.ID != id || latest.Status != Writing {
		return nil
	}
	return &c.Messages[len(c.Messages)-1]
}

// latest returns the last answer without its text, so that the result does not change with each token.
func (c Chat) latest() Message {
	if len(c.Messages) == 0 {
		return Message{}
	}
	answer := c.Messages[len(c.Messages)-1]
	answer.Text = ""
	return answer
}

// newest returns the last questions with their answers, up to maxMessages and maxBytes of text.
func newest(messages []Message, maxBytes int) []Message {
	size := 0
	for _, m := range messages {
		size += len(m.Text)
	}
	for size > maxBytes || len(messages) > maxMessages {
		size -= len(messages[0].Text) + len(messages[1].Text)
		messages = messages[2:]
	}
	return messages
}
