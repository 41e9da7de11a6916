package dashboard

import (
	"context"
	"net/http"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

func init() {
	addPage(page[jobsParams, jobsData]{
		name: "jobs", path: jobsPath, params: func(*http.Request) (jobsParams, error) { return jobsParams{}, nil },
		access: needs[jobsParams]("list", "queue"), read: readJobs, show: jobsPage,
	})
}

const jobsPath = "/jobs"

type jobsParams struct{}

type jobsData struct {
	Jobs []runtime.Job `json:"jobs"`
}

func readJobs(ctx context.Context, s source, _ jobsParams) (d jobsData, err error) {
	d.Jobs, err = s.admin.Jobs(ctx)
	return d, err
}

// isJob reports whether the actor is a job, which takes no message from an operator.
func (k actorKey) isJob() bool { return strings.HasPrefix(k.Type, actors.JobPrefix) }
