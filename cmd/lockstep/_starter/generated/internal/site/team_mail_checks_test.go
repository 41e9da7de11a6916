package site

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"example.com/myapp/internal/sitetest"
)

func TestInviterAndNoOperatorLearnsOfARefusedAddressOnlyOnSQLite(t *testing.T) {
	for refusal, attempts := range map[string]int32{"450 4.1.2 Domain not found": 4, "550 5.1.1 User unknown": 1} {
		synctest.Test(t, func(t *testing.T) {
			server := &smtpServer{}
			s := openSiteWithSMTP(t, server)
			s.Join("ada", "acme", "owner")
			members := s.signedInWith("ada", "").Get(acmePage)
			invite := func() { members.Form("#invitations form").Fill("email", "cy@exmaple.example").Submit() }
			server.refusal.Store(refusal)
			invite()
			s.wantNoAlarm(refusal)
			sitetest.Want(t, refusal+": attempts", server.refusals.Load(), attempts)
			members.WaitText("#invitations li .badge[data-color=red]", "Not delivered")
			sitetest.Want(t, refusal+": notices", len(server.received), 1)
			notice := <-server.received
			sitetest.Want(t, "recipient", notice.recipient, "TO:<ada@example.com>")
			sitetest.Want(t, "names the address", strings.Contains(notice.body, "cy@exmaple.example could not be delivered"), true)

			// The domain is back at the second attempt.
			server.refusal.Store("450 4.1.2 Domain not found")
			invite()
			time.Sleep(500 * time.Millisecond)
			server.refusal.Store("")
			sitetest.Want(t, "recipient of another invitation", (<-server.received).recipient, "TO:<cy@exmaple.example>")
			s.wantNoAlarm("another invitation")
			members.WaitNone("#invitations li .badge[data-color=red]")
			sitetest.Want(t, "further e-mails", len(server.received), 0)
		})
	}
}
