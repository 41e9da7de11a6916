package outbox

// Hold makes all frames wait until Release, as if the page did not read. Only the close frame of End passes.
func (o *Outbox) Hold() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.held = true
}

// Release ends Hold. The caller flushes the outbox.
func (o *Outbox) Release() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.held = false
	o.signalProgress()
}

// WaitForRelease returns at once unless the outbox is held, and otherwise after Release or when the connection is over.
func (o *Outbox) WaitForRelease() {
	if o.mu.Lock(); o.held && o.ending == nil {
		o.waitForProgress()
	}
	o.mu.Unlock()
}
