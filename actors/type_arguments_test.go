package actors_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
)

// sticker has a Validate with a pointer receiver, which also changes a valid value.
type sticker struct {
	Text string `json:"text"`
}

func (s *sticker) Validate(p *actors.Problems) {
	if s.Text == "" {
		p.Add("text", "required", "Enter a text.")
		return
	}
	s.Text = "changed by Validate"
}

// shout has JSON methods with a pointer receiver.
type shout string

func (s *shout) MarshalJSON() ([]byte, error) { return []byte(`"through a pointer"`), nil }

func (s *shout) UnmarshalJSON(text []byte) error {
	*s = shout(strings.ToUpper(strings.Trim(string(text), `"`)))
	return nil
}

func newBoxes() *actors.Type[box] { return actors.Define("box", func() box { return box{} }) }

// checkInput passes an input to each call that validates it. want is its stored JSON, or "" if it must be rejected.
func checkInput[In any](t *testing.T, in In, want string) {
	t.Helper()
	ctx, typ := t.Context(), newBoxes()
	ref := typ.Ref("a")
	message := actors.Message[In, any](typ, "message")
	query := actors.QueryWith(typ, "query", func(box, In) (any, error) { return nil, nil })
	job := actors.Job[In]("job")
	errorOf := func(_ any, err error) error { return err }
	for name, send := range map[string]func(actors.Client) error{
		"Ask":       func(c actors.Client) error { return errorOf(message.Ask(ctx, c, ref, in)) },
		"Tell":      func(c actors.Client) error { return errorOf(message.Tell(ctx, c, ref, in)) },
		"TellTx":    func(c actors.Client) error { return errorOf(message.TellTx(ctx, c, nil, ref, in)) },
		"query":     func(c actors.Client) error { return errorOf(query.Ask(ctx, c, ref, in)) },
		"Enqueue":   func(c actors.Client) error { return job.Enqueue(ctx, c, in) },
		"EnqueueTx": func(c actors.Client) error { return job.EnqueueTx(ctx, c, nil, in) },
		"TellMany": func(c actors.Client) error {
			told, err := message.TellMany(ctx, c, []actors.Delivery[box, In]{{To: ref, In: in}})
			return errors.Join(err, told[0].Err)
		},
		"EnqueueMany": func(c actors.Client) error { return job.EnqueueMany(ctx, c, []In{in}) },
	} {
		client := &recorder{answer: json.RawMessage(`null`)}
		err := send(client)
		if want == "" {
			if _, ok := errors.AsType[*actors.Rejected](err); !ok || len(client.calls) > 0 {
				t.Errorf("%s of %#v: %v after %d calls, want a rejection and none", name, in, err, len(client.calls))
			}
			continue
		}
		if err != nil || len(client.calls) != 1 {
			t.Errorf("%s of %#v: %v after %d calls, want one", name, in, err, len(client.calls))
			continue
		}
		call := client.calls[0]
		if name == "EnqueueMany" {
			if string(call.Arguments) != "["+want+"]" {
				t.Errorf("%s of %#v stores %s, want [%s]", name, in, call.Arguments, want)
			}
		} else if string(call.Arguments) != want || call.Input != any(in) {
			t.Errorf("%s of %#v stores %s and shows the policy %#v, want %s", name, in, call.Arguments, call.Input, want)
		}
	}
}

func TestTypeArgumentDecidesHowAnInputIsValidatedAndEncoded(t *testing.T) {
	checkInput(t, sticker{}, "")
	checkInput(t, sticker{"a"}, `{"text":"a"}`) // Validate gets a copy
	checkInput(t, &sticker{}, "")
	checkInput(t, &sticker{"a"}, `{"text":"changed by Validate"}`)
	checkInput[*sticker](t, nil, `null`)
	checkInput[any](t, nil, `null`)
	checkInput[any](t, &sticker{}, `{"text":""}`) // an interface is not validated
	checkInput(t, shout("a"), `"a"`)
	checkInput(t, new(shout("a")), `"through a pointer"`)
}

// checkDecoded requires that each function which decodes a T returns want for a document.
func checkDecoded[T any](t *testing.T, doc string, want T) {
	t.Helper()
	ctx, typ, client := t.Context(), newBoxes(), &recorder{answer: json.RawMessage(doc)}
	check := func(what string, got any, err error) {
		t.Helper()
		if err != nil || !reflect.DeepEqual(got, any(want)) {
			t.Errorf("%s for %s: %#v, %v; want %#v", what, doc, got, err, want)
		}
	}

	message := actors.Message[T, T](typ, "message")
	out, err := message.Ask(ctx, client, typ.Ref("a"), want)
	check("result of Ask", out, err)
	out, err = message.Wait(ctx, client, actors.MessageRef{})
	check("result of Wait", out, err)
	in, err := typ.Definition().Operation("message").Decode(json.RawMessage(doc))
	check("input of a message", in, err)

	echo := actors.Effect[T, T](typ, "echo").By(func(_ context.Context, call actors.EffectCall[T]) (T, error) { return call.In, nil })
	result, err := echo.Perform(ctx, actors.EffectAttempt{Arguments: json.RawMessage(doc)})
	check("input and result of an effect", result, err)
}

func TestInputsAndResultsCanBePointersAndInterfaces(t *testing.T) {
	checkDecoded(t, `{"to":"Ulm"}`, &parcel{"Ulm"})
	checkDecoded[*parcel](t, `null`, nil)
	checkDecoded[any](t, `"a"`, "a")
	checkDecoded[any](t, `null`, nil)
	checkDecoded[fmt.Stringer](t, `null`, nil)
	checkDecoded(t, `"a"`, shout("A"))
}

func TestOptionsOfAQueueGetANilInterface(t *testing.T) {
	notify := actors.Effect[any, actors.None](newBoxes(), "notify")
	notify.UseQueue(actors.Queue("notifications", actors.QueueConfig{}),
		actors.PartitionBy(func(in any) string { return fmt.Sprint(in) }), actors.WeightBy[any](nil))
	x, err := perform(t, nil, func(turn *actors.Turn[box]) error {
		notify.Emit(turn, nil)
		return nil
	})
	if err != nil || len(x.Effects) != 1 || x.Effects[0].Partition != "<nil>" || x.Effects[0].Weight != 1 {
		t.Errorf("staged %+v, %v; want the partition <nil> and the weight 1", x.Effects, err)
	}
}

func TestApplyStoresNothingThatValidateAssigns(t *testing.T) {
	record := sticker{"a"}
	if err := actors.NewEdit(record, sticker{"b"}).Apply(&record); err != nil || record.Text != "b" {
		t.Errorf("the record is %+v, %v; want the text b", record, err)
	}
}

func TestApplyNeedsAPointerToAStruct(t *testing.T) {
	for typ, err := range map[string]error{
		"*actors_test.sticker":  actors.Edit[sticker]{}.Apply(nil),
		"**actors_test.sticker": actors.Edit[*sticker]{}.Apply(new(&sticker{})),
		"*interface {}":         actors.Edit[any]{}.Merge(new(any(sticker{}))),
	} {
		if err == nil || !strings.Contains(err.Error(), "has a "+typ+" that is nil or points to none") {
			t.Errorf("a %s: %v, want an error that names the type", typ, err)
		}
	}
}

// These types keep no value of their input, so a conversion would fail only when the work is performed.
func TestHandlesCannotBeConvertedToAnotherInput(t *testing.T) {
	for from, to := range map[reflect.Type]reflect.Type{
		reflect.TypeFor[actors.JobType[int]]():              reflect.TypeFor[actors.JobType[string]](),
		reflect.TypeFor[actors.EffectType[box, int, int]](): reflect.TypeFor[actors.EffectType[box, string, int]](),
		reflect.TypeFor[actors.QueueOption[int]]():          reflect.TypeFor[actors.QueueOption[string]](),
	} {
		if from.ConvertibleTo(to) {
			t.Errorf("a %v can be converted to a %v", from, to)
		}
	}
}
