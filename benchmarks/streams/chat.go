package main

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type chat struct {
	Messages []message `json:"messages"`
}

type message struct {
	Number int    `json:"number"`
	Author string `json:"author"`
	Text   string `json:"text"`
}

type prompt struct {
	Number int `json:"number"` // of the message that gets the answer
}

var (
	chats    = actors.Define("chat", func() chat { return chat{} })
	fill     = actors.Command(chats, "fill", (*chat).fill)
	ask      = actors.BareCommand(chats, "ask", (*chat).ask)
	generate = actors.Effect[prompt, actors.None](chats, "generate")
	wrote    = actors.Reports(generate, "wrote", (*chat).wrote)
	messages = actors.Observable(chats, "messages", func(c chat) []message { return c.Messages })
	history  = views.List("history", messages, func(m message) string { return strconv.Itoa(m.Number) }, messageList, messageItem)
)

func (c *chat) add(author, text string) {
	c.Messages = append(c.Messages, message{len(c.Messages), author, text})
}

// fill adds n short messages.
func (c *chat) fill(_ *actors.Turn[chat], n int) error {
	for range n {
		c.add("Ada", "Does this sound right to you?")
	}
	return nil
}

func (c *chat) ask(t *actors.Turn[chat]) error {
	generate.Emit(t, prompt{len(c.Messages)})
	c.add("Model", "")
	return nil
}

func (c *chat) wrote(_ *actors.Turn[chat], p actors.Reported[prompt, string]) error {
	answer := &c.Messages[p.Args.Number]
	if p.First {
		answer.Text = ""
	}
	answer.Text += strings.Join(p.Items, "")
	return nil
}

const tokenBytes = 6

// token returns the token at a position of an answer.
func token(i int) string { return fmt.Sprintf("%0*d ", tokenBytes-1, i) }

// model stands in for a language model. It writes at a steady rate, and notes when it has reported each token.
type model struct {
	mu       sync.Mutex
	reported map[string][]time.Time // by chat
}

func (m *model) write(ctx context.Context, call actors.EffectCall[prompt]) (actors.None, error) {
	start, interval := time.Now(), time.Duration(float64(time.Second) / *rate)
	for i := range *tokenCount {
		time.Sleep(time.Until(start.Add(time.Duration(i) * interval)))
		m.mu.Lock()
		m.reported[call.ActorID] = append(m.reported[call.ActorID], time.Now())
		m.mu.Unlock()
		if err := wrote.Report(ctx, token(i)); err != nil {
			return actors.None{}, err
		}
	}
	return actors.None{}, nil
}

// timesOf returns when the tokens of a chat's answer were reported.
func (m *model) timesOf(id string) []time.Time {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.reported[id]
}

// site is the running application.
type site struct {
	rt      *runtime.Runtime
	model   *model
	address string
	stop    func()
}

// startSite serves each chat at /chats/ID. The runtime has its default settings, but for enough workers and time for all answers.
func startSite(ctx context.Context) (*site, error) {
	db, err := postgres.Open(ctx, databaseURL())
	if err != nil {
		return nil, err
	}
	s := &site{model: &model{reported: map[string][]time.Time{}}}
	s.rt, err = runtime.Open(ctx, db, runtime.Config{
		Types: []actors.AnyType{chats}, Effects: []actors.Executor{generate.By(s.model.write)}, Policy: actors.InsecureAllowAll(),
		EffectWorkers: *answerCount, EffectTimeout: answerTime() + patience,
	})
	if err != nil {
		return nil, err
	}
	live, err := web.New(s.rt, web.Config{Keys: [][]byte{[]byte("the key of a benchmark, no secret")}})
	if err != nil {
		return nil, err
	}
	mux := http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("GET /chats/{id}", live.Page(func(r *http.Request) (templ.Component, error) {
		return chatPage(views.Object(chats.Ref(r.PathValue("id"))), history), nil
	}))
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() { _ = live.ServeListener(ctx, listener, mux) }) // the viewers report a server that has failed
	s.address = listener.Addr().String()
	s.stop = func() {
		cancel()
		running.Wait()
		_ = db.Close() // the database is dropped next
	}
	return s, nil
}
