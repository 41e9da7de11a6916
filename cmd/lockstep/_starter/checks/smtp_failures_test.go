package site

import (
	"context"
	"fmt"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	gomail "github.com/wneessen/go-mail"

	"github.com/lockstep-go/lockstep/runtime"

	"example.com/myapp/internal/sitetest"
)

// openSiteWithSMTP returns a site in a synctest bubble, with the user ada. All later e-mails go through pipes to the server.
func openSiteWithSMTP(t *testing.T, server *smtpServer) site {
	server.received = make(chan delivery, 100)
	server.mechanisms.Store("PLAIN")
	piped, err := newSMTPMailer("smtp://localhost", "hello@site.example")
	sitetest.Must(t, err)
	piped.options = append(piped.options, gomail.WithDialContextFunc(func(context.Context, string, string) (net.Conn, error) {
		near, far := net.Pipe()
		t.Cleanup(func() { _ = far.Close() })
		go server.converse(far)
		return near, nil
	}))
	s := openSite(t)
	s.User("ada")
	synctest.Wait()
	s.config.mailer = piped
	return s
}

// alarms returns what would alert the operator: the checks of doctor about work, and the figures that the alerts read.
func (s site) alarms() string {
	s.t.Helper()
	operator := WithUser(s.t.Context(), User{Admin: true})
	status, err := s.rt.Admin().Status(operator)
	sitetest.Must(s.t, err)
	report, err := s.rt.Admin().Doctor(operator)
	sitetest.Must(s.t, err)
	var alarms []string
	for _, check := range report.Checks {
		if check.Name == "failing" && check.Verdict != runtime.Pass {
			alarms = append(alarms, "doctor")
		}
	}
	for name := range status.Failing {
		alarms = append(alarms, name+" fails")
	}
	if status.JobsFailed > 0 {
		alarms = append(alarms, fmt.Sprint(status.JobsFailed, " given up"))
	}
	return strings.Join(alarms, ", ")
}

// wantNoAlarm watches the next minute.
func (s site) wantNoAlarm(what string) {
	s.t.Helper()
	for range 4 {
		time.Sleep(15 * time.Second)
		if alarms := s.alarms(); alarms != "" {
			s.t.Errorf("%s: the operator is alerted: %s", what, alarms)
			return
		}
	}
}

func TestSMTPRefusalThatIsNotAboutTheRecipientIsRetriedAndCountsAsFailing(t *testing.T) {
	for _, refusal := range []string{
		"554 5.7.1 <ben@example.com>: Relay access denied",
		"530 Authentication required",
		"550 relay not permitted",
		"450 4.1.8 <hello@site.example>: Sender address rejected: Domain not found",
		"550 5.1.0 <hello@site.example>: Sender address rejected: User unknown",
		"550-Unrouteable address\r\n550 Sender verify failed",
		"554 Client host 5.1.1.9 is blocked",
	} {
		synctest.Test(t, func(t *testing.T) {
			server := &smtpServer{}
			s := openSiteWithSMTP(t, server)
			server.refusal.Store(refusal)
			s.requestLink("/register", "ben@example.com")
			time.Sleep(2 * time.Minute)
			sitetest.Want(t, refusal, s.alarms(), "doctor, send_link fails")

			server.refusal.Store("")
			time.Sleep(5 * time.Minute)
			sitetest.Want(t, refusal+": e-mails after the repair", len(server.received), 1)
			sitetest.Want(t, refusal+": after the repair", s.alarms(), "")
		})
	}
}

func TestSMTPRefusalOfAVisitorsTypoAlertsNoOperator(t *testing.T) {
	for refusal, attempts := range map[string]int32{
		"450 4.1.2 <ben@exmaple.example>: Recipient address rejected: Domain not found": 4,
		"550 5.1.1 <ben@exmaple.example>: Recipient address rejected: User unknown":     1,
		"556 5.1.10 The domain accepts no mail":                                         1,
		"550 Unrouteable address":                                                       1,
	} {
		synctest.Test(t, func(t *testing.T) {
			server := &smtpServer{}
			s := openSiteWithSMTP(t, server)
			server.refusal.Store(refusal)
			s.requestLink("/register", "ben@exmaple.example")
			s.wantNoAlarm(refusal)
			sitetest.Want(t, refusal+": attempts", server.refusals.Swap(0), attempts)

			sitetest.Want(t, "new address", tryNewEmail(s.signedInWith("ada", ""), "ben@exmaple.example", password), "")
			s.wantNoAlarm(refusal)
			sitetest.Want(t, refusal+": attempts for a new address", server.refusals.Load(), attempts)
		})
	}
}

func TestSMTPNoticeToAConfirmedAddressOutlastsAnOutageOfItsDomain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server := &smtpServer{}
		s := openSiteWithSMTP(t, server)
		s.Exec(`UPDATE users SET email = 'ben@example.com'`)
		server.refusal.Store("450 4.1.2 Domain not found")
		sitetest.Want(t, "change", tryChange(s.signedInWith("ben", ""), password, "another long password"), "")
		time.Sleep(2 * time.Minute)
		server.refusal.Store("")
		time.Sleep(5 * time.Minute)
		sitetest.Want(t, "notices", len(server.received), 1)
	})
}

func TestSMTPResetForAConfirmedAddressOutlastsAnOutageOfItsDomain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server := &smtpServer{}
		s := openSiteWithSMTP(t, server)
		s.Exec(`UPDATE users SET email = 'ben@example.com'`)
		server.refusal.Store("450 4.1.2 Domain not found")
		s.requestLink("/forgot-password", "ben@example.com")
		time.Sleep(2 * time.Minute)
		sitetest.Want(t, "during the outage", s.alarms(), "doctor, send_link fails")
		server.refusal.Store("")
		time.Sleep(5 * time.Minute)
		sitetest.Want(t, "links", len(server.received), 1)
	})
}

func TestSMTPServerThatConfirmsLateGetsOneCopy(t *testing.T) {
	for delay, alarms := range map[time.Duration]string{20 * time.Second: "", 45 * time.Second: "", 3 * time.Minute: "1 given up"} {
		synctest.Test(t, func(t *testing.T) {
			server := &smtpServer{confirmAfter: delay}
			s := openSiteWithSMTP(t, server)
			s.requestLink("/register", "ben@example.com")
			time.Sleep(5 * time.Minute)
			sitetest.Want(t, fmt.Sprint("copies after ", delay), len(server.received), 1)
			sitetest.Want(t, fmt.Sprint("alarms after ", delay), s.alarms(), alarms)
		})
	}
}
