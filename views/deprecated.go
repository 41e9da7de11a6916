package views

import "github.com/lockstep-go/lockstep/internal/wire"

// PageTooLarge is the error of a page that shows more than the limits allow.
//
// Deprecated: Use [wire.PageTooLarge].
type PageTooLarge = wire.PageTooLarge

// Audience is the set of viewers who may receive the same HTML of a component.
//
// Deprecated: Use [wire.Audience].
type Audience = wire.Audience

// Shared is the audience of all viewers who may see a component.
//
// Deprecated: Use [wire.AllViewers].
const Shared = wire.AllViewers

// ByGroup is the audience of viewers with an equal group key.
//
// Deprecated: Use [wire.ByGroup].
const ByGroup = wire.ByGroup

// PerViewer is the audience of one viewer.
//
// Deprecated: Use [wire.PerViewer].
const PerViewer = wire.PerViewer

// Description describes a component to the hub.
//
// Deprecated: Use [wire.Component].
type Description = wire.Component

// Request asks for the HTML of one target.
//
// Deprecated: Use [wire.RenderRequest].
type Request = wire.RenderRequest

// Fragment is the HTML of one target.
//
// Deprecated: Use [wire.Fragment].
type Fragment = wire.Fragment
