package imprints

import (
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

func TestOverdueImprintIsRemindedOnce(t *testing.T) {
	t.Parallel()
	opened := site.ForTest(Feature)
	s := sitetest.Open(t, opened)
	s.Exec(`
		INSERT INTO teams (id, created, name) VALUES ('acme', 1, 'Acme');
		INSERT INTO composers (id, team_id, created, name, email) VALUES ('mill', 'acme', 1, 'Mill', 'mill@example.com');
		INSERT INTO services (id, team_id, created, name) VALUES ('tea', 'acme', 1, 'Tea');
		INSERT INTO imprints (id, team_id, created, subject, composer_id, status, due) VALUES
			('m01', 'acme', 1, 'Week 1', 'mill', 'sent', '2027-01-01'), ('m02', 'acme', 2, 'Week 2', 'mill', 'sent', '2027-01-02'),
			('m03', 'acme', 3, 'Week 3', 'mill', 'draft', '2027-01-01');
		INSERT INTO imprint_lines (id, team_id, created, imprint_id, position, service_id, quantity, price) VALUES
			('a', 'acme', 1, 'm01', 0, 'tea', 1, 100), ('b', 'acme', 2, 'm01', 1, 'tea', 2, 200), ('c', 'acme', 3, 'm02', 0, 'tea', 3, 300)`)
	a := app{opened.App}
	night := actors.JobCall[actors.None]{Time: time.Date(2027, 1, 2, 3, 0, 0, 0, time.UTC)}
	for range 2 {
		sitetest.Must(t, a.markOverdue(t.Context(), night))
	}
	sitetest.Want(t, "first night", s.NextMail().Body, "Please pay $5.00 for “Week 1”.\n")
	night.Time = night.Time.AddDate(0, 0, 1)
	sitetest.Must(t, a.markOverdue(t.Context(), night))
	sitetest.Want(t, "second night", s.NextMail().Body, "Please pay $9.00 for “Week 2”.\n")
}
