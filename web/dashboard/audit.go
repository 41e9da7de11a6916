package dashboard

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/runtime"
)

var auditSyntax = filterSyntax{"who", "action", "object", "since"}

func init() {
	addPage(page[auditParams, auditData]{
		name: "audit", path: "/audit", params: parseAuditParams, access: needs[auditParams]("list", "audit"), inspect: auditParams.inspect,
		read: readAudit, show: auditPage,
	})
}

type auditParams struct {
	listParams
	Kind      string `json:"kind,omitempty"`
	Arguments bool   `json:"arguments,omitzero"`
}

func parseAuditParams(r *http.Request) (auditParams, error) {
	list, err := auditSyntax.listParams(r)
	return auditParams{list, r.FormValue("kind"), r.FormValue("arguments") != ""}, err
}

// inspect asks for arguments only if the operator does. Otherwise every look at the log would add an entry to it.
func (p auditParams) inspect() Access {
	if !p.Arguments {
		return Access{}
	}
	return Access{Action: "inspect", Resource: "audit"}
}

func (p auditParams) query(more ...string) []string {
	return append([]string{"q", p.Q, "kind", p.Kind, "arguments", textIf(p.Arguments, "1")}, more...)
}

func (p auditParams) kinds(v view) []choice {
	of := func(label string, kind runtime.AuditKind) choice {
		return choice{label: label, url: v.url("/audit", "q", p.Q, "kind", string(kind)), current: p.Kind == string(kind)}
	}
	return []choice{of("Everything", ""), of("Changes", runtime.AuditChange), of("Views", runtime.AuditView), of("Refused", runtime.AuditRefusal)}
}

type auditData struct {
	Entries   []runtime.AuditEntry `json:"audit"`
	Next      string               `json:"next,omitempty"`
	retention time.Duration
}

func readAudit(ctx context.Context, s source, p auditParams) (d auditData, err error) {
	f, _ := auditSyntax.parse(p.Q) // parseAuditParams has checked it
	d.Entries, err = s.admin.Audit(ctx, runtime.AuditSelection{
		Operator: f["who"], Action: f["action"], ResourceID: f["object"], Since: f.since(s.Now), Kind: runtime.AuditKind(p.Kind),
		After: p.After, Limit: pageRows + 1, Details: s.Inspect,
	})
	d.Entries, d.Next = cutPage(d.Entries)
	d.retention = s.admin.AuditRetention()
	return d, err
}

func (d auditData) suggestions() (terms []string) {
	for _, e := range d.Entries {
		terms = append(terms, filterText("who", e.Operator), filterText("action", e.Action))
	}
	return terms
}

func (d auditData) kept() fact {
	if d.retention < 0 {
		return fact{"kept", "forever", ""}
	}
	return fact{"kept for", duration(d.retention), ""}
}

// auditVerbs has the words for actions. Other actions, such as those of the application, appear under their names.
var auditVerbs = map[string]struct{ present, past string }{
	"cancel":     {"cancel", "cancelled"},
	"check":      {"check", "checked"},
	"cleanup":    {"recover dead", "recovered dead"},
	"destroy":    {"destroy", "destroyed"},
	"diagnose":   {"check", "checked"},
	"inspect":    {"view the content of", "viewed the content of"},
	"pause":      {"pause", "paused"},
	"preview":    {"preview the deletion of", "previewed the deletion of"},
	"prune":      {"delete old", "deleted old"},
	"reconnect":  {"reconnect", "reconnected"},
	"resume":     {"resume", "resumed"},
	"retry":      {"retry", "retried"},
	"retry_many": {"retry", "retried"},
	"revoke":     {"revoke", "revoked"},
	"show":       {"view", "viewed"},
	"shrink":     {"shrink the file of", "shrank the file of"},
	"start":      {"start", "started"},
	"stop":       {"stop", "stopped"},
	"tell":       {"send a message to", "sent a message to"},
	"terminate":  {"terminate", "terminated"},
}

// auditResources has the words for resources as a whole.
var auditResources = map[string]string{
	"audit": "the audit log", "connection": "live pages", "dead_letter": "dead letters", "effect": "effects", "instance": "actors", "message": "messages",
	"process": "processes", "queue": "queues", "reminder": "reminders", "run": "runs", "runtime": "the runtime",
}

// auditedJob returns the name of the jobs that an entry is about, or "".
func auditedJob(e runtime.AuditEntry) string {
	typ, id, _ := strings.Cut(e.ResourceID, "/")
	if e.Action == "retry" && e.Resource == "effect" {
		typ, _, _ = strings.Cut(e.Detail, " ")
	}
	name, isJob := jobactor.Name(typ)
	return textIf(isJob && id == "", name)
}

// jobActions has the keys of auditVerbs for the actions on jobs.
var jobActions = map[string]string{"destroy": "cancel", "retry": "start"}

func auditVerb(e runtime.AuditEntry) string {
	if auditedJob(e) != "" {
		e.Action = cmp.Or(jobActions[e.Action], e.Action)
	}
	switch verb := auditVerbs[e.Action]; {
	case e.Outcome != runtime.AuditDone:
		return "tried to " + cmp.Or(verb.present, e.Action)
	case e.Kind == runtime.AuditView && e.Action == "retry_many":
		return "previewed a retry of"
	default:
		return cmp.Or(verb.past, e.Action)
	}
}

// auditObject returns the name of an entry's object, and the path of its page if it has one.
func auditObject(e runtime.AuditEntry) (name, path string) {
	typ, id, _ := strings.Cut(e.ResourceID, "/")
	switch job := auditedJob(e); {
	case job != "":
		return job + " jobs", jobPath(job)
	case e.ResourceID == "":
		return cmp.Or(auditResources[e.Resource], e.Resource), ""
	case e.Resource == "instance" && id != "":
		return typ + " / " + id, textIf(e.Action != "destroy", actorPath(typ, id))
	case e.Resource == "run" && id != "":
		return "the run of " + typ + " / " + id, runPath(typ, id)
	case e.Resource == "dead_letter":
		return "a dead letter", letterPath(e.ResourceID)
	case e.Resource == "retry":
		return "a retry", bulkRetryPath(e.ResourceID)
	case e.Resource == "queue":
		path = queuePath(e.ResourceID)
	}
	return e.Resource + " " + e.ResourceID, path
}

func auditOutcome(e runtime.AuditEntry) (shapeKind, string) {
	switch e.Outcome {
	case runtime.AuditDone:
		return shapeDone, cmp.Or(e.Summary, "done")
	case runtime.AuditRefused:
		return shapeWarning, "refused by the policy"
	case runtime.AuditFailed:
		return shapeFailed, "failed: " + errorKind(e.Summary)
	}
	return shapeWarning, "unknown"
}
