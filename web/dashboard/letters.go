package dashboard

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
)

// shownCauses is how many causes stand above the list of dead letters. The filter finds the others.
const shownCauses = 12

var lettersSyntax = filterSyntax{"type", "message", "error", "since"}

func init() {
	addPage(page[listParams, lettersData]{
		name: "letters", path: "/dead-letters", params: lettersSyntax.listParams, access: needs[listParams]("list", "dead_letter"),
		read: readLetters, show: lettersPage, errorRights: []Access{inspectLetters},
	})
	addPage(page[string, runtime.DeadLetter]{
		name: "letter", path: "/dead-letters/messages/{id}", params: idParam, access: needs[string]("list", "dead_letter"),
		inspect: needsForID("inspect", "dead_letter"), read: readLetter, show: letterPage,
	})
	addAction(action[letterChoice]{
		path: "/dead-letters/messages/{id}/retry", label: "Retry", params: parseLetterChoice, back: letterChoice.back, run: retryLetters,
		access: func(c letterChoice) Access {
			return Access{Action: "retry", Resource: "dead_letter", ResourceID: c.ids[0]}
		},
	})
	addAction(action[letterChoice]{
		path: "/dead-letters/retry-selected", label: "Retry the selected messages", params: parseLetterChoice, back: letterChoice.back, run: retryLetters,
		access: needs[letterChoice]("retry", "dead_letter"),
	})
}

// listParams are the parameters of a list with a filter.
type listParams struct {
	Q     string `json:"q,omitempty"`
	After string `json:"after,omitempty"`
}

func (s filterSyntax) listParams(r *http.Request) (listParams, error) {
	p := listParams{r.FormValue("q"), r.FormValue("after")}
	_, err := s.parse(p.Q)
	return p, err
}

// cutPage takes rows that were read with a limit of pageRows + 1. It returns one page, and the cursor of the next one if there is one.
func cutPage[T interface{ Cursor() string }](rows []T) (page []T, next string) {
	if len(rows) <= pageRows {
		return rows, ""
	}
	return rows[:pageRows], rows[pageRows-1].Cursor()
}

// pageLinks returns the arguments of paging for a list at a path with this query, given its cursor and that of the next page.
func (v view) pageLinks(after, next, path string, query ...string) (string, string) {
	return textIf(after != "", v.url(path, query...)), textIf(next != "", v.url(path, append(query, "after", next)...))
}

func idParam(r *http.Request) (string, error) { return r.PathValue("id"), nil }

// needsForID returns the access function of a route whose parameter is the id of its resource.
func needsForID(action, resource string) func(string) Access {
	return func(id string) Access { return Access{Action: action, Resource: resource, ResourceID: id} }
}

func letterPath(id string) string { return "/dead-letters/messages/" + segment(id) }

// letterSelection returns the dead letters that a valid filter selects.
func letterSelection(q string, now time.Time) runtime.DeadLetterSelection {
	f, _ := lettersSyntax.parse(q)
	return runtime.DeadLetterSelection{Type: f["type"], Operation: f["message"], ErrorKind: f["error"], Since: f.since(now)}
}

func causeFilter(typ, operation, kind string) string {
	return filterText("type", typ, "message", operation, "error", kind)
}

type lettersData struct {
	Causes  []runtime.Cause      `json:"causes"`
	Letters []runtime.DeadLetter `json:"dead_letters"`
	Next    string               `json:"next,omitempty"`
	Retries []runtime.BulkRetry  `json:"retries"` // in progress, or ended within an hour

	LastErrors []string `json:"last_errors,omitempty"` // of the first Causes, if the operator may read them
}

func readLetters(ctx context.Context, s source, p listParams) (d lettersData, err error) {
	selection := letterSelection(p.Q, s.Now)
	selection.After, selection.Limit = p.After, pageRows+1
	if d.Causes, err = s.admin.Causes(ctx, selection); err != nil {
		return d, err
	}
	if d.Letters, err = s.admin.DeadLetters(ctx, selection); err != nil {
		return d, err
	}
	d.Letters, d.Next = cutPage(d.Letters)
	if err := d.readLastErrors(ctx, s); err != nil {
		return d, err
	}
	d.Retries, err = s.admin.BulkRetries(ctx)
	d.Retries = slices.DeleteFunc(d.Retries, func(r runtime.BulkRetry) bool { return !r.EndedAt.IsZero() && s.Now.Sub(r.EndedAt) > time.Hour })
	return d, err
}

func (d *lettersData) readLastErrors(ctx context.Context, s source) error {
	if len(d.Causes) == 0 || !s.mayShowError(inspectLetters) {
		return nil
	}
	d.LastErrors = make([]string, min(len(d.Causes), shownCauses))
	for i, c := range d.Causes[:len(d.LastErrors)] {
		last, err := s.admin.DeadLetters(ctx, runtime.DeadLetterSelection{Type: c.Type, Operation: c.Operation, ErrorKind: c.ErrorKind, Limit: 1, Details: true})
		if err != nil {
			return err
		}
		if len(last) > 0 {
			d.LastErrors[i] = errorText(last[0].ErrorText, c.ErrorKind)
		}
	}
	return nil
}

// lastError describes the last error of one of the first causes.
func (d lettersData) lastError(cause int) string {
	if cause < len(d.LastErrors) {
		return d.LastErrors[cause]
	}
	return errorKind(d.Causes[cause].ErrorKind)
}

func (d lettersData) total() (n int) {
	for _, c := range d.Causes {
		n += c.Count
	}
	return n
}

func (d lettersData) suggestions() (terms []string) {
	for _, c := range d.Causes {
		terms = append(terms, filterText("type", c.Type), filterText("message", c.Operation), filterText("error", c.ErrorKind))
	}
	return terms
}

func letterColumns(v view) []tableColumn {
	columns := []tableColumn{{"", "tick"}, {"Actor", "main"}, {"Message", ""}, {"Error", ""}, {"Attempts", "num"}, {"Given up", "num key"}, {"", "num hide"}}
	if v.ReadOnly {
		return columns[1 : len(columns)-1]
	}
	return columns
}

func readLetter(ctx context.Context, s source, id string) (runtime.DeadLetter, error) {
	d, found, err := s.admin.DeadLetter(ctx, id, s.Inspect)
	if err == nil && !found {
		err = livequery.ErrNotFound
	}
	return d, err
}

// letterChoice is one row of a list of dead letters, or its selected rows.
type letterChoice struct {
	listParams
	ids []string // in the order of the list, the newest first
}

func parseLetterChoice(r *http.Request) (letterChoice, error) {
	list, err := lettersSyntax.listParams(r)
	if id := r.PathValue("id"); id != "" {
		return letterChoice{list, []string{id}}, err
	}
	return letterChoice{list, r.PostForm["id"]}, err
}

func (c letterChoice) back() string { return withQuery("/dead-letters", "q", c.Q, "after", c.After) }

// retryLetters retries the oldest letter first. It ends at a full mailbox or a refusal, so that no letter overtakes another one.
func retryLetters(ctx context.Context, s source, c letterChoice) (outcome, error) {
	if len(c.ids) == 0 {
		return outcome{text: "No message was selected."}, nil
	}
	var answers []runtime.Retry
	for _, id := range slices.Backward(c.ids) {
		r, err := s.admin.Retry(ctx, id)
		if errors.Is(err, actors.ErrUnauthorized) {
			r.Outcome = runtime.RetryDenied
		} else if err != nil {
			return outcome{}, err
		}
		if answers = append(answers, r); r.Outcome == runtime.RetryFull || r.Outcome == runtime.RetryDenied {
			break
		}
	}
	text := describeRetries(answers, "message")
	if left := len(c.ids) - len(answers); left > 0 {
		text += fmt.Sprintf(" Skipped %d more to keep the order.", left)
	}
	return outcome{text: text}, nil
}

// describeRetries says what became of dead letters or effects.
func describeRetries(answers []runtime.Retry, noun string) string {
	counts := map[runtime.RetryOutcome]int{}
	for _, r := range answers {
		counts[r.Outcome]++
	}
	retried := counts[runtime.Retried]
	sentences := []string{fmt.Sprintf("Retried %s %s.", number(retried), plural(retried, noun, noun+"s"))}
	add := func(o runtime.RetryOutcome, format string) {
		if counts[o] > 0 {
			sentences = append(sentences, fmt.Sprintf(format, counts[o]))
		}
	}
	add(runtime.WasRetried, "%d had been retried before.")
	add(runtime.RetryGone, "%d no longer existed.")
	add(runtime.RetryDenied, "The policy refused %d.")
	add(runtime.RetryFull, "%d could not be retried, because the actor's mailbox is full.")
	return strings.Join(sentences, " ")
}
