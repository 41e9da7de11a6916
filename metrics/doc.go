// Package metrics exports the figures of a runtime and its pages to Prometheus.
//
// [New] returns the [Metrics]. [Metrics.Event], [Metrics.ReadStatus] and [Metrics.Hub] collect the figures, and [Metrics.Handler] serves them.
// No other package imports this one, so a program that does not use it does not link Prometheus' client.
//
//	m := metrics.New()
//	rt, err := runtime.Open(ctx, db, runtime.Config{Events: m.Event, …})
//	m.ReadStatus(10*time.Second, func(ctx context.Context) (runtime.Status, error) { return rt.Admin().Status(asOperator(ctx)) })
//	live, err := web.New(rt, web.Config{Metrics: m.Hub(), …})
//	http.Handle("/metrics", m.Handler()) // or prometheus.MustRegister(m)
//
// Labels are names from the program's code (actor types, operations, effects, forms) and closed lists. They are never ids, so their number is bounded
// and they name no person. docs/reference/events.md lists all metrics. Their names begin with "lockstep_".
//
// # Values of labels
//
//	waiting_seconds           work: ready, effects, reminders, sends
//	work                      work: ready, delayed, paused, claimed, queued, effects_due, effects_pending, effects_failed,
//	                          reminders_due, sends_due, dead_letters_open, runs_unfinished, runs_blocked
//	failing                   name: see runtime.Status.Failing; a name has a series only while its work keeps failing
//	processes                 state: running, draining, stale, stopped
//	messages_total            outcome: enqueued, duplicate, full, conflict, refused, failed
//	turns_total               outcome: completed, rejected, retried, failed, handed_back, lost
//	activations_total         outcome: lost, failed, incompatible (with a run), unreleased
//	effects_total             outcome: completed, rejected, retried, failed, handed_back, unrecorded
//	broadcasts_total          outcome: published, taken_over
//	flush_trouble_total       outcome: retried, failed
//	connections_closed_total  reason: slow, pending, silent, flood, revoked, operator, renewed, drained, full, each, version, early
//	subscribes_refused_total  reason: denied, unknown, bad_token, stale, limit, bad_request, later, undecided, newer, error
//	gaps_total                found: news, comparison, silent (another build)
//	rights_withdrawn_total    found: recheck, render
//	revocations_total         of: viewer, actor
//	form_requests_total       kind: submit, validation, render, step, probe, upload
//	                          outcome: accepted, unfinished, refused, failed, abandoned (see web.FormMetrics)
//
// # Alerts to begin with
//
//	failing                     > 0 for 2 min
//	waiting_seconds             above 30 s, or 1 min for effects, for 2 min
//	work                        dead_letters_open or effects_failed grows; runs_blocked > 0; queued at twice the usual; paused > 0 for a day
//	processes                   stale > 0 for 2 min; running below what is deployed
//	status_up                   0 for 2 min: the database does not answer
//	messages_total              full > 0: a mailbox is at its limit
//	turns_total                 retried and failed above 1 %; lost > 0 outside of deploys
//	turn_seconds                p99 above what the application promises
//	turn_wait_seconds           p99 > 1 s; with origin="reminder" it is the lag of reminders
//	activations_total           failed > 0: this build cannot load what is stored
//	dead_letters_total          > 0
//	messages_dropped_total      > 0: a handler rejects messages for which no caller waits
//	effects_total               retried above 5 %; failed or unrecorded > 0
//	effect_seconds              p99 near EffectTimeout
//	reminders_total             none while there usually are some; the same for sends_total
//	broadcasts_total            taken_over > 0: processes die or hang
//	flush_seconds               p99 > 250 ms
//	flush_items                 always near 256: the database is the limit
//	flush_trouble_total         failed > 0; retried or flush_busy_total at twice the usual: the application has long transactions
//	heartbeat_failures_total    > 0 for 1 min
//	processes_recovered_total   > 0: a process died
//	part_restarts_total         > 0
//	pass_failures_total         > 0 for 2 min
//	connections                 above 80 % of MaxConns; half of what it was 5 min ago
//	subscribes_waiting          > 0 for 1 min: reads or policies are too slow, or Resyncs is too low
//	frames_total                none while broadcasts go on
//	fragments_conflated_total   above a tenth of the frames: clients are slow, or commits are faster than updates
//	connections_closed_total    full > 0; flood or each rises: an abusive client; pending > 0: a page exceeds MaxPending; version outside of deploys
//	subscribes_refused_total    later for 1 min; error > 0; bad_token rises; limit > 0: a page is too large
//	gaps_total                  comparison > 0 for 5 min: the bus loses hints
//	rights_withdrawn_total      recheck rises: rights are withdrawn without Revoke
//	revocations_total           twice the usual
//	render_seconds              p99 > 50 ms: the page's other components wait
//	render_failures_total       > 0
//	form_requests_total         failed > 0 for 1 min; unfinished > 0: actors are slow or paused; refused at twice the usual
//	form_request_seconds        p99 > 1 s with kind="submit"
//
// # Concurrency
//
// A Metrics is safe for concurrent use. It starts no goroutine and needs no Close.
package metrics
