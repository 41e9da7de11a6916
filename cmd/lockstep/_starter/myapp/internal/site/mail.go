package site

import (
	"context"
	"errors"
	"fmt"
	"io"
	netmail "net/mail"
	"net/url"
	"os"
	"strconv"
	"time"

	"github.com/wneessen/go-mail"

	"github.com/lockstep-go/lockstep/actors"
)

// smtpTimeout is how long the server may take to accept an e-mail. Some scan it first. An attempt at a job has a minute.
const smtpTimeout = 50 * time.Second

// message is an e-mail in plain text.
type message struct {
	to      string
	subject string
	body    string
}

// mailer sends e-mails. Call it from a job, which is retried while the mail server is down.
type mailer interface {
	send(ctx context.Context, m message) error
}

func loadMailer(getenv func(string) string, development bool) (mailer, error) {
	if address := getenv("SMTP_URL"); address != "" {
		return newSMTPMailer(address, getenv("MAIL_FROM"))
	}
	if development {
		return terminalMailer{os.Stdout}, nil
	}
	return nil, errors.New("SMTP_URL is not set: users need e-mails to register, so set it to smtp://user:password@host:587")
}

// terminalMailer prints e-mails. It is only for development, because their links give access to accounts.
type terminalMailer struct {
	terminal io.Writer
}

func (t terminalMailer) send(_ context.Context, m message) error {
	_, err := fmt.Fprintf(t.terminal, "\n--- e-mail ---\nTo: %s\nSubject: %s\n\n%s--------------\n\n", m.to, m.subject, m.body)
	return err
}

type smtpMailer struct {
	host    string
	options []mail.Option
	from    string
}

// newSMTPMailer returns a mailer for an address like smtp://user:password@host:587, which uses STARTTLS, or smtps://host:465.
// Only a server on this machine may be used without TLS. Errors do not quote the address, because it has a password.
func newSMTPMailer(address, from string) (*smtpMailer, error) {
	server, err := url.Parse(address)
	if err != nil || server.Hostname() == "" || server.RequestURI() != "/" || server.Fragment != "" {
		return nil, errors.New("SMTP_URL must be like smtp://user:password@host:587; in a password, write / as %2F, # as %23, ? as %3F and % as %25")
	}
	if _, err := netmail.ParseAddress(from); err != nil {
		return nil, fmt.Errorf("MAIL_FROM is %q, and must be the sender of e-mails, like Example <hello@example.com>", from)
	}
	options, err := smtpOptions(server)
	if err != nil {
		return nil, err
	}
	if _, err := mail.NewClient(server.Hostname(), options...); err != nil {
		return nil, fmt.Errorf("read SMTP_URL: %w", err)
	}
	return &smtpMailer{host: server.Hostname(), options: options, from: from}, nil
}

func smtpOptions(server *url.URL) ([]mail.Option, error) {
	options := []mail.Option{mail.WithTimeout(smtpTimeout), mail.WithoutRset()} // a connection has one e-mail
	switch {
	case server.Scheme == "smtps":
		options = append(options, mail.WithPort(465), mail.WithSSL())
	case server.Scheme == "smtp" && isLoopback(server.Hostname()):
		options = append(options, mail.WithPort(25), mail.WithTLSPolicy(mail.NoTLS))
	case server.Scheme == "smtp":
		options = append(options, mail.WithPort(587), mail.WithTLSPolicy(mail.TLSMandatory))
	default:
		return nil, errors.New("SMTP_URL must begin with smtp:// or smtps://")
	}
	if server.Port() != "" {
		port, err := strconv.Atoi(server.Port())
		if err != nil {
			return nil, fmt.Errorf("read the port of SMTP_URL: %w", err)
		}
		options = append(options, mail.WithPort(port))
	}
	if password, ok := server.User.Password(); ok {
		// Some servers offer other mechanisms too, such as CRAM-MD5, but cannot check them.
		auth := mail.WithOpportunisticSMTPAuth(mail.SMTPAuthPlain, mail.SMTPAuthLogin)
		options = append(options, auth, mail.WithUsername(server.User.Username()), mail.WithPassword(password))
	}
	return options, nil
}

func (s *smtpMailer) send(ctx context.Context, m message) error {
	msg := mail.NewMsg()
	if err := msg.From(s.from); err != nil {
		return actors.Permanent(err)
	}
	if err := msg.To(m.to); err != nil {
		return actors.Permanent(err)
	}
	msg.Subject(m.subject)
	msg.SetBodyString(mail.TypeTextPlain, m.body)

	// Each e-mail gets a new client, because a client stops preferring PLAIN and LOGIN after one connection that offers neither.
	client, err := mail.NewClient(s.host, s.options...)
	if err != nil {
		return err
	}
	err = client.DialAndSendWithContext(ctx, msg)
	if err == nil || msg.IsDelivered() {
		return nil // an error at the end of the connection is no reason to send it again
	}
	return explainFailure(err, m.to)
}
