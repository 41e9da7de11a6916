-- Format 1, as testdata/app of commit 4177aaa has left it. Written by TestWriteDumps; do not edit.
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
CREATE TABLE public.lockstep_claimed (
    instance_id text NOT NULL COLLATE pg_catalog."C",
    sequence bigint NOT NULL,
    message_id text NOT NULL COLLATE pg_catalog."C",
    claimed_at bigint NOT NULL
)
WITH (fillfactor='70');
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
    error_kind text NOT NULL,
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
    arguments text,
    done text COLLATE pg_catalog."C",
    failed text COLLATE pg_catalog."C",
    attempts bigint DEFAULT 0 NOT NULL,
    max_attempts bigint NOT NULL,
    owner text COLLATE pg_catalog."C",
    due_at bigint NOT NULL,
    finished_at bigint,
    error_kind text,
    error_text text,
    meta text,
    state text DEFAULT 'pending'::text NOT NULL,
    CONSTRAINT lockstep_effects_attempts_check CHECK ((attempts >= 0)),
    CONSTRAINT lockstep_effects_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'failed'::text])))
);
CREATE TABLE public.lockstep_instances (
    id text NOT NULL COLLATE pg_catalog."C",
    actor_type text NOT NULL COLLATE pg_catalog."C",
    actor_id text NOT NULL COLLATE pg_catalog."C",
    head_sequence bigint DEFAULT 1 NOT NULL,
    next_sequence bigint DEFAULT 1 NOT NULL,
    owner text COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    generation bigint DEFAULT 0 NOT NULL,
    lease_until bigint DEFAULT 0 NOT NULL,
    paused_at bigint,
    revision bigint DEFAULT 0 NOT NULL,
    message_id text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    broadcast_previous bigint DEFAULT 0 NOT NULL,
    broadcast_revision bigint DEFAULT 0 NOT NULL,
    broadcast_message_id text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    created_at bigint NOT NULL,
    last_used_at bigint NOT NULL,
    codec text DEFAULT 'json'::text NOT NULL,
    state_version bigint DEFAULT 0 NOT NULL,
    state text
)
WITH (fillfactor='70');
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
    CONSTRAINT lockstep_messages_attempts_check CHECK ((attempts >= 0)),
    CONSTRAINT lockstep_messages_status_check CHECK ((status = ANY (ARRAY['live'::text, 'completed'::text, 'rejected'::text, 'dead'::text])))
)
WITH (fillfactor='75');
CREATE TABLE public.lockstep_processes (
    id text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL,
    host text NOT NULL,
    pid bigint NOT NULL,
    metadata text,
    started_at bigint NOT NULL,
    beat_at bigint NOT NULL,
    stopped_at bigint,
    state text NOT NULL,
    CONSTRAINT lockstep_processes_state_check CHECK ((state = ANY (ARRAY['running'::text, 'draining'::text, 'stopped'::text])))
);
CREATE TABLE public.lockstep_ready (
    instance_id text NOT NULL COLLATE pg_catalog."C",
    sequence bigint NOT NULL,
    message_id text NOT NULL COLLATE pg_catalog."C",
    actor_type text NOT NULL COLLATE pg_catalog."C",
    queue text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    priority bigint DEFAULT 0 NOT NULL,
    due_at bigint NOT NULL
);
CREATE TABLE public.lockstep_reminders (
    id text NOT NULL COLLATE pg_catalog."C",
    instance_id text NOT NULL COLLATE pg_catalog."C",
    operation text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    arguments text,
    "interval" bigint NOT NULL,
    catch_up text NOT NULL,
    next_at bigint NOT NULL,
    due_at bigint NOT NULL,
    CONSTRAINT lockstep_reminders_catch_up_check CHECK ((catch_up = ANY (ARRAY['latest'::text, 'all'::text]))),
    CONSTRAINT lockstep_reminders_interval_check CHECK (("interval" >= 0))
);
CREATE TABLE public.lockstep_revocations (
    "position" bigint NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    principal text NOT NULL COLLATE pg_catalog."C",
    session text NOT NULL COLLATE pg_catalog."C",
    actor text NOT NULL COLLATE pg_catalog."C",
    revoked_at bigint NOT NULL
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
    meta text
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
INSERT INTO public.lockstep_broadcasts (instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared, owner, claimed_at) VALUES
	('01a2b1aa-31a2-783c-8365-290ade00aaaf', '01a2b1aa-31bd-7ec3-8a4a-6ed512ddfca6', 'profile', 'zoë', 2, 0, '01a2b1aa-31bb-7f15-8997-173cb4305114', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', 1482917050813964);
INSERT INTO public.lockstep_claimed (instance_id, sequence, message_id, claimed_at) VALUES
	('01a2b1aa-3335-7590-b541-d9c876aec26f', 1, '01a2b1aa-3334-7ad1-9a9a-6359819c08af', 1482917051216709),
	('01a2b1aa-344f-7175-aa9e-50fd54035ca2', 2, '01a2b1aa-3474-765b-a91e-4f8b8361e4d5', 1482917051508407);
INSERT INTO public.lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, failed_at, error_kind, error_text, stack, meta, replacement) VALUES
	('01a2b1aa-3115-76ff-858d-6ebbf699ccfe', '01a2b1aa-3116-7e83-b1b7-1f9089385aa8', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482917050646611, 1482917050654292, 1482917050669369, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2b1aa-3154-770e-8def-19504d45fbe6', '01a2b1aa-3155-72d2-98cb-9a7b7580edf1', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917050709076, 1482917050709076, 1482917050712579, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2b1aa-316e-79c8-a598-bd048e082e01'),
	('01a2b1aa-316e-79c8-a598-bd048e082e01', '01a2b1aa-3155-72d2-98cb-9a7b7580edf1', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482917050735349, 1482917050735349, 1482917050744912, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
	('01a2b1aa-318e-746f-a148-027caecf35e7', '01a2b1aa-3180-7a58-9f5b-f75bc0b1d10e', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1482917050770312, 1482917050766264, 1482917050770312, 'idempotency conflict', 'the idempotency key was used with another arguments by message 01a2b1aa-317e-7ac8-b555-9768604a6be2', '', NULL, ''),
	('01a2b1aa-3138-78b0-b057-00bdbcfdf961', '01a2b1aa-3116-7e83-b1b7-1f9089385aa8', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482917050680577, 1482917050686991, 1482917050701162, 'panic', 'panic: broken', 'main.add', NULL, '');
INSERT INTO public.lockstep_effects (id, instance_id, message_id, name, arguments, done, failed, attempts, max_attempts, owner, due_at, finished_at, error_kind, error_text, meta, state) VALUES
	('01a2b1aa-3332-78d8-930b-5dc418d4507c', '01a2b1aa-3329-7dae-be33-8c37c1461a28', '01a2b1aa-3323-7058-a1a1-f1a5975feccd', 'work', '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', 4951877051218810, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2b1aa-3456-7452-ab4e-d9254de9209f', '01a2b1aa-3454-7ee2-96b7-5bf8af33bc0a', '01a2b1aa-3454-7875-9913-9f9f3cba39dd', 'work', '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', 4951877051483362, NULL, NULL, NULL, NULL, 'pending'),
	('01a2b1aa-33b1-7594-a742-2d8168d15199', '01a2b1aa-33ae-7723-9961-9fe8f004e267', '01a2b1aa-33ad-75ab-a598-b9fb34559a6e', 'work', '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 1, 2, NULL, 1482920733318182, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
	('01a2b1aa-3461-74d0-948f-58b1051dfd71', '01a2b1aa-345f-75ed-a5ab-409ddfc7db71', '01a2b1aa-345d-7198-b87f-833e6c0d94e3', 'work', '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, NULL, 1482917051489286, NULL, NULL, NULL, NULL, 'pending'),
	('01a2b1aa-346e-7beb-b7a3-625f2c96f93f', '01a2b1aa-346b-7cc9-95f6-b54efe15c037', '01a2b1aa-346b-76c1-99b2-ce24303266d6', 'work', '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, NULL, 1482917051502754, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
	('01a2b1aa-3092-7a89-b28e-631070326f97', '01a2b1aa-3084-7ab0-86d1-296c5511028a', '01a2b1aa-3080-7485-ad76-75b8a4769829', 'work', '{"text":"failure in mailbox","fault":"reject"}', 'work_done', 'work_failed', 1, 2, NULL, 4951877050536397, 1482917050562290, '*actors.Rejected', 'sold_out: Ausverkauft 🙂', NULL, 'failed'),
	('01a2b1aa-30d3-7bbc-a668-973cc94751be', '01a2b1aa-30c7-7cb2-a2d9-12edb64effc0', '01a2b1aa-30bf-720a-bfe3-2afc38031a97', 'work', '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, NULL, 4951877050600242, 1482917050609194, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed');
INSERT INTO public.lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, owner, token, generation, lease_until, paused_at, revision, message_id, broadcast_previous, broadcast_revision, broadcast_message_id, created_at, last_used_at, codec, state_version, state) VALUES
	('01a2b1aa-3155-72d2-98cb-9a7b7580edf1', 'log', 'retried', 5, 5, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3154-77b0-a91d-b625e3ccba63', 1, 4951877050741615, NULL, 4, '01a2b1aa-3171-78d3-9a10-c66a5643558b', 0, 0, '', 1482917050709076, 1482917050748656, 'json', 1, '{"lines":["before","after"],"last":"01a2b1aa-3171-78d3-9a10-c66a5643558b"}'),
	('01a2b1aa-3116-7e83-b1b7-1f9089385aa8', 'log', 'dead', 4, 4, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3147-732b-85aa-0f5b4ad6a09e-0', 3, 4951877050703691, NULL, 3, '01a2b1aa-314f-7add-bb77-098f966cd754', 0, 0, '', 1482917050646611, 1482917050705421, 'json', 1, '{"lines":["alive"],"last":"01a2b1aa-314f-7add-bb77-098f966cd754"}'),
	('01a2b1aa-3180-7a58-9f5b-f75bc0b1d10e', 'log', 'conflict', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-317e-7b52-8472-a1233a3b71de', 1, 4951877050751999, NULL, 1, '01a2b1aa-317e-7ac8-b555-9768604a6be2', 0, 0, '', 1482917050751999, 1482917050757108, 'json', 1, '{"lines":["first"],"last":"01a2b1aa-317e-7ac8-b555-9768604a6be2"}'),
	('01a2b1aa-31cb-781e-9dff-cbc8a176b5d9', 'log', 'a', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-31cb-7311-b67b-f2f6445afb08', 1, 4951877050827411, NULL, 1, '01a2b1aa-31cb-726d-9b56-283c1d5e4890', 0, 0, '', 1482917050827411, 1482917050836673, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-31cb-726d-9b56-283c1d5e4890"}'),
	('01a2b1aa-31dd-73b4-9ca3-de4359dca71c', 'log', 'A', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-31dc-7d71-9a99-bfea08547ac7', 1, 4951877050845106, NULL, 1, '01a2b1aa-31dc-7c83-bee6-f030bfd25b0c', 0, 0, '', 1482917050845106, 1482917050851972, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-31dc-7c83-bee6-f030bfd25b0c"}'),
	('01a2b1aa-31ed-7e27-9dba-d4d5adab8b3d', 'log', 'a ', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-31ec-7975-9baf-d61b43aac731', 1, 4951877050861389, NULL, 1, '01a2b1aa-31ec-7840-9e62-7db7004511fc', 0, 0, '', 1482917050861389, 1482917050876451, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-31ec-7840-9e62-7db7004511fc"}'),
	('01a2b1aa-3202-72f4-bf7b-877283888893', 'log', 'á', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-31ff-7b65-879f-f4f9c1cd7273', 1, 4951877050880000, NULL, 1, '01a2b1aa-31ff-7acc-9daa-bd50c403aa29', 0, 0, '', 1482917050880000, 1482917050898791, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-31ff-7acc-9daa-bd50c403aa29"}'),
	('01a2b1aa-3218-7037-8b6d-84349202eec5', 'log', 'á', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3217-7923-a3c5-09c2a9786b92', 1, 4951877050903837, NULL, 1, '01a2b1aa-3217-788d-a8cd-4f0da0712aa0', 0, 0, '', 1482917050903837, 1482917050910353, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-3217-788d-a8cd-4f0da0712aa0"}'),
	('01a2b1aa-325a-7021-8a72-caa81a6b2211', 'log', 'NULL', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3256-7b8e-b92f-b1d7c8f99287', 1, 4951877050969733, NULL, 1, '01a2b1aa-3256-7a5e-8d90-3fd9d0a70e5b', 0, 0, '', 1482917050969733, 1482917050973448, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-3256-7a5e-8d90-3fd9d0a70e5b"}'),
	('01a2b1aa-3268-79f8-804c-d34b7996fb64', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3267-7750-a7c0-cadd7b549ee7', 1, 4951877050983741, NULL, 1, '01a2b1aa-3267-76a0-a997-cbfa94eb4875', 0, 0, '', 1482917050983741, 1482917050998859, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-3267-76a0-a997-cbfa94eb4875"}'),
	('01a2b1aa-327c-7bac-83eb-f3cbf5a78cd9', 'log', 'results', 5, 5, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-327c-73e0-8066-69def7390529', 1, 4951877051039842, NULL, 3, '01a2b1aa-3294-745f-b728-1ec32f5f3895', 0, 0, '', 1482917051004549, 1482917051054486, 'json', 1, '{"lines":["a","A","a "],"last":"01a2b1aa-3294-745f-b728-1ec32f5f3895"}'),
	('01a2b1aa-3335-7590-b541-d9c876aec26f', 'log', 'last turn', 1, 3, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-334f-7501-b9b8-6801eeb39e9e-0', 2, 4951877051216709, NULL, 0, '', 0, 0, '', 1482917051188936, 1482917051216709, 'json', 0, NULL),
	('01a2b1aa-330a-7e7c-8b43-83beb7f63fca', 'log', 'reborn', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-330a-771a-8e11-fc7982d02e3f', 1, 4951877051146759, NULL, 1, '01a2b1aa-330a-7667-804e-e30161a32dc1', 0, 0, '', 1482917051146759, 1482917051149294, 'json', 1, '{"lines":["second life"],"last":"01a2b1aa-330a-7667-804e-e30161a32dc1"}'),
	('01a2b1aa-3329-7dae-be33-8c37c1461a28', 'log', 'last effect', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3323-7187-846a-b206b2e1bbbb', 1, 4951877051171922, NULL, 1, '01a2b1aa-3323-7058-a1a1-f1a5975feccd', 0, 0, '', 1482917051171922, 1482917051186560, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-3388-74e8-9145-7d9984129675', 'log', 'future', 1, 3, NULL, NULL, 0, 0, NULL, 0, '', 0, 0, '', 1482917051272064, 1482917051275732, 'json', 0, NULL),
	('01a2b1aa-3390-7415-b7d1-f5e6b12537ed', 'log', 'backoff', 1, 3, NULL, NULL, 1, 0, NULL, 0, '', 0, 0, '', 1482917051280137, 1482917051286461, 'json', 0, NULL),
	('01a2b1aa-345f-75ed-a5ab-409ddfc7db71', 'log', 'pending effect', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-345d-71db-bacc-8f0c031a5206', 1, 4951877051485972, NULL, 1, '01a2b1aa-345d-7198-b87f-833e6c0d94e3', 0, 0, '', 1482917051485972, 1482917051489286, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-33d4-7039-b4fd-b52ca781050a', 'log', 'schedule', 4, 4, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-33d2-78f9-a2c5-865b0a0471e5', 1, 4951877051359892, NULL, 1, '01a2b1aa-33d2-78bc-8412-91794d548503', 0, 0, '', 1482917051347891, 1482917051362674, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-335d-7d6d-a48c-3d2d86b657b7', 'log', 'delayed', 2, 4, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3356-7ec7-919e-e9f63516bd02', 1, 4951877051223330, NULL, 1, '01a2b1aa-3356-7e14-ba20-04946778ea4b', 0, 0, '', 1482917051223330, 1482917051251748, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-3356-7e14-ba20-04946778ea4b"}'),
	('01a2b1aa-3234-793a-8d2a-201da4cc1b0f', 'log', '🙃', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-322e-7b1a-9eeb-17fd8c667d71', 1, 4951877050931755, NULL, 1, '01a2b1aa-322e-79fe-8e3e-29773430b5c8', 0, 0, '', 1482917050931755, 1482917050934344, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-322e-79fe-8e3e-29773430b5c8"}'),
	('01a2b1aa-3242-7d7d-9442-5890db3c9b31', 'log', '''"\%_/;--', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3242-7562-b155-732e7f4f2982', 1, 4951877050946605, NULL, 1, '01a2b1aa-3242-74af-b13b-fcf20d00fd55', 0, 0, '', 1482917050946605, 1482917050950883, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-3242-74af-b13b-fcf20d00fd55"}'),
	('01a2b1aa-341d-743c-9592-ad942d5d5001', 'log', 'other sender', 5, 5, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-341c-7e9c-bd49-afe394292fa0', 1, 4951877051457697, NULL, 1, '01a2b1aa-341c-7e3d-8acc-0bb4f7d6d3ef', 0, 0, '', 1482917051421185, 1482917051460959, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-33a7-70de-b6ab-283abfe02bb7', 'log', 'paused and idle', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-33a5-71d9-9feb-4c6874535232', 1, 4951877051302133, 1482917051306691, 1, '01a2b1aa-33a5-7153-82a9-f1c95b56936d', 0, 0, '', 1482917051302133, 1482917051306691, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-33a5-7153-82a9-f1c95b56936d"}'),
	('01a2b1aa-3454-7ee2-96b7-5bf8af33bc0a', 'log', 'effect', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3454-78bc-823c-784c93c300e3', 1, 4951877051476829, NULL, 1, '01a2b1aa-3454-7875-9913-9f9f3cba39dd', 0, 0, '', 1482917051476829, 1482917051478297, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-33e8-7cd2-97de-09dcc1c0a24a', 'log', 'full', 2, 6, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-33e8-77bf-a313-601c0085119d', 1, 4951877051368740, 1482917051376599, 1, '01a2b1aa-33e8-7783-8b3b-3c1e74bd50cf', 0, 0, '', 1482917051368740, 1482917051388230, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-33e8-7783-8b3b-3c1e74bd50cf"}'),
	('01a2b1aa-346b-7cc9-95f6-b54efe15c037', 'log', 'traced effect', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-346b-771c-a784-95a5b649f63d', 1, 4951877051499703, NULL, 1, '01a2b1aa-346b-76c1-99b2-ce24303266d6', 0, 0, '', 1482917051499703, 1482917051502754, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-3471-704f-ba93-de2b673831ca', 'log', 'ready', 2, 5, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3470-77f8-8aa3-0cb7221f3017', 1, 4951877051504902, NULL, 1, '01a2b1aa-3470-76db-9fdb-85e713f55303', 0, 0, '', 1482917051504902, 1482917051549469, 'json', 1, '{"lines":["1"],"last":"01a2b1aa-3470-76db-9fdb-85e713f55303"}'),
	('01a2b1aa-34a6-73d3-afa9-248172f7ce34', 'log', 'never ran', 1, 2, NULL, NULL, 0, 0, NULL, 0, '', 0, 0, '', 1482917051556950, 1482917051556950, 'json', 0, NULL),
	('01a2b1aa-34ad-7aaf-9d5b-972569c4a6a2', 'log', 'traced message', 1, 2, NULL, NULL, 0, 0, NULL, 0, '', 0, 0, '', 1482917051562861, 1482917051562861, 'json', 0, NULL),
	('01a2b1aa-30c7-7cb2-a2d9-12edb64effc0', 'log', 'failed effect', 3, 3, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-30bf-7444-9531-84ef310b77c6', 1, 4951877050618760, NULL, 2, '01a2b1aa-30eb-7c79-8652-abbbcec565cc', 0, 0, '', 1482917050563459, 1482917050622351, 'json', 1, '{"lines":["failed effect failed: 01a2b1aa-30d3-7bbc-a668-973cc94751be, 2 attempts, failed, \"\""],"last":""}'),
	('01a2b1aa-318b-7163-994c-26b046c6435e', 'log', 'conflict sender', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3189-7d37-b376-28cbf32f4cf2', 1, 4951877050762030, NULL, 1, '01a2b1aa-3189-7c71-8d0d-7f2e35758530', 0, 0, '', 1482917050762030, 1482917050766264, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-31a2-783c-8365-290ade00aaaf', 'profile', 'zoë', 3, 3, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-31a2-7359-bb73-32f7b525b00a', 1, 4951877050811999, NULL, 2, '01a2b1aa-31bb-7f15-8997-173cb4305114', 1, 2, '01a2b1aa-31bb-7f15-8997-173cb4305114', 1482917050786408, 1482917050813964, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
	('01a2b1aa-3055-7d6b-bfce-3eded66a3d3d', 'log', 'result in mailbox', 2, 3, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3024-7f00-9194-4b9e190ca12e', 1, 4951877050453039, 1482917050535773, 1, '01a2b1aa-3024-7e52-84a5-0cf77484361e', 0, 0, '', 1482917050453039, 1482917050560465, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-3084-7ab0-86d1-296c5511028a', 'log', 'failure in mailbox', 2, 3, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3080-74eb-bf4f-99795dad4e47', 1, 4951877050498029, 1482917050551070, 1, '01a2b1aa-3080-7485-ad76-75b8a4769829', 0, 0, '', 1482917050498029, 1482917050562290, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-3226-72ef-b58b-d0e87781906f', 'log', '🙂', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-3225-724b-a84c-e86311291578', 1, 4951877050917434, NULL, 1, '01a2b1aa-3225-7121-a553-cfb892e73583', 0, 0, '', 1482917050917434, 1482917050923672, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-3225-7121-a553-cfb892e73583"}'),
	('01a2b1aa-33ae-7723-9961-9fe8f004e267', 'log', 'postponed effect', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-33ad-762c-9c58-9acf40786e24', 1, 4951877051310343, NULL, 1, '01a2b1aa-33ad-75ab-a598-b9fb34559a6e', 0, 0, '', 1482917051310343, 1482917051313336, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-33c4-7138-b122-e99e61ccad31', 'log', 'reminded', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-33c3-793b-bae6-34970b4c30df', 1, 4951877051331922, NULL, 1, '01a2b1aa-33c3-78c3-bc7a-0518bb4b7335', 0, 0, '', 1482917051331922, 1482917051333231, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-33cc-7bad-be62-32e744206292', 'log', 'repeating', 2, 2, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-33cb-7495-9dca-ba96bf7bcb66', 1, 4951877051339485, NULL, 1, '01a2b1aa-33cb-7454-9604-715d74645d83', 0, 0, '', 1482917051339485, 1482917051345061, 'json', 1, '{"lines":null,"last":""}'),
	('01a2b1aa-344f-7175-aa9e-50fd54035ca2', 'log', 'turn', 2, 5, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-344e-757d-8987-c67a0e92db3d', 1, 4951877051508407, NULL, 1, '01a2b1aa-344d-7a35-bf42-de6caae53388', 0, 0, '', 1482917051470948, 1482917051523252, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-344d-7a35-bf42-de6caae53388"}'),
	('01a2b1aa-33ff-7a2b-8465-bafd00e8e4cf', 'log', 'sender', 4, 4, '01a2b1aa-301f-7454-b1fa-3c2ff00836f0', '01a2b1aa-33ff-751d-9107-7eed7083170e', 1, 4951877051414803, NULL, 1, '01a2b1aa-33ff-74de-857a-a2c1ae8e9a38', 0, 0, '', 1482917051391506, 1482917051417828, 'json', 1, '{"lines":null,"last":""}');
INSERT INTO public.lockstep_messages (id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, finished_at, status, result, rejection, error_kind, error_text, meta) VALUES
	('01a2b1aa-30bf-7051-9514-98db56fbc741', '01a2b1aa-3055-7d6b-bfce-3eded66a3d3d', 2, 'work_done', '{"effect_id":"01a2b1aa-3064-7ac1-a7f6-d2d738e5e966","args":{"text":"result in mailbox"},"result":"01a2b1aa-3064-7ac1-a7f6-d2d738e5e966"}', 'effect', NULL, NULL, 0, 2, 1482917050560465, 1482917050560465, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-30bf-737d-8dce-85de517a0566', '01a2b1aa-3084-7ab0-86d1-296c5511028a', 2, 'work_failed', '{"effect_id":"01a2b1aa-3092-7a89-b28e-631070326f97","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1482917050562290, 1482917050562290, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-31cb-726d-9b56-283c1d5e4890', '01a2b1aa-31cb-781e-9dff-cbc8a176b5d9', 1, 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1482917050827411, 1482917050827411, 1482917050836673, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-31dc-7c83-bee6-f030bfd25b0c', '01a2b1aa-31dd-73b4-9ca3-de4359dca71c', 1, 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1482917050845106, 1482917050845106, 1482917050851972, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3385-70ff-a67d-94c5d84a39da', '01a2b1aa-3388-74e8-9145-7d9984129675', 1, 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1482917051272064, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-33f2-738b-aaff-8892aa39193d', '01a2b1aa-33e8-7cd2-97de-09dcc1c0a24a', 2, 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1482917051379204, 1482917051379204, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-33f5-7d18-8fe4-e8cdb5f0cd13', '01a2b1aa-33e8-7cd2-97de-09dcc1c0a24a', 3, 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1482917051382017, 1482917051382017, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-33f9-74bd-96aa-fb653ed86935', '01a2b1aa-33e8-7cd2-97de-09dcc1c0a24a', 4, 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1482917051385733, 1482917051385733, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-33fc-7007-9eb0-8a5a47b9d397', '01a2b1aa-33e8-7cd2-97de-09dcc1c0a24a', 5, 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1482917051388230, 1482917051388230, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-33d2-78bc-8412-91794d548503', '01a2b1aa-33d4-7039-b4fd-b52ca781050a', 1, 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917051347891, 1482917051347891, 1482917051350196, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-33e8-7783-8b3b-3c1e74bd50cf', '01a2b1aa-33e8-7cd2-97de-09dcc1c0a24a', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917051368740, 1482917051368740, 1482917051374023, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3441-7a42-b20e-d1abf337e44b', '01a2b1aa-341d-743c-9592-ad942d5d5001', 4, 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917051457697, 1482917051457697, 1482917051460959, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}'),
	('01a2b1aa-344d-7a35-bf42-de6caae53388', '01a2b1aa-344f-7175-aa9e-50fd54035ca2', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917051470948, 1482917051470948, 1482917051474325, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3454-7875-9913-9f9f3cba39dd', '01a2b1aa-3454-7ee2-96b7-5bf8af33bc0a', 1, 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1482917051476829, 1482917051476829, 1482917051478297, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-3341-7c78-8a38-e7ea2973d016', '01a2b1aa-3335-7590-b541-d9c876aec26f', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917051206476, 1482917051206476, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-3334-7ad1-9a9a-6359819c08af', '01a2b1aa-3335-7590-b541-d9c876aec26f', 1, 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482917051188936, 1482917051206476, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
	('01a2b1aa-336a-736e-98c7-40456f1fc03e', '01a2b1aa-335d-7d6d-a48c-3d2d86b657b7', 2, 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1482917051242207, 1482920651242207, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-32e8-7edf-a484-c1e53b1d4e9f', '01a2b1aa-32ba-791c-aa9b-c170f55192c6', 3, 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1482917051113257, 1482917051113257, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-32f4-7c61-9036-19219f924589', '01a2b1aa-32ba-791c-aa9b-c170f55192c6', 4, 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1482917051125140, 1482917051125140, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-3373-7164-94d0-60ea5de7d91e', '01a2b1aa-335d-7d6d-a48c-3d2d86b657b7', 3, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917051251748, 1482917051251748, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-338a-771e-b124-926bfb929959', '01a2b1aa-3388-74e8-9145-7d9984129675', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917051275732, 1482917051275732, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-30eb-7c79-8652-abbbcec565cc', '01a2b1aa-30c7-7cb2-a2d9-12edb64effc0', 2, 'work_failed', '{"effect_id":"01a2b1aa-30d3-7bbc-a668-973cc94751be","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1482917050609194, 1482917050609194, 1482917050622351, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-3171-78d3-9a10-c66a5643558b', '01a2b1aa-3155-72d2-98cb-9a7b7580edf1', 4, 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1482917050738748, 1482917050738748, 1482917050748656, 'completed', '2', NULL, NULL, NULL, NULL),
	('01a2b1aa-328a-75f6-a10a-ff166db59675', '01a2b1aa-327c-7bac-83eb-f3cbf5a78cd9', 2, 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1482917051018414, 1482917051018414, 1482917051024146, 'completed', '2', NULL, NULL, NULL, NULL),
	('01a2b1aa-32cb-74c4-855d-09b1b8dbe757', '01a2b1aa-32ba-791c-aa9b-c170f55192c6', 2, 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917051083673, 1482917051083673, 1482917051098500, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
	('01a2b1aa-3356-7e14-ba20-04946778ea4b', '01a2b1aa-335d-7d6d-a48c-3d2d86b657b7', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917051223330, 1482917051223330, 1482917051235367, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3392-7ce7-be77-59d873cc0a35', '01a2b1aa-3390-7415-b7d1-f5e6b12537ed', 2, 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917051282884, 1482917051282884, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-338e-7811-80b7-cf082da3f31e', '01a2b1aa-3390-7415-b7d1-f5e6b12537ed', 1, 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482917051280137, 1482920944717496, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
	('01a2b1aa-3474-765b-a91e-4f8b8361e4d5', '01a2b1aa-344f-7175-aa9e-50fd54035ca2', 2, 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1482917051508407, 1482917051508407, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-3478-743a-9e2c-4399114511d6', '01a2b1aa-344f-7175-aa9e-50fd54035ca2', 3, 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1482917051512251, 1482917051512251, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-3482-7c35-b145-3a1bbf52528f', '01a2b1aa-344f-7175-aa9e-50fd54035ca2', 4, 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1482917051523252, 1482917051523252, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-348e-777c-a3eb-6f340987b260', '01a2b1aa-3471-704f-ba93-de2b673831ca', 2, 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1482917051534479, 1482917051534479, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-3496-7547-9a63-e16515dccda3', '01a2b1aa-3471-704f-ba93-de2b673831ca', 3, 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1482917051543012, 1482917051543012, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-3406-7ead-bf74-f16192754d20', '01a2b1aa-33ff-7a2b-8465-bafd00e8e4cf', 2, 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917051398939, 1482917051398939, 1482917051404896, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-345d-7198-b87f-833e6c0d94e3', '01a2b1aa-345f-75ed-a5ab-409ddfc7db71', 1, 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1482917051485972, 1482917051485972, 1482917051489286, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-346b-76c1-99b2-ce24303266d6', '01a2b1aa-346b-7cc9-95f6-b54efe15c037', 1, 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1482917051499703, 1482917051499703, 1482917051502754, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}'),
	('01a2b1aa-3470-76db-9fdb-85e713f55303', '01a2b1aa-3471-704f-ba93-de2b673831ca', 1, 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1482917051504902, 1482917051504902, 1482917051506741, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-314f-7add-bb77-098f966cd754', '01a2b1aa-3116-7e83-b1b7-1f9089385aa8', 3, 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1482917050703691, 1482917050703691, 1482917050705421, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3154-770e-8def-19504d45fbe6', '01a2b1aa-3155-72d2-98cb-9a7b7580edf1', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917050709076, 1482917050709076, 1482917050712579, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
	('01a2b1aa-3158-76f0-92a5-98dac6567c60', '01a2b1aa-3155-72d2-98cb-9a7b7580edf1', 2, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917050716369, 1482917050716369, 1482917050726384, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-316e-79c8-a598-bd048e082e01', '01a2b1aa-3155-72d2-98cb-9a7b7580edf1', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482917050735349, 1482917050735349, 1482917050744912, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
	('01a2b1aa-349c-78d3-9809-0cf1adeb0bc3', '01a2b1aa-3471-704f-ba93-de2b673831ca', 4, 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1482917051549469, 1482917051549469, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-34a3-7d8e-b4be-c243d3bc06e2', '01a2b1aa-34a6-73d3-afa9-248172f7ce34', 1, 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1482917051556950, 1482917051556950, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
	('01a2b1aa-34aa-75a5-99db-0ea84dfdba31', '01a2b1aa-34ad-7aaf-9d5b-972569c4a6a2', 1, 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1482917051562861, 1482917051562861, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}'),
	('01a2b1aa-3024-7e52-84a5-0cf77484361e', '01a2b1aa-3055-7d6b-bfce-3eded66a3d3d', 1, 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1482917050453039, 1482917050453039, 1482917050476890, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-3080-7485-ad76-75b8a4769829', '01a2b1aa-3084-7ab0-86d1-296c5511028a', 1, 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1482917050498029, 1482917050498029, 1482917050514580, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-30bf-720a-bfe3-2afc38031a97', '01a2b1aa-30c7-7cb2-a2d9-12edb64effc0', 1, 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482917050563459, 1482917050563459, 1482917050580512, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-31ec-7840-9e62-7db7004511fc', '01a2b1aa-31ed-7e27-9dba-d4d5adab8b3d', 1, 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1482917050861389, 1482917050861389, 1482917050876451, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-31ff-7acc-9daa-bd50c403aa29', '01a2b1aa-3202-72f4-bf7b-877283888893', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1482917050880000, 1482917050880000, 1482917050898791, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3217-788d-a8cd-4f0da0712aa0', '01a2b1aa-3218-7037-8b6d-84349202eec5', 1, 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1482917050903837, 1482917050903837, 1482917050910353, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3225-7121-a553-cfb892e73583', '01a2b1aa-3226-72ef-b58b-d0e87781906f', 1, 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1482917050917434, 1482917050917434, 1482917050923672, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3267-76a0-a997-cbfa94eb4875', '01a2b1aa-3268-79f8-804c-d34b7996fb64', 1, 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1482917050983741, 1482917050983741, 1482917050998859, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-327c-72d2-9379-b759783061ef', '01a2b1aa-327c-7bac-83eb-f3cbf5a78cd9', 1, 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1482917051004549, 1482917051004549, 1482917051012207, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3294-745f-b728-1ec32f5f3895', '01a2b1aa-327c-7bac-83eb-f3cbf5a78cd9', 3, 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1482917051028307, 1482917051028307, 1482917051036211, 'completed', '3', NULL, NULL, NULL, NULL),
	('01a2b1aa-33d8-713e-a325-57a590357bf3', '01a2b1aa-33d4-7039-b4fd-b52ca781050a', 2, 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917051352058, 1482917051352058, 1482917051353976, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-33df-7de8-91e1-54845c976525', '01a2b1aa-33d4-7039-b4fd-b52ca781050a', 3, 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917051359892, 1482917051359892, 1482917051362674, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-3115-76ff-858d-6ebbf699ccfe', '01a2b1aa-3116-7e83-b1b7-1f9089385aa8', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482917050646611, 1482917050654292, 1482917050669369, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
	('01a2b1aa-3138-78b0-b057-00bdbcfdf961', '01a2b1aa-3116-7e83-b1b7-1f9089385aa8', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482917050680577, 1482917050686991, 1482917050701162, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL),
	('01a2b1aa-33a5-7153-82a9-f1c95b56936d', '01a2b1aa-33a7-70de-b6ab-283abfe02bb7', 1, 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917051302133, 1482917051302133, 1482917051304770, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-33ad-75ab-a598-b9fb34559a6e', '01a2b1aa-33ae-7723-9961-9fe8f004e267', 1, 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1482917051310343, 1482917051310343, 1482917051313336, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-33c3-78c3-bc7a-0518bb4b7335', '01a2b1aa-33c4-7138-b122-e99e61ccad31', 1, 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917051331922, 1482917051331922, 1482917051333231, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-33cb-7454-9604-715d74645d83', '01a2b1aa-33cc-7bad-be62-32e744206292', 1, 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917051339485, 1482917051339485, 1482917051345061, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-329f-7c6f-b2b0-b422729d2281', '01a2b1aa-327c-7bac-83eb-f3cbf5a78cd9', 4, 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1482917051039842, 1482917051039842, 1482917051054486, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL),
	('01a2b1aa-32b6-7234-b8aa-df0f3ad2489c', '01a2b1aa-32ba-791c-aa9b-c170f55192c6', 1, 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1482917051066312, 1482917051066312, 1482917051069485, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-330a-7667-804e-e30161a32dc1', '01a2b1aa-330a-7e7c-8b43-83beb7f63fca', 1, 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1482917051146759, 1482917051146759, 1482917051149294, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3323-7058-a1a1-f1a5975feccd', '01a2b1aa-3329-7dae-be33-8c37c1461a28', 1, 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482917051171922, 1482917051171922, 1482917051186560, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-341c-7e3d-8acc-0bb4f7d6d3ef', '01a2b1aa-341d-743c-9592-ad942d5d5001', 1, 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917051421185, 1482917051421185, 1482917051423321, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-3422-71bb-b01d-66ccaf359d93', '01a2b1aa-341d-743c-9592-ad942d5d5001', 2, 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917051426092, 1482917051426092, 1482917051436449, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-3439-70d8-99c3-0cb5d720198b', '01a2b1aa-341d-743c-9592-ad942d5d5001', 3, 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1482917051449041, 1482917051449041, 1482917051450704, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-317e-7ac8-b555-9768604a6be2', '01a2b1aa-3180-7a58-9f5b-f75bc0b1d10e', 1, 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1482917050751999, 1482917050751999, 1482917050757108, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3189-7c71-8d0d-7f2e35758530', '01a2b1aa-318b-7163-994c-26b046c6435e', 1, 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917050762030, 1482917050762030, 1482917050766264, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-31a2-70ff-a40b-9bf4c37028f9', '01a2b1aa-31a2-783c-8365-290ade00aaaf', 1, 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1482917050786408, 1482917050786408, 1482917050800296, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL),
	('01a2b1aa-31bb-7f15-8997-173cb4305114', '01a2b1aa-31a2-783c-8365-290ade00aaaf', 2, 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1482917050811999, 1482917050811999, 1482917050813964, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL),
	('01a2b1aa-322e-79fe-8e3e-29773430b5c8', '01a2b1aa-3234-793a-8d2a-201da4cc1b0f', 1, 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1482917050931755, 1482917050931755, 1482917050934344, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3242-74af-b13b-fcf20d00fd55', '01a2b1aa-3242-7d7d-9442-5890db3c9b31', 1, 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1482917050946605, 1482917050946605, 1482917050950883, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-3256-7a5e-8d90-3fd9d0a70e5b', '01a2b1aa-325a-7021-8a72-caa81a6b2211', 1, 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1482917050969733, 1482917050969733, 1482917050973448, 'completed', '1', NULL, NULL, NULL, NULL),
	('01a2b1aa-33ff-74de-857a-a2c1ae8e9a38', '01a2b1aa-33ff-7a2b-8465-bafd00e8e4cf', 1, 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917051391506, 1482917051391506, 1482917051393150, 'completed', '{}', NULL, NULL, NULL, NULL),
	('01a2b1aa-3416-7c70-b9dd-6cc0c4dea068', '01a2b1aa-33ff-7a2b-8465-bafd00e8e4cf', 3, 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917051414803, 1482917051414803, 1482917051417828, 'completed', '{}', NULL, NULL, NULL, NULL);
INSERT INTO public.lockstep_processes (id, kind, host, pid, metadata, started_at, beat_at, stopped_at, state) VALUES
	('01a2b1aa-301f-7454-b1fa-3c2ff00836f0', 'runtime', 'example', 12809, '{"types":"c075a0252586"}', 1482917050401335, 1482917051409699, NULL, 'running');
INSERT INTO public.lockstep_ready (instance_id, sequence, message_id, actor_type, queue, priority, due_at) VALUES
	('01a2b1aa-3055-7d6b-bfce-3eded66a3d3d', 2, '01a2b1aa-30bf-7051-9514-98db56fbc741', 'log', '', 0, 9223372036854775807),
	('01a2b1aa-3084-7ab0-86d1-296c5511028a', 2, '01a2b1aa-30bf-737d-8dce-85de517a0566', 'log', '', 0, 9223372036854775807),
	('01a2b1aa-3388-74e8-9145-7d9984129675', 1, '01a2b1aa-3385-70ff-a67d-94c5d84a39da', 'log', '', 0, 7258215845678901),
	('01a2b1aa-33e8-7cd2-97de-09dcc1c0a24a', 2, '01a2b1aa-33f2-738b-aaff-8892aa39193d', 'log', '', 0, 9223372036854775807),
	('01a2b1aa-335d-7d6d-a48c-3d2d86b657b7', 2, '01a2b1aa-336a-736e-98c7-40456f1fc03e', 'log', '', 0, 1482920651242207),
	('01a2b1aa-3390-7415-b7d1-f5e6b12537ed', 1, '01a2b1aa-338e-7811-80b7-cf082da3f31e', 'log', '', 0, 1482920944717496),
	('01a2b1aa-3471-704f-ba93-de2b673831ca', 2, '01a2b1aa-348e-777c-a3eb-6f340987b260', 'log', '', 0, 1482917051534479),
	('01a2b1aa-34a6-73d3-afa9-248172f7ce34', 1, '01a2b1aa-34a3-7d8e-b4be-c243d3bc06e2', 'log', '', 0, 1482917051556950),
	('01a2b1aa-34ad-7aaf-9d5b-972569c4a6a2', 1, '01a2b1aa-34aa-75a5-99db-0ea84dfdba31', 'log', '', 0, 1482917051562861);
INSERT INTO public.lockstep_reminders (id, instance_id, operation, key, arguments, "interval", catch_up, next_at, due_at) VALUES
	('01a2b1aa-33d6-7373-84e7-c46a42f00a99', '01a2b1aa-33d4-7039-b4fd-b52ca781050a', 'add', 'cancel', '{"text":"cancelled"}', 0, 'latest', 7258215845678901, 7258215845678901),
	('01a2b1aa-33da-701d-aebc-9272439a6059', '01a2b1aa-33d4-7039-b4fd-b52ca781050a', 'add', 'keep', '{"text":"kept"}', 5400000000, 'all', 7258215845678901, 7258215845678901),
	('01a2b1aa-33e2-7ab6-a279-60885a06e792', '01a2b1aa-33d4-7039-b4fd-b52ca781050a', 'add', 'replace', '{"text":"replaced"}', 3600000000, 'latest', 7258215845678901, 7258215845678901),
	('01a2b1aa-33c5-7402-b34d-18a6e5d3b22a', '01a2b1aa-33c4-7138-b122-e99e61ccad31', 'add', '', '{"text":"once"}', 0, 'latest', 1482920651333231, 1482920651333231),
	('01a2b1aa-33d1-70ee-afdd-4894ce4c8e66', '01a2b1aa-33cc-7bad-be62-32e744206292', 'add', '🙂', '{"text":"again"}', 3153600000000000, 'latest', 1482920651345061, 1482920651345061);
INSERT INTO public.lockstep_revocations ("position", id, principal, session, actor, revoked_at) VALUES
	(0, '', '', '', '', 0),
	(1, '01a2b1aa-3316-7e69-bd0b-bfc77112e01f', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1482917051160314),
	(2, '01a2b1aa-331c-7158-9e8e-58fd7f432318', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1482917051164424),
	(3, '01a2b1aa-3321-7a07-baf9-845d13963bc0', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1482917051169871);
INSERT INTO public.lockstep_schema_migrations (version, identity, database, installed_at) VALUES
	(1, 'lockstep-go/postgres', '01a2b1aa-2f1e-772e-8884-c153ecadeba8', 1482917050380873),
	(2, 'lockstep-go/postgres', '01a2b1aa-2f1e-772e-8884-c153ecadeba8', 1482917050384923),
	(3, 'lockstep-go/postgres', '01a2b1aa-2f1e-772e-8884-c153ecadeba8', 1482917050393233),
	(4, 'lockstep-go/postgres', '01a2b1aa-2f1e-772e-8884-c153ecadeba8', 1482917050396976);
INSERT INTO public.lockstep_sends ("position", id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key, fingerprint, max_attempts, available_at, due_at, meta) VALUES
	(5, '01a2b1aa-3419-7d16-b5a6-54388c984b5b', '01a2b1aa-33ff-7a2b-8465-bafd00e8e4cf', '01a2b1aa-3416-7c70-b9dd-6cc0c4dea068', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1482917051417828, 1482917051417828, NULL),
	(6, '01a2b1aa-341f-753b-bc60-d61636706264', '01a2b1aa-341d-743c-9592-ad942d5d5001', '01a2b1aa-341c-7e3d-8acc-0bb4f7d6d3ef', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1482917051423321, 1482917051423321, NULL),
	(7, '01a2b1aa-341f-754b-96d8-c6a559685acb', '01a2b1aa-341d-743c-9592-ad942d5d5001', '01a2b1aa-341c-7e3d-8acc-0bb4f7d6d3ef', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1482917051423321, 1482917051423321, NULL),
	(8, '01a2b1aa-341f-7552-8594-abff422b8b9c', '01a2b1aa-341d-743c-9592-ad942d5d5001', '01a2b1aa-341c-7e3d-8acc-0bb4f7d6d3ef', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1482917051423321, 1482917051423321, NULL),
	(9, '01a2b1aa-342c-7728-90ef-fdd0e18e3027', '01a2b1aa-341d-743c-9592-ad942d5d5001', '01a2b1aa-3422-71bb-b01d-66ccaf359d93', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482917051436449, 1482917051436449, NULL),
	(10, '01a2b1aa-342c-7744-8a9a-7db665fc0cee', '01a2b1aa-341d-743c-9592-ad942d5d5001', '01a2b1aa-3422-71bb-b01d-66ccaf359d93', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482917051436449, 1482917051436449, NULL),
	(11, '01a2b1aa-343a-7b2f-b512-83e4cf1b1a07', '01a2b1aa-341d-743c-9592-ad942d5d5001', '01a2b1aa-3439-70d8-99c3-0cb5d720198b', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1482917051450704, NULL),
	(12, '01a2b1aa-3444-7eec-90d4-f7f76cbf3fd8', '01a2b1aa-341d-743c-9592-ad942d5d5001', '01a2b1aa-3441-7a42-b20e-d1abf337e44b', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1482917051460959, 1482917051460959, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}'),
	(2, '01a2b1aa-3401-7211-b074-96f3f94e8338', '01a2b1aa-33ff-7a2b-8465-bafd00e8e4cf', '01a2b1aa-33ff-74de-857a-a2c1ae8e9a38', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1482917051393150, 1482921086009769, NULL),
	(3, '01a2b1aa-3401-729e-b0f2-03a03e56fbc3', '01a2b1aa-33ff-7a2b-8465-bafd00e8e4cf', '01a2b1aa-33ff-74de-857a-a2c1ae8e9a38', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1482917051393150, 1482921086009769, NULL),
	(4, '01a2b1aa-340c-7e16-9ea6-f8c752a9fbfd', '01a2b1aa-33ff-7a2b-8465-bafd00e8e4cf', '01a2b1aa-3406-7ead-bf74-f16192754d20', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1482917051404896, 1482921086009769, NULL);
INSERT INTO public.lockstep_tombstones (instance_id) VALUES
	('01a2b1aa-32ba-791c-aa9b-c170f55192c6');
SELECT pg_catalog.setval('public.lockstep_sends_position_seq', 12, true);
ALTER TABLE ONLY public.lockstep_broadcasts
    ADD CONSTRAINT lockstep_broadcasts_pkey PRIMARY KEY (instance_id);
ALTER TABLE ONLY public.lockstep_claimed
    ADD CONSTRAINT lockstep_claimed_pkey PRIMARY KEY (instance_id);
ALTER TABLE ONLY public.lockstep_dead_letters
    ADD CONSTRAINT lockstep_dead_letters_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_effects
    ADD CONSTRAINT lockstep_effects_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_instances
    ADD CONSTRAINT lockstep_instances_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_messages
    ADD CONSTRAINT lockstep_messages_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_processes
    ADD CONSTRAINT lockstep_processes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_ready
    ADD CONSTRAINT lockstep_ready_pkey PRIMARY KEY (instance_id);
ALTER TABLE ONLY public.lockstep_reminders
    ADD CONSTRAINT lockstep_reminders_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lockstep_revocations
    ADD CONSTRAINT lockstep_revocations_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY public.lockstep_schema_migrations
    ADD CONSTRAINT lockstep_schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY public.lockstep_sends
    ADD CONSTRAINT lockstep_sends_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY public.lockstep_tombstones
    ADD CONSTRAINT lockstep_tombstones_pkey PRIMARY KEY (instance_id);
CREATE INDEX lockstep_broadcasts_claimed ON public.lockstep_broadcasts USING btree (claimed_at);
CREATE INDEX lockstep_broadcasts_id ON public.lockstep_broadcasts USING btree (id);
CREATE INDEX lockstep_broadcasts_owner ON public.lockstep_broadcasts USING btree (owner) WHERE (owner IS NOT NULL);
CREATE INDEX lockstep_dead_letters_failed ON public.lockstep_dead_letters USING btree (failed_at, id);
CREATE INDEX lockstep_dead_letters_instance ON public.lockstep_dead_letters USING btree (instance_id);
CREATE INDEX lockstep_effects_due ON public.lockstep_effects USING btree (due_at, name) WHERE (state = 'pending'::text);
CREATE INDEX lockstep_effects_failed ON public.lockstep_effects USING btree (finished_at) WHERE (state = 'failed'::text);
CREATE INDEX lockstep_effects_instance ON public.lockstep_effects USING btree (instance_id);
CREATE INDEX lockstep_effects_owner ON public.lockstep_effects USING btree (owner) WHERE (owner IS NOT NULL);
CREATE UNIQUE INDEX lockstep_instances_actor ON public.lockstep_instances USING btree (actor_type, actor_id);
CREATE INDEX lockstep_instances_owner ON public.lockstep_instances USING btree (owner) WHERE (owner IS NOT NULL);
CREATE INDEX lockstep_messages_finished ON public.lockstep_messages USING btree (finished_at) WHERE (status = ANY (ARRAY['completed'::text, 'rejected'::text]));
CREATE UNIQUE INDEX lockstep_messages_key ON public.lockstep_messages USING btree (instance_id, idempotency_key) WHERE (idempotency_key IS NOT NULL);
CREATE UNIQUE INDEX lockstep_messages_sequence ON public.lockstep_messages USING btree (instance_id, sequence);
CREATE INDEX lockstep_ready_pick ON public.lockstep_ready USING btree (queue, priority, due_at, actor_type);
CREATE INDEX lockstep_reminders_due ON public.lockstep_reminders USING btree (due_at);
CREATE UNIQUE INDEX lockstep_reminders_name ON public.lockstep_reminders USING btree (instance_id, operation, key);
CREATE INDEX lockstep_sends_due ON public.lockstep_sends USING btree (due_at, "position");
CREATE UNIQUE INDEX lockstep_sends_id ON public.lockstep_sends USING btree (id);
CREATE INDEX lockstep_sends_pair ON public.lockstep_sends USING btree (instance_id, target_type, target_id, "position");
