package reports

import (
	"crypto/rand"
	"testing"

	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/rates"
)

func TestLargeReportKeepsWhatMattersMost(t *testing.T) {
	var answer pagereport.Answer
	r := Report{Load: &Load{Pages: 5000}}
	for i := range int64(5000) {
		answer.Connections = append(answer.Connections, pagereport.Connection{ID: rand.Text()})
		r.Rates = append(r.Rates, rates.Series{Key: rates.Key{Name: rand.Text()}, Minutes: []int64{i}})
	}
	r.Answers = map[string][]pagereport.Answer{"q": {answer}}
	data := r.encode()
	if len(data) > 64<<10 {
		t.Errorf("the report has %d bytes", len(data))
	}
	got := decode(data)
	if got.Load.Pages != 5000 || got.Rates[0].Count() != 4999 || got.Answers["q"][0].Connections[0] != answer.Connections[0] {
		t.Error("the report lacks the load, the busiest rate or the first connection")
	}
}
