package s3

import "testing"

func TestS23_PartsAreEqualAndFewEnough(t *testing.T) {
	// sizesOf returns the sizes that the parts of an object have, without the last part's.
	sizesOf := func(size, limit int64) map[int64]bool {
		sizes := map[int64]bool{}
		for number, left := 1, size; left > 0; number++ {
			part := partSize(number, limit)
			if number > 10_000 || part < 5<<20 || part > 5<<30 {
				t.Fatalf("part %d of %d bytes has %d", number, size, part)
			}
			sizes[part] = true
			left -= part
		}
		return sizes
	}
	for _, size := range []int64{1, 5<<30 + 1, 9000 * 5 << 20, 9000*5<<20 + 1, 100e9, 4096 << 30} {
		if sizes := sizesOf(size, size); len(sizes) != 1 {
			t.Errorf("%d bytes have parts of the sizes %v", size, sizes)
		}
	}
	if sizes := sizesOf(40<<30, 0); len(sizes) != 1 {
		t.Errorf("without a limit, 40 GiB have parts of the sizes %v", sizes)
	}
	sizesOf(900<<30, 0)
}
