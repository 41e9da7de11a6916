package s3_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/files/s3"
	"github.com/lockstep-go/lockstep/web/internal/filetest"
	"github.com/lockstep-go/lockstep/web/internal/uploads"
)

// A rule answers the requests that a service treats differently from SeaweedFS, and reports whether it has answered.
type rule func(w http.ResponseWriter, r *http.Request) bool

// behind returns a store whose requests meet a rule before they reach the server of a client.
func behind(t *testing.T, client *minio.Client, apply rule) files.Store {
	proxy := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(client.EndpointURL())
			r.Out.Host = r.In.Host // it is signed
		},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) },
	}
	mock := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !apply(w, r) {
			proxy.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(mock.Close)
	return s3.New(connect(t, mock.Listener.Addr().String()), bucket)
}

func refuse(w http.ResponseWriter, status int, code, message string) bool {
	w.WriteHeader(status)
	_, _ = fmt.Fprintf(w, "<Error><Code>%s</Code><Message>%s</Message></Error>", code, message)
	return true
}

func isCopy(r *http.Request) bool     { return r.Header.Get("X-Amz-Copy-Source") != "" }
func isPartCopy(r *http.Request) bool { return isCopy(r) && r.URL.Query().Has("partNumber") }

// google is the rule of Google Cloud Storage, which has no UploadPartCopy.
func google(w http.ResponseWriter, r *http.Request) bool {
	return isPartCopy(r) && refuse(w, http.StatusBadRequest, "NotImplemented", "UploadPartCopy is not implemented.")
}

// cloudflare has the rules of R2: all parts but the last have one size, the last is not larger, and some headers are not implemented.
type cloudflare struct {
	mu          sync.Mutex
	sizes       map[string]map[int]int64 // by upload and part
	wholeCopies int
}

func (c *cloudflare) apply(w http.ResponseWriter, r *http.Request) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, header := range []string{"X-Amz-Acl", "X-Amz-Tagging", "X-Amz-Tagging-Directive", "X-Amz-Copy-Source-If-Match"} {
		if r.Header.Get(header) != "" {
			return refuse(w, http.StatusNotImplemented, "NotImplemented", header+" is not implemented.")
		}
	}
	upload := r.URL.Query().Get("uploadId")
	number, _ := strconv.Atoi(r.URL.Query().Get("partNumber"))
	switch {
	case number > 0:
		if c.sizes[upload] == nil {
			c.sizes[upload] = map[int]int64{}
		}
		c.sizes[upload][number] = sizeOfPart(r)
	case isCopy(r):
		c.wholeCopies++
	case upload != "" && r.Method == http.MethodPost:
		sizes := c.sizes[upload]
		for number, size := range sizes {
			if size > sizes[1] || size < sizes[1] && number < len(sizes) {
				return refuse(w, http.StatusBadRequest, "InvalidPart", fmt.Sprint("All non-trailing parts must have the same size: ", sizes))
			}
		}
	}
	return false
}

func sizeOfPart(r *http.Request) int64 {
	var first, last int64
	if _, err := fmt.Sscanf(r.Header.Get("X-Amz-Copy-Source-Range"), "bytes=%d-%d", &first, &last); err != nil {
		return r.ContentLength
	}
	return last - first + 1
}

func digestOf(t *testing.T, s files.Store, name string) []byte {
	t.Helper()
	f, err := s.Open(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	hash := sha256.New()
	if _, err := io.Copy(hash, f); err != nil {
		t.Fatal(err)
	}
	return hash.Sum(nil)
}

// unfinished returns the names of the multipart uploads that have not ended.
func unfinished(t *testing.T, client *minio.Client) (names []string) {
	t.Helper()
	for upload := range client.ListIncompleteUploads(t.Context(), bucket, "", true) {
		if upload.Err != nil {
			t.Fatal(upload.Err)
		}
		names = append(names, upload.Key)
	}
	slices.Sort(names)
	return names
}

// testServices copies a file that needs three parts, behind the rules of other services.
func testServices(t *testing.T, client *minio.Client) {
	const source, size = "source/a", 150_000_001
	r2 := &cloudflare{sizes: map[string]map[int]int64{}}
	hash := sha256.New()
	content := io.TeeReader(io.LimitReader(rand.NewChaCha8([32]byte{}), size), hash)
	if err := behind(t, client, r2.apply).Put(t.Context(), source, content); err != nil {
		t.Fatal(err)
	}
	checkCopy := func(t *testing.T, s files.Store, name string) {
		t.Helper()
		if err := s.Copy(t.Context(), source, name); err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(digestOf(t, s3.New(client, bucket), name), hash.Sum(nil)) {
			t.Error("the copy has another content")
		}
		if left := unfinished(t, client); len(left) > 0 {
			t.Errorf("the uploads %q are unfinished", left)
		}
	}

	t.Run("Cloudflare R2 gets parts of equal size", func(t *testing.T) {
		checkCopy(t, behind(t, client, r2.apply), "r2/a")
		if r2.wholeCopies > 0 {
			t.Errorf("the copy in parts has failed: %v", r2.sizes)
		}
	})
	t.Run("Google Cloud Storage copies without parts", func(t *testing.T) {
		checkCopy(t, behind(t, client, google), "google/a")
	})
	t.Run("an error in an answer with the status 200 fails the copy", func(t *testing.T) {
		s := behind(t, client, func(w http.ResponseWriter, r *http.Request) bool {
			return isCopy(r) && refuse(w, http.StatusOK, "AccessDenied", "Amazon S3 sends the status before it has copied.")
		})
		err := s.Copy(t.Context(), source, "failed/a")
		if names, _ := s.List(t.Context(), "failed"); err == nil || len(names)+len(unfinished(t, client)) > 0 {
			t.Errorf("got %v, the objects %q and the uploads %q", err, names, unfinished(t, client))
		}
	})
	t.Run("a copy that is given up leaves no parts", func(t *testing.T) {
		ctx, giveUp := context.WithCancel(t.Context())
		defer giveUp()
		s := behind(t, client, func(_ http.ResponseWriter, r *http.Request) bool {
			if isPartCopy(r) {
				giveUp()
				<-r.Context().Done()
			}
			return isPartCopy(r)
		})
		if err := s.Copy(ctx, source, "given-up/a"); !errors.Is(err, context.Canceled) || len(unfinished(t, client)) > 0 {
			t.Errorf("got %v and the uploads %q", err, unfinished(t, client))
		}
	})
	t.Run("the limit of the content sets the size of its parts", func(t *testing.T) {
		s := behind(t, client, func(w http.ResponseWriter, r *http.Request) bool {
			return r.URL.Query().Has("uploads") && refuse(w, http.StatusForbidden, "AccessDenied", "One part is enough.")
		})
		if err := s.Put(t.Context(), "limited/a", io.LimitReader(filetest.NewZeros(6<<20), 100<<30)); err != nil {
			t.Error(err)
		}
	})
}

// nameOfACopy returns a name that the library has given to the copy of an upload.
func nameOfACopy(t *testing.T, store files.Store) string {
	m := uploads.New(store, [][]byte{[]byte("key")}, time.Hour, slog.Default())
	u, err := m.Put(t.Context(), "ann", actors.File{Key: strings.Repeat("a1", 20)}, strings.NewReader("x"), 1)
	if err != nil {
		t.Fatal(err)
	}
	name, err := m.Keep(t.Context(), u)
	if err != nil {
		t.Fatal(err)
	}
	return name
}

// testSweep leaves the uploads of a process that was killed, and one of another program.
func testSweep(t *testing.T, client *minio.Client) {
	core, store := minio.Core{Client: client}, s3.New(client, bucket)
	names := []string{nameOfACopy(t, store), "backups/database", "lockstep-unused/a"}
	for _, name := range names {
		id, err := core.NewMultipartUpload(t.Context(), bucket, name, minio.PutObjectOptions{})
		if err == nil {
			_, err = core.PutObjectPart(t.Context(), bucket, name, id, 1, strings.NewReader("x"), 1, minio.PutObjectPartOptions{})
		}
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = core.AbortMultipartUpload(context.Background(), bucket, name, id) })
	}
	err := store.Sweep(t.Context(), "lockstep-unused", time.Now().Add(-time.Hour))
	if left := unfinished(t, client); err != nil || !slices.Equal(left, names) {
		t.Errorf("of the uploads that are running, Sweep has left %q: %v", left, err)
	}
	err = store.Sweep(t.Context(), "lockstep-unused", time.Now().Add(time.Hour))
	if left := unfinished(t, client); err != nil || !slices.Equal(left, names[1:2]) {
		t.Errorf("Sweep has left %q, want only the upload of the other program: %v", left, err)
	}
}
