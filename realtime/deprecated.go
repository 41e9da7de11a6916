package realtime

import (
	"encoding/json"
	"errors"
	"mime"
	"net/http"

	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime/internal/outbox"
)

// Renderer turns targets into HTML for pushes.
//
// Deprecated: Use [wire.Renderer].
type Renderer = wire.Renderer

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

// Component describes a component to the hub.
//
// Deprecated: Use [wire.Component].
type Component = wire.Component

// RenderRequest asks for the HTML of one target.
//
// Deprecated: Use [wire.RenderRequest].
type RenderRequest = wire.RenderRequest

// Fragment is the HTML of one target.
//
// Deprecated: Use [wire.Fragment].
type Fragment = wire.Fragment

// StreamHandler serves pages whose WebSocket does not get through. They send long polls, so mount it at BASE/poll.
//
// Deprecated: Use [Hub.PollHandler], which is the same handler.
func (h *Hub) StreamHandler() http.Handler { return h.PollHandler() }

// Refresh returns one new token with the targets of valid tokens of one actor, if the policies let the sender of r follow that
// actor. Otherwise it returns the reason.
//
// Deprecated: The hub renews the token of a page when the page subscribes.
func (h *Hub) Refresh(r *http.Request, tokens []string) (string, wire.Reason) {
	merged, reason := h.mergeTokens(tokens, h.newPage(r).viewer)
	if reason != "" {
		return "", reason
	}
	select {
	case h.answers <- struct{}{}:
		defer func() { <-h.answers }()
	case <-r.Context().Done():
		return "", wire.Later
	}
	if _, err := h.access.follow(h.cfg.ViewerContext(r), merged.Actor); err != nil {
		return "", refusalFor(err)
	}
	text, err := h.cfg.Sealer.Seal(merged)
	if err != nil {
		return "", wire.Limit
	}
	return text, ""
}

// mergeTokens returns a token with the targets of all tokens, which must be of one actor and language, and made for the viewer.
func (h *Hub) mergeTokens(tokens []string, viewer string) (merged wire.Token, reason wire.Reason) {
	if len(tokens) == 0 {
		return merged, wire.BadRequest
	}
	seen := map[string]bool{}
	for i, text := range tokens {
		t, err := h.cfg.Sealer.Open(text)
		switch {
		case errors.Is(err, wire.ErrStaleToken), err == nil && (t.Viewer != viewer || t.MayNest):
			return merged, wire.Stale
		case err != nil, i > 0 && (t.Actor != merged.Actor || t.Language != merged.Language):
			return merged, wire.BadToken
		case i == 0:
			merged = wire.Token{Actor: t.Actor, Viewer: viewer, Language: t.Language, Page: t.Page, Route: t.Route}
		}
		merged.MustExist = merged.MustExist || t.MustExist
		for _, target := range t.Targets {
			name := target.Name(t.Actor)
			if seen[name] {
				continue
			}
			if seen[name] = true; len(seen) > wire.MaxTargets {
				return merged, wire.Limit
			}
			if _, known := h.cfg.Renderer.Describe(t.Actor.Type, target); !known {
				return merged, wire.Unknown
			}
			merged.Targets = append(merged.Targets, target)
		}
		if t.Fingerprint != h.fingerprint(t) {
			return merged, wire.Stale
		}
	}
	merged.Fingerprint = h.fingerprint(merged)
	return merged, ""
}

// maxRefreshBytes limits the body of a request to RefreshHandler.
const maxRefreshBytes = 2 << 20

// RefreshHandler serves Refresh to the application's own pages. It answers a POST of {"tokens":[…]} with {"token":…}, or with
// status 403 and {"reason":…}.
//
// Deprecated: The browser client does not call it, so the route can be removed.
func (h *Hub) RefreshHandler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "private, no-store")
		if r.Method != http.MethodPost {
			w.Header().Set("Allow", http.MethodPost)
			http.Error(w, "tokens are refreshed with POST", http.StatusMethodNotAllowed)
			return
		}
		if !h.allowOrigin(w, r) {
			return
		}
		var body struct {
			Tokens []string `json:"tokens"`
		}
		token, reason := "", wire.BadRequest
		kind, _, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
		if err == nil && kind == "application/json" && json.NewDecoder(http.MaxBytesReader(w, r.Body, maxRefreshBytes)).Decode(&body) == nil {
			token, reason = h.Refresh(r, body.Tokens)
		}
		w.Header().Set("Content-Type", "application/json")
		answer := map[string]string{"token": token}
		if reason != "" {
			answer = map[string]string{"reason": string(reason)}
			w.WriteHeader(http.StatusForbidden)
		}
		_ = json.NewEncoder(w).Encode(answer) // fails only if the client has left
	})
}

// closeIfOutdated closes the connection of a page that release 4177aaa has rendered, and reports whether it did. Such a page
// subscribes with Command.Token, and no key of today opens that token. The close code makes its client reload the page.
func (p *page) closeIfOutdated(cmd wire.Command) bool {
	token := cmd.Token //nolint:staticcheck // the deprecated field identifies the client
	if token == "" {
		return false
	}
	if _, err := p.hub.cfg.Sealer.Open(token); !errors.Is(err, wire.ErrStaleToken) {
		return false
	}
	p.out.End(outbox.Ending{Code: wire.CloseVersion, Reason: wire.Subprotocol, Cause: ClosedVersion})
	return true
}
