package delta

import (
	"encoding/json"
	"unicode/utf16"
)

// Lists keeps the last change of each list and the HTML of its changed items, as a browser does for one connection.
type Lists map[string]*list

type list struct {
	instance, version string
	items             map[string]string // by name
}

// listChange is an "l" frame.
type listChange struct {
	Type     string       `json:"t"`
	Instance string       `json:"i"`
	Revision string       `json:"r"`
	Base     string       `json:"b"`
	Version  string       `json:"v"`
	Target   string       `json:"k"`
	Gone     []string     `json:"x"`
	Changes  []itemChange `json:"d"`
}

type itemChange struct {
	Item   string  `json:"k"`
	After  *string `json:"a,omitempty"`
	HTML   *string `json:"h,omitempty"`
	Pieces []any   `json:"p,omitempty"` // the checksum and the pieces, in place of HTML
}

// Expand returns the "l" frame that the short form of a change stands for, and any other frame as it is. Pass it all frames of a
// connection in their order. The only error is ErrMismatch.
func (ls Lists) Expand(frame []byte) ([]byte, error) {
	var c listChange
	if !IsFrame(frame) {
		if json.Unmarshal(frame, &c) == nil && c.Type == "l" {
			ls[c.Target] = &list{instance: c.Instance, items: map[string]string{}}
			return frame, ls[c.Target].apply(&c)
		}
		return frame, nil
	}
	var fields []json.RawMessage
	if json.Unmarshal(frame, &fields) != nil || len(fields) < 3 || json.Unmarshal(fields[2], &c.Version) != nil {
		return frame, nil // the difference of a target has a number there
	}
	if json.Unmarshal(fields[0], &c.Target) != nil || json.Unmarshal(fields[1], &c.Revision) != nil || ls[c.Target] == nil {
		return nil, ErrMismatch
	}
	for _, field := range fields[3:] {
		var gone string
		var change itemChange
		switch {
		case json.Unmarshal(field, &gone) == nil:
			c.Gone = append(c.Gone, gone)
		case json.Unmarshal(field, &change) == nil:
			c.Changes = append(c.Changes, change)
		default:
			return nil, ErrMismatch
		}
	}
	l := ls[c.Target]
	c.Type, c.Instance, c.Base = "l", l.instance, l.version
	if err := l.apply(&c); err != nil {
		return nil, err
	}
	return json.Marshal(c) // of strings, so it cannot fail
}

// apply replaces the differences in a change by HTML, and keeps the HTML of its items.
func (l *list) apply(c *listChange) error {
	l.version = c.Version
	for _, name := range c.Gone {
		delete(l.items, name)
	}
	for i := range c.Changes {
		change := &c.Changes[i]
		if len(change.Pieces) > 0 {
			html, ok := join(utf16.Encode([]rune(l.items[change.Item])), change.Pieces[1:])
			if !ok || change.Pieces[0] != float64(Checksum(html)) {
				return ErrMismatch
			}
			change.HTML, change.Pieces = &html, nil
		}
		if change.HTML != nil {
			l.items[change.Item] = *change.HTML
		}
	}
	return nil
}
