package s3_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/lockstep-go/lockstep/web/files/s3"
	"github.com/lockstep-go/lockstep/web/internal/filetest"
)

const bucket = "uploads"

// startSeaweedFS starts a server on ports of 127.0.0.1, and returns a client when its bucket takes objects. The server
// waits for volume servers in its first 15 seconds, which delays one of the first writes.
func startSeaweedFS(t *testing.T) *minio.Client {
	weed, err := exec.LookPath("weed")
	if err != nil && (os.Getenv("LOCKSTEP_TEST_REQUIRE_S3") == "1" || os.Getenv("LOCKSTEP_TEST_FULL") == "1") {
		t.Fatal(err)
	} else if err != nil {
		t.Skip("SeaweedFS (weed) is not installed")
	}
	for range 3 { // another test can take a port before the server has it
		if client := tryToStart(t, weed); client != nil {
			return client
		}
	}
	t.Fatal("SeaweedFS does not start")
	return nil
}

func tryToStart(t *testing.T, weed string) *minio.Client {
	dir := t.TempDir()
	config := filepath.Join(dir, "s3.json")
	if err := os.WriteFile(config, []byte(`{"identities": [{"name": "test", "credentials": [{"accessKey": "test", "secretKey": "secret"}],
		"actions": ["Admin", "Read", "Write", "List"]}]}`), 0o600); err != nil {
		t.Fatal(err)
	}
	args := []string{"-logtostderr", "server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.peers=none",
		"-master.electionTimeout=1s",
		"-master.volumeSizeLimitMB=2048", "-volume.max=30", "-volume.minFreeSpace=0", "-filer.localSocket=filer.sock",
		"-s3", "-s3.config=" + config, "-s3.port.iceberg=0", "-s3.localSocket=s3.sock"}
	var address string
	var reserved []net.Listener
	for _, flag := range []string{"master.port", "master.port.grpc", "volume.port", "volume.port.grpc", "filer.port", "filer.port.grpc", "s3.port.grpc", "s3.port"} {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		reserved, address = append(reserved, l), l.Addr().String()
		port := l.Addr().(*net.TCPAddr).Port
		args = append(args, fmt.Sprintf("-%s=%d", flag, port))
		if part, ok := strings.CutSuffix(flag, ".port.grpc"); ok {
			t.Cleanup(func() { _ = os.Remove(fmt.Sprintf("/tmp/seaweedfs-%s-grpc-%d.sock", part, port)) }) // no flag moves it
		}
	}
	for _, l := range reserved {
		_ = l.Close()
	}
	var log strings.Builder
	server := exec.Command(weed, args...)
	server.Dir, server.Env, server.Stderr = dir, []string{"HOME=" + dir}, &log
	killWithTests(server)
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	running, ended := context.WithTimeout(context.Background(), 4*time.Minute)
	done := make(chan struct{})
	go func() { _ = server.Wait(); ended(); close(done) }()
	stop := func() { _ = server.Process.Kill(); <-done }
	t.Cleanup(stop)

	client := connect(t, address)
	var err error
	for running.Err() == nil {
		_ = client.MakeBucket(running, bucket, minio.MakeBucketOptions{})
		if err = s3.New(client, bucket).Put(running, "ready/a", filetest.NewZeros(1<<20)); err == nil {
			return client
		}
		time.Sleep(100 * time.Millisecond)
	}
	stop()
	t.Logf("%v\n%s", err, &log)
	return nil
}

func connect(t *testing.T, address string) *minio.Client {
	client, err := minio.New(address, &minio.Options{Creds: credentials.NewStaticV4("test", "secret", ""), Region: "us-east-1"})
	if err != nil {
		t.Fatal(err)
	}
	return client
}

func TestS23_S3IsAStore(t *testing.T) {
	client := startSeaweedFS(t)
	store := s3.New(client, bucket)
	filetest.Run(t, store)
	if left := unfinished(t, client); len(left) > 0 {
		t.Errorf("a failed Put has left the uploads %q", left)
	}

	t.Run("Sweep ends the uploads and copies of a killed process", func(t *testing.T) { testSweep(t, client) })
	t.Run("other services", func(t *testing.T) { testServices(t, client) })
	t.Run("a large file needs little memory", func(t *testing.T) {
		size := int64(21 << 20)
		if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
			size = 1 << 30
		}
		content := filetest.NewZeros(size)
		if err := store.Put(t.Context(), "large/a", content); err != nil {
			t.Fatal(err)
		}
		t.Logf("%d bytes: the heap grew by %d", size, content.Growth())
		if content.Growth() > 8e6 {
			t.Error("that is more than 8 MB")
		}
		if err := store.Copy(t.Context(), "large/a", "large/b"); err != nil {
			t.Fatal(err)
		}
		f, err := store.Open(t.Context(), "large/b")
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = f.Close() }()
		if n, err := io.Copy(io.Discard, f); n != size || err != nil {
			t.Errorf("read %d bytes, %v", n, err)
		}
	})
}
