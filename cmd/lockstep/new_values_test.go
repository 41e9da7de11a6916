//go:build unix

package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"unicode"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const itemsResource = "--shared items name:string 'stock:int?' 'weight:float?' 'price:money?' 'due:date?' " +
	"'seen:datetime?' 'mail:email?' 'site:url?' 'notes:text?' status:enum:draft,active"

// switchToGerman has the steps of the guide to languages.
const switchToGerman = `sed -i.old 's/= "en-US"/= "de-DE"/; s/= "USD"/= "EUR"/' internal/ui/locale.go &&
	cp "$CHECKOUT/cmd/lockstep/_starter/german/translations.go" internal/value &&
	sed -i.old 's/Language: /Translate: Translate, &/' internal/value/locale.go &&
	sed -i.old 's/RenderError: /Translate: value.Translate, &/; s|\(".*/internal/\)ui"|&; \1value"|' internal/site/app.go`

func TestGeneratedFieldsTakeValuesAsPeopleTypeThem(t *testing.T) {
	t.Parallel()
	d := itemDialog{starterBrowser: openStarterBrowser(t)}
	s := builtApplication.copy(t)
	d.register(d.start(s).process)
	d.signInWithoutBrowser()
	d.enterAll()
	d.keepStoredValues()
	d.wantFormats("en-US 12,345 1,234.125 -$1,234.50 Mar 4, 2027 Mar 4, 2027, 9:05 PM", "1234.125 -1234.50",
		"4. Mai,12345,1234.125,-1234.50,2027-03-04,2027-03-04 21:05:00,'=1+1,,'WAHR,")

	s.run(switchToGerman + " && make build")
	d.german = germanMessages(t)
	d.start(s)
	d.signInWithoutBrowser()
	d.enterAll()
	d.keepStoredValues()
	d.wantFormats("de-DE 12.345 1.234,125 -1.234,50 € 04.03.2027 04.03.2027, 21:05", "1234,125 -1234,50",
		`'4. Mai;12345;"1234,125";"-1234,50";2027-03-04;2027-03-04 21:05:00;'=1+1;;'WAHR;`)
}

// itemDialog edits one row, in Chromium and without a browser. Each entry gets a new row, so that no draft of an earlier one returns.
type itemDialog struct {
	*starterBrowser
	server  server
	visitor *webtest.Visitor
	db      *sql.DB
	id      int
	german  map[string]string // nil while the application is English
}

func (d *itemDialog) start(s *shell) server {
	if d.db != nil {
		d.Goto("about:blank")
		must(d.t, d.server.process.end(syscall.SIGTERM))
	}
	d.server = s.serve()
	db, err := sql.Open("sqlite", s.sqliteAddress())
	must(d.t, err)
	d.t.Cleanup(func() { must(d.t, db.Close()) })
	d.site, d.db = d.server.Site, db
	return d.server
}

func (d *itemDialog) signInWithoutBrowser() {
	d.visitor = d.site.Visitor()
	d.visitor.Load("/sign-in").Form("main form").Fill("email", "ada@example.com").Fill("password", password).Submit()
}

func germanMessages(t *testing.T) map[string]string {
	all := maps.Clone(texts.German)
	for _, pair := range regexp.MustCompile(`"(.+)": +"(.+)",`).FindAllStringSubmatch(readFile(t, "_starter/german", "translations.go"), -1) {
		all[pair[1]] = pair[2]
	}
	return all
}

// entry is a line of testdata/typed.txt.
type entry struct {
	field, text, want string
	isKeys, isSample  bool
}

func (d *itemDialog) entries() (all []entry) {
	for line := range strings.Lines(readFile(d.t, "testdata", "typed.txt")) {
		if line == "\n" || line[0] == '#' {
			continue
		}
		line, err := strconv.Unquote(`"` + strings.TrimSpace(line) + `"`)
		must(d.t, err)
		cells := strings.Split(line, " | ")
		e := entry{want: cells[2]}
		e.field, e.isSample = strings.CutPrefix(cells[0], "*")
		e.text, e.isKeys = strings.CutPrefix(cells[1], "keys ")
		if d.german != nil {
			e.want = cells[len(cells)-1]
		}
		if e.want == "=" {
			e.want = e.text
		}
		all = append(all, e)
	}
	return all
}

func (d *itemDialog) enterAll() {
	for _, e := range d.entries() {
		if !e.isKeys {
			page := d.visitor.Load(d.newRow("name = 'Old'"))
			page.Form("dialog form").Fill(e.field, e.text).Press("Save")
			message := ""
			if len(page.Find("dialog form")) > 0 {
				message = page.Form("dialog form").Errors()[e.field]
			}
			d.judge("sent", e, message)
		}
		if !full && (!e.isSample || d.german != nil) {
			continue
		}
		isDate := e.field == "due" || e.field == "seen" // such an input takes only keys
		if e.isKeys || !isDate && !strings.ContainsFunc(e.text, hasNoKey) {
			d.judge("typed", e, d.enter(e, d.Keys))
		}
		if !isDate {
			d.judge("pasted", e, d.enter(e, d.paste))
		}
	}
}

// hasNoKey reports whether a character can only be pasted. Package chromedp takes combining accents for keys such as the arrows.
func hasNoKey(r rune) bool {
	return !unicode.IsPrint(r) || unicode.IsMark(r)
}

// judge compares the message, or the stored value if there is none.
func (d *itemDialog) judge(way string, e entry, message string) {
	stored := d.stored(e.field)
	isRight := message == "" && stored == e.want
	if part, isRefused := strings.CutPrefix(e.want, "!"); isRefused {
		isRight = d.says(message, part) && (stored == "NULL" || stored == "Old")
	}
	if !isRight {
		d.t.Errorf("%s %s %q (German: %t): stored %q with the message %q, want %q", way, e.field, e.text, d.german != nil, stored, message, e.want)
	}
}

// says reports whether a message is the English one with a part, or its translation.
func (d *itemDialog) says(message, part string) bool {
	for english, german := range d.german {
		german, _, _ = strings.Cut(strings.TrimPrefix(german, "„{label}“"), "{")
		if strings.Contains(english, part) && german != "" && strings.Contains(message, german) {
			return true
		}
	}
	return strings.Contains(message, part) && !strings.Contains(message, "„") // no English reason in a German sentence
}

// enter returns the message after a submit in Chromium, or "" if the row is saved.
func (d *itemDialog) enter(e entry, write func(string)) string {
	d.open(d.newRow("name = 'Old'"), e.field)
	write(e.text)
	return d.save()
}

func (d *itemDialog) open(path, field string) {
	d.AnswerDialogs(true)
	d.Goto(d.site.URL(path))
	d.waitForLivePage("Items")
	d.WaitFor(`document.querySelector("dialog:modal")`)
	d.Eval(`(field => { field.focus(); field.select() })(document.querySelector("dialog [name=`+field+`]"))`, nil)
}

func (d *itemDialog) save() string {
	d.Eval(`addEventListener("invalid", () => window.refusal = "browser", true); document.querySelector("dialog .primary").click()`, nil)
	const message = `(window.refusal ?? document.querySelector("dialog [data-ls-error]:not(:empty)")?.textContent ?? "")`
	d.WaitFor(`!document.querySelector("form[aria-busy=true]") && ` + message + ` || !document.querySelector("dialog[open]")`)
	return d.String(message)
}

// paste uses the browser's clipboard.
func (d *itemDialog) paste(text string) {
	quoted, err := json.Marshal(text)
	must(d.t, err)
	d.Eval(`document.oncopy = (event) => { event.clipboardData.setData("text/plain", `+string(quoted)+`); event.preventDefault() }; null`, nil)
	d.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: "keyDown", Commands: []string{"copy", "paste"}})
		return err
	}))
}

// keepStoredValues edits a row whose other values a form would refuse or clean.
func (d *itemDialog) keepStoredValues() {
	const others = `json_array(name, weight, price, due, seen, mail, site, notes, status)`
	for _, values := range []string{
		`name = '', status = '', due = '0027-03-04', seen = '0027-03-04 09:05:07.123456', price = 9223372036854775807, weight = 1.125`,
		`name = ' a' || char(10) || 'b', status = 'gone', due = 'soon', seen = 'at 9:00', mail = 'None', site = 'ftp://a', notes = char(10, 97, 13)`,
	} {
		d.open(d.newRow(values), "stock")
		before := d.stored(others)
		d.Keys("5")
		d.want("message", d.save(), "")
		d.want("row", d.stored("stock")+d.stored(others), "5"+before)
	}
	d.open(d.newRow("due = 'soon'"), "due")
	d.want("malformed date", d.String(`document.activeElement.value`), "soon")
	d.Keys("4.3.2027")
	d.want("corrected date", d.save()+d.stored("due"), "2027-03-04")
}

func (d *itemDialog) wantFormats(list, fields, line string) {
	d.open(d.newRow(`name = '4. Mai', stock = 12345, weight = 1234.125, price = -123450, due = '2027-03-04', seen = '2027-03-04 21:05:00',
		mail = '=1+1', notes = 'WAHR'`), "price")
	d.want("list", d.String(`[document.documentElement.lang, ...["Stock", "Weight", "Price", "Due", "Seen"].map(
		(label) => document.querySelector("[data-label=" + label + "]").textContent.trim())].join(" ")`), list)
	d.want("fields", d.String(`[...document.querySelectorAll("[name=weight], [name=price]")].map((field) => field.value).join(" ")`), fields)
	request, err := http.NewRequestWithContext(d.t.Context(), http.MethodGet, d.site.URL("/items.csv"), nil)
	must(d.t, err)
	response, err := d.visitor.Client().Do(request)
	must(d.t, err)
	file, err := io.ReadAll(response.Body)
	must(d.t, errors.Join(err, response.Body.Close()))
	if !strings.Contains(string(file), "\r\n"+line) {
		d.t.Errorf("the export is %q, want the line %q", file, line)
	}
}

// newRow replaces the row, and returns the path of its dialog.
func (d *itemDialog) newRow(assignments string) string {
	d.id++
	_, err := d.db.ExecContext(d.t.Context(), fmt.Sprintf(`BEGIN IMMEDIATE; DELETE FROM items;
		INSERT INTO items (id, created, name, status) VALUES ('%d', 1, 'Old', 'draft'); UPDATE items SET %s; COMMIT`, d.id, assignments))
	must(d.t, err)
	return fmt.Sprint("/items?edit=", d.id)
}

// stored returns an expression of the row as text, and NULL for an empty one.
func (d *itemDialog) stored(expression string) (text string) {
	must(d.t, d.db.QueryRowContext(d.t.Context(), `SELECT coalesce(nullif(CAST(`+expression+` AS text), ''), 'NULL') FROM items`).Scan(&text))
	return text
}

func (d *itemDialog) want(what, got, want string) {
	d.t.Helper()
	if got != want {
		d.t.Errorf("%s: got %q, want %q", what, got, want)
	}
}
