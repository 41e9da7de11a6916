-- Format 2, as testdata/app of commit 602913c1 has left it. Written by TestWriteDumps; do not edit.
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
	(3, 1483591254167497),
	(4, 1483591254172172);
INSERT INTO public.lockstep_audit (id, request_key, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, result) VALUES
	('01a2d9d9-b90c-730a-8864-1e5e97bf4296', '01a2d9d9-b90c-730a-8864-1e5e97bf4296', 1483591254285016, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2d9d9-b912-7ddb-aaec-f30a0c091193', '01a2d9d9-b912-7ddb-aaec-f30a0c091193', 1483591254291041, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
	('01a2d9d9-bd39-7d6a-b46b-2e308d2b6fef', '01a2d9d9-bd39-7d6a-b46b-2e308d2b6fef', 1483591255354045, 'program', '', 'change', 'retry', 'dead_letter', '01a2d9d9-bd37-744d-b9bd-a89a794c92f1', '', '', NULL, 'done', 'retried', NULL),
	('01a2d9d9-bd78-716e-b6ac-5ed30aa37e19', '01a2d9d9-bd78-716e-b6ac-5ed30aa37e19', 1483591255416268, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
	('01a2d9d9-c20e-7915-ba0d-f3bcbb44f668', '01a2d9d9-c20e-7915-ba0d-f3bcbb44f668', 1483591256591301, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
	('01a2d9d9-c232-7a50-903a-5d1861ea879e', '01a2d9d9-c232-7a50-903a-5d1861ea879e', 1483591256626970, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL),
	('01a2d9d9-d138-7ecc-b91e-4179094a6495', '01a2d9d9-d138-7ecc-b91e-4179094a6495', 1483591260474268, 'program', '', 'view', 'inspect', 'effect', '', '', '', NULL, 'done', '', NULL),
	('01a2d9d9-d142-70d8-a3eb-bbd3d8dec7b0', '01a2d9d9-d142-70d8-a3eb-bbd3d8dec7b0', 1483591260482183, 'program', '', 'change', 'retry', 'effect', '01a2d9d9-c257-7aba-9895-572c876417a3', '', '', NULL, 'done', 'retried', NULL),
	('01a2d9d9-d15a-7df9-8497-e7236d02f757', '01a2d9d9-d15a-7df9-8497-e7236d02f757', 1483591260507436, 'program', '', 'change', 'destroy', 'instance', 'job:plain/01a2d9d9-d151-7785-94dd-97d6580cd339', '', '', NULL, 'done', '', NULL);
INSERT INTO public.lockstep_broadcasts (instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared, owner, claimed_at) VALUES
	('01a2d9d9-bd57-7e5e-87b1-bef1b738de0a', '01a2d9d9-bd5c-7412-be98-d018a142b363', 'profile', 'zoë', 2, 0, '01a2d9d9-bd5b-76c2-8422-a86b0c6452e4', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', 1483591255388265);
INSERT INTO public.lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, failed_at, error_kind, error_text, stack, meta, replacement) VALUES
	('01a2d9d9-bd2b-70da-b5fb-122f1ddaf661', '01a2d9d9-bd2c-70e4-b117-5fa68d32f341', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483591255339625, 1483591255341454, 1483591255343782, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2d9d9-bd37-744d-b9bd-a89a794c92f1', '01a2d9d9-bd37-78bb-9577-011dd1c4cf1a', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591255351470, 1483591255351470, 1483591255352347, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2d9d9-bd3a-7bd4-a3f5-bdb7867c1548'),
	('01a2d9d9-bd3a-7bd4-a3f5-bdb7867c1548', '01a2d9d9-bd37-78bb-9577-011dd1c4cf1a', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483591255355398, 1483591255355398, 1483591255360845, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2d9d9-bd47-72a2-8f4f-1e856a2eb9f2', '01a2d9d9-bd44-7442-93c4-394c217870e9', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1483591255370008, 1483591255367177, 1483591255370008, 'idempotency conflict', 'the idempotency key was used with other arguments by message 01a2d9d9-bd43-7486-9eb6-b0f7df5b7a39', '', NULL, ''),
	('01a2d9d9-bd31-73f6-ae91-90b9e5e10e0f', '01a2d9d9-bd2c-70e4-b117-5fa68d32f341', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483591255345248, 1483591255346365, 1483591255348602, 'panic', 'panic: broken', 'main.add', NULL, '');
INSERT INTO public.lockstep_effects (id, instance_id, message_id, name, queue, partition_key, priority, weight, arguments, done, failed, attempts, max_attempts, tried_before, owner, due_at, finished_at, error_kind, error_text, meta, state) VALUES
	('01a2d9d9-bda5-72ba-b589-790ea062cfbb', '01a2d9d9-bda4-776a-b00e-eab82101f046', '01a2d9d9-bda4-70ac-9c17-a97b79626a36', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', 4952551256566856, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2d9d9-cc48-763b-9f39-ec70f3219e7c', '01a2d9d9-cc48-7ae6-b3eb-d41eaca17674', '01a2d9d9-cc48-763b-9f39-ec70f3219e7c', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, running","fault":"hang"}', NULL, NULL, 1, 36, 0, '01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', 4952551259217620, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-cc7b-7f23-9ad3-c29038838328', '01a2d9d9-cc7c-784c-b7c1-f8a7860fb3be', '01a2d9d9-cc7b-7f23-9ad3-c29038838328', 'plain', 'plain', '', 0, 0, '{"text":"running its last attempt","fault":"hang in the last attempt"}', NULL, NULL, 2, 2, 0, '01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', 4952551260430594, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2d9d9-d113-7ed0-8654-670da076caae', '01a2d9d9-d114-7f19-93f0-4a2ff8953617', '01a2d9d9-d113-7ed0-8654-670da076caae', 'plain', 'plain', '', 0, 0, '{"text":"keyed, running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', 4952551260445855, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-d25a-79e8-b539-7116a100912e', '01a2d9d9-d257-7eb0-8cb5-b1e59f5e25a2', '01a2d9d9-d256-7f03-97b3-2d6feab552fe', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', 4952551260765160, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-d12e-7d12-a328-57c457e3c446', '01a2d9d9-d130-7872-bd06-143f17618688', '01a2d9d9-d12e-7d12-a328-57c457e3c446', 'plain', 'plain', '', 0, 0, '{"text":"keyed, waiting"}', NULL, NULL, 0, 2, 0, NULL, 1483591260482238, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-d134-8000-b1b0-aba1a44775c4', '01a2d9d9-d135-7ebf-9323-3233f0b00ad8', '01a2d9d9-d134-75e6-859b-1ddae478ecad', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483591260487327, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-d134-8001-b1b0-aba1a44775c4', '01a2d9d9-d135-7ebf-9323-3233f0b00ad8', '01a2d9d9-d134-75e6-859b-1ddae478ecad', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483591260487327, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-d1d1-7682-80af-1dc16b054e57', '01a2d9d9-d1d2-738a-b286-5d5a44a2335d', '01a2d9d9-d1d1-7682-80af-1dc16b054e57', 'with_key', 'with_key', '', 0, 0, '{"text":"key running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', 4952551260631588, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-d1dd-72a8-be51-7e482dbe989f', '01a2d9d9-d1dd-791a-8fd7-d7c8471304d3', '01a2d9d9-d1dd-72a8-be51-7e482dbe989f', 'with_key', 'with_key', '', 0, 0, '{"text":"key replaced while it runs, first","fault":"hang"}', NULL, NULL, 1, 0, 0, '01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', 4952551260638647, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-c257-7aba-9895-572c876417a3', '01a2d9d9-c258-7205-ad24-46b0c33b1df6', '01a2d9d9-c257-7aba-9895-572c876417a3', 'plain', 'plain', '', 0, 0, '{"text":"retried by an operator","fault":"give up"}', NULL, NULL, 1, 2, 1, NULL, 1483591260485686, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2d9d9-d194-7b12-a94e-887ddf3eda1e', '01a2d9d9-d195-780d-91d0-be78de52d4ef', '01a2d9d9-d194-7b12-a94e-887ddf3eda1e', 'with_key', 'with_key', '', 0, 0, '{"text":"key given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952551260577046, 1483591260592102, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2d9d9-d198-7851-9144-98115256686e', '01a2d9d9-d199-7c41-9519-1d62b42040ef', '01a2d9d9-d198-7851-9144-98115256686e', 'with_key', 'with_key', '', 0, 0, '{"text":"key postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594860599508, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2d9d9-d1e4-75f6-8d91-f7efa16f8b05', '01a2d9d9-d1e5-71e3-97d5-69ff8a00b8c5', '01a2d9d9-d1e4-75f6-8d91-f7efa16f8b05', 'with_key', 'with_key', '', 0, 0, '{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483591260655948, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-bd86-731b-afbc-08394fb82853', '01a2d9d9-bd85-768c-9b4e-69bef26794db', '01a2d9d9-bd84-7f3b-9021-7c19835f9ef5', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1483591255431274, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-bd86-7323-be45-e0fb0165a0fc', '01a2d9d9-bd85-768c-9b4e-69bef26794db', '01a2d9d9-bd84-7f3b-9021-7c19835f9ef5', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1483591255431274, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-c215-73b3-add2-7843a089c7a1', '01a2d9d9-c214-7469-94dd-f797f835a2a5', '01a2d9d9-c213-78f4-8652-6455db1b39c6', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483594856598869, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2d9d9-c259-7e1b-9c14-c04d53113422', '01a2d9d9-c25a-76cb-971d-830da6ca9bae', '01a2d9d9-c259-7e1b-9c14-c04d53113422', 'plain', 'plain', '', 0, 0, '{"text":"postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594856705801, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2d9d9-c265-7092-8a75-042c26041c55', '01a2d9d9-c267-7014-8b14-e1b1454e88b7', '01a2d9d9-c265-7092-8a75-042c26041c55', 'plain', 'plain', '', 0, 0, '{"text":"keyed, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594856744322, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2d9d9-c269-8003-b358-0b99fe89a694', '01a2d9d9-c269-7c81-983f-59e093055c3c', '01a2d9d9-c269-751b-a816-8d71a7eb972d', 'plain', 'plain', '', 0, 0, '{"text":"list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594856774529, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2d9d9-c26f-8002-b09f-15995e2d1dc4', '01a2d9d9-c270-7b0a-9f48-17e773cd946e', '01a2d9d9-c26f-769a-ad42-74604de8178a', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594856806812, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2d9d9-c761-7ae1-95f7-1d5581f9eb98', '01a2d9d9-c762-7a88-bf35-a8bf27bc54b1', '01a2d9d9-c761-7ae1-95f7-1d5581f9eb98', 'limited', 'hourly', '/backoff', 0, 1, '{"text":"backoff: failed once","fault":"fail"}', NULL, NULL, 1, 36, 0, NULL, 1483591259182199, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2d9d9-c764-7753-a2b7-ecd5032fdcb6', '01a2d9d9-c765-71c0-b409-dfb1abab9012', '01a2d9d9-c764-7753-a2b7-ecd5032fdcb6', 'limited', 'hourly', '/stop', 0, 1, '{"text":"stop: postponed","fault":"postpone"}', NULL, NULL, 0, 36, 0, NULL, 1483594857992678, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2d9d9-cc33-74f9-b114-a17d13988371', '01a2d9d9-cc33-7b1f-89c2-d774a3197b40', '01a2d9d9-cc33-74f9-b114-a17d13988371', 'limited', 'hourly', '/rate', 0, 1, '{"text":"rate: waiting"}', NULL, NULL, 0, 36, 0, NULL, 1483591259190210, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-cc5a-7196-9808-d71d776fbe22', '01a2d9d9-cc5b-70e4-9d1a-a3f19fea1050', '01a2d9d9-cc5a-7196-9808-d71d776fbe22', 'serial', 'one_by_one', '/', 1, 1, '{"text":"serial, low"}', NULL, NULL, 0, 36, 0, NULL, 1483591259229109, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-cc5f-7787-a0ca-d9b448ff9641', '01a2d9d9-cc60-7692-8c53-40f3dbb915a1', '01a2d9d9-cc5f-7787-a0ca-d9b448ff9641', 'serial', 'one_by_one', '/', -1, 1, '{"text":"serial, high"}', NULL, NULL, 0, 36, 0, NULL, 1483591259237494, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-cc5c-7794-bf88-7a64aec82f94', '01a2d9d9-cc5d-74aa-9e39-cb800b0133e0', '01a2d9d9-cc5c-7794-bf88-7a64aec82f94', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, normal"}', NULL, NULL, 0, 36, 0, NULL, 1483591259240752, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-d127-7691-adcc-3df559b78b55', '01a2d9d9-d128-747c-bff9-1eed5f7f190d', '01a2d9d9-d127-7691-adcc-3df559b78b55', 'plain', 'plain', '', 0, 0, '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483591260458816, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-d12a-72f2-a1b4-876304465931', '01a2d9d9-d12c-73f0-beee-3205faa2c0a3', '01a2d9d9-d12a-72f2-a1b4-876304465931', 'plain', 'plain', '', 0, 0, '{"text":"traced"}', NULL, NULL, 0, 2, 0, NULL, 1483591260469189, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
	('01a2d9d9-d25f-75b9-91f2-833439c565bb', '01a2d9d9-d25e-76b6-bf56-c7ee2e2e6c7a', '01a2d9d9-d25d-7dc8-8fdc-12a58474bc2a', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483591260767368, NULL, NULL, NULL, NULL, 'pending'),
	('01a2d9d9-d263-7548-8eb3-14f9812c8999', '01a2d9d9-d261-7a73-b1e7-c22c709e5ddd', '01a2d9d9-d261-7284-9ce2-d90759923fb0', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483591260771340, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
	('01a2d9d9-b91a-798c-887b-4004ac9e04e5', '01a2d9d9-b919-7401-84a7-c2b13655552e', '01a2d9d9-b915-7da9-b445-cab91cdd1e3e', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4952551255330549, 1483591255332849, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2d9d9-c253-78ef-99eb-8eae70a0cb35', '01a2d9d9-c254-7326-8394-5af6144a8866', '01a2d9d9-c253-78ef-99eb-8eae70a0cb35', 'plain', 'plain', '', 0, 0, '{"text":"given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952551256663958, 1483591256673943, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2d9d9-c261-78a6-81e2-9c9e4b251b0f', '01a2d9d9-c262-72db-ba77-f82dcbf5a3e0', '01a2d9d9-c261-78a6-81e2-9c9e4b251b0f', 'plain', 'plain', '', 0, 0, '{"text":"keyed, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952551256735165, 1483591256750993, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2d9d9-c269-8002-b358-0b99fe89a694', '01a2d9d9-c269-7c81-983f-59e093055c3c', '01a2d9d9-c269-751b-a816-8d71a7eb972d', 'plain', 'plain', '', 0, 0, '{"text":"list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952551256762205, 1483591256769058, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2d9d9-c26f-8001-b09f-15995e2d1dc4', '01a2d9d9-c270-7b0a-9f48-17e773cd946e', '01a2d9d9-c26f-769a-ad42-74604de8178a', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952551256787940, 1483591256796350, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
	('01a2d9d9-c255-7434-96af-2ef759491dac', '01a2d9d9-c255-7b7f-a5c9-f690c2e39f07', '01a2d9d9-c255-7434-96af-2ef759491dac', 'plain', 'plain', '', 0, 0, '{"text":"exhausted","fault":"fail"}', NULL, NULL, 2, 2, 0, NULL, 4952551257913994, 1483591257927305, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed');
INSERT INTO public.lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, head_id, owner, token, generation, lease_until, paused_at, revision, message_id, broadcast_revision, broadcast_message_id, history_id, active, created_at, last_used_at, codec, state_version, state) VALUES
	('01a2d9d9-bd46-7174-a196-d485e1a48252', 'log', 'conflict sender', 2, 2, '', NULL, NULL, 1, -1217178675, NULL, 1, '01a2d9d9-bd45-7a80-9b58-330485aaeda5', 0, '', '', false, 1483591255365996, 1483591255367177, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-bd7f-79b7-9de8-734926194a10', 'log', 'reborn', 2, 2, '', NULL, NULL, 1, -17736403, NULL, 1, '01a2d9d9-bd7f-7167-9adc-e847f3aa3712', 0, '', '', false, 1483591255423541, 1483591255424565, 'json', 1, '{"lines":["second life"],"last":"01a2d9d9-bd7f-7167-9adc-e847f3aa3712"}'),
	('01a2d9d9-c254-7326-8394-5af6144a8866', 'job:plain', '01a2d9d9-c253-78ef-99eb-8eae70a0cb35', 2, 2, '', NULL, NULL, 1, -1318117089, NULL, 1, '01a2d9d9-c253-78ef-99eb-8eae70a0cb35', 0, '', '', false, 1483591256660039, 1483591256663958, 'json', 1, '{"effects":["01a2d9d9-c253-78ef-99eb-8eae70a0cb35"]}'),
	('01a2d9d9-c255-7b7f-a5c9-f690c2e39f07', 'job:plain', '01a2d9d9-c255-7434-96af-2ef759491dac', 2, 2, '', NULL, NULL, 1, -956061907, NULL, 1, '01a2d9d9-c255-7434-96af-2ef759491dac', 0, '', '', false, 1483591256661677, 1483591256676997, 'json', 1, '{"effects":["01a2d9d9-c255-7434-96af-2ef759491dac"]}'),
	('01a2d9d9-bd81-7d5d-b0c1-bd7620ea4ab5', 'order', 'order', 3, 3, '', NULL, NULL, 2, -444494413, NULL, 2, '01a2d9d9-bd85-7109-afa9-df47f403687d', 0, '', '01a2d9d9-bd85-7109-afa9-df47f403687d', false, 1483591255425724, 1483591255432279, 'json', 1, '{"lines":["waiting"],"last":""}'),
	('01a2d9d9-c252-7c54-b48b-4096a195e0ed', 'job:plain', '01a2d9d9-c252-751c-a837-810f3032ccb6', 2, 2, '', NULL, NULL, 1, -906291309, NULL, 1, '01a2d9d9-c252-751c-a837-810f3032ccb6', 0, '', '', false, 1483591256658695, 1483591256660039, 'json', 1, '{"effects":["01a2d9d9-c252-751c-a837-810f3032ccb6"]}'),
	('01a2d9d9-bd85-768c-9b4e-69bef26794db', 'mailer', 'mailer', 4, 4, '', NULL, NULL, 2, -81157217, NULL, 3, '01a2d9d9-bd8b-7db2-bfeb-4a8572912df0', 0, '', '', false, 1483591255429308, 1483591255440278, 'json', 1, '{"lines":["ann","zoë"],"last":""}'),
	('01a2d9d9-bd61-706b-b424-e264f50afdef', 'log', 'a ', 2, 2, '', NULL, NULL, 1, -1887332115, NULL, 1, '01a2d9d9-bd60-79d8-883f-3e3f00e80fdb', 0, '', '', false, 1483591255392899, 1483591255393684, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-bd60-79d8-883f-3e3f00e80fdb"}'),
	('01a2d9d9-bd62-7a39-b18d-c71d2bfc7202', 'log', 'á', 2, 2, '', NULL, NULL, 1, -32059753, NULL, 1, '01a2d9d9-bd62-751c-a8f0-f5263d5ebc89', 0, '', '', false, 1483591255394551, 1483591255395450, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-bd62-751c-a8f0-f5263d5ebc89"}'),
	('01a2d9d9-bd64-77fe-858a-373bec898b5d', 'log', 'á', 2, 2, '', NULL, NULL, 1, -1253656416, NULL, 1, '01a2d9d9-bd64-732e-bfd1-dedd66ec57e6', 0, '', '', false, 1483591255396408, 1483591255397056, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-bd64-732e-bfd1-dedd66ec57e6"}'),
	('01a2d9d9-bd66-7151-959b-922a34afec26', 'log', '🙂', 2, 2, '', NULL, NULL, 1, -1364085428, NULL, 1, '01a2d9d9-bd65-7a48-b60e-20940cb5fa62', 0, '', '', false, 1483591255397958, 1483591255398581, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-bd65-7a48-b60e-20940cb5fa62"}'),
	('01a2d9d9-bd67-7d55-91eb-33b1b92d0769', 'log', '🙃', 2, 2, '', NULL, NULL, 1, -718648799, NULL, 1, '01a2d9d9-bd67-759f-a6a1-03b2a0654134', 0, '', '', false, 1483591255399562, 1483591255400873, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-bd67-759f-a6a1-03b2a0654134"}'),
	('01a2d9d9-bd6a-7097-8689-fc2cbaca7176', 'log', '''"\%_/;--', 2, 2, '', NULL, NULL, 1, -192988746, NULL, 1, '01a2d9d9-bd69-7941-8208-bb81f0f403ec', 0, '', '', false, 1483591255401830, 1483591255402526, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-bd69-7941-8208-bb81f0f403ec"}'),
	('01a2d9d9-bd6b-7be9-b3e2-c895d3d85c27', 'log', 'NULL', 2, 2, '', NULL, NULL, 1, -694245142, NULL, 1, '01a2d9d9-bd6b-7748-b403-e0cff332a63f', 0, '', '', false, 1483591255403666, 1483591255404331, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-bd6b-7748-b403-e0cff332a63f"}'),
	('01a2d9d9-d114-7f19-93f0-4a2ff8953617', 'job:plain', 'key-a935c29b46906453fd0dfc221c22e35e', 2, 2, '', NULL, NULL, 1, -1565787194, NULL, 1, '01a2d9d9-d113-7ed0-8654-670da076caae', 0, '', '', false, 1483591260436563, 1483591260438980, 'json', 1, '{"effects":["01a2d9d9-d113-7ed0-8654-670da076caae"]}'),
	('01a2d9d9-d128-747c-bff9-1eed5f7f190d', 'job:plain', '01a2d9d9-d127-7691-adcc-3df559b78b55', 2, 2, '', NULL, NULL, 1, -737545763, NULL, 1, '01a2d9d9-d127-7691-adcc-3df559b78b55', 0, '', '', false, 1483591260456008, 1483591260458816, 'json', 1, '{"effects":["01a2d9d9-d127-7691-adcc-3df559b78b55"]}'),
	('01a2d9d9-d12c-73f0-beee-3205faa2c0a3', 'job:plain', '01a2d9d9-d12a-72f2-a1b4-876304465931', 2, 2, '', NULL, NULL, 1, -1797768065, NULL, 1, '01a2d9d9-d12a-72f2-a1b4-876304465931', 0, '', '', false, 1483591260458816, 1483591260469189, 'json', 1, '{"effects":["01a2d9d9-d12a-72f2-a1b4-876304465931"]}'),
	('01a2d9d9-bd89-7650-851b-3190c15cafb4', 'mailer', 'calendar', 2, 2, '', NULL, NULL, 1, -1091546125, NULL, 1, '01a2d9d9-bd88-7523-873b-55067a1b071c', 0, '', '', false, 1483591255433360, 1483591255434000, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-bd6f-75c6-899c-9da460b16f82', 'log', 'results', 5, 5, '', NULL, NULL, 4, -177152475, NULL, 3, '01a2d9d9-bd71-7e5f-815d-f88abe7c9b42', 0, '', '', false, 1483591255407265, 1483591255412061, 'json', 1, '{"lines":["a","A","a "],"last":"01a2d9d9-bd71-7e5f-815d-f88abe7c9b42"}'),
	('01a2d9d9-d130-7872-bd06-143f17618688', 'job:plain', 'key-9c48f1dac8b0083ddca8d6db3cbc04f1', 2, 2, '', NULL, NULL, 1, -1185492772, NULL, 1, '01a2d9d9-d12e-7d12-a328-57c457e3c446', 0, '', '', false, 1483591260463429, 1483591260482238, 'json', 1, '{"effects":["01a2d9d9-d12e-7d12-a328-57c457e3c446"]}'),
	('01a2d9d9-d135-7ebf-9323-3233f0b00ad8', 'job:plain', 'many-b69e9ecb-d678-4dd1-96b0-821778ef2b59', 2, 2, '', NULL, NULL, 1, -908209342, NULL, 1, '01a2d9d9-d134-75e6-859b-1ddae478ecad', 0, '', '', false, 1483591260469189, 1483591260487327, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-d134-75e6-859b-1ddae478ecad":2}}'),
	('01a2d9d9-d192-74fa-b2fb-2875034a0cb1', 'job:with_key', 'for-key finished 🙂', 2, 2, '', NULL, NULL, 1, -131386385, NULL, 1, '01a2d9d9-d191-7c28-a5c2-3661100d4960', 0, '', '', false, 1483591260562124, 1483591260565098, 'json', 1, '{"effects":["01a2d9d9-d191-7c28-a5c2-3661100d4960"]}'),
	('01a2d9d9-bda4-776a-b00e-eab82101f046', 'log', 'last effect', 2, 2, '', NULL, NULL, 1, -466001019, NULL, 1, '01a2d9d9-bda4-70ac-9c17-a97b79626a36', 0, '', '', false, 1483591255460401, 1483591255461196, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-bda6-78ae-ae3d-c6f76cef506e', 'log', 'last turn', 1, 3, '01a2d9d9-bda6-720c-8907-1929333b5659', '01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', '01a2d9d9-bdaa-7385-99a0-fab6d2192b66-0', 2, 4952551255467434, NULL, 0, '', 0, '', '', true, 1483591255462467, 1483591255467434, 'json', 0, NULL),
	('01a2d9d9-c1fe-7298-9b55-34a5e5f0bdf5', 'log', 'future', 1, 3, '01a2d9d9-c1fd-7b5f-ab7f-feb3a2cdaf40', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591256574062, 1483591256575369, 'json', 0, NULL),
	('01a2d9d9-cc33-7b1f-89c2-d774a3197b40', 'job:limited', '01a2d9d9-cc33-74f9-b114-a17d13988371', 2, 2, '', NULL, NULL, 1, -1220798269, NULL, 1, '01a2d9d9-cc33-74f9-b114-a17d13988371', 0, '', '', false, 1483591259187576, 1483591259190210, 'json', 1, '{"effects":["01a2d9d9-cc33-74f9-b114-a17d13988371"]}'),
	('01a2d9d9-cc5b-70e4-9d1a-a3f19fea1050', 'job:serial', '01a2d9d9-cc5a-7196-9808-d71d776fbe22', 2, 2, '', NULL, NULL, 1, -153201811, NULL, 1, '01a2d9d9-cc5a-7196-9808-d71d776fbe22', 0, '', '', false, 1483591259226900, 1483591259229109, 'json', 1, '{"effects":["01a2d9d9-cc5a-7196-9808-d71d776fbe22"]}'),
	('01a2d9d9-c247-7b66-9d82-b4d152d9a549', 'log', 'other sender', 5, 5, '', NULL, NULL, 4, -1360158026, NULL, 1, '01a2d9d9-c247-76a1-9554-72e9e6c0864f', 0, '', '', false, 1483591256647673, 1483591256656854, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-cc5d-74aa-9e39-cb800b0133e0', 'job:serial', '01a2d9d9-cc5c-7794-bf88-7a64aec82f94', 2, 2, '', NULL, NULL, 1, -320538221, NULL, 1, '01a2d9d9-cc5c-7794-bf88-7a64aec82f94', 0, '', '', false, 1483591259229109, 1483591259240752, 'json', 1, '{"effects":["01a2d9d9-cc5c-7794-bf88-7a64aec82f94"]}'),
	('01a2d9d9-d161-7533-bcd6-c6a0f44cd99a', 'job:plain', '01a2d9d9-d160-7c23-bace-c4fe8c8daae1', 1, 2, '01a2d9d9-d160-7c23-bace-c4fe8c8daae1', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260513153, 1483591260513153, 'json', 0, NULL),
	('01a2d9d9-d163-70be-8733-b6a8fccf0d50', 'job:limited', '01a2d9d9-d162-754c-93df-d22d2c9412e6', 1, 2, '01a2d9d9-d162-754c-93df-d22d2c9412e6', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260514838, 1483591260514838, 'json', 0, NULL),
	('01a2d9d9-c270-7b0a-9f48-17e773cd946e', 'job:plain', 'key-09240726a36990b6ca1388f98796344c', 2, 2, '', NULL, NULL, 1, -661835935, NULL, 1, '01a2d9d9-c26f-769a-ad42-74604de8178a', 0, '', '', false, 1483591256687785, 1483591256753800, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-c26f-769a-ad42-74604de8178a":3}}'),
	('01a2d9d9-c760-737f-9174-6a02ee7e1d5a', 'job:limited', '01a2d9d9-c75f-72c9-b3da-40f814aa8842', 2, 2, '', NULL, NULL, 1, -180184981, NULL, 1, '01a2d9d9-c75f-72c9-b3da-40f814aa8842', 0, '', '', false, 1483591257952076, 1483591257954352, 'json', 1, '{"effects":["01a2d9d9-c75f-72c9-b3da-40f814aa8842"]}'),
	('01a2d9d9-c762-7a88-bf35-a8bf27bc54b1', 'job:limited', '01a2d9d9-c761-7ae1-95f7-1d5581f9eb98', 2, 2, '', NULL, NULL, 1, -1017957441, NULL, 1, '01a2d9d9-c761-7ae1-95f7-1d5581f9eb98', 0, '', '', false, 1483591257954352, 1483591257959343, 'json', 1, '{"effects":["01a2d9d9-c761-7ae1-95f7-1d5581f9eb98"]}'),
	('01a2d9d9-c765-71c0-b409-dfb1abab9012', 'job:limited', '01a2d9d9-c764-7753-a2b7-ecd5032fdcb6', 2, 2, '', NULL, NULL, 1, -2055220311, NULL, 1, '01a2d9d9-c764-7753-a2b7-ecd5032fdcb6', 0, '', '', false, 1483591257956902, 1483591257969885, 'json', 1, '{"effects":["01a2d9d9-c764-7753-a2b7-ecd5032fdcb6"]}'),
	('01a2d9d9-cc60-7692-8c53-40f3dbb915a1', 'job:serial', '01a2d9d9-cc5f-7787-a0ca-d9b448ff9641', 2, 2, '', NULL, NULL, 1, -1069450525, NULL, 1, '01a2d9d9-cc5f-7787-a0ca-d9b448ff9641', 0, '', '', false, 1483591259232277, 1483591259237494, 'json', 1, '{"effects":["01a2d9d9-cc5f-7787-a0ca-d9b448ff9641"]}'),
	('01a2d9d9-d1e5-71e3-97d5-69ff8a00b8c5', 'job:with_key', 'for-key waiting', 2, 2, '', NULL, NULL, 1, -1437259581, NULL, 1, '01a2d9d9-d1e4-75f6-8d91-f7efa16f8b05', 0, '', '', false, 1483591260644815, 1483591260655948, 'json', 1, '{"effects":["01a2d9d9-d1e4-75f6-8d91-f7efa16f8b05"]}'),
	('01a2d9d9-d1e7-7248-ab5f-d7a086ac232e', 'job:with_key', 'for-key moved', 3, 3, '', NULL, NULL, 1, -500668981, NULL, 2, '01a2d9d9-d1ea-7aad-a205-e2cdb63fa781', 0, '', '', true, 1483591260646765, 1483591260680545, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-d1ea-7aad-a205-e2cdb63fa781","input":{"text":"key moved, second"},"due":"2027-01-03T05:41:00.651155Z"}}'),
	('01a2d9d9-cc7c-784c-b7c1-f8a7860fb3be', 'job:plain', '01a2d9d9-cc7b-7f23-9ad3-c29038838328', 2, 2, '', NULL, NULL, 1, -930165971, NULL, 1, '01a2d9d9-cc7b-7f23-9ad3-c29038838328', 0, '', '', false, 1483591259260472, 1483591259261945, 'json', 1, '{"effects":["01a2d9d9-cc7b-7f23-9ad3-c29038838328"]}'),
	('01a2d9d9-d1d2-738a-b286-5d5a44a2335d', 'job:with_key', 'for-key running', 2, 2, '', NULL, NULL, 1, -780844533, NULL, 1, '01a2d9d9-d1d1-7682-80af-1dc16b054e57', 0, '', '', false, 1483591260625859, 1483591260628561, 'json', 1, '{"effects":["01a2d9d9-d1d1-7682-80af-1dc16b054e57"]}'),
	('01a2d9d9-d1dd-791a-8fd7-d7c8471304d3', 'job:with_key', 'for-key replaced while it runs', 4, 5, '01a2d9d9-d279-7e2f-866e-16f89ed9a426', NULL, NULL, 3, -234596325, NULL, 2, '01a2d9d9-d1e3-7500-8465-d9522505f980', 0, '', '', true, 1483591260637494, 1483591260793587, 'json', 1, '{"effects":["01a2d9d9-d1dd-72a8-be51-7e482dbe989f"],"next":{"id":"01a2d9d9-d1e3-7500-8465-d9522505f980","input":{"text":"key replaced while it runs, second"},"due":"2027-01-03T04:41:00.64334Z"},"dropped_at":"2027-01-03T04:41:00.64334Z"}'),
	('01a2d9d9-d167-7185-b95d-d91821d606e6', 'job:plain', 'key-388e854ed84a1ee670078649d133ec36', 1, 2, '01a2d9d9-d164-77f1-ab56-5aaf9be80f24', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260517844, 1483591260517844, 'json', 0, NULL),
	('01a2d9d9-d169-7e7a-943f-d2c21c9aaba2', 'job:plain', 'key-3dfb6137245aad40dc7c77a234ba7ab5', 1, 2, '01a2d9d9-d169-7129-b54c-99f76ae9d409', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260521726, 1483591260521726, 'json', 0, NULL),
	('01a2d9d9-d16c-7365-94b2-b9b571d5b3fd', 'job:plain', '01a2d9d9-d16b-764d-851a-24365ebe9e52', 1, 2, '01a2d9d9-d16b-764d-851a-24365ebe9e52', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260523936, 1483591260523936, 'json', 0, NULL),
	('01a2d9d9-d16e-74f5-ae52-8e164152f2fc', 'job:plain', 'key-4c90a3c118df30ccb0a5109d76ed65d9', 1, 2, '01a2d9d9-d16d-763e-8126-4ad9ea395b33', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260525985, 1483591260525985, 'json', 0, NULL),
	('01a2d9d9-d171-7149-ad8f-27556661e59f', 'job:plain', 'many-f771ff0d-ce35-46f0-b4a5-b0e87e744ed8', 1, 2, '01a2d9d9-d16f-7e47-b2db-9a8a3251da5b', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260528446, 1483591260528446, 'json', 0, NULL),
	('01a2d9d9-d174-7249-bf55-f32d5b16043b', 'log', 'emitter', 5, 5, '', NULL, NULL, 4, -843810786, NULL, 1, '01a2d9d9-d173-74c5-87c2-615a0b56c83d', 0, '', '', true, 1483591260531912, 1483591260697536, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-d257-7eb0-8cb5-b1e59f5e25a2', 'log', 'effect', 2, 2, '', NULL, NULL, 1, -1159414315, NULL, 1, '01a2d9d9-d256-7f03-97b3-2d6feab552fe', 0, '', '', false, 1483591260759546, 1483591260762644, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-d25e-76b6-bf56-c7ee2e2e6c7a', 'log', 'pending effect', 2, 2, '', NULL, NULL, 1, -2089096452, NULL, 1, '01a2d9d9-d25d-7dc8-8fdc-12a58474bc2a', 0, '', '', false, 1483591260766321, 1483591260767368, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-d199-7c41-9519-1d62b42040ef', 'job:with_key', 'for-key postponed', 2, 2, '', NULL, NULL, 1, -1718854609, NULL, 1, '01a2d9d9-d198-7851-9144-98115256686e', 0, '', '', false, 1483591260569466, 1483591260582817, 'json', 1, '{"effects":["01a2d9d9-d198-7851-9144-98115256686e"]}'),
	('01a2d9d9-d1f2-7286-bb08-462b68bff426', 'job:with_key', 'for-key in the future', 2, 2, '', NULL, NULL, 1, -1502808747, NULL, 1, '01a2d9d9-d1ef-73b6-b991-fedaf50f4156', 0, '', '', false, 1483591260655948, 1483591260701241, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-d1ef-73b6-b991-fedaf50f4156","input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}'),
	('01a2d9d9-d1f6-7d2a-bdb5-86ab49fa236d', 'job:with_key', 'for-key cancelled', 3, 3, '', NULL, NULL, 1, -486077374, NULL, 2, '01a2d9d9-d20e-7bf8-a659-f4964c56fd72', 0, '', '', true, 1483591260661339, 1483591260707846, 'json', 1, '{"effects":null}'),
	('01a2d9d9-d251-7c23-8e70-6bfd2f7c4e86', 'log', 'turn', 2, 5, '01a2d9d9-d269-730f-af69-a871668ae4b6', '01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', '01a2d9d9-d269-732f-95bd-22c1f8c10fca', 2, 4952551260777196, NULL, 1, '01a2d9d9-d250-7540-8799-a3e2dab1720b', 0, '', '', true, 1483591260753335, 1483591260780686, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-d250-7540-8799-a3e2dab1720b"}'),
	('01a2d9d9-d20b-703d-8e7d-3a69b8eb185d', 'job:with_key', 'for-key for the new process', 2, 2, '', NULL, NULL, 1, -1677751340, NULL, 1, '01a2d9d9-d207-7d1d-ba13-e00ac05fd281', 0, '', '', false, 1483591260680545, 1483591260717914, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-d207-7d1d-ba13-e00ac05fd281","input":{"text":"key for the new process, first"},"due":"2027-01-03T05:41:00.680545Z"}}'),
	('01a2d9d9-d27d-71db-80ca-664a968be0ad', 'job:plain', '01a2d9d9-d27c-762c-a097-500714f756aa', 1, 2, '01a2d9d9-d27c-762c-a097-500714f756aa', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260796770, 1483591260796770, 'json', 0, NULL),
	('01a2d9d9-d27e-7953-b726-977eb556b652', 'job:plain', 'key-69afabc72c9eab5084ed120906689214', 1, 2, '01a2d9d9-d27e-7030-b05c-3ed0919fbe63', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260798454, 1483591260798454, 'json', 0, NULL),
	('01a2d9d9-d280-736f-8518-81c0e798bb8c', 'job:plain', 'many-4603fed3-e0b6-4ca1-a9b8-6292e558be94', 1, 2, '01a2d9d9-d27f-786c-91b4-2001fd763469', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260800007, 1483591260800007, 'json', 0, NULL),
	('01a2d9d9-d205-7200-a3aa-dbf48bbc2a33', 'job:with_key', 'for-key with an unhandled call', 2, 3, '01a2d9d9-d291-7646-8a20-7de505fdd833', NULL, NULL, 1, -960644082, NULL, 1, '01a2d9d9-d201-7b38-b565-ba2bc4716451', 0, '', '', false, 1483591260675176, 1483591260817412, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-d201-7b38-b565-ba2bc4716451","input":{"text":"key with an unhandled call, first"},"due":"2027-01-03T05:41:00.675176Z"}}'),
	('01a2d9d9-d1fd-7c9e-9d7b-1362e663749d', 'job:with_key', 'for-key with an unhandled cancel', 2, 3, '01a2d9d9-d292-7d18-bc4d-043c439ced4d', NULL, NULL, 1, -1527860691, NULL, 1, '01a2d9d9-d1f9-77f1-8134-2ea43d54314c', 0, '', '', false, 1483591260667919, 1483591260818953, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-d1f9-77f1-8134-2ea43d54314c","input":{"text":"key with an unhandled cancel"},"due":"2027-01-03T05:41:00.667919Z"}}'),
	('01a2d9d9-bd37-78bb-9577-011dd1c4cf1a', 'log', 'retried', 5, 5, '', NULL, NULL, 3, -260276331, NULL, 4, '01a2d9d9-bd3d-7105-bca5-e5b726deeb01', 0, '', '', false, 1483591255351470, 1483591255362435, 'json', 1, '{"lines":["before","after"],"last":"01a2d9d9-bd3d-7105-bca5-e5b726deeb01"}'),
	('01a2d9d9-bd57-7e5e-87b1-bef1b738de0a', 'profile', 'zoë', 3, 3, '', NULL, NULL, 2, -2127916517, NULL, 2, '01a2d9d9-bd5b-76c2-8422-a86b0c6452e4', 2, '01a2d9d9-bd5b-76c2-8422-a86b0c6452e4', '', false, 1483591255383827, 1483591255388265, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
	('01a2d9d9-cc48-7ae6-b3eb-d41eaca17674', 'job:serial', '01a2d9d9-cc48-763b-9f39-ec70f3219e7c', 2, 2, '', NULL, NULL, 1, -1984405021, NULL, 1, '01a2d9d9-cc48-763b-9f39-ec70f3219e7c', 0, '', '', false, 1483591259208636, 1483591259211027, 'json', 1, '{"effects":["01a2d9d9-cc48-763b-9f39-ec70f3219e7c"]}'),
	('01a2d9d9-b8e1-7b78-8206-a4d39beadd92', 'log', 'result in mailbox', 2, 3, '01a2d9d9-b915-7830-88ce-bfe08e0bd241', NULL, NULL, 1, -279137898, 1483591254288053, 1, '01a2d9d9-b8d0-7f00-a372-5d640d403a81', 0, '', '', false, 1483591254241150, 1483591254294224, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-d261-7a73-b1e7-c22c709e5ddd', 'log', 'traced effect', 2, 2, '', NULL, NULL, 1, -1058811180, NULL, 1, '01a2d9d9-d261-7284-9ce2-d90759923fb0', 0, '', '', false, 1483591260769487, 1483591260771340, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-d266-739b-a78c-3b380070b724', 'log', 'ready', 2, 5, '01a2d9d9-d26d-7b49-bfbb-6f9fea3daaf3', NULL, NULL, 1, -625954530, NULL, 1, '01a2d9d9-d265-799b-8f2a-0c5fb794dae2', 0, '', '', false, 1483591260773883, 1483591260785076, 'json', 1, '{"lines":["1"],"last":"01a2d9d9-d265-799b-8f2a-0c5fb794dae2"}'),
	('01a2d9d9-b8ec-71fc-8fb3-52aaedd295d0', 'lockstep:schedule', 'spring', 2, 2, '', NULL, NULL, 1, -689307282, NULL, 1, '01a2d9d9-b8d6-7c8d-bce8-b46a220d7fac', 0, '', '', false, 1483591254251637, 1483591254265451, 'json', 1, '{"schedules":{"4583e2cef2a5":{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655","since":"2027-01-03T04:40:54.255991Z"}},"owners":{"4583e2cef2a5":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-03T04:40:54.2152385Z"}}}'),
	('01a2d9d9-b8f4-786b-b31a-6d5e24fca08e', 'lockstep:schedule', 'summer', 2, 2, '', NULL, NULL, 1, -2076403462, NULL, 1, '01a2d9d9-b8f2-709d-8e5f-49577fe2605d', 0, '', '', false, 1483591254260110, 1483591254276699, 'json', 1, '{"schedules":{"97f24b38ce2c":{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436","since":"2027-01-03T04:40:54.271294Z"}},"owners":{"97f24b38ce2c":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-03T04:40:54.2152385Z"}}}'),
	('01a2d9d9-b919-7401-84a7-c2b13655552e', 'log', 'failed effect', 3, 3, '', NULL, NULL, 2, -618719945, NULL, 2, '01a2d9d9-bd24-78d4-8332-87d7721916e0', 0, '', '', false, 1483591254296475, 1483591255334174, 'json', 1, '{"lines":["failed effect failed: 01a2d9d9-b91a-798c-887b-4004ac9e04e5, 2 attempts, failed, \"\""],"last":""}'),
	('01a2d9d9-bd2c-70e4-b117-5fa68d32f341', 'log', 'dead', 4, 4, '', NULL, NULL, 5, -589224478, NULL, 3, '01a2d9d9-bd35-7789-9c4a-019dd068e190', 0, '', '', false, 1483591255339625, 1483591255350415, 'json', 1, '{"lines":["alive"],"last":"01a2d9d9-bd35-7789-9c4a-019dd068e190"}'),
	('01a2d9d9-bd44-7442-93c4-394c217870e9', 'log', 'conflict', 2, 2, '', NULL, NULL, 1, -1031682619, NULL, 1, '01a2d9d9-bd43-7486-9eb6-b0f7df5b7a39', 0, '', '', false, 1483591255363971, 1483591255364831, 'json', 1, '{"lines":["first"],"last":"01a2d9d9-bd43-7486-9eb6-b0f7df5b7a39"}'),
	('01a2d9d9-bd5d-7747-89b1-05b1d3f70f93', 'log', 'a', 2, 2, '', NULL, NULL, 1, -1386500338, NULL, 1, '01a2d9d9-bd5d-718e-b97c-605657334de3', 0, '', '', false, 1483591255389333, 1483591255390110, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-bd5d-718e-b97c-605657334de3"}'),
	('01a2d9d9-bd5f-769b-a428-5587e9fab4c1', 'log', 'A', 2, 2, '', NULL, NULL, 1, -752943544, NULL, 1, '01a2d9d9-bd5e-7d7d-b221-2085206af1bc', 0, '', '', false, 1483591255391249, 1483591255391964, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-bd5e-7d7d-b221-2085206af1bc"}'),
	('01a2d9d9-d195-780d-91d0-be78de52d4ef', 'job:with_key', 'for-key given up', 2, 2, '', NULL, NULL, 1, -142753059, NULL, 1, '01a2d9d9-d194-7b12-a94e-887ddf3eda1e', 0, '', '', false, 1483591260565098, 1483591260572348, 'json', 1, '{"effects":["01a2d9d9-d194-7b12-a94e-887ddf3eda1e"]}'),
	('01a2d9d9-c20c-72fd-ae67-4ad65247f0f3', 'log', 'paused and idle', 2, 2, '', NULL, NULL, 1, -780476710, 1483591256593245, 1, '01a2d9d9-c20b-79a2-b8fd-5b726abbfc10', 0, '', '', false, 1483591256588023, 1483591256593245, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-c20b-79a2-b8fd-5b726abbfc10"}'),
	('01a2d9d9-c1f8-7e69-bd0a-7eed65b146f6', 'log', 'delayed', 2, 4, '01a2d9d9-c1fb-7766-b457-8deec3f73776', NULL, NULL, 1, -1668068809, NULL, 1, '01a2d9d9-c1f8-7622-8ee7-452c2178dedc', 0, '', '', false, 1483591256568808, 1483591256572875, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-c1f8-7622-8ee7-452c2178dedc"}'),
	('01a2d9d9-c200-7b4b-aa8b-17e42bbdc110', 'log', 'backoff', 1, 3, '01a2d9d9-c200-748e-b6e6-2ac99a9924cb', NULL, NULL, 1, -1231372854, NULL, 0, '', 0, '', '', false, 1483591256576630, 1483591256577742, 'json', 0, NULL),
	('01a2d9d9-c214-7469-94dd-f797f835a2a5', 'log', 'postponed effect', 2, 2, '', NULL, NULL, 1, -1306381686, NULL, 1, '01a2d9d9-c213-78f4-8652-6455db1b39c6', 0, '', '', false, 1483591256596048, 1483591256597326, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-c22b-7022-8b67-9a2ed0824b90', 'log', 'reminded', 2, 2, '', NULL, NULL, 1, -2041868430, NULL, 1, '01a2d9d9-c22a-7391-9e34-15e22d51d255', 0, '', '', false, 1483591256618804, 1483591256620073, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-b8f9-7c07-840c-d526458466be', 'log', 'failure in mailbox', 2, 3, '01a2d9d9-b915-7f0d-8352-69e6d2fd9b7e', NULL, NULL, 1, -2099984205, 1483591254291893, 1, '01a2d9d9-b8f7-78e4-94fc-1c7b06489fcb', 0, '', '', false, 1483591254265451, 1483591254296475, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-bd6d-76ad-bc15-320bbfcbb48a', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', NULL, NULL, 1, -67624614, NULL, 1, '01a2d9d9-bd6d-7008-b2b8-87f9d6069a82', 0, '', '', false, 1483591255405323, 1483591255405956, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-bd6d-7008-b2b8-87f9d6069a82"}'),
	('01a2d9d9-c22e-70ef-9e37-328bd58c65a8', 'log', 'repeating', 2, 2, '', NULL, NULL, 1, -629163303, NULL, 1, '01a2d9d9-c22d-79ba-9eff-8784d081b73c', 0, '', '', false, 1483591256621913, 1483591256623069, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-c230-7c3a-93fe-88d176b5a845', 'log', 'full', 2, 6, '01a2d9d9-c237-709a-abdb-9d004ae0e542', NULL, NULL, 1, -1906962750, 1483591256628217, 1, '01a2d9d9-c230-7525-a11e-f3f9357ef122', 0, '', '', false, 1483591256624661, 1483591256635490, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-c230-7525-a11e-f3f9357ef122"}'),
	('01a2d9d9-c222-7391-a720-47a323cb5f56', 'log', 'schedule', 4, 4, '', NULL, NULL, 3, -1611018620, NULL, 1, '01a2d9d9-c221-78c2-a5bd-de396ca4dfd8', 0, '', '', false, 1483591256610086, 1483591256616831, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-c23c-7825-bbd7-a6f3f65a525d', 'log', 'sender', 4, 4, '', NULL, NULL, 3, -116458122, NULL, 1, '01a2d9d9-c23c-72ee-bc6e-4fb46da89bda', 0, '', '', false, 1483591256636424, 1483591256646090, 'json', 1, '{"lines":null,"last":""}'),
	('01a2d9d9-c25f-79bc-8dbd-581f98688355', 'job:plain', 'key-09bd997bc5a56bdf5596c5b1e87b138a', 2, 2, '', NULL, NULL, 1, -891350982, NULL, 1, '01a2d9d9-c25e-7dba-bcdf-faca29185547', 0, '', '', false, 1483591256671282, 1483591256714828, 'json', 1, '{"effects":["01a2d9d9-c25e-7dba-bcdf-faca29185547"]}'),
	('01a2d9d9-c25a-76cb-971d-830da6ca9bae', 'job:plain', '01a2d9d9-c259-7e1b-9c14-c04d53113422', 2, 2, '', NULL, NULL, 1, -903884108, NULL, 1, '01a2d9d9-c259-7e1b-9c14-c04d53113422', 0, '', '', false, 1483591256666267, 1483591256698983, 'json', 1, '{"effects":["01a2d9d9-c259-7e1b-9c14-c04d53113422"]}'),
	('01a2d9d9-c258-7205-ad24-46b0c33b1df6', 'job:plain', '01a2d9d9-c257-7aba-9895-572c876417a3', 2, 2, '', NULL, NULL, 1, -1471350832, NULL, 1, '01a2d9d9-c257-7aba-9895-572c876417a3', 0, '', '', false, 1483591256663958, 1483591256687785, 'json', 1, '{"effects":["01a2d9d9-c257-7aba-9895-572c876417a3"]}'),
	('01a2d9d9-c25d-7671-bc6b-88d9d84bf250', 'job:plain', 'key-a23aa400a4ac2c5d63202434f3f8684e', 2, 2, '', NULL, NULL, 1, -1135094557, NULL, 1, '01a2d9d9-c25c-7854-b9e8-3e5fc726b288', 0, '', '', false, 1483591256668939, 1483591256708907, 'json', 1, '{"effects":["01a2d9d9-c25c-7854-b9e8-3e5fc726b288"]}'),
	('01a2d9d9-c267-7014-8b14-e1b1454e88b7', 'job:plain', 'key-25abb75ef6a36315e25f111f6d0613ff', 2, 2, '', NULL, NULL, 1, -2054670959, NULL, 1, '01a2d9d9-c265-7092-8a75-042c26041c55', 0, '', '', false, 1483591256678845, 1483591256730163, 'json', 1, '{"effects":["01a2d9d9-c265-7092-8a75-042c26041c55"]}'),
	('01a2d9d9-c262-72db-ba77-f82dcbf5a3e0', 'job:plain', 'key-985a826dfe60fc652e91c92361289c74', 2, 2, '', NULL, NULL, 1, -799144087, NULL, 1, '01a2d9d9-c261-78a6-81e2-9c9e4b251b0f', 0, '', '', false, 1483591256673943, 1483591256718691, 'json', 1, '{"effects":["01a2d9d9-c261-78a6-81e2-9c9e4b251b0f"]}'),
	('01a2d9d9-c269-7c81-983f-59e093055c3c', 'job:plain', 'many-3546b39d-0d18-4adc-a15b-dd89f20270c2', 2, 2, '', NULL, NULL, 1, -1643603401, NULL, 1, '01a2d9d9-c269-751b-a816-8d71a7eb972d', 0, '', '', false, 1483591256681647, 1483591256733454, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-c269-751b-a816-8d71a7eb972d":4}}'),
	('01a2d9d9-c26b-7dae-8531-5f4ce9883538', 'job:plain', 'key-3e8fbdbbf3cb52b726bfcf9389c30ee5', 2, 2, '', NULL, NULL, 1, -1360155202, NULL, 1, '01a2d9d9-c26b-7086-aeef-f9b97923fb88', 0, '', '', false, 1483591256683556, 1483591256736638, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-c26b-7086-aeef-f9b97923fb88":2}}'),
	('01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 'job_log', 'all', 32, 32, '', NULL, NULL, 27, -697692478, NULL, 31, '01a2d9d9-d1e0-79eb-9934-7e95d5f30806', 0, '', '', true, 1483591256661677, 1483591260641952, 'json', 1, '{"list":[{"id":"01a2d9d9-c252-751c-a837-810f3032ccb6","text":"finished","process":"old process"},{"id":"01a2d9d9-c253-78ef-99eb-8eae70a0cb35","text":"given up","process":"old process"},{"id":"01a2d9d9-c255-7434-96af-2ef759491dac","text":"exhausted","process":"old process"},{"id":"01a2d9d9-c257-7aba-9895-572c876417a3","text":"retried by an operator","process":"old process"},{"id":"01a2d9d9-c259-7e1b-9c14-c04d53113422","text":"postponed","process":"old process"},{"id":"01a2d9d9-c25c-7854-b9e8-3e5fc726b288","text":"keyed, finished 🙂","process":"old process"},{"id":"01a2d9d9-c25e-7dba-bcdf-faca29185547","text":"keyed, rejected","process":"old process"},{"id":"01a2d9d9-c265-7092-8a75-042c26041c55","text":"keyed, postponed","process":"old process"},{"id":"01a2d9d9-c261-78a6-81e2-9c9e4b251b0f","text":"keyed, given up","process":"old process"},{"id":"01a2d9d9-c269-8000-b358-0b99fe89a694","text":"list, finished","process":"old process"},{"id":"01a2d9d9-c269-8001-b358-0b99fe89a694","text":"list, rejected","process":"old process"},{"id":"01a2d9d9-c269-8002-b358-0b99fe89a694","text":"list, given up","process":"old process"},{"id":"01a2d9d9-c269-8003-b358-0b99fe89a694","text":"list, postponed","process":"old process"},{"id":"01a2d9d9-c26b-8000-8687-a90201ba00f1","text":"keyed finished list 1","process":"old process"},{"id":"01a2d9d9-c26b-8001-8687-a90201ba00f1","text":"keyed finished list 2","process":"old process"},{"id":"01a2d9d9-c26f-8000-b09f-15995e2d1dc4","text":"keyed list, finished","process":"old process"},{"id":"01a2d9d9-c26f-8001-b09f-15995e2d1dc4","text":"keyed list, given up","process":"old process"},{"id":"01a2d9d9-c26f-8002-b09f-15995e2d1dc4","text":"keyed list, postponed","process":"old process"},{"id":"01a2d9d9-c255-7434-96af-2ef759491dac","text":"exhausted","process":"old process (attempt 2)"},{"id":"01a2d9d9-c75f-72c9-b3da-40f814aa8842","text":"rate: used it","process":"old process"},{"id":"01a2d9d9-c761-7ae1-95f7-1d5581f9eb98","text":"backoff: failed once","process":"old process"},{"id":"01a2d9d9-c764-7753-a2b7-ecd5032fdcb6","text":"stop: postponed","process":"old process"},{"id":"01a2d9d9-cc48-763b-9f39-ec70f3219e7c","text":"serial, running","process":"old process"},{"id":"01a2d9d9-cc7b-7f23-9ad3-c29038838328","text":"running its last attempt","process":"old process"},{"id":"01a2d9d9-cc7b-7f23-9ad3-c29038838328","text":"running its last attempt","process":"old process (attempt 2)"},{"id":"01a2d9d9-d113-7ed0-8654-670da076caae","text":"keyed, running","process":"old process"},{"id":"01a2d9d9-d191-7c28-a5c2-3661100d4960","text":"key finished 🙂","process":"old process"},{"id":"01a2d9d9-d194-7b12-a94e-887ddf3eda1e","text":"key given up","process":"old process"},{"id":"01a2d9d9-d198-7851-9144-98115256686e","text":"key postponed","process":"old process"},{"id":"01a2d9d9-d1d1-7682-80af-1dc16b054e57","text":"key running","process":"old process"},{"id":"01a2d9d9-d1dd-72a8-be51-7e482dbe989f","text":"key replaced while it runs, first","process":"old process"}]}'),
	('01a2d9d9-d272-7200-b1de-1a5daed5be4a', 'log', 'never ran', 1, 2, '01a2d9d9-d271-7c1f-bb26-6599150f38ad', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260786040, 1483591260786040, 'json', 0, NULL),
	('01a2d9d9-d273-7451-9f80-73e80ce34363', 'log', 'traced message', 1, 2, '01a2d9d9-d273-706e-8dbb-83ada60a4649', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260787243, 1483591260787243, 'json', 0, NULL),
	('01a2d9d9-d274-7b23-aaae-9669897e9a39', 'job:plain', '01a2d9d9-d274-740c-8ef0-ac3d93082e16', 1, 2, '01a2d9d9-d274-740c-8ef0-ac3d93082e16', '01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', 'token-0', 1, 4952551260795367, NULL, 0, '', 0, '', '', true, 1483591260788609, 1483591260795367, 'json', 0, NULL),
	('01a2d9d9-d288-740d-84c1-e3484a1633a9', 'job:plain', '01a2d9d9-d282-7573-8db6-760c131a8389', 1, 2, '01a2d9d9-d282-7573-8db6-760c131a8389', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260807720, 1483591260807720, 'json', 0, NULL),
	('01a2d9d9-d28d-7418-8af3-a8f7523ab55e', 'job:plain', 'key-e6f99580b64310855655b24cc19a8986', 1, 2, '01a2d9d9-d28b-74d6-b80a-a8df7170e37e', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260812681, 1483591260812681, 'json', 0, NULL),
	('01a2d9d9-d28f-741c-90ad-14812c42f833', 'job:plain', 'many-0849a0a7-e2c8-4fc3-9816-7ee2793af169', 1, 2, '01a2d9d9-d28e-72fd-9be8-3df217c8dbef', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260814949, 1483591260814949, 'json', 0, NULL),
	('01a2d9d9-d296-7456-bddc-6e12ad205705', 'job:with_key', 'for-key in a transaction', 1, 2, '01a2d9d9-d295-715f-988a-e832563dd73e', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1483591260821849, 1483591260821849, 'json', 0, NULL);
INSERT INTO public.lockstep_journal (instance_id, revision, expires_at, entry) VALUES
	('01a2d9d9-bd57-7e5e-87b1-bef1b738de0a', 1, 4952551255385502, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
	('01a2d9d9-bd57-7e5e-87b1-bef1b738de0a', 2, 4952551255388265, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
	('01a2d9d9-bd81-7d5d-b0c1-bd7620ea4ab5', 1, 4952551255426830, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2d9d9-bd81-8a36-9a32-49be34ade32d"}]}'),
	('01a2d9d9-bd81-7d5d-b0c1-bd7620ea4ab5', 2, 4952551255432279, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO public.lockstep_key_changes (source, session, n, recent) VALUES
	('sales/id/#8', 23293, 992380, '#4e0740850f5ad36'),
	('sales/id/#7', 23293, 1002140, '#4b227776203e31a');
INSERT INTO public.lockstep_messages (id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, finished_at, status, result, rejection, error_kind, error_text, meta, caller, priority, history, history_before) VALUES
	('01a2d9d9-d12a-72f2-a1b4-876304465931', '01a2d9d9-d12c-73f0-beee-3205faa2c0a3', 1, 'run', '{"text":"traced"}', 'client', NULL, NULL, 1, 2, 1483591260458816, 1483591260458816, 1483591260469189, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2d9d9-d12e-7d12-a328-57c457e3c446', '01a2d9d9-d130-7872-bd06-143f17618688', 1, 'run', '{"text":"keyed, waiting"}', 'client', 'keyed, waiting', '3d7ea6e9d4daff821aa927621b89f89378bc91bf0c6e37774aa00a92acdc64b1', 1, 2, 1483591260463429, 1483591260463429, 1483591260482238, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d134-75e6-859b-1ddae478ecad', '01a2d9d9-d135-7ebf-9323-3233f0b00ad8', 1, 'run_many', '[{"text":"waiting twin"},{"text":"waiting twin"}]', 'client', NULL, NULL, 1, 2, 1483591260469189, 1483591260469189, 1483591260487327, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d191-7c28-a5c2-3661100d4960', '01a2d9d9-d192-74fa-b2fb-2875034a0cb1', 1, 'replace', '{"next":{"input":{"text":"key finished 🙂"}}}', 'client', NULL, NULL, 1, 2, 1483591260562124, 1483591260562124, 1483591260565098, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d194-7b12-a94e-887ddf3eda1e', '01a2d9d9-d195-780d-91d0-be78de52d4ef', 1, 'replace', '{"next":{"input":{"text":"key given up","fault":"give up"}}}', 'client', NULL, NULL, 1, 2, 1483591260565098, 1483591260565098, 1483591260572348, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c1fd-7b5f-ab7f-feb3a2cdaf40', '01a2d9d9-c1fe-7298-9b55-34a5e5f0bdf5', 1, 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1483591256574062, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d16b-764d-851a-24365ebe9e52', '01a2d9d9-d16c-7365-94b2-b9b571d5b3fd', 1, 'run', '{"text":"in the future"}', 'client', NULL, NULL, 0, 2, 1483591260523936, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d16d-763e-8126-4ad9ea395b33', '01a2d9d9-d16e-74f5-ae52-8e164152f2fc', 1, 'run', '{"text":"keyed, in the future"}', 'client', 'keyed, in the future', '1668037bc653e43a3b5be3bff27104452a56b400ce08737ee433ddfaf6ce5abb', 0, 2, 1483591260525985, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d16f-7e47-b2db-9a8a3251da5b', '01a2d9d9-d171-7149-ad8f-27556661e59f', 1, 'run_many', '[{"text":"future list 1"},{"text":"future list 2"}]', 'client', NULL, NULL, 0, 2, 1483591260528446, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd79-7d0b-b2fd-491316d42f37', '01a2d9d9-bd75-70c5-b8ec-bf77a61ea0e9', 3, 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1483591255418148, 1483591255418148, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d27c-762c-a097-500714f756aa', '01a2d9d9-d27d-71db-80ca-664a968be0ad', 1, 'run', '{"text":"unstarted"}', 'client', NULL, NULL, 0, 2, 1483591260796770, 1483591260796770, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d27e-7030-b05c-3ed0919fbe63', '01a2d9d9-d27e-7953-b726-977eb556b652', 1, 'run', '{"text":"keyed, unstarted"}', 'client', 'keyed, unstarted', 'f9b4e623d3abe4654437045ca3c9dfad9e9a25cf0f6a51e74fe6cbd3e56a7fe9', 0, 2, 1483591260798454, 1483591260798454, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-b915-7830-88ce-bfe08e0bd241', '01a2d9d9-b8e1-7b78-8206-a4d39beadd92', 2, 'work_done', '{"effect_id":"01a2d9d9-b8e8-714a-9a2f-9d2c90280f16","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2d9d9-b8e8-714a-9a2f-9d2c90280f16"}', 'effect', NULL, NULL, 0, 2, 1483591254294224, 1483591254294224, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-b915-7f0d-8352-69e6d2fd9b7e', '01a2d9d9-b8f9-7c07-840c-d526458466be', 2, 'work_failed', '{"effect_id":"01a2d9d9-b904-7d07-99a6-d80493edb1f4","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1483591254296475, 1483591254296475, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd7a-7d01-9a6b-4fb27e4eaa32', '01a2d9d9-bd75-70c5-b8ec-bf77a61ea0e9', 4, 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1483591255419067, 1483591255419067, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bda7-7271-939f-35dcfa177436', '01a2d9d9-bda6-78ae-ae3d-c6f76cef506e', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591255465166, 1483591255465166, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bda6-720c-8907-1929333b5659', '01a2d9d9-bda6-78ae-ae3d-c6f76cef506e', 1, 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483591255462467, 1483591255465166, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c1fb-7766-b457-8deec3f73776', '01a2d9d9-c1f8-7e69-bd0a-7eed65b146f6', 2, 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1483591256571477, 1483594856571477, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c1fc-787a-9a16-b0c5ea9e5b97', '01a2d9d9-c1f8-7e69-bd0a-7eed65b146f6', 3, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591256572875, 1483591256572875, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c1ff-70d1-9bb3-c784069a6655', '01a2d9d9-c1fe-7298-9b55-34a5e5f0bdf5', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591256575369, 1483591256575369, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c201-75e2-b54d-6b99928eaaa7', '01a2d9d9-c200-7b4b-aa8b-17e42bbdc110', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591256577742, 1483591256577742, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c200-748e-b6e6-2ac99a9924cb', '01a2d9d9-c200-7b4b-aa8b-17e42bbdc110', 1, 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591256576630, 1483595652927104, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c237-709a-abdb-9d004ae0e542', '01a2d9d9-c230-7c3a-93fe-88d176b5a845', 2, 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1483591256631430, 1483591256631430, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c238-7b95-932d-94218c524978', '01a2d9d9-c230-7c3a-93fe-88d176b5a845', 3, 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1483591256633118, 1483591256633118, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c239-7f04-9fbb-8f105d28aec0', '01a2d9d9-c230-7c3a-93fe-88d176b5a845', 4, 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1483591256634325, 1483591256634325, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c23b-7344-8da5-164611caa696', '01a2d9d9-c230-7c3a-93fe-88d176b5a845', 5, 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1483591256635490, 1483591256635490, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d270-7d16-9caf-4040f82610ee', '01a2d9d9-d266-739b-a78c-3b380070b724', 4, 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1483591260785076, 1483591260785076, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d27f-786c-91b4-2001fd763469', '01a2d9d9-d280-736f-8518-81c0e798bb8c', 1, 'run_many', '[{"text":"unstarted list 1"},{"text":"unstarted list 2"}]', 'client', NULL, NULL, 0, 2, 1483591260800007, 1483591260800007, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c20b-79a2-b8fd-5b726abbfc10', '01a2d9d9-c20c-72fd-ae67-4ad65247f0f3', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591256588023, 1483591256588023, 1483591256589168, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d151-7785-94dd-97d6580cd339', '01a2d9d9-d152-72ce-9c42-007d552d8606', 1, 'run', '{"text":"cancelled"}', 'client', NULL, NULL, 0, 2, 1483591260498023, 1483594860498023, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d160-7c23-bace-c4fe8c8daae1', '01a2d9d9-d161-7533-bcd6-c6a0f44cd99a', 1, 'run', '{"text":"delayed"}', 'client', NULL, NULL, 0, 2, 1483591260513153, 1483594860513153, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d162-754c-93df-d22d2c9412e6', '01a2d9d9-d163-70be-8733-b6a8fccf0d50', 1, 'run', '{"text":"delay: in a queue"}', 'client', NULL, NULL, 0, 2, 1483591260514838, 1483594860514838, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d164-77f1-ab56-5aaf9be80f24', '01a2d9d9-d167-7185-b95d-d91821d606e6', 1, 'run', '{"text":"keyed, delayed"}', 'client', 'keyed, delayed', '10a74dab8939551fe004dc6cf553526c2212ab1300f2886c6d3f575553bd3ea4', 0, 2, 1483591260517844, 1483594860517844, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d169-7129-b54c-99f76ae9d409', '01a2d9d9-d169-7e7a-943f-d2c21c9aaba2', 1, 'run_many', '[{"text":"keyed delayed list 1"},{"text":"keyed delayed list 2"}]', 'client', 'keyed delayed list 1', '94c2a9599b4973fa0cad642e022b23475bdfa71d5b5a6494a0a6fce8fafb9247', 0, 2, 1483591260521726, 1483594860521726, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d269-730f-af69-a871668ae4b6', '01a2d9d9-d251-7c23-8e70-6bfd2f7c4e86', 2, 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1483591260777196, 1483591260777196, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d26a-78cd-bbba-3f8cc3268090', '01a2d9d9-d251-7c23-8e70-6bfd2f7c4e86', 3, 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1483591260778575, 1483591260778575, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d26c-73d6-991e-482b192a501c', '01a2d9d9-d251-7c23-8e70-6bfd2f7c4e86', 4, 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1483591260780686, 1483591260780686, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d26d-7b49-bfbb-6f9fea3daaf3', '01a2d9d9-d266-739b-a78c-3b380070b724', 2, 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1483591260782341, 1483591260782341, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d26f-789f-9bba-3eb87a1425e4', '01a2d9d9-d266-739b-a78c-3b380070b724', 3, 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1483591260783880, 1483591260783880, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d271-7c1f-bb26-6599150f38ad', '01a2d9d9-d272-7200-b1de-1a5daed5be4a', 1, 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1483591260786040, 1483591260786040, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d273-706e-8dbb-83ada60a4649', '01a2d9d9-d273-7451-9f80-73e80ce34363', 1, 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1483591260787243, 1483591260787243, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2d9d9-d274-740c-8ef0-ac3d93082e16', '01a2d9d9-d274-7b23-aaae-9669897e9a39', 1, 'run', '{"text":"starting"}', 'client', NULL, NULL, 0, 2, 1483591260788609, 1483591260788609, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d279-7e2f-866e-16f89ed9a426', '01a2d9d9-d1dd-791a-8fd7-d7c8471304d3', 4, 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 0, 2, 1483591260793587, 1483591260793587, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d282-7573-8db6-760c131a8389', '01a2d9d9-d288-740d-84c1-e3484a1633a9', 1, 'run', '{"text":"in a transaction"}', 'client', NULL, NULL, 0, 2, 1483591260807720, 1483591260807720, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d28b-74d6-b80a-a8df7170e37e', '01a2d9d9-d28d-7418-8af3-a8f7523ab55e', 1, 'run', '{"text":"keyed, in a transaction"}', 'client', 'keyed, in a transaction', '844d081812e553ecb4880127cea56b174af34d9a8991eeb505669db6e84d1de0', 0, 2, 1483591260812681, 1483591260812681, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d28e-72fd-9be8-3df217c8dbef', '01a2d9d9-d28f-741c-90ad-14812c42f833', 1, 'run_many', '[{"text":"list in a transaction 1"},{"text":"list in a transaction 2"}]', 'client', NULL, NULL, 0, 2, 1483591260814949, 1483591260814949, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d291-7646-8a20-7de505fdd833', '01a2d9d9-d205-7200-a3aa-dbf48bbc2a33', 2, 'replace', '{"next":{"input":{"text":"key with an unhandled call, second"}}}', 'client', NULL, NULL, 0, 2, 1483591260817412, 1483591260817412, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d292-7d18-bc4d-043c439ced4d', '01a2d9d9-d1fd-7c9e-9d7b-1362e663749d', 2, 'replace', '{}', 'client', NULL, NULL, 0, 2, 1483591260818953, 1483591260818953, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d295-715f-988a-e832563dd73e', '01a2d9d9-d296-7456-bddc-6e12ad205705', 1, 'replace', '{"next":{"input":{"text":"key in a transaction"}}}', 'client', NULL, NULL, 0, 2, 1483591260821849, 1483591260821849, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c2d0-7c5c-89fb-f132c6efb2ea', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 16, 'add', '{"id":"01a2d9d9-c26f-8000-b09f-15995e2d1dc4","text":"keyed list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256784812, 1483591256784812, 1483591256790244, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c2d5-794c-8ac8-f4d82a1a6e00', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 17, 'add', '{"id":"01a2d9d9-c26f-8001-b09f-15995e2d1dc4","text":"keyed list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256790244, 1483591256790244, 1483591256794257, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c73c-7d8b-bbd7-1dd4e02606e9', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 19, 'add', '{"id":"01a2d9d9-c255-7434-96af-2ef759491dac","text":"exhausted","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483591257916993, 1483591257916993, 1483591257923010, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-cc48-763b-9f39-ec70f3219e7c', '01a2d9d9-cc48-7ae6-b3eb-d41eaca17674', 1, 'run', '{"text":"serial, running","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483591259208636, 1483591259208636, 1483591259211027, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-cc7b-7f23-9ad3-c29038838328', '01a2d9d9-cc7c-784c-b7c1-f8a7860fb3be', 1, 'run', '{"text":"running its last attempt","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483591259260472, 1483591259260472, 1483591259261945, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1d1-7682-80af-1dc16b054e57', '01a2d9d9-d1d2-738a-b286-5d5a44a2335d', 1, 'replace', '{"next":{"input":{"text":"key running","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1483591260625859, 1483591260625859, 1483591260628561, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1da-7093-9a15-ea7cce4bead3', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 30, 'add', '{"id":"01a2d9d9-d1d1-7682-80af-1dc16b054e57","text":"key running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591260634097, 1483591260634097, 1483591260635980, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1dd-72a8-be51-7e482dbe989f', '01a2d9d9-d1dd-791a-8fd7-d7c8471304d3', 1, 'replace', '{"next":{"input":{"text":"key replaced while it runs, first","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1483591260637494, 1483591260637494, 1483591260638647, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1e0-79eb-9934-7e95d5f30806', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 31, 'add', '{"id":"01a2d9d9-d1dd-72a8-be51-7e482dbe989f","text":"key replaced while it runs, first","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591260640654, 1483591260640654, 1483591260641952, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d19d-7a98-ae83-12e0f8d61a48', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 27, 'add', '{"id":"01a2d9d9-d191-7c28-a5c2-3661100d4960","text":"key finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591260574718, 1483591260574718, 1483591260577377, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-b8d0-7f00-a372-5d640d403a81', '01a2d9d9-b8e1-7b78-8206-a4d39beadd92', 1, 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1483591254241150, 1483591254241150, 1483591254260110, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-b8f7-78e4-94fc-1c7b06489fcb', '01a2d9d9-b8f9-7c07-840c-d526458466be', 1, 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1483591254265451, 1483591254265451, 1483591254281475, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd7f-7167-9adc-e847f3aa3712', '01a2d9d9-bd7f-79b7-9de8-734926194a10', 1, 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1483591255423541, 1483591255423541, 1483591255424565, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd84-7f3b-9021-7c19835f9ef5', '01a2d9d9-bd85-768c-9b4e-69bef26794db', 1, 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1483591255429308, 1483591255429308, 1483591255431274, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
	('01a2d9d9-bd8b-7739-9554-a30852b6fe1b', '01a2d9d9-bd85-768c-9b4e-69bef26794db', 2, 'sent', '{"effect_id":"01a2d9d9-bd86-7314-956f-d381f2e6d676","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483591255435461, 1483591255435461, 1483591255439394, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c2ca-719a-a9eb-c61f35f81a5a', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 15, 'add', '{"id":"01a2d9d9-c26b-8001-8687-a90201ba00f1","text":"keyed finished list 2","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256779185, 1483591256779185, 1483591256780789, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c75f-72c9-b3da-40f814aa8842', '01a2d9d9-c760-737f-9174-6a02ee7e1d5a', 1, 'run', '{"text":"rate: used it"}', 'client', NULL, NULL, 1, 2, 1483591257952076, 1483591257952076, 1483591257954352, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c761-7ae1-95f7-1d5581f9eb98', '01a2d9d9-c762-7a88-bf35-a8bf27bc54b1', 1, 'run', '{"text":"backoff: failed once","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591257954352, 1483591257954352, 1483591257959343, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c764-7753-a2b7-ecd5032fdcb6', '01a2d9d9-c765-71c0-b409-dfb1abab9012', 1, 'run', '{"text":"stop: postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483591257956902, 1483591257956902, 1483591257969885, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-cc5f-7787-a0ca-d9b448ff9641', '01a2d9d9-cc60-7692-8c53-40f3dbb915a1', 1, 'run', '{"text":"serial, high"}', 'client', NULL, NULL, 1, 2, 1483591259232277, 1483591259232277, 1483591259237494, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
	('01a2d9d9-d1e4-75f6-8d91-f7efa16f8b05', '01a2d9d9-d1e5-71e3-97d5-69ff8a00b8c5', 1, 'replace', '{"next":{"input":{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}}}', 'client', NULL, NULL, 1, 2, 1483591260644815, 1483591260644815, 1483591260655948, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1e6-758f-989a-f3b74ec4efcc', '01a2d9d9-d1e7-7248-ab5f-d7a086ac232e', 1, 'replace', '{"next":{"input":{"text":"key moved, first"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1483591260646765, 1483591260646765, 1483591260675176, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1ef-787e-b58f-c29d424af772', '01a2d9d9-d1dd-791a-8fd7-d7c8471304d3', 3, 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1483591260655074, 1483591260655074, 1483591260693000, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d213-7536-a9d8-6aef0e2ac0d5', '01a2d9d9-d174-7249-bf55-f32d5b16043b', 4, 'emit_key_job', '{"text":"key emitted"}', 'client', NULL, NULL, 1, 2, 1483591260691356, 1483591260691356, 1483591260697536, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d20e-7bf8-a659-f4964c56fd72', '01a2d9d9-d1f6-7d2a-bdb5-86ab49fa236d', 2, 'replace', '{}', 'client', NULL, NULL, 1, 2, 1483591260687289, 1483591260687289, 1483591260707846, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1f9-77f1-8134-2ea43d54314c', '01a2d9d9-d1fd-7c9e-9d7b-1362e663749d', 1, 'replace', '{"next":{"input":{"text":"key with an unhandled cancel"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591260667919, 1483591260667919, 1483591260710630, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d250-7540-8799-a3e2dab1720b', '01a2d9d9-d251-7c23-8e70-6bfd2f7c4e86', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591260753335, 1483591260753335, 1483591260756553, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d201-7b38-b565-ba2bc4716451', '01a2d9d9-d205-7200-a3aa-dbf48bbc2a33', 1, 'replace', '{"next":{"input":{"text":"key with an unhandled call, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591260675176, 1483591260675176, 1483591260715191, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d207-7d1d-ba13-e00ac05fd281', '01a2d9d9-d20b-703d-8e7d-3a69b8eb185d', 1, 'replace', '{"next":{"input":{"text":"key for the new process, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591260680545, 1483591260680545, 1483591260717914, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-cc33-74f9-b114-a17d13988371', '01a2d9d9-cc33-7b1f-89c2-d774a3197b40', 1, 'run', '{"text":"rate: waiting"}', 'client', NULL, NULL, 1, 2, 1483591259187576, 1483591259187576, 1483591259190210, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-b8d6-7c8d-bce8-b46a220d7fac', '01a2d9d9-b8ec-71fc-8fb3-52aaedd295d0', 1, 'update', '[{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655"}]', 'client', NULL, NULL, 1, 100, 1483591254251637, 1483591254251637, 1483591254265451, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-b8f2-709d-8e5f-49577fe2605d', '01a2d9d9-b8f4-786b-b31a-6d5e24fca08e', 1, 'update', '[{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436"}]', 'client', NULL, NULL, 1, 100, 1483591254260110, 1483591254260110, 1483591254276699, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-b915-7da9-b445-cab91cdd1e3e', '01a2d9d9-b919-7401-84a7-c2b13655552e', 1, 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591254296475, 1483591254296475, 1483591254298896, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd24-78d4-8332-87d7721916e0', '01a2d9d9-b919-7401-84a7-c2b13655552e', 2, 'work_failed', '{"effect_id":"01a2d9d9-b91a-798c-887b-4004ac9e04e5","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1483591255332849, 1483591255332849, 1483591255334174, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd2b-70da-b5fb-122f1ddaf661', '01a2d9d9-bd2c-70e4-b117-5fa68d32f341', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483591255339625, 1483591255341454, 1483591255343782, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd3a-7bd4-a3f5-bdb7867c1548', '01a2d9d9-bd37-78bb-9577-011dd1c4cf1a', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483591255355398, 1483591255355398, 1483591255360845, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd31-73f6-ae91-90b9e5e10e0f', '01a2d9d9-bd2c-70e4-b117-5fa68d32f341', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483591255345248, 1483591255346365, 1483591255348602, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd35-7789-9c4a-019dd068e190', '01a2d9d9-bd2c-70e4-b117-5fa68d32f341', 3, 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1483591255349521, 1483591255349521, 1483591255350415, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd37-744d-b9bd-a89a794c92f1', '01a2d9d9-bd37-78bb-9577-011dd1c4cf1a', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591255351470, 1483591255351470, 1483591255352347, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd38-716c-8ab2-020a8969f9a3', '01a2d9d9-bd37-78bb-9577-011dd1c4cf1a', 2, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591255352347, 1483591255352347, 1483591255353194, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd3d-7105-bca5-e5b726deeb01', '01a2d9d9-bd37-78bb-9577-011dd1c4cf1a', 4, 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1483591255358069, 1483591255358069, 1483591255362435, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd43-7486-9eb6-b0f7df5b7a39', '01a2d9d9-bd44-7442-93c4-394c217870e9', 1, 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1483591255363971, 1483591255363971, 1483591255364831, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd45-7a80-9b58-330485aaeda5', '01a2d9d9-bd46-7174-a196-d485e1a48252', 1, 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591255365996, 1483591255365996, 1483591255367177, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd57-772f-8645-2f7541896fff', '01a2d9d9-bd57-7e5e-87b1-bef1b738de0a', 1, 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1483591255383827, 1483591255383827, 1483591255385502, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd5b-76c2-8422-a86b0c6452e4', '01a2d9d9-bd57-7e5e-87b1-bef1b738de0a', 2, 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1483591255387432, 1483591255387432, 1483591255388265, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd5d-718e-b97c-605657334de3', '01a2d9d9-bd5d-7747-89b1-05b1d3f70f93', 1, 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1483591255389333, 1483591255389333, 1483591255390110, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1e3-7500-8465-d9522505f980', '01a2d9d9-d1dd-791a-8fd7-d7c8471304d3', 2, 'replace', '{"next":{"input":{"text":"key replaced while it runs, second"}}}', 'client', NULL, NULL, 1, 2, 1483591260643340, 1483591260643340, 1483591260646765, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd5e-7d7d-b221-2085206af1bc', '01a2d9d9-bd5f-769b-a428-5587e9fab4c1', 1, 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1483591255391249, 1483591255391249, 1483591255391964, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd60-79d8-883f-3e3f00e80fdb', '01a2d9d9-bd61-706b-b424-e264f50afdef', 1, 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1483591255392899, 1483591255392899, 1483591255393684, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd62-751c-a8f0-f5263d5ebc89', '01a2d9d9-bd62-7a39-b18d-c71d2bfc7202', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1483591255394551, 1483591255394551, 1483591255395450, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd64-732e-bfd1-dedd66ec57e6', '01a2d9d9-bd64-77fe-858a-373bec898b5d', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1483591255396408, 1483591255396408, 1483591255397056, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd65-7a48-b60e-20940cb5fa62', '01a2d9d9-bd66-7151-959b-922a34afec26', 1, 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1483591255397958, 1483591255397958, 1483591255398581, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd67-759f-a6a1-03b2a0654134', '01a2d9d9-bd67-7d55-91eb-33b1b92d0769', 1, 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1483591255399562, 1483591255399562, 1483591255400873, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd69-7941-8208-bb81f0f403ec', '01a2d9d9-bd6a-7097-8689-fc2cbaca7176', 1, 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1483591255401830, 1483591255401830, 1483591255402526, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd6b-7748-b403-e0cff332a63f', '01a2d9d9-bd6b-7be9-b3e2-c895d3d85c27', 1, 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1483591255403666, 1483591255403666, 1483591255404331, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd6d-7008-b2b8-87f9d6069a82', '01a2d9d9-bd6d-76ad-bc15-320bbfcbb48a', 1, 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1483591255405323, 1483591255405323, 1483591255405956, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd6e-7eea-b35f-87b7d6416fb3', '01a2d9d9-bd6f-75c6-899c-9da460b16f82', 1, 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1483591255407265, 1483591255407265, 1483591255407886, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd70-7835-b401-d122c4a80213', '01a2d9d9-bd6f-75c6-899c-9da460b16f82', 2, 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1483591255408536, 1483591255408536, 1483591255409163, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd71-7e5f-815d-f88abe7c9b42', '01a2d9d9-bd6f-75c6-899c-9da460b16f82', 3, 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1483591255409934, 1483591255409934, 1483591255410634, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd73-767b-9aef-b16f40e867ee', '01a2d9d9-bd6f-75c6-899c-9da460b16f82', 4, 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1483591255411419, 1483591255411419, 1483591255412061, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd74-7b0d-a0f6-4dd7a80b4058', '01a2d9d9-bd75-70c5-b8ec-bf77a61ea0e9', 1, 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1483591255412931, 1483591255412931, 1483591255413586, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd76-7551-8dac-2447da89a8cf', '01a2d9d9-bd75-70c5-b8ec-bf77a61ea0e9', 2, 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591255414337, 1483591255414337, 1483591255415262, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd88-7523-873b-55067a1b071c', '01a2d9d9-bd89-7650-851b-3190c15cafb4', 1, 'plan', '{}', 'client', NULL, NULL, 1, 2, 1483591255433360, 1483591255433360, 1483591255434000, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c272-7c7c-9a1e-7e627dbf9e04', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 4, 'add', '{"id":"01a2d9d9-c257-7aba-9895-572c876417a3","text":"retried by an operator","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256690855, 1483591256690855, 1483591256694990, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c27c-75de-8d36-42fb623a735d', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 5, 'add', '{"id":"01a2d9d9-c259-7e1b-9c14-c04d53113422","text":"postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256700710, 1483591256700710, 1483591256703527, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c286-7ee8-85e7-11dcbccd3f26', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 6, 'add', '{"id":"01a2d9d9-c25c-7854-b9e8-3e5fc726b288","text":"keyed, finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256712148, 1483591256712148, 1483591256722190, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c28c-78b1-9754-a71a99a8bf14', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 7, 'add', '{"id":"01a2d9d9-c25e-7dba-bcdf-faca29185547","text":"keyed, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256717774, 1483591256717774, 1483591256725844, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c2ab-720b-932b-8cebdbcc741c', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 10, 'add', '{"id":"01a2d9d9-c269-8000-b358-0b99fe89a694","text":"list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256750993, 1483591256750993, 1483591256756601, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c2b8-754f-8575-dc7de9222433', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 11, 'add', '{"id":"01a2d9d9-c269-8001-b358-0b99fe89a694","text":"list, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256760350, 1483591256760350, 1483591256761614, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c2bb-7a4d-877f-34de3e4ebf0a', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 12, 'add', '{"id":"01a2d9d9-c269-8002-b358-0b99fe89a694","text":"list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256764628, 1483591256764628, 1483591256766024, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c2c2-7080-88e3-f883764b4c63', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 13, 'add', '{"id":"01a2d9d9-c269-8003-b358-0b99fe89a694","text":"list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256770731, 1483591256770731, 1483591256771920, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d110-77fa-aa56-09f451c80674', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 25, 'add', '{"id":"01a2d9d9-cc7b-7f23-9ad3-c29038838328","text":"running its last attempt","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483591260432618, 1483591260432618, 1483591260433797, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d113-7ed0-8654-670da076caae', '01a2d9d9-d114-7f19-93f0-4a2ff8953617', 1, 'run', '{"text":"keyed, running","fault":"hang"}', 'client', 'keyed, running', '8c47f3220e522359e9f7e7654346dfc1e843b7067db1ffe16f8f8a528a203cce', 1, 2, 1483591260436563, 1483591260436563, 1483591260438980, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d11f-76a2-9bef-c50d1d0d40a4', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 26, 'add', '{"id":"01a2d9d9-d113-7ed0-8654-670da076caae","text":"keyed, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591260447463, 1483591260447463, 1483591260451266, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d127-7691-adcc-3df559b78b55', '01a2d9d9-d128-747c-bff9-1eed5f7f190d', 1, 'run', '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', NULL, NULL, 1, 2, 1483591260456008, 1483591260456008, 1483591260458816, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd81-75ea-a170-7eb50f9a66fe', '01a2d9d9-bd81-7d5d-b0c1-bd7620ea4ab5', 1, 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1483591255425724, 1483591255425724, 1483591255426830, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2d9d9-b8a7-7051-bbfc-b0c685b3984e","now":1798951255425724,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
	('01a2d9d9-bd85-7109-afa9-df47f403687d', '01a2d9d9-bd81-7d5d-b0c1-bd7620ea4ab5', 2, '$done', '{"effect_id":"01a2d9d9-bd81-8a36-9a32-49be34ade32d","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1483591255430087, 1483591255430087, 1483591255432279, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2d9d9-b8a7-7051-bbfc-b0c685b3984e","now":1798951255430087,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2d9d9-bd81-75ea-a170-7eb50f9a66fe'),
	('01a2d9d9-c23f-7515-a5d9-4f29933f941b', '01a2d9d9-c23c-7825-bbd7-a6f3f65a525d', 2, 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591256639322, 1483591256639322, 1483591256641025, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c245-702d-b606-089f8e4d868c', '01a2d9d9-c23c-7825-bbd7-a6f3f65a525d', 3, 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591256645017, 1483591256645017, 1483591256646090, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c24f-7b06-bb9e-631901bc0b30', '01a2d9d9-c247-7b66-9d82-b4d152d9a549', 4, 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591256655793, 1483591256655793, 1483591256656854, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2d9d9-c252-751c-a837-810f3032ccb6', '01a2d9d9-c252-7c54-b48b-4096a195e0ed', 1, 'run', '{"text":"finished"}', 'client', NULL, NULL, 1, 2, 1483591256658695, 1483591256658695, 1483591256660039, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c253-78ef-99eb-8eae70a0cb35', '01a2d9d9-c254-7326-8394-5af6144a8866', 1, 'run', '{"text":"given up","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591256660039, 1483591256660039, 1483591256663958, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c255-73e2-bab9-da7ecfd1d195', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 1, 'add', '{"id":"01a2d9d9-c252-751c-a837-810f3032ccb6","text":"finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256661677, 1483591256661677, 1483591256668939, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c259-7dd6-bfb6-ecfa86582a72', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 2, 'add', '{"id":"01a2d9d9-c253-78ef-99eb-8eae70a0cb35","text":"given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256666267, 1483591256666267, 1483591256671282, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c255-7434-96af-2ef759491dac', '01a2d9d9-c255-7b7f-a5c9-f690c2e39f07', 1, 'run', '{"text":"exhausted","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591256661677, 1483591256661677, 1483591256676997, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c266-78ee-b112-873908fab9a2', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 3, 'add', '{"id":"01a2d9d9-c255-7434-96af-2ef759491dac","text":"exhausted","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256678845, 1483591256678845, 1483591256681647, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c257-7aba-9895-572c876417a3', '01a2d9d9-c258-7205-ad24-46b0c33b1df6', 1, 'run', '{"text":"retried by an operator","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591256663958, 1483591256663958, 1483591256687785, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c259-7e1b-9c14-c04d53113422', '01a2d9d9-c25a-76cb-971d-830da6ca9bae', 1, 'run', '{"text":"postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483591256666267, 1483591256666267, 1483591256698983, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c25c-7854-b9e8-3e5fc726b288', '01a2d9d9-c25d-7671-bc6b-88d9d84bf250', 1, 'run', '{"text":"keyed, finished 🙂"}', 'client', 'keyed, finished 🙂', '1413f76d058c1e9b20d4cf3a0f2123c1dd2a3a53d069cf374a8697473b996236', 1, 2, 1483591256668939, 1483591256668939, 1483591256708907, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c25e-7dba-bcdf-faca29185547', '01a2d9d9-c25f-79bc-8dbd-581f98688355', 1, 'run', '{"text":"keyed, rejected","fault":"reject"}', 'client', 'keyed, rejected', 'b5e6d3b5223b11ef6d94945bcc5596fdc1ce45d626ae4d6882234950d11fe218', 1, 2, 1483591256671282, 1483591256671282, 1483591256714828, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c261-78a6-81e2-9c9e4b251b0f', '01a2d9d9-c262-72db-ba77-f82dcbf5a3e0', 1, 'run', '{"text":"keyed, given up","fault":"give up"}', 'client', 'keyed, given up', 'a7d8505c46b9607737a0739206ca21b573121300a3e7b4d3a346c8646c555075', 1, 2, 1483591256673943, 1483591256673943, 1483591256718691, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c265-7092-8a75-042c26041c55', '01a2d9d9-c267-7014-8b14-e1b1454e88b7', 1, 'run', '{"text":"keyed, postponed","fault":"postpone"}', 'client', 'keyed, postponed', '1cbeeba5211abce9fbd55a73a307d88642ac7d0fdaf13a78654a8463c0ac9d3a', 1, 2, 1483591256678845, 1483591256678845, 1483591256730163, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c269-751b-a816-8d71a7eb972d', '01a2d9d9-c269-7c81-983f-59e093055c3c', 1, 'run_many', '[{"text":"list, finished"},{"text":"list, rejected","fault":"reject"},{"text":"list, given up","fault":"give up"},{"text":"list, postponed","fault":"postpone"}]', 'client', NULL, NULL, 1, 2, 1483591256681647, 1483591256681647, 1483591256733454, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c26b-7086-aeef-f9b97923fb88', '01a2d9d9-c26b-7dae-8531-5f4ce9883538', 1, 'run_many', '[{"text":"keyed finished list 1"},{"text":"keyed finished list 2"}]', 'client', 'keyed finished list 1', '6b4f97ba1f2f170a43037931b2a340ce50a79c3d8c98d51a5e32e0d024889565', 1, 2, 1483591256683556, 1483591256683556, 1483591256736638, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c2a0-71d0-a6d6-1bca5b2c0693', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 8, 'add', '{"id":"01a2d9d9-c265-7092-8a75-042c26041c55","text":"keyed, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256736638, 1483591256736638, 1483591256741364, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c2a0-723e-95ec-7454dc64693a', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 9, 'add', '{"id":"01a2d9d9-c261-78a6-81e2-9c9e4b251b0f","text":"keyed, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256736638, 1483591256736638, 1483591256744322, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c2e0-70e1-8e73-71d023fe6fa7', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 18, 'add', '{"id":"01a2d9d9-c26f-8002-b09f-15995e2d1dc4","text":"keyed list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256800057, 1483591256800057, 1483591256801174, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c26f-769a-ad42-74604de8178a', '01a2d9d9-c270-7b0a-9f48-17e773cd946e', 1, 'run_many', '[{"text":"keyed list, finished"},{"text":"keyed list, given up","fault":"give up"},{"text":"keyed list, postponed","fault":"postpone"}]', 'client', 'keyed list, finished', '603e6b0cd01b5a66043d74d308243e08c4dbd0e822bb325f9446b38a7853aa5b', 1, 2, 1483591256687785, 1483591256687785, 1483591256753800, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bd8b-7db2-bfeb-4a8572912df0', '01a2d9d9-bd85-768c-9b4e-69bef26794db', 3, 'sent', '{"effect_id":"01a2d9d9-bd86-731e-af7e-e1f9628095f9","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483591255438134, 1483591255438134, 1483591255440278, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-bda4-70ac-9c17-a97b79626a36', '01a2d9d9-bda4-776a-b00e-eab82101f046', 1, 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483591255460401, 1483591255460401, 1483591255461196, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c1f8-7622-8ee7-452c2178dedc', '01a2d9d9-c1f8-7e69-bd0a-7eed65b146f6', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591256568808, 1483591256568808, 1483591256570146, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c213-78f4-8652-6455db1b39c6', '01a2d9d9-c214-7469-94dd-f797f835a2a5', 1, 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483591256596048, 1483591256596048, 1483591256597326, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c221-78c2-a5bd-de396ca4dfd8', '01a2d9d9-c222-7391-a720-47a323cb5f56', 1, 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591256610086, 1483591256610086, 1483591256611209, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c225-749d-8a6d-7f9858cc557a', '01a2d9d9-c222-7391-a720-47a323cb5f56', 2, 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591256613297, 1483591256613297, 1483591256614384, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c227-7be0-9cc2-b37a4a2cfe1d', '01a2d9d9-c222-7391-a720-47a323cb5f56', 3, 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591256615802, 1483591256615802, 1483591256616831, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c22a-7391-9e34-15e22d51d255', '01a2d9d9-c22b-7022-8b67-9a2ed0824b90', 1, 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591256618804, 1483591256618804, 1483591256620073, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c22d-79ba-9eff-8784d081b73c', '01a2d9d9-c22e-70ef-9e37-328bd58c65a8', 1, 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591256621913, 1483591256621913, 1483591256623069, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c230-7525-a11e-f3f9357ef122', '01a2d9d9-c230-7c3a-93fe-88d176b5a845', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591256624661, 1483591256624661, 1483591256625591, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c23c-72ee-bc6e-4fb46da89bda', '01a2d9d9-c23c-7825-bbd7-a6f3f65a525d', 1, 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591256636424, 1483591256636424, 1483591256637282, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c247-76a1-9554-72e9e6c0864f', '01a2d9d9-c247-7b66-9d82-b4d152d9a549', 1, 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591256647673, 1483591256647673, 1483591256648887, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c24a-7239-833f-d7bbef5a5baa', '01a2d9d9-c247-7b66-9d82-b4d152d9a549', 2, 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591256650139, 1483591256650139, 1483591256651430, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c24c-78f7-8b1a-d1125c9ea32f', '01a2d9d9-c247-7b66-9d82-b4d152d9a549', 3, 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1483591256652602, 1483591256652602, 1483591256654206, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c2c5-7199-8d7c-94ad6ad47b14', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 14, 'add', '{"id":"01a2d9d9-c26b-8000-8687-a90201ba00f1","text":"keyed finished list 1","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591256774529, 1483591256774529, 1483591256777127, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c76a-7ea0-861e-1ec7cf09d297', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 20, 'add', '{"id":"01a2d9d9-c75f-72c9-b3da-40f814aa8842","text":"rate: used it","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591257964442, 1483591257964442, 1483591257976833, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c775-76cf-b16d-e41edeb6567a', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 21, 'add', '{"id":"01a2d9d9-c761-7ae1-95f7-1d5581f9eb98","text":"backoff: failed once","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591257975138, 1483591257975138, 1483591257978524, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-c781-7851-9eb0-cb66b9407a50', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 22, 'add', '{"id":"01a2d9d9-c764-7753-a2b7-ecd5032fdcb6","text":"stop: postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591257985607, 1483591257985607, 1483591257987725, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-cc56-7d54-b17e-7794b4187720', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 23, 'add', '{"id":"01a2d9d9-cc48-763b-9f39-ec70f3219e7c","text":"serial, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591259222883, 1483591259222883, 1483591259224310, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-cc5a-7196-9808-d71d776fbe22', '01a2d9d9-cc5b-70e4-9d1a-a3f19fea1050', 1, 'run', '{"text":"serial, low"}', 'client', NULL, NULL, 1, 2, 1483591259226900, 1483591259226900, 1483591259229109, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL),
	('01a2d9d9-cc5c-7794-bf88-7a64aec82f94', '01a2d9d9-cc5d-74aa-9e39-cb800b0133e0', 1, 'run', '{"text":"serial, normal"}', 'client', NULL, NULL, 1, 2, 1483591259229109, 1483591259229109, 1483591259240752, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-cc7f-768a-af64-f91bd233ffd7', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 24, 'add', '{"id":"01a2d9d9-cc7b-7f23-9ad3-c29038838328","text":"running its last attempt","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591259263429, 1483591259263429, 1483591259265483, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d173-74c5-87c2-615a0b56c83d', '01a2d9d9-d174-7249-bf55-f32d5b16043b', 1, 'emit_job', '{"Text":"emitted","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483591260531912, 1483591260531912, 1483591260534158, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d179-7261-a0c0-f0f2335e9ec1', '01a2d9d9-d174-7249-bf55-f32d5b16043b', 2, 'emit_job', '{"Text":"emitted with a delay","Keyed":false,"Delay":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591260537174, 1483591260537174, 1483591260539854, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d17e-7825-8d31-f884d33bf67d', '01a2d9d9-d174-7249-bf55-f32d5b16043b', 3, 'emit_job', '{"Text":"keyed, emitted","Keyed":true,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483591260542539, 1483591260542539, 1483591260544907, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d183-79c6-86fa-5547d539284c', '01a2d9d9-d184-7845-876d-2a8c69827f9d', 1, 'emit_job', '{"Text":"emitted by an actor that is gone","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483591260548244, 1483591260548244, 1483591260550358, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1a4-73d1-ad5c-d9589e9c5eb7', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 28, 'add', '{"id":"01a2d9d9-d194-7b12-a94e-887ddf3eda1e","text":"key given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591260582817, 1483591260582817, 1483591260588748, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d256-7f03-97b3-2d6feab552fe', '01a2d9d9-d257-7eb0-8cb5-b1e59f5e25a2', 1, 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483591260759546, 1483591260759546, 1483591260762644, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d25d-7dc8-8fdc-12a58474bc2a', '01a2d9d9-d25e-76b6-bf56-c7ee2e2e6c7a', 1, 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1483591260766321, 1483591260766321, 1483591260767368, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d261-7284-9ce2-d90759923fb0', '01a2d9d9-d261-7a73-b1e7-c22c709e5ddd', 1, 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1483591260769487, 1483591260769487, 1483591260771340, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
	('01a2d9d9-d265-799b-8f2a-0c5fb794dae2', '01a2d9d9-d266-739b-a78c-3b380070b724', 1, 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1483591260773883, 1483591260773883, 1483591260775573, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d198-7851-9144-98115256686e', '01a2d9d9-d199-7c41-9519-1d62b42040ef', 1, 'replace', '{"next":{"input":{"text":"key postponed","fault":"postpone"}}}', 'client', NULL, NULL, 1, 2, 1483591260569466, 1483591260569466, 1483591260582817, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1af-79ad-bef2-1db70ed9d23d', '01a2d9d9-c255-7b6e-8f43-3f13a7f6de8b', 29, 'add', '{"id":"01a2d9d9-d198-7851-9144-98115256686e","text":"key postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591260592102, 1483591260592102, 1483591260597258, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1ea-7aad-a205-e2cdb63fa781', '01a2d9d9-d1e7-7248-ab5f-d7a086ac232e', 2, 'replace', '{"next":{"input":{"text":"key moved, second"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591260651155, 1483591260651155, 1483591260680545, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1ef-73b6-b991-fedaf50f4156', '01a2d9d9-d1f2-7286-bb08-462b68bff426', 1, 'replace', '{"next":{"input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1483591260655948, 1483591260655948, 1483591260701241, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2d9d9-d1f4-7742-8bee-f6c109d00f62', '01a2d9d9-d1f6-7d2a-bdb5-86ab49fa236d', 1, 'replace', '{"next":{"input":{"text":"key cancelled"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591260661339, 1483591260661339, 1483591260706321, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.lockstep_paused (instance_id, paused_at) VALUES
	('01a2d9d9-b8e1-7b78-8206-a4d39beadd92', 1483591254288053),
	('01a2d9d9-b8f9-7c07-840c-d526458466be', 1483591254291893),
	('01a2d9d9-c20c-72fd-ae67-4ad65247f0f3', 1483591256593245),
	('01a2d9d9-c230-7c3a-93fe-88d176b5a845', 1483591256628217);
INSERT INTO public.lockstep_processes (id, kind, host, pid, metadata, started_at, beat_at, stopped_at, watched_until, questions, state) VALUES
	('01a2d9d9-b8a7-7051-bbfc-b0c685b3984e', 'runtime', 'example', 23294, '{"types":"4ae864887e82","run":"running","schedules":["4583e2cef2a5","97f24b38ce2c"],"main":"github.com/lockstep-go/lockstep/app","executable":"lX0gFVECyQwyF2QW"}', 1483591254206182, 1483591260230852, NULL, 0, NULL, 'running');
INSERT INTO public.lockstep_queue_limits (queue, partition_key, full_at, stopped_until) VALUES
	('mails', '/ann', 1483594855432461, 0),
	('mails', '/zoë', 1483594855432461, 0),
	('hourly', '/rate', 1483594857961152, 0),
	('hourly', '/backoff', 1483594857968593, 0),
	('hourly', '/stop', 1483594857981302, 1483594857991104);
INSERT INTO public.lockstep_ready (instance_id, actor_type, priority, due_at) VALUES
	('01a2d9d9-b8e1-7b78-8206-a4d39beadd92', 'log', 0, 9223372036854775807),
	('01a2d9d9-b8f9-7c07-840c-d526458466be', 'log', 0, 9223372036854775807),
	('01a2d9d9-c1fe-7298-9b55-34a5e5f0bdf5', 'log', 0, 7258215845678901),
	('01a2d9d9-c230-7c3a-93fe-88d176b5a845', 'log', 0, 9223372036854775807),
	('01a2d9d9-d16c-7365-94b2-b9b571d5b3fd', 'job:plain', 0, 7258215845678901),
	('01a2d9d9-d16e-74f5-ae52-8e164152f2fc', 'job:plain', 0, 7258215845678901),
	('01a2d9d9-d171-7149-ad8f-27556661e59f', 'job:plain', 0, 7258215845678901),
	('01a2d9d9-c1f8-7e69-bd0a-7eed65b146f6', 'log', 0, 1483594856571477),
	('01a2d9d9-c200-7b4b-aa8b-17e42bbdc110', 'log', 0, 1483595652927104),
	('01a2d9d9-d161-7533-bcd6-c6a0f44cd99a', 'job:plain', 0, 1483594860513153),
	('01a2d9d9-d163-70be-8733-b6a8fccf0d50', 'job:limited', 0, 1483594860514838),
	('01a2d9d9-d167-7185-b95d-d91821d606e6', 'job:plain', 0, 1483594860517844),
	('01a2d9d9-d169-7e7a-943f-d2c21c9aaba2', 'job:plain', 0, 1483594860521726),
	('01a2d9d9-d266-739b-a78c-3b380070b724', 'log', 0, 1483591260782341),
	('01a2d9d9-d272-7200-b1de-1a5daed5be4a', 'log', 0, 1483591260786040),
	('01a2d9d9-d273-7451-9f80-73e80ce34363', 'log', 0, 1483591260787243),
	('01a2d9d9-d27d-71db-80ca-664a968be0ad', 'job:plain', 0, 1483591260796770),
	('01a2d9d9-d1dd-791a-8fd7-d7c8471304d3', 'job:with_key', 0, 1483591260793587),
	('01a2d9d9-d27e-7953-b726-977eb556b652', 'job:plain', 0, 1483591260798454),
	('01a2d9d9-d280-736f-8518-81c0e798bb8c', 'job:plain', 0, 1483591260800007),
	('01a2d9d9-d288-740d-84c1-e3484a1633a9', 'job:plain', 0, 1483591260807720),
	('01a2d9d9-d28d-7418-8af3-a8f7523ab55e', 'job:plain', 0, 1483591260812681),
	('01a2d9d9-d28f-741c-90ad-14812c42f833', 'job:plain', 0, 1483591260814949),
	('01a2d9d9-d205-7200-a3aa-dbf48bbc2a33', 'job:with_key', 0, 1483591260817412),
	('01a2d9d9-d1fd-7c9e-9d7b-1362e663749d', 'job:with_key', 0, 1483591260818953),
	('01a2d9d9-d296-7456-bddc-6e12ad205705', 'job:with_key', 0, 1483591260821849);
INSERT INTO public.lockstep_reminders (id, instance_id, operation, key, actor_type, arguments, "interval", calendar, catch_up, next_at, due_at, tries) VALUES
	(4, '01a2d9d9-c222-7391-a720-47a323cb5f56', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(5, '01a2d9d9-c222-7391-a720-47a323cb5f56', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
	(6, '01a2d9d9-c222-7391-a720-47a323cb5f56', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(13, '01a2d9d9-d1f2-7286-bb08-462b68bff426', 'run', '', 'job:with_key', '{"text":"key in the future"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
	(7, '01a2d9d9-c22b-7022-8b67-9a2ed0824b90', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1483594856620073, 1483594856620073, 0),
	(8, '01a2d9d9-c22e-70ef-9e37-328bd58c65a8', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1483594856623069, 1483594856623069, 0),
	(10, '01a2d9d9-d1e7-7248-ab5f-d7a086ac232e', 'run', '', 'job:with_key', '{"text":"key moved, second"}', 0, '', 'latest', 1483594860651155, 1483594860651155, 0),
	(15, '01a2d9d9-d1fd-7c9e-9d7b-1362e663749d', 'run', '', 'job:with_key', '{"text":"key with an unhandled cancel"}', 0, '', 'latest', 1483594860667919, 1483594860667919, 0),
	(16, '01a2d9d9-d205-7200-a3aa-dbf48bbc2a33', 'run', '', 'job:with_key', '{"text":"key with an unhandled call, first"}', 0, '', 'latest', 1483594860675176, 1483594860675176, 0),
	(17, '01a2d9d9-d20b-703d-8e7d-3a69b8eb185d', 'run', '', 'job:with_key', '{"text":"key for the new process, first"}', 0, '', 'latest', 1483594860680545, 1483594860680545, 0),
	(3, '01a2d9d9-bd89-7650-851b-3190c15cafb4', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483606800000000, 1483606800000000, 0),
	(1, '01a2d9d9-b8ec-71fc-8fb3-52aaedd295d0', 'due', '4583e2cef2a5', 'lockstep:schedule', '"4583e2cef2a5"', 0, 'Europe/Berlin 0 9 1 4 *', 'latest', 1491202800000000, 1491202800000000, 0),
	(2, '01a2d9d9-b8f4-786b-b31a-6d5e24fca08e', 'due', '97f24b38ce2c', 'lockstep:schedule', '"97f24b38ce2c"', 0, 'UTC 30 3 14 7 *', 'latest', 1500175800000000, 1500175800000000, 0);
INSERT INTO public.lockstep_revocations ("position", id, principal, session, actor, revoked_at) VALUES
	(0, '', '', '', '', 0),
	(1, '01a2d9d9-bda1-7248-ba11-c8d12c5e5f8b', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1483591255458062),
	(2, '01a2d9d9-bda2-7986-a502-ddc51294e1ea', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1483591255458790),
	(3, '01a2d9d9-bda3-75e7-b1ed-1f5cb799ef75', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1483591255459522);
INSERT INTO public.lockstep_row_changes (source, session, n) VALUES
	('sales', 23299, 923475),
	('sales/rows', 23293, 380358);
INSERT INTO public.lockstep_runs (instance_id, id, actor_type, actor_id, workflow, status, result, rejection, error_kind, error_text, first_sequence, history_id, started_at, ended_at) VALUES
	('01a2d9d9-bd81-7d5d-b0c1-bd7620ea4ab5', '01a2d9d9-bd81-75ea-a170-7eb50f9a66fe', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1483591255426830, NULL);
INSERT INTO public.lockstep_schema_migrations (version, identity, database, installed_at) VALUES
	(1, 'lockstep-go/postgres', '01a2d9d9-b844-770d-9124-1fd625d437f8', 1483591254160453),
	(2, 'lockstep-go/postgres', '01a2d9d9-b890-7b59-85a7-1ab213126019', 1483591254163167);
INSERT INTO public.lockstep_sends ("position", id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key, fingerprint, max_attempts, available_at, due_at, tries, meta, caller, priority) VALUES
	(3, '01a2d9d9-c23d-7488-b147-e0e00df3924c', '01a2d9d9-c23c-7825-bbd7-a6f3f65a525d', '01a2d9d9-c23c-72ee-bc6e-4fb46da89bda', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1483591256637282, 9223372036854775807, 0, NULL, NULL, 0),
	(4, '01a2d9d9-c241-7099-8deb-11ed4156e501', '01a2d9d9-c23c-7825-bbd7-a6f3f65a525d', '01a2d9d9-c23f-7515-a5d9-4f29933f941b', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1483591256641025, 9223372036854775807, 0, NULL, NULL, 0),
	(5, '01a2d9d9-c246-718e-b2cd-0cad61ae81ed', '01a2d9d9-c23c-7825-bbd7-a6f3f65a525d', '01a2d9d9-c245-702d-b606-089f8e4d868c', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1483591256646090, 1483591256646090, 0, NULL, NULL, 0),
	(6, '01a2d9d9-c248-7d77-bc8b-9690c0538974', '01a2d9d9-c247-7b66-9d82-b4d152d9a549', '01a2d9d9-c247-76a1-9554-72e9e6c0864f', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1483591256648887, 1483591256648887, 0, NULL, NULL, 0),
	(7, '01a2d9d9-c248-7d82-a746-3ed14d91855c', '01a2d9d9-c247-7b66-9d82-b4d152d9a549', '01a2d9d9-c247-76a1-9554-72e9e6c0864f', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1483591256648887, 1483591256648887, 0, NULL, NULL, 0),
	(8, '01a2d9d9-c248-7d89-b31d-0b48ae40dc9c', '01a2d9d9-c247-7b66-9d82-b4d152d9a549', '01a2d9d9-c247-76a1-9554-72e9e6c0864f', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1483591256648887, 1483591256648887, 0, NULL, NULL, 0),
	(11, '01a2d9d9-c24e-7196-a3f9-bfda1faccbe5', '01a2d9d9-c247-7b66-9d82-b4d152d9a549', '01a2d9d9-c24c-78f7-8b1a-d1125c9ea32f', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1483591256654206, 0, NULL, NULL, 0),
	(16, '01a2d9d9-d186-7591-b6ad-7ae37a141148', '01a2d9d9-d184-7845-876d-2a8c69827f9d', '01a2d9d9-d183-79c6-86fa-5547d539284c', 'job:plain', '01a2d9d9-d183-79c6-86fa-5547d539284c-0', 'run', '{"text":"emitted by an actor that is gone"}', NULL, NULL, 2, 1483591260550358, 0, 0, NULL, NULL, 0),
	(9, '01a2d9d9-c24b-76b3-82b2-f5263022cf69', '01a2d9d9-c247-7b66-9d82-b4d152d9a549', '01a2d9d9-c24a-7239-833f-d7bbef5a5baa', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483591256651430, 1483591256651430, 0, NULL, NULL, 0),
	(10, '01a2d9d9-c24b-76c8-b120-ef031a8b7fc3', '01a2d9d9-c247-7b66-9d82-b4d152d9a549', '01a2d9d9-c24a-7239-833f-d7bbef5a5baa', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483591256651430, 1483591256651430, 0, NULL, NULL, 0),
	(12, '01a2d9d9-c250-7d16-b8dd-36835f4f77a9', '01a2d9d9-c247-7b66-9d82-b4d152d9a549', '01a2d9d9-c24f-7b06-bb9e-631901bc0b30', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1483591256656854, 1483591256656854, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
	(13, '01a2d9d9-d176-727b-8c56-aa427ed352aa', '01a2d9d9-d174-7249-bf55-f32d5b16043b', '01a2d9d9-d173-74c5-87c2-615a0b56c83d', 'job:plain', '01a2d9d9-d173-74c5-87c2-615a0b56c83d-0', 'run', '{"text":"emitted"}', NULL, NULL, 2, 1483591260534158, 1483591260534158, 0, NULL, NULL, 0),
	(14, '01a2d9d9-d17b-7d22-98e3-69c6c8d78ed7', '01a2d9d9-d174-7249-bf55-f32d5b16043b', '01a2d9d9-d179-7261-a0c0-f0f2335e9ec1', 'job:plain', '01a2d9d9-d179-7261-a0c0-f0f2335e9ec1-0', 'run', '{"text":"emitted with a delay"}', NULL, NULL, 2, 1483594860539854, 1483591260539854, 0, NULL, NULL, 0),
	(15, '01a2d9d9-d180-7df1-a0ef-ba46983bec82', '01a2d9d9-d174-7249-bf55-f32d5b16043b', '01a2d9d9-d17e-7825-8d31-f884d33bf67d', 'job:plain', 'key-fcb0d2052fbf81a6f0046126e9a822e6', 'run', '{"text":"keyed, emitted"}', 'keyed, emitted', 'c67420a852ecca02da4f10bbf314db2c24662587b69d007c50dd9e678461ce79', 2, 1483591260544907, 1483591260544907, 0, NULL, NULL, 0),
	(17, '01a2d9d9-d219-7707-9c97-d5bcffa696d5', '01a2d9d9-d174-7249-bf55-f32d5b16043b', '01a2d9d9-d213-7536-a9d8-6aef0e2ac0d5', 'job:with_key', 'for-key emitted', 'replace', '{"next":{"input":{"text":"key emitted"}}}', NULL, NULL, 2, 1483591260697536, 1483591260697536, 0, NULL, NULL, 0),
	(2, '01a2d9d9-c23d-747c-a32e-f9a7e32cd08d', '01a2d9d9-c23c-7825-bbd7-a6f3f65a525d', '01a2d9d9-c23c-72ee-bc6e-4fb46da89bda', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1483591256637282, 1483594912387959, 1, NULL, NULL, 0);
INSERT INTO public.lockstep_tombstones (instance_id) VALUES
	('01a2d9d9-bd75-70c5-b8ec-bf77a61ea0e9'),
	('01a2d9d9-d152-72ce-9c42-007d552d8606'),
	('01a2d9d9-d184-7845-876d-2a8c69827f9d');
INSERT INTO public.lockstep_writes (id, digest, expires_at, result) VALUES
	('the key', 'first', 4952551255455424, '"first by Zoë"'),
	('jobs', '', 4952551260801978, 'null'),
	('keys', '', 4952551260820791, 'null');
SELECT pg_catalog.setval('public.lockstep_reminders_id_seq', 17, true);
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
