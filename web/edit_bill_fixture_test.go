package web_test

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

type bill struct {
	Note  string        `json:"note"`
	Lines []billLine    `json:"lines"`
	Scan  actors.File   `json:"scan"`
	Scans []actors.File `json:"scans"`
}

type billLine struct {
	ID      int         `json:"id"`
	Item    string      `json:"item"`
	Qty     int         `json:"qty"`
	Wrapped bool        `json:"wrapped"`
	State   string      `json:"state"`
	Receipt actors.File `json:"receipt"`
	Total   int         `json:"total" form:"server"`
}

func (l billLine) String() string {
	text := fmt.Sprintf("%s:%d", l.Item, l.Qty)
	if l.Wrapped {
		text += "+wrapped"
	}
	for _, more := range []string{l.State, l.Receipt.Name} {
		if more != "" {
			text += "+" + more
		}
	}
	return text
}

var editBill = views.DefineForm[actors.Edit[bill]]("edit_bill")

// billSite has one bill. Its handler gives ids to new lines.
type billSite struct {
	*editSite
	bill   bill
	tidy   func(*bill) // runs after Apply
	lastID int
}

func newBillSite(t *testing.T, cells func(*editTemplate, views.Row, billLine), lines ...billLine) *billSite {
	s := &billSite{editSite: newEditSite(t, patron{}, nil), bill: bill{Lines: lines}, tidy: func(*bill) {}, lastID: 100}
	s.get = func(*http.Request) (templ.Component, error) {
		return formAround(editBill.Form(s.action), patron{}, func(w *editTemplate, _ patron) {
			w.field(`<input @>`, "note", s.bill.Note)
			for row, line := range views.Rows(w.ctx, "lines", s.bill.Lines) {
				cells(w, row, line)
			}
			w.with(`<button @>Add</button>`, views.AddRow("lines"))
			w.field(`<input type="file" @>`, "scan", s.bill.Scan)
			w.field(`<input type="file" multiple @>`, "scans", s.bill.Scans)
		}), nil
	}
	s.start(web.Config{})
	return s
}

func (s *billSite) start(cfg web.Config) {
	if cfg.Files == nil {
		cfg.Files = files.Dir(s.t.TempDir())
	}
	s.restart(cfg)
	s.post = web.Handle(s.live, editBill, func(_ http.ResponseWriter, _ *http.Request, e actors.Edit[bill]) (actors.None, error) {
		return actors.None{}, s.apply(e)
	}, web.Answer{Stay: true, Again: s.get})
}

func (s *billSite) apply(e actors.Edit[bill]) error {
	if err := e.Apply(&s.bill); err != nil {
		return err
	}
	for i, line := range s.bill.Lines {
		s.lastID++
		s.bill.Lines[i].ID = cmp.Or(line.ID, s.lastID)
	}
	s.tidy(&s.bill)
	return nil
}

var editMessages = regexp.MustCompile(`(?s)data-ls-conflict=.*?</span>|[^<>]*(cannot be changed|out of date)[^<>]*`)

// try sends the form, shows the answer, and returns its status and its messages.
func (tab *editTab) try() (int, string) {
	return tab.take(tab.send(tab.address, "application/x-www-form-urlencoded", tab.values.Encode()))
}

func (tab *editTab) take(w *httptest.ResponseRecorder) (int, string) {
	if strings.Contains(w.Body.String(), "<form") {
		tab.show(w.Body.String())
	}
	return w.Code, strings.Join(editMessages.FindAllString(w.Body.String(), -1), " | ")
}

// attach is try with files, whose names are their content.
func (tab *editTab) attach(field string, names ...string) (int, string) {
	var body bytes.Buffer
	parts := multipart.NewWriter(&body)
	for name, values := range tab.values {
		for _, value := range values {
			if name != field {
				mustWork(tab.t, parts.WriteField(name, value))
			}
		}
	}
	for _, name := range names {
		file, err := parts.CreateFormFile(field, name)
		mustWork(tab.t, err)
		_, err = io.WriteString(file, name)
		mustWork(tab.t, err)
	}
	mustWork(tab.t, parts.Close())
	return tab.take(tab.send(tab.address, parts.FormDataContentType(), body.String()))
}

func (s *billSite) wantLines(want string) {
	s.t.Helper()
	if got := fmt.Sprint(s.bill.Lines); got != want {
		s.t.Errorf("stored: %s, want %s", got, want)
	}
}

func (s *billSite) wantSaved(tab *editTab, want string) {
	s.t.Helper()
	if status, messages := tab.try(); status != 303 {
		s.t.Errorf("status %d: %s", status, messages)
	}
	s.wantLines(want)
}

func itemAndQty(w *editTemplate, row views.Row, l billLine) {
	w.field(`<input type="hidden" @>`, row.Name("id"), l.ID)
	w.field(`<input @>`, row.Name("item"), l.Item)
	w.field(`<input @>`, row.Name("qty"), l.Qty)
	w.with(`<button @>Remove</button>`, row.Remove())
}

func onlyQty(w *editTemplate, row views.Row, l billLine) {
	w.field(`<input type="hidden" @>`, row.Name("id"), l.ID)
	w.WriteString(l.Item)
	w.field(`<input @>`, row.Name("qty"), l.Qty)
	w.with(`<button @>Remove</button>`, row.Remove())
}

func bolt() billLine  { return billLine{ID: 1, Item: "Bolt", Qty: 1} }
func nut() billLine   { return billLine{ID: 2, Item: "Nut", Qty: 1} }
func screw() billLine { return billLine{ID: 3, Item: "Screw", Qty: 1} }

// Validate refuses only an item that is named "Banned".
func (b bill) Validate(p *actors.Problems) {
	for i, line := range b.Lines {
		p.Check(fmt.Sprintf("lines.%d.item", i), line.Item != "Banned", "banned", fmt.Sprintf("Line %d is banned.", i))
	}
}
