package main

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// Gateway imitates a payment service that a real shop would call over the internet. It has its own HTTP server on a loopback
// port and knows nothing about actors. The back office can make it slow or let it fail.
//
//	POST /charges  Idempotency-Key: …  {"order", "amount", "card"}  →  200 receipt | 402 {"message"}
//	POST /voids    {"charge"}                                         →  204
//	PUT  /mode     {"mode"}                                           →  204
type Gateway struct {
	ledger *Ledger
	secret string        // shared with the shop
	slow   time.Duration // delay of the answers in PaymentsSlow
	log    *slog.Logger
	server *http.Server
	url    string

	mode      atomic.Pointer[PaymentMode]
	noticeURL atomic.Pointer[string] // the shop's address for notices
	notices   sync.WaitGroup         // notices that are being sent
	ctx       context.Context        // ends when the gateway is closed
	stop      context.CancelFunc
}

// PaymentMode is how the payment service behaves.
type PaymentMode string

const (
	PaymentsNormal PaymentMode = "normal"
	PaymentsSlow   PaymentMode = "slow"  // charges immediately and answers late
	PaymentsFail   PaymentMode = "fail"  // answers 503 and charges nothing
	PaymentsTwice  PaymentMode = "twice" // answers, and also sends the shop two notices
	PaymentsLost   PaymentMode = "lost"  // charges, and closes the connection without an answer the first time
)

// slowAnswer is the delay in PaymentsSlow. A test that must act during that delay raises it.
var slowAnswer = 3 * time.Second

// paymentModes lists the modes with their descriptions in the back office.
var paymentModes = []struct {
	Mode PaymentMode
	Text string
}{
	{PaymentsNormal, "Normal"},
	{PaymentsSlow, "Slow: answers after a few seconds"},
	{PaymentsFail, "Failing: answers with an error and charges nothing"},
	{PaymentsTwice, "Repeating: reports each payment three times"},
	{PaymentsLost, "Losing answers: charges, but the first answer is lost"},
}

// Valid reports whether the mode exists.
func (m PaymentMode) Valid() bool {
	for _, known := range paymentModes {
		if known.Mode == m {
			return true
		}
	}
	return false
}

// openGateway starts a payment service on a free loopback port.
func openGateway(ledger *Ledger, mode PaymentMode, log *slog.Logger) (*Gateway, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("open payment service: %w", err)
	}
	g := &Gateway{ledger: ledger, secret: rand.Text(), slow: slowAnswer, log: log, url: "http://" + listener.Addr().String()}
	g.ctx, g.stop = context.WithCancel(context.Background())
	g.SetMode(mode)
	mux := http.NewServeMux()
	mux.HandleFunc("POST /charges", g.charge)
	mux.HandleFunc("POST /voids", g.void)
	mux.HandleFunc("PUT /mode", g.setMode)
	g.server = &http.Server{Handler: g.authorize(mux), ReadHeaderTimeout: 5 * time.Second, BaseContext: func(net.Listener) context.Context { return g.ctx }}
	go func() { _ = g.server.Serve(listener) }() // returns after Close
	return g, nil
}

// SetMode changes how the service behaves.
func (g *Gateway) SetMode(mode PaymentMode) { g.mode.Store(&mode) }

// NotifyAt sets the address to which the service sends notices.
func (g *Gateway) NotifyAt(url string) { g.noticeURL.Store(&url) }

// Close stops the service and waits for its notices.
func (g *Gateway) Close() error {
	g.stop()
	err := g.server.Close()
	g.notices.Wait()
	return err
}

// authorize refuses requests without the secret, because other programs on this machine can reach the port too.
func (g *Gateway) authorize(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !hmac.Equal([]byte(r.Header.Get("Authorization")), []byte("Bearer "+g.secret)) {
			http.Error(w, "the secret is wrong", http.StatusUnauthorized)
			return
		}
		r.Body = http.MaxBytesReader(w, r.Body, 64<<10)
		next.ServeHTTP(w, r)
	})
}

func (g *Gateway) charge(w http.ResponseWriter, r *http.Request) {
	var in ChargeCard
	key := r.Header.Get("Idempotency-Key")
	if err := json.NewDecoder(r.Body).Decode(&in); err != nil || key == "" || in.Amount.Minor <= 0 {
		http.Error(w, "a charge needs an idempotency key, an order, an amount and a card", http.StatusBadRequest)
		return
	}
	mode := *g.mode.Load()
	if mode == PaymentsFail {
		http.Error(w, "the service is not available", http.StatusServiceUnavailable)
		return
	}
	entry, exists, err := g.ledger.Once(key, func() Entry {
		e := Entry{Order: in.Order, Amount: in.Amount, Outcome: charged, Receipt: "rcpt_" + rand.Text()[:12], At: time.Now().UTC()}
		if in.Card == declinedCard {
			e.Outcome, e.Receipt = declined, ""
		}
		return e
	})
	if err != nil {
		http.Error(w, "the ledger cannot be written", http.StatusInternalServerError)
		return
	}
	switch mode {
	case PaymentsSlow:
		select {
		case <-time.After(g.slow):
		case <-r.Context().Done():
		}
	case PaymentsLost:
		if !exists {
			panic(http.ErrAbortHandler)
		}
	case PaymentsTwice:
		if entry.Outcome == charged {
			g.notices.Go(func() { g.sendNotice(entry) })
			g.notices.Go(func() { g.sendNotice(entry) })
		}
	}
	g.answer(w, entry)
}

func (g *Gateway) answer(w http.ResponseWriter, e Entry) {
	w.Header().Set("Content-Type", "application/json")
	switch e.Outcome {
	case charged:
		_ = json.NewEncoder(w).Encode(Receipt{ID: e.Receipt, Amount: e.Amount, At: e.At})
	case declined:
		w.WriteHeader(http.StatusPaymentRequired)
		_ = json.NewEncoder(w).Encode(map[string]string{"message": "Your bank declined the card. You were not charged."})
	default:
		http.Error(w, "this charge was canceled", http.StatusConflict)
	}
}

// noticeFailed is logged if the shop does not accept a notice.
const noticeFailed = "payment service: the shop did not accept a notice"

// Notice is a message about a charge that the service sends to the shop on its own.
type Notice struct {
	Order   string  `json:"order"`
	Receipt Receipt `json:"receipt"`
}

func (g *Gateway) sendNotice(e Entry) {
	url := g.noticeURL.Load()
	if url == nil {
		return
	}
	body, err := json.Marshal(Notice{Order: e.Order, Receipt: Receipt{ID: e.Receipt, Amount: e.Amount, At: e.At}})
	if err != nil {
		return
	}
	ctx, cancel := context.WithTimeout(g.ctx, 10*time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, *url, bytes.NewReader(body))
	if err == nil {
		req.Header.Set("Content-Type", "application/json")
		req.Header.Set("X-Signature", g.Sign(body))
		var resp *http.Response
		if resp, err = http.DefaultClient.Do(req); err == nil {
			_, _ = io.Copy(io.Discard, io.LimitReader(resp.Body, 1<<16))
			if err = resp.Body.Close(); resp.StatusCode >= 300 {
				err = errors.New(resp.Status)
			}
		}
	}
	if err != nil && g.ctx.Err() == nil {
		g.log.Warn(noticeFailed, "error", err)
	}
}

// Sign returns the signature which proves that a notice comes from the service.
func (g *Gateway) Sign(body []byte) string {
	mac := hmac.New(sha256.New, []byte(g.secret))
	mac.Write(body)
	return hex.EncodeToString(mac.Sum(nil))
}

func (g *Gateway) void(w http.ResponseWriter, r *http.Request) {
	var in VoidCharge
	if err := json.NewDecoder(r.Body).Decode(&in); err != nil || in.Charge == "" {
		http.Error(w, "the charge is missing", http.StatusBadRequest)
		return
	}
	if err := g.ledger.Void(in.Charge); err != nil {
		http.Error(w, "the ledger cannot be written", http.StatusInternalServerError)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

func (g *Gateway) setMode(w http.ResponseWriter, r *http.Request) {
	var in PaymentChoice
	if err := json.NewDecoder(r.Body).Decode(&in); err != nil || !in.Mode.Valid() {
		http.Error(w, "unknown mode", http.StatusBadRequest)
		return
	}
	g.SetMode(in.Mode)
	w.WriteHeader(http.StatusNoContent)
}

// parsePaymentMode parses the name of a mode.
func parsePaymentMode(s string) (PaymentMode, error) {
	mode := PaymentMode(strings.ToLower(s))
	if !mode.Valid() {
		return "", fmt.Errorf("payments: unknown mode %q", s)
	}
	return mode, nil
}
