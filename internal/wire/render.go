package wire

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Renderer turns targets into HTML for pushes. Package views implements it, and the hub calls it concurrently.
type Renderer interface {
	// Describe returns what a target of an actor type depends on, or false if this build does not have the component.
	Describe(typ string, t Target) (Component, bool)
	// Render renders a target from a snapshot. Only PerViewer components see values of ctx. If the state is newer than the code,
	// the error wraps *actors.StateTooNew.
	Render(ctx context.Context, r RenderRequest) (Fragment, error)
	// Fingerprint returns the Token.Fingerprint that this build gives targets that Describe knows.
	Fingerprint(typ string, targets []Target) string
	// WithLanguage returns the context in which the Group function of a component can read the language of a page.
	WithLanguage(ctx context.Context, language string) context.Context
}

// Audience is the set of viewers who may receive the same HTML of a component.
type Audience int

// The audiences.
const (
	AllViewers Audience = iota // all viewers who may see the component
	ByGroup                    // viewers with an equal group key
	PerViewer                  // one viewer
)

// Component describes a component to the hub.
type Component struct {
	Operation string // the Query policy is asked about this name before a viewer gets the component
	Audience  Audience
	Observes  []string                         // names of observables; if empty, the component depends on every commit
	Group     func(ctx context.Context) string // for ByGroup: returns the group key of the viewer in ctx
	List      bool                             // whether its fragments have a List
}

// RenderRequest asks for the HTML of one target.
type RenderRequest struct {
	Actor    actors.Address
	Target   Target
	Snapshot actors.Snapshot
	Language string // of the pages that get the HTML
	Group    string // for ByGroup
	Viewer   string // for PerViewer: Sealer.Viewer, for the tokens of objects inside the component

	// Issued is the time of those tokens, or zero for now. Renders with an equal time give an unchanged object the same token.
	Issued time.Time
}

// Fragment is the HTML of one target: one root element that carries the target's name, or an empty template element.
type Fragment struct {
	HTML   string   // "" for a list: List.HTML builds it
	Nested []Target // the components and values inside the HTML, at any depth; it is rendered again when their observables change
	List   *List    // set for a list

	// Operations names what stands inside HTML that viewers share. A viewer gets the HTML only if the Query policy allows the
	// component's own operation and all of these. Other viewers get Empty. It is nil for PerViewer components: for them the
	// renderer asks the policy, and leaves out what it refuses.
	Operations []string

	// Refused names what the Query policy refused while a PerViewer component was rendered. Nested also lists the targets that are
	// empty for this reason.
	Refused []string
}

// Empty returns the HTML of a target that shows nothing now, or that the viewer may not see.
func Empty(target string) string { return `<template data-ls="` + target + `"></template>` }
