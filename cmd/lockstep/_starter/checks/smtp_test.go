package site

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"io"
	"mime/quotedprintable"
	"net"
	"net/http/httptest"
	"net/mail"
	"net/textproto"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	gomail "github.com/wneessen/go-mail"

	"example.com/myapp/internal/sitetest"
)

// smtpServer is a mail server on this machine. It refuses the recipient gone@example.com, the password wrong-password, and all
// mechanisms but PLAIN and LOGIN.
type smtpServer struct {
	address    string
	tls        *tls.Config  // if it offers STARTTLS
	mechanisms atomic.Value // the string that it offers
	logins     atomic.Int32 // AUTH commands so far
	received   chan delivery

	refusal      atomic.Value // its answer to each recipient but ada, unless that is nil or ""
	refusals     atomic.Int32 // such answers so far
	confirmAfter time.Duration
}

type delivery struct {
	login, recipient, body string
	encrypted              bool
}

func startSMTP(t *testing.T, secure *tls.Config) *smtpServer {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	sitetest.Must(t, err)
	return serveSMTP(t, listener, secure)
}

func serveSMTP(t *testing.T, listener net.Listener, secure *tls.Config) *smtpServer {
	t.Cleanup(func() { _ = listener.Close() })
	s := &smtpServer{address: listener.Addr().String(), tls: secure, received: make(chan delivery, 10)}
	s.mechanisms.Store("PLAIN")
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go s.converse(conn)
		}
	}()
	return s
}

func (s *smtpServer) converse(conn net.Conn) {
	defer func() { _ = conn.Close() }()
	text := textproto.NewConn(conn)
	var d delivery
	_, d.encrypted = conn.(*tls.Conn)
	for reply := "220 ready"; text.PrintfLine("%s", reply) == nil; {
		line, err := text.ReadLine()
		if err != nil {
			return
		}
		command, argument, _ := strings.Cut(line, " ")
		reply = "250 ok"
		switch command {
		case "EHLO":
			reply = "250-mock\r\n250-SMTPUTF8\r\n250 AUTH " + s.mechanisms.Load().(string)
			if s.tls != nil && !d.encrypted {
				reply = strings.Replace(reply, "SMTPUTF8", "STARTTLS", 1)
			}
		case "STARTTLS":
			_ = text.PrintfLine("220 go on")
			text, d.encrypted = textproto.NewConn(tls.Server(conn, s.tls)), true
			if _, err := text.ReadLine(); err != nil { // the second EHLO
				return
			}
			reply = "250-mock\r\n250 AUTH " + s.mechanisms.Load().(string)
		case "AUTH":
			d.login, reply = s.readLogin(text, argument)
		case "*":
			reply = "501 cancelled"
		case "RCPT":
			d.recipient = argument
			if strings.Contains(argument, "gone@") {
				reply = "550 no such user as gone@example.com"
			}
			if refusal, _ := s.refusal.Load().(string); refusal != "" && !strings.Contains(argument, "ada@") {
				s.refusals.Add(1)
				reply = refusal
			}
		case "DATA":
			_ = text.PrintfLine("354 go on")
			message, err := mail.ReadMessage(text.DotReader())
			if err != nil {
				return
			}
			body, _ := io.ReadAll(quotedprintable.NewReader(message.Body))
			d.body = string(body)
			s.received <- d
			time.Sleep(s.confirmAfter)
		case "QUIT":
			reply = "221 bye"
		}
	}
}

// readLogin returns the user and the password in the format of PLAIN, and the reply.
func (s *smtpServer) readLogin(text *textproto.Conn, argument string) (login, reply string) {
	s.logins.Add(1)
	decode := func(encoded string) string {
		decoded, _ := base64.StdEncoding.DecodeString(encoded)
		return string(decoded)
	}
	ask := func(question string) string {
		_ = text.PrintfLine("334 %s", base64.StdEncoding.EncodeToString([]byte(question)))
		answer, _ := text.ReadLine()
		return decode(answer)
	}
	mechanism, response, _ := strings.Cut(argument, " ")
	switch {
	case !strings.Contains(s.mechanisms.Load().(string), mechanism):
		return "", "504 unknown mechanism"
	case strings.HasSuffix(decode(response), "\x00wrong-password"):
	case mechanism == "PLAIN":
		return decode(response), "235 welcome"
	case mechanism == "LOGIN":
		return "\x00" + ask("Username:") + "\x00" + ask("Password:"), "235 welcome"
	}
	return "", "535 authentication failed"
}

func TestSMTPDeliversWithTheLoginOfItsAddress(t *testing.T) {
	server := startSMTP(t, nil)
	mailer, err := newSMTPMailer("smtp://me%40site.example:p%2Fss@"+server.address, "Site <hello@site.example>")
	sitetest.Must(t, err)
	sitetest.Must(t, mailer.send(t.Context(), message{to: "josé@example.com", subject: "Grüße", body: "Schön.\n"}))
	sitetest.Want(t, "delivery", <-server.received, delivery{login: "\x00me@site.example\x00p/ss", recipient: "TO:<josé@example.com>", body: "Schön.\n"})

	err = mailer.send(t.Context(), message{to: "gone@example.com", subject: "Hello", body: "Hello"})
	wantError(t, err, "no such user")
	sitetest.Want(t, "the error, which is logged, has the address", strings.Contains(err.Error(), "gone@"), false)
}

// remoteMailer returns a mailer for smtp://example.com, whose connections all go to the server of the test.
func remoteMailer(t *testing.T, server *smtpServer, roots *x509.CertPool) *smtpMailer {
	mailer, err := newSMTPMailer("smtp://me:secret@example.com", "hello@site.example")
	sitetest.Must(t, err)
	mailer.options = append(mailer.options, gomail.WithDialContextFunc(func(ctx context.Context, _, address string) (net.Conn, error) {
		sitetest.Want(t, "address", address, "example.com:587")
		return new(net.Dialer).DialContext(ctx, "tcp", server.address)
	}))
	if roots != nil {
		mailer.options = append(mailer.options, gomail.WithTLSConfig(&tls.Config{ServerName: "example.com", RootCAs: roots}))
	}
	return mailer
}

func TestSMTPToAnotherMachineRequiresTLS(t *testing.T) {
	certified := httptest.NewTLSServer(nil) // its certificate is for example.com
	defer certified.Close()
	roots := x509.NewCertPool()
	roots.AddCert(certified.Certificate())
	secure := startSMTP(t, &tls.Config{Certificates: certified.TLS.Certificates})
	hello := message{to: "ada@example.com", subject: "Hello", body: "Hello\n"}

	insecure := startSMTP(t, nil)
	wantError(t, remoteMailer(t, insecure, roots).send(t.Context(), hello), "STARTTLS")
	wantError(t, remoteMailer(t, secure, nil).send(t.Context(), hello), "certificate")
	sitetest.Want(t, "logins without verified TLS", insecure.logins.Load()+secure.logins.Load(), 0)
	sitetest.Must(t, remoteMailer(t, secure, roots).send(t.Context(), hello))
	sitetest.Want(t, "delivery", <-secure.received, delivery{login: "\x00me\x00secret", recipient: "TO:<ada@example.com>", body: "Hello\n", encrypted: true})
}

func TestSMTPLogsInWithPlainOrLogin(t *testing.T) {
	certified := httptest.NewTLSServer(nil)
	defer certified.Close()
	roots := x509.NewCertPool()
	roots.AddCert(certified.Certificate())
	remote := startSMTP(t, &tls.Config{Certificates: certified.TLS.Certificates})
	local := startSMTP(t, nil)
	localMailer, err := newSMTPMailer("smtp://me:secret@"+local.address, "hello@site.example")
	sitetest.Must(t, err)
	hello := message{to: "ada@example.com", subject: "Hello", body: "Hello\n"}

	for server, mailer := range map[*smtpServer]*smtpMailer{remote: remoteMailer(t, remote, roots), local: localMailer} {
		// A server that has once offered neither must not change what the mailer prefers.
		server.mechanisms.Store("XOAUTH2")
		wantError(t, mailer.send(t.Context(), hello), "dial failed")

		for _, offer := range []string{"CRAM-MD5 PLAIN", "LOGIN", "LOGIN CRAM-MD5", "SCRAM-SHA-256 NTLM CRAM-MD5 LOGIN PLAIN", "GSSAPI NTLM LOGIN"} {
			server.mechanisms.Store(offer)
			if err := mailer.send(t.Context(), hello); err != nil {
				t.Errorf("the server offers %s: %v", offer, err)
				continue
			}
			delivered := <-server.received
			sitetest.Want(t, offer+": login", delivered.login, "\x00me\x00secret")
			sitetest.Want(t, offer+": encrypted", delivered.encrypted, server == remote)
		}
	}
}

func TestSMTPSBeginsWithTLS(t *testing.T) {
	certified := httptest.NewTLSServer(nil) // its certificate is for 127.0.0.1 too
	defer certified.Close()
	roots := x509.NewCertPool()
	roots.AddCert(certified.Certificate())
	listener, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: certified.TLS.Certificates})
	sitetest.Must(t, err)
	server := serveSMTP(t, listener, nil)
	hello := message{to: "ada@example.com", subject: "Hello", body: "Hello\n"}

	mailer, err := newSMTPMailer("smtps://me:secret@"+server.address, "hello@site.example")
	sitetest.Must(t, err)
	wantError(t, mailer.send(t.Context(), hello), "certificate")
	mailer.options = append(mailer.options, gomail.WithTLSConfig(&tls.Config{ServerName: "127.0.0.1", RootCAs: roots}))
	sitetest.Must(t, mailer.send(t.Context(), hello))
	sitetest.Want(t, "delivery", <-server.received, delivery{login: "\x00me\x00secret", recipient: "TO:<ada@example.com>", body: "Hello\n", encrypted: true})

	mailer, err = newSMTPMailer("smtps://mail.example", "hello@site.example")
	sitetest.Must(t, err)
	client, err := gomail.NewClient(mailer.host, mailer.options...)
	sitetest.Must(t, err)
	sitetest.Want(t, "default port", client.ServerAddr(), "mail.example:465")
}
