// Package sender describes who has sent a message. That is stored in the message's metadata, beside its trace.
package sender

import "encoding/json"

// Sender is stored, so the names of its fields never change. The zero value stands for the server, and for a message of release 0.7.
type Sender struct {
	User   string `json:"user,omitempty"` // the visitor, if the actor belongs to a row
	IsTold bool   `json:"told,omitempty"` // the call was a Tell, which does not wait for the result
	Hops   int    `json:"hops,omitempty"` // functions of OnWrite that have led to the message, each through a handler
}

// In returns the sender in the metadata of a message, which may be nil.
func In(meta json.RawMessage) (s Sender) {
	if len(meta) > 0 {
		_ = json.Unmarshal(meta, &s) // AddTo has written it, or it has no sender
	}
	return s
}

// AddTo returns the metadata of a message with the sender. The argument is nil, or a JSON object without the keys of a sender.
func (s Sender) AddTo(meta json.RawMessage) json.RawMessage {
	if s == (Sender{}) {
		return meta
	}
	own, _ := json.Marshal(s) // strings and numbers can always be encoded
	if len(meta) <= len("{}") {
		return own
	}
	return append(append(own[:len(own)-1], ','), meta[1:]...)
}
