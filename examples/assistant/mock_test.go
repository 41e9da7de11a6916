package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

const testKey = "sk-test-0123456789"

// mockAPI is a local server with the chat API. It holds each request until the test answers it.
type mockAPI struct {
	t     *testing.T
	url   string
	calls chan *mockCall
}

// mockCall is a request that waits for its answer.
type mockCall struct {
	apiRequest
	t        *testing.T
	w        http.ResponseWriter
	canceled <-chan struct{}
	ended    chan struct{}
}

func newMockAPI(t *testing.T) *mockAPI {
	m := &mockAPI{t: t, calls: make(chan *mockCall, 100)}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		call := &mockCall{t: t, w: w, canceled: r.Context().Done(), ended: make(chan struct{})}
		err := json.NewDecoder(r.Body).Decode(&call.apiRequest)
		if err != nil || r.URL.Path != "/v1/chat/completions" || r.Header.Get("Authorization") != "Bearer "+testKey || !call.Stream {
			t.Errorf("wrong request to %s: %+v, %v", r.URL.Path, call.apiRequest, err)
		}
		m.calls <- call
		select {
		case <-call.ended:
		case <-t.Context().Done():
		}
	}))
	t.Cleanup(server.Close)
	m.url = server.URL + "/v1"
	return m
}

func (m *mockAPI) model() Model { return openAI{url: m.url, model: "mock", key: testKey} }

// next waits for a request.
func (m *mockAPI) next() *mockCall {
	m.t.Helper()
	select {
	case call := <-m.calls:
		return call
	case <-time.After(time.Minute):
		m.t.Fatal("the model was not asked")
		return nil
	}
}

// raw sends a part of the body.
func (c *mockCall) raw(text string) *mockCall {
	_, _ = fmt.Fprint(c.w, text) // the application may have left
	_ = http.NewResponseController(c.w).Flush()
	return c
}

func (c *mockCall) write(tokens ...string) *mockCall {
	for _, token := range tokens {
		content, _ := json.Marshal(token) // a string always has an encoding
		c.raw(`data: {"choices":[{"index":0,"delta":{"content":` + string(content) + `},"finish_reason":null}]}` + "\n\n")
	}
	return c
}

// end ends the response without the end marker.
func (c *mockCall) end() { close(c.ended) }

func (c *mockCall) complete() {
	c.raw(`data: {"choices":[{"index":0,"delta":{},"finish_reason":"stop"}]}` + "\n\ndata: [DONE]\n\n").end()
}

// refuse answers with an error that quotes the key, as real servers do in part.
func (c *mockCall) refuse(status int) {
	c.refuseWith(status, `{"error":{"message":"Refused: `+testKey+`"}}`)
}

func (c *mockCall) refuseWith(status int, body string) {
	c.w.Header().Set("Retry-After", "1")
	c.w.WriteHeader(status)
	c.raw(body).end()
}

func (c *mockCall) waitCanceled() {
	c.t.Helper()
	select {
	case <-c.canceled:
	case <-time.After(time.Minute):
		c.t.Fatal("the request to the model is still open")
	}
}
