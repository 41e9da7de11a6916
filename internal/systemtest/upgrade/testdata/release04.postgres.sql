-- Format 2, as testdata/app of commit f563696e has left it. Written by TestWriteDumps; do not edit.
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
CREATE FUNCTION public.lockstep_mark_as_writer(name text) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
DECLARE
	caller text := coalesce(nullif(current_setting('role'), 'none'), session_user); -- current_user is the owner here
	entry oid := to_regprocedure($name$"public".lockstep_mark_changed(text)$name$);
BEGIN
	IF (has_function_privilege(caller, entry, 'EXECUTE') AND (
		EXISTS (SELECT FROM pg_proc p, aclexplode(p.proacl) a WHERE p.oid = entry AND a.grantee <> 0 AND pg_has_role(caller, a.grantee, 'USAGE'))
		OR EXISTS (
			SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
			WHERE c.oid = ANY (ARRAY(
					SELECT oid FROM pg_class WHERE relname = split_part(name, '.', -1)::pg_catalog.name
					UNION ALL SELECT tgrelid FROM pg_trigger WHERE starts_with(tgname, 'lockstep_live_')))
				AND (name IN (c.relname, n.nspname || '.' || c.relname)
					OR EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND starts_with(tgname, 'lockstep_live_')))
				AND c.relkind IN ('r', 'p', 'm', 'f', 'v') AND c.relpersistence <> 't' AND n.nspname <> 'pg_catalog'
				AND (has_table_privilege(caller, c.oid, 'DELETE, TRUNCATE') OR has_any_column_privilege(caller, c.oid, 'INSERT, UPDATE')))
	)) IS NOT TRUE THEN
		RAISE insufficient_privilege USING
			MESSAGE = format('role %I may not mark %L as changed', caller, left(name, 200)),
			HINT = format('Let it write that table, or GRANT EXECUTE ON FUNCTION %s TO %I.', entry::regprocedure, caller);
	END IF;
	INSERT INTO "public".lockstep_row_changes AS c VALUES (name, pg_backend_pid(), 1 + (random() * 1048575)::int)
	ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
END $_$;
CREATE FUNCTION public.lockstep_mark_changed(name text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
	INSERT INTO "public".lockstep_row_changes AS c VALUES (name, pg_backend_pid(), 1 + (random() * 1048575)::int)
	ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
EXCEPTION
	WHEN undefined_table THEN
		RETURN;
	WHEN insufficient_privilege THEN
		PERFORM "public".lockstep_mark_as_writer(name);
END $$;
CREATE TABLE public.lockstep_additive_schema_migrations (
    version bigint NOT NULL,
    installed_at bigint NOT NULL
);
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
CREATE TABLE public.lockstep_writes (
    id text NOT NULL COLLATE pg_catalog."C",
    digest text NOT NULL,
    expires_at bigint NOT NULL,
    result text
)
WITH (fillfactor='90');
CREATE TABLE public.sales (
    id integer NOT NULL
);
INSERT INTO public.lockstep_additive_schema_migrations (version, installed_at) VALUES
	(3, 1483259789279858);
INSERT INTO public.lockstep_audit (id, request_key, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, result) VALUES
	('01a2c617-fb82-733b-a325-431bf55749a4', '01a2c617-fb82-733b-a325-431bf55749a4', 1483259790212632, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2c617-fbe5-7c99-a91f-23d55700f092', '01a2c617-fbe5-7c99-a91f-23d55700f092', 1483259790312660, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2c618-036c-7dbc-a691-03fb4681dfda', '01a2c618-036c-7dbc-a691-03fb4681dfda', 1483259792252441, 'program', '', 'change', 'retry', 'dead_letter', '01a2c618-02fe-764c-b0ee-4e0e87d32ef8', '', '', NULL, 'done', 'retried', NULL),
	('01a2c618-0984-77b9-bdca-857c976a2cc2', '01a2c618-0984-77b9-bdca-857c976a2cc2', 1483259793799448, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
	('01a2c618-1329-7533-ad4e-ee377c23ef5a', '01a2c618-1329-7533-ad4e-ee377c23ef5a', 1483259796276484, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
	('01a2c618-15cb-7b0e-9f29-7b5844250c52', '01a2c618-15cb-7b0e-9f29-7b5844250c52', 1483259796939930, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL),
	('01a2c618-36e0-7a8a-bcf7-03bccda36b1b', '01a2c618-36e0-7a8a-bcf7-03bccda36b1b', 1483259805413322, 'program', '', 'view', 'inspect', 'effect', '', '', '', NULL, 'done', '', NULL),
	('01a2c618-371e-78e5-9b49-10dcefdfd714', '01a2c618-371e-78e5-9b49-10dcefdfd714', 1483259805493948, 'program', '', 'change', 'retry', 'effect', '01a2c618-18c5-7017-886a-56525a544c3c', '', '', NULL, 'done', 'retried', NULL),
	('01a2c618-38fc-7abd-a73d-a7ff2fa345c6', '01a2c618-38fc-7abd-a73d-a7ff2fa345c6', 1483259805948921, 'program', '', 'change', 'destroy', 'instance', 'job:plain/01a2c618-37ef-7f32-afa7-a8feae081d17', '', '', NULL, 'done', '', NULL);
INSERT INTO public.lockstep_broadcasts (instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared, owner, claimed_at) VALUES
	('01a2c618-056a-742c-8c5c-c03050d6e361', '01a2c618-05d0-7d9b-bd12-1b7795763847', 'profile', 'zoë', 2, 0, '01a2c618-0594-7d89-8f5b-aa397c14c080', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2c617-f833-7dba-9b17-c7255befd2c8', 1483259792848851);
INSERT INTO public.lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, failed_at, error_kind, error_text, stack, meta, replacement) VALUES
	('01a2c618-01a8-72b3-93b2-3711bd3d2b6c', '01a2c618-01b6-743b-b7a8-3b7cbe1c647f', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483259791797732, 1483259791808682, 1483259791877334, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2c618-02fe-764c-b0ee-4e0e87d32ef8', '01a2c618-0310-7d58-b566-897127609ea3', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483259792126973, 1483259792126973, 1483259792155903, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2c618-03aa-7873-9737-c3962a8c9485'),
	('01a2c618-03aa-7873-9737-c3962a8c9485', '01a2c618-0310-7d58-b566-897127609ea3', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483259792330970, 1483259792330970, 1483259792376638, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2c618-04a3-7220-9dcd-6ce9ffdea3f8', '01a2c618-046a-7c1b-bea8-c1a27fa6e078', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1483259792582243, 1483259792547061, 1483259792582243, 'idempotency conflict', 'the idempotency key was used with another arguments by message 01a2c618-0468-7914-9a91-4046ae7369e7', '', NULL, ''),
	('01a2c618-0250-7c8b-8750-a834283a8365', '01a2c618-01b6-743b-b7a8-3b7cbe1c647f', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483259791952754, 1483259792002175, 1483259792037687, 'panic', 'panic: broken', 'main.add', NULL, '');
INSERT INTO public.lockstep_effects (id, instance_id, message_id, name, queue, partition_key, priority, weight, arguments, done, failed, attempts, max_attempts, tried_before, owner, due_at, finished_at, error_kind, error_text, meta, state) VALUES
	('01a2c618-0c96-7f36-99b1-3d24787cf4b2', '01a2c618-0c88-79e5-981a-9e21c0ffc1d3', '01a2c618-0c7f-7b2d-85b0-1cb7bfbe0c5b', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2c617-f833-7dba-9b17-c7255befd2c8', 4952219795916417, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2c618-2d18-7c21-9106-a52fefd883f8', '01a2c618-2d1c-79ba-a0d7-e5196779b9b9', '01a2c618-2d18-7c21-9106-a52fefd883f8', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, running","fault":"hang"}', NULL, NULL, 1, 36, 0, '01a2c617-f833-7dba-9b17-c7255befd2c8', 4952219802949927, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-2f00-78d3-af56-1c4b527790a4', '01a2c618-2f06-70e5-a6ad-e810c1dc74a0', '01a2c618-2f00-78d3-af56-1c4b527790a4', 'plain', 'plain', '', 0, 0, '{"text":"running its last attempt","fault":"hang in the last attempt"}', NULL, NULL, 2, 2, 0, '01a2c617-f833-7dba-9b17-c7255befd2c8', 4952219804850622, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2c618-34f8-7b0c-80f3-469f85b99783', '01a2c618-34fa-7185-9771-95008071457f', '01a2c618-34f8-7b0c-80f3-469f85b99783', 'plain', 'plain', '', 0, 0, '{"text":"keyed, running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2c617-f833-7dba-9b17-c7255befd2c8', 4952219805134152, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-3c8d-7d8f-8bab-e4c84fd516dc', '01a2c618-3c89-7341-ab14-6c02f5c18c97', '01a2c618-3c78-7d6b-9c56-e4a0f70aa1e9', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2c617-f833-7dba-9b17-c7255befd2c8', 4952219807024245, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-0ab4-7e6b-b959-7960ff15c66d', '01a2c618-0a9c-7820-ba2b-9761d03873c8', '01a2c618-0a90-75fd-9bf8-802e2f617b18', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1483259794100979, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-362c-7688-95ef-02f737968f83', '01a2c618-3632-7c3f-a2d7-8157d6860746', '01a2c618-362c-7688-95ef-02f737968f83', 'plain', 'plain', '', 0, 0, '{"text":"traced"}', NULL, NULL, 0, 2, 0, NULL, 1483259805316658, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
	('01a2c618-366a-75a1-ae61-e797ca3932e2', '01a2c618-3686-7a5f-a764-a560d05d7876', '01a2c618-366a-75a1-ae61-e797ca3932e2', 'plain', 'plain', '', 0, 0, '{"text":"keyed, waiting"}', NULL, NULL, 0, 2, 0, NULL, 1483259805408771, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-3690-8000-a935-2bd571fcafb0', '01a2c618-36c2-7afe-9a47-9cda9aed03c6', '01a2c618-3690-7c49-b284-d5f1a105ab47', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483259805468951, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-3690-8001-a935-2bd571fcafb0', '01a2c618-36c2-7afe-9a47-9cda9aed03c6', '01a2c618-3690-7c49-b284-d5f1a105ab47', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483259805468951, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-18c5-7017-886a-56525a544c3c', '01a2c618-18c8-76e6-b106-8dcfd79f4d8f', '01a2c618-18c5-7017-886a-56525a544c3c', 'plain', 'plain', '', 0, 0, '{"text":"retried by an operator","fault":"give up"}', NULL, NULL, 1, 2, 1, NULL, 1483259805546934, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2c618-3dc7-7b1b-8a99-96a5c41e3c1a', '01a2c618-3d97-71e4-a79f-b43c097395ce', '01a2c618-3d94-7bb0-8657-0146d8c5e777', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483259807180459, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-0ab4-7e76-aa59-12827ff28257', '01a2c618-0a9c-7820-ba2b-9761d03873c8', '01a2c618-0a90-75fd-9bf8-802e2f617b18', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1483259794100979, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-13cc-78d9-8d7f-0e7adba784a7', '01a2c618-13ab-7399-a2d5-d391dbf03ce7', '01a2c618-139a-790d-a60c-884bb8acfd90', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483263396566593, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2c618-18e7-79b5-80ae-fad365b3fd28', '01a2c618-1903-71c9-964f-2deee2a8dbc5', '01a2c618-18e7-79b5-80ae-fad365b3fd28', 'plain', 'plain', '', 0, 0, '{"text":"postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483263399619150, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2c618-1997-7205-b45a-b1781126d812', '01a2c618-19b1-70cc-b870-1f0097e464b5', '01a2c618-1997-7205-b45a-b1781126d812', 'plain', 'plain', '', 0, 0, '{"text":"keyed, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483263400053173, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2c618-19ec-8003-91eb-5879d723f519', '01a2c618-1a19-7116-b4e3-ac3f70ef4396', '01a2c618-19ec-7b9f-a302-40f24bdb37b4', 'plain', 'plain', '', 0, 0, '{"text":"list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483263400407793, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2c618-1a84-8002-9d40-2ed34cc28811', '01a2c618-1a90-7c26-9e3b-239527528997', '01a2c618-1a84-7d4b-b390-c4c34b440343', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483263400876720, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2c618-2664-7d37-a6ce-d701648c0ea4', '01a2c618-2680-7cb8-802d-21bcb722d5d7', '01a2c618-2664-7d37-a6ce-d701648c0ea4', 'limited', 'hourly', '/backoff', 0, 1, '{"text":"backoff: failed once","fault":"fail"}', NULL, NULL, 1, 36, 0, NULL, 1483259802717960, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2c618-2694-7d6e-84a4-7ad8e10bc755', '01a2c618-269a-7c41-bea8-541e1cfd1dd4', '01a2c618-2694-7d6e-84a4-7ad8e10bc755', 'limited', 'hourly', '/stop', 0, 1, '{"text":"stop: postponed","fault":"postpone"}', NULL, NULL, 0, 36, 0, NULL, 1483263401761641, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2c618-2c9d-7cd9-9edd-4481e2a358fd', '01a2c618-2ca1-7eb6-b277-28eedfdb114b', '01a2c618-2c9d-7cd9-9edd-4481e2a358fd', 'limited', 'hourly', '/rate', 0, 1, '{"text":"rate: waiting"}', NULL, NULL, 0, 36, 0, NULL, 1483259802803232, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-2da4-79b4-baad-0275a582e0a1', '01a2c618-2dac-774e-8d4a-df172041bc70', '01a2c618-2da4-79b4-baad-0275a582e0a1', 'serial', 'one_by_one', '/', 1, 1, '{"text":"serial, low"}', NULL, NULL, 0, 36, 0, NULL, 1483259803069270, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-2df3-71ae-864b-01551906cb61', '01a2c618-2dfc-7b1a-9f99-74b7b26802e5', '01a2c618-2df3-71ae-864b-01551906cb61', 'serial', 'one_by_one', '/', -1, 1, '{"text":"serial, high"}', NULL, NULL, 0, 36, 0, NULL, 1483259803153824, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-2dbb-739d-bbf6-6b72183af538', '01a2c618-2de0-78f0-8edc-67ca58026fc2', '01a2c618-2dbb-739d-bbf6-6b72183af538', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, normal"}', NULL, NULL, 0, 36, 0, NULL, 1483259803220871, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-3616-72b7-9996-ff3ba5b06e12', '01a2c618-361d-7b0e-aa68-7dbe7f2b5b7b', '01a2c618-3616-72b7-9996-ff3ba5b06e12', 'plain', 'plain', '', 0, 0, '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483259805229763, NULL, NULL, NULL, NULL, 'pending'),
	('01a2c618-3e0c-7ce4-a0b0-de01d35b34ab', '01a2c618-3dfc-7c08-8f01-031936ec1edf', '01a2c618-3dd8-780f-b7d1-be23fa0e1e89', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483259807244870, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
	('01a2c617-fc40-7eb7-88c6-9eeb284365c6', '01a2c617-fc20-7af9-a0bf-f1014ed9b0e0', '01a2c617-fc08-783f-9ebd-d88632a07d5b', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4952219791646669, 1483259791712445, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2c618-186c-7da0-85a6-b6ef2e1c0641', '01a2c618-1878-7e3e-b95a-8d30482a6fae', '01a2c618-186c-7da0-85a6-b6ef2e1c0641', 'plain', 'plain', '', 0, 0, '{"text":"given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952219797768991, 1483259798317903, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2c618-1964-76a3-a069-b6eacaa695e5', '01a2c618-1965-79f5-9400-8becb1dce1b7', '01a2c618-1964-76a3-a069-b6eacaa695e5', 'plain', 'plain', '', 0, 0, '{"text":"keyed, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952219799799468, 1483259799867453, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2c618-19ec-8002-91eb-5879d723f519', '01a2c618-1a19-7116-b4e3-ac3f70ef4396', '01a2c618-19ec-7b9f-a302-40f24bdb37b4', 'plain', 'plain', '', 0, 0, '{"text":"list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952219800138616, 1483259800296550, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2c618-1a84-8001-9d40-2ed34cc28811', '01a2c618-1a90-7c26-9e3b-239527528997', '01a2c618-1a84-7d4b-b390-c4c34b440343', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952219800660538, 1483259800749595, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2c618-1880-7b8c-805b-079ab7574166', '01a2c618-189c-7a27-acf0-98d584411fe7', '01a2c618-1880-7b8c-805b-079ab7574166', 'plain', 'plain', '', 0, 0, '{"text":"exhausted","fault":"fail"}', NULL, NULL, 2, 2, 0, NULL, 4952219800958895, 1483259800992805, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed');
INSERT INTO public.lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, head_id, owner, token, generation, lease_until, paused_at, revision, message_id, broadcast_revision, broadcast_message_id, history_id, active, created_at, last_used_at, codec, state_version, state) VALUES
	('01a2c618-05f5-7e9d-a6b7-cce6ca52ffbe', 'log', 'A', 2, 2, '', NULL, NULL, 1, -574991035, NULL, 1, '01a2c618-05f4-72f1-94a1-42e81a7fdc9a', 0, '', '', false, 1483259792884645, 1483259792900519, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c618-05f4-72f1-94a1-42e81a7fdc9a"}'),
	('01a2c618-063f-7a73-91fc-cb96fb15dbfa', 'log', 'a ', 2, 2, '', NULL, NULL, 1, -1019351524, NULL, 1, '01a2c618-063d-7d5d-9e12-04780245f2cf', 0, '', '', false, 1483259792958514, 1483259793024720, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c618-063d-7d5d-9e12-04780245f2cf"}'),
	('01a2c618-05e8-7b30-84a0-eeb57b428cc4', 'log', 'a', 2, 2, '', NULL, NULL, 1, -356828378, NULL, 1, '01a2c618-05e6-7802-8212-cbebf161df24', 0, '', '', false, 1483259792872262, 1483259792879844, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c618-05e6-7802-8212-cbebf161df24"}'),
	('01a2c618-06a9-7469-9380-30dfc4814802', 'log', 'á', 2, 2, '', NULL, NULL, 1, -350487988, NULL, 1, '01a2c618-06a4-7cce-b6fd-f64ed3d522c3', 0, '', '', false, 1483259793062229, 1483259793083542, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c618-06a4-7cce-b6fd-f64ed3d522c3"}'),
	('01a2c618-06fa-78cb-aa54-d722b7dfcb4e', 'log', 'á', 2, 2, '', NULL, NULL, 1, -1060699043, NULL, 1, '01a2c618-06d9-7514-9782-6fe287e17c80', 0, '', '', false, 1483259793116725, 1483259793156670, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c618-06d9-7514-9782-6fe287e17c80"}'),
	('01a2c618-0714-737c-a72f-c158c7e76583', 'log', '🙂', 2, 2, '', NULL, NULL, 1, -254128609, NULL, 1, '01a2c618-070c-79dc-98cf-1ca94216b785', 0, '', '', false, 1483259793166674, 1483259793227098, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c618-070c-79dc-98cf-1ca94216b785"}'),
	('01a2c618-0762-7173-973c-e1b4b2b91d00', 'log', '🙃', 2, 2, '', NULL, NULL, 1, -31347806, NULL, 1, '01a2c618-075d-7bcc-962f-3769393a8c2e', 0, '', '', false, 1483259793246338, 1483259793256201, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c618-075d-7bcc-962f-3769393a8c2e"}'),
	('01a2c618-0773-7de0-96ab-233180d0e232', 'log', '''"\%_/;--', 2, 2, '', NULL, NULL, 1, -651355311, NULL, 1, '01a2c618-076e-7633-8073-05543539193e', 0, '', '', false, 1483259793263285, 1483259793273746, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c618-076e-7633-8073-05543539193e"}'),
	('01a2c618-07a3-7aea-9338-8e2275f78ec2', 'log', 'NULL', 2, 2, '', NULL, NULL, 1, -502631769, NULL, 1, '01a2c618-078e-7170-839b-3491d7a138cd', 0, '', '', false, 1483259793295310, 1483259793330333, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c618-078e-7170-839b-3491d7a138cd"}'),
	('01a2c618-189c-7a27-acf0-98d584411fe7', 'job:plain', '01a2c618-1880-7b8c-805b-079ab7574166', 2, 2, '', NULL, NULL, 1, -807194429, NULL, 1, '01a2c618-1880-7b8c-805b-079ab7574166', 0, '', '', false, 1483259797635461, 1483259797780043, 'json', 1, '{"effects":["01a2c618-1880-7b8c-805b-079ab7574166"]}'),
	('01a2c618-16d1-759b-911f-b4e690ac3334', 'log', 'sender', 4, 4, '', NULL, NULL, 3, -1399309806, NULL, 1, '01a2c618-16b8-7cd3-8edc-c02f991b03dc', 0, '', '', false, 1483259797177266, 1483259797360626, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-0a44-7816-b77a-3ca84330556f', 'log', 'reborn', 2, 2, '', NULL, NULL, 1, -453061061, NULL, 1, '01a2c618-0a30-7e8d-8dd8-c35775e92426', 0, '', '', false, 1483259793970684, 1483259793990202, 'json', 1, '{"lines":["second life"],"last":"01a2c618-0a30-7e8d-8dd8-c35775e92426"}'),
	('01a2c618-0c88-79e5-981a-9e21c0ffc1d3', 'log', 'last effect', 2, 2, '', NULL, NULL, 1, -635828836, NULL, 1, '01a2c618-0c7f-7b2d-85b0-1cb7bfbe0c5b', 0, '', '', false, 1483259794562564, 1483259794582914, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-0cb7-75d6-b500-e219d6a44ee8', 'log', 'last turn', 1, 3, '01a2c618-0cab-78b8-bc94-c3801efd4c9c', '01a2c617-f833-7dba-9b17-c7255befd2c8', '01a2c618-0d0c-743c-a3b0-3561cd7398d9-0', 2, 4952219794709773, NULL, 0, '', 0, '', '', true, 1483259794604862, 1483259794709773, 'json', 0, NULL),
	('01a2c618-19b1-70cc-b870-1f0097e464b5', 'job:plain', 'key-25abb75ef6a36315e25f111f6d0613ff', 2, 2, '', NULL, NULL, 1, -554686103, NULL, 1, '01a2c618-1997-7205-b45a-b1781126d812', 0, '', '', false, 1483259797924723, 1483259798508897, 'json', 1, '{"effects":["01a2c618-1997-7205-b45a-b1781126d812"]}'),
	('01a2c618-1a19-7116-b4e3-ac3f70ef4396', 'job:plain', 'many-bb7c73ed-9042-447b-a3f4-97af9dbc35a6', 2, 2, '', NULL, NULL, 1, -29347350, NULL, 1, '01a2c618-19ec-7b9f-a302-40f24bdb37b4', 0, '', '', false, 1483259798022654, 1483259798628406, 'json', 1, '{"effects":null,"lists":{"01a2c618-19ec-7b9f-a302-40f24bdb37b4":4}}'),
	('01a2c618-1488-7e53-8fb8-a9a572ff42ec', 'log', 'reminded', 2, 2, '', NULL, NULL, 1, -1311670022, NULL, 1, '01a2c618-1486-7cac-bfb9-5d4c022727ca', 0, '', '', false, 1483259796616752, 1483259796633578, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-14d7-7221-82ea-6f702b46c26d', 'log', 'repeating', 2, 2, '', NULL, NULL, 1, -1063900885, NULL, 1, '01a2c618-14c4-7d81-a7b5-b8043771a110', 0, '', '', false, 1483259796678150, 1483259796710513, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-194c-7f15-b9cc-01b7a175c6ee', 'job:plain', 'key-09bd997bc5a56bdf5596c5b1e87b138a', 2, 2, '', NULL, NULL, 1, -715578111, NULL, 1, '01a2c618-193c-7ec0-ad1d-aa15a479aa32', 0, '', '', false, 1483259797821945, 1483259798400549, 'json', 1, '{"effects":["01a2c618-193c-7ec0-ad1d-aa15a479aa32"]}'),
	('01a2c618-1509-7c7c-b6fb-6a5b79e67166', 'log', 'schedule', 4, 4, '', NULL, NULL, 3, -24162477, NULL, 1, '01a2c618-1503-70d3-910b-1f60a46a7cd0', 0, '', '', false, 1483259796745496, 1483259796897133, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-2dfc-7b1a-9f99-74b7b26802e5', 'job:serial', '01a2c618-2df3-71ae-864b-01551906cb61', 2, 2, '', NULL, NULL, 1, -1055173517, NULL, 1, '01a2c618-2df3-71ae-864b-01551906cb61', 0, '', '', false, 1483259803129192, 1483259803153824, 'json', 1, '{"effects":["01a2c618-2df3-71ae-864b-01551906cb61"]}'),
	('01a2c618-2de0-78f0-8edc-67ca58026fc2', 'job:serial', '01a2c618-2dbb-739d-bbf6-6b72183af538', 2, 2, '', NULL, NULL, 1, -702719391, NULL, 1, '01a2c618-2dbb-739d-bbf6-6b72183af538', 0, '', '', false, 1483259803069270, 1483259803220871, 'json', 1, '{"effects":["01a2c618-2dbb-739d-bbf6-6b72183af538"]}'),
	('01a2c618-2f06-70e5-a6ad-e810c1dc74a0', 'job:plain', '01a2c618-2f00-78d3-af56-1c4b527790a4', 2, 2, '', NULL, NULL, 1, -1807894807, NULL, 1, '01a2c618-2f00-78d3-af56-1c4b527790a4', 0, '', '', false, 1483259803393904, 1483259803434617, 'json', 1, '{"effects":["01a2c618-2f00-78d3-af56-1c4b527790a4"]}'),
	('01a2c618-36c2-7afe-9a47-9cda9aed03c6', 'job:plain', 'many-1b225b62-a6d4-423a-bfaa-e63e8c1cd007', 2, 2, '', NULL, NULL, 1, -1530917708, NULL, 1, '01a2c618-3690-7c49-b284-d5f1a105ab47', 0, '', '', false, 1483259805332152, 1483259805468951, 'json', 1, '{"effects":null,"lists":{"01a2c618-3690-7c49-b284-d5f1a105ab47":2}}'),
	('01a2c618-3c89-7341-ab14-6c02f5c18c97', 'log', 'effect', 2, 2, '', NULL, NULL, 1, -909251661, NULL, 1, '01a2c618-3c78-7d6b-9c56-e4a0f70aa1e9', 0, '', '', false, 1483259806841830, 1483259806861831, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-3f30-78ac-a597-ddc247817201', 'log', 'never ran', 1, 2, '01a2c618-3f18-7a26-ac5e-a4280e4b4205', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259807515115, 1483259807515115, 'json', 0, NULL),
	('01a2c618-3f3f-77c5-8b53-b27788881d1b', 'log', 'traced message', 1, 2, '01a2c618-3f3e-7f31-a391-f98dd46c9907', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259807551367, 1483259807551367, 'json', 0, NULL),
	('01a2c618-3f4a-72d6-839c-992ce0f0e8bc', 'job:plain', '01a2c618-3f48-79ba-ad41-138b7a6661cb', 1, 2, '01a2c618-3f48-79ba-ad41-138b7a6661cb', '01a2c617-f833-7dba-9b17-c7255befd2c8', 'token-0', 1, 4952219807596457, NULL, 0, '', 0, '', '', true, 1483259807562012, 1483259807596457, 'json', 0, NULL),
	('01a2c618-39be-779e-a5d2-8d9e38526fa2', 'job:plain', 'key-3dfb6137245aad40dc7c77a234ba7ab5', 1, 2, '01a2c618-39b7-7770-82ff-c3634ff5fa36', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259806139512, 1483259806139512, 'json', 0, NULL),
	('01a2c618-3a04-7b88-ac87-d0f62b63b144', 'job:plain', '01a2c618-39fe-7cf1-a183-9e7d7613007f', 1, 2, '01a2c618-39fe-7cf1-a183-9e7d7613007f', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259806207497, 1483259806207497, 'json', 0, NULL),
	('01a2c618-11ec-7b8c-841c-4fa7aeaf5fd1', 'log', 'delayed', 2, 4, '01a2c618-120c-7cba-a73a-20c4ea9fe5f2', NULL, NULL, 1, -1756719825, NULL, 1, '01a2c618-11d9-7df4-ad33-f9fc026313c4', 0, '', '', false, 1483259795930413, 1483259795989890, 'json', 1, '{"lines":["before"],"last":"01a2c618-11d9-7df4-ad33-f9fc026313c4"}'),
	('01a2c618-1234-7831-9676-b0968859c95d', 'log', 'future', 1, 3, '01a2c618-1224-78e6-84d3-9eb98d8f0ccf', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259796008886, 1483259796064741, 'json', 0, NULL),
	('01a2c618-128b-7618-9962-830d2ef48c17', 'log', 'backoff', 1, 3, '01a2c618-126c-79b1-bb3b-c93cf5c7bf08', NULL, NULL, 1, -2990955, NULL, 0, '', 0, '', '', false, 1483259796079153, 1483259796125030, 'json', 0, NULL),
	('01a2c618-13ab-7399-a2d5-d391dbf03ce7', 'log', 'postponed effect', 2, 2, '', NULL, NULL, 1, -1000822576, NULL, 1, '01a2c618-139a-790d-a60c-884bb8acfd90', 0, '', '', false, 1483259796380387, 1483259796428649, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c617-f91e-7db4-ab6d-25536ea09cb0', 'log', 'result in mailbox', 2, 3, '01a2c617-fc08-7979-90b1-a40655699d93', NULL, NULL, 1, -1239263448, 1483259790267142, 1, '01a2c617-f8c3-72b5-9a0b-67e60d48c597', 0, '', '', false, 1483259789595034, 1483259790365305, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c617-fae6-714f-af5e-bfdb867c0de3', 'log', 'failure in mailbox', 2, 3, '01a2c617-fc0c-7a8e-a8c1-93a162d85060', NULL, NULL, 1, -1374340162, 1483259790316248, 1, '01a2c617-fae2-73c4-9948-f297c9ecaae6', 0, '', '', false, 1483259790053062, 1483259790411114, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-1310-7878-b001-83ab0fc6b8d5', 'log', 'paused and idle', 2, 2, '', NULL, NULL, 1, -1834548670, 1483259796285199, 1, '01a2c618-12f8-78a0-8983-6f4accb7a5e3', 0, '', '', false, 1483259796218329, 1483259796285199, 'json', 1, '{"lines":["before"],"last":"01a2c618-12f8-78a0-8983-6f4accb7a5e3"}'),
	('01a2c617-f9e8-782c-9856-fe72fff7a1c7', 'lockstep:schedule', 'spring', 2, 2, '', NULL, NULL, 1, -1905012716, NULL, 1, '01a2c617-f945-74db-a419-6dd2a0d83883', 0, '', '', false, 1483259789797242, 1483259789952992, 'json', 1, '{"schedules":{"4583e2cef2a5":{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655","since":"2026-12-30T08:36:29.871779Z"}}}'),
	('01a2c617-fab7-7917-a006-4af011fea32d', 'lockstep:schedule', 'summer', 2, 2, '', NULL, NULL, 1, -1325106277, NULL, 1, '01a2c617-fa6b-7a73-b2eb-e6e8f58b257a', 0, '', '', false, 1483259789952992, 1483259790136182, 'json', 1, '{"schedules":{"97f24b38ce2c":{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436","since":"2026-12-30T08:36:30.077128Z"}}}'),
	('01a2c617-fc20-7af9-a0bf-f1014ed9b0e0', 'log', 'failed effect', 3, 3, '', NULL, NULL, 2, -563917709, NULL, 2, '01a2c618-015e-7886-b8d9-caa5c0c79f8b', 0, '', '', false, 1483259790365305, 1483259791727141, 'json', 1, '{"lines":["failed effect failed: 01a2c617-fc40-7eb7-88c6-9eeb284365c6, 2 attempts, failed, \"\""],"last":""}'),
	('01a2c618-01b6-743b-b7a8-3b7cbe1c647f', 'log', 'dead', 4, 4, '', NULL, NULL, 5, -1141808851, NULL, 3, '01a2c618-02dc-7a15-9287-a57c6306a00d', 0, '', '', false, 1483259791797732, 1483259792120113, 'json', 1, '{"lines":["alive"],"last":"01a2c618-02dc-7a15-9287-a57c6306a00d"}'),
	('01a2c618-046a-7c1b-bea8-c1a27fa6e078', 'log', 'conflict', 2, 2, '', NULL, NULL, 1, -1965754989, NULL, 1, '01a2c618-0468-7914-9a91-4046ae7369e7', 0, '', '', false, 1483259792490255, 1483259792503738, 'json', 1, '{"lines":["first"],"last":"01a2c618-0468-7914-9a91-4046ae7369e7"}'),
	('01a2c618-0492-7af2-b767-c523bce7c4e3', 'log', 'conflict sender', 2, 2, '', NULL, NULL, 1, -18151572, NULL, 1, '01a2c618-0486-7b77-851a-d1ead70b32de', 0, '', '', false, 1483259792520400, 1483259792547061, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-07c8-7d52-abd9-653af73bd1e4', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', NULL, NULL, 1, -637982934, NULL, 1, '01a2c618-07bb-726d-9547-e95e873e5548', 0, '', '', false, 1483259793340656, 1483259793357060, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c618-07bb-726d-9547-e95e873e5548"}'),
	('01a2c618-3c3c-77eb-8604-11a28dc33eca', 'log', 'turn', 2, 5, '01a2c618-3e98-7b75-be09-d6e0835979c5', '01a2c617-f833-7dba-9b17-c7255befd2c8', '01a2c618-3e98-7d8f-b83f-82a8256fe5ff', 2, 4952219807384827, NULL, 1, '01a2c618-3c2e-7243-a2c9-496984274cc9', 0, '', '', true, 1483259806767163, 1483259807411373, 'json', 1, '{"lines":["before"],"last":"01a2c618-3c2e-7243-a2c9-496984274cc9"}'),
	('01a2c618-3e48-7bd4-8e58-c3792e1c9510', 'log', 'ready', 2, 5, '01a2c618-3eb8-78dc-a658-44eaf773bec4', NULL, NULL, 1, -395594001, NULL, 1, '01a2c618-3e34-7927-bc7c-4f1dad89f727', 0, '', '', false, 1483259807289305, 1483259807494796, 'json', 1, '{"lines":["1"],"last":"01a2c618-3e34-7927-bc7c-4f1dad89f727"}'),
	('01a2c618-3f9b-7e13-8758-dfdac379b635', 'job:plain', '01a2c618-3f81-7c08-a0d5-d5fbf763a137', 1, 2, '01a2c618-3f81-7c08-a0d5-d5fbf763a137', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259807619635, 1483259807619635, 'json', 0, NULL),
	('01a2c618-3fd3-7ae7-b110-17e35654dad9', 'job:plain', 'key-69afabc72c9eab5084ed120906689214', 1, 2, '01a2c618-3fa8-78fb-8f96-263af129c11e', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259807657273, 1483259807657273, 'json', 0, NULL),
	('01a2c618-3fe6-7334-8466-b52033ddb29e', 'job:plain', 'many-7c9c5faf-33df-4fe6-be7f-3e1a6970d446', 1, 2, '01a2c618-3fe2-7579-82ef-8be2ba58ba49', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259807718053, 1483259807718053, 'json', 0, NULL),
	('01a2c618-0310-7d58-b566-897127609ea3', 'log', 'retried', 5, 5, '', NULL, NULL, 4, -1402395069, NULL, 4, '01a2c618-03fe-7adc-ae98-77b93d9853a0', 0, '', '', false, 1483259792126973, 1483259792468091, 'json', 1, '{"lines":["before","after"],"last":"01a2c618-03fe-7adc-ae98-77b93d9853a0"}'),
	('01a2c618-2680-7cb8-802d-21bcb722d5d7', 'job:limited', '01a2c618-2664-7d37-a6ce-d701648c0ea4', 2, 2, '', NULL, NULL, 1, -1508794142, NULL, 1, '01a2c618-2664-7d37-a6ce-d701648c0ea4', 0, '', '', false, 1483259801191765, 1483259801304433, 'json', 1, '{"effects":["01a2c618-2664-7d37-a6ce-d701648c0ea4"]}'),
	('01a2c618-0acf-790e-8c29-238f4fd19548', 'mailer', 'calendar', 2, 2, '', NULL, NULL, 1, -1663136126, NULL, 1, '01a2c618-0ac7-7936-aaf8-fbebde470a66', 0, '', '', false, 1483259794127352, 1483259794177022, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-056a-742c-8c5c-c03050d6e361', 'profile', 'zoë', 3, 3, '', NULL, NULL, 2, -352205892, NULL, 2, '01a2c618-0594-7d89-8f5b-aa397c14c080', 2, '01a2c618-0594-7d89-8f5b-aa397c14c080', '', false, 1483259792702964, 1483259792848851, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
	('01a2c618-0a5f-7738-8187-d02ba8aac8f9', 'order', 'order', 3, 3, '', NULL, NULL, 2, -119286825, NULL, 2, '01a2c618-0ab5-709a-b7b8-3cb027a2c8ba', 0, '', '01a2c618-0ab5-709a-b7b8-3cb027a2c8ba', false, 1483259794015335, 1483259794119692, 'json', 1, '{"lines":["waiting"],"last":""}'),
	('01a2c618-1903-71c9-964f-2deee2a8dbc5', 'job:plain', '01a2c618-18e7-79b5-80ae-fad365b3fd28', 2, 2, '', NULL, NULL, 1, -1342081333, NULL, 1, '01a2c618-18e7-79b5-80ae-fad365b3fd28', 0, '', '', false, 1483259797753753, 1483259798022654, 'json', 1, '{"effects":["01a2c618-18e7-79b5-80ae-fad365b3fd28"]}'),
	('01a2c618-1965-79f5-9400-8becb1dce1b7', 'job:plain', 'key-985a826dfe60fc652e91c92361289c74', 2, 2, '', NULL, NULL, 1, -17294462, NULL, 1, '01a2c618-1964-76a3-a069-b6eacaa695e5', 0, '', '', false, 1483259797860940, 1483259798448009, 'json', 1, '{"effects":["01a2c618-1964-76a3-a069-b6eacaa695e5"]}'),
	('01a2c618-080f-7da2-b544-19dc456b8284', 'log', 'results', 5, 5, '', NULL, NULL, 4, -1131721795, NULL, 3, '01a2c618-08e8-7dbf-b0d5-70bc59c50a19', 0, '', '', false, 1483259793381310, 1483259793690781, 'json', 1, '{"lines":["a","A","a "],"last":"01a2c618-08e8-7dbf-b0d5-70bc59c50a19"}'),
	('01a2c618-0a9c-7820-ba2b-9761d03873c8', 'mailer', 'mailer', 4, 4, '', NULL, NULL, 2, -1090675100, NULL, 3, '01a2c618-0b3b-75bf-b54d-7960ead648e4', 0, '', '', false, 1483259794075229, 1483259794321153, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
	('01a2c618-269a-7c41-bea8-541e1cfd1dd4', 'job:limited', '01a2c618-2694-7d6e-84a4-7ad8e10bc755', 2, 2, '', NULL, NULL, 1, -1705394471, NULL, 1, '01a2c618-2694-7d6e-84a4-7ad8e10bc755', 0, '', '', false, 1483259801237596, 1483259801343175, 'json', 1, '{"effects":["01a2c618-2694-7d6e-84a4-7ad8e10bc755"]}'),
	('01a2c618-15b6-769e-8171-e8c7c8666278', 'log', 'full', 2, 6, '01a2c618-160d-7476-ad62-e3a03b344e0b', NULL, NULL, 1, -881082157, 1483259796952850, 1, '01a2c618-15b4-7c62-8cb8-eea93e2fcd73', 0, '', '', false, 1483259796917220, 1483259797141364, 'json', 1, '{"lines":["before"],"last":"01a2c618-15b4-7c62-8cb8-eea93e2fcd73"}'),
	('01a2c618-1878-7e3e-b95a-8d30482a6fae', 'job:plain', '01a2c618-186c-7da0-85a6-b6ef2e1c0641', 2, 2, '', NULL, NULL, 1, -24503174, NULL, 1, '01a2c618-186c-7da0-85a6-b6ef2e1c0641', 0, '', '', false, 1483259797618923, 1483259797701556, 'json', 1, '{"effects":["01a2c618-186c-7da0-85a6-b6ef2e1c0641"]}'),
	('01a2c618-2ca1-7eb6-b277-28eedfdb114b', 'job:limited', '01a2c618-2c9d-7cd9-9edd-4481e2a358fd', 2, 2, '', NULL, NULL, 1, -866733924, NULL, 1, '01a2c618-2c9d-7cd9-9edd-4481e2a358fd', 0, '', '', false, 1483259802782178, 1483259802803232, 'json', 1, '{"effects":["01a2c618-2c9d-7cd9-9edd-4481e2a358fd"]}'),
	('01a2c618-2d1c-79ba-a0d7-e5196779b9b9', 'job:serial', '01a2c618-2d18-7c21-9106-a52fefd883f8', 2, 2, '', NULL, NULL, 1, -1846503650, NULL, 1, '01a2c618-2d18-7c21-9106-a52fefd883f8', 0, '', '', false, 1483259802907206, 1483259802914009, 'json', 1, '{"effects":["01a2c618-2d18-7c21-9106-a52fefd883f8"]}'),
	('01a2c618-2dac-774e-8d4a-df172041bc70', 'job:serial', '01a2c618-2da4-79b4-baad-0275a582e0a1', 2, 2, '', NULL, NULL, 1, -295466828, NULL, 1, '01a2c618-2da4-79b4-baad-0275a582e0a1', 0, '', '', false, 1483259803046814, 1483259803069270, 'json', 1, '{"effects":["01a2c618-2da4-79b4-baad-0275a582e0a1"]}'),
	('01a2c618-1a3c-7ecd-8645-e2c072d33f53', 'job:plain', 'key-3e8fbdbbf3cb52b726bfcf9389c30ee5', 2, 2, '', NULL, NULL, 1, -1450125974, NULL, 1, '01a2c618-1a24-7c99-a46d-ce9950878b2f', 0, '', '', false, 1483259798057332, 1483259798680963, 'json', 1, '{"effects":null,"lists":{"01a2c618-1a24-7c99-a46d-ce9950878b2f":2}}'),
	('01a2c618-397a-70cb-a47a-24e55a8c5da7', 'job:limited', '01a2c618-396a-745d-9960-d5878a9732cd', 1, 2, '01a2c618-396a-745d-9960-d5878a9732cd', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259806058776, 1483259806058776, 'json', 0, NULL),
	('01a2c618-3a2c-7b53-a175-a720a68f1cb4', 'job:plain', 'key-4c90a3c118df30ccb0a5109d76ed65d9', 1, 2, '01a2c618-3a20-7bc8-9950-116fcfcf29f0', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259806244650, 1483259806244650, 'json', 0, NULL),
	('01a2c618-3a54-7855-88c4-f6f63369e1e0', 'job:plain', 'many-922b6846-db17-4493-967e-399e9a313343', 1, 2, '01a2c618-3a4e-7ab2-9ba8-5e1e463aaa61', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259806287591, 1483259806287591, 'json', 0, NULL),
	('01a2c618-3a71-7f17-aa57-c4864c791c36', 'log', 'emitter', 4, 4, '', NULL, NULL, 3, -1564979721, NULL, 1, '01a2c618-3a5c-7c91-9511-77902fe879c7', 0, '', '', true, 1483259806304636, 1483259806450043, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-185d-7506-b6cd-2393a7ca4803', 'job:plain', '01a2c618-1844-7bee-b7b8-b2ac7a3f2f7e', 2, 2, '', NULL, NULL, 1, -1731353031, NULL, 1, '01a2c618-1844-7bee-b7b8-b2ac7a3f2f7e', 0, '', '', false, 1483259797575417, 1483259797618923, 'json', 1, '{"effects":["01a2c618-1844-7bee-b7b8-b2ac7a3f2f7e"]}'),
	('01a2c618-18c8-76e6-b106-8dcfd79f4d8f', 'job:plain', '01a2c618-18c5-7017-886a-56525a544c3c', 2, 2, '', NULL, NULL, 1, -1109484155, NULL, 1, '01a2c618-18c5-7017-886a-56525a544c3c', 0, '', '', false, 1483259797701556, 1483259797860940, 'json', 1, '{"effects":["01a2c618-18c5-7017-886a-56525a544c3c"]}'),
	('01a2c618-1916-7e4d-8f69-69ca02ee29c8', 'job:plain', 'key-a23aa400a4ac2c5d63202434f3f8684e', 2, 2, '', NULL, NULL, 1, -368278044, NULL, 1, '01a2c618-1910-7d23-912d-bdb6fc5007a7', 0, '', '', false, 1483259797780043, 1483259798152076, 'json', 1, '{"effects":["01a2c618-1910-7d23-912d-bdb6fc5007a7"]}'),
	('01a2c618-1a90-7c26-9e3b-239527528997', 'job:plain', 'key-09240726a36990b6ca1388f98796344c', 2, 2, '', NULL, NULL, 1, -603119275, NULL, 1, '01a2c618-1a84-7d4b-b390-c4c34b440343', 0, '', '', false, 1483259798152076, 1483259798804818, 'json', 1, '{"effects":null,"lists":{"01a2c618-1a84-7d4b-b390-c4c34b440343":3}}'),
	('01a2c618-17b2-7ce5-82a5-d14ef25d50ff', 'log', 'other sender', 5, 5, '', NULL, NULL, 4, -350441573, NULL, 1, '01a2c618-179c-79f9-a3b3-11b4cc40b2f3', 0, '', '', false, 1483259797406960, 1483259797547848, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-3d97-71e4-a79f-b43c097395ce', 'log', 'pending effect', 2, 2, '', NULL, NULL, 1, -162634008, NULL, 1, '01a2c618-3d94-7bb0-8657-0146d8c5e777', 0, '', '', false, 1483259807125368, 1483259807180459, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-2659-791b-87d5-7bd450d01c64', 'job:limited', '01a2c618-2658-7841-bf8e-b88b8ef32f4c', 2, 2, '', NULL, NULL, 1, -133397546, NULL, 1, '01a2c618-2658-7841-bf8e-b88b8ef32f4c', 0, '', '', false, 1483259801177183, 1483259801191765, 'json', 1, '{"effects":["01a2c618-2658-7841-bf8e-b88b8ef32f4c"]}'),
	('01a2c618-34fa-7185-9771-95008071457f', 'job:plain', 'key-a935c29b46906453fd0dfc221c22e35e', 2, 2, '', NULL, NULL, 1, -202034905, NULL, 1, '01a2c618-34f8-7b0c-80f3-469f85b99783', 0, '', '', false, 1483259804921925, 1483259804934347, 'json', 1, '{"effects":["01a2c618-34f8-7b0c-80f3-469f85b99783"]}'),
	('01a2c618-361d-7b0e-aa68-7dbe7f2b5b7b', 'job:plain', '01a2c618-3616-72b7-9996-ff3ba5b06e12', 2, 2, '', NULL, NULL, 1, -1375101041, NULL, 1, '01a2c618-3616-72b7-9996-ff3ba5b06e12', 0, '', '', false, 1483259805207551, 1483259805229763, 'json', 1, '{"effects":["01a2c618-3616-72b7-9996-ff3ba5b06e12"]}'),
	('01a2c618-3632-7c3f-a2d7-8157d6860746', 'job:plain', '01a2c618-362c-7688-95ef-02f737968f83', 2, 2, '', NULL, NULL, 1, -30063559, NULL, 1, '01a2c618-362c-7688-95ef-02f737968f83', 0, '', '', false, 1483259805229763, 1483259805316658, 'json', 1, '{"effects":["01a2c618-362c-7688-95ef-02f737968f83"]}'),
	('01a2c618-3686-7a5f-a764-a560d05d7876', 'job:plain', 'key-9c48f1dac8b0083ddca8d6db3cbc04f1', 2, 2, '', NULL, NULL, 1, -766353272, NULL, 1, '01a2c618-366a-75a1-ae61-e797ca3932e2', 0, '', '', false, 1483259805316658, 1483259805408771, 'json', 1, '{"effects":["01a2c618-366a-75a1-ae61-e797ca3932e2"]}'),
	('01a2c618-3967-76b5-8607-d75de25f7f97', 'job:plain', '01a2c618-3940-78bb-9bd1-bf86beea80d7', 1, 2, '01a2c618-3940-78bb-9bd1-bf86beea80d7', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259806017146, 1483259806017146, 'json', 0, NULL),
	('01a2c618-39a9-7803-8bc8-e5b49aad2f08', 'job:plain', 'key-388e854ed84a1ee670078649d133ec36', 1, 2, '01a2c618-39a4-7c24-823d-60c83100ea7b', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259806120974, 1483259806120974, 'json', 0, NULL),
	('01a2c618-3dfc-7c08-8f01-031936ec1edf', 'log', 'traced effect', 2, 2, '', NULL, NULL, 1, -1878846939, NULL, 1, '01a2c618-3dd8-780f-b7d1-be23fa0e1e89', 0, '', '', false, 1483259807193292, 1483259807244870, 'json', 1, '{"lines":null,"last":""}'),
	('01a2c618-4059-73d0-a919-713b973ffc0c', 'job:plain', '01a2c618-4023-7aec-8d15-7b55e6841d1e', 1, 2, '01a2c618-4023-7aec-8d15-7b55e6841d1e', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259807814020, 1483259807814020, 'json', 0, NULL),
	('01a2c618-407f-78b6-a13f-82c838c4d6b6', 'job:plain', 'key-e6f99580b64310855655b24cc19a8986', 1, 2, '01a2c618-407a-7a61-a382-b1d5389fd480', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259807868111, 1483259807868111, 'json', 0, NULL),
	('01a2c618-40a2-7e33-90b2-0e4b9a8cb364', 'job:plain', 'many-dbd215e1-de72-44f3-98df-6250a52ea595', 1, 2, '01a2c618-408e-7e16-9341-145db52837e2', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483259807902005, 1483259807902005, 'json', 0, NULL),
	('01a2c618-1916-7e35-b44b-da4f00dcd8b8', 'job_log', 'all', 27, 27, '', NULL, NULL, 20, -1154319723, NULL, 26, '01a2c618-35f3-73f4-98f1-c452ad781ced', 0, '', '', false, 1483259797780043, 1483259805196838, 'json', 1, '{"list":[{"id":"01a2c618-1844-7bee-b7b8-b2ac7a3f2f7e","text":"finished","process":"old process"},{"id":"01a2c618-186c-7da0-85a6-b6ef2e1c0641","text":"given up","process":"old process"},{"id":"01a2c618-1880-7b8c-805b-079ab7574166","text":"exhausted","process":"old process"},{"id":"01a2c618-18c5-7017-886a-56525a544c3c","text":"retried by an operator","process":"old process"},{"id":"01a2c618-1910-7d23-912d-bdb6fc5007a7","text":"keyed, finished 🙂","process":"old process"},{"id":"01a2c618-18e7-79b5-80ae-fad365b3fd28","text":"postponed","process":"old process"},{"id":"01a2c618-1964-76a3-a069-b6eacaa695e5","text":"keyed, given up","process":"old process"},{"id":"01a2c618-193c-7ec0-ad1d-aa15a479aa32","text":"keyed, rejected","process":"old process"},{"id":"01a2c618-19ec-8000-91eb-5879d723f519","text":"list, finished","process":"old process"},{"id":"01a2c618-1997-7205-b45a-b1781126d812","text":"keyed, postponed","process":"old process"},{"id":"01a2c618-19ec-8001-91eb-5879d723f519","text":"list, rejected","process":"old process"},{"id":"01a2c618-19ec-8002-91eb-5879d723f519","text":"list, given up","process":"old process"},{"id":"01a2c618-19ec-8003-91eb-5879d723f519","text":"list, postponed","process":"old process"},{"id":"01a2c618-1a24-8000-9b3c-6d327565841e","text":"keyed finished list 1","process":"old process"},{"id":"01a2c618-1a24-8001-9b3c-6d327565841e","text":"keyed finished list 2","process":"old process"},{"id":"01a2c618-1a84-8000-9d40-2ed34cc28811","text":"keyed list, finished","process":"old process"},{"id":"01a2c618-1a84-8001-9d40-2ed34cc28811","text":"keyed list, given up","process":"old process"},{"id":"01a2c618-1a84-8002-9d40-2ed34cc28811","text":"keyed list, postponed","process":"old process"},{"id":"01a2c618-1880-7b8c-805b-079ab7574166","text":"exhausted","process":"old process (attempt 2)"},{"id":"01a2c618-2658-7841-bf8e-b88b8ef32f4c","text":"rate: used it","process":"old process"},{"id":"01a2c618-2664-7d37-a6ce-d701648c0ea4","text":"backoff: failed once","process":"old process"},{"id":"01a2c618-2694-7d6e-84a4-7ad8e10bc755","text":"stop: postponed","process":"old process"},{"id":"01a2c618-2d18-7c21-9106-a52fefd883f8","text":"serial, running","process":"old process"},{"id":"01a2c618-2f00-78d3-af56-1c4b527790a4","text":"running its last attempt","process":"old process"},{"id":"01a2c618-2f00-78d3-af56-1c4b527790a4","text":"running its last attempt","process":"old process (attempt 2)"},{"id":"01a2c618-34f8-7b0c-80f3-469f85b99783","text":"keyed, running","process":"old process"}]}');
INSERT INTO public.lockstep_journal (instance_id, revision, expires_at, entry) VALUES
	('01a2c618-056a-742c-8c5c-c03050d6e361', 1, 4952219792765825, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
	('01a2c618-056a-742c-8c5c-c03050d6e361', 2, 4952219792848851, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
	('01a2c618-0a5f-7738-8187-d02ba8aac8f9', 1, 4952219794033661, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2c618-0a5e-8747-bed6-6d85260218fb"}]}'),
	('01a2c618-0a5f-7738-8187-d02ba8aac8f9', 2, 4952219794119692, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO public.lockstep_messages (id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, finished_at, status, result, rejection, error_kind, error_text, meta, caller, priority, history, history_before) VALUES
	('01a2c618-21b3-79f3-8709-be3dbbe82cd1', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 10, 'add', '{"id":"01a2c618-1997-7205-b45a-b1781126d812","text":"keyed, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259799990722, 1483259799990722, 1483259800020905, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-23e4-7ddc-8244-f62edc3b26da', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 15, 'add', '{"id":"01a2c618-1a24-8001-9b3c-6d327565841e","text":"keyed finished list 2","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259800548857, 1483259800548857, 1483259800585013, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3021-7369-843d-f519474c9a01', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 24, 'add', '{"id":"01a2c618-2f00-78d3-af56-1c4b527790a4","text":"running its last attempt","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259803681180, 1483259803681180, 1483259803774936, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3d94-7bb0-8657-0146d8c5e777', '01a2c618-3d97-71e4-a79f-b43c097395ce', 1, 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1483259807125368, 1483259807125368, 1483259807180459, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3dd8-780f-b7d1-be23fa0e1e89', '01a2c618-3dfc-7c08-8f01-031936ec1edf', 1, 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1483259807193292, 1483259807193292, 1483259807244870, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2c618-39fe-7cf1-a183-9e7d7613007f', '01a2c618-3a04-7b88-ac87-d0f62b63b144', 1, 'run', '{"text":"in the future"}', 'client', NULL, NULL, 0, 2, 1483259806207497, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-37ef-7f32-afa7-a8feae081d17', '01a2c618-37f4-7905-a450-3bfd129a3c6a', 1, 'run', '{"text":"cancelled"}', 'client', NULL, NULL, 0, 2, 1483259805680609, 1483263405680609, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3940-78bb-9bd1-bf86beea80d7', '01a2c618-3967-76b5-8607-d75de25f7f97', 1, 'run', '{"text":"delayed"}', 'client', NULL, NULL, 0, 2, 1483259806017146, 1483263406017146, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-39a4-7c24-823d-60c83100ea7b', '01a2c618-39a9-7803-8bc8-e5b49aad2f08', 1, 'run', '{"text":"keyed, delayed"}', 'client', 'keyed, delayed', '10a74dab8939551fe004dc6cf553526c2212ab1300f2886c6d3f575553bd3ea4', 0, 2, 1483259806120974, 1483263406120974, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-39b7-7770-82ff-c3634ff5fa36', '01a2c618-39be-779e-a5d2-8d9e38526fa2', 1, 'run_many', '[{"text":"keyed delayed list 1"},{"text":"keyed delayed list 2"}]', 'client', 'keyed delayed list 1', '94c2a9599b4973fa0cad642e022b23475bdfa71d5b5a6494a0a6fce8fafb9247', 0, 2, 1483259806139512, 1483263406139512, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-362c-7688-95ef-02f737968f83', '01a2c618-3632-7c3f-a2d7-8157d6860746', 1, 'run', '{"text":"traced"}', 'client', NULL, NULL, 1, 2, 1483259805229763, 1483259805229763, 1483259805316658, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2c618-366a-75a1-ae61-e797ca3932e2', '01a2c618-3686-7a5f-a764-a560d05d7876', 1, 'run', '{"text":"keyed, waiting"}', 'client', 'keyed, waiting', '3d7ea6e9d4daff821aa927621b89f89378bc91bf0c6e37774aa00a92acdc64b1', 1, 2, 1483259805316658, 1483259805316658, 1483259805408771, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3e98-7b75-be09-d6e0835979c5', '01a2c618-3c3c-77eb-8604-11a28dc33eca', 2, 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1483259807384827, 1483259807384827, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3e9f-7e37-b52c-87c0f93c3ccb', '01a2c618-3c3c-77eb-8604-11a28dc33eca', 3, 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1483259807391873, 1483259807391873, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3f05-7e09-9f54-44074addbed6', '01a2c618-3e48-7bd4-8e58-c3792e1c9510', 4, 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1483259807494796, 1483259807494796, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3f18-7a26-ac5e-a4280e4b4205', '01a2c618-3f30-78ac-a597-ddc247817201', 1, 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1483259807515115, 1483259807515115, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3f3e-7f31-a391-f98dd46c9907', '01a2c618-3f3f-77c5-8b53-b27788881d1b', 1, 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1483259807551367, 1483259807551367, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2c618-3f48-79ba-ad41-138b7a6661cb', '01a2c618-3f4a-72d6-839c-992ce0f0e8bc', 1, 'run', '{"text":"starting"}', 'client', NULL, NULL, 0, 2, 1483259807562012, 1483259807562012, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3c78-7d6b-9c56-e4a0f70aa1e9', '01a2c618-3c89-7341-ab14-6c02f5c18c97', 1, 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483259806841830, 1483259806841830, 1483259806861831, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3a20-7bc8-9950-116fcfcf29f0', '01a2c618-3a2c-7b53-a175-a720a68f1cb4', 1, 'run', '{"text":"keyed, in the future"}', 'client', 'keyed, in the future', '1668037bc653e43a3b5be3bff27104452a56b400ce08737ee433ddfaf6ce5abb', 0, 2, 1483259806244650, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3a4e-7ab2-9ba8-5e1e463aaa61', '01a2c618-3a54-7855-88c4-f6f63369e1e0', 1, 'run_many', '[{"text":"future list 1"},{"text":"future list 2"}]', 'client', NULL, NULL, 0, 2, 1483259806287591, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1224-78e6-84d3-9eb98d8f0ccf', '01a2c618-1234-7831-9676-b0968859c95d', 1, 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1483259796008886, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-0cdb-727a-93e8-ce85a958973c', '01a2c618-0cb7-75d6-b500-e219d6a44ee8', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483259794681713, 1483259794681713, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-09a2-7b8d-b08c-098c37a0db27', '01a2c618-094d-771c-a688-bb1492c37629', 3, 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1483259793827215, 1483259793827215, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-120c-7cba-a73a-20c4ea9fe5f2', '01a2c618-11ec-7b8c-841c-4fa7aeaf5fd1', 2, 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1483259795980751, 1483263395980751, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c617-fc08-7979-90b1-a40655699d93', '01a2c617-f91e-7db4-ab6d-25536ea09cb0', 2, 'work_done', '{"effect_id":"01a2c617-f970-776a-8d46-cf036f8029b1","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2c617-f970-776a-8d46-cf036f8029b1"}', 'effect', NULL, NULL, 0, 2, 1483259790365305, 1483259790365305, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c617-fc0c-7a8e-a8c1-93a162d85060', '01a2c617-fae6-714f-af5e-bfdb867c0de3', 2, 'work_failed', '{"effect_id":"01a2c617-fb39-7266-b46d-3562a51663e5","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1483259790411114, 1483259790411114, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-0cab-78b8-bc94-c3801efd4c9c', '01a2c618-0cb7-75d6-b500-e219d6a44ee8', 1, 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483259794604862, 1483259794681713, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2c618-396a-745d-9960-d5878a9732cd', '01a2c618-397a-70cb-a47a-24e55a8c5da7', 1, 'run', '{"text":"delay: in a queue"}', 'client', NULL, NULL, 0, 2, 1483259806058776, 1483263406058776, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3eb0-7d6d-8ed4-2e42e19306fe', '01a2c618-3c3c-77eb-8604-11a28dc33eca', 4, 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1483259807411373, 1483259807411373, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3eb8-78dc-a658-44eaf773bec4', '01a2c618-3e48-7bd4-8e58-c3792e1c9510', 2, 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1483259807416587, 1483259807416587, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3eda-7b11-8eaf-b9f18005650e', '01a2c618-3e48-7bd4-8e58-c3792e1c9510', 3, 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1483259807451369, 1483259807451369, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3f81-7c08-a0d5-d5fbf763a137', '01a2c618-3f9b-7e13-8758-dfdac379b635', 1, 'run', '{"text":"unstarted"}', 'client', NULL, NULL, 0, 2, 1483259807619635, 1483259807619635, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3fa8-78fb-8f96-263af129c11e', '01a2c618-3fd3-7ae7-b110-17e35654dad9', 1, 'run', '{"text":"keyed, unstarted"}', 'client', 'keyed, unstarted', 'f9b4e623d3abe4654437045ca3c9dfad9e9a25cf0f6a51e74fe6cbd3e56a7fe9', 0, 2, 1483259807657273, 1483259807657273, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-160d-7476-ad62-e3a03b344e0b', '01a2c618-15b6-769e-8171-e8c7c8666278', 2, 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1483259797011771, 1483259797011771, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-163e-7783-a557-2c0190f9a693', '01a2c618-15b6-769e-8171-e8c7c8666278', 3, 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1483259797055957, 1483259797055957, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1666-7d3a-b771-3157dff5113f', '01a2c618-15b6-769e-8171-e8c7c8666278', 4, 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1483259797101970, 1483259797101970, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1694-789c-81b7-1070f44c6b13', '01a2c618-15b6-769e-8171-e8c7c8666278', 5, 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1483259797141364, 1483259797141364, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-09c8-78d2-95f5-0dc46b8f86a5', '01a2c618-094d-771c-a688-bb1492c37629', 4, 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1483259793868755, 1483259793868755, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-0ac7-7936-aaf8-fbebde470a66', '01a2c618-0acf-790e-8c29-238f4fd19548', 1, 'plan', '{}', 'client', NULL, NULL, 1, 2, 1483259794127352, 1483259794127352, 1483259794177022, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1214-79b3-9e73-a69cb12503c1', '01a2c618-11ec-7b8c-841c-4fa7aeaf5fd1', 3, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483259795989890, 1483259795989890, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-125e-7cba-b7b4-977b2f878fcb', '01a2c618-1234-7831-9676-b0968859c95d', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483259796064741, 1483259796064741, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-129a-7f1d-9789-06ddbbc4a2f8', '01a2c618-128b-7618-9962-830d2ef48c17', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483259796125030, 1483259796125030, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-126c-79b1-bb3b-c93cf5c7bf08', '01a2c618-128b-7618-9962-830d2ef48c17', 1, 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483259796079153, 1483264245972999, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2c618-3fe2-7579-82ef-8be2ba58ba49', '01a2c618-3fe6-7334-8466-b52033ddb29e', 1, 'run_many', '[{"text":"unstarted list 1"},{"text":"unstarted list 2"}]', 'client', NULL, NULL, 0, 2, 1483259807718053, 1483259807718053, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-4023-7aec-8d15-7b55e6841d1e', '01a2c618-4059-73d0-a919-713b973ffc0c', 1, 'run', '{"text":"in a transaction"}', 'client', NULL, NULL, 0, 2, 1483259807814020, 1483259807814020, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-407a-7a61-a382-b1d5389fd480', '01a2c618-407f-78b6-a13f-82c838c4d6b6', 1, 'run', '{"text":"keyed, in a transaction"}', 'client', 'keyed, in a transaction', '844d081812e553ecb4880127cea56b174af34d9a8991eeb505669db6e84d1de0', 0, 2, 1483259807868111, 1483259807868111, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-408e-7e16-9341-145db52837e2', '01a2c618-40a2-7e33-90b2-0e4b9a8cb364', 1, 'run_many', '[{"text":"list in a transaction 1"},{"text":"list in a transaction 2"}]', 'client', NULL, NULL, 0, 2, 1483259807902005, 1483259807902005, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3ae4-7ad9-9d5c-d2adb6c74100', '01a2c618-3a71-7f17-aa57-c4864c791c36', 3, 'emit_job', '{"Text":"keyed, emitted","Keyed":true,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483259806436812, 1483259806436812, 1483259806450043, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3b0c-7971-acfc-2d1afae9f17b', '01a2c618-3b0d-7b9b-bc2b-6d0bcd6d7d5e', 1, 'emit_job', '{"Text":"emitted by an actor that is gone","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483259806477611, 1483259806477611, 1483259806496709, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c617-f8c3-72b5-9a0b-67e60d48c597', '01a2c617-f91e-7db4-ab6d-25536ea09cb0', 1, 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1483259789595034, 1483259789595034, 1483259789952992, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c617-fae2-73c4-9948-f297c9ecaae6', '01a2c617-fae6-714f-af5e-bfdb867c0de3', 1, 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1483259790053062, 1483259790053062, 1483259790136182, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-075d-7bcc-962f-3769393a8c2e', '01a2c618-0762-7173-973c-e1b4b2b91d00', 1, 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1483259793246338, 1483259793246338, 1483259793256201, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-076e-7633-8073-05543539193e', '01a2c618-0773-7de0-96ab-233180d0e232', 1, 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1483259793263285, 1483259793263285, 1483259793273746, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-0c7f-7b2d-85b0-1cb7bfbe0c5b', '01a2c618-0c88-79e5-981a-9e21c0ffc1d3', 1, 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483259794562564, 1483259794562564, 1483259794582914, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-078e-7170-839b-3491d7a138cd', '01a2c618-07a3-7aea-9338-8e2275f78ec2', 1, 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1483259793295310, 1483259793295310, 1483259793330333, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-11d9-7df4-ad33-f9fc026313c4', '01a2c618-11ec-7b8c-841c-4fa7aeaf5fd1', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483259795930413, 1483259795930413, 1483259795966430, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3a91-70dc-bd22-fcd8f27e1a6f', '01a2c618-3a71-7f17-aa57-c4864c791c36', 2, 'emit_job', '{"Text":"emitted with a delay","Keyed":false,"Delay":3600000000000}', 'client', NULL, NULL, 1, 2, 1483259806353215, 1483259806353215, 1483259806365745, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1844-7bee-b7b8-b2ac7a3f2f7e', '01a2c618-185d-7506-b6cd-2393a7ca4803', 1, 'run', '{"text":"finished"}', 'client', NULL, NULL, 1, 2, 1483259797575417, 1483259797575417, 1483259797618923, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c617-f945-74db-a419-6dd2a0d83883', '01a2c617-f9e8-782c-9856-fe72fff7a1c7', 1, 'update', '[{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655"}]', 'client', NULL, NULL, 1, 100, 1483259789797242, 1483259789797242, 1483259789952992, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c617-fa6b-7a73-b2eb-e6e8f58b257a', '01a2c617-fab7-7917-a006-4af011fea32d', 1, 'update', '[{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436"}]', 'client', NULL, NULL, 1, 100, 1483259789952992, 1483259789952992, 1483259790136182, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c617-fc08-783f-9ebd-d88632a07d5b', '01a2c617-fc20-7af9-a0bf-f1014ed9b0e0', 1, 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483259790365305, 1483259790365305, 1483259790411114, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-015e-7886-b8d9-caa5c0c79f8b', '01a2c617-fc20-7af9-a0bf-f1014ed9b0e0', 2, 'work_failed', '{"effect_id":"01a2c617-fc40-7eb7-88c6-9eeb284365c6","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1483259791712445, 1483259791712445, 1483259791727141, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-03aa-7873-9737-c3962a8c9485', '01a2c618-0310-7d58-b566-897127609ea3', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483259792330970, 1483259792330970, 1483259792376638, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2c618-01a8-72b3-93b2-3711bd3d2b6c', '01a2c618-01b6-743b-b7a8-3b7cbe1c647f', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483259791797732, 1483259791808682, 1483259791877334, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2c618-0250-7c8b-8750-a834283a8365', '01a2c618-01b6-743b-b7a8-3b7cbe1c647f', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483259791952754, 1483259792002175, 1483259792037687, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
	('01a2c618-02dc-7a15-9287-a57c6306a00d', '01a2c618-01b6-743b-b7a8-3b7cbe1c647f', 3, 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1483259792092710, 1483259792092710, 1483259792120113, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-02fe-764c-b0ee-4e0e87d32ef8', '01a2c618-0310-7d58-b566-897127609ea3', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483259792126973, 1483259792126973, 1483259792155903, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2c618-031a-7c8b-af43-fb11689d7afd', '01a2c618-0310-7d58-b566-897127609ea3', 2, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483259792155903, 1483259792155903, 1483259792204885, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-03fe-7adc-ae98-77b93d9853a0', '01a2c618-0310-7d58-b566-897127609ea3', 4, 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1483259792392418, 1483259792392418, 1483259792468091, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-0468-7914-9a91-4046ae7369e7', '01a2c618-046a-7c1b-bea8-c1a27fa6e078', 1, 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1483259792490255, 1483259792490255, 1483259792503738, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-0486-7b77-851a-d1ead70b32de', '01a2c618-0492-7af2-b767-c523bce7c4e3', 1, 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259792520400, 1483259792520400, 1483259792547061, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-053c-77ba-b247-41a79092e156', '01a2c618-056a-742c-8c5c-c03050d6e361', 1, 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1483259792702964, 1483259792702964, 1483259792765825, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-0594-7d89-8f5b-aa397c14c080', '01a2c618-056a-742c-8c5c-c03050d6e361', 2, 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1483259792788825, 1483259792788825, 1483259792848851, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-05e6-7802-8212-cbebf161df24', '01a2c618-05e8-7b30-84a0-eeb57b428cc4', 1, 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1483259792872262, 1483259792872262, 1483259792879844, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-05f4-72f1-94a1-42e81a7fdc9a', '01a2c618-05f5-7e9d-a6b7-cce6ca52ffbe', 1, 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1483259792884645, 1483259792884645, 1483259792900519, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-063d-7d5d-9e12-04780245f2cf', '01a2c618-063f-7a73-91fc-cb96fb15dbfa', 1, 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1483259792958514, 1483259792958514, 1483259793024720, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-06a4-7cce-b6fd-f64ed3d522c3', '01a2c618-06a9-7469-9380-30dfc4814802', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1483259793062229, 1483259793062229, 1483259793083542, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-06d9-7514-9782-6fe287e17c80', '01a2c618-06fa-78cb-aa54-d722b7dfcb4e', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1483259793116725, 1483259793116725, 1483259793156670, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-070c-79dc-98cf-1ca94216b785', '01a2c618-0714-737c-a72f-c158c7e76583', 1, 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1483259793166674, 1483259793166674, 1483259793227098, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1997-7205-b45a-b1781126d812', '01a2c618-19b1-70cc-b870-1f0097e464b5', 1, 'run', '{"text":"keyed, postponed","fault":"postpone"}', 'client', 'keyed, postponed', '1cbeeba5211abce9fbd55a73a307d88642ac7d0fdaf13a78654a8463c0ac9d3a', 1, 2, 1483259797924723, 1483259797924723, 1483259798508897, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-19ec-7b9f-a302-40f24bdb37b4', '01a2c618-1a19-7116-b4e3-ac3f70ef4396', 1, 'run_many', '[{"text":"list, finished"},{"text":"list, rejected","fault":"reject"},{"text":"list, given up","fault":"give up"},{"text":"list, postponed","fault":"postpone"}]', 'client', NULL, NULL, 1, 2, 1483259798022654, 1483259798022654, 1483259798628406, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1a24-7c99-a46d-ce9950878b2f', '01a2c618-1a3c-7ecd-8645-e2c072d33f53', 1, 'run_many', '[{"text":"keyed finished list 1"},{"text":"keyed finished list 2"}]', 'client', 'keyed finished list 1', '6b4f97ba1f2f170a43037931b2a340ce50a79c3d8c98d51a5e32e0d024889565', 1, 2, 1483259798057332, 1483259798057332, 1483259798680963, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2261-79ea-8d6e-d4bb74a868da', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 11, 'add', '{"id":"01a2c618-19ec-8001-91eb-5879d723f519","text":"list, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259800161688, 1483259800161688, 1483259800187652, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2261-7a8e-8a14-59c976bdc8e3', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 12, 'add', '{"id":"01a2c618-19ec-8002-91eb-5879d723f519","text":"list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259800161688, 1483259800161688, 1483259800205853, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-234b-730a-8eb5-1dba74d4c10d', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 13, 'add', '{"id":"01a2c618-19ec-8003-91eb-5879d723f519","text":"list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259800395148, 1483259800395148, 1483259800402197, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2350-7ca6-9996-c9ac20147d41', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 14, 'add', '{"id":"01a2c618-1a24-8000-9b3c-6d327565841e","text":"keyed finished list 1","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259800402197, 1483259800402197, 1483259800434852, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-258a-7c36-8722-4bd4691e3db3', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 19, 'add', '{"id":"01a2c618-1880-7b8c-805b-079ab7574166","text":"exhausted","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483259800970750, 1483259800970750, 1483259800983731, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2d57-7614-840d-a6f8a9bf86e3', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 23, 'add', '{"id":"01a2c618-2d18-7c21-9106-a52fefd883f8","text":"serial, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259802967410, 1483259802967410, 1483259802997254, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3a5c-7c91-9511-77902fe879c7', '01a2c618-3a71-7f17-aa57-c4864c791c36', 1, 'emit_job', '{"Text":"emitted","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483259806304636, 1483259806304636, 1483259806330201, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3c2e-7243-a2c9-496984274cc9', '01a2c618-3c3c-77eb-8604-11a28dc33eca', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483259806767163, 1483259806767163, 1483259806796024, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3e34-7927-bc7c-4f1dad89f727', '01a2c618-3e48-7bd4-8e58-c3792e1c9510', 1, 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1483259807289305, 1483259807289305, 1483259807332822, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-07bb-726d-9547-e95e873e5548', '01a2c618-07c8-7d52-abd9-653af73bd1e4', 1, 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1483259793340656, 1483259793340656, 1483259793357060, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-07e4-788c-9a99-2a5552e366b1', '01a2c618-080f-7da2-b544-19dc456b8284', 1, 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1483259793381310, 1483259793381310, 1483259793489126, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-088c-788f-856f-90a624ba699c', '01a2c618-080f-7da2-b544-19dc456b8284', 2, 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1483259793548667, 1483259793548667, 1483259793563281, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-0a30-7e8d-8dd8-c35775e92426', '01a2c618-0a44-7816-b77a-3ca84330556f', 1, 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1483259793970684, 1483259793970684, 1483259793990202, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-0a90-75fd-9bf8-802e2f617b18', '01a2c618-0a9c-7820-ba2b-9761d03873c8', 1, 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1483259794075229, 1483259794075229, 1483259794100979, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
	('01a2c618-15b4-7c62-8cb8-eea93e2fcd73', '01a2c618-15b6-769e-8171-e8c7c8666278', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483259796917220, 1483259796917220, 1483259796936730, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-16b8-7cd3-8edc-c02f991b03dc', '01a2c618-16d1-759b-911f-b4e690ac3334', 1, 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259797177266, 1483259797177266, 1483259797205072, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1808-7591-9bb4-75829eab6dee', '01a2c618-17b2-7ce5-82a5-d14ef25d50ff', 3, 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1483259797512428, 1483259797512428, 1483259797521626, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-186c-7da0-85a6-b6ef2e1c0641', '01a2c618-1878-7e3e-b95a-8d30482a6fae', 1, 'run', '{"text":"given up","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483259797618923, 1483259797618923, 1483259797701556, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1880-7b8c-805b-079ab7574166', '01a2c618-189c-7a27-acf0-98d584411fe7', 1, 'run', '{"text":"exhausted","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483259797635461, 1483259797635461, 1483259797780043, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2440-7aa0-8eb8-408425748547', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 16, 'add', '{"id":"01a2c618-1a84-8000-9d40-2ed34cc28811","text":"keyed list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259800640646, 1483259800640646, 1483259800649096, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2470-7c4e-a669-a008c260b72d', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 17, 'add', '{"id":"01a2c618-1a84-8001-9d40-2ed34cc28811","text":"keyed list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259800690483, 1483259800690483, 1483259800700702, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2517-70a5-928d-06892f4fbf7d', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 18, 'add', '{"id":"01a2c618-1a84-8002-9d40-2ed34cc28811","text":"keyed list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259800855078, 1483259800855078, 1483259800868851, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2694-7d6e-84a4-7ad8e10bc755', '01a2c618-269a-7c41-bea8-541e1cfd1dd4', 1, 'run', '{"text":"stop: postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483259801237596, 1483259801237596, 1483259801343175, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-272f-7350-875b-9c8438f32b4b', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 20, 'add', '{"id":"01a2c618-2658-7841-bf8e-b88b8ef32f4c","text":"rate: used it","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259801392779, 1483259801392779, 1483259801472412, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-27d4-758a-ae14-958d7a70bea3', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 21, 'add', '{"id":"01a2c618-2664-7d37-a6ce-d701648c0ea4","text":"backoff: failed once","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259801559879, 1483259801559879, 1483259801580767, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2c9d-7cd9-9edd-4481e2a358fd', '01a2c618-2ca1-7eb6-b277-28eedfdb114b', 1, 'run', '{"text":"rate: waiting"}', 'client', NULL, NULL, 1, 2, 1483259802782178, 1483259802782178, 1483259802803232, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2d18-7c21-9106-a52fefd883f8', '01a2c618-2d1c-79ba-a0d7-e5196779b9b9', 1, 'run', '{"text":"serial, running","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483259802907206, 1483259802907206, 1483259802914009, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2da4-79b4-baad-0275a582e0a1', '01a2c618-2dac-774e-8d4a-df172041bc70', 1, 'run', '{"text":"serial, low"}', 'client', NULL, NULL, 1, 2, 1483259803046814, 1483259803046814, 1483259803069270, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL),
	('01a2c618-2df3-71ae-864b-01551906cb61', '01a2c618-2dfc-7b1a-9f99-74b7b26802e5', 1, 'run', '{"text":"serial, high"}', 'client', NULL, NULL, 1, 2, 1483259803129192, 1483259803129192, 1483259803153824, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
	('01a2c618-2dbb-739d-bbf6-6b72183af538', '01a2c618-2de0-78f0-8edc-67ca58026fc2', 1, 'run', '{"text":"serial, normal"}', 'client', NULL, NULL, 1, 2, 1483259803069270, 1483259803069270, 1483259803220871, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2f00-78d3-af56-1c4b527790a4', '01a2c618-2f06-70e5-a6ad-e810c1dc74a0', 1, 'run', '{"text":"running its last attempt","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483259803393904, 1483259803393904, 1483259803434617, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-34c2-70fb-a43b-c47e36755e81', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 25, 'add', '{"id":"01a2c618-2f00-78d3-af56-1c4b527790a4","text":"running its last attempt","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483259804866023, 1483259804866023, 1483259804882781, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-08e8-7dbf-b0d5-70bc59c50a19', '01a2c618-080f-7da2-b544-19dc456b8284', 3, 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1483259793640894, 1483259793640894, 1483259793660810, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-090a-7399-9184-0bd8c77cc243', '01a2c618-080f-7da2-b544-19dc456b8284', 4, 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1483259793674385, 1483259793674385, 1483259793690781, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-094c-799e-b49a-714f6dfee8c3', '01a2c618-094d-771c-a688-bb1492c37629', 1, 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1483259793741270, 1483259793741270, 1483259793752645, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-095a-7e22-8aa3-5de62b184a48', '01a2c618-094d-771c-a688-bb1492c37629', 2, 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483259793754878, 1483259793754878, 1483259793775575, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2c618-1820-79ba-bc27-729d82c3892c', '01a2c618-17b2-7ce5-82a5-d14ef25d50ff', 4, 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259797536744, 1483259797536744, 1483259797547848, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2c618-0a5e-7a8f-8bc3-95142f22111b', '01a2c618-0a5f-7738-8187-d02ba8aac8f9', 1, 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1483259794015335, 1483259794015335, 1483259794033661, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2c617-f833-7dba-9b17-c7255befd2c8","now":1798619794015335,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
	('01a2c618-0ab5-709a-b7b8-3cb027a2c8ba', '01a2c618-0a5f-7738-8187-d02ba8aac8f9', 2, '$done', '{"effect_id":"01a2c618-0a5e-8747-bed6-6d85260218fb","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1483259794100979, 1483259794100979, 1483259794119692, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2c617-f833-7dba-9b17-c7255befd2c8","now":1798619794100979,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2c618-0a5e-7a8f-8bc3-95142f22111b'),
	('01a2c618-0b3b-7560-9c92-12f9bae22769', '01a2c618-0a9c-7820-ba2b-9761d03873c8', 2, 'sent', '{"effect_id":"01a2c618-0ab4-7e70-a0fe-6a415d7de5c8","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483259794235300, 1483259794235300, 1483259794299456, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-0b3b-75bf-b54d-7960ead648e4', '01a2c618-0a9c-7820-ba2b-9761d03873c8', 3, 'sent', '{"effect_id":"01a2c618-0ab4-7e5e-a711-0f9cdcc99a86","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483259794235300, 1483259794235300, 1483259794321153, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1524-7951-9ea6-58ca5fa72e10', '01a2c618-1509-7c7c-b6fb-6a5b79e67166', 2, 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483259796779477, 1483259796779477, 1483259796808815, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1579-7413-b0ef-0f96ec41a222', '01a2c618-1509-7c7c-b6fb-6a5b79e67166', 3, 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483259796857193, 1483259796857193, 1483259796897133, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-16eb-7c73-8c90-5d339b966a7c', '01a2c618-16d1-759b-911f-b4e690ac3334', 2, 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259797227836, 1483259797227836, 1483259797246405, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1760-7766-ac72-32decd892f7c', '01a2c618-16d1-759b-911f-b4e690ac3334', 3, 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259797344556, 1483259797344556, 1483259797360626, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-18e7-79b5-80ae-fad365b3fd28', '01a2c618-1903-71c9-964f-2deee2a8dbc5', 1, 'run', '{"text":"postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483259797753753, 1483259797753753, 1483259798022654, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1964-76a3-a069-b6eacaa695e5', '01a2c618-1965-79f5-9400-8becb1dce1b7', 1, 'run', '{"text":"keyed, given up","fault":"give up"}', 'client', 'keyed, given up', 'a7d8505c46b9607737a0739206ca21b573121300a3e7b4d3a346c8646c555075', 1, 2, 1483259797860940, 1483259797860940, 1483259798448009, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-20f8-7b41-8b9e-a8aadcbdb030', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 7, 'add', '{"id":"01a2c618-1964-76a3-a069-b6eacaa695e5","text":"keyed, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259799800716, 1483259799800716, 1483259799809960, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-20f8-7bd3-a7ac-119f09619b65', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 8, 'add', '{"id":"01a2c618-193c-7ec0-ad1d-aa15a479aa32","text":"keyed, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259799800716, 1483259799800716, 1483259799867453, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2658-7841-bf8e-b88b8ef32f4c', '01a2c618-2659-791b-87d5-7bd450d01c64', 1, 'run', '{"text":"rate: used it"}', 'client', NULL, NULL, 1, 2, 1483259801177183, 1483259801177183, 1483259801191765, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-2664-7d37-a6ce-d701648c0ea4', '01a2c618-2680-7cb8-802d-21bcb722d5d7', 1, 'run', '{"text":"backoff: failed once","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483259801191765, 1483259801191765, 1483259801304433, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-280d-702d-97d8-c8c06e4d737f', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 22, 'add', '{"id":"01a2c618-2694-7d6e-84a4-7ad8e10bc755","text":"stop: postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259801613016, 1483259801613016, 1483259801619748, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-34f8-7b0c-80f3-469f85b99783', '01a2c618-34fa-7185-9771-95008071457f', 1, 'run', '{"text":"keyed, running","fault":"hang"}', 'client', 'keyed, running', '8c47f3220e522359e9f7e7654346dfc1e843b7067db1ffe16f8f8a528a203cce', 1, 2, 1483259804921925, 1483259804921925, 1483259804934347, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-35f3-73f4-98f1-c452ad781ced', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 26, 'add', '{"id":"01a2c618-34f8-7b0c-80f3-469f85b99783","text":"keyed, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259805171411, 1483259805171411, 1483259805196838, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3616-72b7-9996-ff3ba5b06e12', '01a2c618-361d-7b0e-aa68-7dbe7f2b5b7b', 1, 'run', '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', NULL, NULL, 1, 2, 1483259805207551, 1483259805207551, 1483259805229763, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-3690-7c49-b284-d5f1a105ab47', '01a2c618-36c2-7afe-9a47-9cda9aed03c6', 1, 'run_many', '[{"text":"waiting twin"},{"text":"waiting twin"}]', 'client', NULL, NULL, 1, 2, 1483259805332152, 1483259805332152, 1483259805468951, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-12f8-78a0-8983-6f4accb7a5e3', '01a2c618-1310-7878-b001-83ab0fc6b8d5', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483259796218329, 1483259796218329, 1483259796261278, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-139a-790d-a60c-884bb8acfd90', '01a2c618-13ab-7399-a2d5-d391dbf03ce7', 1, 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483259796380387, 1483259796380387, 1483259796428649, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1486-7cac-bfb9-5d4c022727ca', '01a2c618-1488-7e53-8fb8-a9a572ff42ec', 1, 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483259796616752, 1483259796616752, 1483259796633578, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-14c4-7d81-a7b5-b8043771a110', '01a2c618-14d7-7221-82ea-6f702b46c26d', 1, 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483259796678150, 1483259796678150, 1483259796710513, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1503-70d3-910b-1f60a46a7cd0', '01a2c618-1509-7c7c-b6fb-6a5b79e67166', 1, 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483259796745496, 1483259796745496, 1483259796758565, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-179c-79f9-a3b3-11b4cc40b2f3', '01a2c618-17b2-7ce5-82a5-d14ef25d50ff', 1, 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259797406960, 1483259797406960, 1483259797437201, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-17e2-7cf0-baf8-a652e0cb4b2c', '01a2c618-17b2-7ce5-82a5-d14ef25d50ff', 2, 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259797474790, 1483259797474790, 1483259797486944, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-18c5-7017-886a-56525a544c3c', '01a2c618-18c8-76e6-b106-8dcfd79f4d8f', 1, 'run', '{"text":"retried by an operator","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483259797701556, 1483259797701556, 1483259797860940, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1910-7d23-912d-bdb6fc5007a7', '01a2c618-1916-7e4d-8f69-69ca02ee29c8', 1, 'run', '{"text":"keyed, finished 🙂"}', 'client', 'keyed, finished 🙂', '1413f76d058c1e9b20d4cf3a0f2123c1dd2a3a53d069cf374a8697473b996236', 1, 2, 1483259797780043, 1483259797780043, 1483259798152076, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-18f6-7f17-9a4e-6424c78c0e94', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 1, 'add', '{"id":"01a2c618-1844-7bee-b7b8-b2ac7a3f2f7e","text":"finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259797780043, 1483259797780043, 1483259798210313, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-193d-7280-b0cf-d0b2921eefe8', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 2, 'add', '{"id":"01a2c618-186c-7da0-85a6-b6ef2e1c0641","text":"given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259797821945, 1483259797821945, 1483259798240468, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-193c-7ec0-ad1d-aa15a479aa32', '01a2c618-194c-7f15-b9cc-01b7a175c6ee', 1, 'run', '{"text":"keyed, rejected","fault":"reject"}', 'client', 'keyed, rejected', 'b5e6d3b5223b11ef6d94945bcc5596fdc1ce45d626ae4d6882234950d11fe218', 1, 2, 1483259797821945, 1483259797821945, 1483259798400549, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1a84-7d4b-b390-c4c34b440343', '01a2c618-1a90-7c26-9e3b-239527528997', 1, 'run_many', '[{"text":"keyed list, finished"},{"text":"keyed list, given up","fault":"give up"},{"text":"keyed list, postponed","fault":"postpone"}]', 'client', 'keyed list, finished', '603e6b0cd01b5a66043d74d308243e08c4dbd0e822bb325f9446b38a7853aa5b', 1, 2, 1483259798152076, 1483259798152076, 1483259798804818, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1bec-7d1f-9fa4-48529953fd68', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 3, 'add', '{"id":"01a2c618-1880-7b8c-805b-079ab7574166","text":"exhausted","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259798508897, 1483259798508897, 1483259798907297, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1bec-7dc3-85a2-8cada9638e0c', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 4, 'add', '{"id":"01a2c618-18c5-7017-886a-56525a544c3c","text":"retried by an operator","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259798508897, 1483259798508897, 1483259798970782, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1fac-7a87-bbe0-01991e747716', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 5, 'add', '{"id":"01a2c618-1910-7d23-912d-bdb6fc5007a7","text":"keyed, finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259799468695, 1483259799468695, 1483259799545083, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-1fac-7b1d-a7c8-f80ebcdcff3b', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 6, 'add', '{"id":"01a2c618-18e7-79b5-80ae-fad365b3fd28","text":"postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259799468695, 1483259799468695, 1483259799588397, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2c618-21b3-793d-aa2b-5717eb7cb1c7', '01a2c618-1916-7e35-b44b-da4f00dcd8b8', 9, 'add', '{"id":"01a2c618-19ec-8000-91eb-5879d723f519","text":"list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259799990722, 1483259799990722, 1483259799994752, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.lockstep_paused (instance_id, paused_at) VALUES
	('01a2c617-f91e-7db4-ab6d-25536ea09cb0', 1483259790267142),
	('01a2c617-fae6-714f-af5e-bfdb867c0de3', 1483259790316248),
	('01a2c618-1310-7878-b001-83ab0fc6b8d5', 1483259796285199),
	('01a2c618-15b6-769e-8171-e8c7c8666278', 1483259796952850);
INSERT INTO public.lockstep_processes (id, kind, host, pid, metadata, started_at, beat_at, stopped_at, watched_until, questions, state) VALUES
	('01a2c617-f833-7dba-9b17-c7255befd2c8', 'runtime', 'example', 29429, '{"types":"d23ab363bc06","run":"running","schedules":["4583e2cef2a5","97f24b38ce2c"]}', 1483259789366734, 1483259806657700, NULL, 0, NULL, 'running');
INSERT INTO public.lockstep_queue_limits (queue, partition_key, full_at, stopped_until) VALUES
	('mails', '/ann', 1483263394188533, 0),
	('mails', '/zoë', 1483263394188533, 0),
	('hourly', '/rate', 1483263401306788, 0),
	('hourly', '/backoff', 1483263401518124, 0),
	('hourly', '/stop', 1483263401588893, 1483263401747113);
INSERT INTO public.lockstep_ready (instance_id, actor_type, priority, due_at) VALUES
	('01a2c617-f91e-7db4-ab6d-25536ea09cb0', 'log', 0, 9223372036854775807),
	('01a2c617-fae6-714f-af5e-bfdb867c0de3', 'log', 0, 9223372036854775807),
	('01a2c618-1234-7831-9676-b0968859c95d', 'log', 0, 7258215845678901),
	('01a2c618-15b6-769e-8171-e8c7c8666278', 'log', 0, 9223372036854775807),
	('01a2c618-3a04-7b88-ac87-d0f62b63b144', 'job:plain', 0, 7258215845678901),
	('01a2c618-3a2c-7b53-a175-a720a68f1cb4', 'job:plain', 0, 7258215845678901),
	('01a2c618-3a54-7855-88c4-f6f63369e1e0', 'job:plain', 0, 7258215845678901),
	('01a2c618-11ec-7b8c-841c-4fa7aeaf5fd1', 'log', 0, 1483263395980751),
	('01a2c618-128b-7618-9962-830d2ef48c17', 'log', 0, 1483264245972999),
	('01a2c618-3967-76b5-8607-d75de25f7f97', 'job:plain', 0, 1483263406017146),
	('01a2c618-397a-70cb-a47a-24e55a8c5da7', 'job:limited', 0, 1483263406058776),
	('01a2c618-39a9-7803-8bc8-e5b49aad2f08', 'job:plain', 0, 1483263406120974),
	('01a2c618-39be-779e-a5d2-8d9e38526fa2', 'job:plain', 0, 1483263406139512),
	('01a2c618-3e48-7bd4-8e58-c3792e1c9510', 'log', 0, 1483259807416587),
	('01a2c618-3f30-78ac-a597-ddc247817201', 'log', 0, 1483259807515115),
	('01a2c618-3f3f-77c5-8b53-b27788881d1b', 'log', 0, 1483259807551367),
	('01a2c618-3f9b-7e13-8758-dfdac379b635', 'job:plain', 0, 1483259807619635),
	('01a2c618-3fd3-7ae7-b110-17e35654dad9', 'job:plain', 0, 1483259807657273),
	('01a2c618-3fe6-7334-8466-b52033ddb29e', 'job:plain', 0, 1483259807718053),
	('01a2c618-4059-73d0-a919-713b973ffc0c', 'job:plain', 0, 1483259807814020),
	('01a2c618-407f-78b6-a13f-82c838c4d6b6', 'job:plain', 0, 1483259807868111),
	('01a2c618-40a2-7e33-90b2-0e4b9a8cb364', 'job:plain', 0, 1483259807902005);
INSERT INTO public.lockstep_reminders (id, instance_id, operation, key, actor_type, arguments, "interval", calendar, catch_up, next_at, due_at, tries) VALUES
	(6, '01a2c618-1509-7c7c-b6fb-6a5b79e67166', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(7, '01a2c618-1509-7c7c-b6fb-6a5b79e67166', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
	(8, '01a2c618-1509-7c7c-b6fb-6a5b79e67166', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(3, '01a2c618-0acf-790e-8c29-238f4fd19548', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483261200000000, 1483261200000000, 0),
	(4, '01a2c618-1488-7e53-8fb8-a9a572ff42ec', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1483263396633578, 1483263396633578, 0),
	(5, '01a2c618-14d7-7221-82ea-6f702b46c26d', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1483263396710513, 1483263396710513, 0),
	(1, '01a2c617-f9e8-782c-9856-fe72fff7a1c7', 'due', '4583e2cef2a5', 'lockstep:schedule', '"4583e2cef2a5"', 0, 'Europe/Berlin 0 9 1 4 *', 'latest', 1491202800000000, 1491202800000000, 0),
	(2, '01a2c617-fab7-7917-a006-4af011fea32d', 'due', '97f24b38ce2c', 'lockstep:schedule', '"97f24b38ce2c"', 0, 'UTC 30 3 14 7 *', 'latest', 1500175800000000, 1500175800000000, 0);
INSERT INTO public.lockstep_revocations ("position", id, principal, session, actor, revoked_at) VALUES
	(0, '', '', '', '', 0),
	(1, '01a2c618-0c48-7d95-b941-1f49d5c549db', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1483259794515256),
	(2, '01a2c618-0c64-7871-beb8-c489cee576e9', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1483259794533072),
	(3, '01a2c618-0c70-770a-8a1f-e0309f600703', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1483259794544846);
INSERT INTO public.lockstep_row_changes (source, session, n) VALUES
	('sales', 29487, 460410);
INSERT INTO public.lockstep_runs (instance_id, id, actor_type, actor_id, workflow, status, result, rejection, error_kind, error_text, first_sequence, history_id, started_at, ended_at) VALUES
	('01a2c618-0a5f-7738-8187-d02ba8aac8f9', '01a2c618-0a5e-7a8f-8bc3-95142f22111b', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1483259794033661, NULL);
INSERT INTO public.lockstep_schema_migrations (version, identity, database, installed_at) VALUES
	(1, 'lockstep-go/postgres', '01a2c617-f471-7cc3-be3a-ffc40e17474e', 1483259789206450),
	(2, 'lockstep-go/postgres', '01a2c617-f798-7763-b986-e04cf3e4d869', 1483259789239464);
INSERT INTO public.lockstep_sends ("position", id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key, fingerprint, max_attempts, available_at, due_at, tries, meta, caller, priority) VALUES
	(3, '01a2c618-16d5-726c-be78-de556e71f4cb', '01a2c618-16d1-759b-911f-b4e690ac3334', '01a2c618-16b8-7cd3-8edc-c02f991b03dc', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1483259797205072, 9223372036854775807, 0, NULL, NULL, 0),
	(4, '01a2c618-16fe-777d-8d16-6d7ce0123d58', '01a2c618-16d1-759b-911f-b4e690ac3334', '01a2c618-16eb-7c73-8c90-5d339b966a7c', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1483259797246405, 9223372036854775807, 0, NULL, NULL, 0),
	(5, '01a2c618-1770-7add-a7b6-86ba0e8ab68a', '01a2c618-16d1-759b-911f-b4e690ac3334', '01a2c618-1760-7766-ac72-32decd892f7c', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1483259797360626, 1483259797360626, 0, NULL, NULL, 0),
	(6, '01a2c618-17bd-731c-a00a-309737c92463', '01a2c618-17b2-7ce5-82a5-d14ef25d50ff', '01a2c618-179c-79f9-a3b3-11b4cc40b2f3', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1483259797437201, 1483259797437201, 0, NULL, NULL, 0),
	(7, '01a2c618-17bd-7331-a294-93b42ef64b6e', '01a2c618-17b2-7ce5-82a5-d14ef25d50ff', '01a2c618-179c-79f9-a3b3-11b4cc40b2f3', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1483259797437201, 1483259797437201, 0, NULL, NULL, 0),
	(8, '01a2c618-17bd-7349-b1ab-f473620667ec', '01a2c618-17b2-7ce5-82a5-d14ef25d50ff', '01a2c618-179c-79f9-a3b3-11b4cc40b2f3', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1483259797437201, 1483259797437201, 0, NULL, NULL, 0),
	(11, '01a2c618-1811-7a3e-9b69-32edc6d183b9', '01a2c618-17b2-7ce5-82a5-d14ef25d50ff', '01a2c618-1808-7591-9bb4-75829eab6dee', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1483259797521626, 0, NULL, NULL, 0),
	(16, '01a2c618-3b20-7a21-9d49-9c98050a2b56', '01a2c618-3b0d-7b9b-bc2b-6d0bcd6d7d5e', '01a2c618-3b0c-7971-acfc-2d1afae9f17b', 'job:plain', '01a2c618-3b0c-7971-acfc-2d1afae9f17b-0', 'run', '{"text":"emitted by an actor that is gone"}', NULL, NULL, 2, 1483259806496709, 0, 0, NULL, NULL, 0),
	(9, '01a2c618-17ee-7de1-b28e-2c4a710b0a52', '01a2c618-17b2-7ce5-82a5-d14ef25d50ff', '01a2c618-17e2-7cf0-baf8-a652e0cb4b2c', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483259797486944, 1483259797486944, 0, NULL, NULL, 0),
	(10, '01a2c618-17ee-7e51-987f-761cdc3bb2f3', '01a2c618-17b2-7ce5-82a5-d14ef25d50ff', '01a2c618-17e2-7cf0-baf8-a652e0cb4b2c', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483259797486944, 1483259797486944, 0, NULL, NULL, 0),
	(12, '01a2c618-1824-78fe-ac05-e31f993d6a9a', '01a2c618-17b2-7ce5-82a5-d14ef25d50ff', '01a2c618-1820-79ba-bc27-729d82c3892c', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1483259797547848, 1483259797547848, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
	(13, '01a2c618-3a7a-7262-bbc9-155690d0f49c', '01a2c618-3a71-7f17-aa57-c4864c791c36', '01a2c618-3a5c-7c91-9511-77902fe879c7', 'job:plain', '01a2c618-3a5c-7c91-9511-77902fe879c7-0', 'run', '{"text":"emitted"}', NULL, NULL, 2, 1483259806330201, 1483259806330201, 0, NULL, NULL, 0),
	(14, '01a2c618-3a9d-7c09-acf0-39deae37fdae', '01a2c618-3a71-7f17-aa57-c4864c791c36', '01a2c618-3a91-70dc-bd22-fcd8f27e1a6f', 'job:plain', '01a2c618-3a91-70dc-bd22-fcd8f27e1a6f-0', 'run', '{"text":"emitted with a delay"}', NULL, NULL, 2, 1483263406365745, 1483259806365745, 0, NULL, NULL, 0),
	(15, '01a2c618-3af2-7081-8d7a-30a029c4dc89', '01a2c618-3a71-7f17-aa57-c4864c791c36', '01a2c618-3ae4-7ad9-9d5c-d2adb6c74100', 'job:plain', 'key-fcb0d2052fbf81a6f0046126e9a822e6', 'run', '{"text":"keyed, emitted"}', 'keyed, emitted', 'c67420a852ecca02da4f10bbf314db2c24662587b69d007c50dd9e678461ce79', 2, 1483259806450043, 1483259806450043, 0, NULL, NULL, 0),
	(2, '01a2c618-16d5-7259-96a4-962029895e8c', '01a2c618-16d1-759b-911f-b4e690ac3334', '01a2c618-16b8-7cd3-8edc-c02f991b03dc', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1483259797205072, 1483264127846695, 1, NULL, NULL, 0);
INSERT INTO public.lockstep_tombstones (instance_id) VALUES
	('01a2c618-094d-771c-a688-bb1492c37629'),
	('01a2c618-37f4-7905-a450-3bfd129a3c6a'),
	('01a2c618-3b0d-7b9b-bc2b-6d0bcd6d7d5e');
INSERT INTO public.lockstep_writes (id, digest, expires_at, result) VALUES
	('the key', 'first', 4952219794476079, '"first by Zoë"'),
	('jobs', '', 4952219807740541, 'null');
SELECT pg_catalog.setval('public.lockstep_reminders_id_seq', 8, true);
SELECT pg_catalog.setval('public.lockstep_sends_position_seq', 16, true);
ALTER TABLE ONLY public.lockstep_additive_schema_migrations
    ADD CONSTRAINT lockstep_additive_schema_migrations_pkey PRIMARY KEY (version);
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
ALTER TABLE ONLY public.lockstep_writes
    ADD CONSTRAINT lockstep_writes_pkey PRIMARY KEY (id);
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
CREATE INDEX lockstep_writes_expires ON public.lockstep_writes USING btree (expires_at);
CREATE TRIGGER lockstep_live_sales_statement_8d6b4219 AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON public.sales FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_sales_16a6269b();
