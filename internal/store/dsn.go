package store

// InvalidDSN reports a DSN that a driver cannot open. Reason never quotes the DSN, because a mistyped DSN may have a password in
// any position.
type InvalidDSN struct {
	Dialect string // of the driver
	Reason  string
}

func (e *InvalidDSN) Error() string {
	return "the DSN cannot be used (it is not shown, as it may hold a password): " + e.Reason
}
