CREATE TABLE IF NOT EXISTS agents (
  name     text PRIMARY KEY,
  sees_all boolean NOT NULL -- false: only the tickets that are assigned to the agent
);

CREATE TABLE IF NOT EXISTS tickets (
  id       bigserial PRIMARY KEY,
  subject  text NOT NULL,
  customer text NOT NULL,
  status   text NOT NULL DEFAULT 'open' CHECK (status IN ('open', 'closed')),
  priority bigint NOT NULL DEFAULT 2 CHECK (priority BETWEEN 1 AND 3),
  assignee text NOT NULL DEFAULT ''
);
CREATE INDEX IF NOT EXISTS tickets_priority ON tickets (priority, id);
CREATE INDEX IF NOT EXISTS tickets_assignee ON tickets (assignee, id);

CREATE TABLE IF NOT EXISTS replies (
  id        bigserial PRIMARY KEY,
  ticket_id bigint NOT NULL REFERENCES tickets ON DELETE CASCADE,
  author    text NOT NULL,
  body      text NOT NULL
);
CREATE INDEX IF NOT EXISTS replies_ticket ON replies (ticket_id, id);
