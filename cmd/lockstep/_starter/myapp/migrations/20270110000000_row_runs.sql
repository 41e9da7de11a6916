-- +goose Up
-- A row has an entry while it meets the condition of table.RunWhile, so that it gets one run for that time.
CREATE TABLE row_runs (
	actor_type text NOT NULL,
	row_id     text NOT NULL,
	period     text NOT NULL,    -- random; the run has it too
	has_left   boolean NOT NULL, -- the run's own step has made the row leave the condition
	PRIMARY KEY (actor_type, row_id)
);
