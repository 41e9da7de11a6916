package web_test

import (
	"bytes"
	"cmp"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/web"
)

// Release 0.7 makes these tokens for the name "Ada", with a key of 32 ones.
func TestU6_EditTokensOfTheLastReleaseStayValid(t *testing.T) {
	for action, token := range map[string]string{
		"/patrons/1": "WMcTdij_oOyG.o5r-7X0z~cm-wsPn8A9NXa-TGafYUroYVT9Nq8HE5EaVM3U3c_2zut7OeNf_zw9R6rKFMcOGN5--l20z0NxC_LJpdhBBfKS66bt8UK_vsVg",
		"":           "Pqne2hAEydKU.o5r-7X0z~svec3qORil20ezKHMWoTCJ4wJSV2ZZWHOKTIvcH8VRa4GTKak_dGNSF-7c7kZTC0kMflMFd85oIg0rBhPq7v8PKCJbHB9B8EYA",
		"edit":       "YRqP6cvwPQhX.o5r-7X0z~3yAWkZd84YbkyezHKf9ZcDs8jmslZPOG-fpdcHms54SBQtSfwus82J9Bh_EfKdCQnyB2S_iYg9GsM8pxsGeCf3IBqrf1r2oi8w",
	} {
		s := newEditSite(t, patron{Name: "Ada"}, nameAndEmail)
		s.action = action
		s.restart(web.Config{Keys: [][]byte{bytes.Repeat([]byte{1}, 32)}})
		tab := s.openAt("/patrons/1/", cmp.Or(strings.Replace(action, "edit", "/patrons/1/edit", 1), "/patrons/1/"))
		if stored, _, _ := strings.Cut(token, "."); stored != tab.storedPart("name") {
			t.Errorf("action %q: an open page would take the token %s for another stored value", action, tab.values.Get("_ls_base:name"))
		}
		tab.set("_ls_base:name", token).set("name", "Bea").submit(303)
		s.want(patron{Name: "Bea"})
	}
}
