package s3_test

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/files/s3"
	"github.com/lockstep-go/lockstep/web/internal/filetest"
	"github.com/lockstep-go/lockstep/web/internal/uploads"
)

// slowLink is a server that takes 10 kB of an upload in a second. If it is silent, it never answers. If it is a gateway, it answers 504
// after another 25 s, which makes the client repeat the request.
type slowLink struct{ isSilent, isGateway bool }

func (l slowLink) RoundTrip(r *http.Request) (*http.Response, error) {
	for r.Body != nil && r.Context().Err() == nil {
		if _, err := io.CopyN(io.Discard, r.Body, 10_000); err != nil {
			break
		}
		time.Sleep(time.Second)
	}
	if l.isGateway {
		time.Sleep(25 * time.Second)
		return &http.Response{StatusCode: http.StatusGatewayTimeout, Body: http.NoBody, Request: r}, nil
	}
	if l.isSilent {
		<-r.Context().Done()
	}
	return &http.Response{StatusCode: http.StatusOK, Body: http.NoBody, Request: r}, r.Context().Err()
}

func TestUploadIsCutOnlyWithoutProgress(t *testing.T) {
	for link, want := range map[slowLink]error{{}: nil, {isSilent: true}: context.DeadlineExceeded, {isGateway: true}: context.DeadlineExceeded} {
		synctest.Test(t, func(t *testing.T) {
			client, err := minio.New("127.0.0.1", &minio.Options{Creds: credentials.NewStaticV4("test", "secret", ""), Region: "us-east-1", Transport: link})
			if err != nil {
				t.Fatal(err)
			}
			m := uploads.New(s3.New(client, bucket), [][]byte{[]byte("key")}, time.Hour, slog.New(slog.DiscardHandler))
			begun := time.Now()
			_, err = m.Put(t.Context(), "ann", actors.File{}, filetest.NewZeros(1e6), 1e6)
			if took := time.Since(begun); !errors.Is(err, want) || took > (100+31)*time.Second {
				t.Errorf("%+v: got %v after %s, want %v", link, err, took, want)
			}
			time.Sleep(time.Minute) // for the cleanup
		})
	}
}
