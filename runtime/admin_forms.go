package runtime

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/form/formreport"
	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
)

// awaitsFileTest reports whether a process is still finding out whether its file store works.
func awaitsFileTest(r reports.Report) bool { return r.Files != nil && r.Files.Pending }

// fileStores adds one problem if processes cannot write to their file store.
func (s *survey) fileStores(context.Context) error {
	var forms []string
	var failure formreport.Cause
	tested, failed := 0, 0
	for _, r := range s.reports {
		if r.Files == nil {
			continue
		}
		tested++
		if r.Files.Failed() {
			failed++
			forms = append(forms, r.Files.Forms...)
			failure = r.Files.Failure
		}
	}
	if failed == 0 {
		return nil
	}
	where := ""
	if failed < tested {
		where = fmt.Sprintf(" in %d of %d processes", failed, tested)
	}
	slices.Sort(forms)
	p := Problem{Kind: ProblemFileStore, Severity: Fail, ErrorKind: failure.ErrorKind}
	p.Detail = "These forms cannot take files: " + strings.Join(slices.Compact(forms), ", ") + "."
	s.addWithError(p, errorSource{text: failure.ErrorText}, "The file store cannot be written%s.", where)
	return nil
}

// failingForms adds a problem for each form whose requests fail or hang.
func (s *survey) failingForms(context.Context) error {
	var statuses []formreport.Status
	for _, r := range s.reports {
		statuses = append(statuses, r.Forms...)
	}
	for _, f := range formreport.Failing(statuses) {
		p := Problem{Kind: ProblemFailingForm, Name: f.Form, ErrorKind: f.ErrorKind, Since: s.Status.Now.Add(-f.First).Truncate(time.Second)}
		if f.Urgent() {
			p.Severity = Fail
		}
		source := errorSource{text: f.ErrorText}
		if f.Hanging > 0 {
			p.Detail = "A commit, a lock, the file store or the form's own code does not finish."
			s.addWithError(p, source, "Form %s hangs: %s waited for more than %s.", f.Form, requestsHave(f.Hanging), human.Duration(formreport.HangsAfter))
			continue
		}
		p.Detail = s.lastFailure(f) + s.deploymentBefore(p.Since)
		s.addWithError(p, source, "Form %s: %s failed since %s.", f.Form, requestsHave(f.Failures), s.clock(p.Since))
	}
	return nil
}

func requestsHave(n int) string {
	return human.Number(n) + human.Plural(n, " request has", " requests have")
}

// lastFailure says how the last request that failed has ended, without the text of its error.
func (s *survey) lastFailure(f formreport.Failure) string {
	end := fmt.Sprintf("got status %d", f.Status)
	switch f.Status {
	case formreport.StatusNone:
		end = "had no answer when its visitor left"
	case formreport.StatusUnfinished:
		end = "was stored, but not handled in time"
	}
	return fmt.Sprintf("The last (%s at %s) %s.", f.Kind, s.clock(s.Status.Now.Add(-f.Last).Truncate(time.Second)), end)
}

// checkFiles writes a file to the store of this process, and adds what the running processes find. They may have other rights, or run on
// other hosts. A program without a store does not have this check.
func (a Admin) checkFiles(ctx context.Context, r *Report) {
	all, _, err := a.collectWithFileTests(ctx)
	others := slices.DeleteFunc(all, func(other reports.Report) bool { return other.Process == a.rt.id || other.Files == nil })
	own := a.rt.self.forms.Files.Test(ctx)
	failing := slices.IndexFunc(others, func(other reports.Report) bool { return other.Files.Failed() })
	switch {
	case own == nil && len(others) == 0:
	case failing >= 0:
		r.add("files", Fail, "on host %s: %s", others[failing].Host, others[failing].Files.Failure.ErrorText)
	case own != nil && own.Failed():
		r.add("files", Fail, "in this process: %s", own.Failure.ErrorText)
	case err != nil:
		r.add("files", Skip, "%v", err)
	case own != nil && own.Pending || slices.ContainsFunc(others, awaitsFileTest):
		r.add("files", Skip, "the file store has not answered yet")
	default:
		r.add("files", Pass, "a file was written, copied, read and deleted")
	}
}

// collectWithFileTests is collect. If ctx is from WaitForReports, it also waits for the tests of file stores that the call has started.
func (a Admin) collectWithFileTests(ctx context.Context) (all []reports.Report, missing []string, err error) {
	all, missing, err = a.collect(ctx)
	if !slices.ContainsFunc(all, awaitsFileTest) {
		return all, missing, err
	}
	err = awaitReports(ctx, func() (bool, error) {
		all, missing, err = a.rt.watcher.Collect(ctx)
		return !slices.ContainsFunc(all, awaitsFileTest), err
	})
	return all, missing, err
}
