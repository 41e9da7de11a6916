-- Format 2, as testdata/app of commit 5137ff98 has left it. Written by TestWriteDumps; do not edit.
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
	(3, 1483413741372698);
INSERT INTO public.lockstep_audit (id, request_key, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, result) VALUES
	('01a2cf45-185e-7768-8656-c52cbca1eccd', '01a2cf45-185e-7768-8656-c52cbca1eccd', 1483413741665571, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2cf45-1886-7708-b387-de10f9339c36', '01a2cf45-1886-7708-b387-de10f9339c36', 1483413741702778, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2cf45-1da0-7de7-b4b7-ca3acd5b5aa2', '01a2cf45-1da0-7de7-b4b7-ca3acd5b5aa2', 1483413743010412, 'program', '', 'change', 'retry', 'dead_letter', '01a2cf45-1d96-780b-9102-0bbc79b2ccf3', '', '', NULL, 'done', 'retried', NULL),
	('01a2cf45-1e8b-742e-8e5f-4f602cd75681', '01a2cf45-1e8b-742e-8e5f-4f602cd75681', 1483413743244489, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
	('01a2cf45-2455-7068-9679-eb63127c0c27', '01a2cf45-2455-7068-9679-eb63127c0c27', 1483413744726785, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
	('01a2cf45-24c9-74aa-a7e2-e0b1b7da335c', '01a2cf45-24c9-74aa-a7e2-e0b1b7da335c', 1483413744842014, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL),
	('01a2cf45-3504-7d45-80ea-38dca13bee0b', '01a2cf45-3504-7d45-80ea-38dca13bee0b', 1483413748997226, 'program', '', 'view', 'inspect', 'effect', '', '', '', NULL, 'done', '', NULL),
	('01a2cf45-350f-7a7d-9d4d-4ab6ba2fa613', '01a2cf45-350f-7a7d-9d4d-4ab6ba2fa613', 1483413749009205, 'program', '', 'change', 'retry', 'effect', '01a2cf45-2561-718a-bed5-c6d4cb91cbc4', '', '', NULL, 'done', 'retried', NULL),
	('01a2cf45-356f-70ab-a706-054c96f80e73', '01a2cf45-356f-70ab-a706-054c96f80e73', 1483413749107275, 'program', '', 'change', 'destroy', 'instance', 'job:plain/01a2cf45-3546-731d-92a2-65596733724c', '', '', NULL, 'done', '', NULL);
INSERT INTO public.lockstep_broadcasts (instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared, owner, claimed_at) VALUES
	('01a2cf45-1dfd-7ce2-bff3-5931b0264851', '01a2cf45-1e14-7135-af70-16c4b9a1fea7', 'profile', 'zoë', 2, 0, '01a2cf45-1e0f-77f4-840c-f7d15353f3de', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2cf45-1759-73d2-bd70-e473a4a80597', 1483413743124061);
INSERT INTO public.lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, failed_at, error_kind, error_text, stack, meta, replacement) VALUES
	('01a2cf45-1d66-7d42-a0a7-14cf00879f8f', '01a2cf45-1d68-75ff-9e88-754aebbf2d35', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483413742951964, 1483413742957680, 1483413742965558, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2cf45-1d96-780b-9102-0bbc79b2ccf3', '01a2cf45-1d98-7403-924a-9876150eb935', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483413742999133, 1483413742999133, 1483413743002737, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2cf45-1da7-738e-b4f5-311b3532c0b8'),
	('01a2cf45-1da7-738e-b4f5-311b3532c0b8', '01a2cf45-1d98-7403-924a-9876150eb935', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483413743018101, 1483413743018101, 1483413743027540, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2cf45-1dcc-7787-bd04-62699951ef8a', '01a2cf45-1dc0-78fa-b5e3-ca066880d44d', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1483413743063809, 1483413743052457, 1483413743063809, 'idempotency conflict', 'the idempotency key was used with other arguments by message 01a2cf45-1dbe-7516-9b7a-05f303f84292', '', NULL, ''),
	('01a2cf45-1d7c-71d8-b506-d6fdce66a580', '01a2cf45-1d68-75ff-9e88-754aebbf2d35', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483413742972087, 1483413742975454, 1483413742991161, 'panic', 'panic: broken', 'main.add', NULL, '');
INSERT INTO public.lockstep_effects (id, instance_id, message_id, name, queue, partition_key, priority, weight, arguments, done, failed, attempts, max_attempts, tried_before, owner, due_at, finished_at, error_kind, error_text, meta, state) VALUES
	('01a2cf45-1f31-71ff-a2a3-115c67dd6887', '01a2cf45-1f2e-79c0-88ae-54499c2867de', '01a2cf45-1f2a-7343-9be7-594b5d94f70f', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2cf45-1759-73d2-bd70-e473a4a80597', 4952373744657392, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2cf45-1ec0-7cde-8702-91bc7c72e151', '01a2cf45-1ebe-7092-aa4f-3fb710623409', '01a2cf45-1eb9-7e7d-8349-2ed78c5c7726', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1483413743296819, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-1ec0-7d02-a6e4-5b9ff297d7ff', '01a2cf45-1ebe-7092-aa4f-3fb710623409', '01a2cf45-1eb9-7e7d-8349-2ed78c5c7726', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1483413743296819, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-2467-7229-896e-64ad2b90d38c', '01a2cf45-2464-7af5-b4f9-a96a076885aa', '01a2cf45-2463-7ad1-aa15-ffe9bf5f12c4', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483417344751886, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2cf45-189d-76ae-94b5-791318e59fc6', '01a2cf45-1894-77d0-9c83-8587347c2577', '01a2cf45-188f-7d5e-ae66-d1615522e801', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4952373742925475, 1483413742931032, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2cf45-254a-7653-9819-2444b199e0f1', '01a2cf45-254b-7607-9aa2-c816d4b008a1', '01a2cf45-254a-7653-9819-2444b199e0f1', 'plain', 'plain', '', 0, 0, '{"text":"given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952373744993747, 1483413745045061, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2cf45-2fab-7105-9d3f-384f658cd2cb', '01a2cf45-2fab-7e1e-8cdf-d15e5284f1c2', '01a2cf45-2fab-7105-9d3f-384f658cd2cb', 'plain', 'plain', '', 0, 0, '{"text":"running its last attempt","fault":"hang in the last attempt"}', NULL, NULL, 2, 2, 0, '01a2cf45-1759-73d2-bd70-e473a4a80597', 4952373748875102, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2cf45-2a8c-7cd5-832c-f1381c698961', '01a2cf45-2a8d-7a5a-ae33-0e53f6337ae5', '01a2cf45-2a8c-7cd5-832c-f1381c698961', 'limited', 'hourly', '/stop', 0, 1, '{"text":"stop: postponed","fault":"postpone"}', NULL, NULL, 0, 36, 0, NULL, 1483417346392509, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2cf45-2561-718a-bed5-c6d4cb91cbc4', '01a2cf45-2561-7e20-91ae-32b139956fac', '01a2cf45-2561-718a-bed5-c6d4cb91cbc4', 'plain', 'plain', '', 0, 0, '{"text":"retried by an operator","fault":"give up"}', NULL, NULL, 1, 2, 1, NULL, 1483413749022640, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2cf45-2567-77a5-9209-46056eb035e2', '01a2cf45-256a-7a42-8c50-15e327d07cb9', '01a2cf45-2567-77a5-9209-46056eb035e2', 'plain', 'plain', '', 0, 0, '{"text":"postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483417345210833, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2cf45-25a1-8002-9e62-22a6607eb59e', '01a2cf45-25a2-73e3-86c4-379e3d7c8754', '01a2cf45-25a1-74b2-9ff0-71d00dc19ad9', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483417345462110, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2cf45-2f36-781a-9646-0561c0cabff4', '01a2cf45-2f37-7eb2-8178-499ec6b076cd', '01a2cf45-2f36-781a-9646-0561c0cabff4', 'limited', 'hourly', '/rate', 0, 1, '{"text":"rate: waiting"}', NULL, NULL, 0, 36, 0, NULL, 1483413747515202, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-257e-7558-a1dc-6584d6250d2f', '01a2cf45-2580-7461-b12a-1834cdd7b8aa', '01a2cf45-257e-7558-a1dc-6584d6250d2f', 'plain', 'plain', '', 0, 0, '{"text":"keyed, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952373745210833, 1483413745246241, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2cf45-25a1-8001-9e62-22a6607eb59e', '01a2cf45-25a2-73e3-86c4-379e3d7c8754', '01a2cf45-25a1-74b2-9ff0-71d00dc19ad9', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952373745444823, 1483413745480163, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2cf45-2585-7010-a9fe-2b5cd0017a15', '01a2cf45-2588-73ef-b87f-73471be70c4e', '01a2cf45-2585-7010-a9fe-2b5cd0017a15', 'plain', 'plain', '', 0, 0, '{"text":"keyed, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483417345346171, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2cf45-258d-8003-a02f-2d7d62a4a213', '01a2cf45-2591-7b0b-aedb-d441781bdb23', '01a2cf45-258d-7d34-9694-ab15a9003638', 'plain', 'plain', '', 0, 0, '{"text":"list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483417345436993, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2cf45-2a81-7aa5-8019-74098fc08037', '01a2cf45-2a83-7e50-825f-b1090385fc13', '01a2cf45-2a81-7aa5-8019-74098fc08037', 'limited', 'hourly', '/backoff', 0, 1, '{"text":"backoff: failed once","fault":"fail"}', NULL, NULL, 1, 36, 0, NULL, 1483413747482470, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2cf45-2f73-758e-ba2a-428ce29b9db7', '01a2cf45-2f74-75b6-a380-ece69cf341ae', '01a2cf45-2f73-758e-ba2a-428ce29b9db7', 'serial', 'one_by_one', '/', -1, 1, '{"text":"serial, high"}', NULL, NULL, 0, 36, 0, NULL, 1483413747577851, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-2f6a-7115-adb9-cc2ec0f4f0f4', '01a2cf45-2f6b-7bfd-8588-6d0e6d90b4a9', '01a2cf45-2f6a-7115-adb9-cc2ec0f4f0f4', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, normal"}', NULL, NULL, 0, 36, 0, NULL, 1483413747594537, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-258d-8002-a02f-2d7d62a4a213', '01a2cf45-2591-7b0b-aedb-d441781bdb23', '01a2cf45-258d-7d34-9694-ab15a9003638', 'plain', 'plain', '', 0, 0, '{"text":"list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952373745378995, 1483413745406127, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2cf45-2f49-7d40-b0db-3b37100f8df9', '01a2cf45-2f4a-7d62-952b-7440bbe432fa', '01a2cf45-2f49-7d40-b0db-3b37100f8df9', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, running","fault":"hang"}', NULL, NULL, 1, 36, 0, '01a2cf45-1759-73d2-bd70-e473a4a80597', 4952373747536530, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-349d-7668-830c-8f4323c72fd3', '01a2cf45-349e-7244-83d5-56fd06be13eb', '01a2cf45-349d-7668-830c-8f4323c72fd3', 'plain', 'plain', '', 0, 0, '{"text":"keyed, running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2cf45-1759-73d2-bd70-e473a4a80597', 4952373748925208, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-36f6-7262-9a86-4f1788d0ebec', '01a2cf45-36f8-7bef-b1aa-1348f45bff5c', '01a2cf45-36f6-7262-9a86-4f1788d0ebec', 'with_key', 'with_key', '', 0, 0, '{"text":"key running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2cf45-1759-73d2-bd70-e473a4a80597', 4952373749517173, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-2551-76a2-9ff1-003f7b5681f5', '01a2cf45-2552-7665-b992-032bbc6e68a1', '01a2cf45-2551-76a2-9ff1-003f7b5681f5', 'plain', 'plain', '', 0, 0, '{"text":"exhausted","fault":"fail"}', NULL, NULL, 2, 2, 0, NULL, 4952373746220576, 1483413746246199, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2cf45-362f-74e2-952c-83b0278e07b2', '01a2cf45-3630-7be4-b434-0744c85ab7b0', '01a2cf45-362f-74e2-952c-83b0278e07b2', 'with_key', 'with_key', '', 0, 0, '{"text":"key given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952373749361528, 1483413749399044, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2cf45-3721-7aaf-ade7-e276f56a445f', '01a2cf45-3722-7c1a-a4bc-b6f4dc5dc2de', '01a2cf45-3721-7aaf-ade7-e276f56a445f', 'with_key', 'with_key', '', 0, 0, '{"text":"key replaced while it runs, first","fault":"hang"}', NULL, NULL, 1, 0, 0, '01a2cf45-1759-73d2-bd70-e473a4a80597', 4952373749570076, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-3884-759e-888c-e8d79c2f7811', '01a2cf45-387c-7070-84ea-dca3bae301c2', '01a2cf45-387a-721b-a249-9c27e44b9ee1', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2cf45-1759-73d2-bd70-e473a4a80597', 4952373749898598, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-2f64-791d-8628-cf0f119bab7c', '01a2cf45-2f66-7958-aa59-ffd1936bdbd2', '01a2cf45-2f64-791d-8628-cf0f119bab7c', 'serial', 'one_by_one', '/', 1, 1, '{"text":"serial, low"}', NULL, NULL, 0, 36, 0, NULL, 1483413747562911, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-34d2-7a41-a4eb-4ee1b79d676c', '01a2cf45-34d8-7e0d-9ed4-9cdb73d6911b', '01a2cf45-34d2-7a41-a4eb-4ee1b79d676c', 'plain', 'plain', '', 0, 0, '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483413748959793, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-34df-71ff-8414-adf9d0e1d990', '01a2cf45-34e0-77d8-82bf-131eba4c732a', '01a2cf45-34df-71ff-8414-adf9d0e1d990', 'plain', 'plain', '', 0, 0, '{"text":"traced"}', NULL, NULL, 0, 2, 0, NULL, 1483413748976262, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
	('01a2cf45-34ea-73cd-a75c-c794bc6895ce', '01a2cf45-34f1-7029-b67f-56824f55197a', '01a2cf45-34ea-73cd-a75c-c794bc6895ce', 'plain', 'plain', '', 0, 0, '{"text":"keyed, waiting"}', NULL, NULL, 0, 2, 0, NULL, 1483413749007722, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-34fd-8000-afc8-442bb5eb4618', '01a2cf45-34ff-70e6-8774-37dac91ee5fc', '01a2cf45-34fd-7f16-a244-ee1902755fc2', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483413749028359, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-34fd-8001-afc8-442bb5eb4618', '01a2cf45-34ff-70e6-8774-37dac91ee5fc', '01a2cf45-34fd-7f16-a244-ee1902755fc2', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483413749028359, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-3642-71e7-9f60-4dc164731e53', '01a2cf45-3643-71a1-96aa-c7550612aa02', '01a2cf45-3642-71e7-9f60-4dc164731e53', 'with_key', 'with_key', '', 0, 0, '{"text":"key postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483417349437760, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2cf45-3762-7a48-ab22-8cf16983edc8', '01a2cf45-3766-7d63-aa62-d7fd77d849f1', '01a2cf45-3762-7a48-ab22-8cf16983edc8', 'with_key', 'with_key', '', 0, 0, '{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483413749635798, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-3898-74b3-b48e-58771987d1ca', '01a2cf45-3891-7cb6-8f12-e504f2e85413', '01a2cf45-3890-7cb4-a7eb-0baa9a3bf50d', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483413749912310, NULL, NULL, NULL, NULL, 'pending'),
	('01a2cf45-38a5-7751-87d8-92b12c36bff3', '01a2cf45-38a1-7ad5-bce3-82d12fb75f8d', '01a2cf45-38a1-701d-9968-7cfb85da0104', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483413749925472, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO public.lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, head_id, owner, token, generation, lease_until, paused_at, revision, message_id, broadcast_revision, broadcast_message_id, history_id, active, created_at, last_used_at, codec, state_version, state) VALUES
	('01a2cf45-17e3-7258-8840-aa7b550803fa', 'lockstep:schedule', 'spring', 2, 2, '', NULL, NULL, 1, -684943952, NULL, 1, '01a2cf45-17ba-72c2-a128-1354d6673d1b', 0, '', '', false, 1483413741537301, 1483413741601845, 'json', 1, '{"schedules":{"4583e2cef2a5":{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655","since":"2027-01-01T03:22:21.561226Z"}},"owners":{"4583e2cef2a5":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-01T03:22:21.4654105Z"}}}'),
	('01a2cf45-1804-732a-9361-b58790ed6143', 'lockstep:schedule', 'summer', 2, 2, '', NULL, NULL, 1, -1473740811, NULL, 1, '01a2cf45-17fc-7707-92ad-8087361e1045', 0, '', '', false, 1483413741571512, 1483413741630545, 'json', 1, '{"schedules":{"97f24b38ce2c":{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436","since":"2027-01-01T03:22:21.586915Z"}},"owners":{"97f24b38ce2c":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-01T03:22:21.4654105Z"}}}'),
	('01a2cf45-17d0-789d-be4f-97a0b2bd2bf0', 'log', 'result in mailbox', 2, 3, '01a2cf45-188f-7f3a-8d61-784fda0da251', NULL, NULL, 1, -1308367254, 1483413741684063, 1, '01a2cf45-17a6-70f3-87d8-29ec9d7e35fe', 0, '', '', false, 1483413741516091, 1483413741714000, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-1825-79a0-a253-92bdfe3bf424', 'log', 'failure in mailbox', 2, 3, '01a2cf45-1890-7111-9799-50bf458d4afd', NULL, NULL, 1, -705659457, 1483413741708764, 1, '01a2cf45-17fc-7915-b490-392c7213acaa', 0, '', '', false, 1483413741601845, 1483413741714000, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-1894-77d0-9c83-8587347c2577', 'log', 'failed effect', 3, 3, '', NULL, NULL, 2, -1194756942, NULL, 2, '01a2cf45-1d51-75c5-826f-161a020d86a1', 0, '', '', false, 1483413741714000, 1483413742938208, 'json', 1, '{"lines":["failed effect failed: 01a2cf45-189d-76ae-94b5-791318e59fc6, 2 attempts, failed, \"\""],"last":""}'),
	('01a2cf45-1d68-75ff-9e88-754aebbf2d35', 'log', 'dead', 4, 4, '', NULL, NULL, 5, -1191171131, NULL, 3, '01a2cf45-1d92-705c-9387-212d2609e642', 0, '', '', false, 1483413742951964, 1483413742996701, 'json', 1, '{"lines":["alive"],"last":"01a2cf45-1d92-705c-9387-212d2609e642"}'),
	('01a2cf45-1ea2-7017-aa44-e49c09bf7265', 'log', 'reborn', 2, 2, '', NULL, NULL, 1, -1134808730, NULL, 1, '01a2cf45-1ea0-7a7d-be82-2d0b1e7756b8', 0, '', '', false, 1483413743265735, 1483413743268873, 'json', 1, '{"lines":["second life"],"last":"01a2cf45-1ea0-7a7d-be82-2d0b1e7756b8"}'),
	('01a2cf45-1d98-7403-924a-9876150eb935', 'log', 'retried', 5, 5, '', NULL, NULL, 4, -1044577414, NULL, 4, '01a2cf45-1db3-702a-a8c3-1a926ea2052f', 0, '', '', false, 1483413742999133, 1483413743035127, 'json', 1, '{"lines":["before","after"],"last":"01a2cf45-1db3-702a-a8c3-1a926ea2052f"}'),
	('01a2cf45-1dc0-78fa-b5e3-ca066880d44d', 'log', 'conflict', 2, 2, '', NULL, NULL, 1, -776479936, NULL, 1, '01a2cf45-1dbe-7516-9b7a-05f303f84292', 0, '', '', false, 1483413743040111, 1483413743044695, 'json', 1, '{"lines":["first"],"last":"01a2cf45-1dbe-7516-9b7a-05f303f84292"}'),
	('01a2cf45-1dc8-70c5-9a69-86555a902642', 'log', 'conflict sender', 2, 2, '', NULL, NULL, 1, -808393316, NULL, 1, '01a2cf45-1dc7-7557-9058-1c5caae53410', 0, '', '', false, 1483413743047932, 1483413743052457, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-1e1a-7b18-a691-254124c3d673', 'log', 'a', 2, 2, '', NULL, NULL, 1, -298330596, NULL, 1, '01a2cf45-1e18-756e-a609-bcb8eba26a90', 0, '', '', false, 1483413743130484, 1483413743133442, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf45-1e18-756e-a609-bcb8eba26a90"}'),
	('01a2cf45-1e23-744d-bf2e-143af3c17130', 'log', 'A', 2, 2, '', NULL, NULL, 1, -927530667, NULL, 1, '01a2cf45-1e22-7aa7-b1a2-13b58644b461', 0, '', '', false, 1483413743139129, 1483413743142118, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf45-1e22-7aa7-b1a2-13b58644b461"}'),
	('01a2cf45-1e2a-77a9-86c9-0d702ba43ee3', 'log', 'a ', 2, 2, '', NULL, NULL, 1, -160022218, NULL, 1, '01a2cf45-1e28-7a62-9d45-c0a0a2318f0f', 0, '', '', false, 1483413743146287, 1483413743148716, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf45-1e28-7a62-9d45-c0a0a2318f0f"}'),
	('01a2cf45-1e31-7af5-8d3e-8a35d8161fec', 'log', 'á', 2, 2, '', NULL, NULL, 1, -1186310725, NULL, 1, '01a2cf45-1e30-741d-a3a3-566cd96aacdf', 0, '', '', false, 1483413743153146, 1483413743156631, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf45-1e30-741d-a3a3-566cd96aacdf"}'),
	('01a2cf45-1e3a-7282-922c-1635b85e649c', 'log', 'á', 2, 2, '', NULL, NULL, 1, -1685287663, NULL, 1, '01a2cf45-1e38-76a0-914c-04cf78b36168', 0, '', '', false, 1483413743161977, 1483413743163542, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf45-1e38-76a0-914c-04cf78b36168"}'),
	('01a2cf45-1dfd-7ce2-bff3-5931b0264851', 'profile', 'zoë', 3, 3, '', NULL, NULL, 2, -63521995, NULL, 2, '01a2cf45-1e0f-77f4-840c-f7d15353f3de', 2, '01a2cf45-1e0f-77f4-840c-f7d15353f3de', '', false, 1483413743101010, 1483413743124061, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
	('01a2cf45-1e3f-78f3-b27a-61e977af127d', 'log', '🙂', 2, 2, '', NULL, NULL, 1, -1812572759, NULL, 1, '01a2cf45-1e3f-7055-9cee-f7425330f7e1', 0, '', '', false, 1483413743167438, 1483413743170750, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf45-1e3f-7055-9cee-f7425330f7e1"}'),
	('01a2cf45-1e46-7675-8506-9dabd3e22948', 'log', '🙃', 2, 2, '', NULL, NULL, 1, -98031145, NULL, 1, '01a2cf45-1e45-71bb-bc68-766c3d9d8ace', 0, '', '', false, 1483413743174163, 1483413743178956, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf45-1e45-71bb-bc68-766c3d9d8ace"}'),
	('01a2cf45-1e51-7e22-af04-fc724654396b', 'log', '''"\%_/;--', 2, 2, '', NULL, NULL, 1, -695448884, NULL, 1, '01a2cf45-1e4f-757b-86aa-99bbeafe0fb5', 0, '', '', false, 1483413743184398, 1483413743188212, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf45-1e4f-757b-86aa-99bbeafe0fb5"}'),
	('01a2cf45-1e58-7d28-b40b-e79aa898722c', 'log', 'NULL', 2, 2, '', NULL, NULL, 1, -2036077231, NULL, 1, '01a2cf45-1e56-7b81-b5a9-26fdd7995508', 0, '', '', false, 1483413743191564, 1483413743198085, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf45-1e56-7b81-b5a9-26fdd7995508"}'),
	('01a2cf45-1e62-7501-82ac-0da59ca8b9f2', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', NULL, NULL, 1, -975408090, NULL, 1, '01a2cf45-1e61-7605-aecd-8eade4f1f7e5', 0, '', '', false, 1483413743201836, 1483413743204399, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf45-1e61-7605-aecd-8eade4f1f7e5"}'),
	('01a2cf45-1e68-7bc8-850a-71c7f28e1996', 'log', 'results', 5, 5, '', NULL, NULL, 4, -879793560, NULL, 3, '01a2cf45-1e74-7830-80f9-1a5a20975a61', 0, '', '', false, 1483413743208597, 1483413743226909, 'json', 1, '{"lines":["a","A","a "],"last":"01a2cf45-1e74-7830-80f9-1a5a20975a61"}'),
	('01a2cf45-1ec4-7a66-ad29-05c5b74a06a9', 'mailer', 'calendar', 2, 2, '', NULL, NULL, 1, -1291189829, NULL, 1, '01a2cf45-1ec4-7078-8818-4fa333e5f886', 0, '', '', false, 1483413743300528, 1483413743303338, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-1f2e-79c0-88ae-54499c2867de', 'log', 'last effect', 2, 2, '', NULL, NULL, 1, -967726441, NULL, 1, '01a2cf45-1f2a-7343-9be7-594b5d94f70f', 0, '', '', false, 1483413743404754, 1483413743409097, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-1f43-7b33-a91e-7bcbde410727', 'log', 'last turn', 1, 3, '01a2cf45-1f38-7486-9d1a-ebe2571e37bf', '01a2cf45-1759-73d2-bd70-e473a4a80597', '01a2cf45-1f50-7606-8d9e-ce9a61574c6b-0', 2, 4952373743441050, NULL, 0, '', 0, '', '', true, 1483413743426056, 1483413743441050, 'json', 0, NULL),
	('01a2cf45-2414-7f31-a98a-b48da9ad00fd', 'log', 'delayed', 2, 4, '01a2cf45-241b-7764-b688-fb4ad4fe8591', NULL, NULL, 1, -672681927, NULL, 1, '01a2cf45-2414-7491-8364-f1e7765182ff', 0, '', '', false, 1483413744660849, 1483413744680930, 'json', 1, '{"lines":["before"],"last":"01a2cf45-2414-7491-8364-f1e7765182ff"}'),
	('01a2cf45-38e4-7ae0-83ea-227937a8943e', 'log', 'never ran', 1, 2, '01a2cf45-38dc-7243-a2c5-2582ad0f8fb3', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413749988045, 1483413749988045, 'json', 0, NULL),
	('01a2cf45-24bf-7f32-b495-efaf96cd7b50', 'log', 'full', 2, 6, '01a2cf45-24d1-7a1f-8acb-22bc0725f213', NULL, NULL, 1, -46633386, 1483413744844909, 1, '01a2cf45-24bf-7533-93d1-6467b8308a89', 0, '', '', false, 1483413744831886, 1483413744872875, 'json', 1, '{"lines":["before"],"last":"01a2cf45-24bf-7533-93d1-6467b8308a89"}'),
	('01a2cf45-248c-7925-8c62-c9802118ffec', 'log', 'repeating', 2, 2, '', NULL, NULL, 1, -1278544205, NULL, 1, '01a2cf45-248a-7bd5-b4dc-37443834c49c', 0, '', '', false, 1483413744780368, 1483413744786986, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-1ea8-7bc3-965f-b7c0ebb3ee55', 'order', 'order', 3, 3, '', NULL, NULL, 2, -1143234481, NULL, 2, '01a2cf45-1eb8-786c-ab69-7ca098588d22', 0, '', '01a2cf45-1eb8-786c-ab69-7ca098588d22', false, 1483413743272597, 1483413743293857, 'json', 1, '{"lines":["waiting"],"last":""}'),
	('01a2cf45-1ebe-7092-aa4f-3fb710623409', 'mailer', 'mailer', 4, 4, '', NULL, NULL, 2, -348458130, NULL, 3, '01a2cf45-1ed0-7758-8fb1-e40eae7e2398', 0, '', '', false, 1483413743293857, 1483413743333804, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
	('01a2cf45-242b-7bc7-986f-4a35dc2a490f', 'log', 'future', 1, 3, '01a2cf45-242a-7a2c-b76c-e6121ad87e21', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413744683636, 1483413744688729, 'json', 0, NULL),
	('01a2cf45-2438-7c71-b102-0b0a2579cc03', 'log', 'backoff', 1, 3, '01a2cf45-2438-7093-a983-89ae49b7241c', NULL, NULL, 1, -949954599, NULL, 0, '', 0, '', '', false, 1483413744696647, 1483413744701682, 'json', 0, NULL),
	('01a2cf45-2464-7af5-b4f9-a96a076885aa', 'log', 'postponed effect', 2, 2, '', NULL, NULL, 1, -1283386528, NULL, 1, '01a2cf45-2463-7ad1-aa15-ffe9bf5f12c4', 0, '', '', false, 1483413744740598, 1483413744743172, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-247a-738d-91a9-884e843cc865', 'log', 'reminded', 2, 2, '', NULL, NULL, 1, -973272769, NULL, 1, '01a2cf45-2478-7f0a-88a0-b51bf7569825', 0, '', '', false, 1483413744761959, 1483413744765744, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-244d-7d6f-86e0-468a5a9b6e2c', 'log', 'paused and idle', 2, 2, '', NULL, NULL, 1, -1153928594, 1483413744734184, 1, '01a2cf45-244d-72ec-a145-6a8bfdc046d4', 0, '', '', false, 1483413744717756, 1483413744734184, 'json', 1, '{"lines":["before"],"last":"01a2cf45-244d-72ec-a145-6a8bfdc046d4"}'),
	('01a2cf45-2552-7665-b992-032bbc6e68a1', 'job:plain', '01a2cf45-2551-76a2-9ff1-003f7b5681f5', 2, 2, '', NULL, NULL, 1, -1467801293, NULL, 1, '01a2cf45-2551-76a2-9ff1-003f7b5681f5', 0, '', '', false, 1483413744977966, 1483413745023126, 'json', 1, '{"effects":["01a2cf45-2551-76a2-9ff1-003f7b5681f5"]}'),
	('01a2cf45-2546-7caa-aa7f-c025ceca012c', 'job:plain', '01a2cf45-2546-7250-9668-2975cd5e354b', 2, 2, '', NULL, NULL, 1, -1203529220, NULL, 1, '01a2cf45-2546-7250-9668-2975cd5e354b', 0, '', '', false, 1483413744966715, 1483413744970963, 'json', 1, '{"effects":["01a2cf45-2546-7250-9668-2975cd5e354b"]}'),
	('01a2cf45-254b-7607-9aa2-c816d4b008a1', 'job:plain', '01a2cf45-254a-7653-9819-2444b199e0f1', 2, 2, '', NULL, NULL, 1, -875488144, NULL, 1, '01a2cf45-254a-7653-9819-2444b199e0f1', 0, '', '', false, 1483413744970963, 1483413744993747, 'json', 1, '{"effects":["01a2cf45-254a-7653-9819-2444b199e0f1"]}'),
	('01a2cf45-24ef-79fd-b0bb-76dff9bdc537', 'log', 'sender', 4, 4, '', NULL, NULL, 3, -435721111, NULL, 1, '01a2cf45-24ee-76d6-ab85-6d30e6a1a3fc', 0, '', '', false, 1483413744879447, 1483413744931057, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-2527-7300-bafa-f28b430edd4c', 'log', 'other sender', 5, 5, '', NULL, NULL, 4, -1257452386, NULL, 1, '01a2cf45-2525-779a-ac20-e102b55c0977', 0, '', '', false, 1483413744934413, 1483413744962837, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-2561-7e20-91ae-32b139956fac', 'job:plain', '01a2cf45-2561-718a-bed5-c6d4cb91cbc4', 2, 2, '', NULL, NULL, 1, -1675315225, NULL, 1, '01a2cf45-2561-718a-bed5-c6d4cb91cbc4', 0, '', '', false, 1483413744993747, 1483413745057907, 'json', 1, '{"effects":["01a2cf45-2561-718a-bed5-c6d4cb91cbc4"]}'),
	('01a2cf45-256a-7a42-8c50-15e327d07cb9', 'job:plain', '01a2cf45-2567-77a5-9209-46056eb035e2', 2, 2, '', NULL, NULL, 1, -339486104, NULL, 1, '01a2cf45-2567-77a5-9209-46056eb035e2', 0, '', '', false, 1483413745000038, 1483413745101110, 'json', 1, '{"effects":["01a2cf45-2567-77a5-9209-46056eb035e2"]}'),
	('01a2cf45-2580-7461-b12a-1834cdd7b8aa', 'job:plain', 'key-985a826dfe60fc652e91c92361289c74', 2, 2, '', NULL, NULL, 1, -1841575934, NULL, 1, '01a2cf45-257e-7558-a1dc-6584d6250d2f', 0, '', '', false, 1483413745023126, 1483413745210833, 'json', 1, '{"effects":["01a2cf45-257e-7558-a1dc-6584d6250d2f"]}'),
	('01a2cf45-2588-73ef-b87f-73471be70c4e', 'job:plain', 'key-25abb75ef6a36315e25f111f6d0613ff', 2, 2, '', NULL, NULL, 1, -103743901, NULL, 1, '01a2cf45-2585-7010-a9fe-2b5cd0017a15', 0, '', '', false, 1483413745029839, 1483413745221922, 'json', 1, '{"effects":["01a2cf45-2585-7010-a9fe-2b5cd0017a15"]}'),
	('01a2cf45-2591-7b0b-aedb-d441781bdb23', 'job:plain', 'many-c214db22-aaf6-40c3-bc80-af060637cda7', 2, 2, '', NULL, NULL, 1, -254248464, NULL, 1, '01a2cf45-258d-7d34-9694-ab15a9003638', 0, '', '', false, 1483413745041520, 1483413745229117, 'json', 1, '{"effects":null,"lists":{"01a2cf45-258d-7d34-9694-ab15a9003638":4}}'),
	('01a2cf45-2595-7441-ab21-801d6fe1dee6', 'job:plain', 'key-3e8fbdbbf3cb52b726bfcf9389c30ee5', 2, 2, '', NULL, NULL, 1, -936586095, NULL, 1, '01a2cf45-2594-7b24-91e6-623efc9fa0ae', 0, '', '', false, 1483413745045061, 1483413745255574, 'json', 1, '{"effects":null,"lists":{"01a2cf45-2594-7b24-91e6-623efc9fa0ae":2}}'),
	('01a2cf45-25a2-73e3-86c4-379e3d7c8754', 'job:plain', 'key-09240726a36990b6ca1388f98796344c', 2, 2, '', NULL, NULL, 1, -713590455, NULL, 1, '01a2cf45-25a1-74b2-9ff0-71d00dc19ad9', 0, '', '', false, 1483413745057907, 1483413745280181, 'json', 1, '{"effects":null,"lists":{"01a2cf45-25a1-74b2-9ff0-71d00dc19ad9":3}}'),
	('01a2cf45-2573-7146-8372-7f181d27c651', 'job:plain', 'key-a23aa400a4ac2c5d63202434f3f8684e', 2, 2, '', NULL, NULL, 1, -507180267, NULL, 1, '01a2cf45-2570-7ef0-8cee-4e187aa72263', 0, '', '', false, 1483413745010538, 1483413745129861, 'json', 1, '{"effects":["01a2cf45-2570-7ef0-8cee-4e187aa72263"]}'),
	('01a2cf45-2578-7e22-a72b-231a9422ad0a', 'job:plain', 'key-09bd997bc5a56bdf5596c5b1e87b138a', 2, 2, '', NULL, NULL, 1, -2071503129, NULL, 1, '01a2cf45-2578-718b-ae6a-1fe479489a1f', 0, '', '', false, 1483413745016737, 1483413745163134, 'json', 1, '{"effects":["01a2cf45-2578-718b-ae6a-1fe479489a1f"]}'),
	('01a2cf45-2a78-7693-b65e-85413a9918e9', 'job:limited', '01a2cf45-2a76-7724-a7de-444434c321c9', 2, 2, '', NULL, NULL, 1, -1549027051, NULL, 1, '01a2cf45-2a76-7724-a7de-444434c321c9', 0, '', '', false, 1483413746294852, 1483413746307179, 'json', 1, '{"effects":["01a2cf45-2a76-7724-a7de-444434c321c9"]}'),
	('01a2cf45-2a83-7e50-825f-b1090385fc13', 'job:limited', '01a2cf45-2a81-7aa5-8019-74098fc08037', 2, 2, '', NULL, NULL, 1, -1166588186, NULL, 1, '01a2cf45-2a81-7aa5-8019-74098fc08037', 0, '', '', false, 1483413746307179, 1483413746325313, 'json', 1, '{"effects":["01a2cf45-2a81-7aa5-8019-74098fc08037"]}'),
	('01a2cf45-2a8d-7a5a-ae33-0e53f6337ae5', 'job:limited', '01a2cf45-2a8c-7cd5-832c-f1381c698961', 2, 2, '', NULL, NULL, 1, -112478932, NULL, 1, '01a2cf45-2a8c-7cd5-832c-f1381c698961', 0, '', '', false, 1483413746317284, 1483413746344888, 'json', 1, '{"effects":["01a2cf45-2a8c-7cd5-832c-f1381c698961"]}'),
	('01a2cf45-24a4-73be-bc0b-2019630d6f06', 'log', 'schedule', 4, 4, '', NULL, NULL, 3, -311659718, NULL, 1, '01a2cf45-24a3-76db-95f8-d3aec21f9b58', 0, '', '', false, 1483413744804111, 1483413744825239, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-2f37-7eb2-8178-499ec6b076cd', 'job:limited', '01a2cf45-2f36-781a-9646-0561c0cabff4', 2, 2, '', NULL, NULL, 1, -811390290, NULL, 1, '01a2cf45-2f36-781a-9646-0561c0cabff4', 0, '', '', false, 1483413747510873, 1483413747515202, 'json', 1, '{"effects":["01a2cf45-2f36-781a-9646-0561c0cabff4"]}'),
	('01a2cf45-2f4a-7d62-952b-7440bbe432fa', 'job:serial', '01a2cf45-2f49-7d40-b0db-3b37100f8df9', 2, 2, '', NULL, NULL, 1, -299736349, NULL, 1, '01a2cf45-2f49-7d40-b0db-3b37100f8df9', 0, '', '', false, 1483413747530763, 1483413747533227, 'json', 1, '{"effects":["01a2cf45-2f49-7d40-b0db-3b37100f8df9"]}'),
	('01a2cf45-2f66-7958-aa59-ffd1936bdbd2', 'job:serial', '01a2cf45-2f64-791d-8628-cf0f119bab7c', 2, 2, '', NULL, NULL, 1, -1057892972, NULL, 1, '01a2cf45-2f64-791d-8628-cf0f119bab7c', 0, '', '', false, 1483413747558449, 1483413747562911, 'json', 1, '{"effects":["01a2cf45-2f64-791d-8628-cf0f119bab7c"]}'),
	('01a2cf45-2f74-75b6-a380-ece69cf341ae', 'job:serial', '01a2cf45-2f73-758e-ba2a-428ce29b9db7', 2, 2, '', NULL, NULL, 1, -175266887, NULL, 1, '01a2cf45-2f73-758e-ba2a-428ce29b9db7', 0, '', '', false, 1483413747572235, 1483413747577851, 'json', 1, '{"effects":["01a2cf45-2f73-758e-ba2a-428ce29b9db7"]}'),
	('01a2cf45-2f6b-7bfd-8588-6d0e6d90b4a9', 'job:serial', '01a2cf45-2f6a-7115-adb9-cc2ec0f4f0f4', 2, 2, '', NULL, NULL, 1, -399836023, NULL, 1, '01a2cf45-2f6a-7115-adb9-cc2ec0f4f0f4', 0, '', '', false, 1483413747562911, 1483413747594537, 'json', 1, '{"effects":["01a2cf45-2f6a-7115-adb9-cc2ec0f4f0f4"]}'),
	('01a2cf45-2fab-7e1e-8cdf-d15e5284f1c2', 'job:plain', '01a2cf45-2fab-7105-9d3f-384f658cd2cb', 2, 2, '', NULL, NULL, 1, -240621770, NULL, 1, '01a2cf45-2fab-7105-9d3f-384f658cd2cb', 0, '', '', false, 1483413747627800, 1483413747629969, 'json', 1, '{"effects":["01a2cf45-2fab-7105-9d3f-384f658cd2cb"]}'),
	('01a2cf45-349e-7244-83d5-56fd06be13eb', 'job:plain', 'key-a935c29b46906453fd0dfc221c22e35e', 2, 2, '', NULL, NULL, 1, -1355956077, NULL, 1, '01a2cf45-349d-7668-830c-8f4323c72fd3', 0, '', '', false, 1483413748893959, 1483413748909140, 'json', 1, '{"effects":["01a2cf45-349d-7668-830c-8f4323c72fd3"]}'),
	('01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 'job_log', 'all', 32, 32, '', NULL, NULL, 27, -111812963, NULL, 31, '01a2cf45-3749-749b-81df-ab729d371829', 0, '', '', true, 1483413744993747, 1483413749593169, 'json', 1, '{"list":[{"id":"01a2cf45-2546-7250-9668-2975cd5e354b","text":"finished","process":"old process"},{"id":"01a2cf45-254a-7653-9819-2444b199e0f1","text":"given up","process":"old process"},{"id":"01a2cf45-2551-76a2-9ff1-003f7b5681f5","text":"exhausted","process":"old process"},{"id":"01a2cf45-2561-718a-bed5-c6d4cb91cbc4","text":"retried by an operator","process":"old process"},{"id":"01a2cf45-2567-77a5-9209-46056eb035e2","text":"postponed","process":"old process"},{"id":"01a2cf45-257e-7558-a1dc-6584d6250d2f","text":"keyed, given up","process":"old process"},{"id":"01a2cf45-2570-7ef0-8cee-4e187aa72263","text":"keyed, finished 🙂","process":"old process"},{"id":"01a2cf45-2594-8001-a783-32fb514fd247","text":"keyed finished list 2","process":"old process"},{"id":"01a2cf45-2594-8000-a783-32fb514fd247","text":"keyed finished list 1","process":"old process"},{"id":"01a2cf45-2578-718b-ae6a-1fe479489a1f","text":"keyed, rejected","process":"old process"},{"id":"01a2cf45-2585-7010-a9fe-2b5cd0017a15","text":"keyed, postponed","process":"old process"},{"id":"01a2cf45-258d-8000-a02f-2d7d62a4a213","text":"list, finished","process":"old process"},{"id":"01a2cf45-258d-8001-a02f-2d7d62a4a213","text":"list, rejected","process":"old process"},{"id":"01a2cf45-258d-8002-a02f-2d7d62a4a213","text":"list, given up","process":"old process"},{"id":"01a2cf45-25a1-8000-9e62-22a6607eb59e","text":"keyed list, finished","process":"old process"},{"id":"01a2cf45-258d-8003-a02f-2d7d62a4a213","text":"list, postponed","process":"old process"},{"id":"01a2cf45-25a1-8002-9e62-22a6607eb59e","text":"keyed list, postponed","process":"old process"},{"id":"01a2cf45-25a1-8001-9e62-22a6607eb59e","text":"keyed list, given up","process":"old process"},{"id":"01a2cf45-2551-76a2-9ff1-003f7b5681f5","text":"exhausted","process":"old process (attempt 2)"},{"id":"01a2cf45-2a76-7724-a7de-444434c321c9","text":"rate: used it","process":"old process"},{"id":"01a2cf45-2a81-7aa5-8019-74098fc08037","text":"backoff: failed once","process":"old process"},{"id":"01a2cf45-2a8c-7cd5-832c-f1381c698961","text":"stop: postponed","process":"old process"},{"id":"01a2cf45-2f49-7d40-b0db-3b37100f8df9","text":"serial, running","process":"old process"},{"id":"01a2cf45-2fab-7105-9d3f-384f658cd2cb","text":"running its last attempt","process":"old process"},{"id":"01a2cf45-2fab-7105-9d3f-384f658cd2cb","text":"running its last attempt","process":"old process (attempt 2)"},{"id":"01a2cf45-349d-7668-830c-8f4323c72fd3","text":"keyed, running","process":"old process"},{"id":"01a2cf45-3626-7820-bb93-2ce9c144c1d1","text":"key finished 🙂","process":"old process"},{"id":"01a2cf45-362f-74e2-952c-83b0278e07b2","text":"key given up","process":"old process"},{"id":"01a2cf45-3642-71e7-9f60-4dc164731e53","text":"key postponed","process":"old process"},{"id":"01a2cf45-36f6-7262-9a86-4f1788d0ebec","text":"key running","process":"old process"},{"id":"01a2cf45-3721-7aaf-ade7-e276f56a445f","text":"key replaced while it runs, first","process":"old process"}]}'),
	('01a2cf45-34d8-7e0d-9ed4-9cdb73d6911b', 'job:plain', '01a2cf45-34d2-7a41-a4eb-4ee1b79d676c', 2, 2, '', NULL, NULL, 1, -457240391, NULL, 1, '01a2cf45-34d2-7a41-a4eb-4ee1b79d676c', 0, '', '', false, 1483413748947280, 1483413748959793, 'json', 1, '{"effects":["01a2cf45-34d2-7a41-a4eb-4ee1b79d676c"]}'),
	('01a2cf45-34e0-77d8-82bf-131eba4c732a', 'job:plain', '01a2cf45-34df-71ff-8414-adf9d0e1d990', 2, 2, '', NULL, NULL, 1, -39193767, NULL, 1, '01a2cf45-34df-71ff-8414-adf9d0e1d990', 0, '', '', false, 1483413748959793, 1483413748976262, 'json', 1, '{"effects":["01a2cf45-34df-71ff-8414-adf9d0e1d990"]}'),
	('01a2cf45-34f1-7029-b67f-56824f55197a', 'job:plain', 'key-9c48f1dac8b0083ddca8d6db3cbc04f1', 2, 2, '', NULL, NULL, 1, -524860195, NULL, 1, '01a2cf45-34ea-73cd-a75c-c794bc6895ce', 0, '', '', false, 1483413748976262, 1483413749007722, 'json', 1, '{"effects":["01a2cf45-34ea-73cd-a75c-c794bc6895ce"]}'),
	('01a2cf45-34ff-70e6-8774-37dac91ee5fc', 'job:plain', 'many-91c3245e-f1c2-42e4-9177-fe818247bb14', 2, 2, '', NULL, NULL, 1, -1516016002, NULL, 1, '01a2cf45-34fd-7f16-a244-ee1902755fc2', 0, '', '', false, 1483413748990420, 1483413749028359, 'json', 1, '{"effects":null,"lists":{"01a2cf45-34fd-7f16-a244-ee1902755fc2":2}}'),
	('01a2cf45-358a-7651-8c25-50ae1428f66e', 'job:plain', '01a2cf45-3589-7402-9e25-55855090e9e2', 1, 2, '01a2cf45-3589-7402-9e25-55855090e9e2', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413749130294, 1483413749130294, 'json', 0, NULL),
	('01a2cf45-3594-71c5-a21c-10d07aefd53d', 'job:limited', '01a2cf45-3593-740b-b5cf-9d58ca51488f', 1, 2, '01a2cf45-3593-740b-b5cf-9d58ca51488f', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413749139820, 1483413749139820, 'json', 0, NULL),
	('01a2cf45-359b-7519-abc8-0f9470259355', 'job:plain', 'key-388e854ed84a1ee670078649d133ec36', 1, 2, '01a2cf45-359a-7072-ada7-90cea58dbcca', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413749146725, 1483413749146725, 'json', 0, NULL),
	('01a2cf45-35a1-74ff-8fd7-01609d90e3c3', 'job:plain', 'key-3dfb6137245aad40dc7c77a234ba7ab5', 1, 2, '01a2cf45-359f-702f-95d7-8d7f14714454', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413749151484, 1483413749151484, 'json', 0, NULL),
	('01a2cf45-37a5-7039-a4b5-99e87d16c3b8', 'job:with_key', 'for-key for the new process', 2, 2, '', NULL, NULL, 1, -174387204, NULL, 1, '01a2cf45-37a4-75c2-8e6f-4a6d078efc31', 0, '', '', false, 1483413749668838, 1483413749821253, 'json', 1, '{"effects":null,"next":{"id":"01a2cf45-37a4-75c2-8e6f-4a6d078efc31","input":{"text":"key for the new process, first"},"due":"2027-01-01T04:22:29.668838Z"}}'),
	('01a2cf45-387c-7070-84ea-dca3bae301c2', 'log', 'effect', 2, 2, '', NULL, NULL, 1, -140768550, NULL, 1, '01a2cf45-387a-721b-a249-9c27e44b9ee1', 0, '', '', false, 1483413749883909, 1483413749892358, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-3874-7294-ac6b-01784e02d04e', 'log', 'turn', 2, 5, '01a2cf45-38bc-7900-bb30-c1e22c6c0671', '01a2cf45-1759-73d2-bd70-e473a4a80597', '01a2cf45-38bc-7977-8ffa-93c23bdefca2', 2, 4952373749948587, NULL, 1, '01a2cf45-3873-7242-ad46-d9f52a5c431b', 0, '', '', true, 1483413749875736, 1483413749958120, 'json', 1, '{"lines":["before"],"last":"01a2cf45-3873-7242-ad46-d9f52a5c431b"}'),
	('01a2cf45-379f-7ccc-a1f2-1425b1875b09', 'job:with_key', 'for-key with an unhandled call', 2, 3, '01a2cf45-396d-7293-850e-7043c856c0b8', NULL, NULL, 1, -803910411, NULL, 1, '01a2cf45-379e-7c75-90b3-051b47062cdc', 0, '', '', false, 1483413749663641, 1483413750125159, 'json', 1, '{"effects":null,"next":{"id":"01a2cf45-379e-7c75-90b3-051b47062cdc","input":{"text":"key with an unhandled call, first"},"due":"2027-01-01T04:22:29.663641Z"}}'),
	('01a2cf45-35b2-74cd-a499-e711ec800810', 'job:plain', 'key-4c90a3c118df30ccb0a5109d76ed65d9', 1, 2, '01a2cf45-35b0-7db2-9492-ce48949341a6', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413749170109, 1483413749170109, 'json', 0, NULL),
	('01a2cf45-35b8-7d91-b981-853b7f71726d', 'job:plain', 'many-f48f5453-50a1-4a55-b7cd-97b7f05adb43', 1, 2, '01a2cf45-35b7-7396-ab5f-0ecd6eb1e61d', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413749176477, 1483413749176477, 'json', 0, NULL),
	('01a2cf45-3722-7c1a-a4bc-b6f4dc5dc2de', 'job:with_key', 'for-key replaced while it runs', 5, 6, '01a2cf45-38b8-7497-9b59-d991dc5c449e', NULL, NULL, 4, -367612756, NULL, 2, '01a2cf45-375d-78c7-b0d4-6a309c83eb6e', 0, '', '', true, 1483413749538649, 1483413749943725, 'json', 1, '{"effects":["01a2cf45-3721-7aaf-ade7-e276f56a445f"],"next":{"id":"01a2cf45-375d-78c7-b0d4-6a309c83eb6e","input":{"text":"key replaced while it runs, second"},"due":"2027-01-01T03:22:29.597558Z"},"dropped_at":"2027-01-01T03:22:29.597558Z"}'),
	('01a2cf45-38b1-7c0a-9dfd-8082f2a1d200', 'log', 'ready', 2, 5, '01a2cf45-38c8-723c-8688-9917f34f3790', NULL, NULL, 1, -1597445663, NULL, 1, '01a2cf45-38b0-7d31-a095-532c20941dac', 0, '', '', false, 1483413749937662, 1483413749974313, 'json', 1, '{"lines":["1"],"last":"01a2cf45-38b0-7d31-a095-532c20941dac"}'),
	('01a2cf45-35ad-7c3c-b10b-12fc400c3aca', 'job:plain', '01a2cf45-35a6-77cf-a48d-b590f957aa7a', 1, 2, '01a2cf45-35a6-77cf-a48d-b590f957aa7a', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413749165614, 1483413749165614, 'json', 0, NULL),
	('01a2cf45-3628-7b1c-b87d-00f08d22c5b7', 'job:with_key', 'for-key finished 🙂', 2, 2, '', NULL, NULL, 1, -614545849, NULL, 1, '01a2cf45-3626-7820-bb93-2ce9c144c1d1', 0, '', '', false, 1483413749287720, 1483413749296513, 'json', 1, '{"effects":["01a2cf45-3626-7820-bb93-2ce9c144c1d1"]}'),
	('01a2cf45-3630-7be4-b434-0744c85ab7b0', 'job:with_key', 'for-key given up', 2, 2, '', NULL, NULL, 1, -1986459775, NULL, 1, '01a2cf45-362f-74e2-952c-83b0278e07b2', 0, '', '', false, 1483413749296513, 1483413749328477, 'json', 1, '{"effects":["01a2cf45-362f-74e2-952c-83b0278e07b2"]}'),
	('01a2cf45-3643-71a1-96aa-c7550612aa02', 'job:with_key', 'for-key postponed', 2, 2, '', NULL, NULL, 1, -944258818, NULL, 1, '01a2cf45-3642-71e7-9f60-4dc164731e53', 0, '', '', false, 1483413749314975, 1483413749348610, 'json', 1, '{"effects":["01a2cf45-3642-71e7-9f60-4dc164731e53"]}'),
	('01a2cf45-36f8-7bef-b1aa-1348f45bff5c', 'job:with_key', 'for-key running', 2, 2, '', NULL, NULL, 1, -1192890029, NULL, 1, '01a2cf45-36f6-7262-9a86-4f1788d0ebec', 0, '', '', false, 1483413749496612, 1483413749504766, 'json', 1, '{"effects":["01a2cf45-36f6-7262-9a86-4f1788d0ebec"]}'),
	('01a2cf45-376b-7bff-9b4f-60e5a40a4fe6', 'job:with_key', 'for-key moved', 3, 3, '', NULL, NULL, 1, -775443775, NULL, 2, '01a2cf45-3777-7543-bc31-b9781800d893', 0, '', '', true, 1483413749611619, 1483413749668838, 'json', 1, '{"effects":null,"next":{"id":"01a2cf45-3777-7543-bc31-b9781800d893","input":{"text":"key moved, second"},"due":"2027-01-01T04:22:29.623848Z"}}'),
	('01a2cf45-35bf-728f-bb53-35f9704fda04', 'log', 'emitter', 5, 5, '', NULL, NULL, 4, -395643385, NULL, 1, '01a2cf45-35be-7460-a57d-5f2caefcd83c', 0, '', '', true, 1483413749183051, 1483413749712884, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-3766-7d63-aa62-d7fd77d849f1', 'job:with_key', 'for-key waiting', 2, 2, '', NULL, NULL, 1, -808612127, NULL, 1, '01a2cf45-3762-7a48-ab22-8cf16983edc8', 0, '', '', false, 1483413749603281, 1483413749635798, 'json', 1, '{"effects":["01a2cf45-3762-7a48-ab22-8cf16983edc8"]}'),
	('01a2cf45-3784-7977-9efa-6925cc255adb', 'job:with_key', 'for-key in the future', 2, 2, '', NULL, NULL, 1, -1238796293, NULL, 1, '01a2cf45-3783-7419-9055-c633ff7c9266', 0, '', '', false, 1483413749635798, 1483413749724881, 'json', 1, '{"effects":null,"next":{"id":"01a2cf45-3783-7419-9055-c633ff7c9266","input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}'),
	('01a2cf45-3891-7cb6-8f12-e504f2e85413', 'log', 'pending effect', 2, 2, '', NULL, NULL, 1, -629030122, NULL, 1, '01a2cf45-3890-7cb4-a7eb-0baa9a3bf50d', 0, '', '', false, 1483413749905713, 1483413749912310, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-378c-7359-bb98-6515dc5b83bf', 'job:with_key', 'for-key cancelled', 3, 3, '', NULL, NULL, 1, -1987768324, NULL, 2, '01a2cf45-37ab-7511-9f81-f61ffcdf4bb9', 0, '', '', true, 1483413749644057, 1483413749768574, 'json', 1, '{"effects":null}'),
	('01a2cf45-38a1-7ad5-bce3-82d12fb75f8d', 'log', 'traced effect', 2, 2, '', NULL, NULL, 1, -1292001059, NULL, 1, '01a2cf45-38a1-701d-9968-7cfb85da0104', 0, '', '', false, 1483413749921565, 1483413749925472, 'json', 1, '{"lines":null,"last":""}'),
	('01a2cf45-3796-7b75-a414-24f713cb3cb9', 'job:with_key', 'for-key with an unhandled cancel', 2, 3, '01a2cf45-3970-7460-bb15-40d666f958b9', NULL, NULL, 1, -1658278081, NULL, 1, '01a2cf45-3791-7039-84d7-060a9122d729', 0, '', '', false, 1483413749653004, 1483413750128264, 'json', 1, '{"effects":null,"next":{"id":"01a2cf45-3791-7039-84d7-060a9122d729","input":{"text":"key with an unhandled cancel"},"due":"2027-01-01T04:22:29.653004Z"}}'),
	('01a2cf45-38eb-7aba-955b-dc0c1112b157', 'log', 'traced message', 1, 2, '01a2cf45-38ea-7a4a-9386-5981b44c4233', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413749995059, 1483413749995059, 'json', 0, NULL),
	('01a2cf45-38f2-72d1-9c63-67a450a4de96', 'job:plain', '01a2cf45-38ee-7de3-bb88-85327607ce64', 1, 2, '01a2cf45-38ee-7de3-bb88-85327607ce64', '01a2cf45-1759-73d2-bd70-e473a4a80597', 'token-0', 1, 4952373750020036, NULL, 0, '', 0, '', '', true, 1483413750001605, 1483413750020036, 'json', 0, NULL),
	('01a2cf45-390c-74ce-9ad1-b6d7a93160e1', 'job:plain', '01a2cf45-390b-7768-9c36-4befd468d91d', 1, 2, '01a2cf45-390b-7768-9c36-4befd468d91d', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413750027965, 1483413750027965, 'json', 0, NULL),
	('01a2cf45-3910-775d-a337-450d48027a5e', 'job:plain', 'key-69afabc72c9eab5084ed120906689214', 1, 2, '01a2cf45-390f-78f3-8a16-73b1965189cf', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413750032022, 1483413750032022, 'json', 0, NULL),
	('01a2cf45-3915-7a0a-9acb-a56cc7489ae6', 'job:plain', 'many-27de92b7-ba58-419a-9b45-36a7447cce97', 1, 2, '01a2cf45-3914-74b5-8451-307be4e1bbc9', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413750036801, 1483413750036801, 'json', 0, NULL),
	('01a2cf45-392c-7947-ae67-6b0f6f0657af', 'job:plain', '01a2cf45-3920-7782-84ce-4b2312cafec7', 1, 2, '01a2cf45-3920-7782-84ce-4b2312cafec7', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413750059843, 1483413750059843, 'json', 0, NULL),
	('01a2cf45-394b-7551-af81-2237911d1e89', 'job:plain', 'key-e6f99580b64310855655b24cc19a8986', 1, 2, '01a2cf45-3941-78fe-8ccd-563417d2953b', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413750090202, 1483413750090202, 'json', 0, NULL),
	('01a2cf45-395b-7acf-8f2e-2c086fbb1f6e', 'job:plain', 'many-4fab24ee-377b-45a5-9f16-cd0e1ef95597', 1, 2, '01a2cf45-3955-741a-b8e2-87281c75be38', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413750107290, 1483413750107290, 'json', 0, NULL),
	('01a2cf45-397b-7264-9a2c-9f4e6734ae1e', 'job:with_key', 'for-key in a transaction', 1, 2, '01a2cf45-3975-786c-80f5-87c8cece94e2', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483413750137866, 1483413750137866, 'json', 0, NULL);
INSERT INTO public.lockstep_journal (instance_id, revision, expires_at, entry) VALUES
	('01a2cf45-1dfd-7ce2-bff3-5931b0264851', 1, 4952373743108271, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
	('01a2cf45-1dfd-7ce2-bff3-5931b0264851', 2, 4952373743124061, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
	('01a2cf45-1ea8-7bc3-965f-b7c0ebb3ee55', 1, 4952373743278299, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2cf45-1ea7-8abd-b6e2-49d613a80a5c"}]}'),
	('01a2cf45-1ea8-7bc3-965f-b7c0ebb3ee55', 2, 4952373743293857, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO public.lockstep_messages (id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, finished_at, status, result, rejection, error_kind, error_text, meta, caller, priority, history, history_before) VALUES
	('01a2cf45-1f38-7486-9d1a-ebe2571e37bf', '01a2cf45-1f43-7b33-a91e-7bcbde410727', 1, 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483413743426056, 1483413743432389, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2414-7491-8364-f1e7765182ff', '01a2cf45-2414-7f31-a98a-b48da9ad00fd', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483413744660849, 1483413744660849, 1483413744662322, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-25d4-7eed-bf38-d7a2c09f7d88', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 4, 'add', '{"id":"01a2cf45-2561-718a-bed5-c6d4cb91cbc4","text":"retried by an operator","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745112808, 1483413745112808, 1483413745180265, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-257e-7558-a1dc-6584d6250d2f', '01a2cf45-2580-7461-b12a-1834cdd7b8aa', 1, 'run', '{"text":"keyed, given up","fault":"give up"}', 'client', 'keyed, given up', 'a7d8505c46b9607737a0739206ca21b573121300a3e7b4d3a346c8646c555075', 1, 2, 1483413745023126, 1483413745023126, 1483413745210833, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-242a-7a2c-b76c-e6121ad87e21', '01a2cf45-242b-7bc7-986f-4a35dc2a490f', 1, 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1483413744683636, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-241b-7764-b688-fb4ad4fe8591', '01a2cf45-2414-7f31-a98a-b48da9ad00fd', 2, 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1483413744667548, 1483417344667548, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2428-710d-ac22-a27ef959cc56', '01a2cf45-2414-7f31-a98a-b48da9ad00fd', 3, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483413744680930, 1483413744680930, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-242f-71b5-9cca-4e372c74c655', '01a2cf45-242b-7bc7-986f-4a35dc2a490f', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483413744688729, 1483413744688729, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-243b-7b21-b879-b71a85628ba5', '01a2cf45-2438-7c71-b102-0b0a2579cc03', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483413744701682, 1483413744701682, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2438-7093-a983-89ae49b7241c', '01a2cf45-2438-7c71-b102-0b0a2579cc03', 1, 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483413744696647, 1483417796386858, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2535-75a7-9d40-d78e992b37d0', '01a2cf45-2527-7300-bafa-f28b430edd4c', 3, 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1483413744952654, 1483413744952654, 1483413744957001, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-253f-7524-84c0-644f6f093d5c', '01a2cf45-2527-7300-bafa-f28b430edd4c', 4, 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413744959334, 1483413744959334, 1483413744962837, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2cf45-2561-718a-bed5-c6d4cb91cbc4', '01a2cf45-2561-7e20-91ae-32b139956fac', 1, 'run', '{"text":"retried by an operator","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483413744993747, 1483413744993747, 1483413745057907, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2598-7abc-a07e-bc1ab3b794f7', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 3, 'add', '{"id":"01a2cf45-2551-76a2-9ff1-003f7b5681f5","text":"exhausted","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745057907, 1483413745057907, 1483413745075254, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2567-77a5-9209-46056eb035e2', '01a2cf45-256a-7a42-8c50-15e327d07cb9', 1, 'run', '{"text":"postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483413745000038, 1483413745000038, 1483413745101110, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-35a6-77cf-a48d-b590f957aa7a', '01a2cf45-35ad-7c3c-b10b-12fc400c3aca', 1, 'run', '{"text":"in the future"}', 'client', NULL, NULL, 0, 2, 1483413749165614, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3777-7543-bc31-b9781800d893', '01a2cf45-376b-7bff-9b4f-60e5a40a4fe6', 2, 'replace', '{"next":{"input":{"text":"key moved, second"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413749623848, 1483413749623848, 1483413749668838, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-37ab-7511-9f81-f61ffcdf4bb9', '01a2cf45-378c-7359-bb98-6515dc5b83bf', 2, 'replace', '{}', 'client', NULL, NULL, 1, 2, 1483413749675827, 1483413749675827, 1483413749768574, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-382c-7801-8fb0-c47e11171cab', '01a2cf45-3722-7c1a-a4bc-b6f4dc5dc2de', 4, 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1483413749800912, 1483413749800912, 1483413749840550, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3873-7242-ad46-d9f52a5c431b', '01a2cf45-3874-7294-ac6b-01784e02d04e', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483413749875736, 1483413749875736, 1483413749878594, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-387a-721b-a249-9c27e44b9ee1', '01a2cf45-387c-7070-84ea-dca3bae301c2', 1, 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483413749883909, 1483413749883909, 1483413749892358, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-38b8-7497-9b59-d991dc5c449e', '01a2cf45-3722-7c1a-a4bc-b6f4dc5dc2de', 5, 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 0, 2, 1483413749943725, 1483413749943725, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3890-7cb4-a7eb-0baa9a3bf50d', '01a2cf45-3891-7cb6-8f12-e504f2e85413', 1, 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1483413749905713, 1483413749905713, 1483413749912310, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-38a1-701d-9968-7cfb85da0104', '01a2cf45-38a1-7ad5-bce3-82d12fb75f8d', 1, 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1483413749921565, 1483413749921565, 1483413749925472, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2cf45-35b0-7db2-9492-ce48949341a6', '01a2cf45-35b2-74cd-a499-e711ec800810', 1, 'run', '{"text":"keyed, in the future"}', 'client', 'keyed, in the future', '1668037bc653e43a3b5be3bff27104452a56b400ce08737ee433ddfaf6ce5abb', 0, 2, 1483413749170109, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-35b7-7396-ab5f-0ecd6eb1e61d', '01a2cf45-35b8-7d91-b981-853b7f71726d', 1, 'run_many', '[{"text":"future list 1"},{"text":"future list 2"}]', 'client', NULL, NULL, 0, 2, 1483413749176477, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-188f-7f3a-8d61-784fda0da251', '01a2cf45-17d0-789d-be4f-97a0b2bd2bf0', 2, 'work_done', '{"effect_id":"01a2cf45-17d8-74a8-8ef0-f6227726f2fd","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2cf45-17d8-74a8-8ef0-f6227726f2fd"}', 'effect', NULL, NULL, 0, 2, 1483413741714000, 1483413741714000, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1890-7111-9799-50bf458d4afd', '01a2cf45-1825-79a0-a253-92bdfe3bf424', 2, 'work_failed', '{"effect_id":"01a2cf45-1850-74cd-b733-e476afafb8a7","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1483413741714000, 1483413741714000, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e8f-798e-ab57-087e3217d080', '01a2cf45-1e7f-7d88-8959-4f775ad69b0c', 3, 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1483413743249890, 1483413743249890, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e93-77f9-9098-e9e4021ddf7b', '01a2cf45-1e7f-7d88-8959-4f775ad69b0c', 4, 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1483413743251868, 1483413743251868, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-24d1-7a1f-8acb-22bc0725f213', '01a2cf45-24bf-7f32-b495-efaf96cd7b50', 2, 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1483413744851280, 1483413744851280, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3546-731d-92a2-65596733724c', '01a2cf45-3547-712d-9d8b-2071c11c0cc5', 1, 'run', '{"text":"cancelled"}', 'client', NULL, NULL, 0, 2, 1483413749062901, 1483417349062901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1f47-7cb9-b656-0cc8713ac492', '01a2cf45-1f43-7b33-a91e-7bcbde410727', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483413743432389, 1483413743432389, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-24d9-757b-9d00-bf68c1476cad', '01a2cf45-24bf-7f32-b495-efaf96cd7b50', 3, 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1483413744860477, 1483413744860477, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-24e4-7e9c-b01c-f1000ac6bcee', '01a2cf45-24bf-7f32-b495-efaf96cd7b50', 4, 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1483413744869938, 1483413744869938, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-24e7-79ea-9958-e1b255ff29f9', '01a2cf45-24bf-7f32-b495-efaf96cd7b50', 5, 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1483413744872875, 1483413744872875, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3589-7402-9e25-55855090e9e2', '01a2cf45-358a-7651-8c25-50ae1428f66e', 1, 'run', '{"text":"delayed"}', 'client', NULL, NULL, 0, 2, 1483413749130294, 1483417349130294, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3593-740b-b5cf-9d58ca51488f', '01a2cf45-3594-71c5-a21c-10d07aefd53d', 1, 'run', '{"text":"delay: in a queue"}', 'client', NULL, NULL, 0, 2, 1483413749139820, 1483417349139820, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-359a-7072-ada7-90cea58dbcca', '01a2cf45-359b-7519-abc8-0f9470259355', 1, 'run', '{"text":"keyed, delayed"}', 'client', 'keyed, delayed', '10a74dab8939551fe004dc6cf553526c2212ab1300f2886c6d3f575553bd3ea4', 0, 2, 1483413749146725, 1483417349146725, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-359f-702f-95d7-8d7f14714454', '01a2cf45-35a1-74ff-8fd7-01609d90e3c3', 1, 'run_many', '[{"text":"keyed delayed list 1"},{"text":"keyed delayed list 2"}]', 'client', 'keyed delayed list 1', '94c2a9599b4973fa0cad642e022b23475bdfa71d5b5a6494a0a6fce8fafb9247', 0, 2, 1483413749151484, 1483417349151484, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-38bc-7900-bb30-c1e22c6c0671', '01a2cf45-3874-7294-ac6b-01784e02d04e', 2, 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1483413749948587, 1483413749948587, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-38c1-79b0-a82f-ea0a36ecff20', '01a2cf45-3874-7294-ac6b-01784e02d04e', 3, 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1483413749953608, 1483413749953608, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-38c5-77ee-8b36-e0a59162b69e', '01a2cf45-3874-7294-ac6b-01784e02d04e', 4, 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1483413749958120, 1483413749958120, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-38c8-723c-8688-9917f34f3790', '01a2cf45-38b1-7c0a-9dfd-8082f2a1d200', 2, 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1483413749962815, 1483413749962815, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-38d1-7170-bd9f-2912f036c0d6', '01a2cf45-38b1-7c0a-9dfd-8082f2a1d200', 3, 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1483413749969719, 1483413749969719, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-38d4-7497-a4b5-6501cad895fe', '01a2cf45-38b1-7c0a-9dfd-8082f2a1d200', 4, 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1483413749974313, 1483413749974313, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-38dc-7243-a2c5-2582ad0f8fb3', '01a2cf45-38e4-7ae0-83ea-227937a8943e', 1, 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1483413749988045, 1483413749988045, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-38ea-7a4a-9386-5981b44c4233', '01a2cf45-38eb-7aba-955b-dc0c1112b157', 1, 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1483413749995059, 1483413749995059, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2cf45-38ee-7de3-bb88-85327607ce64', '01a2cf45-38f2-72d1-9c63-67a450a4de96', 1, 'run', '{"text":"starting"}', 'client', NULL, NULL, 0, 2, 1483413750001605, 1483413750001605, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-390b-7768-9c36-4befd468d91d', '01a2cf45-390c-74ce-9ad1-b6d7a93160e1', 1, 'run', '{"text":"unstarted"}', 'client', NULL, NULL, 0, 2, 1483413750027965, 1483413750027965, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-390f-78f3-8a16-73b1965189cf', '01a2cf45-3910-775d-a337-450d48027a5e', 1, 'run', '{"text":"keyed, unstarted"}', 'client', 'keyed, unstarted', 'f9b4e623d3abe4654437045ca3c9dfad9e9a25cf0f6a51e74fe6cbd3e56a7fe9', 0, 2, 1483413750032022, 1483413750032022, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3914-74b5-8451-307be4e1bbc9', '01a2cf45-3915-7a0a-9acb-a56cc7489ae6', 1, 'run_many', '[{"text":"unstarted list 1"},{"text":"unstarted list 2"}]', 'client', NULL, NULL, 0, 2, 1483413750036801, 1483413750036801, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3920-7782-84ce-4b2312cafec7', '01a2cf45-392c-7947-ae67-6b0f6f0657af', 1, 'run', '{"text":"in a transaction"}', 'client', NULL, NULL, 0, 2, 1483413750059843, 1483413750059843, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3941-78fe-8ccd-563417d2953b', '01a2cf45-394b-7551-af81-2237911d1e89', 1, 'run', '{"text":"keyed, in a transaction"}', 'client', 'keyed, in a transaction', '844d081812e553ecb4880127cea56b174af34d9a8991eeb505669db6e84d1de0', 0, 2, 1483413750090202, 1483413750090202, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3955-741a-b8e2-87281c75be38', '01a2cf45-395b-7acf-8f2e-2c086fbb1f6e', 1, 'run_many', '[{"text":"list in a transaction 1"},{"text":"list in a transaction 2"}]', 'client', NULL, NULL, 0, 2, 1483413750107290, 1483413750107290, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-396d-7293-850e-7043c856c0b8', '01a2cf45-379f-7ccc-a1f2-1425b1875b09', 2, 'replace', '{"next":{"input":{"text":"key with an unhandled call, second"}}}', 'client', NULL, NULL, 0, 2, 1483413750125159, 1483413750125159, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3970-7460-bb15-40d666f958b9', '01a2cf45-3796-7b75-a414-24f713cb3cb9', 2, 'replace', '{}', 'client', NULL, NULL, 0, 2, 1483413750128264, 1483413750128264, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3975-786c-80f5-87c8cece94e2', '01a2cf45-397b-7264-9a2c-9f4e6734ae1e', 1, 'replace', '{"next":{"input":{"text":"key in a transaction"}}}', 'client', NULL, NULL, 0, 2, 1483413750137866, 1483413750137866, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2594-7b24-91e6-623efc9fa0ae', '01a2cf45-2595-7441-ab21-801d6fe1dee6', 1, 'run_many', '[{"text":"keyed finished list 1"},{"text":"keyed finished list 2"}]', 'client', 'keyed finished list 1', '6b4f97ba1f2f170a43037931b2a340ce50a79c3d8c98d51a5e32e0d024889565', 1, 2, 1483413745045061, 1483413745045061, 1483413745255574, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-266a-7df9-a396-4e7e2105aefb', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 8, 'add', '{"id":"01a2cf45-2594-8001-a783-32fb514fd247","text":"keyed finished list 2","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745259373, 1483413745259373, 1483413745267332, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-17a6-70f3-87d8-29ec9d7e35fe', '01a2cf45-17d0-789d-be4f-97a0b2bd2bf0', 1, 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1483413741516091, 1483413741516091, 1483413741537301, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-17ba-72c2-a128-1354d6673d1b', '01a2cf45-17e3-7258-8840-aa7b550803fa', 1, 'update', '[{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655"}]', 'client', NULL, NULL, 1, 100, 1483413741537301, 1483413741537301, 1483413741601845, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-17fc-7707-92ad-8087361e1045', '01a2cf45-1804-732a-9361-b58790ed6143', 1, 'update', '[{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436"}]', 'client', NULL, NULL, 1, 100, 1483413741571512, 1483413741571512, 1483413741630545, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-17fc-7915-b490-392c7213acaa', '01a2cf45-1825-79a0-a253-92bdfe3bf424', 1, 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1483413741601845, 1483413741601845, 1483413741650272, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-188f-7d5e-ae66-d1615522e801', '01a2cf45-1894-77d0-9c83-8587347c2577', 1, 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483413741714000, 1483413741714000, 1483413741725411, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1d51-75c5-826f-161a020d86a1', '01a2cf45-1894-77d0-9c83-8587347c2577', 2, 'work_failed', '{"effect_id":"01a2cf45-189d-76ae-94b5-791318e59fc6","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1483413742931032, 1483413742931032, 1483413742938208, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1d66-7d42-a0a7-14cf00879f8f', '01a2cf45-1d68-75ff-9e88-754aebbf2d35', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483413742951964, 1483413742957680, 1483413742965558, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1d7c-71d8-b506-d6fdce66a580', '01a2cf45-1d68-75ff-9e88-754aebbf2d35', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483413742972087, 1483413742975454, 1483413742991161, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1d92-705c-9387-212d2609e642', '01a2cf45-1d68-75ff-9e88-754aebbf2d35', 3, 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1483413742993991, 1483413742993991, 1483413742996701, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1d96-780b-9102-0bbc79b2ccf3', '01a2cf45-1d98-7403-924a-9876150eb935', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483413742999133, 1483413742999133, 1483413743002737, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1d9a-7117-bc3e-1229cda223f3', '01a2cf45-1d98-7403-924a-9876150eb935', 2, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483413743002737, 1483413743002737, 1483413743006426, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1db3-702a-a8c3-1a926ea2052f', '01a2cf45-1d98-7403-924a-9876150eb935', 4, 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1483413743032257, 1483413743032257, 1483413743035127, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1dbe-7516-9b7a-05f303f84292', '01a2cf45-1dc0-78fa-b5e3-ca066880d44d', 1, 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1483413743040111, 1483413743040111, 1483413743044695, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1dc7-7557-9058-1c5caae53410', '01a2cf45-1dc8-70c5-9a69-86555a902642', 1, 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413743047932, 1483413743047932, 1483413743052457, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1dfc-77f5-8319-7df95e0a7c87', '01a2cf45-1dfd-7ce2-bff3-5931b0264851', 1, 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1483413743101010, 1483413743101010, 1483413743108271, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e0f-77f4-840c-f7d15353f3de', '01a2cf45-1dfd-7ce2-bff3-5931b0264851', 2, 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1483413743119643, 1483413743119643, 1483413743124061, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e18-756e-a609-bcb8eba26a90', '01a2cf45-1e1a-7b18-a691-254124c3d673', 1, 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1483413743130484, 1483413743130484, 1483413743133442, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e22-7aa7-b1a2-13b58644b461', '01a2cf45-1e23-744d-bf2e-143af3c17130', 1, 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1483413743139129, 1483413743139129, 1483413743142118, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e28-7a62-9d45-c0a0a2318f0f', '01a2cf45-1e2a-77a9-86c9-0d702ba43ee3', 1, 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1483413743146287, 1483413743146287, 1483413743148716, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e30-741d-a3a3-566cd96aacdf', '01a2cf45-1e31-7af5-8d3e-8a35d8161fec', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1483413743153146, 1483413743153146, 1483413743156631, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e38-76a0-914c-04cf78b36168', '01a2cf45-1e3a-7282-922c-1635b85e649c', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1483413743161977, 1483413743161977, 1483413743163542, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e3f-7055-9cee-f7425330f7e1', '01a2cf45-1e3f-78f3-b27a-61e977af127d', 1, 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1483413743167438, 1483413743167438, 1483413743170750, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e45-71bb-bc68-766c3d9d8ace', '01a2cf45-1e46-7675-8506-9dabd3e22948', 1, 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1483413743174163, 1483413743174163, 1483413743178956, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e56-7b81-b5a9-26fdd7995508', '01a2cf45-1e58-7d28-b40b-e79aa898722c', 1, 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1483413743191564, 1483413743191564, 1483413743198085, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e61-7605-aecd-8eade4f1f7e5', '01a2cf45-1e62-7501-82ac-0da59ca8b9f2', 1, 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1483413743201836, 1483413743201836, 1483413743204399, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e67-7112-b47d-8aa7a8cbeb68', '01a2cf45-1e68-7bc8-850a-71c7f28e1996', 1, 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1483413743208597, 1483413743208597, 1483413743211151, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e6d-7d5b-beea-28588ee6612b', '01a2cf45-1e68-7bc8-850a-71c7f28e1996', 2, 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1483413743213860, 1483413743213860, 1483413743217199, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e74-7830-80f9-1a5a20975a61', '01a2cf45-1e68-7bc8-850a-71c7f28e1996', 3, 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1483413743220631, 1483413743220631, 1483413743222363, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e78-7efd-89a2-b69f3fd353d1', '01a2cf45-1e68-7bc8-850a-71c7f28e1996', 4, 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1483413743224982, 1483413743224982, 1483413743226909, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e7d-7a0c-ab73-3f371311366d', '01a2cf45-1e7f-7d88-8959-4f775ad69b0c', 1, 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1483413743231597, 1483413743231597, 1483413743232786, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e84-7bd4-a5d5-2ea34ec252a8', '01a2cf45-1e7f-7d88-8959-4f775ad69b0c', 2, 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483413743236824, 1483413743236824, 1483413743240780, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1ec4-7078-8818-4fa333e5f886', '01a2cf45-1ec4-7a66-ad29-05c5b74a06a9', 1, 'plan', '{}', 'client', NULL, NULL, 1, 2, 1483413743300528, 1483413743300528, 1483413743303338, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1ea0-7a7d-be82-2d0b1e7756b8', '01a2cf45-1ea2-7017-aa44-e49c09bf7265', 1, 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1483413743265735, 1483413743265735, 1483413743268873, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-25ee-74af-9cce-46695cd066ac', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 5, 'add', '{"id":"01a2cf45-2567-77a5-9209-46056eb035e2","text":"postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745146261, 1483413745146261, 1483413745191231, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1ea7-7f00-80bc-86be485f12fb', '01a2cf45-1ea8-7bc3-965f-b7c0ebb3ee55', 1, 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1483413743272597, 1483413743272597, 1483413743278299, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2cf45-1759-73d2-bd70-e473a4a80597","now":1798773743272597,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
	('01a2cf45-1eb8-786c-ab69-7ca098588d22', '01a2cf45-1ea8-7bc3-965f-b7c0ebb3ee55', 2, '$done', '{"effect_id":"01a2cf45-1ea7-8abd-b6e2-49d613a80a5c","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1483413743288512, 1483413743288512, 1483413743293857, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2cf45-1759-73d2-bd70-e473a4a80597","now":1798773743288512,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2cf45-1ea7-7f00-80bc-86be485f12fb'),
	('01a2cf45-1eb9-7e7d-8349-2ed78c5c7726', '01a2cf45-1ebe-7092-aa4f-3fb710623409', 1, 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1483413743293857, 1483413743293857, 1483413743296819, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
	('01a2cf45-248a-7bd5-b4dc-37443834c49c', '01a2cf45-248c-7925-8c62-c9802118ffec', 1, 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483413744780368, 1483413744780368, 1483413744786986, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-24a3-76db-95f8-d3aec21f9b58', '01a2cf45-24a4-73be-bc0b-2019630d6f06', 1, 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483413744804111, 1483413744804111, 1483413744805732, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-24aa-7deb-a9e2-637d2c57f533', '01a2cf45-24a4-73be-bc0b-2019630d6f06', 2, 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483413744810894, 1483413744810894, 1483413744812618, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-24b1-7623-b864-c3035c596d40', '01a2cf45-24a4-73be-bc0b-2019630d6f06', 3, 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483413744817425, 1483413744817425, 1483413744825239, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-24bf-7533-93d1-6467b8308a89', '01a2cf45-24bf-7f32-b495-efaf96cd7b50', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483413744831886, 1483413744831886, 1483413744835735, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-244d-72ec-a145-6a8bfdc046d4', '01a2cf45-244d-7d6f-86e0-468a5a9b6e2c', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483413744717756, 1483413744717756, 1483413744721403, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2463-7ad1-aa15-ffe9bf5f12c4', '01a2cf45-2464-7af5-b4f9-a96a076885aa', 1, 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483413744740598, 1483413744740598, 1483413744743172, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2478-7f0a-88a0-b51bf7569825', '01a2cf45-247a-738d-91a9-884e843cc865', 1, 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483413744761959, 1483413744761959, 1483413744765744, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2506-73d2-a6b4-97413ba89c12', '01a2cf45-24ef-79fd-b0bb-76dff9bdc537', 2, 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413744902375, 1483413744902375, 1483413744906759, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2520-7ec1-adc2-93956acd2c4d', '01a2cf45-24ef-79fd-b0bb-76dff9bdc537', 3, 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413744928973, 1483413744928973, 1483413744931057, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2560-7f0b-9a36-09c20cddab46', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 1, 'add', '{"id":"01a2cf45-2546-7250-9668-2975cd5e354b","text":"finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413744993747, 1483413744993747, 1483413745010538, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2551-76a2-9ff1-003f7b5681f5', '01a2cf45-2552-7665-b992-032bbc6e68a1', 1, 'run', '{"text":"exhausted","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483413744977966, 1483413744977966, 1483413745023126, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2575-77ba-9eb5-efeb486aa533', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 2, 'add', '{"id":"01a2cf45-254a-7653-9819-2444b199e0f1","text":"given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745016737, 1483413745016737, 1483413745041520, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2585-7010-a9fe-2b5cd0017a15', '01a2cf45-2588-73ef-b87f-73471be70c4e', 1, 'run', '{"text":"keyed, postponed","fault":"postpone"}', 'client', 'keyed, postponed', '1cbeeba5211abce9fbd55a73a307d88642ac7d0fdaf13a78654a8463c0ac9d3a', 1, 2, 1483413745029839, 1483413745029839, 1483413745221922, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-258d-7d34-9694-ab15a9003638', '01a2cf45-2591-7b0b-aedb-d441781bdb23', 1, 'run_many', '[{"text":"list, finished"},{"text":"list, rejected","fault":"reject"},{"text":"list, given up","fault":"give up"},{"text":"list, postponed","fault":"postpone"}]', 'client', NULL, NULL, 1, 2, 1483413745041520, 1483413745041520, 1483413745229117, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2642-738d-91f0-4e5046e44af8', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 6, 'add', '{"id":"01a2cf45-257e-7558-a1dc-6584d6250d2f","text":"keyed, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745221922, 1483413745221922, 1483413745238476, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2642-7562-ba28-b9c7f238d86d', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 7, 'add', '{"id":"01a2cf45-2570-7ef0-8cee-4e187aa72263","text":"keyed, finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745221922, 1483413745221922, 1483413745246241, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-25a1-74b2-9ff0-71d00dc19ad9', '01a2cf45-25a2-73e3-86c4-379e3d7c8754', 1, 'run_many', '[{"text":"keyed list, finished"},{"text":"keyed list, given up","fault":"give up"},{"text":"keyed list, postponed","fault":"postpone"}]', 'client', 'keyed list, finished', '603e6b0cd01b5a66043d74d308243e08c4dbd0e822bb325f9446b38a7853aa5b', 1, 2, 1483413745057907, 1483413745057907, 1483413745280181, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2a93-75a2-a84a-93a0f47fa9c7', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 20, 'add', '{"id":"01a2cf45-2a76-7724-a7de-444434c321c9","text":"rate: used it","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413746325313, 1483413746325313, 1483413746333658, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2570-7ef0-8cee-4e187aa72263', '01a2cf45-2573-7146-8372-7f181d27c651', 1, 'run', '{"text":"keyed, finished 🙂"}', 'client', 'keyed, finished 🙂', '1413f76d058c1e9b20d4cf3a0f2123c1dd2a3a53d069cf374a8697473b996236', 1, 2, 1483413745010538, 1483413745010538, 1483413745129861, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2578-718b-ae6a-1fe479489a1f', '01a2cf45-2578-7e22-a72b-231a9422ad0a', 1, 'run', '{"text":"keyed, rejected","fault":"reject"}', 'client', 'keyed, rejected', 'b5e6d3b5223b11ef6d94945bcc5596fdc1ce45d626ae4d6882234950d11fe218', 1, 2, 1483413745016737, 1483413745016737, 1483413745163134, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2f49-7d40-b0db-3b37100f8df9', '01a2cf45-2f4a-7d62-952b-7440bbe432fa', 1, 'run', '{"text":"serial, running","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483413747530763, 1483413747530763, 1483413747533227, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2a32-7c82-b9de-a017d469e2e8', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 19, 'add', '{"id":"01a2cf45-2551-76a2-9ff1-003f7b5681f5","text":"exhausted","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483413746226821, 1483413746226821, 1483413746229456, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2a76-7724-a7de-444434c321c9', '01a2cf45-2a78-7693-b65e-85413a9918e9', 1, 'run', '{"text":"rate: used it"}', 'client', NULL, NULL, 1, 2, 1483413746294852, 1483413746294852, 1483413746307179, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2a81-7aa5-8019-74098fc08037', '01a2cf45-2a83-7e50-825f-b1090385fc13', 1, 'run', '{"text":"backoff: failed once","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483413746307179, 1483413746307179, 1483413746325313, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1da7-738e-b4f5-311b3532c0b8', '01a2cf45-1d98-7403-924a-9876150eb935', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483413743018101, 1483413743018101, 1483413743027540, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1e4f-757b-86aa-99bbeafe0fb5', '01a2cf45-1e51-7e22-af04-fc724654396b', 1, 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1483413743184398, 1483413743184398, 1483413743188212, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1ed0-76df-8e7a-1b8d0ef52d69', '01a2cf45-1ebe-7092-aa4f-3fb710623409', 2, 'sent', '{"effect_id":"01a2cf45-1ec0-7ce2-9c50-c67dddf23205","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483413743312454, 1483413743312454, 1483413743320743, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1ed0-7758-8fb1-e40eae7e2398', '01a2cf45-1ebe-7092-aa4f-3fb710623409', 3, 'sent', '{"effect_id":"01a2cf45-1ec0-7cd0-9fc3-d05e626dd5de","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483413743312454, 1483413743312454, 1483413743333804, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-1f2a-7343-9be7-594b5d94f70f', '01a2cf45-1f2e-79c0-88ae-54499c2867de', 1, 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483413743404754, 1483413743404754, 1483413743409097, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-24ee-76d6-ab85-6d30e6a1a3fc', '01a2cf45-24ef-79fd-b0bb-76dff9bdc537', 1, 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413744879447, 1483413744879447, 1483413744883005, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2525-779a-ac20-e102b55c0977', '01a2cf45-2527-7300-bafa-f28b430edd4c', 1, 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413744934413, 1483413744934413, 1483413744937116, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-252d-7076-9f46-c14690e93042', '01a2cf45-2527-7300-bafa-f28b430edd4c', 2, 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413744941024, 1483413744941024, 1483413744947142, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-266b-70a1-b713-226ff63069fc', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 9, 'add', '{"id":"01a2cf45-2594-8000-a783-32fb514fd247","text":"keyed finished list 1","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745267332, 1483413745267332, 1483413745297392, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-38b0-7d31-a095-532c20941dac', '01a2cf45-38b1-7c0a-9dfd-8082f2a1d200', 1, 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1483413749937662, 1483413749937662, 1483413749940802, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2698-7af3-a03c-cfd2f7e39621', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 10, 'add', '{"id":"01a2cf45-2578-718b-ae6a-1fe479489a1f","text":"keyed, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745310226, 1483413745310226, 1483413745318172, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-26b3-723c-aca8-56081171a2f0', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 11, 'add', '{"id":"01a2cf45-2585-7010-a9fe-2b5cd0017a15","text":"keyed, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745331134, 1483413745331134, 1483413745336813, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-26c4-76ea-91c2-f36f4ba831b5', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 12, 'add', '{"id":"01a2cf45-258d-8000-a02f-2d7d62a4a213","text":"list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745351358, 1483413745351358, 1483413745353819, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2729-70c0-9dcb-3037f4237ac5', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 17, 'add', '{"id":"01a2cf45-25a1-8002-9e62-22a6607eb59e","text":"keyed list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745449085, 1483413745449085, 1483413745457184, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2729-71a7-9b97-2d0c95b44083', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 18, 'add', '{"id":"01a2cf45-25a1-8001-9e62-22a6607eb59e","text":"keyed list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745449085, 1483413745449085, 1483413745462110, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2546-7250-9668-2975cd5e354b', '01a2cf45-2546-7caa-aa7f-c025ceca012c', 1, 'run', '{"text":"finished"}', 'client', NULL, NULL, 1, 2, 1483413744966715, 1483413744966715, 1483413744970963, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-254a-7653-9819-2444b199e0f1', '01a2cf45-254b-7607-9aa2-c816d4b008a1', 1, 'run', '{"text":"given up","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483413744970963, 1483413744970963, 1483413744993747, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-26dc-7adb-bd36-ad1d153aac04', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 13, 'add', '{"id":"01a2cf45-258d-8001-a02f-2d7d62a4a213","text":"list, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745372700, 1483413745372700, 1483413745378664, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-26f1-724e-b973-ec14d89860b6', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 14, 'add', '{"id":"01a2cf45-258d-8002-a02f-2d7d62a4a213","text":"list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745395727, 1483413745395727, 1483413745402733, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-270d-7d52-9795-5a0abb83b0c2', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 15, 'add', '{"id":"01a2cf45-25a1-8000-9e62-22a6607eb59e","text":"keyed list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745421906, 1483413745421906, 1483413745426330, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-270d-7e24-b252-6e4235f56aed', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 16, 'add', '{"id":"01a2cf45-258d-8003-a02f-2d7d62a4a213","text":"list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413745421906, 1483413745421906, 1483413745433381, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2f36-781a-9646-0561c0cabff4', '01a2cf45-2f37-7eb2-8178-499ec6b076cd', 1, 'run', '{"text":"rate: waiting"}', 'client', NULL, NULL, 1, 2, 1483413747510873, 1483413747510873, 1483413747515202, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2f5b-77cc-8bd5-1c6ca8464c65', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 23, 'add', '{"id":"01a2cf45-2f49-7d40-b0db-3b37100f8df9","text":"serial, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413747547712, 1483413747547712, 1483413747551206, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2f64-791d-8628-cf0f119bab7c', '01a2cf45-2f66-7958-aa59-ffd1936bdbd2', 1, 'run', '{"text":"serial, low"}', 'client', NULL, NULL, 1, 2, 1483413747558449, 1483413747558449, 1483413747562911, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL),
	('01a2cf45-2f73-758e-ba2a-428ce29b9db7', '01a2cf45-2f74-75b6-a380-ece69cf341ae', 1, 'run', '{"text":"serial, high"}', 'client', NULL, NULL, 1, 2, 1483413747572235, 1483413747572235, 1483413747577851, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
	('01a2cf45-2f6a-7115-adb9-cc2ec0f4f0f4', '01a2cf45-2f6b-7bfd-8588-6d0e6d90b4a9', 1, 'run', '{"text":"serial, normal"}', 'client', NULL, NULL, 1, 2, 1483413747562911, 1483413747562911, 1483413747594537, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2a8c-7cd5-832c-f1381c698961', '01a2cf45-2a8d-7a5a-ae33-0e53f6337ae5', 1, 'run', '{"text":"stop: postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483413746317284, 1483413746317284, 1483413746344888, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2aa4-7c75-8f46-27a70ea71bf2', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 21, 'add', '{"id":"01a2cf45-2a81-7aa5-8019-74098fc08037","text":"backoff: failed once","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413746344888, 1483413746344888, 1483413746351211, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2abd-7910-aef4-5b80a664cc56', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 22, 'add', '{"id":"01a2cf45-2a8c-7cd5-832c-f1381c698961","text":"stop: postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413746371969, 1483413746371969, 1483413746376241, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2fab-7105-9d3f-384f658cd2cb', '01a2cf45-2fab-7e1e-8cdf-d15e5284f1c2', 1, 'run', '{"text":"running its last attempt","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483413747627800, 1483413747627800, 1483413747629969, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-2fc1-745c-9012-6b8548f27fd0', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 24, 'add', '{"id":"01a2cf45-2fab-7105-9d3f-384f658cd2cb","text":"running its last attempt","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413747649340, 1483413747649340, 1483413747651054, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-348e-71cc-84a9-c35f3cdd434e', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 25, 'add', '{"id":"01a2cf45-2fab-7105-9d3f-384f658cd2cb","text":"running its last attempt","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483413748878120, 1483413748878120, 1483413748883153, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-349d-7668-830c-8f4323c72fd3', '01a2cf45-349e-7244-83d5-56fd06be13eb', 1, 'run', '{"text":"keyed, running","fault":"hang"}', 'client', 'keyed, running', '8c47f3220e522359e9f7e7654346dfc1e843b7067db1ffe16f8f8a528a203cce', 1, 2, 1483413748893959, 1483413748893959, 1483413748909140, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-34c1-7678-9ecc-85da0b3fa42f', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 26, 'add', '{"id":"01a2cf45-349d-7668-830c-8f4323c72fd3","text":"keyed, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413748929449, 1483413748929449, 1483413748940786, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-34d2-7a41-a4eb-4ee1b79d676c', '01a2cf45-34d8-7e0d-9ed4-9cdb73d6911b', 1, 'run', '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', NULL, NULL, 1, 2, 1483413748947280, 1483413748947280, 1483413748959793, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-34df-71ff-8414-adf9d0e1d990', '01a2cf45-34e0-77d8-82bf-131eba4c732a', 1, 'run', '{"text":"traced"}', 'client', NULL, NULL, 1, 2, 1483413748959793, 1483413748959793, 1483413748976262, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2cf45-34ea-73cd-a75c-c794bc6895ce', '01a2cf45-34f1-7029-b67f-56824f55197a', 1, 'run', '{"text":"keyed, waiting"}', 'client', 'keyed, waiting', '3d7ea6e9d4daff821aa927621b89f89378bc91bf0c6e37774aa00a92acdc64b1', 1, 2, 1483413748976262, 1483413748976262, 1483413749007722, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-34fd-7f16-a244-ee1902755fc2', '01a2cf45-34ff-70e6-8774-37dac91ee5fc', 1, 'run_many', '[{"text":"waiting twin"},{"text":"waiting twin"}]', 'client', NULL, NULL, 1, 2, 1483413748990420, 1483413748990420, 1483413749028359, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-35be-7460-a57d-5f2caefcd83c', '01a2cf45-35bf-728f-bb53-35f9704fda04', 1, 'emit_job', '{"Text":"emitted","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483413749183051, 1483413749183051, 1483413749191582, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-35cd-7b8f-b089-6361433fe4f3', '01a2cf45-35bf-728f-bb53-35f9704fda04', 2, 'emit_job', '{"Text":"emitted with a delay","Keyed":false,"Delay":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413749197760, 1483413749197760, 1483413749203788, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-35d7-7de7-a37f-e33420780e4a', '01a2cf45-35bf-728f-bb53-35f9704fda04', 3, 'emit_job', '{"Text":"keyed, emitted","Keyed":true,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483413749207893, 1483413749207893, 1483413749217655, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-35e5-7b99-8a55-57c700316b06', '01a2cf45-35e6-74a7-a1aa-c8c88c9577ea', 1, 'emit_job', '{"Text":"emitted by an actor that is gone","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483413749222064, 1483413749222064, 1483413749229530, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3626-7820-bb93-2ce9c144c1d1', '01a2cf45-3628-7b1c-b87d-00f08d22c5b7', 1, 'replace', '{"next":{"input":{"text":"key finished 🙂"}}}', 'client', NULL, NULL, 1, 2, 1483413749287720, 1483413749287720, 1483413749296513, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-362f-74e2-952c-83b0278e07b2', '01a2cf45-3630-7be4-b434-0744c85ab7b0', 1, 'replace', '{"next":{"input":{"text":"key given up","fault":"give up"}}}', 'client', NULL, NULL, 1, 2, 1483413749296513, 1483413749296513, 1483413749328477, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3642-71e7-9f60-4dc164731e53', '01a2cf45-3643-71a1-96aa-c7550612aa02', 1, 'replace', '{"next":{"input":{"text":"key postponed","fault":"postpone"}}}', 'client', NULL, NULL, 1, 2, 1483413749314975, 1483413749314975, 1483413749348610, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3664-7441-b56c-6efc74c8c2fc', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 27, 'add', '{"id":"01a2cf45-3626-7820-bb93-2ce9c144c1d1","text":"key finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413749348610, 1483413749348610, 1483413749361042, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3681-7511-b078-1d58d4db9a77', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 28, 'add', '{"id":"01a2cf45-362f-74e2-952c-83b0278e07b2","text":"key given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413749388717, 1483413749388717, 1483413749392023, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-36b0-7e9c-9905-b40c96d8fab8', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 29, 'add', '{"id":"01a2cf45-3642-71e7-9f60-4dc164731e53","text":"key postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413749424983, 1483413749424983, 1483413749431064, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-36f6-7262-9a86-4f1788d0ebec', '01a2cf45-36f8-7bef-b1aa-1348f45bff5c', 1, 'replace', '{"next":{"input":{"text":"key running","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1483413749496612, 1483413749496612, 1483413749504766, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3712-729e-9141-5a2c3aadd2fb', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 30, 'add', '{"id":"01a2cf45-36f6-7262-9a86-4f1788d0ebec","text":"key running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413749522543, 1483413749522543, 1483413749532087, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3721-7aaf-ade7-e276f56a445f', '01a2cf45-3722-7c1a-a4bc-b6f4dc5dc2de', 1, 'replace', '{"next":{"input":{"text":"key replaced while it runs, first","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1483413749538649, 1483413749538649, 1483413749546584, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3749-749b-81df-ab729d371829', '01a2cf45-2561-7e0c-b46c-2299f95ee8b8', 31, 'add', '{"id":"01a2cf45-3721-7aaf-ade7-e276f56a445f","text":"key replaced while it runs, first","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413749577318, 1483413749577318, 1483413749593169, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-375d-78c7-b0d4-6a309c83eb6e', '01a2cf45-3722-7c1a-a4bc-b6f4dc5dc2de', 2, 'replace', '{"next":{"input":{"text":"key replaced while it runs, second"}}}', 'client', NULL, NULL, 1, 2, 1483413749597558, 1483413749597558, 1483413749611619, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3762-7a48-ab22-8cf16983edc8', '01a2cf45-3766-7d63-aa62-d7fd77d849f1', 1, 'replace', '{"next":{"input":{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}}}', 'client', NULL, NULL, 1, 2, 1483413749603281, 1483413749603281, 1483413749635798, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-376a-7e1a-a42d-840f145e23d8', '01a2cf45-376b-7bff-9b4f-60e5a40a4fe6', 1, 'replace', '{"next":{"input":{"text":"key moved, first"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1483413749611619, 1483413749611619, 1483413749663641, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-377b-7a7c-b9fd-ec1c0fc74a9f', '01a2cf45-3722-7c1a-a4bc-b6f4dc5dc2de', 3, 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1483413749627171, 1483413749627171, 1483413749698095, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-37bd-77fa-a33d-a410379c8cd7', '01a2cf45-35bf-728f-bb53-35f9704fda04', 4, 'emit_key_job', '{"text":"key emitted"}', 'client', NULL, NULL, 1, 2, 1483413749693513, 1483413749693513, 1483413749712884, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3783-7419-9055-c633ff7c9266', '01a2cf45-3784-7977-9efa-6925cc255adb', 1, 'replace', '{"next":{"input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1483413749635798, 1483413749635798, 1483413749724881, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3789-721f-a0be-f58f212ae22e', '01a2cf45-378c-7359-bb98-6515dc5b83bf', 1, 'replace', '{"next":{"input":{"text":"key cancelled"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413749644057, 1483413749644057, 1483413749753376, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-3791-7039-84d7-060a9122d729', '01a2cf45-3796-7b75-a414-24f713cb3cb9', 1, 'replace', '{"next":{"input":{"text":"key with an unhandled cancel"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413749653004, 1483413749653004, 1483413749780876, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-379e-7c75-90b3-051b47062cdc', '01a2cf45-379f-7ccc-a1f2-1425b1875b09', 1, 'replace', '{"next":{"input":{"text":"key with an unhandled call, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413749663641, 1483413749663641, 1483413749805047, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2cf45-37a4-75c2-8e6f-4a6d078efc31', '01a2cf45-37a5-7039-a4b5-99e87d16c3b8', 1, 'replace', '{"next":{"input":{"text":"key for the new process, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413749668838, 1483413749668838, 1483413749821253, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.lockstep_paused (instance_id, paused_at) VALUES
	('01a2cf45-17d0-789d-be4f-97a0b2bd2bf0', 1483413741684063),
	('01a2cf45-1825-79a0-a253-92bdfe3bf424', 1483413741708764),
	('01a2cf45-244d-7d6f-86e0-468a5a9b6e2c', 1483413744734184),
	('01a2cf45-24bf-7f32-b495-efaf96cd7b50', 1483413744844909);
INSERT INTO public.lockstep_processes (id, kind, host, pid, metadata, started_at, beat_at, stopped_at, watched_until, questions, state) VALUES
	('01a2cf45-1759-73d2-bd70-e473a4a80597', 'runtime', 'example', 28038, '{"types":"4ae864887e82","run":"running","schedules":["4583e2cef2a5","97f24b38ce2c"],"main":"github.com/lockstep-go/lockstep/app","executable":"eLFlq9IxUT_LhWA9"}', 1483413741453918, 1483413748502885, NULL, 0, NULL, 'running');
INSERT INTO public.lockstep_queue_limits (queue, partition_key, full_at, stopped_until) VALUES
	('mails', '/ann', 1483417343302995, 0),
	('mails', '/zoë', 1483417343302995, 0),
	('hourly', '/rate', 1483417346317318, 0),
	('hourly', '/backoff', 1483417346333436, 0),
	('hourly', '/stop', 1483417346354236, 1483417346379572);
INSERT INTO public.lockstep_ready (instance_id, actor_type, priority, due_at) VALUES
	('01a2cf45-17d0-789d-be4f-97a0b2bd2bf0', 'log', 0, 9223372036854775807),
	('01a2cf45-1825-79a0-a253-92bdfe3bf424', 'log', 0, 9223372036854775807),
	('01a2cf45-242b-7bc7-986f-4a35dc2a490f', 'log', 0, 7258215845678901),
	('01a2cf45-24bf-7f32-b495-efaf96cd7b50', 'log', 0, 9223372036854775807),
	('01a2cf45-35ad-7c3c-b10b-12fc400c3aca', 'job:plain', 0, 7258215845678901),
	('01a2cf45-35b2-74cd-a499-e711ec800810', 'job:plain', 0, 7258215845678901),
	('01a2cf45-35b8-7d91-b981-853b7f71726d', 'job:plain', 0, 7258215845678901),
	('01a2cf45-2414-7f31-a98a-b48da9ad00fd', 'log', 0, 1483417344667548),
	('01a2cf45-2438-7c71-b102-0b0a2579cc03', 'log', 0, 1483417796386858),
	('01a2cf45-358a-7651-8c25-50ae1428f66e', 'job:plain', 0, 1483417349130294),
	('01a2cf45-3594-71c5-a21c-10d07aefd53d', 'job:limited', 0, 1483417349139820),
	('01a2cf45-359b-7519-abc8-0f9470259355', 'job:plain', 0, 1483417349146725),
	('01a2cf45-35a1-74ff-8fd7-01609d90e3c3', 'job:plain', 0, 1483417349151484),
	('01a2cf45-3722-7c1a-a4bc-b6f4dc5dc2de', 'job:with_key', 0, 1483413749943725),
	('01a2cf45-38b1-7c0a-9dfd-8082f2a1d200', 'log', 0, 1483413749962815),
	('01a2cf45-38e4-7ae0-83ea-227937a8943e', 'log', 0, 1483413749988045),
	('01a2cf45-38eb-7aba-955b-dc0c1112b157', 'log', 0, 1483413749995059),
	('01a2cf45-390c-74ce-9ad1-b6d7a93160e1', 'job:plain', 0, 1483413750027965),
	('01a2cf45-3910-775d-a337-450d48027a5e', 'job:plain', 0, 1483413750032022),
	('01a2cf45-3915-7a0a-9acb-a56cc7489ae6', 'job:plain', 0, 1483413750036801),
	('01a2cf45-392c-7947-ae67-6b0f6f0657af', 'job:plain', 0, 1483413750059843),
	('01a2cf45-394b-7551-af81-2237911d1e89', 'job:plain', 0, 1483413750090202),
	('01a2cf45-395b-7acf-8f2e-2c086fbb1f6e', 'job:plain', 0, 1483413750107290),
	('01a2cf45-379f-7ccc-a1f2-1425b1875b09', 'job:with_key', 0, 1483413750125159),
	('01a2cf45-3796-7b75-a414-24f713cb3cb9', 'job:with_key', 0, 1483413750128264),
	('01a2cf45-397b-7264-9a2c-9f4e6734ae1e', 'job:with_key', 0, 1483413750137866);
INSERT INTO public.lockstep_reminders (id, instance_id, operation, key, actor_type, arguments, "interval", calendar, catch_up, next_at, due_at, tries) VALUES
	(6, '01a2cf45-24a4-73be-bc0b-2019630d6f06', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(7, '01a2cf45-24a4-73be-bc0b-2019630d6f06', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
	(8, '01a2cf45-24a4-73be-bc0b-2019630d6f06', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(13, '01a2cf45-3784-7977-9efa-6925cc255adb', 'run', '', 'job:with_key', '{"text":"key in the future"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(4, '01a2cf45-247a-738d-91a9-884e843cc865', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1483417344765744, 1483417344765744, 0),
	(5, '01a2cf45-248c-7925-8c62-c9802118ffec', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1483417344786986, 1483417344786986, 0),
	(10, '01a2cf45-376b-7bff-9b4f-60e5a40a4fe6', 'run', '', 'job:with_key', '{"text":"key moved, second"}', 0, '', 'latest', 1483417349623848, 1483417349623848, 0),
	(15, '01a2cf45-3796-7b75-a414-24f713cb3cb9', 'run', '', 'job:with_key', '{"text":"key with an unhandled cancel"}', 0, '', 'latest', 1483417349653004, 1483417349653004, 0),
	(16, '01a2cf45-379f-7ccc-a1f2-1425b1875b09', 'run', '', 'job:with_key', '{"text":"key with an unhandled call, first"}', 0, '', 'latest', 1483417349663641, 1483417349663641, 0),
	(17, '01a2cf45-37a5-7039-a4b5-99e87d16c3b8', 'run', '', 'job:with_key', '{"text":"key for the new process, first"}', 0, '', 'latest', 1483417349668838, 1483417349668838, 0),
	(3, '01a2cf45-1ec4-7a66-ad29-05c5b74a06a9', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483434000000000, 1483434000000000, 0),
	(1, '01a2cf45-17e3-7258-8840-aa7b550803fa', 'due', '4583e2cef2a5', 'lockstep:schedule', '"4583e2cef2a5"', 0, 'Europe/Berlin 0 9 1 4 *', 'latest', 1491202800000000, 1491202800000000, 0),
	(2, '01a2cf45-1804-732a-9361-b58790ed6143', 'due', '97f24b38ce2c', 'lockstep:schedule', '"97f24b38ce2c"', 0, 'UTC 30 3 14 7 *', 'latest', 1500175800000000, 1500175800000000, 0);
INSERT INTO public.lockstep_revocations ("position", id, principal, session, actor, revoked_at) VALUES
	(0, '', '', '', '', 0),
	(1, '01a2cf45-1f1b-7478-adee-0ad02b7258f6', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1483413743390281),
	(2, '01a2cf45-1f26-74cf-9c06-fde49e1349ab', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1483413743398699),
	(3, '01a2cf45-1f28-7e68-bcde-2707bd1e94f5', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1483413743401254);
INSERT INTO public.lockstep_row_changes (source, session, n) VALUES
	('sales', 28043, 946021);
INSERT INTO public.lockstep_runs (instance_id, id, actor_type, actor_id, workflow, status, result, rejection, error_kind, error_text, first_sequence, history_id, started_at, ended_at) VALUES
	('01a2cf45-1ea8-7bc3-965f-b7c0ebb3ee55', '01a2cf45-1ea7-7f00-80bc-86be485f12fb', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1483413743278299, NULL);
INSERT INTO public.lockstep_schema_migrations (version, identity, database, installed_at) VALUES
	(1, 'lockstep-go/postgres', '01a2cf45-15dc-7172-b59f-9dd59884d8c3', 1483413741344941),
	(2, 'lockstep-go/postgres', '01a2cf45-1721-7431-92f6-6ca34f80f307', 1483413741354127);
INSERT INTO public.lockstep_sends ("position", id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key, fingerprint, max_attempts, available_at, due_at, tries, meta, caller, priority) VALUES
	(3, '01a2cf45-24f3-70a1-9850-0238bced853d', '01a2cf45-24ef-79fd-b0bb-76dff9bdc537', '01a2cf45-24ee-76d6-ab85-6d30e6a1a3fc', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1483413744883005, 9223372036854775807, 0, NULL, NULL, 0),
	(4, '01a2cf45-250a-7c25-877b-4abd2b35dabc', '01a2cf45-24ef-79fd-b0bb-76dff9bdc537', '01a2cf45-2506-73d2-a6b4-97413ba89c12', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1483413744906759, 9223372036854775807, 0, NULL, NULL, 0),
	(5, '01a2cf45-2523-7186-b784-86b6b4afc34e', '01a2cf45-24ef-79fd-b0bb-76dff9bdc537', '01a2cf45-2520-7ec1-adc2-93956acd2c4d', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1483413744931057, 1483413744931057, 0, NULL, NULL, 0),
	(6, '01a2cf45-2529-7126-920a-59e1fdfc3db7', '01a2cf45-2527-7300-bafa-f28b430edd4c', '01a2cf45-2525-779a-ac20-e102b55c0977', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1483413744937116, 1483413744937116, 0, NULL, NULL, 0),
	(7, '01a2cf45-2529-713b-b70a-1c259c8fbaaa', '01a2cf45-2527-7300-bafa-f28b430edd4c', '01a2cf45-2525-779a-ac20-e102b55c0977', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1483413744937116, 1483413744937116, 0, NULL, NULL, 0),
	(8, '01a2cf45-2529-714b-9caf-ca62304cf0d6', '01a2cf45-2527-7300-bafa-f28b430edd4c', '01a2cf45-2525-779a-ac20-e102b55c0977', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1483413744937116, 1483413744937116, 0, NULL, NULL, 0),
	(11, '01a2cf45-253c-7ea4-abbb-577dac8f785d', '01a2cf45-2527-7300-bafa-f28b430edd4c', '01a2cf45-2535-75a7-9d40-d78e992b37d0', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1483413744957001, 0, NULL, NULL, 0),
	(16, '01a2cf45-35ed-7731-971a-49681f399ac7', '01a2cf45-35e6-74a7-a1aa-c8c88c9577ea', '01a2cf45-35e5-7b99-8a55-57c700316b06', 'job:plain', '01a2cf45-35e5-7b99-8a55-57c700316b06-0', 'run', '{"text":"emitted by an actor that is gone"}', NULL, NULL, 2, 1483413749229530, 0, 0, NULL, NULL, 0),
	(9, '01a2cf45-2533-71ca-ad31-5a3f3e0b7117', '01a2cf45-2527-7300-bafa-f28b430edd4c', '01a2cf45-252d-7076-9f46-c14690e93042', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483413744947142, 1483413744947142, 0, NULL, NULL, 0),
	(10, '01a2cf45-2533-71ec-bb64-e33d2226c9a7', '01a2cf45-2527-7300-bafa-f28b430edd4c', '01a2cf45-252d-7076-9f46-c14690e93042', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483413744947142, 1483413744947142, 0, NULL, NULL, 0),
	(12, '01a2cf45-2542-7c83-9897-1bb6a904aec4', '01a2cf45-2527-7300-bafa-f28b430edd4c', '01a2cf45-253f-7524-84c0-644f6f093d5c', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1483413744962837, 1483413744962837, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
	(13, '01a2cf45-35c7-78e6-91aa-17e6a4f28b63', '01a2cf45-35bf-728f-bb53-35f9704fda04', '01a2cf45-35be-7460-a57d-5f2caefcd83c', 'job:plain', '01a2cf45-35be-7460-a57d-5f2caefcd83c-0', 'run', '{"text":"emitted"}', NULL, NULL, 2, 1483413749191582, 1483413749191582, 0, NULL, NULL, 0),
	(14, '01a2cf45-35d3-7b8c-8266-d1cd9cae32ea', '01a2cf45-35bf-728f-bb53-35f9704fda04', '01a2cf45-35cd-7b8f-b089-6361433fe4f3', 'job:plain', '01a2cf45-35cd-7b8f-b089-6361433fe4f3-0', 'run', '{"text":"emitted with a delay"}', NULL, NULL, 2, 1483417349203788, 1483413749203788, 0, NULL, NULL, 0),
	(15, '01a2cf45-35e1-7a6a-8b2b-768c0a1373fb', '01a2cf45-35bf-728f-bb53-35f9704fda04', '01a2cf45-35d7-7de7-a37f-e33420780e4a', 'job:plain', 'key-fcb0d2052fbf81a6f0046126e9a822e6', 'run', '{"text":"keyed, emitted"}', 'keyed, emitted', 'c67420a852ecca02da4f10bbf314db2c24662587b69d007c50dd9e678461ce79', 2, 1483413749217655, 1483413749217655, 0, NULL, NULL, 0),
	(17, '01a2cf45-37d0-7de3-98cc-88e98bcbb2f6', '01a2cf45-35bf-728f-bb53-35f9704fda04', '01a2cf45-37bd-77fa-a33d-a410379c8cd7', 'job:with_key', 'for-key emitted', 'replace', '{"next":{"input":{"text":"key emitted"}}}', NULL, NULL, 2, 1483413749712884, 1483413749712884, 0, NULL, NULL, 0),
	(2, '01a2cf45-24f3-707f-a2ee-5731707edf88', '01a2cf45-24ef-79fd-b0bb-76dff9bdc537', '01a2cf45-24ee-76d6-ab85-6d30e6a1a3fc', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1483413744883005, 1483417529418840, 1, NULL, NULL, 0);
INSERT INTO public.lockstep_tombstones (instance_id) VALUES
	('01a2cf45-1e7f-7d88-8959-4f775ad69b0c'),
	('01a2cf45-3547-712d-9d8b-2071c11c0cc5'),
	('01a2cf45-35e6-74a7-a1aa-c8c88c9577ea');
INSERT INTO public.lockstep_writes (id, digest, expires_at, result) VALUES
	('the key', 'first', 4952373743377928, '"first by Zoë"'),
	('jobs', '', 4952373750046876, 'null'),
	('keys', '', 4952373750133003, 'null');
SELECT pg_catalog.setval('public.lockstep_reminders_id_seq', 18, true);
SELECT pg_catalog.setval('public.lockstep_sends_position_seq', 17, true);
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
