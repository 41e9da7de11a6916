package actors

import "context"

// CommandType is a message with an input and without a result.
type CommandType[S, In any] struct {
	*MessageType[S, In, None]
}

// Command adds a message whose handler returns only an error:
//
//	var Say = actors.Command(Rooms, "say", (*Room).Say)
//
// The handler runs as [MessageType.Handle] describes. Use [Message] if it has a result, or if it names its own message, for example to schedule
// it again: the compiler reports that as an initialization cycle. Both store the same, so one can replace the other in a later deploy.
//
//go:noinline
func Command[S, In any](t *Type[S], name string, handler func(*S, *Turn[S], In) error) *CommandType[S, In] {
	m := Message[In, None](t, name)
	if handler == nil {
		m.Handle(nil) // reports the mistake
	} else {
		m.Handle(func(s *S, t *Turn[S], in In) (None, error) { return None{}, handler(s, t, in) })
	}
	return &CommandType[S, In]{m}
}

// Ask is MessageType.Ask.
func (m *CommandType[S, In]) Ask(ctx context.Context, c Client, ref Ref[S], in In, opts ...CallOption) error {
	_, err := m.MessageType.Ask(ctx, c, ref, in, opts...)
	return err
}

// BareCommand is [Command] for a handler without input. Use [Bare] if the handler names its own message.
func BareCommand[S any](t *Type[S], name string, handler func(*S, *Turn[S]) error) *BareType[S] {
	m := Bare(t, name)
	m.Handle(handler)
	return m
}
