-- Format 2, as testdata/app of commit 8a89a38 has left it. Written by TestWriteDumps; do not edit.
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
	(3, 1482986746329312);
INSERT INTO public.lockstep_audit (id, request_key, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, result) VALUES
	('01a2b5d1-aad4-77c6-b90f-df9632824e56', '01a2b5d1-aad4-77c6-b90f-df9632824e56', 1482986746581570, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2b5d1-aaf4-7bbd-92e9-3bace0b4c38c', '01a2b5d1-aaf4-7bbd-92e9-3bace0b4c38c', 1482986746613175, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2b5d1-b07c-765f-811a-6b8509cb4e33', '01a2b5d1-b07c-765f-811a-6b8509cb4e33', 1482986748029372, 'program', '', 'change', 'retry', 'dead_letter', '01a2b5d1-b066-7110-95ad-58b3f9ccbe45', '', '', NULL, 'done', 'retried', NULL),
	('01a2b5d1-b24c-7302-b420-2cbfb93d6f90', '01a2b5d1-b24c-7302-b420-2cbfb93d6f90', 1482986748497684, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
	('01a2b5d1-b842-77eb-8a13-d472388e4419', '01a2b5d1-b842-77eb-8a13-d472388e4419', 1482986750022387, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
	('01a2b5d1-b8fa-711b-b96f-438433b8388b', '01a2b5d1-b8fa-711b-b96f-438433b8388b', 1482986750204092, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL);
INSERT INTO public.lockstep_broadcasts (instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared, owner, claimed_at) VALUES
	('01a2b5d1-b102-7a7d-addb-5850f49574cf', '01a2b5d1-b12c-78d6-8602-e03a2b9bde72', 'profile', 'zoë', 2, 0, '01a2b5d1-b128-7ba7-b88c-7d2c91c5baff', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2b5d1-a9ed-7a9c-9a13-68366505e916', 1482986748204581);
INSERT INTO public.lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, failed_at, error_kind, error_text, stack, meta, replacement) VALUES
	('01a2b5d1-b004-7393-8a4e-ba74da397cfe', '01a2b5d1-b005-7df9-821b-5832edca064d', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482986747909335, 1482986747922135, 1482986747939166, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2b5d1-b066-7110-95ad-58b3f9ccbe45', '01a2b5d1-b069-7150-8f11-68cc05419f1f', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482986748007745, 1482986748007745, 1482986748011867, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2b5d1-b086-7d45-a83e-5f733161a5c8'),
	('01a2b5d1-b086-7d45-a83e-5f733161a5c8', '01a2b5d1-b069-7150-8f11-68cc05419f1f', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482986748041075, 1482986748041075, 1482986748079246, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2b5d1-b0d8-78f3-8a68-cdb23f20409f', '01a2b5d1-b0c8-7996-b26c-c849dce321ae', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1482986748137316, 1482986748120541, 1482986748137316, 'idempotency conflict', 'the idempotency key was used with another arguments by message 01a2b5d1-b0c4-7bf2-8e4f-65a083ace331', '', NULL, ''),
	('01a2b5d1-b02d-74fe-b3fe-7a25911a007b', '01a2b5d1-b005-7df9-821b-5832edca064d', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482986747949444, 1482986747964052, 1482986747983399, 'panic', 'panic: broken', 'main.add', NULL, '');
INSERT INTO public.lockstep_effects (id, instance_id, message_id, name, queue, partition_key, priority, weight, arguments, done, failed, attempts, max_attempts, tried_before, owner, due_at, finished_at, error_kind, error_text, meta, state) VALUES
	('01a2b5d1-b38c-7771-a9de-9b3bae3437c0', '01a2b5d1-b38a-7b4d-9680-7bfaaf3ed689', '01a2b5d1-b386-73c5-bc3c-0269095bf333', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2b5d1-a9ed-7a9c-9a13-68366505e916', 4951946749852368, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2b5d1-b9ce-7b47-8466-2d105fa880be', '01a2b5d1-b9c7-7cc1-a066-5924a3cffca8', '01a2b5d1-b9c7-7150-97be-6fbdc33d8d5a', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2b5d1-a9ed-7a9c-9a13-68366505e916', 4951946750414730, NULL, NULL, NULL, NULL, 'pending'),
	('01a2b5d1-b2da-7acc-8274-917c7a294c37', '01a2b5d1-b2c2-7d22-9029-33502053ff5f', '01a2b5d1-b2be-76a1-a367-627a255887a1', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1482986748634819, NULL, NULL, NULL, NULL, 'pending'),
	('01a2b5d1-b2da-7adb-8702-e87227fe7b22', '01a2b5d1-b2c2-7d22-9029-33502053ff5f', '01a2b5d1-b2be-76a1-a367-627a255887a1', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1482986748634819, NULL, NULL, NULL, NULL, 'pending'),
	('01a2b5d1-b876-798f-8a92-24a7eeab22f4', '01a2b5d1-b86b-7ceb-9acb-3dc3cbe715c1', '01a2b5d1-b86a-7d6a-a5bc-f4a28afc5e8d', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482990350090684, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2b5d1-b9e0-7537-a003-fe9480560706', '01a2b5d1-b9da-722e-8132-cdfdc533b0d1', '01a2b5d1-b9d5-7644-aa8e-a655854afbc6', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482986750432386, NULL, NULL, NULL, NULL, 'pending'),
	('01a2b5d1-ab2a-72ca-af93-1cf5144e949b', '01a2b5d1-ab22-7164-a5c5-758174046f11', '01a2b5d1-ab0a-72e0-bfc5-6ec474fddc48', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4951946747862334, 1482986747879024, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2b5d1-b9f6-71cd-8e19-2e2f05557168', '01a2b5d1-b9eb-7485-a5be-51b71cddba78', '01a2b5d1-b9e9-709b-9e02-b1e3ef86ee17', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482986750454174, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO public.lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, head_id, owner, token, generation, lease_until, paused_at, revision, message_id, broadcast_revision, broadcast_message_id, history_id, active, created_at, last_used_at, codec, state_version, state) VALUES
	('01a2b5d1-b005-7df9-821b-5832edca064d', 'log', 'dead', 4, 4, '', NULL, NULL, 5, -1970594489, NULL, 3, '01a2b5d1-b057-70f2-9157-9b5ef52efe11', 0, '', '', false, 1482986747909335, 1482986747999751, 'json', 1, '{"lines":["alive"],"last":"01a2b5d1-b057-70f2-9157-9b5ef52efe11"}'),
	('01a2b5d1-ab22-7164-a5c5-758174046f11', 'log', 'failed effect', 3, 3, '', NULL, NULL, 2, -1954878644, NULL, 2, '01a2b5d1-afe3-72dd-9b3d-829b75b2e2ad', 0, '', '', false, 1482986746655241, 1482986747886024, 'json', 1, '{"lines":["failed effect failed: 01a2b5d1-ab2a-72ca-af93-1cf5144e949b, 2 attempts, failed, \"\""],"last":""}'),
	('01a2b5d1-ba44-7088-942d-4f1fec511c98', 'log', 'never ran', 1, 2, '01a2b5d1-ba40-7c02-9302-21bb5aa401ba', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1482986750529534, 1482986750529534, 'json', 0, NULL),
	('01a2b5d1-ba4d-7e75-85e8-00a272a88c95', 'log', 'traced message', 1, 2, '01a2b5d1-ba4c-705b-b360-3e5727226629', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1482986750540663, 1482986750540663, 'json', 0, NULL),
	('01a2b5d1-aa56-70a1-8386-c91dcdc0bdb1', 'log', 'result in mailbox', 2, 3, '01a2b5d1-ab0a-7619-85f1-06a17879af3e', NULL, NULL, 1, -383788855, 1482986746594029, 1, '01a2b5d1-aa18-7aa3-970c-8a0c8a072618', 0, '', '', false, 1482986746453005, 1482986746655241, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-aab2-715c-8b18-2a1001f839c4', 'log', 'failure in mailbox', 2, 3, '01a2b5d1-ab0a-7a9f-bbe3-2f6224ccaad0', NULL, NULL, 1, -1482135711, 1482986746617759, 1, '01a2b5d1-aaa5-7d72-be53-5c53b6f1d92c', 0, '', '', false, 1482986746543523, 1482986746655241, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b0c8-7996-b26c-c849dce321ae', 'log', 'conflict', 2, 2, '', NULL, NULL, 1, -1789663094, NULL, 1, '01a2b5d1-b0c4-7bf2-8e4f-65a083ace331', 0, '', '', false, 1482986748102528, 1482986748113717, 'json', 1, '{"lines":["first"],"last":"01a2b5d1-b0c4-7bf2-8e4f-65a083ace331"}'),
	('01a2b5d1-b0d7-7214-9f3a-2fc63dd8905e', 'log', 'conflict sender', 2, 2, '', NULL, NULL, 1, -1849028796, NULL, 1, '01a2b5d1-b0d4-73c6-a0b5-cbc10aa9058e', 0, '', '', false, 1482986748118922, 1482986748120541, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b137-7ccd-94c1-94c876f8e08f', 'log', 'a', 2, 2, '', NULL, NULL, 1, -1792497125, NULL, 1, '01a2b5d1-b130-7786-8ca7-3fa7e1cc86a0', 0, '', '', false, 1482986748215014, 1482986748223951, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-b130-7786-8ca7-3fa7e1cc86a0"}'),
	('01a2b5d1-b14e-73f0-86b4-0606172c11a9', 'log', 'A', 2, 2, '', NULL, NULL, 1, -1610537849, NULL, 1, '01a2b5d1-b149-70f4-ab8d-7f5455f96afa', 0, '', '', false, 1482986748234000, 1482986748246490, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-b149-70f4-ab8d-7f5455f96afa"}'),
	('01a2b5d1-b162-7c3e-8b43-17660dde7a42', 'log', 'a ', 2, 2, '', NULL, NULL, 1, -1097466532, NULL, 1, '01a2b5d1-b15e-7873-84cb-3fedfaf190d2', 0, '', '', false, 1482986748258453, 1482986748271074, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-b15e-7873-84cb-3fedfaf190d2"}'),
	('01a2b5d1-b186-7008-bf67-0bf7b3aa54c1', 'log', 'á', 2, 2, '', NULL, NULL, 1, -1965359709, NULL, 1, '01a2b5d1-b182-744a-94a3-3cb7608b1a5a', 0, '', '', false, 1482986748292819, 1482986748297261, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-b182-744a-94a3-3cb7608b1a5a"}'),
	('01a2b5d1-b191-7e5c-989b-b32727dbbc41', 'log', '🙂', 2, 2, '', NULL, NULL, 1, -1141058791, NULL, 1, '01a2b5d1-b18e-7300-b3b9-980fe757edbd', 0, '', '', false, 1482986748303600, 1482986748312441, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-b18e-7300-b3b9-980fe757edbd"}'),
	('01a2b5d1-b1a2-790a-8edd-46799ec353a6', 'log', '🙃', 2, 2, '', NULL, NULL, 1, -1299888514, NULL, 1, '01a2b5d1-b19e-7d8a-b02c-2aa53bb265c4', 0, '', '', false, 1482986748319513, 1482986748328908, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-b19e-7d8a-b02c-2aa53bb265c4"}'),
	('01a2b5d1-b1b7-7ae6-a932-6d5e992433f4', 'log', '''"\%_/;--', 2, 2, '', NULL, NULL, 1, -300943096, NULL, 1, '01a2b5d1-b1b1-7580-a411-8cc0c9f8c50b', 0, '', '', false, 1482986748342872, 1482986748350413, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-b1b1-7580-a411-8cc0c9f8c50b"}'),
	('01a2b5d1-b17c-714d-81f6-ed29fa507cdc', 'log', 'á', 2, 2, '', NULL, NULL, 1, -179645776, NULL, 1, '01a2b5d1-b17a-76df-b873-f5052e7277cf', 0, '', '', false, 1482986748283853, 1482986748288462, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-b17a-76df-b873-f5052e7277cf"}'),
	('01a2b5d1-b1f8-72fe-9a6e-2184c7e33dac', 'log', 'results', 5, 5, '', NULL, NULL, 4, -544226307, NULL, 3, '01a2b5d1-b21b-7826-a693-e0159d004562', 0, '', '', false, 1482986748407732, 1482986748458329, 'json', 1, '{"lines":["a","A","a "],"last":"01a2b5d1-b21b-7826-a693-e0159d004562"}'),
	('01a2b5d1-b1cb-7149-a95e-92471ffdae83', 'log', 'NULL', 2, 2, '', NULL, NULL, 1, -1686401205, NULL, 1, '01a2b5d1-b1c6-7d12-8edd-f80ce449ffe0', 0, '', '', false, 1482986748362606, 1482986748373467, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-b1c6-7d12-8edd-f80ce449ffe0"}'),
	('01a2b5d1-b1e2-7a66-b328-113e92296a0c', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', NULL, NULL, 1, -1585608427, NULL, 1, '01a2b5d1-b1df-71b4-8ff1-ab18b3b66673', 0, '', '', false, 1482986748386358, 1482986748402175, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-b1df-71b4-8ff1-ab18b3b66673"}'),
	('01a2b5d1-b284-7bec-b10e-f8f2a9c7403d', 'log', 'reborn', 2, 2, '', NULL, NULL, 1, -528408489, NULL, 1, '01a2b5d1-b282-7cd0-9695-399cf154dbbf', 0, '', '', false, 1482986748548123, 1482986748558557, 'json', 1, '{"lines":["second life"],"last":"01a2b5d1-b282-7cd0-9695-399cf154dbbf"}'),
	('01a2b5d1-b295-759c-9763-97c7561b2bc2', 'order', 'order', 3, 3, '', NULL, NULL, 2, -967780471, NULL, 2, '01a2b5d1-b2be-789b-858d-ace03d70f279', 0, '', '01a2b5d1-b2be-789b-858d-ace03d70f279', true, 1482986748564872, 1482986748634819, 'json', 1, '{"lines":["waiting"],"last":""}'),
	('01a2b5d1-b2c2-7d22-9029-33502053ff5f', 'mailer', 'mailer', 4, 4, '', NULL, NULL, 2, -907848973, NULL, 3, '01a2b5d1-b307-7431-bb25-4dd55febea11', 0, '', '', true, 1482986748610480, 1482986748710571, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
	('01a2b5d1-b38a-7b4d-9680-7bfaaf3ed689', 'log', 'last effect', 2, 2, '', NULL, NULL, 1, -2041736233, NULL, 1, '01a2b5d1-b386-73c5-bc3c-0269095bf333', 0, '', '', false, 1482986748810445, 1482986748812442, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b2e8-7d0e-94a3-7013ba79a108', 'mailer', 'calendar', 2, 2, '', NULL, NULL, 1, -1925646609, NULL, 1, '01a2b5d1-b2e7-75ea-8e2f-9712b0befb7b', 0, '', '', false, 1482986748648359, 1482986748654406, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b9c7-7cc1-a066-5924a3cffca8', 'log', 'effect', 2, 2, '', NULL, NULL, 1, -692963530, NULL, 1, '01a2b5d1-b9c7-7150-97be-6fbdc33d8d5a', 0, '', '', false, 1482986750407657, 1482986750414730, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b9bb-7165-89b2-bc2693b20ebd', 'log', 'turn', 2, 5, '01a2b5d1-ba0e-7a40-b86b-6b7411185ebf', '01a2b5d1-a9ed-7a9c-9a13-68366505e916', '01a2b5d1-ba0e-7b04-b32c-12ca1ab2147c', 2, 4951946750478666, NULL, 1, '01a2b5d1-b9ba-7197-bc95-09e8b412e457', 0, '', '', true, 1482986750394677, 1482986750492200, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-b9ba-7197-bc95-09e8b412e457"}'),
	('01a2b5d1-b39e-7283-bd2c-31bf5a0f86f5', 'log', 'last turn', 1, 3, '01a2b5d1-b38f-7d20-8e69-1d1ada926865', '01a2b5d1-a9ed-7a9c-9a13-68366505e916', '01a2b5d1-b3ce-769f-861e-255eab013a69-0', 2, 4951946748881319, NULL, 0, '', 0, '', '', true, 1482986748824408, 1482986748881319, 'json', 0, NULL),
	('01a2b5d1-b7c0-76bf-b032-ba7bd5ea457e', 'log', 'delayed', 2, 4, '01a2b5d1-b7e3-751f-9b49-d4703136719b', NULL, NULL, 1, -201502337, NULL, 1, '01a2b5d1-b7ae-7660-a6ac-f0ba2f7f0631', 0, '', '', false, 1482986749887541, 1482986749931257, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-b7ae-7660-a6ac-f0ba2f7f0631"}'),
	('01a2b5d1-b7f7-7c08-91f1-238788c3e9a0', 'log', 'future', 1, 3, '01a2b5d1-b7f3-795b-a860-b0f232f1b21d', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1482986749942472, 1482986749946391, 'json', 0, NULL),
	('01a2b5d1-b7fd-765e-8487-9032833ce9a1', 'log', 'backoff', 1, 3, '01a2b5d1-b7fc-7bc9-b98d-694a128bce07', NULL, NULL, 1, -162220012, NULL, 0, '', 0, '', '', false, 1482986749949230, 1482986749967755, 'json', 0, NULL),
	('01a2b5d1-b86b-7ceb-9acb-3dc3cbe715c1', 'log', 'postponed effect', 2, 2, '', NULL, NULL, 1, -682777835, NULL, 1, '01a2b5d1-b86a-7d6a-a5bc-f4a28afc5e8d', 0, '', '', false, 1482986750059691, 1482986750070592, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b89e-74e9-adfe-ccdbe4908961', 'log', 'reminded', 2, 2, '', NULL, NULL, 1, -795030329, NULL, 1, '01a2b5d1-b89d-72d1-9a3d-678f896181f5', 0, '', '', false, 1482986750110137, 1482986750116341, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b8b3-7d7a-b3ed-95e378652759', 'log', 'repeating', 2, 2, '', NULL, NULL, 1, -1311132124, NULL, 1, '01a2b5d1-b8b2-7661-bc58-042e46e36363', 0, '', '', false, 1482986750131529, 1482986750138992, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b83b-766d-b6df-d9476bff2f0b', 'log', 'paused and idle', 2, 2, '', NULL, NULL, 1, -1412223730, 1482986750034930, 1, '01a2b5d1-b83a-7281-8a6d-2c48ee6470b1', 0, '', '', false, 1482986750011081, 1482986750034930, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-b83a-7281-8a6d-2c48ee6470b1"}'),
	('01a2b5d1-ba00-71b1-8878-1618b7b0c512', 'log', 'ready', 2, 5, '01a2b5d1-ba24-7e7c-82fe-808e9f8721c4', NULL, NULL, 1, -2031332246, NULL, 1, '01a2b5d1-b9fc-7369-b417-8896f9210568', 0, '', '', false, 1482986750462647, 1482986750520099, 'json', 1, '{"lines":["1"],"last":"01a2b5d1-b9fc-7369-b417-8896f9210568"}'),
	('01a2b5d1-b8cc-7767-a5ba-d252a53a6da4', 'log', 'schedule', 4, 4, '', NULL, NULL, 3, -1941982112, NULL, 1, '01a2b5d1-b8c7-7a97-ac42-46d4c6a1c338', 0, '', '', true, 1482986750152755, 1482986750191732, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b975-7601-a70a-42118bef385a', 'log', 'other sender', 5, 5, '', NULL, NULL, 4, -773430177, NULL, 1, '01a2b5d1-b974-74eb-aff8-ab50ff2247ec', 0, '', '', true, 1482986750325052, 1482986750379100, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b9eb-7485-a5be-51b71cddba78', 'log', 'traced effect', 2, 2, '', NULL, NULL, 1, -850174889, NULL, 1, '01a2b5d1-b9e9-709b-9e02-b1e3ef86ee17', 0, '', '', false, 1482986750442460, 1482986750454174, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b926-78f3-bd8e-52706f63ced4', 'log', 'sender', 4, 4, '', NULL, NULL, 3, -2121693034, NULL, 1, '01a2b5d1-b925-7c08-a79f-ee7ab4098bc1', 0, '', '', true, 1482986750246461, 1482986750318052, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b9da-722e-8132-cdfdc533b0d1', 'log', 'pending effect', 2, 2, '', NULL, NULL, 1, -58170621, NULL, 1, '01a2b5d1-b9d5-7644-aa8e-a655854afbc6', 0, '', '', false, 1482986750425956, 1482986750432386, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b5d1-b8f4-7602-8203-fb0d59b2714e', 'log', 'full', 2, 6, '01a2b5d1-b902-7199-81e2-0ed69945a655', NULL, NULL, 1, -1891363684, 1482986750206505, 1, '01a2b5d1-b8f3-7b9b-9359-5c16fb744ec9', 0, '', '', false, 1482986750196259, 1482986750237908, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-b8f3-7b9b-9359-5c16fb744ec9"}'),
	('01a2b5d1-b069-7150-8f11-68cc05419f1f', 'log', 'retried', 5, 5, '', NULL, NULL, 3, -1904766536, NULL, 4, '01a2b5d1-b097-7489-8df1-cdddc0c03067', 0, '', '', false, 1482986748007745, 1482986748093556, 'json', 1, '{"lines":["before","after"],"last":"01a2b5d1-b097-7489-8df1-cdddc0c03067"}'),
	('01a2b5d1-b102-7a7d-addb-5850f49574cf', 'profile', 'zoë', 3, 3, '', NULL, NULL, 2, -1963008276, NULL, 2, '01a2b5d1-b128-7ba7-b88c-7d2c91c5baff', 2, '01a2b5d1-b128-7ba7-b88c-7d2c91c5baff', '', false, 1482986748162417, 1482986748204581, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}');
INSERT INTO public.lockstep_journal (instance_id, revision, expires_at, entry) VALUES
	('01a2b5d1-b102-7a7d-addb-5850f49574cf', 1, 4951946748184065, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
	('01a2b5d1-b102-7a7d-addb-5850f49574cf', 2, 4951946748204581, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
	('01a2b5d1-b295-759c-9763-97c7561b2bc2', 1, 4951946748578415, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2b5d1-b294-85df-a10f-993c8deae1b0"}]}'),
	('01a2b5d1-b295-759c-9763-97c7561b2bc2', 2, 4951946748634819, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO public.lockstep_messages (id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, finished_at, status, result, rejection, error_kind, error_text, meta, caller, priority, history, history_before) VALUES
	('01a2b5d1-b925-7c08-a79f-ee7ab4098bc1', '01a2b5d1-b926-78f3-bd8e-52706f63ced4', 1, 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986750246461, 1482986750246461, 1482986750250615, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b936-73cc-a371-73e2e5673755', '01a2b5d1-b926-78f3-bd8e-52706f63ced4', 2, 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986750262238, 1482986750262238, 1482986750265134, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b9d5-7644-aa8e-a655854afbc6', '01a2b5d1-b9da-722e-8132-cdfdc533b0d1', 1, 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1482986750425956, 1482986750425956, 1482986750432386, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b9a2-71fa-aed8-c5b0148b5e2b', '01a2b5d1-b975-7601-a70a-42118bef385a', 4, 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986750372867, 1482986750372867, 1482986750379100, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2b5d1-b9ba-7197-bc95-09e8b412e457', '01a2b5d1-b9bb-7165-89b2-bc2693b20ebd', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986750394677, 1482986750394677, 1482986750398005, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b9c7-7150-97be-6fbdc33d8d5a', '01a2b5d1-b9c7-7cc1-a066-5924a3cffca8', 1, 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1482986750407657, 1482986750407657, 1482986750414730, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b7f3-795b-a860-b0f232f1b21d', '01a2b5d1-b7f7-7c08-91f1-238788c3e9a0', 1, 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1482986749942472, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b3aa-7d37-a243-42132766f8f8', '01a2b5d1-b39e-7283-bd2c-31bf5a0f86f5', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986748850630, 1482986748850630, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-ab0a-7619-85f1-06a17879af3e', '01a2b5d1-aa56-70a1-8386-c91dcdc0bdb1', 2, 'work_done', '{"effect_id":"01a2b5d1-aa7a-7721-9348-b98d10ee6267","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2b5d1-aa7a-7721-9348-b98d10ee6267"}', 'effect', NULL, NULL, 0, 2, 1482986746655241, 1482986746655241, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-ab0a-7a9f-bbe3-2f6224ccaad0', '01a2b5d1-aab2-715c-8b18-2a1001f839c4', 2, 'work_failed', '{"effect_id":"01a2b5d1-aabe-72c7-83b9-094cf5743950","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1482986746655241, 1482986746655241, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b38f-7d20-8e69-1d1ada926865', '01a2b5d1-b39e-7283-bd2c-31bf5a0f86f5', 1, 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482986748824408, 1482986748850630, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-ba15-7a31-8c5d-b0b80111bf7e', '01a2b5d1-b9bb-7165-89b2-bc2693b20ebd', 3, 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1482986750485624, 1482986750485624, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b25c-704a-96b5-8508e07fd62e', '01a2b5d1-b22f-7428-9aef-5597e5e16f15', 3, 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1482986748508544, 1482986748508544, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b266-7758-bca9-63f953acc78a', '01a2b5d1-b22f-7428-9aef-5597e5e16f15', 4, 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1482986748522138, 1482986748522138, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b7e3-751f-9b49-d4703136719b', '01a2b5d1-b7c0-76bf-b032-ba7bd5ea457e', 2, 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1482986749923297, 1482990349923297, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b7ea-7932-a706-7f2b06b299d6', '01a2b5d1-b7c0-76bf-b032-ba7bd5ea457e', 3, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986749931257, 1482986749931257, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b7f9-7b54-952e-092299f155c3', '01a2b5d1-b7f7-7c08-91f1-238788c3e9a0', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986749946391, 1482986749946391, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b80a-72ab-b299-10e8ea47c37f', '01a2b5d1-b7fd-765e-8487-9032833ce9a1', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986749967755, 1482986749967755, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b7fc-7bc9-b98d-694a128bce07', '01a2b5d1-b7fd-765e-8487-9032833ce9a1', 1, 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482986749949230, 1482991220489581, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b902-7199-81e2-0ed69945a655', '01a2b5d1-b8f4-7602-8203-fb0d59b2714e', 2, 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1482986750210625, 1482986750210625, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b90b-734c-b508-211120ce58fa', '01a2b5d1-b8f4-7602-8203-fb0d59b2714e', 3, 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1482986750223231, 1482986750223231, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b91a-7618-9a48-874832a6a1c1', '01a2b5d1-b8f4-7602-8203-fb0d59b2714e', 4, 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1482986750235086, 1482986750235086, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b91d-75a6-8385-05893c7b34a9', '01a2b5d1-b8f4-7602-8203-fb0d59b2714e', 5, 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1482986750237908, 1482986750237908, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-ba0e-7a40-b86b-6b7411185ebf', '01a2b5d1-b9bb-7165-89b2-bc2693b20ebd', 2, 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1482986750478666, 1482986750478666, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-ba1a-7b7c-b576-871243c896ed', '01a2b5d1-b9bb-7165-89b2-bc2693b20ebd', 4, 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1482986750492200, 1482986750492200, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-ba24-7e7c-82fe-808e9f8721c4', '01a2b5d1-ba00-71b1-8878-1618b7b0c512', 2, 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1482986750501194, 1482986750501194, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-ba30-70c4-b014-13a81804b229', '01a2b5d1-ba00-71b1-8878-1618b7b0c512', 3, 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1482986750512905, 1482986750512905, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-ba36-7c47-98af-b9c982ac89fa', '01a2b5d1-ba00-71b1-8878-1618b7b0c512', 4, 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1482986750520099, 1482986750520099, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-ba40-7c02-9302-21bb5aa401ba', '01a2b5d1-ba44-7088-942d-4f1fec511c98', 1, 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1482986750529534, 1482986750529534, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-ba4c-705b-b360-3e5727226629', '01a2b5d1-ba4d-7e75-85e8-00a272a88c95', 1, 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1482986750540663, 1482986750540663, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2b5d1-b1c6-7d12-8edd-f80ce449ffe0', '01a2b5d1-b1cb-7149-a95e-92471ffdae83', 1, 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1482986748362606, 1482986748362606, 1482986748373467, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b1df-71b4-8ff1-ab18b3b66673', '01a2b5d1-b1e2-7a66-b328-113e92296a0c', 1, 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1482986748386358, 1482986748386358, 1482986748402175, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-aa18-7aa3-970c-8a0c8a072618', '01a2b5d1-aa56-70a1-8386-c91dcdc0bdb1', 1, 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1482986746453005, 1482986746453005, 1482986746498486, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-aaa5-7d72-be53-5c53b6f1d92c', '01a2b5d1-aab2-715c-8b18-2a1001f839c4', 1, 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1482986746543523, 1482986746543523, 1482986746557865, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b282-7cd0-9695-399cf154dbbf', '01a2b5d1-b284-7bec-b10e-f8f2a9c7403d', 1, 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1482986748548123, 1482986748548123, 1482986748558557, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b2be-76a1-a367-627a255887a1', '01a2b5d1-b2c2-7d22-9029-33502053ff5f', 1, 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1482986748610480, 1482986748610480, 1482986748634819, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
	('01a2b5d1-b1f7-70bb-8902-b2f314bb6409', '01a2b5d1-b1f8-72fe-9a6e-2184c7e33dac', 1, 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1482986748407732, 1482986748407732, 1482986748414990, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b20a-749c-b475-a97cc728adb4', '01a2b5d1-b1f8-72fe-9a6e-2184c7e33dac', 2, 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1482986748426360, 1482986748426360, 1482986748440525, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-ab0a-72e0-bfc5-6ec474fddc48', '01a2b5d1-ab22-7164-a5c5-758174046f11', 1, 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482986746655241, 1482986746655241, 1482986746666067, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-afe3-72dd-9b3d-829b75b2e2ad', '01a2b5d1-ab22-7164-a5c5-758174046f11', 2, 'work_failed', '{"effect_id":"01a2b5d1-ab2a-72ca-af93-1cf5144e949b","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1482986747879024, 1482986747879024, 1482986747886024, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b83a-7281-8a6d-2c48ee6470b1', '01a2b5d1-b83b-766d-b6df-d9476bff2f0b', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986750011081, 1482986750011081, 1482986750013964, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b0d4-73c6-a0b5-cbc10aa9058e', '01a2b5d1-b0d7-7214-9f3a-2fc63dd8905e', 1, 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986748118922, 1482986748118922, 1482986748120541, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b004-7393-8a4e-ba74da397cfe', '01a2b5d1-b005-7df9-821b-5832edca064d', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482986747909335, 1482986747922135, 1482986747939166, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b02d-74fe-b3fe-7a25911a007b', '01a2b5d1-b005-7df9-821b-5832edca064d', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482986747949444, 1482986747964052, 1482986747983399, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b057-70f2-9157-9b5ef52efe11', '01a2b5d1-b005-7df9-821b-5832edca064d', 3, 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1482986747991158, 1482986747991158, 1482986747999751, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b066-7110-95ad-58b3f9ccbe45', '01a2b5d1-b069-7150-8f11-68cc05419f1f', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482986748007745, 1482986748007745, 1482986748011867, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b06b-72ad-b568-4d5e86fc30e1', '01a2b5d1-b069-7150-8f11-68cc05419f1f', 2, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986748011867, 1482986748011867, 1482986748023436, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b086-7d45-a83e-5f733161a5c8', '01a2b5d1-b069-7150-8f11-68cc05419f1f', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482986748041075, 1482986748041075, 1482986748079246, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b097-7489-8df1-cdddc0c03067', '01a2b5d1-b069-7150-8f11-68cc05419f1f', 4, 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1482986748069613, 1482986748069613, 1482986748093556, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b0c4-7bf2-8e4f-65a083ace331', '01a2b5d1-b0c8-7996-b26c-c849dce321ae', 1, 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1482986748102528, 1482986748102528, 1482986748113717, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b101-73b0-bb53-db8b6202d22c', '01a2b5d1-b102-7a7d-addb-5850f49574cf', 1, 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1482986748162417, 1482986748162417, 1482986748184065, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b128-7ba7-b88c-7d2c91c5baff', '01a2b5d1-b102-7a7d-addb-5850f49574cf', 2, 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1482986748200742, 1482986748200742, 1482986748204581, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b130-7786-8ca7-3fa7e1cc86a0', '01a2b5d1-b137-7ccd-94c1-94c876f8e08f', 1, 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1482986748215014, 1482986748215014, 1482986748223951, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b149-70f4-ab8d-7f5455f96afa', '01a2b5d1-b14e-73f0-86b4-0606172c11a9', 1, 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1482986748234000, 1482986748234000, 1482986748246490, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b15e-7873-84cb-3fedfaf190d2', '01a2b5d1-b162-7c3e-8b43-17660dde7a42', 1, 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1482986748258453, 1482986748258453, 1482986748271074, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b17a-76df-b873-f5052e7277cf', '01a2b5d1-b17c-714d-81f6-ed29fa507cdc', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1482986748283853, 1482986748283853, 1482986748288462, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b182-744a-94a3-3cb7608b1a5a', '01a2b5d1-b186-7008-bf67-0bf7b3aa54c1', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1482986748292819, 1482986748292819, 1482986748297261, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b18e-7300-b3b9-980fe757edbd', '01a2b5d1-b191-7e5c-989b-b32727dbbc41', 1, 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1482986748303600, 1482986748303600, 1482986748312441, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b19e-7d8a-b02c-2aa53bb265c4', '01a2b5d1-b1a2-790a-8edd-46799ec353a6', 1, 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1482986748319513, 1482986748319513, 1482986748328908, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b1b1-7580-a411-8cc0c9f8c50b', '01a2b5d1-b1b7-7ae6-a932-6d5e992433f4', 1, 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1482986748342872, 1482986748342872, 1482986748350413, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b294-71c4-abca-0c51d34b754d', '01a2b5d1-b295-759c-9763-97c7561b2bc2', 1, 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1482986748564872, 1482986748564872, 1482986748578415, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b5d1-a9ed-7a9c-9a13-68366505e916","now":1798346748564872,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
	('01a2b5d1-b2be-789b-858d-ace03d70f279', '01a2b5d1-b295-759c-9763-97c7561b2bc2', 2, '$done', '{"effect_id":"01a2b5d1-b294-85df-a10f-993c8deae1b0","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1482986748610480, 1482986748610480, 1482986748634819, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b5d1-a9ed-7a9c-9a13-68366505e916","now":1798346748610480,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2b5d1-b294-71c4-abca-0c51d34b754d'),
	('01a2b5d1-b386-73c5-bc3c-0269095bf333', '01a2b5d1-b38a-7b4d-9680-7bfaaf3ed689', 1, 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482986748810445, 1482986748810445, 1482986748812442, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b8c7-7a97-ac42-46d4c6a1c338', '01a2b5d1-b8cc-7767-a5ba-d252a53a6da4', 1, 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986750152755, 1482986750152755, 1482986750160328, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b95e-7064-b01e-84d066a8ee92', '01a2b5d1-b926-78f3-bd8e-52706f63ced4', 3, 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986750302077, 1482986750302077, 1482986750318052, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b974-74eb-aff8-ab50ff2247ec', '01a2b5d1-b975-7601-a70a-42118bef385a', 1, 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986750325052, 1482986750325052, 1482986750336586, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b98f-752f-84d2-2dbe006d9cd9', '01a2b5d1-b975-7601-a70a-42118bef385a', 2, 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986750351317, 1482986750351317, 1482986750358093, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b998-7dec-b6d5-6280802afe2f', '01a2b5d1-b975-7601-a70a-42118bef385a', 3, 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1482986750360876, 1482986750360876, 1482986750366400, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b9e9-709b-9e02-b1e3ef86ee17', '01a2b5d1-b9eb-7485-a5be-51b71cddba78', 1, 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1482986750442460, 1482986750442460, 1482986750454174, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2b5d1-b9fc-7369-b417-8896f9210568', '01a2b5d1-ba00-71b1-8878-1618b7b0c512', 1, 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1482986750462647, 1482986750462647, 1482986750470153, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b21b-7826-a693-e0159d004562', '01a2b5d1-b1f8-72fe-9a6e-2184c7e33dac', 3, 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1482986748443530, 1482986748443530, 1482986748445010, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b221-7986-8235-d90b347c8315', '01a2b5d1-b1f8-72fe-9a6e-2184c7e33dac', 4, 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1482986748449631, 1482986748449631, 1482986748458329, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b22d-7712-b36e-5489963355f0', '01a2b5d1-b22f-7428-9aef-5597e5e16f15', 1, 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1482986748463015, 1482986748463015, 1482986748473408, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b240-7667-968e-c3b088bb140c', '01a2b5d1-b22f-7428-9aef-5597e5e16f15', 2, 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482986748480392, 1482986748480392, 1482986748483711, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b2e7-75ea-8e2f-9712b0befb7b', '01a2b5d1-b2e8-7d0e-94a3-7013ba79a108', 1, 'plan', '{}', 'client', NULL, NULL, 1, 2, 1482986748648359, 1482986748648359, 1482986748654406, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b307-73b3-9929-05b1cb3f7d04', '01a2b5d1-b2c2-7d22-9029-33502053ff5f', 2, 'sent', '{"effect_id":"01a2b5d1-b2da-7ad2-9ffa-2529fec07035","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482986748679235, 1482986748679235, 1482986748691244, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b307-7431-bb25-4dd55febea11', '01a2b5d1-b2c2-7d22-9029-33502053ff5f', 3, 'sent', '{"effect_id":"01a2b5d1-b2da-7abb-b0dd-09dd20124fc6","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482986748679235, 1482986748679235, 1482986748710571, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b7ae-7660-a6ac-f0ba2f7f0631', '01a2b5d1-b7c0-76bf-b032-ba7bd5ea457e', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986749887541, 1482986749887541, 1482986749902866, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b86a-7d6a-a5bc-f4a28afc5e8d', '01a2b5d1-b86b-7ceb-9acb-3dc3cbe715c1', 1, 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1482986750059691, 1482986750059691, 1482986750070592, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b89d-72d1-9a3d-678f896181f5', '01a2b5d1-b89e-74e9-adfe-ccdbe4908961', 1, 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986750110137, 1482986750110137, 1482986750116341, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b8b2-7661-bc58-042e46e36363', '01a2b5d1-b8b3-7d7a-b3ed-95e378652759', 1, 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986750131529, 1482986750131529, 1482986750138992, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b8df-7026-8bd7-955933d6f5eb', '01a2b5d1-b8cc-7767-a5ba-d252a53a6da4', 2, 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986750175001, 1482986750175001, 1482986750180788, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b8ea-7ef5-839d-a2291a612eaa', '01a2b5d1-b8cc-7767-a5ba-d252a53a6da4', 3, 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986750186982, 1482986750186982, 1482986750191732, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2b5d1-b8f3-7b9b-9359-5c16fb744ec9', '01a2b5d1-b8f4-7602-8203-fb0d59b2714e', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986750196259, 1482986750196259, 1482986750198263, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.lockstep_paused (instance_id, paused_at) VALUES
	('01a2b5d1-aa56-70a1-8386-c91dcdc0bdb1', 1482986746594029),
	('01a2b5d1-aab2-715c-8b18-2a1001f839c4', 1482986746617759),
	('01a2b5d1-b83b-766d-b6df-d9476bff2f0b', 1482986750034930),
	('01a2b5d1-b8f4-7602-8203-fb0d59b2714e', 1482986750206505);
INSERT INTO public.lockstep_processes (id, kind, host, pid, metadata, started_at, beat_at, stopped_at, watched_until, questions, state) VALUES
	('01a2b5d1-a9ed-7a9c-9a13-68366505e916', 'runtime', 'example', 25837, '{"types":"83ba5355b549","run":"running"}', 1482986746358140, 1482986750433384, NULL, 0, NULL, 'running');
INSERT INTO public.lockstep_queue_limits (queue, partition_key, full_at, stopped_until) VALUES
	('mails', '/ann', 1482990348648023, 0),
	('mails', '/zoë', 1482990348648023, 0);
INSERT INTO public.lockstep_ready (instance_id, actor_type, priority, due_at) VALUES
	('01a2b5d1-aa56-70a1-8386-c91dcdc0bdb1', 'log', 0, 9223372036854775807),
	('01a2b5d1-aab2-715c-8b18-2a1001f839c4', 'log', 0, 9223372036854775807),
	('01a2b5d1-b7f7-7c08-91f1-238788c3e9a0', 'log', 0, 7258215845678901),
	('01a2b5d1-b8f4-7602-8203-fb0d59b2714e', 'log', 0, 9223372036854775807),
	('01a2b5d1-b7c0-76bf-b032-ba7bd5ea457e', 'log', 0, 1482990349923297),
	('01a2b5d1-b7fd-765e-8487-9032833ce9a1', 'log', 0, 1482991220489581),
	('01a2b5d1-ba00-71b1-8878-1618b7b0c512', 'log', 0, 1482986750501194),
	('01a2b5d1-ba44-7088-942d-4f1fec511c98', 'log', 0, 1482986750529534),
	('01a2b5d1-ba4d-7e75-85e8-00a272a88c95', 'log', 0, 1482986750540663);
INSERT INTO public.lockstep_reminders (id, instance_id, operation, key, actor_type, arguments, "interval", calendar, catch_up, next_at, due_at, tries) VALUES
	(4, '01a2b5d1-b8cc-7767-a5ba-d252a53a6da4', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(5, '01a2b5d1-b8cc-7767-a5ba-d252a53a6da4', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
	(6, '01a2b5d1-b8cc-7767-a5ba-d252a53a6da4', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(2, '01a2b5d1-b89e-74e9-adfe-ccdbe4908961', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1482990350116341, 1482990350116341, 0),
	(3, '01a2b5d1-b8b3-7d7a-b3ed-95e378652759', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1482990350138992, 1482990350138992, 0),
	(1, '01a2b5d1-b2e8-7d0e-94a3-7013ba79a108', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483002000000000, 1483002000000000, 0);
INSERT INTO public.lockstep_revocations ("position", id, principal, session, actor, revoked_at) VALUES
	(0, '', '', '', '', 0),
	(1, '01a2b5d1-b372-7203-b664-8ec2caa76f54', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1482986748790985),
	(2, '01a2b5d1-b37a-71df-ba0d-a8eaa9f6da52', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1482986748796882),
	(3, '01a2b5d1-b37e-7e0b-9282-9e7bfcd626d5', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1482986748799262);
INSERT INTO public.lockstep_row_changes (source, session, n) VALUES
	('sales', 25843, 991037);
INSERT INTO public.lockstep_runs (instance_id, id, actor_type, actor_id, workflow, status, result, rejection, error_kind, error_text, first_sequence, history_id, started_at, ended_at) VALUES
	('01a2b5d1-b295-759c-9763-97c7561b2bc2', '01a2b5d1-b294-71c4-abca-0c51d34b754d', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1482986748578415, NULL);
INSERT INTO public.lockstep_schema_migrations (version, identity, database, installed_at) VALUES
	(1, 'lockstep-go/postgres', '01a2b5d1-a87e-71fc-bb68-7d7a2f78179c', 1482986746284885),
	(2, 'lockstep-go/postgres', '01a2b5d1-a9b0-76b6-a068-8c197e309504', 1482986746298947);
INSERT INTO public.lockstep_sends ("position", id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key, fingerprint, max_attempts, available_at, due_at, tries, meta, caller, priority) VALUES
	(3, '01a2b5d1-b92a-7a2b-bbfa-784610151978', '01a2b5d1-b926-78f3-bd8e-52706f63ced4', '01a2b5d1-b925-7c08-a79f-ee7ab4098bc1', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1482986750250615, 9223372036854775807, 0, NULL, NULL, 0),
	(4, '01a2b5d1-b939-72c3-813c-9e5170dccc7b', '01a2b5d1-b926-78f3-bd8e-52706f63ced4', '01a2b5d1-b936-73cc-a371-73e2e5673755', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1482986750265134, 9223372036854775807, 0, NULL, NULL, 0),
	(5, '01a2b5d1-b96e-70e1-9321-eeef780075a6', '01a2b5d1-b926-78f3-bd8e-52706f63ced4', '01a2b5d1-b95e-7064-b01e-84d066a8ee92', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1482986750318052, 1482986750318052, 0, NULL, NULL, 0),
	(6, '01a2b5d1-b976-7d3d-a865-6b73556c8c4a', '01a2b5d1-b975-7601-a70a-42118bef385a', '01a2b5d1-b974-74eb-aff8-ab50ff2247ec', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1482986750336586, 1482986750336586, 0, NULL, NULL, 0),
	(7, '01a2b5d1-b976-7d84-95b9-003c93128014', '01a2b5d1-b975-7601-a70a-42118bef385a', '01a2b5d1-b974-74eb-aff8-ab50ff2247ec', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1482986750336586, 1482986750336586, 0, NULL, NULL, 0),
	(8, '01a2b5d1-b976-7d98-8ba2-ed4be683e241', '01a2b5d1-b975-7601-a70a-42118bef385a', '01a2b5d1-b974-74eb-aff8-ab50ff2247ec', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1482986750336586, 1482986750336586, 0, NULL, NULL, 0),
	(9, '01a2b5d1-b996-71f7-a24e-20cf721d4791', '01a2b5d1-b975-7601-a70a-42118bef385a', '01a2b5d1-b98f-752f-84d2-2dbe006d9cd9', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482986750358093, 1482986750358093, 0, NULL, NULL, 0),
	(10, '01a2b5d1-b996-722d-8bf8-f0bad7016cc5', '01a2b5d1-b975-7601-a70a-42118bef385a', '01a2b5d1-b98f-752f-84d2-2dbe006d9cd9', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482986750358093, 1482986750358093, 0, NULL, NULL, 0),
	(11, '01a2b5d1-b99e-7594-bd9f-7f4af1cc5c1a', '01a2b5d1-b975-7601-a70a-42118bef385a', '01a2b5d1-b998-7dec-b6d5-6280802afe2f', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1482986750366400, 0, NULL, NULL, 0),
	(12, '01a2b5d1-b9ab-7223-8a71-acf26962f5d5', '01a2b5d1-b975-7601-a70a-42118bef385a', '01a2b5d1-b9a2-71fa-aed8-c5b0148b5e2b', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1482986750379100, 1482986750379100, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
	(2, '01a2b5d1-b92a-7a03-a121-14aa830a82b4', '01a2b5d1-b926-78f3-bd8e-52706f63ced4', '01a2b5d1-b925-7c08-a79f-ee7ab4098bc1', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1482986750250615, 1482990434993936, 1, NULL, NULL, 0);
INSERT INTO public.lockstep_tombstones (instance_id) VALUES
	('01a2b5d1-b22f-7428-9aef-5597e5e16f15');
INSERT INTO public.lockstep_writes (id, digest, expires_at, result) VALUES
	('the key', 'first', 4951946748776473, '"first by Zoë"');
SELECT pg_catalog.setval('public.lockstep_reminders_id_seq', 6, true);
SELECT pg_catalog.setval('public.lockstep_sends_position_seq', 12, true);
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
