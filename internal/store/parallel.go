package store

// Parallel is a Store whose throughput is higher with concurrent flushes. Flushes returns how many to run at once. The caller
// must not put items of one actor into concurrent flushes.
type Parallel interface {
	Flushes() int
}
