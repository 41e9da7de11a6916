package invoicetest_test

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/web/webtest"
)

// imitatedEditor is a page of package webtest. It is much faster than a browser, and has no visits and no slow answers.
type imitatedEditor struct {
	site  *site
	page  *webtest.Page
	path  string
	file  string // the chosen one
	holds bool

	pushedFile string // that of the last update, which a browser shows also in a form with the user's rows
}

func (s *site) openInImitation(served *webtest.Site, user, path string) *imitatedEditor {
	visitor := served.Visitor()
	visitor.Load("/be/" + user)
	return &imitatedEditor{site: s, page: visitor.Get(path), path: path}
}

func (e *imitatedEditor) form() *webtest.Form { return e.page.Form("#edit") }

func (e *imitatedEditor) view() view {
	values := e.form().Values()
	v := view{Note: values.Get("note"), File: e.file, StoredFile: e.page.Text("#stored"), Conflicts: e.form().Conflicts(), Text: e.page.Text("body")}
	v.StoredFile = cmp.Or(e.pushedFile, v.StoredFile)
	for _, id := range e.page.Find(".line input[type=hidden]") {
		name := strings.TrimSuffix(id.Attr("name"), ".id")
		v.Rows = append(v.Rows, shownRow{name, values.Get(name + ".id"), values.Get(name + ".item"), values.Get(name + ".qty")})
	}
	return v
}

func (e *imitatedEditor) fill(name, text string) { e.form().Fill(name, text) }
func (e *imitatedEditor) press(value string)     { e.form().Press(value) }

func (e *imitatedEditor) attach(fileName string) {
	e.file = fileName
	e.form().Attach("scan", webtest.File{Name: fileName, Content: []byte(fileName)})
}

func (e *imitatedEditor) choose(field, choice string) {
	if choice == "mine" {
		e.form().KeepMine(field)
		return
	}
	if e.form().UseSaved(field); field == "scan" {
		e.file = ""
	}
}

func (e *imitatedEditor) save() bool {
	e.holdUpdates(false)
	isAccepted := e.form().Press("#save").Status == http.StatusOK
	if isAccepted {
		e.file = ""
	}
	return isAccepted
}

func (e *imitatedEditor) holdUpdates(holds bool) {
	if holds && !e.holds {
		e.page.Freeze()
	} else if !holds && e.holds {
		e.page.Thaw()
	}
	e.holds = holds
	e.catchUp()
}

func (e *imitatedEditor) catchUp() {
	if f := e.site.folder(); !e.holds && e.path != "/plain" {
		e.page.WaitText("#commits", fmt.Sprint(f.Commits))
		e.pushedFile = f.Invoice.Scan.Name
	}
	synctest.Wait()
}
