-- name: ReadySetBack
-- Messages that were due before the clock was set back are due now (G5).
UPDATE lockstep_ready x FORCE INDEX (lockstep_ready_pick) SET x.due_at = @now
WHERE x.priority IN (-1, 0, 1) AND x.due_at > @now AND x.due_at <= @before

-- name: EffectsSetBack
-- Effects that were due before the clock was set back are due now (G5).
UPDATE lockstep_effects x FORCE INDEX (lockstep_effects_due) SET x.due_at = @now
WHERE x.state = 'pending' AND x.owner IS NULL AND x.due_at > @now AND x.due_at <= @before

-- name: SendsSetBack
-- After the clock was set back, messages between actors are delivered now, unless they are parked behind another. Those that were
-- available stay available (G5).
UPDATE lockstep_sends x FORCE INDEX (lockstep_sends_due) SET
	x.available_at = CASE WHEN x.available_at BETWEEN @now AND @before AND x.available_at <= x.due_at THEN @now ELSE x.available_at END, x.due_at = @now
WHERE x.due_at > @now AND x.due_at < 9223372036854775807
