package mysql_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"io"
	"net"
	"testing"
	"time"

	driver "github.com/go-sql-driver/mysql"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

// These tests fail with versions of the driver that are older than go.mod requires.

// splitAnswers forwards a connection, and passes on each packet of the server in a read of its own.
func splitAnswers(server net.Conn) net.Conn {
	client, proxy := net.Pipe() // which never joins two writes
	go func() {
		defer func() { _ = server.Close() }()
		_, _ = io.Copy(server, proxy)
	}()
	go func() {
		defer func() { _ = proxy.Close() }()
		for {
			header := make([]byte, 4)
			if _, err := io.ReadFull(server, header); err != nil {
				return
			}
			payload := make([]byte, int(header[0])|int(header[1])<<8|int(header[2])<<16)
			if _, err := io.ReadFull(server, payload); err != nil {
				return
			}
			if _, err := proxy.Write(append(header, payload...)); err != nil {
				return
			}
		}
	}()
	return client
}

func TestOpenWorksIfAnswersArriveInParts(t *testing.T) {
	s := fresh(t, here.utf8)
	driver.RegisterDialContext("splitting", func(ctx context.Context, addr string) (net.Conn, error) {
		server, err := (&net.Dialer{}).DialContext(ctx, here.utf8.Net, addr)
		if err != nil {
			return nil, err
		}
		return splitAnswers(server), nil
	})
	c := here.utf8.Clone()
	c.Net = "splitting"
	claimActor(t, open(t, c.FormatDSN(), mysql.Config{Prefix: s.cfg.Prefix}), "a")
}

// MariaDB leaves the columns out of its answer to a prepared statement, and the driver must not wait for them.
func TestWriteCanExecuteAStatementThatHasColumns(t *testing.T) {
	s := fresh(t, here.utf8)
	_, err := s.WriteRows(t.Context(), store.RowsWrite{
		Key: "lock", Keep: time.Hour,
		Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
			ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
			defer cancel()
			_, err := tx.(*sql.Tx).ExecContext(ctx, "SELECT version FROM "+s.cfg.Prefix+"schema_migrations WHERE version = ? FOR UPDATE", -1)
			return json.RawMessage("1"), err
		},
	})
	if err != nil {
		t.Fatal(err)
	}
}
