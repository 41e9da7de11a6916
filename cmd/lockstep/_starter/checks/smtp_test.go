package main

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
	"testing"

	gomail "github.com/wneessen/go-mail"
)

// smtpServer is a mail server on this machine. It refuses the recipient gone@example.com.
type smtpServer struct {
	address  string
	tls      *tls.Config // if it offers STARTTLS
	received chan delivery
}

type delivery struct {
	login, recipient, body string
	encrypted              bool
}

func startSMTP(t *testing.T, secure *tls.Config) *smtpServer {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	return serveSMTP(t, listener, secure)
}

func serveSMTP(t *testing.T, listener net.Listener, secure *tls.Config) *smtpServer {
	t.Cleanup(func() { _ = listener.Close() })
	s := &smtpServer{address: listener.Addr().String(), tls: secure, received: make(chan delivery, 10)}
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
			reply = "250-mock\r\n250-SMTPUTF8\r\n250 AUTH PLAIN"
			if s.tls != nil && !d.encrypted {
				reply = "250-mock\r\n250 STARTTLS"
			}
		case "STARTTLS":
			_ = text.PrintfLine("220 go on")
			text, d.encrypted = textproto.NewConn(tls.Server(conn, s.tls)), true
			if _, err := text.ReadLine(); err != nil { // the second EHLO
				return
			}
			reply = "250-mock\r\n250 AUTH PLAIN"
		case "AUTH":
			login, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(argument, "PLAIN "))
			d.login, reply = string(login), "235 welcome"
		case "RCPT":
			d.recipient = argument
			if strings.Contains(argument, "gone@") {
				reply = "550 no such user as gone@example.com"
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
		case "QUIT":
			reply = "221 bye"
		}
	}
}

func TestSMTPDeliversWithTheLoginOfItsAddress(t *testing.T) {
	server := startSMTP(t, nil)
	mailer, err := newSMTPMailer("smtp://me%40site.example:p%2Fss@"+server.address, "Site <hello@site.example>")
	must(t, err)
	must(t, mailer.send(t.Context(), message{to: "josé@example.com", subject: "Grüße", body: "Schön.\n"}))
	want(t, "delivery", <-server.received, delivery{login: "\x00me@site.example\x00p/ss", recipient: "TO:<josé@example.com>", body: "Schön.\n"})

	err = mailer.send(t.Context(), message{to: "gone@example.com", subject: "Hello", body: "Hello"})
	wantError(t, err, "no such user")
	want(t, "the error, which is logged, has the address", strings.Contains(err.Error(), "gone@"), false)
}

// remoteMailer returns a mailer for smtp://example.com, whose connections all go to the server of the test.
func remoteMailer(t *testing.T, server *smtpServer, roots *x509.CertPool) *smtpMailer {
	mailer, err := newSMTPMailer("smtp://me:secret@example.com", "hello@site.example")
	must(t, err)
	must(t, gomail.WithDialContextFunc(func(ctx context.Context, _, address string) (net.Conn, error) {
		want(t, "address", address, "example.com:587")
		return new(net.Dialer).DialContext(ctx, "tcp", server.address)
	})(mailer.client))
	if roots != nil {
		must(t, mailer.client.SetTLSConfig(&tls.Config{ServerName: "example.com", RootCAs: roots}))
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

	wantError(t, remoteMailer(t, startSMTP(t, nil), roots).send(t.Context(), hello), "STARTTLS")
	wantError(t, remoteMailer(t, secure, nil).send(t.Context(), hello), "certificate")
	must(t, remoteMailer(t, secure, roots).send(t.Context(), hello))
	want(t, "delivery", <-secure.received, delivery{login: "\x00me\x00secret", recipient: "TO:<ada@example.com>", body: "Hello\n", encrypted: true})
}

func TestSMTPSBeginsWithTLS(t *testing.T) {
	certified := httptest.NewTLSServer(nil) // its certificate is for 127.0.0.1 too
	defer certified.Close()
	roots := x509.NewCertPool()
	roots.AddCert(certified.Certificate())
	listener, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: certified.TLS.Certificates})
	must(t, err)
	server := serveSMTP(t, listener, nil)
	hello := message{to: "ada@example.com", subject: "Hello", body: "Hello\n"}

	mailer, err := newSMTPMailer("smtps://me:secret@"+server.address, "hello@site.example")
	must(t, err)
	wantError(t, mailer.send(t.Context(), hello), "certificate")
	must(t, mailer.client.SetTLSConfig(&tls.Config{ServerName: "127.0.0.1", RootCAs: roots}))
	must(t, mailer.send(t.Context(), hello))
	want(t, "delivery", <-server.received, delivery{login: "\x00me\x00secret", recipient: "TO:<ada@example.com>", body: "Hello\n", encrypted: true})

	mailer, err = newSMTPMailer("smtps://mail.example", "hello@site.example")
	must(t, err)
	want(t, "default port", mailer.client.ServerAddr(), "mail.example:465")
}
