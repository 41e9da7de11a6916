package main

import (
	"encoding/json"
	"math"
	"net/http"
	"strings"
	"testing"

	"example.com/myapp/internal/sitetest"
	"example.com/myapp/internal/value"
)

// The values that people type are in cmd/lockstep/testdata/typed.txt.

func TestAnyStoredValueSurvivesJSON(t *testing.T) {
	type row struct {
		M value.Money
		D value.Date
		T value.DateTime
		E value.Email
		U value.URL
	}
	for document, stored := range map[string]row{
		`{"M":"0.00","D":"","T":"","E":"","U":""}`:                            {},
		`{"M":"-0.05","D":"0027-03-04","T":"0027-03-04T09:05","E":"","U":""}`: {M: -5, D: "0027-03-04", T: "0027-03-04 09:05:00"},
		`{"M":"1234.50","D":"","T":"2026-03-04T09:05:00.25","E":"","U":""}`:   {M: 123450, T: "2026-03-04 09:05:00.25"},

		`{"M":"-92233720368547758.08","D":"soon","T":"Tue 9:00","E":"None","U":"a.b"}`: {math.MinInt64, "soon", "Tue 9:00", "None", "a.b"},
	} {
		written, err := json.Marshal(stored)
		sitetest.Must(t, err)
		sitetest.Want(t, "JSON", string(written), document)
		var read row
		sitetest.Must(t, json.Unmarshal(written, &read))
		sitetest.Want(t, document, read, stored)
	}
}

func TestProgramCanSendNoValueThatAFormRefuses(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	for _, document := range []string{`{"f":"soon"}`, `{"f":"0027-03-04T09:05"}`, `{"d":"1,200"}`, `{"d":"1000000000000000"}`} {
		sitetest.Want(t, document, s.Post(ada, "/samples", document), http.StatusUnprocessableEntity)
	}
	sitetest.Want(t, "status", s.Post(ada, "/samples", `{"d":"$1,234.50","f":"2026-3-4 09:05"}`), http.StatusOK)
	sitetest.Want(t, "stored", s.Count(`samples WHERE d = 123450 AND f = '2026-03-04 09:05:00'`), 1)
}

func TestOnlyAnAddressBecomesALink(t *testing.T) {
	for stored, link := range map[interface{ Href() string }]string{
		value.URL("example.com/a"): "https://example.com/a", value.URL("javascript://example.com/%0Aalert(1)"): "", value.URL("a\nb"): "",
		value.Email("a?cc=b@example.com"): "mailto:a%3Fcc=b@example.com", value.Email("None"): "", value.Email(""): "",
		value.URL("example.com/" + strings.Repeat("ä", 1000)): "", value.Email(strings.Repeat("a", 250) + "@example.com"): "",
	} {
		sitetest.Want(t, value.Title(stored), stored.Href(), link)
	}
}

func BenchmarkFormat(b *testing.B) {
	cells := []any{int64(1234567), 1234.5, value.Money(123450), value.Date("2026-03-04"), value.DateTime("2026-03-04 09:05:00"), "Ada"}
	for b.Loop() {
		for _, cell := range cells {
			value.Format(cell)
		}
	}
}
