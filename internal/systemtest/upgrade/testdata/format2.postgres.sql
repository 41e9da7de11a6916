-- Format 2, as testdata/app of commit 88dba65 has left it. Written by TestWriteDumps; do not edit.
CREATE FUNCTION public.lockstep_live_sales_16a6269b() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  IF current_setting('lockstep.lockstep_live_sales_16a6269b', true) = 'counted' THEN
    RETURN NULL;
  END IF;
  IF (CASE WHEN has_schema_privilege(to_regnamespace('"public"'), 'USAGE')
      THEN has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'SELECT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'INSERT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'UPDATE') END) THEN
    INSERT INTO "public".lockstep_row_changes AS c VALUES ('sales/rows', pg_backend_pid(), 1 + (random() * 1048575)::int)
    ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
    PERFORM set_config('lockstep.lockstep_live_sales_16a6269b', 'counted', true);
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION public.lockstep_mark_changed(name text) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
	INSERT INTO "public".lockstep_row_changes AS c VALUES (name, pg_backend_pid(), 1 + (random() * 1048575)::int)
	ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
EXCEPTION WHEN undefined_table THEN
	RETURN;
END $$;
CREATE TABLE public.lockstep_audit (
    id text NOT NULL COLLATE pg_catalog."C",
    request_key text NOT NULL COLLATE pg_catalog."C",
    recorded_at bigint NOT NULL,
    operator text NOT NULL COLLATE pg_catalog."C",
    via text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C",
    action text NOT NULL COLLATE pg_catalog."C",
    resource text NOT NULL COLLATE pg_catalog."C",
    resource_id text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL,
    detail text NOT NULL,
    arguments text,
    outcome text NOT NULL COLLATE pg_catalog."C",
    summary text NOT NULL,
    result text
);
CREATE TABLE public.lockstep_broadcasts (
    instance_id text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C",
    actor_type text NOT NULL COLLATE pg_catalog."C",
    actor_id text NOT NULL COLLATE pg_catalog."C",
    revision bigint NOT NULL,
    previous bigint NOT NULL,
    message_id text NOT NULL COLLATE pg_catalog."C",
    names text NOT NULL,
    shared text NOT NULL,
    owner text COLLATE pg_catalog."C",
    claimed_at bigint NOT NULL
);
CREATE TABLE public.lockstep_dead_letters (
    id text NOT NULL COLLATE pg_catalog."C",
    instance_id text NOT NULL COLLATE pg_catalog."C",
    actor_type text NOT NULL COLLATE pg_catalog."C",
    actor_id text NOT NULL COLLATE pg_catalog."C",
    sequence bigint NOT NULL,
    operation text NOT NULL COLLATE pg_catalog."C",
    arguments text,
    origin text NOT NULL,
    idempotency_key text COLLATE pg_catalog."C",
    fingerprint text COLLATE pg_catalog."C",
    attempts bigint NOT NULL,
    max_attempts bigint NOT NULL,
    enqueued_at bigint NOT NULL,
    available_at bigint NOT NULL,
    failed_at bigint NOT NULL,
    error_kind text NOT NULL COLLATE pg_catalog."C",
    error_text text NOT NULL,
    stack text NOT NULL,
    meta text,
    replacement text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.lockstep_effects (
    id text NOT NULL COLLATE pg_catalog."C",
    instance_id text NOT NULL COLLATE pg_catalog."C",
    message_id text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    partition_key text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    priority bigint DEFAULT 0 NOT NULL,
    weight bigint DEFAULT 1 NOT NULL,
    arguments text,
    done text COLLATE pg_catalog."C",
    failed text COLLATE pg_catalog."C",
    attempts bigint DEFAULT 0 NOT NULL,
    max_attempts bigint NOT NULL,
    tried_before bigint DEFAULT 0 NOT NULL,
    owner text COLLATE pg_catalog."C",
    due_at bigint NOT NULL,
    finished_at bigint,
    error_kind text,
    error_text text,
    meta text,
    state text DEFAULT 'pending'::text NOT NULL
);
CREATE TABLE public.lockstep_instances (
    id text NOT NULL COLLATE pg_catalog."C",
    actor_type text NOT NULL COLLATE pg_catalog."C",
    actor_id text NOT NULL COLLATE pg_catalog."C",
    head_sequence bigint DEFAULT 1 NOT NULL,
    next_sequence bigint DEFAULT 1 NOT NULL,
    head_id text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    owner text COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    generation bigint DEFAULT 0 NOT NULL,
    lease_until bigint DEFAULT 0 NOT NULL,
    paused_at bigint,
    revision bigint DEFAULT 0 NOT NULL,
    message_id text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    broadcast_revision bigint DEFAULT 0 NOT NULL,
    broadcast_message_id text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    history_id text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    active boolean DEFAULT false NOT NULL,
    created_at bigint NOT NULL,
    last_used_at bigint NOT NULL,
    codec text DEFAULT 'json'::text NOT NULL,
    state_version bigint DEFAULT 0 NOT NULL,
    state text
)
WITH (fillfactor='70');
CREATE TABLE public.lockstep_journal (
    instance_id text NOT NULL COLLATE pg_catalog."C",
    revision bigint NOT NULL,
    expires_at bigint NOT NULL,
    entry text NOT NULL
);
CREATE TABLE public.lockstep_messages (
    id text NOT NULL COLLATE pg_catalog."C",
    instance_id text NOT NULL COLLATE pg_catalog."C",
    sequence bigint NOT NULL,
    operation text NOT NULL COLLATE pg_catalog."C",
    arguments text,
    origin text NOT NULL,
    idempotency_key text COLLATE pg_catalog."C",
    fingerprint text COLLATE pg_catalog."C",
    attempts bigint NOT NULL,
    max_attempts bigint NOT NULL,
    enqueued_at bigint NOT NULL,
    available_at bigint NOT NULL,
    finished_at bigint,
    status text NOT NULL,
    result text,
    rejection text,
    error_kind text,
    error_text text,
    meta text,
    caller text,
    priority bigint DEFAULT 0 NOT NULL,
    history text,
    history_before text COLLATE pg_catalog."C"
);
CREATE TABLE public.lockstep_paused (
    instance_id text NOT NULL COLLATE pg_catalog."C",
    paused_at bigint NOT NULL
);
CREATE TABLE public.lockstep_presence (
    place text NOT NULL COLLATE pg_catalog."C",
    person text NOT NULL COLLATE pg_catalog."C",
    lease text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL,
    picture text NOT NULL,
    doing text NOT NULL
);
CREATE TABLE public.lockstep_presence_leases (
    id text NOT NULL COLLATE pg_catalog."C",
    lease_until bigint NOT NULL
);
CREATE TABLE public.lockstep_processes (
    id text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL,
    host text NOT NULL,
    pid bigint NOT NULL,
    metadata text,
    started_at bigint NOT NULL,
    beat_at bigint NOT NULL,
    stopped_at bigint,
    watched_until bigint DEFAULT 0 NOT NULL,
    questions text,
    state text NOT NULL,
    CONSTRAINT lockstep_processes_state_check CHECK ((state = ANY (ARRAY['running'::text, 'draining'::text, 'stopped'::text])))
);
CREATE TABLE public.lockstep_queue_limits (
    queue text NOT NULL COLLATE pg_catalog."C",
    partition_key text NOT NULL COLLATE pg_catalog."C",
    full_at bigint NOT NULL,
    stopped_until bigint NOT NULL
);
CREATE TABLE public.lockstep_ready (
    instance_id text NOT NULL COLLATE pg_catalog."C",
    actor_type text NOT NULL COLLATE pg_catalog."C",
    priority bigint DEFAULT 0 NOT NULL,
    due_at bigint NOT NULL
);
CREATE TABLE public.lockstep_reminders (
    id bigint NOT NULL,
    instance_id text NOT NULL COLLATE pg_catalog."C",
    operation text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    actor_type text NOT NULL COLLATE pg_catalog."C",
    arguments text,
    "interval" bigint NOT NULL,
    calendar text DEFAULT ''::text NOT NULL,
    catch_up text NOT NULL,
    next_at bigint NOT NULL,
    due_at bigint NOT NULL,
    tries bigint DEFAULT 0 NOT NULL,
    CONSTRAINT lockstep_reminders_catch_up_check CHECK ((catch_up = ANY (ARRAY['latest'::text, 'all'::text]))),
    CONSTRAINT lockstep_reminders_interval_check CHECK (("interval" >= 0))
);
ALTER TABLE public.lockstep_reminders ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.lockstep_reminders_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.lockstep_reports (
    process text NOT NULL COLLATE pg_catalog."C",
    written_at bigint NOT NULL,
    report bytea NOT NULL
);
CREATE TABLE public.lockstep_revocations (
    "position" bigint NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    principal text NOT NULL COLLATE pg_catalog."C",
    session text NOT NULL COLLATE pg_catalog."C",
    actor text NOT NULL COLLATE pg_catalog."C",
    revoked_at bigint NOT NULL
);
CREATE TABLE public.lockstep_row_changes (
    source text NOT NULL COLLATE pg_catalog."C",
    session integer NOT NULL,
    n bigint NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE public.lockstep_runs (
    instance_id text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C",
    actor_type text NOT NULL COLLATE pg_catalog."C",
    actor_id text NOT NULL COLLATE pg_catalog."C",
    workflow text NOT NULL COLLATE pg_catalog."C",
    status text NOT NULL COLLATE pg_catalog."C",
    result text,
    rejection text,
    error_kind text,
    error_text text,
    first_sequence bigint NOT NULL,
    history_id text NOT NULL COLLATE pg_catalog."C",
    started_at bigint NOT NULL,
    ended_at bigint
);
CREATE TABLE public.lockstep_schema_migrations (
    version bigint NOT NULL,
    identity text NOT NULL,
    database text NOT NULL,
    installed_at bigint NOT NULL
);
CREATE TABLE public.lockstep_sends (
    "position" bigint NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    instance_id text NOT NULL COLLATE pg_catalog."C",
    message_id text NOT NULL COLLATE pg_catalog."C",
    target_type text NOT NULL COLLATE pg_catalog."C",
    target_id text NOT NULL COLLATE pg_catalog."C",
    operation text NOT NULL COLLATE pg_catalog."C",
    arguments text,
    idempotency_key text COLLATE pg_catalog."C",
    fingerprint text COLLATE pg_catalog."C",
    max_attempts bigint NOT NULL,
    available_at bigint NOT NULL,
    due_at bigint NOT NULL,
    tries bigint DEFAULT 0 NOT NULL,
    meta text,
    caller text,
    priority bigint DEFAULT 0 NOT NULL
);
ALTER TABLE public.lockstep_sends ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.lockstep_sends_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.lockstep_tombstones (
    instance_id text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.sales (
    id integer NOT NULL
);
INSERT INTO public.lockstep_audit (id, request_key, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, result) VALUES
	('01a2b1aa-6288-7329-a61d-898ce1b9fb78', '01a2b1aa-6288-7329-a61d-898ce1b9fb78', 1482917063306342, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2b1aa-629b-753d-a0c6-56deb2fffa4f', '01a2b1aa-629b-753d-a0c6-56deb2fffa4f', 1482917063324871, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2b1aa-6836-795e-8029-6aa39ec93a4e', '01a2b1aa-6836-795e-8029-6aa39ec93a4e', 1482917064762191, 'program', '', 'change', 'retry', 'dead_letter', '01a2b1aa-6805-7bf9-8d2e-fb21c005e9a1', '', '', NULL, 'done', 'retried', NULL),
	('01a2b1aa-68e3-7b44-af72-2947469523d1', '01a2b1aa-68e3-7b44-af72-2947469523d1', 1482917064931930, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
	('01a2b1aa-6e96-78b3-be72-f40d2883149e', '01a2b1aa-6e96-78b3-be72-f40d2883149e', 1482917066391380, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
	('01a2b1aa-6eef-7cc3-8048-bec7b760773b', '01a2b1aa-6eef-7cc3-8048-bec7b760773b', 1482917066481021, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL);
INSERT INTO public.lockstep_broadcasts (instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared, owner, claimed_at) VALUES
	('01a2b1aa-6893-7386-a9a5-33cfe7e23a11', '01a2b1aa-689c-7732-8d2d-f49fd819c588', 'profile', 'zoë', 2, 0, '01a2b1aa-689a-7d94-b356-50ae7f51a399', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2b1aa-6201-7ce1-9324-5cd82d5e6b33', 1482917064860844);
INSERT INTO public.lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, failed_at, error_kind, error_text, stack, meta, replacement) VALUES
	('01a2b1aa-678b-740a-a7b7-592f9ed34db0', '01a2b1aa-678e-72b7-8bc6-76eff810a050', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482917064589603, 1482917064594533, 1482917064623211, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2b1aa-6805-7bf9-8d2e-fb21c005e9a1', '01a2b1aa-6806-7664-b5ae-095d35a6f930', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917064710320, 1482917064710320, 1482917064719413, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2b1aa-6843-7976-93e7-cccca831708a'),
	('01a2b1aa-6843-7976-93e7-cccca831708a', '01a2b1aa-6806-7664-b5ae-095d35a6f930', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482917064778768, 1482917064778768, 1482917064801964, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2b1aa-6875-7d8c-b71c-9bcc7795b499', '01a2b1aa-686c-752b-9ee3-e6dea29ea84b', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1482917064835175, 1482917064821882, 1482917064835175, 'idempotency conflict', 'the idempotency key was used with another arguments by message 01a2b1aa-686b-714b-bd05-ef319c09f3d6', '', NULL, ''),
	('01a2b1aa-67c5-7c15-9d2a-cd0b07fff0b5', '01a2b1aa-678e-72b7-8bc6-76eff810a050', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482917064645836, 1482917064654027, 1482917064682769, 'panic', 'panic: broken', 'main.add', NULL, '');
INSERT INTO public.lockstep_effects (id, instance_id, message_id, name, queue, partition_key, priority, weight, arguments, done, failed, attempts, max_attempts, tried_before, owner, due_at, finished_at, error_kind, error_text, meta, state) VALUES
	('01a2b1aa-695d-77ea-b1d8-a67b51ae5ad9', '01a2b1aa-6957-71cf-8fe7-5aaee20da46f', '01a2b1aa-6954-774e-848e-ddb1beb32b68', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2b1aa-6201-7ce1-9324-5cd82d5e6b33', 4951877066303687, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2b1aa-6f40-7e66-883f-94409b57b3b2', '01a2b1aa-6f3e-7b7a-aa95-db30ec312641', '01a2b1aa-6f3c-760d-a1c5-2b94bc6f3a5d', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2b1aa-6201-7ce1-9324-5cd82d5e6b33', 4951877066560940, NULL, NULL, NULL, NULL, 'pending'),
	('01a2b1aa-6909-74c4-b34c-060003e3630d', '01a2b1aa-6907-797a-a261-825add182fb2', '01a2b1aa-6901-7eef-bc2a-02b4062a86dd', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1482917064969399, NULL, NULL, NULL, NULL, 'pending'),
	('01a2b1aa-6909-74d4-8d90-b1b63f7d2905', '01a2b1aa-6907-797a-a261-825add182fb2', '01a2b1aa-6901-7eef-bc2a-02b4062a86dd', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1482917064969399, NULL, NULL, NULL, NULL, 'pending'),
	('01a2b1aa-6eb5-7e16-ad23-dcb784252c29', '01a2b1aa-6eb4-759d-904a-9f5f48c6cb10', '01a2b1aa-6eb2-7332-84fa-2f7eeec99784', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482920666428896, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2b1aa-6f48-7dcd-8e4c-c01bb07a53fb', '01a2b1aa-6f47-71f9-bda9-5d8dddbea532', '01a2b1aa-6f45-7528-a438-5227f3222269', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482917066568893, NULL, NULL, NULL, NULL, 'pending'),
	('01a2b1aa-62b1-7242-ae2d-212a2e4613f8', '01a2b1aa-62a9-7d97-9dcb-03f96e1ccf67', '01a2b1aa-62a2-7799-baec-72203afab6c3', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4951877064560559, 1482917064566279, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2b1aa-6f4e-7a0e-9ead-e6c23a237ba4', '01a2b1aa-6f4c-783e-bfeb-3e8d3ccb440b', '01a2b1aa-6f4b-75f3-9f1e-3d77bc1538e2', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482917066574648, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO public.lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, head_id, owner, token, generation, lease_until, paused_at, revision, message_id, broadcast_revision, broadcast_message_id, history_id, active, created_at, last_used_at, codec, state_version, state) VALUES
	('01a2b1aa-68b7-7198-a90c-ad3dbc058154', 'log', 'á', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-68b5-7e47-bd19-c4098adda6f3', 0, '', '', false, 1482917064886484, 1482917064888671, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-68b5-7e47-bd19-c4098adda6f3"}'),
	('01a2b1aa-68bb-71e8-9d07-92a07b3cb197', 'log', '🙂', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-68ba-7938-bbac-6c87b982b4da', 0, '', '', false, 1482917064890999, 1482917064892168, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-68ba-7938-bbac-6c87b982b4da"}'),
	('01a2b1aa-68be-763b-91c2-2c5b90a554bb', 'log', '🙃', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-68bd-7a0c-978d-2df4a105a7a2', 0, '', '', false, 1482917064894262, 1482917064895425, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-68bd-7a0c-978d-2df4a105a7a2"}'),
	('01a2b1aa-68c0-75da-aa3c-c612b046d146', 'log', '''"\%_/;--', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-68c0-711a-bc2d-690a1d51881e', 0, '', '', false, 1482917064896302, 1482917064896861, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-68c0-711a-bc2d-690a1d51881e"}'),
	('01a2b1aa-68fa-797d-ba8a-c38002731787', 'log', 'reborn', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-68f9-7f00-b9fc-92aae74eb153', 0, '', '', false, 1482917064954534, 1482917064955561, 'json', 1, '{"lines":["second life"],"last":"01a2b1aa-68f9-7f00-b9fc-92aae74eb153"}'),
	('01a2b1aa-6e45-77d0-bcc5-2eb371998f0d', 'log', 'delayed', 2, 4, '01a2b1aa-6e52-7861-95a1-a9f9d2efd25b', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6e44-7014-8611-29e4af998492', 0, '', '', false, 1482917066309395, 1482917066327760, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-6e44-7014-8611-29e4af998492"}'),
	('01a2b1aa-68fe-7c85-9210-ac63f0e14839', 'order', 'order', 3, 3, '', NULL, NULL, 2, 0, NULL, 2, '01a2b1aa-6902-70a6-9497-8c6fda840e00', 0, '', '01a2b1aa-6902-70a6-9497-8c6fda840e00', true, 1482917064958765, 1482917064969399, 'json', 1, '{"lines":["waiting"],"last":""}'),
	('01a2b1aa-6907-797a-a261-825add182fb2', 'mailer', 'mailer', 4, 4, '', NULL, NULL, 2, 0, NULL, 3, '01a2b1aa-6913-7c70-9521-1c7b08413f85', 0, '', '', false, 1482917064966431, 1482917065005527, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
	('01a2b1aa-6957-71cf-8fe7-5aaee20da46f', 'log', 'last effect', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6954-774e-848e-ddb1beb32b68', 0, '', '', false, 1482917065046733, 1482917065053512, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-6e5b-78f5-9eee-1de422ff86cc', 'log', 'future', 1, 3, '01a2b1aa-6e5a-7e3a-aee2-801062f0c0cb', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1482917066331465, 1482917066344349, 'json', 0, NULL),
	('01a2b1aa-696f-7d74-8e4a-7524ec811ff3', 'log', 'last turn', 1, 3, '01a2b1aa-6965-7ea3-aaaa-63f51e74c5a8', '01a2b1aa-6201-7ce1-9324-5cd82d5e6b33', '01a2b1aa-6989-7833-a7b6-51a0c8f59c4e-0', 2, 4951877065098313, NULL, 0, '', 0, '', '', true, 1482917065071738, 1482917065098313, 'json', 0, NULL),
	('01a2b1aa-6e6c-7c1b-8842-0ca6467473ab', 'log', 'backoff', 1, 3, '01a2b1aa-6e6a-727b-905d-273aa8a41edf', NULL, NULL, 1, 0, NULL, 0, '', 0, '', '', false, 1482917066346543, 1482917066358946, 'json', 0, NULL),
	('01a2b1aa-6ec7-7dc9-8cb8-6ebce60cd691', 'log', 'reminded', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6ec7-72ed-8693-af05cd6a1e4d', 0, '', '', false, 1482917066439784, 1482917066441578, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-6ed4-70af-b7a9-fe0116b83f14', 'log', 'repeating', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6ed3-783a-b26f-abdbf3d7886c', 0, '', '', false, 1482917066451946, 1482917066452859, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-6ed6-7603-8a20-552bac54c9a8', 'log', 'schedule', 4, 4, '', NULL, NULL, 3, 0, NULL, 1, '01a2b1aa-6ed5-7dce-a34f-448d6b3ab446', 0, '', '', false, 1482917066454311, 1482917066468053, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-6f07-7d42-abd0-8b4a432473d1', 'log', 'sender', 4, 4, '', NULL, NULL, 3, 0, NULL, 1, '01a2b1aa-6f07-76b3-ac5a-9785bf2f845b', 0, '', '', false, 1482917066503788, 1482917066522855, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', 'log', 'other sender', 5, 5, '', NULL, NULL, 4, 0, NULL, 1, '01a2b1aa-6f1d-7a82-a322-192089719d69', 0, '', '', false, 1482917066525999, 1482917066546616, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-6ee7-7710-a1c5-2789bc2a1163', 'log', 'full', 2, 6, '01a2b1aa-6ef6-7984-b0dd-1af8b1284180', NULL, NULL, 1, 0, 1482917066485120, 1, '01a2b1aa-6ee6-7f32-84e2-4292de4d6e00', 0, '', '', false, 1482917066471360, 1482917066498955, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-6ee6-7f32-84e2-4292de4d6e00"}'),
	('01a2b1aa-6274-7791-94a5-e1f10c97ade4', 'log', 'failure in mailbox', 2, 3, '01a2b1aa-62a3-7318-b3bd-460c00a2cf12', NULL, NULL, 1, 0, 1482917063327040, 1, '01a2b1aa-6273-7da3-a79f-2d43bbbea47f', 0, '', '', false, 1482917063284372, 1482917063346649, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-690b-7940-88eb-7ff9e7f70b37', 'mailer', 'calendar', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-690b-70eb-92e0-a0759d041692', 0, '', '', false, 1482917064971464, 1482917064973162, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-6f4c-783e-bfeb-3e8d3ccb440b', 'log', 'traced effect', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6f4b-75f3-9f1e-3d77bc1538e2', 0, '', '', false, 1482917066572474, 1482917066574648, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-6f77-7cff-ac74-f89b433b13c3', 'log', 'never ran', 1, 2, '01a2b1aa-6f76-7e73-8c41-23153e429fba', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1482917066615666, 1482917066615666, 'json', 0, NULL),
	('01a2b1aa-6f7b-7a14-a6ad-605d5cd7877e', 'log', 'traced message', 1, 2, '01a2b1aa-6f7a-7c0e-911e-73fcc93b4478', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1482917066619254, 1482917066619254, 'json', 0, NULL),
	('01a2b1aa-6f3e-7b7a-aa95-db30ec312641', 'log', 'effect', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6f3c-760d-a1c5-2b94bc6f3a5d', 0, '', '', false, 1482917066556884, 1482917066560940, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-6f47-71f9-bda9-5d8dddbea532', 'log', 'pending effect', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6f45-7528-a438-5227f3222269', 0, '', '', false, 1482917066566871, 1482917066568893, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-6f35-7645-a2dd-416e86856fc8', 'log', 'turn', 2, 5, '01a2b1aa-6f59-7653-a824-3439c74a23ea', '01a2b1aa-6201-7ce1-9324-5cd82d5e6b33', '01a2b1aa-6f59-7778-b03e-5a61a25852d3', 2, 4951877066585469, NULL, 1, '01a2b1aa-6f35-71f6-a9b8-dc14b77400b1', 0, '', '', true, 1482917066549350, 1482917066595644, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-6f35-71f6-a9b8-dc14b77400b1"}'),
	('01a2b1aa-6f56-72af-87bd-9bbb373d7f5d', 'log', 'ready', 2, 5, '01a2b1aa-6f66-7e00-bbea-a388db792ab6', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6f55-75c3-bfc9-09167ce0f6db', 0, '', '', false, 1482917066581853, 1482917066611298, 'json', 1, '{"lines":["1"],"last":"01a2b1aa-6f55-75c3-bfc9-09167ce0f6db"}'),
	('01a2b1aa-678e-72b7-8bc6-76eff810a050', 'log', 'dead', 4, 4, '', NULL, NULL, 5, 0, NULL, 3, '01a2b1aa-67f6-7be9-b4eb-2ff60798339b', 0, '', '', false, 1482917064589603, 1482917064702346, 'json', 1, '{"lines":["alive"],"last":"01a2b1aa-67f6-7be9-b4eb-2ff60798339b"}'),
	('01a2b1aa-62a9-7d97-9dcb-03f96e1ccf67', 'log', 'failed effect', 3, 3, '', NULL, NULL, 2, 0, NULL, 2, '01a2b1aa-6775-725e-bb39-a73e50090b24', 0, '', '', false, 1482917063337404, 1482917064572077, 'json', 1, '{"lines":["failed effect failed: 01a2b1aa-62b1-7242-ae2d-212a2e4613f8, 2 attempts, failed, \"\""],"last":""}'),
	('01a2b1aa-6893-7386-a9a5-33cfe7e23a11', 'profile', 'zoë', 3, 3, '', NULL, NULL, 2, 0, NULL, 2, '01a2b1aa-689a-7d94-b356-50ae7f51a399', 2, '01a2b1aa-689a-7d94-b356-50ae7f51a399', '', false, 1482917064851077, 1482917064860844, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
	('01a2b1aa-6806-7664-b5ae-095d35a6f930', 'log', 'retried', 5, 5, '', NULL, NULL, 4, 0, NULL, 4, '01a2b1aa-6861-772c-8e36-6200c9472ce2', 0, '', '', false, 1482917064710320, 1482917064807067, 'json', 1, '{"lines":["before","after"],"last":"01a2b1aa-6861-772c-8e36-6200c9472ce2"}'),
	('01a2b1aa-686c-752b-9ee3-e6dea29ea84b', 'log', 'conflict', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-686b-714b-bd05-ef319c09f3d6', 0, '', '', false, 1482917064812005, 1482917064814898, 'json', 1, '{"lines":["first"],"last":"01a2b1aa-686b-714b-bd05-ef319c09f3d6"}'),
	('01a2b1aa-6873-788a-b3d4-937b937024ba', 'log', 'conflict sender', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6872-75ec-bcb2-d7b59638c8e2', 0, '', '', false, 1482917064818962, 1482917064821882, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-68a0-7e1d-98ac-9eb472e15c8e', 'log', 'a', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-689e-7bbd-a64d-5f71e8b85523', 0, '', '', false, 1482917064863916, 1482917064865920, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-689e-7bbd-a64d-5f71e8b85523"}'),
	('01a2b1aa-68a4-785d-8845-9868e7ca8ee8', 'log', 'A', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-68a3-78ab-a80d-7f3bea1c706f', 0, '', '', false, 1482917064868442, 1482917064870551, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-68a3-78ab-a80d-7f3bea1c706f"}'),
	('01a2b1aa-68ab-78a6-ab29-6282abf9e3fa', 'log', 'a ', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-68aa-7f25-965e-c063d8da745b', 0, '', '', false, 1482917064875362, 1482917064876911, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-68aa-7f25-965e-c063d8da745b"}'),
	('01a2b1aa-68b1-73cd-b889-4a6152b44845', 'log', 'á', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-68af-7eac-8f36-4768d07b3c73', 0, '', '', false, 1482917064880300, 1482917064883387, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-68af-7eac-8f36-4768d07b3c73"}'),
	('01a2b1aa-6252-7daa-949d-14b199b5b7f3', 'log', 'result in mailbox', 2, 3, '01a2b1aa-62a3-7113-ab5f-94fe7896d71d', NULL, NULL, 1, 0, 1482917063314416, 1, '01a2b1aa-6230-7628-acf7-5ee3cda39e3a', 0, '', '', false, 1482917063243851, 1482917063346649, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-68c2-7775-aa1b-371e5fcf0da4', 'log', 'NULL', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-68c2-7075-a4f1-6ff8bd803dc0', 0, '', '', false, 1482917064898410, 1482917064902628, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-68c2-7075-a4f1-6ff8bd803dc0"}'),
	('01a2b1aa-68c8-759c-acbd-595be6c04c89', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-68c7-7adb-94c9-4c052cb552b6', 0, '', '', false, 1482917064904264, 1482917064906224, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-68c7-7adb-94c9-4c052cb552b6"}'),
	('01a2b1aa-68cc-7a38-bb6a-c7cb0570e97d', 'log', 'results', 5, 5, '', NULL, NULL, 4, 0, NULL, 3, '01a2b1aa-68d4-7551-a8d8-670f5b47b627', 0, '', '', false, 1482917064908545, 1482917064919441, 'json', 1, '{"lines":["a","A","a "],"last":"01a2b1aa-68d4-7551-a8d8-670f5b47b627"}'),
	('01a2b1aa-6eb4-759d-904a-9f5f48c6cb10', 'log', 'postponed effect', 2, 2, '', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6eb2-7332-84fa-2f7eeec99784', 0, '', '', false, 1482917066420168, 1482917066421916, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-6e8e-7ccd-8728-c8f3ebcbd34e', 'log', 'paused and idle', 2, 2, '', NULL, NULL, 1, 0, 1482917066396094, 1, '01a2b1aa-6e8d-7cec-b57c-52287f8d1a2d', 0, '', '', false, 1482917066382720, 1482917066396094, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-6e8d-7cec-b57c-52287f8d1a2d"}');
INSERT INTO public.lockstep_journal (instance_id, revision, expires_at, entry) VALUES
	('01a2b1aa-6893-7386-a9a5-33cfe7e23a11', 1, 4951877064853935, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
	('01a2b1aa-6893-7386-a9a5-33cfe7e23a11', 2, 4951877064860844, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
	('01a2b1aa-68fe-7c85-9210-ac63f0e14839', 1, 4951877064960247, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2b1aa-68fe-8f5c-b789-28843838a219"}]}'),
	('01a2b1aa-68fe-7c85-9210-ac63f0e14839', 2, 4951877064969399, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO public.lockstep_messages (id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, finished_at, status, result, rejection, error_kind, error_text, meta, caller, priority, history, history_before) VALUES
	('01a2b1aa-6f07-76b3-ac5a-9785bf2f845b', '01a2b1aa-6f07-7d42-abd0-8b4a432473d1', 1, 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917066503788, 1482917066503788, 1482917066506209, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f1d-7a82-a322-192089719d69', '01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', 1, 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917066525999, 1482917066525999, 1482917066534749, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f2a-7ef3-b427-ab6ffcf13495', '01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', 2, 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917066538972, 1482917066538972, 1482917066540669, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6e5a-7e3a-aee2-801062f0c0cb', '01a2b1aa-6e5b-78f5-9eee-1de422ff86cc', 1, 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1482917066331465, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6e67-7a21-bc46-1187c8115667', '01a2b1aa-6e5b-78f5-9eee-1de422ff86cc', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917066344349, 1482917066344349, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68f2-73d9-ac54-41c28f3d2fed', '01a2b1aa-68da-72cf-a3bb-d59269ac45b8', 3, 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1482917064946632, 1482917064946632, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68f4-7d44-a3ff-c6a626be117e', '01a2b1aa-68da-72cf-a3bb-d59269ac45b8', 4, 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1482917064949221, 1482917064949221, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-62a3-7113-ab5f-94fe7896d71d', '01a2b1aa-6252-7daa-949d-14b199b5b7f3', 2, 'work_done', '{"effect_id":"01a2b1aa-625c-7001-a884-136989a717a2","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2b1aa-625c-7001-a884-136989a717a2"}', 'effect', NULL, NULL, 0, 2, 1482917063346649, 1482917063346649, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-62a3-7318-b3bd-460c00a2cf12', '01a2b1aa-6274-7791-94a5-e1f10c97ade4', 2, 'work_failed', '{"effect_id":"01a2b1aa-6278-7908-af9a-9c358257ab3c","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1482917063346649, 1482917063346649, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f72-75e2-bd66-02b21ff85dc1', '01a2b1aa-6f56-72af-87bd-9bbb373d7f5d', 4, 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1482917066611298, 1482917066611298, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f76-7e73-8c41-23153e429fba', '01a2b1aa-6f77-7cff-ac74-f89b433b13c3', 1, 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1482917066615666, 1482917066615666, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f7a-7c0e-911e-73fcc93b4478', '01a2b1aa-6f7b-7a14-a6ad-605d5cd7877e', 1, 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1482917066619254, 1482917066619254, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2b1aa-6978-78a6-b3bc-94c5cb216f64', '01a2b1aa-696f-7d74-8e4a-7524ec811ff3', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917065080569, 1482917065080569, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6965-7ea3-aaaa-63f51e74c5a8', '01a2b1aa-696f-7d74-8e4a-7524ec811ff3', 1, 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482917065071738, 1482917065087090, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6e52-7861-95a1-a9f9d2efd25b', '01a2b1aa-6e45-77d0-bcc5-2eb371998f0d', 2, 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1482917066322547, 1482920666322547, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6e57-70af-9794-9dbc77fe189a', '01a2b1aa-6e45-77d0-bcc5-2eb371998f0d', 3, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917066327760, 1482917066327760, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6e6a-727b-905d-273aa8a41edf', '01a2b1aa-6e6c-7c1b-8842-0ca6467473ab', 1, 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482917066346543, 1482921546532011, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6e72-74d1-af55-afdcc65e8fb9', '01a2b1aa-6e6c-7c1b-8842-0ca6467473ab', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917066358946, 1482917066358946, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6ef6-7984-b0dd-1af8b1284180', '01a2b1aa-6ee7-7710-a1c5-2789bc2a1163', 2, 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1482917066486957, 1482917066486957, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6ef8-7221-a9c0-3fd61ba27f9b', '01a2b1aa-6ee7-7710-a1c5-2789bc2a1163', 3, 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1482917066490356, 1482917066490356, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6efe-7667-b540-6ba1606294e8', '01a2b1aa-6ee7-7710-a1c5-2789bc2a1163', 4, 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1482917066494913, 1482917066494913, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f02-779b-b179-499012edec38', '01a2b1aa-6ee7-7710-a1c5-2789bc2a1163', 5, 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1482917066498955, 1482917066498955, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f59-7653-a824-3439c74a23ea', '01a2b1aa-6f35-7645-a2dd-416e86856fc8', 2, 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1482917066585469, 1482917066585469, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f5b-7937-93a7-65db5b78ff3c', '01a2b1aa-6f35-7645-a2dd-416e86856fc8', 3, 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1482917066587593, 1482917066587593, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f62-739e-941f-2d35b9a7bf22', '01a2b1aa-6f35-7645-a2dd-416e86856fc8', 4, 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1482917066595644, 1482917066595644, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f66-7e00-bbea-a388db792ab6', '01a2b1aa-6f56-72af-87bd-9bbb373d7f5d', 2, 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1482917066598972, 1482917066598972, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f6b-73c9-b871-01d222925aa1', '01a2b1aa-6f56-72af-87bd-9bbb373d7f5d', 3, 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1482917066603584, 1482917066603584, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6230-7628-acf7-5ee3cda39e3a', '01a2b1aa-6252-7daa-949d-14b199b5b7f3', 1, 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1482917063243851, 1482917063243851, 1482917063268801, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6273-7da3-a79f-2d43bbbea47f', '01a2b1aa-6274-7791-94a5-e1f10c97ade4', 1, 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1482917063284372, 1482917063284372, 1482917063288541, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68c2-7075-a4f1-6ff8bd803dc0', '01a2b1aa-68c2-7775-aa1b-371e5fcf0da4', 1, 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1482917064898410, 1482917064898410, 1482917064902628, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68c7-7adb-94c9-4c052cb552b6', '01a2b1aa-68c8-759c-acbd-595be6c04c89', 1, 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1482917064904264, 1482917064904264, 1482917064906224, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68cc-731f-9a80-99619bcffdf3', '01a2b1aa-68cc-7a38-bb6a-c7cb0570e97d', 1, 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1482917064908545, 1482917064908545, 1482917064909670, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68d2-7342-84b0-77669979e7b7', '01a2b1aa-68cc-7a38-bb6a-c7cb0570e97d', 2, 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1482917064914225, 1482917064914225, 1482917064915366, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68d4-7551-a8d8-670f5b47b627', '01a2b1aa-68cc-7a38-bb6a-c7cb0570e97d', 3, 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1482917064916350, 1482917064916350, 1482917064917386, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68d6-72f4-afa8-4493dc35be86', '01a2b1aa-68cc-7a38-bb6a-c7cb0570e97d', 4, 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1482917064918194, 1482917064918194, 1482917064919441, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68d9-7967-9ab7-3527a1ea2f82', '01a2b1aa-68da-72cf-a3bb-d59269ac45b8', 1, 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1482917064922052, 1482917064922052, 1482917064923848, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68dd-7659-97b4-5dd6c1035796', '01a2b1aa-68da-72cf-a3bb-d59269ac45b8', 2, 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917064925404, 1482917064925404, 1482917064926824, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-690b-70eb-92e0-a0759d041692', '01a2b1aa-690b-7940-88eb-7ff9e7f70b37', 1, 'plan', '{}', 'client', NULL, NULL, 1, 2, 1482917064971464, 1482917064971464, 1482917064973162, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68f9-7f00-b9fc-92aae74eb153', '01a2b1aa-68fa-797d-ba8a-c38002731787', 1, 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1482917064954534, 1482917064954534, 1482917064955561, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6901-7eef-bc2a-02b4062a86dd', '01a2b1aa-6907-797a-a261-825add182fb2', 1, 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1482917064966431, 1482917064966431, 1482917064969399, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
	('01a2b1aa-62a2-7799-baec-72203afab6c3', '01a2b1aa-62a9-7d97-9dcb-03f96e1ccf67', 1, 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482917063337404, 1482917063337404, 1482917063346649, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6775-725e-bb39-a73e50090b24', '01a2b1aa-62a9-7d97-9dcb-03f96e1ccf67', 2, 'work_failed', '{"effect_id":"01a2b1aa-62b1-7242-ae2d-212a2e4613f8","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1482917064566279, 1482917064566279, 1482917064572077, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6872-75ec-bcb2-d7b59638c8e2', '01a2b1aa-6873-788a-b3d4-937b937024ba', 1, 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917064818962, 1482917064818962, 1482917064821882, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-678b-740a-a7b7-592f9ed34db0', '01a2b1aa-678e-72b7-8bc6-76eff810a050', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482917064589603, 1482917064594533, 1482917064623211, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-67c5-7c15-9d2a-cd0b07fff0b5', '01a2b1aa-678e-72b7-8bc6-76eff810a050', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482917064645836, 1482917064654027, 1482917064682769, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-67f6-7be9-b4eb-2ff60798339b', '01a2b1aa-678e-72b7-8bc6-76eff810a050', 3, 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1482917064694822, 1482917064694822, 1482917064702346, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6805-7bf9-8d2e-fb21c005e9a1', '01a2b1aa-6806-7664-b5ae-095d35a6f930', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917064710320, 1482917064710320, 1482917064719413, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-680e-7c54-9e8b-c338643a4376', '01a2b1aa-6806-7664-b5ae-095d35a6f930', 2, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917064719413, 1482917064719413, 1482917064728769, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f0d-7309-a208-b8a3a434ef6f', '01a2b1aa-6f07-7d42-abd0-8b4a432473d1', 2, 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917066509192, 1482917066509192, 1482917066510523, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f19-704f-9086-031b187b2b20', '01a2b1aa-6f07-7d42-abd0-8b4a432473d1', 3, 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917066521108, 1482917066521108, 1482917066522855, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f2d-7d77-bdb5-08b132520909', '01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', 3, 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1482917066541956, 1482917066541956, 1482917066543457, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f30-76ab-94d1-00f581533134', '01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', 4, 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917066545477, 1482917066545477, 1482917066546616, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2b1aa-6f35-71f6-a9b8-dc14b77400b1', '01a2b1aa-6f35-7645-a2dd-416e86856fc8', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917066549350, 1482917066549350, 1482917066551891, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f3c-760d-a1c5-2b94bc6f3a5d', '01a2b1aa-6f3e-7b7a-aa95-db30ec312641', 1, 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1482917066556884, 1482917066556884, 1482917066560940, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f45-7528-a438-5227f3222269', '01a2b1aa-6f47-71f9-bda9-5d8dddbea532', 1, 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1482917066566871, 1482917066566871, 1482917066568893, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f55-75c3-bfc9-09167ce0f6db', '01a2b1aa-6f56-72af-87bd-9bbb373d7f5d', 1, 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1482917066581853, 1482917066581853, 1482917066583333, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6843-7976-93e7-cccca831708a', '01a2b1aa-6806-7664-b5ae-095d35a6f930', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482917064778768, 1482917064778768, 1482917064801964, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6861-772c-8e36-6200c9472ce2', '01a2b1aa-6806-7664-b5ae-095d35a6f930', 4, 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1482917064801964, 1482917064801964, 1482917064807067, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-686b-714b-bd05-ef319c09f3d6', '01a2b1aa-686c-752b-9ee3-e6dea29ea84b', 1, 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1482917064812005, 1482917064812005, 1482917064814898, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6892-7999-8a9e-1cab4d36cca3', '01a2b1aa-6893-7386-a9a5-33cfe7e23a11', 1, 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1482917064851077, 1482917064851077, 1482917064853935, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-689a-7d94-b356-50ae7f51a399', '01a2b1aa-6893-7386-a9a5-33cfe7e23a11', 2, 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1482917064858890, 1482917064858890, 1482917064860844, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-689e-7bbd-a64d-5f71e8b85523', '01a2b1aa-68a0-7e1d-98ac-9eb472e15c8e', 1, 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1482917064863916, 1482917064863916, 1482917064865920, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68a3-78ab-a80d-7f3bea1c706f', '01a2b1aa-68a4-785d-8845-9868e7ca8ee8', 1, 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1482917064868442, 1482917064868442, 1482917064870551, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68aa-7f25-965e-c063d8da745b', '01a2b1aa-68ab-78a6-ab29-6282abf9e3fa', 1, 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1482917064875362, 1482917064875362, 1482917064876911, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68af-7eac-8f36-4768d07b3c73', '01a2b1aa-68b1-73cd-b889-4a6152b44845', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1482917064880300, 1482917064880300, 1482917064883387, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68b5-7e47-bd19-c4098adda6f3', '01a2b1aa-68b7-7198-a90c-ad3dbc058154', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1482917064886484, 1482917064886484, 1482917064888671, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68ba-7938-bbac-6c87b982b4da', '01a2b1aa-68bb-71e8-9d07-92a07b3cb197', 1, 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1482917064890999, 1482917064890999, 1482917064892168, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68bd-7a0c-978d-2df4a105a7a2', '01a2b1aa-68be-763b-91c2-2c5b90a554bb', 1, 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1482917064894262, 1482917064894262, 1482917064895425, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-68c0-711a-bc2d-690a1d51881e', '01a2b1aa-68c0-75da-aa3c-c612b046d146', 1, 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1482917064896302, 1482917064896302, 1482917064896861, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6f4b-75f3-9f1e-3d77bc1538e2', '01a2b1aa-6f4c-783e-bfeb-3e8d3ccb440b', 1, 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1482917066572474, 1482917066572474, 1482917066574648, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2b1aa-68fe-77a0-bc28-f504c98b494c', '01a2b1aa-68fe-7c85-9210-ac63f0e14839', 1, 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1482917064958765, 1482917064958765, 1482917064960247, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b1aa-6201-7ce1-9324-5cd82d5e6b33","now":1798277064958765,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
	('01a2b1aa-6902-70a6-9497-8c6fda840e00', '01a2b1aa-68fe-7c85-9210-ac63f0e14839', 2, '$done', '{"effect_id":"01a2b1aa-68fe-8f5c-b789-28843838a219","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1482917064966431, 1482917064966431, 1482917064969399, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b1aa-6201-7ce1-9324-5cd82d5e6b33","now":1798277064966431,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2b1aa-68fe-77a0-bc28-f504c98b494c'),
	('01a2b1aa-6913-7beb-b5bc-e081e34d5bb8', '01a2b1aa-6907-797a-a261-825add182fb2', 2, 'sent', '{"effect_id":"01a2b1aa-6909-74c8-9e93-22b4275def57","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482917064979812, 1482917064979812, 1482917064997330, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6913-7c70-9521-1c7b08413f85', '01a2b1aa-6907-797a-a261-825add182fb2', 3, 'sent', '{"effect_id":"01a2b1aa-6909-74bd-9757-63171e429394","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482917064979812, 1482917064979812, 1482917065005527, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6954-774e-848e-ddb1beb32b68', '01a2b1aa-6957-71cf-8fe7-5aaee20da46f', 1, 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482917065046733, 1482917065046733, 1482917065053512, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6e44-7014-8611-29e4af998492', '01a2b1aa-6e45-77d0-bcc5-2eb371998f0d', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917066309395, 1482917066309395, 1482917066318228, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6e8d-7cec-b57c-52287f8d1a2d', '01a2b1aa-6e8e-7ccd-8728-c8f3ebcbd34e', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917066382720, 1482917066382720, 1482917066386892, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6eb2-7332-84fa-2f7eeec99784', '01a2b1aa-6eb4-759d-904a-9f5f48c6cb10', 1, 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1482917066420168, 1482917066420168, 1482917066421916, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6ec7-72ed-8693-af05cd6a1e4d', '01a2b1aa-6ec7-7dc9-8cb8-6ebce60cd691', 1, 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917066439784, 1482917066439784, 1482917066441578, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6ed3-783a-b26f-abdbf3d7886c', '01a2b1aa-6ed4-70af-b7a9-fe0116b83f14', 1, 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917066451946, 1482917066451946, 1482917066452859, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6ed5-7dce-a34f-448d6b3ab446', '01a2b1aa-6ed6-7603-8a20-552bac54c9a8', 1, 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917066454311, 1482917066454311, 1482917066455554, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6ed8-7d0d-8494-00a8664bc0e3', '01a2b1aa-6ed6-7603-8a20-552bac54c9a8', 2, 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917066456850, 1482917066456850, 1482917066458327, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6ee0-784a-a0db-e2ea018c1320', '01a2b1aa-6ed6-7603-8a20-552bac54c9a8', 3, 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917066464554, 1482917066464554, 1482917066468053, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b1aa-6ee6-7f32-84e2-4292de4d6e00', '01a2b1aa-6ee7-7710-a1c5-2789bc2a1163', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917066471360, 1482917066471360, 1482917066473367, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.lockstep_paused (instance_id, paused_at) VALUES
	('01a2b1aa-6252-7daa-949d-14b199b5b7f3', 1482917063314416),
	('01a2b1aa-6274-7791-94a5-e1f10c97ade4', 1482917063327040),
	('01a2b1aa-6e8e-7ccd-8728-c8f3ebcbd34e', 1482917066396094),
	('01a2b1aa-6ee7-7710-a1c5-2789bc2a1163', 1482917066485120);
INSERT INTO public.lockstep_processes (id, kind, host, pid, metadata, started_at, beat_at, stopped_at, watched_until, questions, state) VALUES
	('01a2b1aa-6201-7ce1-9324-5cd82d5e6b33', 'runtime', 'example', 13084, '{"types":"83ba5355b549"}', 1482917063176805, 1482917066233914, NULL, 0, NULL, 'running');
INSERT INTO public.lockstep_queue_limits (queue, partition_key, full_at, stopped_until) VALUES
	('mails', '/ann', 1482920664972578, 0),
	('mails', '/zoë', 1482920664972578, 0);
INSERT INTO public.lockstep_ready (instance_id, actor_type, priority, due_at) VALUES
	('01a2b1aa-6252-7daa-949d-14b199b5b7f3', 'log', 0, 9223372036854775807),
	('01a2b1aa-6274-7791-94a5-e1f10c97ade4', 'log', 0, 9223372036854775807),
	('01a2b1aa-6e5b-78f5-9eee-1de422ff86cc', 'log', 0, 7258215845678901),
	('01a2b1aa-6ee7-7710-a1c5-2789bc2a1163', 'log', 0, 9223372036854775807),
	('01a2b1aa-6e45-77d0-bcc5-2eb371998f0d', 'log', 0, 1482920666322547),
	('01a2b1aa-6e6c-7c1b-8842-0ca6467473ab', 'log', 0, 1482921546532011),
	('01a2b1aa-6f56-72af-87bd-9bbb373d7f5d', 'log', 0, 1482917066598972),
	('01a2b1aa-6f77-7cff-ac74-f89b433b13c3', 'log', 0, 1482917066615666),
	('01a2b1aa-6f7b-7a14-a6ad-605d5cd7877e', 'log', 0, 1482917066619254);
INSERT INTO public.lockstep_reminders (id, instance_id, operation, key, actor_type, arguments, "interval", calendar, catch_up, next_at, due_at, tries) VALUES
	(4, '01a2b1aa-6ed6-7603-8a20-552bac54c9a8', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(5, '01a2b1aa-6ed6-7603-8a20-552bac54c9a8', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
	(6, '01a2b1aa-6ed6-7603-8a20-552bac54c9a8', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(2, '01a2b1aa-6ec7-7dc9-8cb8-6ebce60cd691', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1482920666441578, 1482920666441578, 0),
	(3, '01a2b1aa-6ed4-70af-b7a9-fe0116b83f14', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1482920666452859, 1482920666452859, 0),
	(1, '01a2b1aa-690b-7940-88eb-7ff9e7f70b37', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483002000000000, 1483002000000000, 0);
INSERT INTO public.lockstep_revocations ("position", id, principal, session, actor, revoked_at) VALUES
	(0, '', '', '', '', 0),
	(1, '01a2b1aa-693c-7e68-a101-db712ed23fe9', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1482917065027412),
	(2, '01a2b1aa-6948-7350-8986-81d9b562df47', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1482917065032612),
	(3, '01a2b1aa-6950-7db9-985c-58174581d17c', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1482917065041304);
INSERT INTO public.lockstep_row_changes (source, session, n) VALUES
	('sales', 13090, 12547);
INSERT INTO public.lockstep_runs (instance_id, id, actor_type, actor_id, workflow, status, result, rejection, error_kind, error_text, first_sequence, history_id, started_at, ended_at) VALUES
	('01a2b1aa-68fe-7c85-9210-ac63f0e14839', '01a2b1aa-68fe-77a0-bc28-f504c98b494c', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1482917064960247, NULL);
INSERT INTO public.lockstep_schema_migrations (version, identity, database, installed_at) VALUES
	(1, 'lockstep-go/postgres', '01a2b1aa-600a-77c3-9812-d84f418c8916', 1482917063145451),
	(2, 'lockstep-go/postgres', '01a2b1aa-600a-77c3-9812-d84f418c8916', 1482917063161141);
INSERT INTO public.lockstep_sends ("position", id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key, fingerprint, max_attempts, available_at, due_at, tries, meta, caller, priority) VALUES
	(3, '01a2b1aa-6f0a-735f-b654-416f156de78b', '01a2b1aa-6f07-7d42-abd0-8b4a432473d1', '01a2b1aa-6f07-76b3-ac5a-9785bf2f845b', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1482917066506209, 9223372036854775807, 0, NULL, NULL, 0),
	(4, '01a2b1aa-6f0e-74f3-aede-30dc46721f22', '01a2b1aa-6f07-7d42-abd0-8b4a432473d1', '01a2b1aa-6f0d-7309-a208-b8a3a434ef6f', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1482917066510523, 9223372036854775807, 0, NULL, NULL, 0),
	(5, '01a2b1aa-6f1a-7d40-974b-f769a663290a', '01a2b1aa-6f07-7d42-abd0-8b4a432473d1', '01a2b1aa-6f19-704f-9086-031b187b2b20', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1482917066522855, 1482917066522855, 0, NULL, NULL, 0),
	(6, '01a2b1aa-6f26-7b59-93a0-762b28174745', '01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', '01a2b1aa-6f1d-7a82-a322-192089719d69', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1482917066534749, 1482917066534749, 0, NULL, NULL, 0),
	(7, '01a2b1aa-6f26-7b69-a6a5-d286159759b9', '01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', '01a2b1aa-6f1d-7a82-a322-192089719d69', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1482917066534749, 1482917066534749, 0, NULL, NULL, 0),
	(8, '01a2b1aa-6f26-7b6e-a7ca-9051d121b1d4', '01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', '01a2b1aa-6f1d-7a82-a322-192089719d69', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1482917066534749, 1482917066534749, 0, NULL, NULL, 0),
	(9, '01a2b1aa-6f2c-79f4-9c18-abc615792017', '01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', '01a2b1aa-6f2a-7ef3-b427-ab6ffcf13495', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482917066540669, 1482917066540669, 0, NULL, NULL, 0),
	(10, '01a2b1aa-6f2c-7a0b-a60f-984dd062d167', '01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', '01a2b1aa-6f2a-7ef3-b427-ab6ffcf13495', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482917066540669, 1482917066540669, 0, NULL, NULL, 0),
	(11, '01a2b1aa-6f2f-76ed-a02c-c4a632d6c435', '01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', '01a2b1aa-6f2d-7d77-bdb5-08b132520909', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1482917066543457, 0, NULL, NULL, 0),
	(12, '01a2b1aa-6f32-78ee-ab30-9ebd38c59911', '01a2b1aa-6f1e-72c9-8ac4-481e0627c5c7', '01a2b1aa-6f30-76ab-94d1-00f581533134', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1482917066546616, 1482917066546616, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
	(2, '01a2b1aa-6f0a-7345-8158-5e2ea49028ec', '01a2b1aa-6f07-7d42-abd0-8b4a432473d1', '01a2b1aa-6f07-76b3-ac5a-9785bf2f845b', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1482917066506209, 1482921142796531, 1, NULL, NULL, 0);
INSERT INTO public.lockstep_tombstones (instance_id) VALUES
	('01a2b1aa-68da-72cf-a3bb-d59269ac45b8');
SELECT pg_catalog.setval('public.lockstep_reminders_id_seq', 6, true);
SELECT pg_catalog.setval('public.lockstep_sends_position_seq', 12, true);
ALTER TABLE ONLY public.lockstep_audit
    ADD CONSTRAINT lockstep_audit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_broadcasts
    ADD CONSTRAINT lockstep_broadcasts_pkey PRIMARY KEY (instance_id);
ALTER TABLE ONLY public.lockstep_dead_letters
    ADD CONSTRAINT lockstep_dead_letters_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_effects
    ADD CONSTRAINT lockstep_effects_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_instances
    ADD CONSTRAINT lockstep_instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_journal
    ADD CONSTRAINT lockstep_journal_pkey PRIMARY KEY (instance_id, revision);
ALTER TABLE ONLY public.lockstep_messages
    ADD CONSTRAINT lockstep_messages_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_paused
    ADD CONSTRAINT lockstep_paused_pkey PRIMARY KEY (instance_id);
ALTER TABLE ONLY public.lockstep_presence_leases
    ADD CONSTRAINT lockstep_presence_leases_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_presence
    ADD CONSTRAINT lockstep_presence_pkey PRIMARY KEY (place, person, lease);
ALTER TABLE ONLY public.lockstep_processes
    ADD CONSTRAINT lockstep_processes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_queue_limits
    ADD CONSTRAINT lockstep_queue_limits_pkey PRIMARY KEY (queue, partition_key);
ALTER TABLE ONLY public.lockstep_ready
    ADD CONSTRAINT lockstep_ready_pkey PRIMARY KEY (instance_id);
ALTER TABLE ONLY public.lockstep_reminders
    ADD CONSTRAINT lockstep_reminders_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_reports
    ADD CONSTRAINT lockstep_reports_pkey PRIMARY KEY (process);
ALTER TABLE ONLY public.lockstep_revocations
    ADD CONSTRAINT lockstep_revocations_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY public.lockstep_row_changes
    ADD CONSTRAINT lockstep_row_changes_pkey PRIMARY KEY (source, session);
ALTER TABLE ONLY public.lockstep_runs
    ADD CONSTRAINT lockstep_runs_pkey PRIMARY KEY (instance_id);
ALTER TABLE ONLY public.lockstep_schema_migrations
    ADD CONSTRAINT lockstep_schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY public.lockstep_sends
    ADD CONSTRAINT lockstep_sends_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY public.lockstep_tombstones
    ADD CONSTRAINT lockstep_tombstones_pkey PRIMARY KEY (instance_id);
ALTER TABLE ONLY public.sales
    ADD CONSTRAINT sales_pkey PRIMARY KEY (id);
CREATE INDEX lockstep_audit_action ON public.lockstep_audit USING btree (action, recorded_at, id) WHERE (action <> ''::text);
CREATE INDEX lockstep_audit_at ON public.lockstep_audit USING btree (recorded_at, id) WHERE (recorded_at > 0);
CREATE UNIQUE INDEX lockstep_audit_key ON public.lockstep_audit USING btree (request_key);
CREATE INDEX lockstep_audit_kind ON public.lockstep_audit USING btree (kind, recorded_at, id) WHERE (kind <> ''::text);
CREATE INDEX lockstep_audit_object ON public.lockstep_audit USING btree (resource_id, recorded_at, id) WHERE (resource_id <> ''::text);
CREATE INDEX lockstep_audit_operator ON public.lockstep_audit USING btree (operator, recorded_at, id) WHERE (operator <> ''::text);
CREATE INDEX lockstep_broadcasts_claimed ON public.lockstep_broadcasts USING btree (claimed_at);
CREATE INDEX lockstep_broadcasts_id ON public.lockstep_broadcasts USING btree (id);
CREATE INDEX lockstep_broadcasts_owner ON public.lockstep_broadcasts USING btree (owner) WHERE (owner IS NOT NULL);
CREATE INDEX lockstep_dead_letters_actor ON public.lockstep_dead_letters USING btree (actor_type, actor_id) WHERE (replacement = ''::text);
CREATE INDEX lockstep_dead_letters_cause ON public.lockstep_dead_letters USING btree (actor_type, operation, error_kind, failed_at, id) WHERE ((replacement = ''::text) AND (operation <> ''::text));
CREATE INDEX lockstep_dead_letters_failed ON public.lockstep_dead_letters USING btree (failed_at, id) WHERE (failed_at > 0);
CREATE INDEX lockstep_dead_letters_instance ON public.lockstep_dead_letters USING btree (instance_id);
CREATE INDEX lockstep_dead_letters_open ON public.lockstep_dead_letters USING btree (failed_at, id) WHERE ((replacement = ''::text) AND (failed_at > 0));
CREATE INDEX lockstep_effects_due ON public.lockstep_effects USING btree (due_at) WHERE ((state = 'pending'::text) AND (due_at > 0));
CREATE INDEX lockstep_effects_failed ON public.lockstep_effects USING btree (finished_at, id, name) WHERE (state = 'failed'::text);
CREATE INDEX lockstep_effects_instance ON public.lockstep_effects USING btree (instance_id);
CREATE INDEX lockstep_effects_owner ON public.lockstep_effects USING btree (owner) WHERE (owner IS NOT NULL);
CREATE INDEX lockstep_effects_queue ON public.lockstep_effects USING btree (queue, partition_key, priority, due_at) WHERE (state = 'pending'::text);
CREATE INDEX lockstep_instances_active ON public.lockstep_instances USING btree (active) WHERE active;
CREATE UNIQUE INDEX lockstep_instances_actor ON public.lockstep_instances USING btree (actor_type, actor_id);
CREATE INDEX lockstep_journal_expires ON public.lockstep_journal USING btree (expires_at);
CREATE INDEX lockstep_messages_finished ON public.lockstep_messages USING btree (finished_at) WHERE (status = ANY (ARRAY['completed'::text, 'rejected'::text]));
CREATE UNIQUE INDEX lockstep_messages_key ON public.lockstep_messages USING btree (instance_id, idempotency_key) WHERE (idempotency_key IS NOT NULL);
CREATE UNIQUE INDEX lockstep_messages_sequence ON public.lockstep_messages USING btree (instance_id, sequence);
CREATE INDEX lockstep_paused_at ON public.lockstep_paused USING btree (paused_at);
CREATE INDEX lockstep_presence_expiry ON public.lockstep_presence_leases USING btree (lease_until);
CREATE INDEX lockstep_presence_lease ON public.lockstep_presence USING btree (lease);
CREATE INDEX lockstep_ready_pick ON public.lockstep_ready USING btree (priority, due_at, actor_type);
CREATE INDEX lockstep_reminders_due ON public.lockstep_reminders USING btree (due_at, (((((instance_id || ' '::text) || operation) || ' '::text) || key)));
CREATE UNIQUE INDEX lockstep_reminders_name ON public.lockstep_reminders USING btree (instance_id, operation, key);
CREATE INDEX lockstep_reminders_type ON public.lockstep_reminders USING btree (actor_type, due_at, (((((instance_id || ' '::text) || operation) || ' '::text) || key))) WHERE (actor_type <> ''::text);
CREATE INDEX lockstep_runs_status ON public.lockstep_runs USING btree (status, started_at, id);
CREATE INDEX lockstep_sends_due ON public.lockstep_sends USING btree (due_at, "position");
CREATE UNIQUE INDEX lockstep_sends_id ON public.lockstep_sends USING btree (id);
CREATE INDEX lockstep_sends_pair ON public.lockstep_sends USING btree (instance_id, target_type, target_id, "position");
CREATE TRIGGER lockstep_live_sales_statement_8d6b4219 AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON public.sales FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_sales_16a6269b();
