// Package contact is an application in which several people edit one record.
package contact

import (
	"strings"

	"github.com/lockstep-go/lockstep/actors"
)

// Contact is the state of an actor, and the record that its forms edit.
type Contact struct {
	Name   string  `json:"name"`
	Email  string  `json:"email"`
	Code   string  `json:"code"` // its field shows it in upper case
	Plan   string  `json:"plan"`
	Active bool    `json:"active"`
	Color  string  `json:"color"` // its field is a hidden input
	Phones []Phone `json:"phones"`
}

// Phone is a row of the form.
type Phone struct {
	ID     int    `json:"id"`
	Number string `json:"number"`
}

// Validate checks the name.
func (c Contact) Validate(p *actors.Problems) {
	p.Check("name", strings.TrimSpace(c.Name) != "", "no_name", "Enter a name.")
}

// The actor, a message that merges and one that overwrites, and its observable.
var (
	Contacts = actors.Define("contact", func() Contact {
		return Contact{Name: "Ada", Email: "ada@example.com", Code: "a1", Plan: "free", Color: "red", Phones: []Phone{{1, "111"}, {2, "222"}}}
	})
	Edit    = actors.Message[actors.Edit[Contact], actors.None](Contacts, "edit")
	Replace = actors.Message[Contact, actors.None](Contacts, "replace")
	Whole   = actors.Observable(Contacts, "whole", func(c Contact) Contact { return c })
)

func init() {
	Edit.Handle(func(c *Contact, _ *actors.Turn[Contact], edit actors.Edit[Contact]) (actors.None, error) {
		err := edit.Apply(c)
		c.Name = strings.TrimSpace(c.Name)
		return actors.None{}, err
	})
	Replace.Handle(func(c *Contact, _ *actors.Turn[Contact], in Contact) (actors.None, error) {
		*c = in
		return actors.None{}, nil
	})
}
