package s3

import (
	"context"
	"errors"
	"sync"

	"github.com/minio/minio-go/v7"

	"github.com/lockstep-go/lockstep/web/internal/stall"
)

const (
	copyPart    = 64 << 20 // a submit waits for its copies, so a larger file is copied in concurrent parts
	copyThreads = 8
)

// Copy tries one request for the whole object if a copy in parts fails. Google Cloud Storage and some other services have no
// UploadPartCopy, and they do not report that with a common error.
func (s *store) Copy(ctx context.Context, from, to string) error {
	info, err := s.client.StatObject(ctx, s.bucket, from, minio.StatObjectOptions{})
	if err != nil {
		return failure("copy", err)
	}
	var inParts error
	if info.Size > copyPart {
		err := s.assemble(ctx, to, func(id string) ([]minio.CompletePart, error) { return s.copyParts(ctx, from, to, id, info.Size) })
		if inParts = failure("copy in parts", err); err == nil || ctx.Err() != nil {
			return inParts
		}
	}
	_, err = s.client.CopyObject(ctx, minio.CopyDestOptions{Bucket: s.bucket, Object: to}, minio.CopySrcOptions{Bucket: s.bucket, Object: from})
	if err != nil {
		return errors.Join(inParts, failure("copy", err))
	}
	return nil
}

// copyParts copies an object into a multipart upload. It does not use the client's ComposeObject, whose parts differ in size.
func (s *store) copyParts(ctx context.Context, from, to, id string, size int64) ([]minio.CompletePart, error) {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	each := max(copyPart, partSize(1, size))
	copied := make([]minio.CompletePart, (size+each-1)/each)
	var threads sync.WaitGroup
	for first := range copyThreads {
		threads.Go(func() {
			for i := first; i < len(copied) && ctx.Err() == nil; i += copyThreads {
				start := int64(i) * each
				part, err := s.core.CopyObjectPart(ctx, s.bucket, from, s.bucket, to, id, i+1, start, min(each, size-start), nil)
				if err == nil && part.ETag == "" { // Amazon S3 can send an error with the status 200
					err = errors.New("the server has not copied a part")
				}
				if err != nil {
					fail(err)
				}
				copied[i] = part
				stall.Progress(ctx)
			}
		})
	}
	threads.Wait()
	return copied, context.Cause(ctx)
}
