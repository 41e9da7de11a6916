-- Format 2, as testdata/app of commit d7421393 has left it. Written by TestWriteDumps; do not edit.
CREATE FUNCTION public.lockstep_live_sales_16a6269b() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  IF current_setting('lockstep.lockstep_live_sales_16a6269b', true) = 'counted' THEN
    RETURN NULL;
  END IF;
  IF (CASE WHEN has_schema_privilege(to_regnamespace('"public"'), 'USAGE')
      THEN EXISTS (SELECT FROM pg_index WHERE indrelid = to_regclass('"public".lockstep_row_changes') AND indisprimary) AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'SELECT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'INSERT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'UPDATE') END) THEN
    INSERT INTO "public".lockstep_row_changes AS c VALUES ('sales/rows', pg_backend_pid(), 1 + (random() * 1048575)::int)
    ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
    PERFORM set_config('lockstep.lockstep_live_sales_16a6269b', 'counted', true);
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION public.lockstep_live_sales_id_d07b9e79() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
  counted text COLLATE "C" := coalesce(current_setting('lockstep.lockstep_live_sales_id_d07b9e79', true), '');
  keys text[] COLLATE "C" := ARRAY[NULL];
  key text COLLATE "C";
  tag text COLLATE "C";
BEGIN
  IF counted = 'all' THEN
    RETURN NULL;
  ELSIF TG_LEVEL = 'ROW' THEN
    BEGIN
      keys := ARRAY[coalesce(OLD."id"::text, ''), coalesce(NEW."id"::text, '')];
      keys := CASE WHEN TG_OP = 'INSERT' THEN keys[2:2] WHEN TG_OP = 'DELETE' OR keys[1] = keys[2] THEN keys[1:1] ELSE keys END;
    EXCEPTION WHEN undefined_column OR datatype_mismatch THEN
      NULL;
    END;
  END IF;
  FOREACH key IN ARRAY keys LOOP
    tag := CASE WHEN key !~ '[^ -~]' THEN '#' || left(encode(sha256(convert_to(lower(rtrim(key)), 'UTF8')), 'hex'), 7) END;
    CONTINUE WHEN strpos(counted, tag) > 0;
    IF octet_length(counted) >= 256 * 8 THEN
      tag := NULL;
    END IF;
    IF (CASE WHEN has_schema_privilege(to_regnamespace('"public"'), 'USAGE')
      THEN EXISTS (SELECT FROM pg_index WHERE indrelid = to_regclass('"public".lockstep_key_changes') AND indisprimary) AND has_table_privilege(to_regclass('"public".lockstep_key_changes'), 'SELECT')
        AND has_table_privilege(to_regclass('"public".lockstep_key_changes'), 'INSERT')
        AND has_table_privilege(to_regclass('"public".lockstep_key_changes'), 'UPDATE') END) THEN
      INSERT INTO "public".lockstep_key_changes AS c VALUES (concat('sales/id/#', right(tag, 1)), pg_backend_pid(), 1 + (random() * 1048575)::int,
        coalesce(tag || lpad(to_hex((random() * 2147483647)::int), 8, '0'), ''))
      ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n,
        recent = coalesce(right(overlay(c.recent PLACING '' FROM strpos(c.recent || tag, tag) FOR 16) || excluded.recent, 256), '');
      counted := set_config('lockstep.lockstep_live_sales_id_d07b9e79', coalesce(counted || tag, 'all'), true);
      EXIT WHEN tag IS NULL;
    END IF;
  END LOOP;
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
CREATE TABLE public.lockstep_key_changes (
    source text NOT NULL COLLATE pg_catalog."C",
    session integer NOT NULL,
    n bigint NOT NULL,
    recent text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C"
)
WITH (fillfactor='50');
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
	(3, 1484075372658845),
	(4, 1484075372733952);
INSERT INTO public.lockstep_audit (id, request_key, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, result) VALUES
	('01a2f6b4-ce1a-79fa-bdc3-58b8922922d0', '01a2f6b4-ce1a-79fa-bdc3-58b8922922d0', 1484075374107845, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2f6b4-ce59-78ea-bd95-7af8a0300af9', '01a2f6b4-ce59-78ea-bd95-7af8a0300af9', 1484075374169925, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2f6b4-d46f-7435-88e8-e8c156b5bf96', '01a2f6b4-d46f-7435-88e8-e8c156b5bf96', 1484075375736649, 'program', '', 'change', 'retry', 'dead_letter', '01a2f6b4-d449-7538-88ff-89ad9879bdce', '', '', NULL, 'done', 'retried', NULL),
	('01a2f6b4-d93d-798c-9e53-08f4c594713e', '01a2f6b4-d93d-798c-9e53-08f4c594713e', 1484075376959786, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
	('01a2f6b4-e490-75f3-9a12-e7da7ebbba7e', '01a2f6b4-e490-75f3-9a12-e7da7ebbba7e', 1484075379856931, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
	('01a2f6b4-e884-7462-b1de-c1c3433cc3f6', '01a2f6b4-e884-7462-b1de-c1c3433cc3f6', 1484075380883924, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL),
	('01a2f6b5-1f4e-7a7f-9e86-606032693883', '01a2f6b5-1f4e-7a7f-9e86-606032693883', 1484075394895730, 'program', '', 'view', 'inspect', 'effect', '', '', '', NULL, 'done', '', NULL),
	('01a2f6b5-1fb4-7808-add3-8bee7862952b', '01a2f6b5-1fb4-7808-add3-8bee7862952b', 1484075394997824, 'program', '', 'change', 'retry', 'effect', '01a2f6b4-ed32-71dc-b171-563eecbc6ac1', '', '', NULL, 'done', 'retried', NULL),
	('01a2f6b5-2227-7937-ad6a-590167217f0e', '01a2f6b5-2227-7937-ad6a-590167217f0e', 1484075395641162, 'program', '', 'change', 'destroy', 'instance', 'job:plain/01a2f6b5-20e3-7257-a9cb-712ec4770fb0', '', '', NULL, 'done', '', NULL);
INSERT INTO public.lockstep_broadcasts (instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared, owner, claimed_at) VALUES
	('01a2f6b4-d60f-7558-92c3-989f947bd4d6', '01a2f6b4-d64f-753a-a958-e55b65f6a4a0', 'profile', 'zoë', 2, 0, '01a2f6b4-d64b-70c1-87e0-a089f2517495', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2f6b4-ca96-72ab-a8b3-2e49698228ef', 1484075376207392);
INSERT INTO public.lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, failed_at, error_kind, error_text, stack, meta, replacement) VALUES
	('01a2f6b4-d398-7377-95de-fcd4c4501067', '01a2f6b4-d3a2-79c5-8df6-0a97889de984', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1484075375520112, 1484075375554409, 1484075375573919, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2f6b4-d449-7538-88ff-89ad9879bdce', '01a2f6b4-d451-7ef6-90aa-c8d7dd8286dd', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075375695421, 1484075375695421, 1484075375700964, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2f6b4-d47c-7e43-ae16-874b72c578a7'),
	('01a2f6b4-d47c-7e43-ae16-874b72c578a7', '01a2f6b4-d451-7ef6-90aa-c8d7dd8286dd', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1484075375741645, 1484075375741645, 1484075375790343, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2f6b4-d56f-7a46-98c1-38f7a8ac4b29', '01a2f6b4-d547-7c6b-aefc-f7bc17f6757c', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1484075376030174, 1484075375983720, 1484075376030174, 'idempotency conflict', 'the idempotency key was used with other arguments by message 01a2f6b4-d50e-71bb-af4b-348735ffd124', '', NULL, ''),
	('01a2f6b4-d3e2-71d9-b639-953409dc55c4', '01a2f6b4-d3a2-79c5-8df6-0a97889de984', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1484075375586093, 1484075375594036, 1484075375620936, 'panic', 'panic: broken', 'main.add', NULL, '');
INSERT INTO public.lockstep_effects (id, instance_id, message_id, name, queue, partition_key, priority, weight, arguments, done, failed, attempts, max_attempts, tried_before, owner, due_at, finished_at, error_kind, error_text, meta, state) VALUES
	('01a2f6b4-dd32-7b00-8e10-4901c5af76b8', '01a2f6b4-dd25-74a3-ab97-17ce170aabbc', '01a2f6b4-dce8-745e-8ac5-d19fea8345bc', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2f6b4-ca96-72ab-a8b3-2e49698228ef', 4953035379343685, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2f6b5-1140-7a77-a0f8-391d9c9f7908', '01a2f6b5-1158-787f-9c36-a6f09d1fd1e3', '01a2f6b5-1140-7a77-a0f8-391d9c9f7908', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, running","fault":"hang"}', NULL, NULL, 1, 36, 0, '01a2f6b4-ca96-72ab-a8b3-2e49698228ef', 4953035391610751, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-1606-7744-babe-f1064dc1c692', '01a2f6b5-160f-761d-b164-554b92bd9159', '01a2f6b5-1606-7744-babe-f1064dc1c692', 'plain', 'plain', '', 0, 0, '{"text":"running its last attempt","fault":"hang in the last attempt"}', NULL, NULL, 2, 2, 0, '01a2f6b4-ca96-72ab-a8b3-2e49698228ef', 4953035394132538, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2f6b5-1caa-7e94-ae44-54738dbf993e', '01a2f6b5-1cd4-78ef-9979-b17c171df247', '01a2f6b5-1caa-7e94-ae44-54738dbf993e', 'plain', 'plain', '', 0, 0, '{"text":"keyed, running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2f6b4-ca96-72ab-a8b3-2e49698228ef', 4953035394453342, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-2bdb-7167-a3fc-5cb035726b2b', '01a2f6b5-2bfe-76c0-b1e1-118279b8e90e', '01a2f6b5-2bdb-7167-a3fc-5cb035726b2b', 'with_key', 'with_key', '', 0, 0, '{"text":"key running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2f6b4-ca96-72ab-a8b3-2e49698228ef', 4953035398250985, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-1e39-76b7-98bb-ee9ed17d4cca', '01a2f6b5-1e64-7da4-abb4-6432d4f5e9d2', '01a2f6b5-1e39-76b7-98bb-ee9ed17d4cca', 'plain', 'plain', '', 0, 0, '{"text":"traced"}', NULL, NULL, 0, 2, 0, NULL, 1484075394813266, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
	('01a2f6b4-ed32-71dc-b171-563eecbc6ac1', '01a2f6b4-ed32-7d3b-ae83-16d36a9f0f90', '01a2f6b4-ed32-71dc-b171-563eecbc6ac1', 'plain', 'plain', '', 0, 0, '{"text":"retried by an operator","fault":"give up"}', NULL, NULL, 1, 2, 1, NULL, 1484075395027137, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2f6b5-2667-71f1-b400-62bee495b3c5', '01a2f6b5-2671-7838-b221-c8f733269b94', '01a2f6b5-2667-71f1-b400-62bee495b3c5', 'with_key', 'with_key', '', 0, 0, '{"text":"key postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078997380802, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2f6b5-1efc-8001-94fe-93f28eb59090', '01a2f6b5-1f1f-717b-ab88-bfbd7214d570', '01a2f6b5-1efc-78ff-87f5-f7e979ffad90', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1484075395055095, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-2de0-7045-bc73-0003d040b133', '01a2f6b5-2df4-7377-a0eb-69413374871e', '01a2f6b5-2de0-7045-bc73-0003d040b133', 'with_key', 'with_key', '', 0, 0, '{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1484075398866772, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-35de-7e97-a651-1d0f2ef5d642', '01a2f6b5-35d1-7020-8847-67e101cae9b6', '01a2f6b5-35ce-73c2-95bf-23a592578029', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1484075400670905, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-3628-7576-9535-2e754dcb7775', '01a2f6b5-361c-705f-b27b-7c86dd96bab0', '01a2f6b5-35ee-7c13-9970-961ffb96fee1', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1484075400744311, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
	('01a2f6b5-35b7-7025-8aaa-f311fb457980', '01a2f6b5-35ab-7255-87ff-9f73aff8e50b', '01a2f6b5-359c-7c8d-85e4-b0c9d606627f', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2f6b4-ca96-72ab-a8b3-2e49698228ef', 4953035400647738, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-2cce-758a-a4b5-0e50a75eee65', '01a2f6b5-2d13-798c-a6b1-af071f2a7e67', '01a2f6b5-2cce-758a-a4b5-0e50a75eee65', 'with_key', 'with_key', '', 0, 0, '{"text":"key replaced while it runs, first","fault":"hang"}', NULL, NULL, 1, 0, 0, '01a2f6b4-ca96-72ab-a8b3-2e49698228ef', 4953035398494586, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b4-da9c-7e02-a872-7aa1f767ba7a', '01a2f6b4-da5d-74d2-a746-6123a07eb16b', '01a2f6b4-da3b-764b-8ad5-538164e53d0e', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1484075377308974, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b4-da9c-7e15-8322-1304d8b44e05', '01a2f6b4-da5d-74d2-a746-6123a07eb16b', '01a2f6b4-da3b-764b-8ad5-538164e53d0e', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1484075377308974, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b4-e537-738f-bd10-a9070629bac6', '01a2f6b4-e519-7342-8343-947a09e260fb', '01a2f6b4-e4fb-72eb-b3f5-86ae4033a189', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1484078980129544, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2f6b4-ed53-780a-89c9-cafc09d71be7', '01a2f6b4-ed7b-76df-affc-d7d02fa6004e', '01a2f6b4-ed53-780a-89c9-cafc09d71be7', 'plain', 'plain', '', 0, 0, '{"text":"postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078984088779, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2f6b4-eebd-7728-a084-da9d3bed6713', '01a2f6b4-eeed-70ae-83ab-9c86d2bd951a', '01a2f6b4-eebd-7728-a084-da9d3bed6713', 'plain', 'plain', '', 0, 0, '{"text":"keyed, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078985020040, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2f6b4-ef11-8003-b638-01951b6ec08b', '01a2f6b4-ef25-7f1b-8887-0ef181813ae7', '01a2f6b4-ef11-7344-bfea-57114220fe2f', 'plain', 'plain', '', 0, 0, '{"text":"list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078986383688, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2f6b4-ef71-8002-b829-c3eadea89505', '01a2f6b4-efa2-7c0a-92aa-9daaadea6fcc', '01a2f6b4-ef71-7ec5-9b20-d0b3030c372d', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078987714862, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2f6b5-0579-77a6-94b5-be6084e74edc', '01a2f6b5-0593-79a1-9466-f072d09985c6', '01a2f6b5-0579-77a6-94b5-be6084e74edc', 'limited', 'hourly', '/backoff', 0, 1, '{"text":"backoff: failed once","fault":"fail"}', NULL, NULL, 1, 36, 0, NULL, 1484075390069987, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2f6b5-05cb-706b-8c12-130052ec59f4', '01a2f6b5-05dc-7a62-83d9-4218a6e2f6e6', '01a2f6b5-05cb-706b-8c12-130052ec59f4', 'limited', 'hourly', '/stop', 0, 1, '{"text":"stop: postponed","fault":"postpone"}', NULL, NULL, 0, 36, 0, NULL, 1484078989181098, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2f6b5-100c-7a16-8f33-f829d49b63a0', '01a2f6b5-103a-7be1-8447-57fc386f6c6b', '01a2f6b5-100c-7a16-8f33-f829d49b63a0', 'limited', 'hourly', '/rate', 0, 1, '{"text":"rate: waiting"}', NULL, NULL, 0, 36, 0, NULL, 1484075391050996, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-1382-7b46-9acd-2ae2a3a0e507', '01a2f6b5-138a-7a32-83b0-f1892dbfc263', '01a2f6b5-1382-7b46-9acd-2ae2a3a0e507', 'serial', 'one_by_one', '/', 1, 1, '{"text":"serial, low"}', NULL, NULL, 0, 36, 0, NULL, 1484075391914032, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-2623-7867-af6b-06d73d41a957', '01a2f6b5-2632-756c-b264-8b547f031ab0', '01a2f6b5-2623-7867-af6b-06d73d41a957', 'with_key', 'with_key', '', 0, 0, '{"text":"key given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4953035397013794, 1484075397167629, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2f6b5-1403-78bb-8d28-889a153e178d', '01a2f6b5-140a-7afc-9547-f656e9cbc467', '01a2f6b5-1403-78bb-8d28-889a153e178d', 'serial', 'one_by_one', '/', -1, 1, '{"text":"serial, high"}', NULL, NULL, 0, 36, 0, NULL, 1484075392025174, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-13a7-7d0a-84b7-6626304129c7', '01a2f6b5-13b6-7ea3-9157-4f95a8ddb6bb', '01a2f6b5-13a7-7d0a-84b7-6626304129c7', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, normal"}', NULL, NULL, 0, 36, 0, NULL, 1484075392154147, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-1de8-7078-9342-ea4f2990e49e', '01a2f6b5-1e14-7d99-bd00-58f6a6c488c4', '01a2f6b5-1de8-7078-9342-ea4f2990e49e', 'plain', 'plain', '', 0, 0, '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1484075394618066, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-1e88-7102-afae-6409de5aa871', '01a2f6b5-1ea6-7be4-8b06-90f4bad784b0', '01a2f6b5-1e88-7102-afae-6409de5aa871', 'plain', 'plain', '', 0, 0, '{"text":"keyed, waiting"}', NULL, NULL, 0, 2, 0, NULL, 1484075395003829, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b5-1efc-8000-94fe-93f28eb59090', '01a2f6b5-1f1f-717b-ab88-bfbd7214d570', '01a2f6b5-1efc-78ff-87f5-f7e979ffad90', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1484075395055095, NULL, NULL, NULL, NULL, 'pending'),
	('01a2f6b4-ced6-7905-85e9-d568810240ac', '01a2f6b4-cece-7e4e-b419-4102237d5932', '01a2f6b4-ceb7-7349-823c-68becc3087b6', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4953035375376715, 1484075375444938, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2f6b4-ec88-73e1-9547-7acd7561ff3e', '01a2f6b4-ec9c-7e77-91a4-22eb83ef0543', '01a2f6b4-ec88-73e1-9547-7acd7561ff3e', 'plain', 'plain', '', 0, 0, '{"text":"given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4953035382102874, 1484075382832526, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2f6b4-ee83-751e-9b34-d1d91d3f90ae', '01a2f6b4-ee98-76d0-af53-e24c17d89c07', '01a2f6b4-ee83-751e-9b34-d1d91d3f90ae', 'plain', 'plain', '', 0, 0, '{"text":"keyed, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4953035384204811, 1484075384578746, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2f6b4-ef11-8002-b638-01951b6ec08b', '01a2f6b4-ef25-7f1b-8887-0ef181813ae7', '01a2f6b4-ef11-7344-bfea-57114220fe2f', 'plain', 'plain', '', 0, 0, '{"text":"list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4953035385219644, 1484075385490900, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2f6b4-ef71-8001-b829-c3eadea89505', '01a2f6b4-efa2-7c0a-92aa-9daaadea6fcc', '01a2f6b4-ef71-7ec5-9b20-d0b3030c372d', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4953035387397041, 1484075387485993, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2f6b4-ecb1-79c6-9ffc-fda6233275c7', '01a2f6b4-ece5-7782-a227-da7455a7e1ab', '01a2f6b4-ecb1-79c6-9ffc-fda6233275c7', 'plain', 'plain', '', 0, 0, '{"text":"exhausted","fault":"fail"}', NULL, NULL, 2, 2, 0, NULL, 4953035387862571, 1484075387970759, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed');
INSERT INTO public.lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, head_id, owner, token, generation, lease_until, paused_at, revision, message_id, broadcast_revision, broadcast_message_id, history_id, active, created_at, last_used_at, codec, state_version, state) VALUES
	('01a2f6b4-d675-78b6-822d-f6791a389955', 'log', 'a', 2, 2, '', NULL, NULL, 1, -789814583, NULL, 1, '01a2f6b4-d66b-789e-9b6e-ce9713a8edeb', 0, '', '', false, 1484075376241977, 1484075376255715, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-d66b-789e-9b6e-ce9713a8edeb"}'),
	('01a2f6b4-d69a-7a7d-ae82-46a3803e98b7', 'log', 'A', 2, 2, '', NULL, NULL, 1, -2078561684, NULL, 1, '01a2f6b4-d687-7099-ae39-305e95f8ca0d', 0, '', '', false, 1484075376265159, 1484075376296535, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-d687-7099-ae39-305e95f8ca0d"}'),
	('01a2f6b4-d9ed-73d6-a591-2fe48aef575e', 'log', 'reborn', 2, 2, '', NULL, NULL, 1, -896175038, NULL, 1, '01a2f6b4-d9e2-72cd-8afc-694106430ba4', 0, '', '', false, 1484075377125905, 1484075377148437, 'json', 1, '{"lines":["second life"],"last":"01a2f6b4-d9e2-72cd-8afc-694106430ba4"}'),
	('01a2f6b4-dd25-74a3-ab97-17ce170aabbc', 'log', 'last effect', 2, 2, '', NULL, NULL, 1, -63906594, NULL, 1, '01a2f6b4-dce8-745e-8ac5-d19fea8345bc', 0, '', '', false, 1484075377898812, 1484075377970679, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b4-e2c8-7a48-a190-9a8cff757eb5', 'log', 'delayed', 2, 4, '01a2f6b4-e2ff-7778-b7ed-06ccd6b843a4', NULL, NULL, 1, -1044881366, NULL, 1, '01a2f6b4-e2b8-7468-8eba-ae7800838c73', 0, '', '', false, 1484075379384771, 1484075379480242, 'json', 1, '{"lines":["before"],"last":"01a2f6b4-e2b8-7468-8eba-ae7800838c73"}'),
	('01a2f6b4-e32f-7585-851a-f051b217856d', 'log', 'future', 1, 3, '01a2f6b4-e32d-75d7-98b2-4bcdc98100f4', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075379502329, 1484075379541600, 'json', 0, NULL),
	('01a2f6b4-e37f-74a5-9c70-69dbfea05239', 'log', 'backoff', 1, 3, '01a2f6b4-e372-7e48-a04f-5b6aba4e7745', NULL, NULL, 1, -959499993, NULL, 0, '', 0, '', '', false, 1484075379572937, 1484075379597903, 'json', 0, NULL),
	('01a2f6b4-e46b-75cf-9a5c-dacdda98683e', 'log', 'paused and idle', 2, 2, '', NULL, NULL, 1, -599425028, 1484075379886949, 1, '01a2f6b4-e45c-7826-8895-ba5fc16be802', 0, '', '', false, 1484075379805181, 1484075379886949, 'json', 1, '{"lines":["before"],"last":"01a2f6b4-e45c-7826-8895-ba5fc16be802"}'),
	('01a2f6b4-d6bc-7a21-b79c-6f2c1ec81c21', 'log', 'a ', 2, 2, '', NULL, NULL, 1, -1309524570, NULL, 1, '01a2f6b4-d6ab-7934-9bde-42f44948295f', 0, '', '', false, 1484075376308090, 1484075376362976, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-d6ab-7934-9bde-42f44948295f"}'),
	('01a2f6b4-d701-7a5e-8d7b-13e56197875d', 'log', 'á', 2, 2, '', NULL, NULL, 1, -1294264682, NULL, 1, '01a2f6b4-d6f5-767a-b894-a68cddad72c9', 0, '', '', false, 1484075376374938, 1484075376399226, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-d6f5-767a-b894-a68cddad72c9"}'),
	('01a2f6b4-d736-7100-94b3-5beacb53aa1f', 'log', 'á', 2, 2, '', NULL, NULL, 1, -1877546792, NULL, 1, '01a2f6b4-d720-7280-861c-d5a3a9fb905d', 0, '', '', false, 1484075376430807, 1484075376462775, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-d720-7280-861c-d5a3a9fb905d"}'),
	('01a2f6b4-d75e-7b43-a363-91ae485b4f30', 'log', '🙂', 2, 2, '', NULL, NULL, 1, -728554084, NULL, 1, '01a2f6b4-d75d-7920-b0f9-0e2e3a55e182', 0, '', '', false, 1484075376478584, 1484075376490721, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-d75d-7920-b0f9-0e2e3a55e182"}'),
	('01a2f6b4-d780-7d4a-b463-2d92296293ca', 'log', '🙃', 2, 2, '', NULL, NULL, 1, -1208876808, NULL, 1, '01a2f6b4-d770-7665-b935-7c23eb46238d', 0, '', '', false, 1484075376498101, 1484075376530868, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-d770-7665-b935-7c23eb46238d"}'),
	('01a2f6b4-d79e-7eda-95ae-31ad5da0df32', 'log', '''"\%_/;--', 2, 2, '', NULL, NULL, 1, -1902771786, NULL, 1, '01a2f6b4-d79b-7215-bc43-ff1a1b5ffc81', 0, '', '', false, 1484075376539878, 1484075376551127, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-d79b-7215-bc43-ff1a1b5ffc81"}'),
	('01a2f6b4-d7d3-72d6-9ecf-e21824cd81c8', 'log', 'NULL', 2, 2, '', NULL, NULL, 1, -1585188015, NULL, 1, '01a2f6b4-d7ae-76d6-adfe-8ad8d76f82c7', 0, '', '', false, 1484075376566341, 1484075376600620, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-d7ae-76d6-adfe-8ad8d76f82c7"}'),
	('01a2f6b4-d840-776e-b528-b0122495d40e', 'log', 'results', 5, 5, '', NULL, NULL, 4, -943685698, NULL, 3, '01a2f6b4-d89b-70b9-bef9-7d55bf608fb7', 0, '', '', false, 1484075376696927, 1484075376838821, 'json', 1, '{"lines":["a","A","a "],"last":"01a2f6b4-d89b-70b9-bef9-7d55bf608fb7"}'),
	('01a2f6b4-da0a-78d6-8fe7-89530bc2854d', 'order', 'order', 3, 3, '', NULL, NULL, 2, -1022133689, NULL, 2, '01a2f6b4-da5e-77ba-8e3a-92ca3c8217ea', 0, '', '01a2f6b4-da5e-77ba-8e3a-92ca3c8217ea', false, 1484075377160366, 1484075377312687, 'json', 1, '{"lines":["waiting"],"last":""}'),
	('01a2f6b4-da5d-74d2-a746-6123a07eb16b', 'mailer', 'mailer', 4, 4, '', NULL, NULL, 2, -1305800416, NULL, 3, '01a2f6b4-dabc-727d-9eea-fbf2b5210a5e', 0, '', '', false, 1484075377218802, 1484075377448506, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
	('01a2f6b4-e6a9-79a5-9a53-6399ed0d62d8', 'log', 'repeating', 2, 2, '', NULL, NULL, 1, -1820621737, NULL, 1, '01a2f6b4-e66b-7b65-8c68-d9a4c521187d', 0, '', '', false, 1484075380333539, 1484075380412410, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b5-23e8-7573-b0fb-d67b6bca2f9d', 'job:plain', 'many-5e98b276-96bc-42fb-87e5-cf74379c3e1d', 1, 2, '01a2f6b5-23d0-7019-8d24-ec4984d9ba8f', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075396050075, 1484075396050075, 'json', 0, NULL),
	('01a2f6b5-2bfe-76c0-b1e1-118279b8e90e', 'job:with_key', 'for-key running', 2, 2, '', NULL, NULL, 1, -965832049, NULL, 1, '01a2f6b5-2bdb-7167-a3fc-5cb035726b2b', 0, '', '', false, 1484075398107803, 1484075398161778, 'json', 1, '{"effects":["01a2f6b5-2bdb-7167-a3fc-5cb035726b2b"]}'),
	('01a2f6b5-38c4-78af-86d5-a516834a3f0f', 'job:plain', '01a2f6b5-38c2-7c7d-8b6f-ecec48fe021b', 1, 2, '01a2f6b5-38c2-7c7d-8b6f-ecec48fe021b', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075401411298, 1484075401411298, 'json', 0, NULL),
	('01a2f6b4-e827-76d1-87e0-b6836e5cb30d', 'log', 'full', 2, 6, '01a2f6b4-e91d-74d0-9a90-0a135f8384e0', NULL, NULL, 1, -747681215, 1484075380927872, 1, '01a2f6b4-e80f-754d-9f1f-5d24db2f58f5', 0, '', '', false, 1484075380769371, 1484075381181580, 'json', 1, '{"lines":["before"],"last":"01a2f6b4-e80f-754d-9f1f-5d24db2f58f5"}'),
	('01a2f6b4-ec7e-7d17-bc6e-63c388f3cef3', 'job:plain', '01a2f6b4-ec72-7ae1-b309-b3feb508a212', 2, 2, '', NULL, NULL, 1, -904569014, NULL, 1, '01a2f6b4-ec72-7ae1-b309-b3feb508a212', 0, '', '', false, 1484075381884475, 1484075381911842, 'json', 1, '{"effects":["01a2f6b4-ec72-7ae1-b309-b3feb508a212"]}'),
	('01a2f6b4-e519-7342-8343-947a09e260fb', 'log', 'postponed effect', 2, 2, '', NULL, NULL, 1, -198695067, NULL, 1, '01a2f6b4-e4fb-72eb-b3f5-86ae4033a189', 0, '', '', false, 1484075379964548, 1484075380032448, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b4-ed7b-76df-affc-d7d02fa6004e', 'job:plain', '01a2f6b4-ed53-780a-89c9-cafc09d71be7', 2, 2, '', NULL, NULL, 1, -287236418, NULL, 1, '01a2f6b4-ed53-780a-89c9-cafc09d71be7', 0, '', '', false, 1484075382106961, 1484075382645516, 'json', 1, '{"effects":["01a2f6b4-ed53-780a-89c9-cafc09d71be7"]}'),
	('01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', 'log', 'other sender', 5, 5, '', NULL, NULL, 4, -1187268518, NULL, 1, '01a2f6b4-eae7-707f-8d11-b41bb2199920', 0, '', '', false, 1484075381483821, 1484075381835744, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b4-ec9c-7e77-91a4-22eb83ef0543', 'job:plain', '01a2f6b4-ec88-73e1-9547-7acd7561ff3e', 2, 2, '', NULL, NULL, 1, -1555063702, NULL, 1, '01a2f6b4-ec88-73e1-9547-7acd7561ff3e', 0, '', '', false, 1484075381911842, 1484075382066691, 'json', 1, '{"effects":["01a2f6b4-ec88-73e1-9547-7acd7561ff3e"]}'),
	('01a2f6b4-ece5-7782-a227-da7455a7e1ab', 'job:plain', '01a2f6b4-ecb1-79c6-9ffc-fda6233275c7', 2, 2, '', NULL, NULL, 1, -113598155, NULL, 1, '01a2f6b4-ecb1-79c6-9ffc-fda6233275c7', 0, '', '', false, 1484075381939900, 1484075382404643, 'json', 1, '{"effects":["01a2f6b4-ecb1-79c6-9ffc-fda6233275c7"]}'),
	('01a2f6b4-ed32-7d3b-ae83-16d36a9f0f90', 'job:plain', '01a2f6b4-ed32-71dc-b171-563eecbc6ac1', 2, 2, '', NULL, NULL, 1, -1108182842, NULL, 1, '01a2f6b4-ed32-71dc-b171-563eecbc6ac1', 0, '', '', false, 1484075382066691, 1484075382545873, 'json', 1, '{"effects":["01a2f6b4-ed32-71dc-b171-563eecbc6ac1"]}'),
	('01a2f6b4-ef25-7f1b-8887-0ef181813ae7', 'job:plain', 'many-75fe242e-4258-4427-996c-d6a87602ead2', 2, 2, '', NULL, NULL, 1, -1813267223, NULL, 1, '01a2f6b4-ef11-7344-bfea-57114220fe2f', 0, '', '', false, 1484075382545873, 1484075383311649, 'json', 1, '{"effects":null,"lists":{"01a2f6b4-ef11-7344-bfea-57114220fe2f":4}}'),
	('01a2f6b5-0570-782e-a283-ca2c8dba32b4', 'job:limited', '01a2f6b5-0554-7627-adae-667b1e1cf10e', 2, 2, '', NULL, NULL, 1, -457679403, NULL, 1, '01a2f6b5-0554-7627-adae-667b1e1cf10e', 0, '', '', false, 1484075388257906, 1484075388283562, 'json', 1, '{"effects":["01a2f6b5-0554-7627-adae-667b1e1cf10e"]}'),
	('01a2f6b5-0593-79a1-9466-f072d09985c6', 'job:limited', '01a2f6b5-0579-77a6-94b5-be6084e74edc', 2, 2, '', NULL, NULL, 1, -112154345, NULL, 1, '01a2f6b5-0579-77a6-94b5-be6084e74edc', 0, '', '', false, 1484075388283562, 1484075388424874, 'json', 1, '{"effects":["01a2f6b5-0579-77a6-94b5-be6084e74edc"]}'),
	('01a2f6b5-05dc-7a62-83d9-4218a6e2f6e6', 'job:limited', '01a2f6b5-05cb-706b-8c12-130052ec59f4', 2, 2, '', NULL, NULL, 1, -245487660, NULL, 1, '01a2f6b5-05cb-706b-8c12-130052ec59f4', 0, '', '', false, 1484075388364337, 1484075388489217, 'json', 1, '{"effects":["01a2f6b5-05cb-706b-8c12-130052ec59f4"]}'),
	('01a2f6b5-2671-7838-b221-c8f733269b94', 'job:with_key', 'for-key postponed', 2, 2, '', NULL, NULL, 1, -1669374728, NULL, 1, '01a2f6b5-2667-71f1-b400-62bee495b3c5', 0, '', '', false, 1484075396712527, 1484075396863091, 'json', 1, '{"effects":["01a2f6b5-2667-71f1-b400-62bee495b3c5"]}'),
	('01a2f6b5-3668-784e-9231-9ae423c55a7e', 'log', 'ready', 2, 5, '01a2f6b5-375e-7025-8790-a8eab6199b99', NULL, NULL, 1, -1773889356, NULL, 1, '01a2f6b5-3637-7de9-937e-fa5daa3aee85', 0, '', '', false, 1484075400796608, 1484075401132147, 'json', 1, '{"lines":["1"],"last":"01a2f6b5-3637-7de9-937e-fa5daa3aee85"}'),
	('01a2f6b5-37f2-733c-992c-c759fb2e5587', 'log', 'traced message', 1, 2, '01a2f6b5-37ef-75ae-9a65-4acfeda8cabd', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075401201348, 1484075401201348, 'json', 0, NULL),
	('01a2f6b5-3805-71eb-aa4b-5eb1c2076273', 'job:plain', '01a2f6b5-37fa-7109-8cb5-d8973610ddbe', 1, 2, '01a2f6b5-37fa-7109-8cb5-d8973610ddbe', '01a2f6b4-ca96-72ab-a8b3-2e49698228ef', 'token-0', 1, 4953035401403499, NULL, 0, '', 0, '', '', true, 1484075401218848, 1484075401403499, 'json', 0, NULL),
	('01a2f6b5-38d4-7ceb-b638-277f3424d73f', 'job:plain', 'key-69afabc72c9eab5084ed120906689214', 1, 2, '01a2f6b5-38cd-7ea8-94e8-71337de797aa', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075401422815, 1484075401422815, 'json', 0, NULL),
	('01a2f6b5-138a-7a32-83b0-f1892dbfc263', 'job:serial', '01a2f6b5-1382-7b46-9acd-2ae2a3a0e507', 2, 2, '', NULL, NULL, 1, -1529591290, NULL, 1, '01a2f6b5-1382-7b46-9acd-2ae2a3a0e507', 0, '', '', false, 1484075391880319, 1484075391914032, 'json', 1, '{"effects":["01a2f6b5-1382-7b46-9acd-2ae2a3a0e507"]}'),
	('01a2f6b5-140a-7afc-9547-f656e9cbc467', 'job:serial', '01a2f6b5-1403-78bb-8d28-889a153e178d', 2, 2, '', NULL, NULL, 1, -1576509455, NULL, 1, '01a2f6b5-1403-78bb-8d28-889a153e178d', 0, '', '', false, 1484075392010372, 1484075392025174, 'json', 1, '{"effects":["01a2f6b5-1403-78bb-8d28-889a153e178d"]}'),
	('01a2f6b5-13b6-7ea3-9157-4f95a8ddb6bb', 'job:serial', '01a2f6b5-13a7-7d0a-84b7-6626304129c7', 2, 2, '', NULL, NULL, 1, -487887452, NULL, 1, '01a2f6b5-13a7-7d0a-84b7-6626304129c7', 0, '', '', false, 1484075391914032, 1484075392154147, 'json', 1, '{"effects":["01a2f6b5-13a7-7d0a-84b7-6626304129c7"]}'),
	('01a2f6b5-160f-761d-b164-554b92bd9159', 'job:plain', '01a2f6b5-1606-7744-babe-f1064dc1c692', 2, 2, '', NULL, NULL, 1, -1087291888, NULL, 1, '01a2f6b5-1606-7744-babe-f1064dc1c692', 0, '', '', false, 1484075392522969, 1484075392538130, 'json', 1, '{"effects":["01a2f6b5-1606-7744-babe-f1064dc1c692"]}'),
	('01a2f6b5-3580-79dd-9b73-2e9fd8bdd7e0', 'log', 'turn', 2, 5, '01a2f6b5-3717-7011-ae76-c0a633de637b', '01a2f6b4-ca96-72ab-a8b3-2e49698228ef', '01a2f6b5-3716-7ea6-ab48-a83a5111e52d-0', 2, 4953035400984123, NULL, 1, '01a2f6b5-356f-7c40-92e8-d2acbb2fbbc2', 0, '', '', true, 1484075400560241, 1484075401046603, 'json', 1, '{"lines":["before"],"last":"01a2f6b5-356f-7c40-92e8-d2acbb2fbbc2"}'),
	('01a2f6b5-2e19-775e-894c-67fce109ddc9', 'job:with_key', 'for-key moved', 3, 3, '', NULL, NULL, 1, -1897781608, NULL, 2, '01a2f6b5-2e5b-7787-9d41-8688e3a1af46', 0, '', '', true, 1484075398667614, 1484075399068974, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b5-2e5b-7787-9d41-8688e3a1af46","input":{"text":"key moved, second"},"due":"2027-01-08T20:09:58.748388Z"}}'),
	('01a2f6b5-2fb5-76ad-bd55-6414290a4f24', 'job:with_key', 'for-key for the new process', 2, 2, '', NULL, NULL, 1, -1951317799, NULL, 1, '01a2f6b5-2f90-7bf1-949f-43d760bf7345', 0, '', '', false, 1484075399068974, 1484075400200099, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b5-2f90-7bf1-949f-43d760bf7345","input":{"text":"key for the new process, first"},"due":"2027-01-08T20:09:59.068974Z"}}'),
	('01a2f6b5-37e4-7dc2-83f7-e73633a6f06e', 'log', 'never ran', 1, 2, '01a2f6b5-37b9-78f7-b8a4-c57d6c2dfd03', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075401182851, 1484075401182851, 'json', 0, NULL),
	('01a2f6b5-38ef-74ae-9ae8-154e8d649378', 'job:plain', 'many-87f0054e-0698-4351-9426-2f7ca0f3e5ce', 1, 2, '01a2f6b5-38dd-7c3b-8ff1-4cdcbd9771cf', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075401452156, 1484075401452156, 'json', 0, NULL),
	('01a2f6b5-2f77-7375-aca2-a9ffa613d230', 'job:with_key', 'for-key with an unhandled call', 2, 3, '01a2f6b5-39f1-7345-9cf4-7cb35f119d48', NULL, NULL, 1, -73858733, NULL, 1, '01a2f6b5-2f63-7661-a617-d471efa7356d', 0, '', '', false, 1484075399012217, 1484075401713401, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b5-2f63-7661-a617-d471efa7356d","input":{"text":"key with an unhandled call, first"},"due":"2027-01-08T20:09:59.012217Z"}}'),
	('01a2f6b5-2f39-73d3-986d-31da98e4da3b', 'job:with_key', 'for-key with an unhandled cancel', 2, 3, '01a2f6b5-39f6-7bb2-8e91-e903c2be76e7', NULL, NULL, 1, -1154711705, NULL, 1, '01a2f6b5-2f18-7710-9e4c-5cca32cc6b89', 0, '', '', false, 1484075398946919, 1484075401718880, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b5-2f18-7710-9e4c-5cca32cc6b89","input":{"text":"key with an unhandled cancel"},"due":"2027-01-08T20:09:58.946919Z"}}'),
	('01a2f6b4-d3a2-79c5-8df6-0a97889de984', 'log', 'dead', 4, 4, '', NULL, NULL, 5, -1242774543, NULL, 3, '01a2f6b4-d424-7405-a608-477b04252d7e', 0, '', '', false, 1484075375520112, 1484075375663307, 'json', 1, '{"lines":["alive"],"last":"01a2f6b4-d424-7405-a608-477b04252d7e"}'),
	('01a2f6b5-2ed4-7f24-9fed-fdc36af5ea82', 'job:with_key', 'for-key in the future', 2, 2, '', NULL, NULL, 1, -772284188, NULL, 1, '01a2f6b5-2ed1-7780-8a2f-bf66904aa0e4', 0, '', '', false, 1484075398866772, 1484075399505664, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b5-2ed1-7780-8a2f-bf66904aa0e4","input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}'),
	('01a2f6b5-2f05-7cdd-83cb-87f587879bf0', 'job:with_key', 'for-key cancelled', 3, 3, '', NULL, NULL, 1, -1268408591, NULL, 2, '01a2f6b5-300a-7e28-8d71-0e5868b1b3e4', 0, '', '', true, 1484075398907179, 1484075399743093, 'json', 1, '{"effects":null}'),
	('01a2f6b5-35ab-7255-87ff-9f73aff8e50b', 'log', 'effect', 2, 2, '', NULL, NULL, 1, -1790264629, NULL, 1, '01a2f6b5-359c-7c8d-85e4-b0c9d606627f', 0, '', '', false, 1484075400617432, 1484075400630960, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b5-35d1-7020-8847-67e101cae9b6', 'log', 'pending effect', 2, 2, '', NULL, NULL, 1, -1266894397, NULL, 1, '01a2f6b5-35ce-73c2-95bf-23a592578029', 0, '', '', false, 1484075400656869, 1484075400670905, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b5-361c-705f-b27b-7c86dd96bab0', 'log', 'traced effect', 2, 2, '', NULL, NULL, 1, -1463925941, NULL, 1, '01a2f6b5-35ee-7c13-9970-961ffb96fee1', 0, '', '', false, 1484075400690846, 1484075400744311, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b5-396e-7b84-aaa8-ed97ea120d7b', 'job:plain', '01a2f6b5-392b-7f3c-a272-d12576616855', 1, 2, '01a2f6b5-392b-7f3c-a272-d12576616855', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075401572269, 1484075401572269, 'json', 0, NULL),
	('01a2f6b5-399a-76a9-a104-d8d2cbccfd1f', 'job:plain', 'key-e6f99580b64310855655b24cc19a8986', 1, 2, '01a2f6b5-398f-7644-8765-0f1aa1b0771a', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075401625767, 1484075401625767, 'json', 0, NULL),
	('01a2f6b5-39c8-73ea-88b8-32a5cc21d57d', 'job:plain', 'many-cc1458d0-ea86-4ffd-8123-2f0f3340a569', 1, 2, '01a2f6b5-39c1-7de0-b562-cb98fd5f59c3', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075401671132, 1484075401671132, 'json', 0, NULL),
	('01a2f6b5-3a1f-7908-9dcc-3cb41f944de8', 'job:with_key', 'for-key in a transaction', 1, 2, '01a2f6b5-3a1c-7eb8-bbdd-48ca34e995e2', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075401758392, 1484075401758392, 'json', 0, NULL),
	('01a2f6b4-ee98-76d0-af53-e24c17d89c07', 'job:plain', 'key-985a826dfe60fc652e91c92361289c74', 2, 2, '', NULL, NULL, 1, -1129937579, NULL, 1, '01a2f6b4-ee83-751e-9b34-d1d91d3f90ae', 0, '', '', false, 1484075382404643, 1484075383099575, 'json', 1, '{"effects":["01a2f6b4-ee83-751e-9b34-d1d91d3f90ae"]}'),
	('01a2f6b4-eeed-70ae-83ab-9c86d2bd951a', 'job:plain', 'key-25abb75ef6a36315e25f111f6d0613ff', 2, 2, '', NULL, NULL, 1, -2099095379, NULL, 1, '01a2f6b4-eebd-7728-a084-da9d3bed6713', 0, '', '', false, 1484075382465657, 1484075383197370, 'json', 1, '{"effects":["01a2f6b4-eebd-7728-a084-da9d3bed6713"]}'),
	('01a2f6b4-d547-7c6b-aefc-f7bc17f6757c', 'log', 'conflict', 2, 2, '', NULL, NULL, 1, -1568445362, NULL, 1, '01a2f6b4-d50e-71bb-af4b-348735ffd124', 0, '', '', false, 1484075375922814, 1484075375964583, 'json', 1, '{"lines":["first"],"last":"01a2f6b4-d50e-71bb-af4b-348735ffd124"}'),
	('01a2f6b4-d564-755e-9c5a-860d57e9b39c', 'log', 'conflict sender', 2, 2, '', NULL, NULL, 1, -982639790, NULL, 1, '01a2f6b4-d560-7e3f-8bf3-9ba8fa56305d', 0, '', '', false, 1484075375969191, 1484075375983720, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b4-ee1f-708d-bf11-b3f3ff1675b4', 'job:plain', 'key-a23aa400a4ac2c5d63202434f3f8684e', 2, 2, '', NULL, NULL, 1, -522398095, NULL, 1, '01a2f6b4-edd7-704a-8818-7ca45350c8d6', 0, '', '', false, 1484075382262513, 1484075382740173, 'json', 1, '{"effects":["01a2f6b4-edd7-704a-8818-7ca45350c8d6"]}'),
	('01a2f6b4-daa0-7c4a-84ae-9772f0594a9b', 'mailer', 'calendar', 2, 2, '', NULL, NULL, 1, -1270371824, NULL, 1, '01a2f6b4-daa0-74ab-bef8-05398173f926', 0, '', '', false, 1484075377312687, 1484075377320681, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b4-d451-7ef6-90aa-c8d7dd8286dd', 'log', 'retried', 5, 5, '', NULL, NULL, 4, -1763657719, NULL, 4, '01a2f6b4-d494-7060-90d1-108a70fbd46c', 0, '', '', false, 1484075375695421, 1484075375814755, 'json', 1, '{"lines":["before","after"],"last":"01a2f6b4-d494-7060-90d1-108a70fbd46c"}'),
	('01a2f6b4-ddcc-731c-8dfc-cbf51a04b163', 'log', 'last turn', 1, 3, '01a2f6b4-dd82-7c69-abd8-afa4a59df2fd', '01a2f6b4-ca96-72ab-a8b3-2e49698228ef', '01a2f6b4-ddeb-7d74-a2c3-575c71022a88-0', 2, 4953035378156204, NULL, 0, '', 0, '', '', true, 1484075378055148, 1484075378156204, 'json', 0, NULL),
	('01a2f6b4-d60f-7558-92c3-989f947bd4d6', 'profile', 'zoë', 3, 3, '', NULL, NULL, 2, -454751710, NULL, 2, '01a2f6b4-d64b-70c1-87e0-a089f2517495', 2, '01a2f6b4-d64b-70c1-87e0-a089f2517495', '', false, 1484075376123016, 1484075376207392, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
	('01a2f6b4-e5e7-7189-be1f-20a788e4d9f0', 'log', 'reminded', 2, 2, '', NULL, NULL, 1, -751279085, NULL, 1, '01a2f6b4-e5d9-7d29-9826-f20bd27fa16c', 0, '', '', false, 1484075380186684, 1484075380235526, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b4-ccfb-7739-b486-7764c1c4935a', 'lockstep:schedule', 'spring', 2, 2, '', NULL, NULL, 1, -493700416, NULL, 1, '01a2f6b4-ccc2-7677-ac5d-c2137090ef52', 0, '', '', false, 1484075373814689, 1484075373947507, 'json', 1, '{"schedules":{"4583e2cef2a5":{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655","since":"2027-01-08T19:09:33.845375Z"}},"owners":{"4583e2cef2a5":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-08T19:09:33.627457Z"}}}'),
	('01a2f6b4-cd4f-7d93-a249-c07c8d4a87f6', 'lockstep:schedule', 'summer', 2, 2, '', NULL, NULL, 1, -433054411, NULL, 1, '01a2f6b4-cd22-7e5f-84f3-17d69382af3c', 0, '', '', false, 1484075373902188, 1484075374003967, 'json', 1, '{"schedules":{"97f24b38ce2c":{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436","since":"2027-01-08T19:09:33.918506Z"}},"owners":{"97f24b38ce2c":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-08T19:09:33.627457Z"}}}'),
	('01a2f6b4-cece-7e4e-b419-4102237d5932', 'log', 'failed effect', 3, 3, '', NULL, NULL, 2, -1780849980, NULL, 2, '01a2f6b4-d34a-7dd4-b894-3212eefab9e6', 0, '', '', false, 1484075374274828, 1484075375473441, 'json', 1, '{"lines":["failed effect failed: 01a2f6b4-ced6-7905-85e9-d568810240ac, 2 attempts, failed, \"\""],"last":""}'),
	('01a2f6b4-e731-729f-b47b-206341c5615e', 'log', 'schedule', 4, 4, '', NULL, NULL, 3, -1680903586, NULL, 1, '01a2f6b4-e6ed-7ae4-8b4a-2fe69694436b', 0, '', '', false, 1484075380466231, 1484075380716320, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b4-e9f6-7dca-b32f-7f5d9defa804', 'log', 'sender', 4, 4, '', NULL, NULL, 3, -695987890, NULL, 1, '01a2f6b4-e9f2-713e-aee3-629d43e32853', 0, '', '', false, 1484075381238676, 1484075381430850, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b5-1158-787f-9c36-a6f09d1fd1e3', 'job:serial', '01a2f6b5-1140-7a77-a0f8-391d9c9f7908', 2, 2, '', NULL, NULL, 1, -736611217, NULL, 1, '01a2f6b5-1140-7a77-a0f8-391d9c9f7908', 0, '', '', false, 1484075391298848, 1484075391383299, 'json', 1, '{"effects":["01a2f6b5-1140-7a77-a0f8-391d9c9f7908"]}'),
	('01a2f6b4-ee71-7051-aebd-9e2d24f4d54e', 'job:plain', 'key-09bd997bc5a56bdf5596c5b1e87b138a', 2, 2, '', NULL, NULL, 1, -1157841865, NULL, 1, '01a2f6b4-ee67-7119-ad55-164cdbf3d6a1', 0, '', '', false, 1484075382375587, 1484075382994064, 'json', 1, '{"effects":["01a2f6b4-ee67-7119-ad55-164cdbf3d6a1"]}'),
	('01a2f6b5-103a-7be1-8447-57fc386f6c6b', 'job:limited', '01a2f6b5-100c-7a16-8f33-f829d49b63a0', 2, 2, '', NULL, NULL, 1, -1267738459, NULL, 1, '01a2f6b5-100c-7a16-8f33-f829d49b63a0', 0, '', '', false, 1484075390990066, 1484075391050996, 'json', 1, '{"effects":["01a2f6b5-100c-7a16-8f33-f829d49b63a0"]}'),
	('01a2f6b4-ee1f-705d-ac36-a270ee244733', 'job_log', 'all', 32, 32, '', NULL, NULL, 25, -1284405535, NULL, 31, '01a2f6b5-2d7f-7d0b-9904-3445b90341de', 0, '', '', false, 1484075382262513, 1484075398588476, 'json', 1, '{"list":[{"id":"01a2f6b4-ec88-73e1-9547-7acd7561ff3e","text":"given up","process":"old process"},{"id":"01a2f6b4-ec72-7ae1-b309-b3feb508a212","text":"finished","process":"old process"},{"id":"01a2f6b4-ee67-7119-ad55-164cdbf3d6a1","text":"keyed, rejected","process":"old process"},{"id":"01a2f6b4-ecb1-79c6-9ffc-fda6233275c7","text":"exhausted","process":"old process"},{"id":"01a2f6b4-ed32-71dc-b171-563eecbc6ac1","text":"retried by an operator","process":"old process"},{"id":"01a2f6b4-ed53-780a-89c9-cafc09d71be7","text":"postponed","process":"old process"},{"id":"01a2f6b4-edd7-704a-8818-7ca45350c8d6","text":"keyed, finished 🙂","process":"old process"},{"id":"01a2f6b4-ee83-751e-9b34-d1d91d3f90ae","text":"keyed, given up","process":"old process"},{"id":"01a2f6b4-ef11-8000-b638-01951b6ec08b","text":"list, finished","process":"old process"},{"id":"01a2f6b4-eebd-7728-a084-da9d3bed6713","text":"keyed, postponed","process":"old process"},{"id":"01a2f6b4-ef11-8001-b638-01951b6ec08b","text":"list, rejected","process":"old process"},{"id":"01a2f6b4-ef11-8002-b638-01951b6ec08b","text":"list, given up","process":"old process"},{"id":"01a2f6b4-ef55-8000-bd16-4f940dab47f9","text":"keyed finished list 1","process":"old process"},{"id":"01a2f6b4-ef11-8003-b638-01951b6ec08b","text":"list, postponed","process":"old process"},{"id":"01a2f6b4-ef71-8000-b829-c3eadea89505","text":"keyed list, finished","process":"old process"},{"id":"01a2f6b4-ef55-8001-bd16-4f940dab47f9","text":"keyed finished list 2","process":"old process"},{"id":"01a2f6b4-ef71-8001-b829-c3eadea89505","text":"keyed list, given up","process":"old process"},{"id":"01a2f6b4-ef71-8002-b829-c3eadea89505","text":"keyed list, postponed","process":"old process"},{"id":"01a2f6b4-ecb1-79c6-9ffc-fda6233275c7","text":"exhausted","process":"old process (attempt 2)"},{"id":"01a2f6b5-0554-7627-adae-667b1e1cf10e","text":"rate: used it","process":"old process"},{"id":"01a2f6b5-0579-77a6-94b5-be6084e74edc","text":"backoff: failed once","process":"old process"},{"id":"01a2f6b5-05cb-706b-8c12-130052ec59f4","text":"stop: postponed","process":"old process"},{"id":"01a2f6b5-1140-7a77-a0f8-391d9c9f7908","text":"serial, running","process":"old process"},{"id":"01a2f6b5-1606-7744-babe-f1064dc1c692","text":"running its last attempt","process":"old process"},{"id":"01a2f6b5-1606-7744-babe-f1064dc1c692","text":"running its last attempt","process":"old process (attempt 2)"},{"id":"01a2f6b5-1caa-7e94-ae44-54738dbf993e","text":"keyed, running","process":"old process"},{"id":"01a2f6b5-2610-7346-a71f-9645c42d812e","text":"key finished 🙂","process":"old process"},{"id":"01a2f6b5-2623-7867-af6b-06d73d41a957","text":"key given up","process":"old process"},{"id":"01a2f6b5-2667-71f1-b400-62bee495b3c5","text":"key postponed","process":"old process"},{"id":"01a2f6b5-2bdb-7167-a3fc-5cb035726b2b","text":"key running","process":"old process"},{"id":"01a2f6b5-2cce-758a-a4b5-0e50a75eee65","text":"key replaced while it runs, first","process":"old process"}]}'),
	('01a2f6b5-2300-73fe-8ccc-be7f44f941e4', 'job:plain', '01a2f6b5-22ce-748c-9770-1a8a80c0d7dd', 1, 2, '01a2f6b5-22ce-748c-9770-1a8a80c0d7dd', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075395824376, 1484075395824376, 'json', 0, NULL),
	('01a2f6b5-232e-7aac-af9c-341867540db6', 'job:limited', '01a2f6b5-230a-7ece-85f9-673eb8385564', 1, 2, '01a2f6b5-230a-7ece-85f9-673eb8385564', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075395869185, 1484075395869185, 'json', 0, NULL),
	('01a2f6b5-2d13-798c-a6b1-af071f2a7e67', 'job:with_key', 'for-key replaced while it runs', 6, 7, '01a2f6b5-38ef-7845-88c1-bc79247ec876', NULL, NULL, 5, -160636807, NULL, 2, '01a2f6b5-2dcb-70bb-90f0-d2e2f5498c46', 0, '', '', false, 1484075398398996, 1484075401451934, 'json', 1, '{"effects":["01a2f6b5-2cce-758a-a4b5-0e50a75eee65"],"next":{"id":"01a2f6b5-2dcb-70bb-90f0-d2e2f5498c46","input":{"text":"key replaced while it runs, second"},"due":"2027-01-08T19:09:58.603304Z"},"dropped_at":"2027-01-08T19:09:58.603304Z"}'),
	('01a2f6b4-ef60-72e5-9e65-3a2876abca24', 'job:plain', 'key-3e8fbdbbf3cb52b726bfcf9389c30ee5', 2, 2, '', NULL, NULL, 1, -1516171240, NULL, 1, '01a2f6b4-ef55-79a1-892d-ecc6efa07b94', 0, '', '', false, 1484075382614163, 1484075383583408, 'json', 1, '{"effects":null,"lists":{"01a2f6b4-ef55-79a1-892d-ecc6efa07b94":2}}'),
	('01a2f6b4-efa2-7c0a-92aa-9daaadea6fcc', 'job:plain', 'key-09240726a36990b6ca1388f98796344c', 2, 2, '', NULL, NULL, 1, -2012375309, NULL, 1, '01a2f6b4-ef71-7ec5-9b20-d0b3030c372d', 0, '', '', false, 1484075382645516, 1484075383784157, 'json', 1, '{"effects":null,"lists":{"01a2f6b4-ef71-7ec5-9b20-d0b3030c372d":3}}'),
	('01a2f6b5-2347-7a86-b51d-19a082458ba7', 'job:plain', 'key-388e854ed84a1ee670078649d133ec36', 1, 2, '01a2f6b5-233e-768e-908e-780eb8c95dbc', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075395910423, 1484075395910423, 'json', 0, NULL),
	('01a2f6b5-2374-7c8a-90a6-65b172c22115', 'job:plain', 'key-3dfb6137245aad40dc7c77a234ba7ab5', 1, 2, '01a2f6b5-234f-7a5f-b384-b7200dc29a03', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075395941530, 1484075395941530, 'json', 0, NULL),
	('01a2f6b5-238e-7931-a1d3-61ab92c23632', 'job:plain', '01a2f6b5-2381-7ba4-897b-a236ac306295', 1, 2, '01a2f6b5-2381-7ba4-897b-a236ac306295', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075395970798, 1484075395970798, 'json', 0, NULL),
	('01a2f6b5-23bc-7dcf-96cc-ef4a93b17882', 'job:plain', 'key-4c90a3c118df30ccb0a5109d76ed65d9', 1, 2, '01a2f6b5-239c-704b-a4ee-cd3780b97f77', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1484075395998184, 1484075395998184, 'json', 0, NULL),
	('01a2f6b5-1cd4-78ef-9979-b17c171df247', 'job:plain', 'key-a935c29b46906453fd0dfc221c22e35e', 2, 2, '', NULL, NULL, 1, -928019461, NULL, 1, '01a2f6b5-1caa-7e94-ae44-54738dbf993e', 0, '', '', false, 1484075394223675, 1484075394271475, 'json', 1, '{"effects":["01a2f6b5-1caa-7e94-ae44-54738dbf993e"]}'),
	('01a2f6b5-1e14-7d99-bd00-58f6a6c488c4', 'job:plain', '01a2f6b5-1de8-7078-9342-ea4f2990e49e', 2, 2, '', NULL, NULL, 1, -881707495, NULL, 1, '01a2f6b5-1de8-7078-9342-ea4f2990e49e', 0, '', '', false, 1484075394548236, 1484075394618066, 'json', 1, '{"effects":["01a2f6b5-1de8-7078-9342-ea4f2990e49e"]}'),
	('01a2f6b5-1e64-7da4-abb4-6432d4f5e9d2', 'job:plain', '01a2f6b5-1e39-76b7-98bb-ee9ed17d4cca', 2, 2, '', NULL, NULL, 1, -728378279, NULL, 1, '01a2f6b5-1e39-76b7-98bb-ee9ed17d4cca', 0, '', '', false, 1484075394618066, 1484075394813266, 'json', 1, '{"effects":["01a2f6b5-1e39-76b7-98bb-ee9ed17d4cca"]}'),
	('01a2f6b5-1ea6-7be4-8b06-90f4bad784b0', 'job:plain', 'key-9c48f1dac8b0083ddca8d6db3cbc04f1', 2, 2, '', NULL, NULL, 1, -1878481795, NULL, 1, '01a2f6b5-1e88-7102-afae-6409de5aa871', 0, '', '', false, 1484075394697050, 1484075395003829, 'json', 1, '{"effects":["01a2f6b5-1e88-7102-afae-6409de5aa871"]}'),
	('01a2f6b5-1f1f-717b-ab88-bfbd7214d570', 'job:plain', 'many-8c11d229-35dc-44c6-8516-d9e51c48d515', 2, 2, '', NULL, NULL, 1, -1161762628, NULL, 1, '01a2f6b5-1efc-78ff-87f5-f7e979ffad90', 0, '', '', false, 1484075394813266, 1484075395055095, 'json', 1, '{"effects":null,"lists":{"01a2f6b5-1efc-78ff-87f5-f7e979ffad90":2}}'),
	('01a2f6b5-2632-756c-b264-8b547f031ab0', 'job:with_key', 'for-key given up', 2, 2, '', NULL, NULL, 1, -1861376819, NULL, 1, '01a2f6b5-2623-7867-af6b-06d73d41a957', 0, '', '', false, 1484075396644620, 1484075396742257, 'json', 1, '{"effects":["01a2f6b5-2623-7867-af6b-06d73d41a957"]}'),
	('01a2f6b5-2df4-7377-a0eb-69413374871e', 'job:with_key', 'for-key waiting', 2, 2, '', NULL, NULL, 1, -1391383744, NULL, 1, '01a2f6b5-2de0-7045-bc73-0003d040b133', 0, '', '', false, 1484075398640211, 1484075398866772, 'json', 1, '{"effects":["01a2f6b5-2de0-7045-bc73-0003d040b133"]}'),
	('01a2f6b4-ccce-7c15-97b0-9d0c5d8bbeea', 'log', 'result in mailbox', 2, 3, '01a2f6b4-ceb7-74a4-9866-fb7429f6c631', NULL, NULL, 1, -1643977045, 1484075374127493, 1, '01a2f6b4-cc8a-724b-8877-979cf2af8074', 0, '', '', false, 1484075373771702, 1484075374274828, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b4-cd4f-7d78-9984-e54579d5dea7', 'log', 'failure in mailbox', 2, 3, '01a2f6b4-ceb7-75a8-9196-3c17fc4b8922', NULL, NULL, 1, -1569136927, 1484075374194780, 1, '01a2f6b4-cd22-7ac1-975e-d46a4dc4a1c9', 0, '', '', false, 1484075373902188, 1484075374274828, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b4-d806-7b44-9372-f3ce022f46c0', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', NULL, NULL, 1, -232364669, NULL, 1, '01a2f6b4-d7ea-70b3-b035-76c7b64032ed', 0, '', '', false, 1484075376630604, 1484075376672967, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-d7ea-70b3-b035-76c7b64032ed"}'),
	('01a2f6b5-2415-75f2-a63b-88d5b40d51da', 'log', 'emitter', 5, 5, '', NULL, NULL, 4, -1864068147, NULL, 1, '01a2f6b5-23f7-736d-9891-f1bbba291ce7', 0, '', '', false, 1484075396089960, 1484075399347251, 'json', 1, '{"lines":null,"last":""}'),
	('01a2f6b5-2617-77ab-bdb4-988a610d1252', 'job:with_key', 'for-key finished 🙂', 2, 2, '', NULL, NULL, 1, -1441306954, NULL, 1, '01a2f6b5-2610-7346-a71f-9645c42d812e', 0, '', '', false, 1484075396624991, 1484075396644620, 'json', 1, '{"effects":["01a2f6b5-2610-7346-a71f-9645c42d812e"]}');
INSERT INTO public.lockstep_journal (instance_id, revision, expires_at, entry) VALUES
	('01a2f6b4-d60f-7558-92c3-989f947bd4d6', 1, 4953035376182921, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
	('01a2f6b4-d60f-7558-92c3-989f947bd4d6', 2, 4953035376207392, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
	('01a2f6b4-da0a-78d6-8fe7-89530bc2854d', 1, 4953035377183715, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2f6b4-da08-85cb-a0fa-5495ecd5ee14"}]}'),
	('01a2f6b4-da0a-78d6-8fe7-89530bc2854d', 2, 4953035377312687, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO public.lockstep_key_changes (source, session, n, recent) VALUES
	('sales/id/#8', 12667, 253382, '#4e074086f06db47'),
	('sales/id/#7', 12667, 889245, '#4b227772ffbbe64');
INSERT INTO public.lockstep_messages (id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, finished_at, status, result, rejection, error_kind, error_text, meta, caller, priority, history, history_before) VALUES
	('01a2f6b5-07ce-7da1-a0f2-9b84e110d316', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 21, 'add', '{"id":"01a2f6b5-0579-77a6-94b5-be6084e74edc","text":"backoff: failed once","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075388882883, 1484075388882883, 1484075388903047, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2446-7f0e-b6c2-9e58ee8e462d', '01a2f6b5-2415-75f2-a63b-88d5b40d51da', 2, 'emit_job', '{"Text":"emitted with a delay","Keyed":false,"Delay":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075396167110, 1484075396167110, 1484075396180733, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-245e-7dea-ab95-dc824af3ef34', '01a2f6b5-2415-75f2-a63b-88d5b40d51da', 3, 'emit_job', '{"Text":"keyed, emitted","Keyed":true,"Delay":0}', 'client', NULL, NULL, 1, 2, 1484075396208710, 1484075396208710, 1484075396242207, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-3637-7de9-937e-fa5daa3aee85', '01a2f6b5-3668-784e-9231-9ae423c55a7e', 1, 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1484075400796608, 1484075400796608, 1484075400935444, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2896-7e68-89da-ad7da075838d', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 29, 'add', '{"id":"01a2f6b5-2667-71f1-b400-62bee495b3c5","text":"key postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075397271183, 1484075397271183, 1484075397290755, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2d7f-7d0b-9904-3445b90341de', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 31, 'add', '{"id":"01a2f6b5-2cce-758a-a4b5-0e50a75eee65","text":"key replaced while it runs, first","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075398527959, 1484075398527959, 1484075398588476, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2e5b-7787-9d41-8688e3a1af46', '01a2f6b5-2e19-775e-894c-67fce109ddc9', 2, 'replace', '{"next":{"input":{"text":"key moved, second"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075398748388, 1484075398748388, 1484075399068974, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2ed1-7780-8a2f-bf66904aa0e4', '01a2f6b5-2ed4-7f24-9fed-fdc36af5ea82', 1, 'replace', '{"next":{"input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1484075398866772, 1484075398866772, 1484075399505664, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e32d-75d7-98b2-4bcdc98100f4', '01a2f6b4-e32f-7585-851a-f051b217856d', 1, 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1484075379502329, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2381-7ba4-897b-a236ac306295', '01a2f6b5-238e-7931-a1d3-61ab92c23632', 1, 'run', '{"text":"in the future"}', 'client', NULL, NULL, 0, 2, 1484075395970798, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-239c-704b-a4ee-cd3780b97f77', '01a2f6b5-23bc-7dcf-96cc-ef4a93b17882', 1, 'run', '{"text":"keyed, in the future"}', 'client', 'keyed, in the future', '1668037bc653e43a3b5be3bff27104452a56b400ce08737ee433ddfaf6ce5abb', 0, 2, 1484075395998184, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-22ce-748c-9770-1a8a80c0d7dd', '01a2f6b5-2300-73fe-8ccc-be7f44f941e4', 1, 'run', '{"text":"delayed"}', 'client', NULL, NULL, 0, 2, 1484075395824376, 1484078995824376, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-23d0-7019-8d24-ec4984d9ba8f', '01a2f6b5-23e8-7573-b0fb-d67b6bca2f9d', 1, 'run_many', '[{"text":"future list 1"},{"text":"future list 2"}]', 'client', NULL, NULL, 0, 2, 1484075396050075, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e91d-74d0-9a90-0a135f8384e0', '01a2f6b4-e827-76d1-87e0-b6836e5cb30d', 2, 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1484075381022445, 1484075381022445, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-3755-7dfa-be6d-b2fe603b749b', '01a2f6b5-3580-79dd-9b73-2e9fd8bdd7e0', 4, 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1484075401046603, 1484075401046603, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-375e-7025-8790-a8eab6199b99', '01a2f6b5-3668-784e-9231-9ae423c55a7e', 2, 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1484075401054004, 1484075401054004, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-37ef-75ae-9a65-4acfeda8cabd', '01a2f6b5-37f2-733c-992c-c759fb2e5587', 1, 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1484075401201348, 1484075401201348, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2f6b5-37fa-7109-8cb5-d8973610ddbe', '01a2f6b5-3805-71eb-aa4b-5eb1c2076273', 1, 'run', '{"text":"starting"}', 'client', NULL, NULL, 0, 2, 1484075401218848, 1484075401218848, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-38cd-7ea8-94e8-71337de797aa', '01a2f6b5-38d4-7ceb-b638-277f3424d73f', 1, 'run', '{"text":"keyed, unstarted"}', 'client', 'keyed, unstarted', 'f9b4e623d3abe4654437045ca3c9dfad9e9a25cf0f6a51e74fe6cbd3e56a7fe9', 0, 2, 1484075401422815, 1484075401422815, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-38ef-7845-88c1-bc79247ec876', '01a2f6b5-2d13-798c-a6b1-af071f2a7e67', 6, 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 0, 2, 1484075401451934, 1484075401451934, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-39f6-7bb2-8e91-e903c2be76e7', '01a2f6b5-2f39-73d3-986d-31da98e4da3b', 2, 'replace', '{}', 'client', NULL, NULL, 0, 2, 1484075401718880, 1484075401718880, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ceb7-74a4-9866-fb7429f6c631', '01a2f6b4-ccce-7c15-97b0-9d0c5d8bbeea', 2, 'work_done', '{"effect_id":"01a2f6b4-ccee-7c7c-ba7d-9140d8cd8e83","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2f6b4-ccee-7c7c-ba7d-9140d8cd8e83"}', 'effect', NULL, NULL, 0, 2, 1484075374274828, 1484075374274828, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ceb7-75a8-9196-3c17fc4b8922', '01a2f6b4-cd4f-7d78-9984-e54579d5dea7', 2, 'work_failed', '{"effect_id":"01a2f6b4-ce02-7c7c-bcb8-6b3b1033754c","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1484075374274828, 1484075374274828, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e9bb-7195-ae35-95214b855762', '01a2f6b4-e827-76d1-87e0-b6836e5cb30d', 5, 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1484075381181580, 1484075381181580, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-dde3-7903-86e0-d562fb82119a', '01a2f6b4-ddcc-731c-8dfc-cbf51a04b163', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075378148202, 1484075378148202, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e2ff-7778-b7ed-06ccd6b843a4', '01a2f6b4-e2c8-7a48-a190-9a8cff757eb5', 2, 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1484075379455501, 1484078979455501, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e317-7527-a9bb-66901f968ca3', '01a2f6b4-e2c8-7a48-a190-9a8cff757eb5', 3, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075379480242, 1484075379480242, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e352-7cec-8e04-ff3923b7aa61', '01a2f6b4-e32f-7585-851a-f051b217856d', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075379541600, 1484075379541600, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e38c-752a-86d8-3bef043b8f06', '01a2f6b4-e37f-74a5-9c70-69dbfea05239', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075379597903, 1484075379597903, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e372-7e48-a04f-5b6aba4e7745', '01a2f6b4-e37f-74a5-9c70-69dbfea05239', 1, 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075379572937, 1484079278329740, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d9b1-712d-a4a7-4bda60c699c0', '01a2f6b4-d8d5-79f6-8fdb-41e562651aad', 4, 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1484075377074042, 1484075377074042, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d994-7a98-9967-5411e10eca3c', '01a2f6b4-d8d5-79f6-8fdb-41e562651aad', 3, 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1484075377046889, 1484075377046889, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e94b-71a3-9a90-06a8d030ec20', '01a2f6b4-e827-76d1-87e0-b6836e5cb30d', 3, 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1484075381071121, 1484075381071121, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e98e-7c81-98da-4a8e0bdf08ea', '01a2f6b4-e827-76d1-87e0-b6836e5cb30d', 4, 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1484075381137245, 1484075381137245, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-dd82-7c69-abd8-afa4a59df2fd', '01a2f6b4-ddcc-731c-8dfc-cbf51a04b163', 1, 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1484075378055148, 1484075378148202, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-230a-7ece-85f9-673eb8385564', '01a2f6b5-232e-7aac-af9c-341867540db6', 1, 'run', '{"text":"delay: in a queue"}', 'client', NULL, NULL, 0, 2, 1484075395869185, 1484078995869185, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-233e-768e-908e-780eb8c95dbc', '01a2f6b5-2347-7a86-b51d-19a082458ba7', 1, 'run', '{"text":"keyed, delayed"}', 'client', 'keyed, delayed', '10a74dab8939551fe004dc6cf553526c2212ab1300f2886c6d3f575553bd3ea4', 0, 2, 1484075395910423, 1484078995910423, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-234f-7a5f-b384-b7200dc29a03', '01a2f6b5-2374-7c8a-90a6-65b172c22115', 1, 'run_many', '[{"text":"keyed delayed list 1"},{"text":"keyed delayed list 2"}]', 'client', 'keyed delayed list 1', '94c2a9599b4973fa0cad642e022b23475bdfa71d5b5a6494a0a6fce8fafb9247', 0, 2, 1484075395941530, 1484078995941530, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-20e3-7257-a9cb-712ec4770fb0', '01a2f6b5-20ee-7c43-9948-8a3924751b3d', 1, 'run', '{"text":"cancelled"}', 'client', NULL, NULL, 0, 2, 1484075395300630, 1484078995300630, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-38c2-7c7d-8b6f-ecec48fe021b', '01a2f6b5-38c4-78af-86d5-a516834a3f0f', 1, 'run', '{"text":"unstarted"}', 'client', NULL, NULL, 0, 2, 1484075401411298, 1484075401411298, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-3717-7011-ae76-c0a633de637b', '01a2f6b5-3580-79dd-9b73-2e9fd8bdd7e0', 2, 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1484075400983491, 1484075400983491, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-3738-77d1-9996-302738de405d', '01a2f6b5-3580-79dd-9b73-2e9fd8bdd7e0', 3, 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1484075401016515, 1484075401016515, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-376a-7c49-95f4-f7ec503a947b', '01a2f6b5-3668-784e-9231-9ae423c55a7e', 3, 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1484075401070403, 1484075401070403, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-37a1-76c7-9dc4-58a5770831c7', '01a2f6b5-3668-784e-9231-9ae423c55a7e', 4, 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1484075401132147, 1484075401132147, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-37b9-78f7-b8a4-c57d6c2dfd03', '01a2f6b5-37e4-7dc2-83f7-e73633a6f06e', 1, 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1484075401182851, 1484075401182851, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-38dd-7c3b-8ff1-4cdcbd9771cf', '01a2f6b5-38ef-74ae-9ae8-154e8d649378', 1, 'run_many', '[{"text":"unstarted list 1"},{"text":"unstarted list 2"}]', 'client', NULL, NULL, 0, 2, 1484075401452156, 1484075401452156, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-392b-7f3c-a272-d12576616855', '01a2f6b5-396e-7b84-aaa8-ed97ea120d7b', 1, 'run', '{"text":"in a transaction"}', 'client', NULL, NULL, 0, 2, 1484075401572269, 1484075401572269, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-398f-7644-8765-0f1aa1b0771a', '01a2f6b5-399a-76a9-a104-d8d2cbccfd1f', 1, 'run', '{"text":"keyed, in a transaction"}', 'client', 'keyed, in a transaction', '844d081812e553ecb4880127cea56b174af34d9a8991eeb505669db6e84d1de0', 0, 2, 1484075401625767, 1484075401625767, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-39c1-7de0-b562-cb98fd5f59c3', '01a2f6b5-39c8-73ea-88b8-32a5cc21d57d', 1, 'run_many', '[{"text":"list in a transaction 1"},{"text":"list in a transaction 2"}]', 'client', NULL, NULL, 0, 2, 1484075401671132, 1484075401671132, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-39f1-7345-9cf4-7cb35f119d48', '01a2f6b5-2f77-7375-aca2-a9ffa613d230', 2, 'replace', '{"next":{"input":{"text":"key with an unhandled call, second"}}}', 'client', NULL, NULL, 0, 2, 1484075401713401, 1484075401713401, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-3a1c-7eb8-bbdd-48ca34e995e2', '01a2f6b5-3a1f-7908-9dcc-3cb41f944de8', 1, 'replace', '{"next":{"input":{"text":"key in a transaction"}}}', 'client', NULL, NULL, 0, 2, 1484075401758392, 1484075401758392, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e9f2-713e-aee3-629d43e32853', '01a2f6b4-e9f6-7dca-b32f-7f5d9defa804', 1, 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075381238676, 1484075381238676, 1484075381276112, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ec72-7ae1-b309-b3feb508a212', '01a2f6b4-ec7e-7d17-bc6e-63c388f3cef3', 1, 'run', '{"text":"finished"}', 'client', NULL, NULL, 1, 2, 1484075381884475, 1484075381884475, 1484075381911842, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-cc8a-724b-8877-979cf2af8074', '01a2f6b4-ccce-7c15-97b0-9d0c5d8bbeea', 1, 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1484075373771702, 1484075373771702, 1484075373814689, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ccc2-7677-ac5d-c2137090ef52', '01a2f6b4-ccfb-7739-b486-7764c1c4935a', 1, 'update', '[{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655"}]', 'client', NULL, NULL, 1, 100, 1484075373814689, 1484075373814689, 1484075373947507, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-cd22-7e5f-84f3-17d69382af3c', '01a2f6b4-cd4f-7d93-a249-c07c8d4a87f6', 1, 'update', '[{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436"}]', 'client', NULL, NULL, 1, 100, 1484075373902188, 1484075373902188, 1484075374003967, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-cd22-7ac1-975e-d46a4dc4a1c9', '01a2f6b4-cd4f-7d78-9984-e54579d5dea7', 1, 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1484075373902188, 1484075373902188, 1484075374083331, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d6f5-767a-b894-a68cddad72c9', '01a2f6b4-d701-7a5e-8d7b-13e56197875d', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1484075376374938, 1484075376374938, 1484075376399226, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d720-7280-861c-d5a3a9fb905d', '01a2f6b4-d736-7100-94b3-5beacb53aa1f', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1484075376430807, 1484075376430807, 1484075376462775, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d75d-7920-b0f9-0e2e3a55e182', '01a2f6b4-d75e-7b43-a363-91ae485b4f30', 1, 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1484075376478584, 1484075376478584, 1484075376490721, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-daa0-74ab-bef8-05398173f926', '01a2f6b4-daa0-7c4a-84ae-9772f0594a9b', 1, 'plan', '{}', 'client', NULL, NULL, 1, 2, 1484075377312687, 1484075377312687, 1484075377320681, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-da3b-764b-8ad5-538164e53d0e', '01a2f6b4-da5d-74d2-a746-6123a07eb16b', 1, 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1484075377218802, 1484075377218802, 1484075377308974, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
	('01a2f6b4-edab-7114-ba7b-c3cd2a6dc2d0', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 1, 'add', '{"id":"01a2f6b4-ec88-73e1-9547-7acd7561ff3e","text":"given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075382262513, 1484075382262513, 1484075382802229, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ec18-78fa-9b1b-1053cb151ffb', '01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', 4, 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075381784594, 1484075381784594, 1484075381835744, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2f6b4-f129-79ba-9483-249a99b74369', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 3, 'add', '{"id":"01a2f6b4-ee67-7119-ad55-164cdbf3d6a1","text":"keyed, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075383099575, 1484075383099575, 1484075383388358, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-f129-7a74-86e4-f22a3f469c6c', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 4, 'add', '{"id":"01a2f6b4-ecb1-79c6-9ffc-fda6233275c7","text":"exhausted","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075383099575, 1484075383099575, 1484075383445840, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-f5a7-7565-88cc-b2c5a9d8d525', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 8, 'add', '{"id":"01a2f6b4-ee83-751e-9b34-d1d91d3f90ae","text":"keyed, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075384265458, 1484075384265458, 1484075384473416, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-f99a-762e-9ea9-44dca21ad5d0', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 11, 'add', '{"id":"01a2f6b4-ef11-8001-b638-01951b6ec08b","text":"list, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075385242577, 1484075385242577, 1484075385374921, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-f99a-78b2-ae76-9a7b842da15f', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 12, 'add', '{"id":"01a2f6b4-ef11-8002-b638-01951b6ec08b","text":"list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075385242577, 1484075385242577, 1484075385425723, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-1140-7a77-a0f8-391d9c9f7908', '01a2f6b5-1158-787f-9c36-a6f09d1fd1e3', 1, 'run', '{"text":"serial, running","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1484075391298848, 1484075391298848, 1484075391383299, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-1327-7a71-9786-6df4124e7e13', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 23, 'add', '{"id":"01a2f6b5-1140-7a77-a0f8-391d9c9f7908","text":"serial, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075391784035, 1484075391784035, 1484075391819610, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2667-71f1-b400-62bee495b3c5', '01a2f6b5-2671-7838-b221-c8f733269b94', 1, 'replace', '{"next":{"input":{"text":"key postponed","fault":"postpone"}}}', 'client', NULL, NULL, 1, 2, 1484075396712527, 1484075396712527, 1484075396863091, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2ef9-7c19-b759-2f79b1c827a9', '01a2f6b5-2f05-7cdd-83cb-87f587879bf0', 1, 'replace', '{"next":{"input":{"text":"key cancelled"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075398907179, 1484075398907179, 1484075399689824, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-300a-7e28-8d71-0e5868b1b3e4', '01a2f6b5-2f05-7cdd-83cb-87f587879bf0', 2, 'replace', '{}', 'client', NULL, NULL, 1, 2, 1484075399182268, 1484075399182268, 1484075399743093, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-359c-7c8d-85e4-b0c9d606627f', '01a2f6b5-35ab-7255-87ff-9f73aff8e50b', 1, 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1484075400617432, 1484075400617432, 1484075400630960, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-35ce-73c2-95bf-23a592578029', '01a2f6b5-35d1-7020-8847-67e101cae9b6', 1, 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1484075400656869, 1484075400656869, 1484075400670905, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-35ee-7c13-9970-961ffb96fee1', '01a2f6b5-361c-705f-b27b-7c86dd96bab0', 1, 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1484075400690846, 1484075400690846, 1484075400744311, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2f6b4-ceb7-7349-823c-68becc3087b6', '01a2f6b4-cece-7e4e-b419-4102237d5932', 1, 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075374274828, 1484075374274828, 1484075374294582, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2dcb-70bb-90f0-d2e2f5498c46', '01a2f6b5-2d13-798c-a6b1-af071f2a7e67', 2, 'replace', '{"next":{"input":{"text":"key replaced while it runs, second"}}}', 'client', NULL, NULL, 1, 2, 1484075398603304, 1484075398603304, 1484075398667614, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2de0-7045-bc73-0003d040b133', '01a2f6b5-2df4-7377-a0eb-69413374871e', 1, 'replace', '{"next":{"input":{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}}}', 'client', NULL, NULL, 1, 2, 1484075398640211, 1484075398640211, 1484075398866772, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2e03-7bc7-ab76-3fad87e68e18', '01a2f6b5-2e19-775e-894c-67fce109ddc9', 1, 'replace', '{"next":{"input":{"text":"key moved, first"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1484075398667614, 1484075398667614, 1484075399012217, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2e69-75ad-9467-4b6ecef88cf5', '01a2f6b5-2d13-798c-a6b1-af071f2a7e67', 3, 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1484075398761144, 1484075398761144, 1484075399268764, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-3051-789b-9423-adc0794eef11', '01a2f6b5-2415-75f2-a63b-88d5b40d51da', 4, 'emit_key_job', '{"text":"key emitted"}', 'client', NULL, NULL, 1, 2, 1484075399249560, 1484075399249560, 1484075399347251, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2f18-7710-9e4c-5cca32cc6b89', '01a2f6b5-2f39-73d3-986d-31da98e4da3b', 1, 'replace', '{"next":{"input":{"text":"key with an unhandled cancel"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075398946919, 1484075398946919, 1484075399943960, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2f63-7661-a617-d471efa7356d', '01a2f6b5-2f77-7375-aca2-a9ffa613d230', 1, 'replace', '{"next":{"input":{"text":"key with an unhandled call, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075399012217, 1484075399012217, 1484075400120081, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d34a-7dd4-b894-3212eefab9e6', '01a2f6b4-cece-7e4e-b419-4102237d5932', 2, 'work_failed', '{"effect_id":"01a2f6b4-ced6-7905-85e9-d568810240ac","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1484075375444938, 1484075375444938, 1484075375473441, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d398-7377-95de-fcd4c4501067', '01a2f6b4-d3a2-79c5-8df6-0a97889de984', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1484075375520112, 1484075375554409, 1484075375573919, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d47c-7e43-ae16-874b72c578a7', '01a2f6b4-d451-7ef6-90aa-c8d7dd8286dd', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1484075375741645, 1484075375741645, 1484075375790343, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d3e2-71d9-b639-953409dc55c4', '01a2f6b4-d3a2-79c5-8df6-0a97889de984', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1484075375586093, 1484075375594036, 1484075375620936, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d424-7405-a608-477b04252d7e', '01a2f6b4-d3a2-79c5-8df6-0a97889de984', 3, 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1484075375652233, 1484075375652233, 1484075375663307, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d449-7538-88ff-89ad9879bdce', '01a2f6b4-d451-7ef6-90aa-c8d7dd8286dd', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075375695421, 1484075375695421, 1484075375700964, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d454-7210-9534-013bb7917771', '01a2f6b4-d451-7ef6-90aa-c8d7dd8286dd', 2, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075375700964, 1484075375700964, 1484075375717496, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d494-7060-90d1-108a70fbd46c', '01a2f6b4-d451-7ef6-90aa-c8d7dd8286dd', 4, 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1484075375790343, 1484075375790343, 1484075375814755, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d50e-71bb-af4b-348735ffd124', '01a2f6b4-d547-7c6b-aefc-f7bc17f6757c', 1, 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1484075375922814, 1484075375922814, 1484075375964583, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d560-7e3f-8bf3-9ba8fa56305d', '01a2f6b4-d564-755e-9c5a-860d57e9b39c', 1, 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075375969191, 1484075375969191, 1484075375983720, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d5f6-7b5b-a6c0-93ddb5506069', '01a2f6b4-d60f-7558-92c3-989f947bd4d6', 1, 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1484075376123016, 1484075376123016, 1484075376182921, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d64b-70c1-87e0-a089f2517495', '01a2f6b4-d60f-7558-92c3-989f947bd4d6', 2, 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1484075376204150, 1484075376204150, 1484075376207392, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d66b-789e-9b6e-ce9713a8edeb', '01a2f6b4-d675-78b6-822d-f6791a389955', 1, 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1484075376241977, 1484075376241977, 1484075376255715, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d687-7099-ae39-305e95f8ca0d', '01a2f6b4-d69a-7a7d-ae82-46a3803e98b7', 1, 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1484075376265159, 1484075376265159, 1484075376296535, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d6ab-7934-9bde-42f44948295f', '01a2f6b4-d6bc-7a21-b79c-6f2c1ec81c21', 1, 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1484075376308090, 1484075376308090, 1484075376362976, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d91f-78f4-ac88-146443ae6007', '01a2f6b4-d8d5-79f6-8fdb-41e562651aad', 2, 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075376927573, 1484075376927573, 1484075376944326, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d9e2-72cd-8afc-694106430ba4', '01a2f6b4-d9ed-73d6-a591-2fe48aef575e', 1, 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1484075377125905, 1484075377125905, 1484075377148437, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-dce8-745e-8ac5-d19fea8345bc', '01a2f6b4-dd25-74a3-ab97-17ce170aabbc', 1, 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1484075377898812, 1484075377898812, 1484075377970679, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e2b8-7468-8eba-ae7800838c73', '01a2f6b4-e2c8-7a48-a190-9a8cff757eb5', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075379384771, 1484075379384771, 1484075379430676, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e45c-7826-8895-ba5fc16be802', '01a2f6b4-e46b-75cf-9a5c-dacdda98683e', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075379805181, 1484075379805181, 1484075379831375, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e4fb-72eb-b3f5-86ae4033a189', '01a2f6b4-e519-7342-8343-947a09e260fb', 1, 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1484075379964548, 1484075379964548, 1484075380032448, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e795-790f-9218-8aa69e7faba5', '01a2f6b4-e731-729f-b47b-206341c5615e', 2, 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075380629666, 1484075380629666, 1484075380669001, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-dabc-7226-81ba-94790faf92ac', '01a2f6b4-da5d-74d2-a746-6123a07eb16b', 2, 'sent', '{"effect_id":"01a2f6b4-da9c-7e06-ad5c-54b1eb8fec37","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1484075377340267, 1484075377340267, 1484075377446140, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e7d7-7637-8279-85226de86b81', '01a2f6b4-e731-729f-b47b-206341c5615e', 3, 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075380698621, 1484075380698621, 1484075380716320, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-eae7-707f-8d11-b41bb2199920', '01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', 1, 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075381483821, 1484075381483821, 1484075381557545, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-eb66-7e43-a215-124f15ed1f2a', '01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', 2, 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075381606949, 1484075381606949, 1484075381628237, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ec88-73e1-9547-7acd7561ff3e', '01a2f6b4-ec9c-7e77-91a4-22eb83ef0543', 1, 'run', '{"text":"given up","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075381911842, 1484075381911842, 1484075382066691, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ecb1-79c6-9ffc-fda6233275c7', '01a2f6b4-ece5-7782-a227-da7455a7e1ab', 1, 'run', '{"text":"exhausted","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075381939900, 1484075381939900, 1484075382404643, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ed32-71dc-b171-563eecbc6ac1', '01a2f6b4-ed32-7d3b-ae83-16d36a9f0f90', 1, 'run', '{"text":"retried by an operator","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075382066691, 1484075382066691, 1484075382545873, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ed53-780a-89c9-cafc09d71be7', '01a2f6b4-ed7b-76df-affc-d7d02fa6004e', 1, 'run', '{"text":"postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1484075382106961, 1484075382106961, 1484075382645516, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ef11-7344-bfea-57114220fe2f', '01a2f6b4-ef25-7f1b-8887-0ef181813ae7', 1, 'run_many', '[{"text":"list, finished"},{"text":"list, rejected","fault":"reject"},{"text":"list, given up","fault":"give up"},{"text":"list, postponed","fault":"postpone"}]', 'client', NULL, NULL, 1, 2, 1484075382545873, 1484075382545873, 1484075383311649, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-f7b7-75eb-8b9a-98a024ede868', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 10, 'add', '{"id":"01a2f6b4-eebd-7728-a084-da9d3bed6713","text":"keyed, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075384832975, 1484075384832975, 1484075384976569, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-022f-719a-b9cf-db7d8858e07b', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 17, 'add', '{"id":"01a2f6b4-ef71-8001-b829-c3eadea89505","text":"keyed list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075387437311, 1484075387437311, 1484075387454545, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-0232-72c0-804e-e5921aa75dea', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 18, 'add', '{"id":"01a2f6b4-ef71-8002-b829-c3eadea89505","text":"keyed list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075387454545, 1484075387454545, 1484075387681332, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-0554-7627-adae-667b1e1cf10e', '01a2f6b5-0570-782e-a283-ca2c8dba32b4', 1, 'run', '{"text":"rate: used it"}', 'client', NULL, NULL, 1, 2, 1484075388257906, 1484075388257906, 1484075388283562, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-0579-77a6-94b5-be6084e74edc', '01a2f6b5-0593-79a1-9466-f072d09985c6', 1, 'run', '{"text":"backoff: failed once","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075388283562, 1484075388283562, 1484075388424874, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-05cb-706b-8c12-130052ec59f4', '01a2f6b5-05dc-7a62-83d9-4218a6e2f6e6', 1, 'run', '{"text":"stop: postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1484075388364337, 1484075388364337, 1484075388489217, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d770-7665-b935-7c23eb46238d', '01a2f6b4-d780-7d4a-b463-2d92296293ca', 1, 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1484075376498101, 1484075376498101, 1484075376530868, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d79b-7215-bc43-ff1a1b5ffc81', '01a2f6b4-d79e-7eda-95ae-31ad5da0df32', 1, 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1484075376539878, 1484075376539878, 1484075376551127, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d7ae-76d6-adfe-8ad8d76f82c7', '01a2f6b4-d7d3-72d6-9ecf-e21824cd81c8', 1, 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1484075376566341, 1484075376566341, 1484075376600620, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d7ea-70b3-b035-76c7b64032ed', '01a2f6b4-d806-7b44-9372-f3ce022f46c0', 1, 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1484075376630604, 1484075376630604, 1484075376672967, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d836-7ba0-8bd1-b3f0121db794', '01a2f6b4-d840-776e-b528-b0122495d40e', 1, 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1484075376696927, 1484075376696927, 1484075376765479, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d883-7057-b867-f26ea767493e', '01a2f6b4-d840-776e-b528-b0122495d40e', 2, 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1484075376771179, 1484075376771179, 1484075376788620, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d89b-70b9-bef9-7d55bf608fb7', '01a2f6b4-d840-776e-b528-b0122495d40e', 3, 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1484075376795207, 1484075376795207, 1484075376805372, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d8ba-7633-91d7-5a0eadc9425b', '01a2f6b4-d840-776e-b528-b0122495d40e', 4, 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1484075376826393, 1484075376826393, 1484075376838821, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-d8d1-704e-b047-a9686468fd2f', '01a2f6b4-d8d5-79f6-8fdb-41e562651aad', 1, 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1484075376850704, 1484075376850704, 1484075376861842, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-da08-7012-a7e1-f776083f85e7', '01a2f6b4-da0a-78d6-8fe7-89530bc2854d', 1, 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1484075377160366, 1484075377160366, 1484075377183715, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2f6b4-ca96-72ab-a8b3-2e49698228ef","now":1799435377160366,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
	('01a2f6b4-dabc-727d-9eea-fbf2b5210a5e', '01a2f6b4-da5d-74d2-a746-6123a07eb16b', 3, 'sent', '{"effect_id":"01a2f6b4-da9c-7df8-a823-7e031a62d6fc","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1484075377340267, 1484075377340267, 1484075377448506, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e66b-7b65-8c68-d9a4c521187d', '01a2f6b4-e6a9-79a5-9a53-6399ed0d62d8', 1, 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075380333539, 1484075380333539, 1484075380412410, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e6ed-7ae4-8b4a-2fe69694436b', '01a2f6b4-e731-729f-b47b-206341c5615e', 1, 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075380466231, 1484075380466231, 1484075380567260, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e80f-754d-9f1f-5d24db2f58f5', '01a2f6b4-e827-76d1-87e0-b6836e5cb30d', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075380769371, 1484075380769371, 1484075380833884, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-da5e-77ba-8e3a-92ca3c8217ea', '01a2f6b4-da0a-78d6-8fe7-89530bc2854d', 2, '$done', '{"effect_id":"01a2f6b4-da08-85cb-a0fa-5495ecd5ee14","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1484075377308974, 1484075377308974, 1484075377312687, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2f6b4-ca96-72ab-a8b3-2e49698228ef","now":1799435377308974,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2f6b4-da08-7012-a7e1-f776083f85e7'),
	('01a2f6b4-ea37-7519-bcf5-e105f80f240c', '01a2f6b4-e9f6-7dca-b32f-7f5d9defa804', 2, 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075381308343, 1484075381308343, 1484075381331114, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ea9f-74a3-92dc-092eef1d703d', '01a2f6b4-e9f6-7dca-b32f-7f5d9defa804', 3, 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075381407298, 1484075381407298, 1484075381430850, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ebd3-7a61-b064-a36df2fdfd50', '01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', 3, 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1484075381715771, 1484075381715771, 1484075381758968, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-f3ef-7322-96aa-da795ca1bf81', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 5, 'add', '{"id":"01a2f6b4-ed32-71dc-b171-563eecbc6ac1","text":"retried by an operator","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075383848449, 1484075383848449, 1484075383919903, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-f3f2-7b79-aefd-2fc85f431a1e', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 6, 'add', '{"id":"01a2f6b4-ed53-780a-89c9-cafc09d71be7","text":"postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075383848449, 1484075383848449, 1484075383977667, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-f5a1-7400-b591-13da3e0c8b8b', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 7, 'add', '{"id":"01a2f6b4-edd7-704a-8818-7ca45350c8d6","text":"keyed, finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075384225316, 1484075384225316, 1484075384265458, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-f797-7934-8bb0-f29fd946bb9b', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 9, 'add', '{"id":"01a2f6b4-ef11-8000-b638-01951b6ec08b","text":"list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075384740283, 1484075384740283, 1484075384832975, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-fc7c-755b-a550-baadfe42abf5', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 13, 'add', '{"id":"01a2f6b4-ef55-8000-bd16-4f940dab47f9","text":"keyed finished list 1","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075385980840, 1484075385980840, 1484075386112866, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-fc7c-7cdc-bd43-43ac6407b8e4', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 14, 'add', '{"id":"01a2f6b4-ef11-8003-b638-01951b6ec08b","text":"list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075385980840, 1484075385980840, 1484075386184420, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-0865-736f-9d72-8ae272c8b97a', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 22, 'add', '{"id":"01a2f6b5-05cb-706b-8c12-130052ec59f4","text":"stop: postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075389029118, 1484075389029118, 1484075389068185, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-1382-7b46-9acd-2ae2a3a0e507', '01a2f6b5-138a-7a32-83b0-f1892dbfc263', 1, 'run', '{"text":"serial, low"}', 'client', NULL, NULL, 1, 2, 1484075391880319, 1484075391880319, 1484075391914032, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL),
	('01a2f6b5-1403-78bb-8d28-889a153e178d', '01a2f6b5-140a-7afc-9547-f656e9cbc467', 1, 'run', '{"text":"serial, high"}', 'client', NULL, NULL, 1, 2, 1484075392010372, 1484075392010372, 1484075392025174, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
	('01a2f6b5-13a7-7d0a-84b7-6626304129c7', '01a2f6b5-13b6-7ea3-9157-4f95a8ddb6bb', 1, 'run', '{"text":"serial, normal"}', 'client', NULL, NULL, 1, 2, 1484075391914032, 1484075391914032, 1484075392154147, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-1606-7744-babe-f1064dc1c692', '01a2f6b5-160f-761d-b164-554b92bd9159', 1, 'run', '{"text":"running its last attempt","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1484075392522969, 1484075392522969, 1484075392538130, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-16c1-7a7d-8f76-924dc02016a9', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 24, 'add', '{"id":"01a2f6b5-1606-7744-babe-f1064dc1c692","text":"running its last attempt","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075392705814, 1484075392705814, 1484075392804762, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-1caa-7e94-ae44-54738dbf993e', '01a2f6b5-1cd4-78ef-9979-b17c171df247', 1, 'run', '{"text":"keyed, running","fault":"hang"}', 'client', 'keyed, running', '8c47f3220e522359e9f7e7654346dfc1e843b7067db1ffe16f8f8a528a203cce', 1, 2, 1484075394223675, 1484075394223675, 1484075394271475, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-1de8-7078-9342-ea4f2990e49e', '01a2f6b5-1e14-7d99-bd00-58f6a6c488c4', 1, 'run', '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', NULL, NULL, 1, 2, 1484075394548236, 1484075394548236, 1484075394618066, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-1e39-76b7-98bb-ee9ed17d4cca', '01a2f6b5-1e64-7da4-abb4-6432d4f5e9d2', 1, 'run', '{"text":"traced"}', 'client', NULL, NULL, 1, 2, 1484075394618066, 1484075394618066, 1484075394813266, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2f6b5-1e88-7102-afae-6409de5aa871', '01a2f6b5-1ea6-7be4-8b06-90f4bad784b0', 1, 'run', '{"text":"keyed, waiting"}', 'client', 'keyed, waiting', '3d7ea6e9d4daff821aa927621b89f89378bc91bf0c6e37774aa00a92acdc64b1', 1, 2, 1484075394697050, 1484075394697050, 1484075395003829, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-1efc-78ff-87f5-f7e979ffad90', '01a2f6b5-1f1f-717b-ab88-bfbd7214d570', 1, 'run_many', '[{"text":"waiting twin"},{"text":"waiting twin"}]', 'client', NULL, NULL, 1, 2, 1484075394813266, 1484075394813266, 1484075395055095, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-26e1-7eeb-8f73-79610235f574', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 27, 'add', '{"id":"01a2f6b5-2610-7346-a71f-9645c42d812e","text":"key finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075396863091, 1484075396863091, 1484075396931391, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2cce-758a-a4b5-0e50a75eee65', '01a2f6b5-2d13-798c-a6b1-af071f2a7e67', 1, 'replace', '{"next":{"input":{"text":"key replaced while it runs, first","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1484075398398996, 1484075398398996, 1484075398445985, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-e5d9-7d29-9826-f20bd27fa16c', '01a2f6b4-e5e7-7189-be1f-20a788e4d9f0', 1, 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075380186684, 1484075380186684, 1484075380235526, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-edd7-704a-8818-7ca45350c8d6', '01a2f6b4-ee1f-708d-bf11-b3f3ff1675b4', 1, 'run', '{"text":"keyed, finished 🙂"}', 'client', 'keyed, finished 🙂', '1413f76d058c1e9b20d4cf3a0f2123c1dd2a3a53d069cf374a8697473b996236', 1, 2, 1484075382262513, 1484075382262513, 1484075382740173, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-edab-7196-806e-55ea881ac5fa', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 2, 'add', '{"id":"01a2f6b4-ec72-7ae1-b309-b3feb508a212","text":"finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075382262513, 1484075382262513, 1484075382832526, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ee67-7119-ad55-164cdbf3d6a1', '01a2f6b4-ee71-7051-aebd-9e2d24f4d54e', 1, 'run', '{"text":"keyed, rejected","fault":"reject"}', 'client', 'keyed, rejected', 'b5e6d3b5223b11ef6d94945bcc5596fdc1ce45d626ae4d6882234950d11fe218', 1, 2, 1484075382375587, 1484075382375587, 1484075382994064, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ee83-751e-9b34-d1d91d3f90ae', '01a2f6b4-ee98-76d0-af53-e24c17d89c07', 1, 'run', '{"text":"keyed, given up","fault":"give up"}', 'client', 'keyed, given up', 'a7d8505c46b9607737a0739206ca21b573121300a3e7b4d3a346c8646c555075', 1, 2, 1484075382404643, 1484075382404643, 1484075383099575, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-eebd-7728-a084-da9d3bed6713', '01a2f6b4-eeed-70ae-83ab-9c86d2bd951a', 1, 'run', '{"text":"keyed, postponed","fault":"postpone"}', 'client', 'keyed, postponed', '1cbeeba5211abce9fbd55a73a307d88642ac7d0fdaf13a78654a8463c0ac9d3a', 1, 2, 1484075382465657, 1484075382465657, 1484075383197370, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ef55-79a1-892d-ecc6efa07b94', '01a2f6b4-ef60-72e5-9e65-3a2876abca24', 1, 'run_many', '[{"text":"keyed finished list 1"},{"text":"keyed finished list 2"}]', 'client', 'keyed finished list 1', '6b4f97ba1f2f170a43037931b2a340ce50a79c3d8c98d51a5e32e0d024889565', 1, 2, 1484075382614163, 1484075382614163, 1484075383583408, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ef71-7ec5-9b20-d0b3030c372d', '01a2f6b4-efa2-7c0a-92aa-9daaadea6fcc', 1, 'run_many', '[{"text":"keyed list, finished"},{"text":"keyed list, given up","fault":"give up"},{"text":"keyed list, postponed","fault":"postpone"}]', 'client', 'keyed list, finished', '603e6b0cd01b5a66043d74d308243e08c4dbd0e822bb325f9446b38a7853aa5b', 1, 2, 1484075382645516, 1484075382645516, 1484075383784157, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ffc2-7225-a1a5-0c2aef276b5d', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 15, 'add', '{"id":"01a2f6b4-ef71-8000-b829-c3eadea89505","text":"keyed list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075386835179, 1484075386835179, 1484075386990507, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b4-ffd5-76a5-b87a-ee7417c99616', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 16, 'add', '{"id":"01a2f6b4-ef55-8001-bd16-4f940dab47f9","text":"keyed finished list 2","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075386835179, 1484075386835179, 1484075387057643, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-03e7-7e9e-a596-a4fcc742b18a', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 19, 'add', '{"id":"01a2f6b4-ecb1-79c6-9ffc-fda6233275c7","text":"exhausted","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1484075387878863, 1484075387878863, 1484075387921627, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-0635-7910-997d-18f1ae66e4c8', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 20, 'add', '{"id":"01a2f6b5-0554-7627-adae-667b1e1cf10e","text":"rate: used it","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075388489217, 1484075388489217, 1484075388787633, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-100c-7a16-8f33-f829d49b63a0', '01a2f6b5-103a-7be1-8447-57fc386f6c6b', 1, 'run', '{"text":"rate: waiting"}', 'client', NULL, NULL, 1, 2, 1484075390990066, 1484075390990066, 1484075391050996, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-1c66-7c87-ba4b-72a63e1b0044', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 25, 'add', '{"id":"01a2f6b5-1606-7744-babe-f1064dc1c692","text":"running its last attempt","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1484075394151308, 1484075394151308, 1484075394186948, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-1daa-7622-8a6b-702861aca1ef', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 26, 'add', '{"id":"01a2f6b5-1caa-7e94-ae44-54738dbf993e","text":"keyed, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075394474360, 1484075394474360, 1484075394519322, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-23f7-736d-9891-f1bbba291ce7', '01a2f6b5-2415-75f2-a63b-88d5b40d51da', 1, 'emit_job', '{"Text":"emitted","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1484075396089960, 1484075396089960, 1484075396135864, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-24cb-70bc-948d-ff164ff1a0ae', '01a2f6b5-24db-79ca-97f5-9f77e949bf47', 1, 'emit_job', '{"Text":"emitted by an actor that is gone","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1484075396304763, 1484075396304763, 1484075396321677, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2610-7346-a71f-9645c42d812e', '01a2f6b5-2617-77ab-bdb4-988a610d1252', 1, 'replace', '{"next":{"input":{"text":"key finished 🙂"}}}', 'client', NULL, NULL, 1, 2, 1484075396624991, 1484075396624991, 1484075396644620, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2623-7867-af6b-06d73d41a957', '01a2f6b5-2632-756c-b264-8b547f031ab0', 1, 'replace', '{"next":{"input":{"text":"key given up","fault":"give up"}}}', 'client', NULL, NULL, 1, 2, 1484075396644620, 1484075396644620, 1484075396742257, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-27cb-7613-b5d6-2fd0bd1c75aa', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 28, 'add', '{"id":"01a2f6b5-2623-7867-af6b-06d73d41a957","text":"key given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075397067518, 1484075397067518, 1484075397119210, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2bdb-7167-a3fc-5cb035726b2b', '01a2f6b5-2bfe-76c0-b1e1-118279b8e90e', 1, 'replace', '{"next":{"input":{"text":"key running","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1484075398107803, 1484075398107803, 1484075398161778, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2c98-786c-ad9d-756e36d81aa4', '01a2f6b4-ee1f-705d-ac36-a270ee244733', 30, 'add', '{"id":"01a2f6b5-2bdb-7167-a3fc-5cb035726b2b","text":"key running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075398298520, 1484075398298520, 1484075398323489, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-3151-768e-ad5c-f91098945381', '01a2f6b5-2d13-798c-a6b1-af071f2a7e67', 4, 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1484075399463422, 1484075399463422, 1484075400291918, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-3629-7450-9130-b05aa72ed18c', '01a2f6b5-2d13-798c-a6b1-af071f2a7e67', 5, 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1484075400745043, 1484075400745043, 1484075400884778, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-2f90-7bf1-949f-43d760bf7345', '01a2f6b5-2fb5-76ad-bd55-6414290a4f24', 1, 'replace', '{"next":{"input":{"text":"key for the new process, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075399068974, 1484075399068974, 1484075400200099, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b5-356f-7c40-92e8-d2acbb2fbbc2', '01a2f6b5-3580-79dd-9b73-2e9fd8bdd7e0', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075400560241, 1484075400560241, 1484075400594985, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.lockstep_paused (instance_id, paused_at) VALUES
	('01a2f6b4-ccce-7c15-97b0-9d0c5d8bbeea', 1484075374127493),
	('01a2f6b4-cd4f-7d78-9984-e54579d5dea7', 1484075374194780),
	('01a2f6b4-e46b-75cf-9a5c-dacdda98683e', 1484075379886949),
	('01a2f6b4-e827-76d1-87e0-b6836e5cb30d', 1484075380927872);
INSERT INTO public.lockstep_processes (id, kind, host, pid, metadata, started_at, beat_at, stopped_at, watched_until, questions, state) VALUES
	('01a2f6b4-ca96-72ab-a8b3-2e49698228ef', 'runtime', 'example', 12668, '{"types":"4ae864887e82","run":"running","schedules":["4583e2cef2a5","97f24b38ce2c"],"main":"github.com/lockstep-go/lockstep/app","executable":"l5lru3gkuGhiXq1V"}', 1484075373548041, 1484075400796185, NULL, 0, NULL, 'running');
INSERT INTO public.lockstep_queue_limits (queue, partition_key, full_at, stopped_until) VALUES
	('mails', '/ann', 1484078977313937, 0),
	('mails', '/zoë', 1484078977313937, 0),
	('hourly', '/rate', 1484078988395919, 0),
	('hourly', '/backoff', 1484078988745924, 0),
	('hourly', '/stop', 1484078988931115, 1484078989119071);
INSERT INTO public.lockstep_ready (instance_id, actor_type, priority, due_at) VALUES
	('01a2f6b4-ccce-7c15-97b0-9d0c5d8bbeea', 'log', 0, 9223372036854775807),
	('01a2f6b4-cd4f-7d78-9984-e54579d5dea7', 'log', 0, 9223372036854775807),
	('01a2f6b4-e32f-7585-851a-f051b217856d', 'log', 0, 7258215845678901),
	('01a2f6b4-e827-76d1-87e0-b6836e5cb30d', 'log', 0, 9223372036854775807),
	('01a2f6b5-238e-7931-a1d3-61ab92c23632', 'job:plain', 0, 7258215845678901),
	('01a2f6b5-23bc-7dcf-96cc-ef4a93b17882', 'job:plain', 0, 7258215845678901),
	('01a2f6b5-23e8-7573-b0fb-d67b6bca2f9d', 'job:plain', 0, 7258215845678901),
	('01a2f6b4-e2c8-7a48-a190-9a8cff757eb5', 'log', 0, 1484078979455501),
	('01a2f6b4-e37f-74a5-9c70-69dbfea05239', 'log', 0, 1484079278329740),
	('01a2f6b5-2300-73fe-8ccc-be7f44f941e4', 'job:plain', 0, 1484078995824376),
	('01a2f6b5-232e-7aac-af9c-341867540db6', 'job:limited', 0, 1484078995869185),
	('01a2f6b5-2347-7a86-b51d-19a082458ba7', 'job:plain', 0, 1484078995910423),
	('01a2f6b5-2374-7c8a-90a6-65b172c22115', 'job:plain', 0, 1484078995941530),
	('01a2f6b5-3668-784e-9231-9ae423c55a7e', 'log', 0, 1484075401054004),
	('01a2f6b5-37e4-7dc2-83f7-e73633a6f06e', 'log', 0, 1484075401182851),
	('01a2f6b5-37f2-733c-992c-c759fb2e5587', 'log', 0, 1484075401201348),
	('01a2f6b5-38c4-78af-86d5-a516834a3f0f', 'job:plain', 0, 1484075401411298),
	('01a2f6b5-38d4-7ceb-b638-277f3424d73f', 'job:plain', 0, 1484075401422815),
	('01a2f6b5-2d13-798c-a6b1-af071f2a7e67', 'job:with_key', 0, 1484075401451934),
	('01a2f6b5-38ef-74ae-9ae8-154e8d649378', 'job:plain', 0, 1484075401452156),
	('01a2f6b5-396e-7b84-aaa8-ed97ea120d7b', 'job:plain', 0, 1484075401572269),
	('01a2f6b5-399a-76a9-a104-d8d2cbccfd1f', 'job:plain', 0, 1484075401625767),
	('01a2f6b5-39c8-73ea-88b8-32a5cc21d57d', 'job:plain', 0, 1484075401671132),
	('01a2f6b5-2f77-7375-aca2-a9ffa613d230', 'job:with_key', 0, 1484075401713401),
	('01a2f6b5-2f39-73d3-986d-31da98e4da3b', 'job:with_key', 0, 1484075401718880),
	('01a2f6b5-3a1f-7908-9dcc-3cb41f944de8', 'job:with_key', 0, 1484075401758392);
INSERT INTO public.lockstep_reminders (id, instance_id, operation, key, actor_type, arguments, "interval", calendar, catch_up, next_at, due_at, tries) VALUES
	(6, '01a2f6b4-e731-729f-b47b-206341c5615e', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(7, '01a2f6b4-e731-729f-b47b-206341c5615e', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
	(8, '01a2f6b4-e731-729f-b47b-206341c5615e', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(13, '01a2f6b5-2ed4-7f24-9fed-fdc36af5ea82', 'run', '', 'job:with_key', '{"text":"key in the future"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(4, '01a2f6b4-e5e7-7189-be1f-20a788e4d9f0', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1484078980235526, 1484078980235526, 0),
	(5, '01a2f6b4-e6a9-79a5-9a53-6399ed0d62d8', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1484078980412410, 1484078980412410, 0),
	(10, '01a2f6b5-2e19-775e-894c-67fce109ddc9', 'run', '', 'job:with_key', '{"text":"key moved, second"}', 0, '', 'latest', 1484078998748388, 1484078998748388, 0),
	(15, '01a2f6b5-2f39-73d3-986d-31da98e4da3b', 'run', '', 'job:with_key', '{"text":"key with an unhandled cancel"}', 0, '', 'latest', 1484078998946919, 1484078998946919, 0),
	(16, '01a2f6b5-2f77-7375-aca2-a9ffa613d230', 'run', '', 'job:with_key', '{"text":"key with an unhandled call, first"}', 0, '', 'latest', 1484078999012217, 1484078999012217, 0),
	(17, '01a2f6b5-2fb5-76ad-bd55-6414290a4f24', 'run', '', 'job:with_key', '{"text":"key for the new process, first"}', 0, '', 'latest', 1484078999068974, 1484078999068974, 0),
	(3, '01a2f6b4-daa0-7c4a-84ae-9772f0594a9b', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1484125200000000, 1484125200000000, 0),
	(1, '01a2f6b4-ccfb-7739-b486-7764c1c4935a', 'due', '4583e2cef2a5', 'lockstep:schedule', '"4583e2cef2a5"', 0, 'Europe/Berlin 0 9 1 4 *', 'latest', 1491202800000000, 1491202800000000, 0),
	(2, '01a2f6b4-cd4f-7d93-a249-c07c8d4a87f6', 'due', '97f24b38ce2c', 'lockstep:schedule', '"97f24b38ce2c"', 0, 'UTC 30 3 14 7 *', 'latest', 1500175800000000, 1500175800000000, 0);
INSERT INTO public.lockstep_revocations ("position", id, principal, session, actor, revoked_at) VALUES
	(0, '', '', '', '', 0),
	(1, '01a2f6b4-dc3a-797e-8533-6d82005db6ad', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1484075377782205),
	(2, '01a2f6b4-dc7a-78eb-badd-f85e9cb2fea8', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1484075377790159),
	(3, '01a2f6b4-dca9-7412-8a1d-dc64c780e151', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1484075377834880);
INSERT INTO public.lockstep_row_changes (source, session, n) VALUES
	('sales', 12673, 1811386),
	('sales/rows', 12667, 731583);
INSERT INTO public.lockstep_runs (instance_id, id, actor_type, actor_id, workflow, status, result, rejection, error_kind, error_text, first_sequence, history_id, started_at, ended_at) VALUES
	('01a2f6b4-da0a-78d6-8fe7-89530bc2854d', '01a2f6b4-da08-7012-a7e1-f776083f85e7', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1484075377183715, NULL);
INSERT INTO public.lockstep_schema_migrations (version, identity, database, installed_at) VALUES
	(1, 'lockstep-go/postgres', '01a2f6b4-c5a2-7cc3-8bce-d18de03a14dd', 1484075372481975),
	(2, 'lockstep-go/postgres', '01a2f6b4-c7ce-7a3a-8bbd-4e5019121032', 1484075372574786);
INSERT INTO public.lockstep_sends ("position", id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key, fingerprint, max_attempts, available_at, due_at, tries, meta, caller, priority) VALUES
	(3, '01a2f6b4-ea1c-7238-9ac3-10cc73212eb3', '01a2f6b4-e9f6-7dca-b32f-7f5d9defa804', '01a2f6b4-e9f2-713e-aee3-629d43e32853', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1484075381276112, 9223372036854775807, 0, NULL, NULL, 0),
	(4, '01a2f6b4-ea53-707f-8209-1983a95a8050', '01a2f6b4-e9f6-7dca-b32f-7f5d9defa804', '01a2f6b4-ea37-7519-bcf5-e105f80f240c', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1484075381331114, 9223372036854775807, 0, NULL, NULL, 0),
	(5, '01a2f6b4-eab6-7baa-9403-ce3af734d286', '01a2f6b4-e9f6-7dca-b32f-7f5d9defa804', '01a2f6b4-ea9f-74a3-92dc-092eef1d703d', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1484075381430850, 1484075381430850, 0, NULL, NULL, 0),
	(6, '01a2f6b4-eb35-7636-8524-38bd0fc1bc9f', '01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', '01a2f6b4-eae7-707f-8d11-b41bb2199920', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1484075381557545, 1484075381557545, 0, NULL, NULL, 0),
	(7, '01a2f6b4-eb35-7652-928a-f2d136dcb055', '01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', '01a2f6b4-eae7-707f-8d11-b41bb2199920', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1484075381557545, 1484075381557545, 0, NULL, NULL, 0),
	(8, '01a2f6b4-eb35-7661-a89d-df535f5902bd', '01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', '01a2f6b4-eae7-707f-8d11-b41bb2199920', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1484075381557545, 1484075381557545, 0, NULL, NULL, 0),
	(11, '01a2f6b4-ebfe-7e25-932c-192598ec416e', '01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', '01a2f6b4-ebd3-7a61-b064-a36df2fdfd50', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1484075381758968, 0, NULL, NULL, 0),
	(16, '01a2f6b5-24e1-7a85-b3f7-0052dca833fa', '01a2f6b5-24db-79ca-97f5-9f77e949bf47', '01a2f6b5-24cb-70bc-948d-ff164ff1a0ae', 'job:plain', '01a2f6b5-24cb-70bc-948d-ff164ff1a0ae-0', 'run', '{"text":"emitted by an actor that is gone"}', NULL, NULL, 2, 1484075396321677, 0, 0, NULL, NULL, 0),
	(9, '01a2f6b4-eb7c-7398-9175-0e1a60250484', '01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', '01a2f6b4-eb66-7e43-a215-124f15ed1f2a', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1484075381628237, 1484075381628237, 0, NULL, NULL, 0),
	(10, '01a2f6b4-eb7c-73b8-b763-f8b0f49e8d31', '01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', '01a2f6b4-eb66-7e43-a215-124f15ed1f2a', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1484075381628237, 1484075381628237, 0, NULL, NULL, 0),
	(12, '01a2f6b4-ec4b-7be0-87c5-95808967ba49', '01a2f6b4-eb0d-7203-b87b-ed68832ab4f1', '01a2f6b4-ec18-78fa-9b1b-1053cb151ffb', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1484075381835744, 1484075381835744, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
	(13, '01a2f6b5-2427-7bfb-ada6-1f37ca106e3d', '01a2f6b5-2415-75f2-a63b-88d5b40d51da', '01a2f6b5-23f7-736d-9891-f1bbba291ce7', 'job:plain', '01a2f6b5-23f7-736d-9891-f1bbba291ce7-0', 'run', '{"text":"emitted"}', NULL, NULL, 2, 1484075396135864, 1484075396135864, 0, NULL, NULL, 0),
	(14, '01a2f6b5-2454-7b49-b3a8-d3a73157d918', '01a2f6b5-2415-75f2-a63b-88d5b40d51da', '01a2f6b5-2446-7f0e-b6c2-9e58ee8e462d', 'job:plain', '01a2f6b5-2446-7f0e-b6c2-9e58ee8e462d-0', 'run', '{"text":"emitted with a delay"}', NULL, NULL, 2, 1484078996180733, 1484075396180733, 0, NULL, NULL, 0),
	(15, '01a2f6b5-2492-73e7-9470-be3ecfafaf9a', '01a2f6b5-2415-75f2-a63b-88d5b40d51da', '01a2f6b5-245e-7dea-ab95-dc824af3ef34', 'job:plain', 'key-fcb0d2052fbf81a6f0046126e9a822e6', 'run', '{"text":"keyed, emitted"}', 'keyed, emitted', 'c67420a852ecca02da4f10bbf314db2c24662587b69d007c50dd9e678461ce79', 2, 1484075396242207, 1484075396242207, 0, NULL, NULL, 0),
	(17, '01a2f6b5-30b3-74ab-a4b5-b0e579c24909', '01a2f6b5-2415-75f2-a63b-88d5b40d51da', '01a2f6b5-3051-789b-9423-adc0794eef11', 'job:with_key', 'for-key emitted', 'replace', '{"next":{"input":{"text":"key emitted"}}}', NULL, NULL, 2, 1484075399347251, 1484075399347251, 0, NULL, NULL, 0),
	(2, '01a2f6b4-ea1c-7210-8855-53495c3b954e', '01a2f6b4-e9f6-7dca-b32f-7f5d9defa804', '01a2f6b4-e9f2-713e-aee3-629d43e32853', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1484075381276112, 1484079323125136, 1, NULL, NULL, 0);
INSERT INTO public.lockstep_tombstones (instance_id) VALUES
	('01a2f6b4-d8d5-79f6-8fdb-41e562651aad'),
	('01a2f6b5-20ee-7c43-9948-8a3924751b3d'),
	('01a2f6b5-24db-79ca-97f5-9f77e949bf47');
INSERT INTO public.lockstep_writes (id, digest, expires_at, result) VALUES
	('the key', 'first', 4953035377640222, '"first by Zoë"'),
	('jobs', '', 4953035401498919, 'null'),
	('keys', '', 4953035401740441, 'null');
SELECT pg_catalog.setval('public.lockstep_reminders_id_seq', 19, true);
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
ALTER TABLE ONLY public.lockstep_key_changes
    ADD CONSTRAINT lockstep_key_changes_pkey PRIMARY KEY (source, session);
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
CREATE TRIGGER lockstep_live_sales_id_row_e319b79d AFTER INSERT OR DELETE OR UPDATE ON public.sales FOR EACH ROW EXECUTE FUNCTION public.lockstep_live_sales_id_d07b9e79();
CREATE TRIGGER lockstep_live_sales_id_statement_d739c04d AFTER TRUNCATE ON public.sales FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_sales_id_d07b9e79();
CREATE TRIGGER lockstep_live_sales_statement_8d6b4219 AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON public.sales FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_sales_16a6269b();
