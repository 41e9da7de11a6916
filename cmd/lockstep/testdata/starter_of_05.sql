-- The database of an application that "lockstep new" of release 0.5 has made. Ada has registered, chatted and stored a note.
-- pg_dump 15 has written this file. It writes "" for the first parameter of has_words, and no program can load that. This file has $1 there,
-- as the starter of 0.5 has. The comments and empty lines of pg_dump are removed.
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE FUNCTION public.fold(text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN CASE WHEN (length($1) = octet_length($1)) THEN lower(($1 COLLATE "C")) ELSE (replace(lower((replace(NORMALIZE($1), 'İ'::text, 'i'::text) COLLATE "und-x-icu")), 'ς'::text, 'σ'::text) COLLATE "C") END;
CREATE FUNCTION public.has_words(text, words text, sketches text[]) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN CASE WHEN (lower(($1 COLLATE "C")) ~~ ALL (sketches)) THEN (public.fold($1) ~~ ALL (string_to_array((('%'::text || replace(regexp_replace(words, '[\\%_]'::text, '\\\&'::text, 'g'::text), ' '::text, '% %'::text)) || '%'::text), ' '::text))) ELSE false END;
CREATE FUNCTION public.lockstep_live_notes_owner_05d7e7d6() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
  counted text := coalesce(nullif(current_setting('lockstep.lockstep_live_notes_owner_05d7e7d6', true), ''), repeat('0', 257));
  keys text[] COLLATE "C" := ARRAY[NULL];
  key text COLLATE "C";
  bucket int;
BEGIN
  IF TG_LEVEL = 'ROW' THEN
    BEGIN
      keys := ARRAY[coalesce(OLD."owner"::text, ''), coalesce(NEW."owner"::text, '')];
      keys := CASE WHEN TG_OP = 'INSERT' THEN keys[2:2] WHEN TG_OP = 'DELETE' OR keys[1] = keys[2] THEN keys[1:1] ELSE keys END;
    EXCEPTION WHEN undefined_column OR datatype_mismatch THEN
      NULL;
    END;
  END IF;
  FOREACH key IN ARRAY keys LOOP
    bucket := CASE WHEN key !~ '[^ -~]' THEN get_byte(sha256(convert_to(lower(rtrim(key)), 'UTF8')), 0) ELSE 256 END;
    CONTINUE WHEN get_byte(convert_to(counted, 'SQL_ASCII'), bucket) = ascii('1');
    IF (CASE WHEN has_schema_privilege(to_regnamespace('"public"'), 'USAGE')
      THEN has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'SELECT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'INSERT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'UPDATE') END) THEN
      INSERT INTO "public".lockstep_row_changes AS c
      VALUES (CASE bucket WHEN 256 THEN 'notes' ELSE 'notes/owner/' || bucket END, pg_backend_pid(), 1 + (random() * 1048575)::int)
      ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
      counted := set_config('lockstep.lockstep_live_notes_owner_05d7e7d6', overlay(counted PLACING '1' FROM bucket + 1), true);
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
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.attempts (
    key_hash text NOT NULL,
    count integer NOT NULL,
    expires bigint NOT NULL
);
CREATE TABLE public.browsers (
    token_hash text NOT NULL,
    user_id text NOT NULL,
    password_version integer NOT NULL,
    expires bigint NOT NULL
);
CREATE TABLE public.goose_db_version (
    id integer NOT NULL,
    version_id bigint NOT NULL,
    is_applied boolean NOT NULL,
    tstamp timestamp without time zone DEFAULT now() NOT NULL
);
ALTER TABLE public.goose_db_version ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.goose_db_version_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.links (
    token_hash text NOT NULL,
    user_id text NOT NULL,
    password_version integer NOT NULL,
    expires bigint NOT NULL
);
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
CREATE TABLE public.notes (
    id text NOT NULL,
    owner text NOT NULL,
    created bigint NOT NULL,
    text text NOT NULL
);
CREATE TABLE public.sessions (
    token_hash text NOT NULL,
    data bytea NOT NULL,
    expires bigint NOT NULL
);
CREATE TABLE public.users (
    id text NOT NULL,
    email text NOT NULL,
    name text DEFAULT ''::text NOT NULL,
    password_hash text DEFAULT ''::text NOT NULL,
    password_version integer DEFAULT 0 NOT NULL,
    admin boolean DEFAULT false NOT NULL,
    created bigint NOT NULL
);
COPY public.attempts (key_hash, count, expires) FROM stdin;
f7ea70f8f3c9e355269ea99aa214034eb43f6e00e0c1dc835263410fd14de5ed	1	1799436620
10c26c9bafe7c98190c0a52139425f33fe053160ff02875bab7fa69e6dcf3132	0	1799436621
\.
COPY public.browsers (token_hash, user_id, password_version, expires) FROM stdin;
38e9d07e2845616bba9f7959d34b92ae2a52ae0c06b26273c08fcd27956782ab	ZCHTFBQGDMESH5FUUBQCQBXFNH	1	1830971721
c9a24b6b9837457d10539341a1126fc28ed477a6719cb8ddd776c4d4891a9fd0	ZCHTFBQGDMESH5FUUBQCQBXFNH	1	1830971722
\.
COPY public.goose_db_version (id, version_id, is_applied, tstamp) FROM stdin;
1	0	t	2027-01-08 19:15:18.971703
2	1	t	2027-01-08 19:15:18.996954
3	2	t	2027-01-08 19:15:19.129012
\.
COPY public.links (token_hash, user_id, password_version, expires) FROM stdin;
9289928df9563fb3c47ae24f387edd7dbd88ae3885f01192411393d5cb9f9c57	ZCHTFBQGDMESH5FUUBQCQBXFNH	0	1799439320
\.
COPY public.lockstep_additive_schema_migrations (version, installed_at) FROM stdin;
3	1799435718859277
\.
COPY public.lockstep_audit (id, request_key, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, result) FROM stdin;
\.
COPY public.lockstep_broadcasts (instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared, owner, claimed_at) FROM stdin;
\.
COPY public.lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, failed_at, error_kind, error_text, stack, meta, replacement) FROM stdin;
\.
COPY public.lockstep_effects (id, instance_id, message_id, name, queue, partition_key, priority, weight, arguments, done, failed, attempts, max_attempts, tried_before, owner, due_at, finished_at, error_kind, error_text, meta, state) FROM stdin;
\.
COPY public.lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, head_id, owner, token, generation, lease_until, paused_at, revision, message_id, broadcast_revision, broadcast_message_id, history_id, active, created_at, last_used_at, codec, state_version, state) FROM stdin;
01a2f6ba-16ef-79bd-9030-bd610aa1a332	lockstep:schedule	delete_expired	2	2		\N	\N	1	-1246293783	\N	1	01a2f6ba-16d1-7129-9f27-2cf3fb37aafe	0			f	1799435720431288	1799435720538566	json	1	{"schedules":{"d852b33dfab7":{"id":"d852b33dfab7","calendar":"UTC 17 * * * *","arguments":{},"fingerprint":"1d04c5744ff381fa49102c4741034d06b06f491576f4e4b86f382c2424f1d17c","since":"2027-01-08T19:15:20.431288Z"}},"owners":{"d852b33dfab7":{"programs":["example.com/myapp"],"program":"example.com/myapp","deploy_from":"2027-01-08T19:15:20.0467215Z"}}}
01a2f6ba-1c4e-78c3-9932-7b7ea84ce0c3	chat_room	lobby	2	2		\N	\N	1	-2054222129	\N	1	01a2f6ba-1c3e-7164-bb84-bbfd2b33a3f5	1	01a2f6ba-1c3e-7164-bb84-bbfd2b33a3f5		f	1799435721798972	1799435721829894	json	1	{"posts":[{"author":"ada","text":"Hello"}]}
\.
COPY public.lockstep_journal (instance_id, revision, expires_at, entry) FROM stdin;
\.
COPY public.lockstep_messages (id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, finished_at, status, result, rejection, error_kind, error_text, meta, caller, priority, history, history_before) FROM stdin;
01a2f6ba-16d1-7129-9f27-2cf3fb37aafe	01a2f6ba-16ef-79bd-9030-bd610aa1a332	1	update	[{"id":"d852b33dfab7","calendar":"UTC 17 * * * *","arguments":{},"fingerprint":"1d04c5744ff381fa49102c4741034d06b06f491576f4e4b86f382c2424f1d17c"}]	client	\N	\N	1	100	1799435720431288	1799435720431288	1799435720538566	completed	{}	\N	\N	\N	\N	\N	0	\N	\N
01a2f6ba-1c3e-7164-bb84-bbfd2b33a3f5	01a2f6ba-1c4e-78c3-9932-7b7ea84ce0c3	1	say	{"author":"ada","text":"Hello"}	client	form:p6ZX-EUgkR6JHYiWvP6CpQFHCssraCAfkaQkMMpzofk	e79b1adc5f32f1365d603dc46e6bf971c9d673992a20fd355abb777fe152537b	1	5	1799435721798972	1799435721798972	1799435721829894	completed	{}	\N	\N	\N	\N	\N	0	\N	\N
\.
COPY public.lockstep_paused (instance_id, paused_at) FROM stdin;
\.
COPY public.lockstep_presence (place, person, lease, name, picture, doing) FROM stdin;
\.
COPY public.lockstep_presence_leases (id, lease_until) FROM stdin;
\.
COPY public.lockstep_processes (id, kind, host, pid, metadata, started_at, beat_at, stopped_at, watched_until, questions, state) FROM stdin;
01a2f6ba-1243-7122-b920-6964e0d30368	runtime	vm	23036	{"types":"8a6131aaeb30","run":"ended","schedules":["d852b33dfab7"],"main":"example.com/myapp","executable":"tUHH-0QF1nw6OZpQ"}	1799435719847087	1799435723130674	1799435723164464	0	\N	stopped
\.
COPY public.lockstep_queue_limits (queue, partition_key, full_at, stopped_until) FROM stdin;
\.
COPY public.lockstep_ready (instance_id, actor_type, priority, due_at) FROM stdin;
\.
COPY public.lockstep_reminders (id, instance_id, operation, key, actor_type, arguments, "interval", calendar, catch_up, next_at, due_at, tries) FROM stdin;
1	01a2f6ba-16ef-79bd-9030-bd610aa1a332	due	d852b33dfab7	lockstep:schedule	"d852b33dfab7"	0	UTC 17 * * * *	latest	1799435820000000	1799435820000000	0
\.
COPY public.lockstep_reports (process, written_at, report) FROM stdin;
01a2f6ba-1243-7122-b920-6964e0d30368	1799435723238733	\\x1f8b08000000000004ffcc95d18aab301086df65aec3a1f65016f32a45249a699b6a3292197729a5efbe04b745a16b4b778545f4c28bfc5fbe9949ceb0a3e88d80ce144423c8a0b767685cb0a041fa18181404e311341ca9d28cc196ad0b0d28f02ef482a0d7799eaf36f9468177a1174c6b648502216a406f57eaf9272b2eeabbf896ea86053bcdf5016ddfe2320809760ea33e182923915f267e127da46ae49f97759f367e7d2714a6aeb113b40f36fc7f5c3bdcedb0963f001fd1d81146a0d4e36ab677d7aff5eed5dd7aec81fbcabbb1875bfbfc63737a00f2e2100d209312dec120622c3bc3fc41f151697f0432e05cbff358c6da3295683931f3f911f78e05e372f9cf7960b70fa50bcb63dcc5b1d8ba778c0ed3e00c67fa2f9cf213f31183c598d6ffba5c6e73010a6af21d050c027af8df114bd93a96278454a734e13acbdfeede405971292e9f010000ffff1733c8fdf7060000
\.
COPY public.lockstep_revocations ("position", id, principal, session, actor, revoked_at) FROM stdin;
\.
COPY public.lockstep_row_changes (source, session, n) FROM stdin;
notes	23061	956995
notes/owner/218	23108	91026
\.
COPY public.lockstep_runs (instance_id, id, actor_type, actor_id, workflow, status, result, rejection, error_kind, error_text, first_sequence, history_id, started_at, ended_at) FROM stdin;
\.
COPY public.lockstep_schema_migrations (version, identity, database, installed_at) FROM stdin;
1	lockstep-go/postgres	01a2f6ba-0e06-7d7d-b5f4-5e471f1c2c04	1799435718794919
2	lockstep-go/postgres	01a2f6ba-108b-7396-a8e3-acd73b3252db	1799435718819195
\.
COPY public.lockstep_sends ("position", id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key, fingerprint, max_attempts, available_at, due_at, tries, meta, caller, priority) FROM stdin;
\.
COPY public.lockstep_tombstones (instance_id) FROM stdin;
\.
COPY public.lockstep_writes (id, digest, expires_at, result) FROM stdin;
form:uT4G1dYJHkoXFrUhxdvpeJkUZIbv0ekWxj435_Ww1q0	WDxf7UiPh_qTmDUOJbozDA	1802027720384290	{}
01a2f6ba-1b43-7a6b-be26-8fe801f4e667		1799435721587195	null
form:6RYlR5BvFEvSRbXzFgxJM9Fc1oTEZEi4ei8p1g6gRA0	K5HVMfyQZmyHWppz42k2rQ	1802027722962867	{}
\.
COPY public.notes (id, owner, created, text) FROM stdin;
D4CNFRG7IZ4NUHKVAKK3524GWL	ZCHTFBQGDMESH5FUUBQCQBXFNH	1799435722966025	Buy tea
\.
COPY public.sessions (token_hash, data, expires) FROM stdin;
44e2d58245eaf5f692a24507011f515f8e65780b340ba2a19c3e89eaf0ff6312	\\x257f030102ff800001020108446561646c696e6501ff8200010656616c75657301ff8400000010ff810501010454696d6501ff8200000027ff83040101176d61705b737472696e675d696e74657266616365207b7d01ff8400010c011000005cff80010f010000000ee2e5a1c9253515baffff010207757365725f696406737472696e670c1c001a5a43485446425147444d45534835465555425143514258464e481070617373776f72645f76657273696f6e03696e740402000200	1800645321
c82add0def3000745e7483c0bc0f3b7fa3067ea70294978f0257ade4f1bf60b6	\\x257f030102ff800001020108446561646c696e6501ff8200010656616c75657301ff8400000010ff810501010454696d6501ff8200000027ff83040101176d61705b737472696e675d696e74657266616365207b7d01ff8400010c011000005cff80010f010000000ee2e5a1ca2f1f0afaffff010207757365725f696406737472696e670c1c001a5a43485446425147444d45534835465555425143514258464e481070617373776f72645f76657273696f6e03696e740402000200	1800645322
\.
COPY public.users (id, email, name, password_hash, password_version, admin, created) FROM stdin;
ZCHTFBQGDMESH5FUUBQCQBXFNH	ada@example.com	ada	$argon2id$v=19$m=19456,t=2,p=1$bz2TAaecrN8RAwicZlWA7Q$3fbH80cT9+TcO5mVMSWw/mhzMxyFKxt1k+LIaMjuKWQ	1	f	1799435720
\.
SELECT pg_catalog.setval('public.goose_db_version_id_seq', 3, true);
SELECT pg_catalog.setval('public.lockstep_reminders_id_seq', 1, true);
SELECT pg_catalog.setval('public.lockstep_sends_position_seq', 1, false);
ALTER TABLE ONLY public.attempts
    ADD CONSTRAINT attempts_pkey PRIMARY KEY (key_hash);
ALTER TABLE ONLY public.browsers
    ADD CONSTRAINT browsers_pkey PRIMARY KEY (token_hash);
ALTER TABLE ONLY public.goose_db_version
    ADD CONSTRAINT goose_db_version_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.links
    ADD CONSTRAINT links_pkey PRIMARY KEY (token_hash);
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
ALTER TABLE ONLY public.notes
    ADD CONSTRAINT notes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (token_hash);
ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_email_key UNIQUE (email);
ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);
CREATE INDEX browsers_by_user ON public.browsers USING btree (user_id);
CREATE INDEX links_by_user ON public.links USING btree (user_id);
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
CREATE INDEX notes_by_owner ON public.notes USING btree (owner, created, id);
CREATE TRIGGER lockstep_live_notes_owner_row_df9314f2 AFTER INSERT OR DELETE OR UPDATE ON public.notes FOR EACH ROW EXECUTE FUNCTION public.lockstep_live_notes_owner_05d7e7d6();
CREATE TRIGGER lockstep_live_notes_owner_statement_85ca7901 AFTER TRUNCATE ON public.notes FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_notes_owner_05d7e7d6();
ALTER TABLE ONLY public.browsers
    ADD CONSTRAINT browsers_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.links
    ADD CONSTRAINT links_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.notes
    ADD CONSTRAINT notes_owner_fkey FOREIGN KEY (owner) REFERENCES public.users(id) ON DELETE CASCADE;
