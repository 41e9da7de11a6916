package recipes

import (
	"errors"
	"reflect"
	"strings"

	"github.com/go-playground/validator/v10"

	"github.com/lockstep-go/lockstep/actors"
)

// Thread is the state of an actor: the comments on one recipe.
type Thread struct {
	Comments []Comment `json:"comments"`
}

// Comment is the input of a message.
type Comment struct {
	Text  string `json:"text" validate:"required,max=500"`
	Email string `json:"email" validate:"omitempty,email"`
}

// The actor, its message and its observable.
var (
	Threads    = actors.Define("thread", func() Thread { return Thread{} })
	AddComment = actors.Command(Threads, "add_comment", (*Thread).AddComment)
	Comments   = actors.Observable(Threads, "comments", func(t Thread) []Comment { return t.Comments })
)

// AddComment stores a comment.
func (t *Thread) AddComment(_ *actors.Turn[Thread], in Comment) error {
	t.Comments = append(t.Comments, in)
	return nil
}

var rules = validator.New()

func init() {
	rules.RegisterTagNameFunc(func(f reflect.StructField) string { return strings.Split(f.Tag.Get("json"), ",")[0] })
}

var messages = map[string]string{"required": "Enter a text.", "max": "This text is too long.", "email": "Enter an address like ada@example.com."}

// Validate applies the rules in the struct's tags.
func (in Comment) Validate(p *actors.Problems) {
	wrong, _ := errors.AsType[validator.ValidationErrors](rules.Struct(in))
	for _, e := range wrong {
		p.Add(e.Field(), e.Tag(), messages[e.Tag()])
	}
}
