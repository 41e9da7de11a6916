// Package s3 stores uploaded files in a bucket of Amazon S3 or of a server with its API. [New] returns the store for web.Config.Files:
//
//	client, err := minio.New("s3.example.com", &minio.Options{Creds: credentials.NewEnvAWS(), Secure: true})
//	live, err := web.New(rt, web.Config{Files: s3.New(client, "uploads")})
//
// The bucket must exist and should be private. The client needs the rights to get, put, delete and list objects, and to list and abort
// multipart uploads. Lists must show an object as soon as it is written, as those of Amazon S3 do.
//
// The store follows the documented rules of Amazon S3, Cloudflare R2 and Google Cloud Storage. It is tested with SeaweedFS, and with
// mocks of those rules. If the bucket has versions, give it a lifecycle rule that deletes the old ones: each upload leaves one.
//
// A submit waits while the server copies its files within the bucket. Sweep aborts the multipart uploads of a process that has died.
//
// S3 needs the length of a part before its content. So each running upload has a file in os.TempDir, which holds one part: 5 MiB, or
// a 9,000th of the field's tag max if that is more.
package s3

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/internal/stall"
)

const (
	minPart    = 5 << 20         // the least that S3 accepts
	maxPart    = 5<<30 - minPart // the most that R2 accepts
	equalParts = 9000            // of the 10,000 that an object can have
	abortWait  = 30 * time.Second
)

// New returns a Store that keeps files in a bucket. It sends no request.
func New(client *minio.Client, bucket string) files.Store {
	if client == nil || bucket == "" {
		panic("s3: New needs a client and the name of a bucket")
	}
	return &store{client: client, core: minio.Core{Client: client}, bucket: bucket}
}

type store struct {
	client *minio.Client
	core   minio.Core
	bucket string
}

// Put does not use the client's PutObject, which holds a whole part in memory if the length is not known.
func (s *store) Put(ctx context.Context, name string, content io.Reader) error {
	spool, err := os.CreateTemp("", "lockstep-part-")
	if err != nil {
		return fmt.Errorf("s3: put: %w", err)
	}
	if os.Remove(spool.Name()) != nil { // Windows cannot remove an open file
		defer func() { _ = os.Remove(spool.Name()) }()
	}
	defer func() { _ = spool.Close() }()
	p := &parts{content: content, spool: spool, buffer: make([]byte, 32<<10)}
	if limited, ok := content.(*io.LimitedReader); ok {
		p.limit = limited.N
	}
	switch err = p.next(); {
	case err != nil:
	case p.last:
		_, err = s.core.PutObject(ctx, s.bucket, name, p.reader(ctx), p.size, "", p.digest, minio.PutObjectOptions{DisableContentSha256: true})
	default:
		err = s.assemble(ctx, name, func(id string) ([]minio.CompletePart, error) { return s.putParts(ctx, name, id, p) })
	}
	return failure("put", err)
}

// assemble makes an object of the parts that send stores in a multipart upload. If that fails, it deletes the parts.
func (s *store) assemble(ctx context.Context, name string, send func(id string) ([]minio.CompletePart, error)) error {
	id, err := s.core.NewMultipartUpload(ctx, s.bucket, name, minio.PutObjectOptions{})
	if err != nil {
		return err
	}
	stored, err := send(id)
	if err == nil {
		_, err = s.core.CompleteMultipartUpload(ctx, s.bucket, name, id, stored, minio.PutObjectOptions{})
	}
	if err != nil {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), abortWait)
		defer cancel()
		_ = s.core.AbortMultipartUpload(ctx, s.bucket, name, id) // if this fails, Sweep does it
	}
	return err
}

// putParts stores the current part and all that follow it.
func (s *store) putParts(ctx context.Context, name, id string, p *parts) (stored []minio.CompletePart, _ error) {
	for p.size > 0 {
		part, err := s.core.PutObjectPart(ctx, s.bucket, name, id, p.number, p.reader(ctx), p.size,
			minio.PutObjectPartOptions{Sha256Hex: p.digest, DisableContentSha256: true})
		if err != nil {
			return nil, err
		}
		stored = append(stored, minio.CompletePart{PartNumber: p.number, ETag: part.ETag})
		if p.last {
			break
		}
		if err := p.next(); err != nil {
			return nil, err
		}
	}
	return stored, nil
}

// partSize returns the size of a part, counted from 1, in an object of at most limit bytes. Cloudflare R2 requires that all parts but
// the last are equal. They grow only if the limit is 0 for unknown, and the object would have too many otherwise.
func partSize(number int, limit int64) int64 {
	size := min(max(minPart, limit/equalParts+1), maxPart)
	if number > equalParts {
		size <<= 1 + (number-equalParts)/100
	}
	return min(size, maxPart)
}

// parts cuts a stream into parts. The spool has the current one, which the other fields describe.
type parts struct {
	content io.Reader
	limit   int64 // the most bytes that content can have; 0 if that is not known
	spool   *os.File
	buffer  []byte

	number int // from 1
	size   int64
	digest string
	last   bool
}

// next reads the next part.
func (p *parts) next() (err error) {
	p.number++
	full := partSize(p.number, p.limit)
	hash := sha256.New()
	p.size, err = io.CopyBuffer(io.MultiWriter(io.NewOffsetWriter(p.spool, 0), hash), io.LimitReader(p.content, full), p.buffer)
	p.digest, p.last = hex.EncodeToString(hash.Sum(nil)), p.size < full
	return err
}

// reader returns the current part. It can seek, so the client can retry a request.
func (p *parts) reader(ctx context.Context) io.Reader {
	return stall.Reporting(ctx, io.NewSectionReader(p.spool, 0, p.size))
}

func (s *store) Open(ctx context.Context, name string) (io.ReadSeekCloser, error) {
	object, err := s.client.GetObject(ctx, s.bucket, name, minio.GetObjectOptions{})
	if err != nil {
		return nil, failure("open", err)
	}
	if _, err := object.Stat(); err != nil { // GetObject has sent no request
		_ = object.Close()
		return nil, failure("open", err)
	}
	return object, nil
}

func (s *store) List(ctx context.Context, folder string) (names []string, err error) {
	for object := range s.client.ListObjectsIter(ctx, s.bucket, minio.ListObjectsOptions{Prefix: folder + "/", Recursive: true}) {
		if object.Err != nil {
			return nil, failure("list", object.Err)
		}
		names = append(names, object.Key)
	}
	return names, failure("list", ctx.Err()) // the iterator ends silently with its context
}

func (s *store) Delete(ctx context.Context, name string) error {
	if err := failure("delete", s.client.RemoveObject(ctx, s.bucket, name, minio.RemoveObjectOptions{})); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// nameOfCopy matches the names to which the library copies uploads. Other programs can have multipart uploads in the same bucket.
var nameOfCopy = regexp.MustCompile(`^[0-9a-f]{40}/[0-9a-f]{16}-[0-9A-Z]+$`)

func (s *store) Sweep(ctx context.Context, folder string, before time.Time) (last error) {
	for object := range s.client.ListObjectsIter(ctx, s.bucket, minio.ListObjectsOptions{Prefix: folder + "/", Recursive: true}) {
		if object.Err != nil {
			return failure("list", object.Err)
		}
		stall.Progress(ctx)
		if object.LastModified.Before(before) {
			last = cmp.Or(s.Delete(ctx, object.Key), last)
		}
	}
	for upload := range s.client.ListIncompleteUploads(ctx, s.bucket, "", true) {
		stall.Progress(ctx)
		err := upload.Err
		if err == nil && (strings.HasPrefix(upload.Key, folder+"/") || nameOfCopy.MatchString(upload.Key)) {
			err = s.abortIfOld(ctx, upload, before)
		}
		if err != nil && minio.ToErrorResponse(err).Code != minio.NoSuchUpload {
			last = failure("abort unfinished uploads", err)
		}
	}
	return last
}

func (s *store) abortIfOld(ctx context.Context, upload minio.ObjectMultipartInfo, before time.Time) error {
	begun := upload.Initiated
	if begun.IsZero() { // SeaweedFS does not report it
		list, err := s.core.ListObjectParts(ctx, s.bucket, upload.Key, upload.UploadID, 0, 1)
		if err != nil || len(list.ObjectParts) == 0 {
			return err
		}
		begun = list.ObjectParts[0].LastModified
	}
	if begun.IsZero() || !begun.Before(before) {
		return nil
	}
	return s.core.AbortMultipartUpload(ctx, s.bucket, upload.Key, upload.UploadID)
}

// failure translates an error of the client.
func failure(doing string, err error) error {
	switch {
	case err == nil:
		return nil
	case minio.ToErrorResponse(err).Code == minio.NoSuchKey:
		err = fs.ErrNotExist
	}
	return fmt.Errorf("s3: %s: %w", doing, err)
}
