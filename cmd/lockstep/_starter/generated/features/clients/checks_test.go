package clients_test

import (
	"net/http"
	"testing"

	"example.com/myapp/internal/sitetest"
)

func TestValueIsUniqueOnlyInItsTeam(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithRows(t)
	sitetest.Want(t, "acme", s.Post(ada, "/teams/acme/clients", `{"name": "Sample 01"}`), http.StatusUnprocessableEntity)
	sitetest.Want(t, "beta", s.Post(ben, "/teams/beta/clients", `{"name": "Sample 01"}`), http.StatusOK)
}
