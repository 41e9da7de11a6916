-- name: ReadySetBack
-- Messages that were due before the clock was set back are due now (G5).
UPDATE lockstep_ready SET due_at = @now WHERE priority IN (-1, 0, 1) AND due_at > @now AND due_at <= @before

-- name: EffectsSetBack
-- Effects that were due before the clock was set back are due now (G5).
UPDATE lockstep_effects SET due_at = @now WHERE state = 'pending' AND owner IS NULL AND due_at > @now AND due_at <= @before

-- name: SendsSetBack
-- After the clock was set back, messages between actors are delivered now, unless they are parked behind another. Those that were
-- available stay available (G5).
UPDATE lockstep_sends SET
	available_at = CASE WHEN available_at BETWEEN @now AND @before AND available_at <= due_at THEN @now ELSE available_at END, due_at = @now
WHERE due_at > @now AND due_at < 9223372036854775807
