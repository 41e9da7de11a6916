package storetest

// fingerprintOf returns the fingerprint that FindKey finds, or "unused".
func (w *world) fingerprintOf(actor, idempotencyKey string) string {
	w.Helper()
	fingerprint, found, err := w.FindKey(w.ctx(), key(actor), idempotencyKey)
	w.must(err)
	if !found {
		return "unused"
	}
	return fingerprint
}

var keyTests = []test{
	{"S34/a_key_is_found_in_its_actor_until_that_is_destroyed", func(w *world) {
		want(w, "without an actor", w.fingerprintOf("a", "Key"), "unused")
		e := message("a")
		e.Message.IdempotencyKey, e.Message.Fingerprint = "Key", "first"
		w.enqueue(e)
		want(w, "waiting", w.fingerprintOf("a", "Key"), "first")
		w.done(&w.take("p").Turn)
		want(w, "handled", w.fingerprintOf("a", "Key"), "first")
		want(w, "in other letters", w.fingerprintOf("a", "key"), "unused")
		w.tell("b")
		want(w, "in another actor", w.fingerprintOf("b", "Key"), "unused")
		w.destroy("a")
		want(w, "destroyed", w.fingerprintOf("a", "Key"), "unused")
	}},
}
