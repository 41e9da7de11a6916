-- Format 2, as testdata/app of commit 602913c1 has left it. Written by TestWriteDumps; do not edit.
CREATE TABLE `lockstep_additive_schema_migrations` (
  `version` bigint(20) NOT NULL,
  `installed_at` bigint(20) NOT NULL,
  PRIMARY KEY (`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin;
CREATE TABLE `lockstep_audit` (
  `id` varbinary(191) NOT NULL,
  `request_key` varbinary(191) NOT NULL,
  `recorded_at` bigint(20) NOT NULL,
  `operator` varbinary(191) NOT NULL,
  `via` varbinary(191) NOT NULL,
  `kind` varbinary(16) NOT NULL,
  `action` varbinary(191) NOT NULL,
  `resource` varbinary(191) NOT NULL,
  `resource_id` varbinary(383) NOT NULL,
  `reason` longtext NOT NULL,
  `detail` longtext NOT NULL,
  `arguments` longtext DEFAULT NULL,
  `outcome` varbinary(16) NOT NULL,
  `summary` longtext NOT NULL,
  `result` longtext DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `lockstep_audit_key` (`request_key`),
  KEY `lockstep_audit_at` (`recorded_at`,`id`),
  KEY `lockstep_audit_object` (`resource_id`,`recorded_at`,`id`),
  KEY `lockstep_audit_operator` (`operator`,`recorded_at`,`id`),
  KEY `lockstep_audit_action` (`action`,`recorded_at`,`id`),
  KEY `lockstep_audit_kind` (`kind`,`recorded_at`,`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_broadcasts` (
  `instance_id` varbinary(191) NOT NULL,
  `id` varbinary(191) NOT NULL,
  `actor_type` varbinary(191) NOT NULL,
  `actor_id` varbinary(191) NOT NULL,
  `revision` bigint(20) NOT NULL,
  `previous` bigint(20) NOT NULL,
  `message_id` varbinary(191) NOT NULL,
  `names` longtext NOT NULL,
  `shared` longtext NOT NULL,
  `owner` varbinary(191) DEFAULT NULL,
  `claimed_at` bigint(20) NOT NULL,
  PRIMARY KEY (`instance_id`),
  UNIQUE KEY `lockstep_broadcasts_id` (`id`),
  KEY `lockstep_broadcasts_claimed` (`claimed_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_dead_letters` (
  `id` varbinary(191) NOT NULL,
  `instance_id` varbinary(191) NOT NULL,
  `actor_type` varbinary(191) NOT NULL,
  `actor_id` varbinary(191) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  `operation` varbinary(191) NOT NULL,
  `arguments` longtext DEFAULT NULL,
  `origin` varbinary(16) NOT NULL,
  `idempotency_key` varbinary(191) DEFAULT NULL,
  `fingerprint` varbinary(191) DEFAULT NULL,
  `attempts` bigint(20) NOT NULL,
  `max_attempts` bigint(20) NOT NULL,
  `enqueued_at` bigint(20) NOT NULL,
  `available_at` bigint(20) NOT NULL,
  `failed_at` bigint(20) NOT NULL,
  `error_kind` varbinary(191) NOT NULL,
  `error_text` longtext NOT NULL,
  `stack` longtext NOT NULL,
  `meta` longtext DEFAULT NULL,
  `replacement` varbinary(191) NOT NULL DEFAULT '',
  PRIMARY KEY (`id`),
  KEY `lockstep_dead_letters_actor` (`replacement`,`actor_type`,`actor_id`,`instance_id`),
  KEY `lockstep_dead_letters_cause` (`replacement`,`actor_type`,`operation`,`error_kind`,`failed_at`,`id`),
  KEY `lockstep_dead_letters_open` (`replacement`,`failed_at`,`id`),
  KEY `lockstep_dead_letters_failed` (`failed_at`,`id`),
  KEY `lockstep_dead_letters_instance` (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_effects` (
  `id` varbinary(191) NOT NULL,
  `instance_id` varbinary(191) NOT NULL,
  `message_id` varbinary(191) NOT NULL,
  `name` varbinary(191) NOT NULL,
  `queue` varbinary(191) NOT NULL,
  `partition_key` varbinary(192) NOT NULL DEFAULT '',
  `priority` bigint(20) NOT NULL DEFAULT 0,
  `weight` bigint(20) NOT NULL DEFAULT 1,
  `arguments` longtext DEFAULT NULL,
  `done` varbinary(191) DEFAULT NULL,
  `failed` varbinary(191) DEFAULT NULL,
  `attempts` bigint(20) NOT NULL DEFAULT 0,
  `max_attempts` bigint(20) NOT NULL,
  `tried_before` bigint(20) NOT NULL DEFAULT 0,
  `owner` varbinary(191) DEFAULT NULL,
  `due_at` bigint(20) NOT NULL,
  `finished_at` bigint(20) DEFAULT NULL,
  `error_kind` text DEFAULT NULL,
  `error_text` longtext DEFAULT NULL,
  `meta` longtext DEFAULT NULL,
  `state` varbinary(16) NOT NULL DEFAULT 'pending',
  PRIMARY KEY (`id`),
  KEY `lockstep_effects_due` (`state`,`due_at`),
  KEY `lockstep_effects_queue` (`state`,`queue`,`partition_key`,`priority`,`due_at`),
  KEY `lockstep_effects_finished` (`state`,`finished_at`,`id`,`name`),
  KEY `lockstep_effects_owner` (`owner`),
  KEY `lockstep_effects_instance` (`instance_id`,`message_id`),
  CHECK (`attempts` >= 0),
  CHECK (`state` in ('pending','failed'))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_instances` (
  `id` varbinary(191) NOT NULL,
  `actor_type` varbinary(191) NOT NULL,
  `actor_id` varbinary(191) NOT NULL,
  `head_sequence` bigint(20) NOT NULL DEFAULT 1,
  `next_sequence` bigint(20) NOT NULL DEFAULT 1,
  `head_id` varbinary(191) NOT NULL DEFAULT '',
  `tail` varbinary(191) NOT NULL DEFAULT '',
  `owner` varbinary(191) DEFAULT NULL,
  `token` varbinary(255) DEFAULT NULL,
  `generation` bigint(20) NOT NULL DEFAULT 0,
  `lease_until` bigint(20) NOT NULL DEFAULT 0,
  `paused_at` bigint(20) DEFAULT NULL,
  `revision` bigint(20) NOT NULL DEFAULT 0,
  `message_id` varbinary(191) NOT NULL DEFAULT '',
  `broadcast_revision` bigint(20) NOT NULL DEFAULT 0,
  `broadcast_message_id` varbinary(191) NOT NULL DEFAULT '',
  `history_id` varbinary(191) NOT NULL DEFAULT '',
  `created_at` bigint(20) NOT NULL,
  `last_used_at` bigint(20) NOT NULL,
  `codec` varbinary(16) NOT NULL DEFAULT 'json',
  `state_version` bigint(20) NOT NULL DEFAULT 0,
  `state` longtext DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `lockstep_instances_actor` (`actor_type`,`actor_id`),
  KEY `lockstep_instances_owner` (`owner`),
  CHECK (`head_sequence` <= `next_sequence`),
  CHECK (`owner` is null = (`token` is null))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_journal` (
  `instance_id` varbinary(191) NOT NULL,
  `revision` bigint(20) NOT NULL,
  `expires_at` bigint(20) NOT NULL,
  `entry` longtext NOT NULL,
  PRIMARY KEY (`instance_id`,`revision`),
  KEY `lockstep_journal_expires` (`expires_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_key_changes` (
  `source` varbinary(255) NOT NULL,
  `session` bigint(20) NOT NULL,
  `n` bigint(20) NOT NULL,
  `recent` varbinary(256) NOT NULL DEFAULT '',
  PRIMARY KEY (`source`,`session`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_messages` (
  `id` varbinary(191) NOT NULL,
  `instance_id` varbinary(191) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  `previous` varbinary(191) NOT NULL DEFAULT '',
  `operation` varbinary(191) NOT NULL,
  `arguments` longtext DEFAULT NULL,
  `origin` varbinary(16) NOT NULL,
  `idempotency_key` varbinary(191) DEFAULT NULL,
  `fingerprint` varbinary(191) DEFAULT NULL,
  `attempts` bigint(20) NOT NULL DEFAULT 0,
  `max_attempts` bigint(20) NOT NULL,
  `enqueued_at` bigint(20) NOT NULL,
  `available_at` bigint(20) NOT NULL,
  `finished_at` bigint(20) DEFAULT NULL,
  `status` varbinary(16) NOT NULL,
  `result` longtext DEFAULT NULL,
  `rejection` longtext DEFAULT NULL,
  `error_kind` text DEFAULT NULL,
  `error_text` longtext DEFAULT NULL,
  `meta` longtext DEFAULT NULL,
  `caller` longtext DEFAULT NULL,
  `priority` bigint(20) NOT NULL DEFAULT 0,
  `history` longtext DEFAULT NULL,
  `history_before` varbinary(191) DEFAULT NULL,
  `instance_key` varbinary(383) GENERATED ALWAYS AS (concat(`instance_id`,'/',`idempotency_key`)) STORED,
  `prunable_at` bigint(20) GENERATED ALWAYS AS (case when `status` in ('completed','rejected') then `finished_at` end) STORED,
  PRIMARY KEY (`id`),
  UNIQUE KEY `lockstep_messages_key` (`instance_key`),
  KEY `lockstep_messages_prunable` (`prunable_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_paused` (
  `instance_id` varbinary(191) NOT NULL,
  `paused_at` bigint(20) NOT NULL,
  PRIMARY KEY (`instance_id`),
  KEY `lockstep_paused_at` (`paused_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_presence` (
  `place` varbinary(191) NOT NULL,
  `person` varbinary(191) NOT NULL,
  `lease` varbinary(191) NOT NULL,
  `name` varbinary(255) NOT NULL,
  `picture` varbinary(2048) NOT NULL,
  `doing` varbinary(32) NOT NULL,
  PRIMARY KEY (`place`,`person`,`lease`),
  KEY `lockstep_presence_lease` (`lease`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_presence_leases` (
  `id` varbinary(191) NOT NULL,
  `lease_until` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `lockstep_presence_expiry` (`lease_until`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_processes` (
  `id` varbinary(191) NOT NULL,
  `kind` varbinary(191) NOT NULL,
  `host` varbinary(255) NOT NULL,
  `pid` bigint(20) NOT NULL,
  `metadata` longtext DEFAULT NULL,
  `started_at` bigint(20) NOT NULL,
  `beat_at` bigint(20) NOT NULL,
  `stopped_at` bigint(20) DEFAULT NULL,
  `watched_until` bigint(20) NOT NULL DEFAULT 0,
  `questions` longtext DEFAULT NULL,
  `state` varbinary(16) NOT NULL,
  PRIMARY KEY (`id`),
  CHECK (`state` in ('running','draining','stopped'))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_queued` (
  `instance_id` varbinary(191) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  `message_id` varbinary(191) NOT NULL,
  PRIMARY KEY (`instance_id`,`sequence`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_queue_limits` (
  `queue` varbinary(191) NOT NULL,
  `partition_key` varbinary(192) NOT NULL,
  `full_at` bigint(20) NOT NULL,
  `stopped_until` bigint(20) NOT NULL,
  PRIMARY KEY (`queue`,`partition_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_ready` (
  `instance_id` varbinary(191) NOT NULL,
  `actor_type` varbinary(191) NOT NULL,
  `priority` bigint(20) NOT NULL DEFAULT 0,
  `due_at` bigint(20) NOT NULL,
  PRIMARY KEY (`instance_id`),
  KEY `lockstep_ready_pick` (`priority`,`due_at`,`actor_type`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_reminders` (
  `instance_id` varbinary(191) NOT NULL,
  `operation` varbinary(191) NOT NULL,
  `reminder_key` varbinary(191) NOT NULL,
  `actor_type` varbinary(191) NOT NULL,
  `arguments` longtext DEFAULT NULL,
  `period` bigint(20) NOT NULL,
  `calendar` varbinary(191) NOT NULL DEFAULT '',
  `catch_up` varbinary(16) NOT NULL,
  `next_at` bigint(20) NOT NULL,
  `due_at` bigint(20) NOT NULL,
  `tries` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`instance_id`,`operation`,`reminder_key`),
  KEY `lockstep_reminders_due` (`due_at`,`instance_id`,`operation`,`reminder_key`),
  KEY `lockstep_reminders_type` (`actor_type`,`due_at`,`instance_id`,`operation`,`reminder_key`),
  CHECK (`period` >= 0),
  CHECK (`catch_up` in ('latest','all'))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_reports` (
  `process` varbinary(191) NOT NULL,
  `written_at` bigint(20) NOT NULL,
  `report` mediumblob NOT NULL,
  PRIMARY KEY (`process`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_revocations` (
  `position` bigint(20) NOT NULL,
  `id` varbinary(191) NOT NULL,
  `principal` varbinary(191) NOT NULL,
  `session` varbinary(191) NOT NULL,
  `actor` varbinary(191) NOT NULL,
  `revoked_at` bigint(20) NOT NULL,
  PRIMARY KEY (`position`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_row_changes` (
  `source` varbinary(255) NOT NULL,
  `session` bigint(20) NOT NULL,
  `n` bigint(20) NOT NULL,
  PRIMARY KEY (`source`,`session`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_runs` (
  `instance_id` varbinary(191) NOT NULL,
  `id` varbinary(191) NOT NULL,
  `actor_type` varbinary(191) NOT NULL,
  `actor_id` varbinary(191) NOT NULL,
  `workflow` varbinary(191) NOT NULL,
  `status` varbinary(16) NOT NULL,
  `result` longtext DEFAULT NULL,
  `rejection` longtext DEFAULT NULL,
  `error_kind` text DEFAULT NULL,
  `error_text` longtext DEFAULT NULL,
  `first_sequence` bigint(20) NOT NULL,
  `history_id` varbinary(191) NOT NULL,
  `started_at` bigint(20) NOT NULL,
  `ended_at` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`instance_id`),
  KEY `lockstep_runs_status` (`status`,`started_at`,`id`),
  CHECK (`status` in ('running','completed','failed','cancelled','terminated'))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_schema_migrations` (
  `version` bigint(20) NOT NULL,
  `identity` varbinary(191) NOT NULL,
  `installation` varbinary(191) NOT NULL,
  `installed_at` bigint(20) NOT NULL,
  `holder` varbinary(191) NOT NULL DEFAULT '',
  `held_until` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_sends` (
  `position` bigint(20) NOT NULL AUTO_INCREMENT,
  `id` varbinary(191) NOT NULL,
  `instance_id` varbinary(191) NOT NULL,
  `message_id` varbinary(191) NOT NULL,
  `target_type` varbinary(191) NOT NULL,
  `target_id` varbinary(191) NOT NULL,
  `operation` varbinary(191) NOT NULL,
  `arguments` longtext DEFAULT NULL,
  `idempotency_key` varbinary(191) DEFAULT NULL,
  `fingerprint` varbinary(191) DEFAULT NULL,
  `max_attempts` bigint(20) NOT NULL,
  `available_at` bigint(20) NOT NULL,
  `due_at` bigint(20) NOT NULL,
  `tries` bigint(20) NOT NULL DEFAULT 0,
  `meta` longtext DEFAULT NULL,
  `caller` longtext DEFAULT NULL,
  `priority` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`position`),
  UNIQUE KEY `lockstep_sends_id` (`id`),
  KEY `lockstep_sends_due` (`due_at`,`position`),
  KEY `lockstep_sends_pair` (`instance_id`,`target_type`,`target_id`,`position`),
  KEY `lockstep_sends_message` (`message_id`)
) ENGINE=InnoDB AUTO_INCREMENT=18 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_tombstones` (
  `instance_id` varbinary(191) NOT NULL,
  `message_id` varbinary(191) NOT NULL,
  PRIMARY KEY (`instance_id`,`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `lockstep_writes` (
  `id` varbinary(191) NOT NULL,
  `digest` varbinary(191) NOT NULL,
  `expires_at` bigint(20) NOT NULL,
  `result` longblob DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `lockstep_writes_expires` (`expires_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
CREATE TABLE `sales` (
  `id` int(11) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
BEGIN;
INSERT INTO lockstep_additive_schema_migrations (`version`, `installed_at`) VALUES
(3, 1483591247695178),
(4, 1483591247697515);
INSERT INTO lockstep_audit (`id`, `request_key`, `recorded_at`, `operator`, `via`, `kind`, `action`, `resource`, `resource_id`, `reason`, `detail`, `arguments`, `outcome`, `summary`, `result`) VALUES
('01a2d9d9-9fa7-71cd-b19f-1c0c6aa95e32', '01a2d9d9-9fa7-71cd-b19f-1c0c6aa95e32', 1483591247783285, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
('01a2d9d9-9faa-7180-8b34-b46e1b2017fd', '01a2d9d9-9faa-7180-8b34-b46e1b2017fd', 1483591247786312, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
('01a2d9d9-a471-7d60-9a68-ca03574b3d14', '01a2d9d9-a471-7d60-9a68-ca03574b3d14', 1483591249009978, 'program', '', 'change', 'retry', 'dead_letter', '01a2d9d9-a46c-7663-a107-3a161fd051eb', '', '', NULL, 'done', 'retried', NULL),
('01a2d9d9-a4de-721d-a16a-3fb556a83105', '01a2d9d9-a4de-721d-a16a-3fb556a83105', 1483591249118311, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
('01a2d9d9-a957-7521-bd24-031d55761c50', '01a2d9d9-a957-7521-bd24-031d55761c50', 1483591250263395, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
('01a2d9d9-a97d-71f4-b92b-1bc7ecf20390', '01a2d9d9-a97d-71f4-b92b-1bc7ecf20390', 1483591250301439, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL),
('01a2d9d9-b8f9-7ae3-9a44-52b68519b678', '01a2d9d9-b8f9-7ae3-9a44-52b68519b678', 1483591254266977, 'program', '', 'view', 'inspect', 'effect', '', '', '', NULL, 'done', '', NULL),
('01a2d9d9-b8ff-773e-bfb2-c7c0ced0cafc', '01a2d9d9-b8ff-773e-bfb2-c7c0ced0cafc', 1483591254273250, 'program', '', 'change', 'retry', 'effect', '01a2d9d9-a9c1-792b-a78d-c56ad6da4fa9', '', '', NULL, 'done', 'retried', NULL),
('01a2d9d9-b941-74a2-a297-f608465a71ba', '01a2d9d9-b941-74a2-a297-f608465a71ba', 1483591254337505, 'program', '', 'change', 'destroy', 'instance', 'job:plain/01a2d9d9-b92d-7a5b-affe-035963655b47', '', '', NULL, 'done', '', NULL);
INSERT INTO lockstep_broadcasts (`instance_id`, `id`, `actor_type`, `actor_id`, `revision`, `previous`, `message_id`, `names`, `shared`, `owner`, `claimed_at`) VALUES
('01a2d9d9-a499-7373-9b05-ed093d92cbe7', '01a2d9d9-a49f-78ba-9408-8a3f4161746c', 'profile', 'zoë', 2, 0, '01a2d9d9-a49d-7f15-8e01-7bb39f4e7834', '["name"]', '{"name":"\\"\\u003cb\\u003e\\u0026''\\\\\\"\\\\\\\\ \\\\n\\\\t\\\\u2028 é é 日本語 🙂 %s ? $1 -- ;\\""}', '01a2d9d9-9f55-75d5-b521-27b4464a0c91', 1483591249055852);
INSERT INTO lockstep_dead_letters (`id`, `instance_id`, `actor_type`, `actor_id`, `sequence`, `operation`, `arguments`, `origin`, `idempotency_key`, `fingerprint`, `attempts`, `max_attempts`, `enqueued_at`, `available_at`, `failed_at`, `error_kind`, `error_text`, `stack`, `meta`, `replacement`) VALUES
('01a2d9d9-a456-7a34-8d7b-af0632b58cd1', '01a2d9d9-a457-739b-a9fb-8d07a9b2f1e5', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483591248983465, 1483591248985101, 1483591248990339, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, ''),
('01a2d9d9-a460-739f-9489-6cb04b5f3e06', '01a2d9d9-a457-739b-a9fb-8d07a9b2f1e5', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483591248992507, 1483591248994279, 1483591248998965, 'panic', 'panic: broken', 'main.add', NULL, ''),
('01a2d9d9-a46c-7663-a107-3a161fd051eb', '01a2d9d9-a46d-7071-862a-e5cf0200b1c1', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591249005226, 1483591249005226, 1483591249006823, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, '01a2d9d9-a473-7083-a0e9-1e75cf9ae7a5'),
('01a2d9d9-a473-7083-a0e9-1e75cf9ae7a5', '01a2d9d9-a46d-7071-862a-e5cf0200b1c1', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483591249011981, 1483591249011981, 1483591249018078, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, ''),
('01a2d9d9-a484-716d-95b4-0180ae0ea4e9', '01a2d9d9-a47f-7477-ba4a-5d600b020d2d', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1483591249030933, 1483591249028298, 1483591249030933, 'idempotency conflict', 'the idempotency key was used with other arguments by message 01a2d9d9-a47e-7911-bc14-2c81ed1de6f2', '', NULL, '');
INSERT INTO lockstep_effects (`id`, `instance_id`, `message_id`, `name`, `queue`, `partition_key`, `priority`, `weight`, `arguments`, `done`, `failed`, `attempts`, `max_attempts`, `tried_before`, `owner`, `due_at`, `finished_at`, `error_kind`, `error_text`, `meta`, `state`) VALUES
('01a2d9d9-9faf-7ae2-81f5-eb05fe4f26db', '01a2d9d9-9fae-75a4-b23b-71c4846dfbb4', '01a2d9d9-9fad-7cd5-8c1d-9bce83a9beab', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 1483591248968193, 1483591248968193, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2d9d9-a4f5-71a4-a484-721f269b2189', '01a2d9d9-a4f3-7114-83aa-161b518d255a', '01a2d9d9-a4f2-7733-9a0c-eee98e419f95', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1483591249141209, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-a4f5-71b2-8585-74f01090a3a6', '01a2d9d9-a4f3-7114-83aa-161b518d255a', '01a2d9d9-a4f2-7733-9a0c-eee98e419f95', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1483591249141209, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-a513-7085-8e62-caf0b24aaff3', '01a2d9d9-a511-75d9-9cf2-c6a8666bdbd7', '01a2d9d9-a510-7a24-80fc-5cc7a232d693', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2d9d9-9f55-75d5-b521-27b4464a0c91', 4952551250230534, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2d9d9-a95a-765e-a59e-5f598e9e318d', '01a2d9d9-a959-79d9-a039-3fb4dcd2be77', '01a2d9d9-a959-7575-b48c-c2333393a53d', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483594850268448, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2d9d9-a9b1-7a78-bd27-114424962777', '01a2d9d9-a9b3-7500-a10f-295ef129886b', '01a2d9d9-a9b1-7a78-bd27-114424962777', 'plain', 'plain', '', 0, 0, '{"text":"given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 1483591250413667, 1483591250413667, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2d9d9-a9b9-78b1-a90c-090f6453c74a', '01a2d9d9-a9bc-7cd6-9af2-fffcac149843', '01a2d9d9-a9b9-78b1-a90c-090f6453c74a', 'plain', 'plain', '', 0, 0, '{"text":"exhausted","fault":"fail"}', NULL, NULL, 2, 2, 0, NULL, 1483591251591862, 1483591251591862, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2d9d9-a9c1-792b-a78d-c56ad6da4fa9', '01a2d9d9-a9c3-72a9-b170-00900edede1a', '01a2d9d9-a9c1-792b-a78d-c56ad6da4fa9', 'plain', 'plain', '', 0, 0, '{"text":"retried by an operator","fault":"give up"}', NULL, NULL, 1, 2, 1, NULL, 1483591254277258, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2d9d9-a9c7-7169-baff-4a06a4b777c5', '01a2d9d9-a9ce-7212-9369-94fd7fce24cd', '01a2d9d9-a9c7-7169-baff-4a06a4b777c5', 'plain', 'plain', '', 0, 0, '{"text":"postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594850550004, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2d9d9-a9e2-7538-a019-96fde66a38df', '01a2d9d9-a9e4-7c23-b971-f68f2a85d2a0', '01a2d9d9-a9e2-7538-a019-96fde66a38df', 'plain', 'plain', '', 0, 0, '{"text":"keyed, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 1483591250557816, 1483591250557816, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2d9d9-a9e9-720a-8a16-b5fc3efe9f06', '01a2d9d9-a9ec-71a0-b807-28e9fd5d3844', '01a2d9d9-a9e9-720a-8a16-b5fc3efe9f06', 'plain', 'plain', '', 0, 0, '{"text":"keyed, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594850623633, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2d9d9-a9f4-8002-9d44-abdba6282c8f', '01a2d9d9-a9f5-7c05-8c0b-ac1f03ec26ac', '01a2d9d9-a9f4-7af5-89cc-4d87aa12602a', 'plain', 'plain', '', 0, 0, '{"text":"list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 1483591250656324, 1483591250656324, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2d9d9-a9f4-8003-9d44-abdba6282c8f', '01a2d9d9-a9f5-7c05-8c0b-ac1f03ec26ac', '01a2d9d9-a9f4-7af5-89cc-4d87aa12602a', 'plain', 'plain', '', 0, 0, '{"text":"list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594850671314, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2d9d9-aa03-8001-aae3-0a0d86905051', '01a2d9d9-aa05-706c-a455-feeef522bbeb', '01a2d9d9-aa03-7b1c-939e-a673b82e41ad', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 1483591250691634, 1483591250691634, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2d9d9-aa03-8002-aae3-0a0d86905051', '01a2d9d9-aa05-706c-a455-feeef522bbeb', '01a2d9d9-aa03-7b1c-939e-a673b82e41ad', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594850701150, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2d9d9-ae9d-7659-b829-6d2ca7b6ca0a', '01a2d9d9-aea1-7cdc-8d61-66a025c463ef', '01a2d9d9-ae9d-7659-b829-6d2ca7b6ca0a', 'limited', 'hourly', '/backoff', 0, 1, '{"text":"backoff: failed once","fault":"fail"}', NULL, NULL, 1, 36, 0, NULL, 1483591252809002, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2d9d9-aea5-7af4-b261-e0d8cf2f78f5', '01a2d9d9-aea7-7a11-b972-5ba1a02af803', '01a2d9d9-aea5-7af4-b261-e0d8cf2f78f5', 'limited', 'hourly', '/stop', 0, 1, '{"text":"stop: postponed","fault":"postpone"}', NULL, NULL, 0, 36, 0, NULL, 1483594851681514, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2d9d9-b364-7905-91d7-883c0292f6f7', '01a2d9d9-b365-76a3-9e59-058dde29f814', '01a2d9d9-b364-7905-91d7-883c0292f6f7', 'limited', 'hourly', '/rate', 0, 1, '{"text":"rate: waiting"}', NULL, NULL, 0, 36, 0, NULL, 1483591252842609, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b395-7a60-b8e7-a4ee7dd7a0a4', '01a2d9d9-b396-7352-8784-79474a95c265', '01a2d9d9-b395-7a60-b8e7-a4ee7dd7a0a4', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, running","fault":"hang"}', NULL, NULL, 1, 36, 0, '01a2d9d9-9f55-75d5-b521-27b4464a0c91', 4952551252897603, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b3ae-7c8d-a090-432c5723158b', '01a2d9d9-b3af-7f0f-b35c-5c5ff215cca5', '01a2d9d9-b3ae-7c8d-a090-432c5723158b', 'serial', 'one_by_one', '/', 1, 1, '{"text":"serial, low"}', NULL, NULL, 0, 36, 0, NULL, 1483591252918918, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b3b4-73a5-8cc4-a213c97ed016', '01a2d9d9-b3b6-76e7-baa4-b2742b11a870', '01a2d9d9-b3b4-73a5-8cc4-a213c97ed016', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, normal"}', NULL, NULL, 0, 36, 0, NULL, 1483591252940783, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b3b9-7e32-9df3-c680586275b4', '01a2d9d9-b3ba-7dca-b393-9e4d3d190ea0', '01a2d9d9-b3b9-7e32-9df3-c680586275b4', 'serial', 'one_by_one', '/', -1, 1, '{"text":"serial, high"}', NULL, NULL, 0, 36, 0, NULL, 1483591252927719, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b3ea-7e6a-8393-2b356f49a141', '01a2d9d9-b3eb-778a-a0b9-6611c1b180b3', '01a2d9d9-b3ea-7e6a-8393-2b356f49a141', 'plain', 'plain', '', 0, 0, '{"text":"running its last attempt","fault":"hang in the last attempt"}', NULL, NULL, 2, 2, 0, '01a2d9d9-9f55-75d5-b521-27b4464a0c91', 4952551254181283, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2d9d9-b8b2-754a-8679-532e74682ac2', '01a2d9d9-b8b4-708a-bb4a-214134d16dfc', '01a2d9d9-b8b2-754a-8679-532e74682ac2', 'plain', 'plain', '', 0, 0, '{"text":"keyed, running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2d9d9-9f55-75d5-b521-27b4464a0c91', 4952551254207249, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b8c9-7c6c-865a-a565a169a816', '01a2d9d9-b8cb-7b85-8142-06a24fb5c3b6', '01a2d9d9-b8c9-7c6c-865a-a565a169a816', 'plain', 'plain', '', 0, 0, '{"text":"waiting <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483591254232881, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b8ce-7cf1-aed1-749276349d09', '01a2d9d9-b8d5-70f6-9202-e4a7fbc83957', '01a2d9d9-b8ce-7cf1-aed1-749276349d09', 'plain', 'plain', '', 0, 0, '{"text":"traced"}', NULL, NULL, 0, 2, 0, NULL, 1483591254271523, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
('01a2d9d9-b8e6-7052-81db-17adb6d1b89f', '01a2d9d9-b8e6-7eee-935c-537e8075223f', '01a2d9d9-b8e6-7052-81db-17adb6d1b89f', 'plain', 'plain', '', 0, 0, '{"text":"keyed, waiting"}', NULL, NULL, 0, 2, 0, NULL, 1483591254288933, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b8ef-8000-b6b3-766865d8e1e3', '01a2d9d9-b8f1-752d-a93c-dddbf34edb9a', '01a2d9d9-b8ef-7753-a1c0-2986b93f69eb', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483591254301903, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b8ef-8001-b6b3-766865d8e1e3', '01a2d9d9-b8f1-752d-a93c-dddbf34edb9a', '01a2d9d9-b8ef-7753-a1c0-2986b93f69eb', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483591254301903, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b992-7117-b51a-3ce972810e13', '01a2d9d9-b993-70be-8af7-36b19ca5e3f0', '01a2d9d9-b992-7117-b51a-3ce972810e13', 'with_key', 'with_key', '', 0, 0, '{"text":"key given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 1483591254457270, 1483591254457270, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2d9d9-b997-7d53-a7b3-6ecb9599c247', '01a2d9d9-b998-7510-825d-016f6a4f2781', '01a2d9d9-b997-7d53-a7b3-6ecb9599c247', 'with_key', 'with_key', '', 0, 0, '{"text":"key postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594854482129, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2d9d9-b9de-799a-a799-bc4ef1356fa8', '01a2d9d9-b9df-71e8-b649-e4790e1b0842', '01a2d9d9-b9de-799a-a799-bc4ef1356fa8', 'with_key', 'with_key', '', 0, 0, '{"text":"key running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2d9d9-9f55-75d5-b521-27b4464a0c91', 4952551254497125, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b9ed-7d8e-bf8b-89fb95a8702b', '01a2d9d9-b9ef-73de-9173-829f8becc2ad', '01a2d9d9-b9ed-7d8e-bf8b-89fb95a8702b', 'with_key', 'with_key', '', 0, 0, '{"text":"key replaced while it runs, first","fault":"hang"}', NULL, NULL, 1, 0, 0, '01a2d9d9-9f55-75d5-b521-27b4464a0c91', 4952551254519936, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-ba01-7002-bc58-fce1635c80fa', '01a2d9d9-ba02-71d8-99b6-f806d1d1061e', '01a2d9d9-ba01-7002-bc58-fce1635c80fa', 'with_key', 'with_key', '', 0, 0, '{"text":"key waiting, <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483591254545494, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-ba84-7e0a-bf84-71d5952989e7', '01a2d9d9-ba83-7877-bae8-344c492dd388', '01a2d9d9-ba82-786b-ada3-f956391857aa', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2d9d9-9f55-75d5-b521-27b4464a0c91', 4952551254661132, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-baa6-741f-acfa-6db4ce71af5e', '01a2d9d9-ba9e-7bde-9bbe-12843f92da0f', '01a2d9d9-ba97-78e3-8dbb-0e8a90e21489', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483591254694810, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-baaf-7731-8dff-8de36e07b81c', '01a2d9d9-baad-70a2-bb85-a06970f072c5', '01a2d9d9-baab-768c-ba79-afd114b69019', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483591254704143, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO lockstep_instances (`id`, `actor_type`, `actor_id`, `head_sequence`, `next_sequence`, `head_id`, `tail`, `owner`, `token`, `generation`, `lease_until`, `paused_at`, `revision`, `message_id`, `broadcast_revision`, `broadcast_message_id`, `history_id`, `created_at`, `last_used_at`, `codec`, `state_version`, `state`) VALUES
('01a2d9d9-9f90-7363-bd54-8b32053efd4e', 'log', 'result in mailbox', 2, 3, '01a2d9d9-9fad-7e5c-8f0a-9c9db4f1d625', '01a2d9d9-9fad-7e5c-8f0a-9c9db4f1d625', NULL, NULL, 1, -429324024, 1483591247784753, 1, '01a2d9d9-9f8d-71ad-a598-c6a15b7c901a', 0, '', '', 1483591247760291, 1483591247792515, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-9f95-768d-848e-f8dc9ad577ba', 'lockstep:schedule', 'spring', 2, 2, '', '01a2d9d9-9f8e-7bff-bc9d-c5e44a5ca2e5', NULL, NULL, 1, -2031460444, NULL, 1, '01a2d9d9-9f8e-7bff-bc9d-c5e44a5ca2e5', 0, '', '', 1483591247765444, 1483591247772192, 'json', 1, '{"schedules":{"4583e2cef2a5":{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655","since":"2027-01-03T04:40:47.765572Z"}},"owners":{"4583e2cef2a5":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-03T04:40:47.7375635Z"}}}'),
('01a2d9d9-9f99-728b-914e-a7adb9d19b31', 'lockstep:schedule', 'summer', 2, 2, '', '01a2d9d9-9f98-7c95-94ef-417ed95bc787', NULL, NULL, 1, -1122560153, NULL, 1, '01a2d9d9-9f98-7c95-94ef-417ed95bc787', 0, '', '', 1483591247769177, 1483591247779206, 'json', 1, '{"schedules":{"97f24b38ce2c":{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436","since":"2027-01-03T04:40:47.772192Z"}},"owners":{"97f24b38ce2c":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-03T04:40:47.7375635Z"}}}'),
('01a2d9d9-9fa0-79be-855e-36a8e1dcf836', 'log', 'failure in mailbox', 2, 3, '01a2d9d9-9fad-7f02-86ca-860c27f5df54', '01a2d9d9-9fad-7f02-86ca-860c27f5df54', NULL, NULL, 1, -545999644, 1483591247787766, 1, '01a2d9d9-9f9c-70f9-9677-2851cb9a88c2', 0, '', '', 1483591247776649, 1483591247792515, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-9fae-75a4-b23b-71c4846dfbb4', 'log', 'failed effect', 3, 3, '', '01a2d9d9-a447-7b21-831e-695141019545', NULL, NULL, 2, -36683624, NULL, 2, '01a2d9d9-a447-7b21-831e-695141019545', 0, '', '', 1483591247790430, 1483591248970980, 'json', 1, '{"lines":["failed effect failed: 01a2d9d9-9faf-7ae2-81f5-eb05fe4f26db, 2 attempts, failed, \\"\\""],"last":""}'),
('01a2d9d9-a457-739b-a9fb-8d07a9b2f1e5', 'log', 'dead', 4, 4, '', '01a2d9d9-a469-7670-b4c0-88d2a37e2e26', NULL, NULL, 5, -1919330660, NULL, 3, '01a2d9d9-a469-7670-b4c0-88d2a37e2e26', 0, '', '', 1483591248983297, 1483591249003325, 'json', 1, '{"lines":["alive"],"last":"01a2d9d9-a469-7670-b4c0-88d2a37e2e26"}'),
('01a2d9d9-a46d-7071-862a-e5cf0200b1c1', 'log', 'retried', 5, 5, '', '01a2d9d9-a475-7ed0-8c5e-2842434d0553', NULL, NULL, 3, -1122764249, NULL, 4, '01a2d9d9-a475-7ed0-8c5e-2842434d0553', 0, '', '', 1483591249005062, 1483591249021322, 'json', 1, '{"lines":["before","after"],"last":"01a2d9d9-a475-7ed0-8c5e-2842434d0553"}'),
('01a2d9d9-a47f-7477-ba4a-5d600b020d2d', 'log', 'conflict', 2, 2, '', '01a2d9d9-a47e-7911-bc14-2c81ed1de6f2', NULL, NULL, 1, -2016961598, NULL, 1, '01a2d9d9-a47e-7911-bc14-2c81ed1de6f2', 0, '', '', 1483591249023352, 1483591249024818, 'json', 1, '{"lines":["first"],"last":"01a2d9d9-a47e-7911-bc14-2c81ed1de6f2"}'),
('01a2d9d9-a482-7a60-b8bc-9f10117df9e3', 'log', 'conflict sender', 2, 2, '', '01a2d9d9-a482-718f-a510-cb7166717af9', NULL, NULL, 1, -1800657396, NULL, 1, '01a2d9d9-a482-718f-a510-cb7166717af9', 0, '', '', 1483591249026754, 1483591249028298, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a499-7373-9b05-ed093d92cbe7', 'profile', 'zoë', 3, 3, '', '01a2d9d9-a49d-7f15-8e01-7bb39f4e7834', NULL, NULL, 2, -1816211612, NULL, 2, '01a2d9d9-a49d-7f15-8e01-7bb39f4e7834', 2, '01a2d9d9-a49d-7f15-8e01-7bb39f4e7834', '', 1483591249049260, 1483591249055852, 'json', 2, '{"name":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
('01a2d9d9-a4a2-7815-816e-92ce10978e25', 'log', 'a', 2, 2, '', '01a2d9d9-a4a1-7c6e-8e72-e997fe9a0b66', NULL, NULL, 1, -1132487414, NULL, 1, '01a2d9d9-a4a1-7c6e-8e72-e997fe9a0b66', 0, '', '', 1483591249058544, 1483591249059905, 'json', 1, '{"lines":["a<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a4a1-7c6e-8e72-e997fe9a0b66"}'),
('01a2d9d9-a4a5-7dc0-94f6-4281ca77e980', 'log', 'A', 2, 2, '', '01a2d9d9-a4a5-73c4-bbf9-21329606baac', NULL, NULL, 1, -2072748463, NULL, 1, '01a2d9d9-a4a5-73c4-bbf9-21329606baac', 0, '', '', 1483591249061918, 1483591249064109, 'json', 1, '{"lines":["A<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a4a5-73c4-bbf9-21329606baac"}'),
('01a2d9d9-a4aa-7536-92c8-d122994fe402', 'log', 'a ', 2, 2, '', '01a2d9d9-a4a9-77dc-bdce-9eca4762c27e', NULL, NULL, 1, -919724462, NULL, 1, '01a2d9d9-a4a9-77dc-bdce-9eca4762c27e', 0, '', '', 1483591249066466, 1483591249067845, 'json', 1, '{"lines":["a <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a4a9-77dc-bdce-9eca4762c27e"}'),
('01a2d9d9-a4ad-7f07-a50e-d3f193339d43', 'log', 'á', 2, 2, '', '01a2d9d9-a4ac-7ee1-82fb-9d2f0925bbc1', NULL, NULL, 1, -730350692, NULL, 1, '01a2d9d9-a4ac-7ee1-82fb-9d2f0925bbc1', 0, '', '', 1483591249070039, 1483591249072107, 'json', 1, '{"lines":["á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a4ac-7ee1-82fb-9d2f0925bbc1"}'),
('01a2d9d9-a4b2-7031-a2ea-f5d594721acb', 'log', 'á', 2, 2, '', '01a2d9d9-a4b1-7443-8e6a-60ddff14dcbc', NULL, NULL, 1, -20603759, NULL, 1, '01a2d9d9-a4b1-7443-8e6a-60ddff14dcbc', 0, '', '', 1483591249074091, 1483591249075647, 'json', 1, '{"lines":["á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a4b1-7443-8e6a-60ddff14dcbc"}'),
('01a2d9d9-a4b7-7970-afa0-1023115da1e5', 'log', '🙂', 2, 2, '', '01a2d9d9-a4b6-792b-8f65-74170b66d24e', NULL, NULL, 1, -60965552, NULL, 1, '01a2d9d9-a4b6-792b-8f65-74170b66d24e', 0, '', '', 1483591249079680, 1483591249081549, 'json', 1, '{"lines":["🙂<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a4b6-792b-8f65-74170b66d24e"}'),
('01a2d9d9-a4bc-716f-8d59-89219d374ba1', 'log', '🙃', 2, 2, '', '01a2d9d9-a4bb-74eb-b6a4-954f89b66e98', NULL, NULL, 1, -735680306, NULL, 1, '01a2d9d9-a4bb-74eb-b6a4-954f89b66e98', 0, '', '', 1483591249084140, 1483591249085449, 'json', 1, '{"lines":["🙃<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a4bb-74eb-b6a4-954f89b66e98"}'),
('01a2d9d9-a4c0-782e-b9ee-ca1f9003e931', 'log', '''"\\%_/;--', 2, 2, '', '01a2d9d9-a4bf-7857-87a1-dd7079aeecce', NULL, NULL, 1, -1813565889, NULL, 1, '01a2d9d9-a4bf-7857-87a1-dd7079aeecce', 0, '', '', 1483591249088642, 1483591249090622, 'json', 1, '{"lines":["''\\"\\\\%_/;--<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a4bf-7857-87a1-dd7079aeecce"}'),
('01a2d9d9-a4c4-7cf9-8ed8-579b3a9bbfc8', 'log', 'NULL', 2, 2, '', '01a2d9d9-a4c4-74bf-a028-fa16900e1345', NULL, NULL, 1, -224509156, NULL, 1, '01a2d9d9-a4c4-74bf-a028-fa16900e1345', 0, '', '', 1483591249092903, 1483591249094502, 'json', 1, '{"lines":["NULL<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a4c4-74bf-a028-fa16900e1345"}'),
('01a2d9d9-a4c8-7448-963c-f52426826a9b', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', '01a2d9d9-a4c7-79a0-b160-9a3ea58d90c0', NULL, NULL, 1, -2106939330, NULL, 1, '01a2d9d9-a4c7-79a0-b160-9a3ea58d90c0', 0, '', '', 1483591249096307, 1483591249097569, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a4c7-79a0-b160-9a3ea58d90c0"}'),
('01a2d9d9-a4cb-75bf-bc66-bfef5e0898cc', 'log', 'results', 5, 5, '', '01a2d9d9-a4d4-75e2-b844-082697d57fba', NULL, NULL, 4, -1525483632, NULL, 3, '01a2d9d9-a4d0-776c-8437-504dd3e0e7a0', 0, '', '', 1483591249099390, 1483591249110314, 'json', 1, '{"lines":["a","A","a "],"last":"01a2d9d9-a4d0-776c-8437-504dd3e0e7a0"}'),
('01a2d9d9-a4eb-7877-9d7f-e3edbc51b751', 'log', 'reborn', 2, 2, '', '01a2d9d9-a4ea-726b-8fb6-398458883dbc', NULL, NULL, 1, -1793507448, NULL, 1, '01a2d9d9-a4ea-726b-8fb6-398458883dbc', 0, '', '', 1483591249131611, 1483591249132986, 'json', 1, '{"lines":["second life"],"last":"01a2d9d9-a4ea-726b-8fb6-398458883dbc"}'),
('01a2d9d9-a4ef-7123-a2bb-cd76b1dfde46', 'order', 'order', 3, 3, '', '01a2d9d9-a4f2-7816-a2ff-d78ba0cab2a2', NULL, NULL, 2, -454925636, NULL, 2, '01a2d9d9-a4f2-7816-a2ff-d78ba0cab2a2', 0, '', '01a2d9d9-a4f2-7816-a2ff-d78ba0cab2a2', 1483591249135091, 1483591249143335, 'json', 1, '{"lines":["waiting"],"last":""}'),
('01a2d9d9-a4f3-7114-83aa-161b518d255a', 'mailer', 'mailer', 4, 4, '', '01a2d9d9-a4fb-76ca-9def-4968ccef857f', NULL, NULL, 2, -511447424, NULL, 3, '01a2d9d9-a4fb-76ca-9def-4968ccef857f', 0, '', '', 1483591249139117, 1483591249153598, 'json', 1, '{"lines":["ann","zoë"],"last":""}'),
('01a2d9d9-a4f8-7c14-89de-39b876475b8d', 'mailer', 'calendar', 2, 2, '', '01a2d9d9-a4f6-7eeb-8a3d-91499caaca07', NULL, NULL, 1, -2146655417, NULL, 1, '01a2d9d9-a4f6-7eeb-8a3d-91499caaca07', 0, '', '', 1483591249144829, 1483591249145984, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a511-75d9-9cf2-c6a8666bdbd7', 'log', 'last effect', 2, 2, '', '01a2d9d9-a510-7a24-80fc-5cc7a232d693', NULL, NULL, 1, -898217306, NULL, 1, '01a2d9d9-a510-7a24-80fc-5cc7a232d693', 0, '', '', 1483591249169480, 1483591249171266, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a515-7919-95af-0c42f67de787', 'log', 'last turn', 1, 3, '01a2d9d9-a514-7e11-a77e-4693a485349c', '01a2d9d9-a517-7a38-8de6-bdc2c101e544', '01a2d9d9-9f55-75d5-b521-27b4464a0c91', '01a2d9d9-a51a-700a-b5c9-b69a0058f82a-0', 2, 4952551249178673, NULL, 0, '', 0, '', '', 1483591249173634, 1483591249178673, 'json', 0, NULL),
('01a2d9d9-a939-7501-8422-b475e0c33d79', 'log', 'delayed', 2, 4, '01a2d9d9-a93d-7210-a790-18510624ad94', '01a2d9d9-a940-7a53-8362-ee9912e7e29c', NULL, NULL, 1, -1417902585, NULL, 1, '01a2d9d9-a938-77f9-ad67-6a702f05c8db', 0, '', '', 1483591250233374, 1483591250240830, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-a938-77f9-ad67-6a702f05c8db"}'),
('01a2d9d9-a943-7315-876f-3a7a19922ea8', 'log', 'future', 1, 3, '01a2d9d9-a942-788c-91b0-239190469d52', '01a2d9d9-a944-78d7-b426-22e211fdfd32', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591250243330, 1483591250244961, 'json', 0, NULL),
('01a2d9d9-a946-7e25-bd84-556010704b6d', 'log', 'backoff', 1, 3, '01a2d9d9-a946-76f6-b24f-31a780e3eb9b', '01a2d9d9-a948-7034-be8f-aeb11b33e411', NULL, NULL, 1, -480595517, NULL, 0, '', 0, '', '', 1483591250246938, 1483591250250717, 'json', 0, NULL),
('01a2d9d9-a954-72fe-bcb4-834da2e416c6', 'log', 'paused and idle', 2, 2, '', '01a2d9d9-a953-7861-a7b0-fb15c1c0251c', NULL, NULL, 1, -1503754601, 1483591250264321, 1, '01a2d9d9-a953-7861-a7b0-fb15c1c0251c', 0, '', '', 1483591250260221, 1483591250264321, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-a953-7861-a7b0-fb15c1c0251c"}'),
('01a2d9d9-a959-79d9-a039-3fb4dcd2be77', 'log', 'postponed effect', 2, 2, '', '01a2d9d9-a959-7575-b48c-c2333393a53d', NULL, NULL, 1, -1768954075, NULL, 1, '01a2d9d9-a959-7575-b48c-c2333393a53d', 0, '', '', 1483591250265682, 1483591250266521, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a966-7d1a-98f2-6253bb02ec1f', 'log', 'reminded', 2, 2, '', '01a2d9d9-a966-72cd-9467-df1696356b7d', NULL, NULL, 1, -1184243881, NULL, 1, '01a2d9d9-a966-72cd-9467-df1696356b7d', 0, '', '', 1483591250278871, 1483591250280405, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a96a-7459-83c7-deb37b76298b', 'log', 'repeating', 2, 2, '', '01a2d9d9-a969-7e4f-a1a3-d55ac10ae974', NULL, NULL, 1, -1336517533, NULL, 1, '01a2d9d9-a969-7e4f-a1a3-d55ac10ae974', 0, '', '', 1483591250282317, 1483591250283657, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a96d-7481-9616-6a96eceb3fb6', 'log', 'schedule', 4, 4, '', '01a2d9d9-a972-770e-8d9f-53e87b3345b4', NULL, NULL, 3, -1003734243, NULL, 1, '01a2d9d9-a96c-7d85-82af-979509c744f9', 0, '', '', 1483591250285351, 1483591250292948, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a978-7e6b-a92b-4fd139f05957', 'log', 'full', 2, 6, '01a2d9d9-a980-7e4f-9cd1-386d14550269', '01a2d9d9-a985-79b3-8ce3-3cfbb10101ec', NULL, NULL, 1, -198377815, 1483591250303241, 1, '01a2d9d9-a977-7cc7-93d2-c47f19bc1856', 0, '', '', 1483591250296966, 1483591250309819, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-a977-7cc7-93d2-c47f19bc1856"}'),
('01a2d9d9-a987-79c0-92cd-c9add5f5640f', 'log', 'sender', 4, 4, '', '01a2d9d9-a992-7496-8ddc-5d1ceec397bb', NULL, NULL, 3, -373956356, NULL, 1, '01a2d9d9-a987-733a-97f3-3361e6d606c9', 0, '', '', 1483591250311652, 1483591250323935, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a996-7efd-a289-4635ee59f8b1', 'log', 'other sender', 5, 5, '', '01a2d9d9-a9a8-7773-b996-55bf4731af97', NULL, NULL, 4, -1174972215, NULL, 1, '01a2d9d9-a995-763d-a8b9-ed0e81bc4230', 0, '', '', 1483591250327023, 1483591250347594, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a9af-76ef-9c2c-514dacf9499c', 'job:plain', '01a2d9d9-a9af-704b-aa48-4b90ed6f408e', 2, 2, '', '01a2d9d9-a9af-704b-aa48-4b90ed6f408e', NULL, NULL, 1, -1908134510, NULL, 1, '01a2d9d9-a9af-704b-aa48-4b90ed6f408e', 0, '', '', 1483591250351468, 1483591250358415, 'json', 1, '{"effects":["01a2d9d9-a9af-704b-aa48-4b90ed6f408e"]}'),
('01a2d9d9-a9b3-7500-a10f-295ef129886b', 'job:plain', '01a2d9d9-a9b1-7a78-bd27-114424962777', 2, 2, '', '01a2d9d9-a9b1-7a78-bd27-114424962777', NULL, NULL, 1, -1859984631, NULL, 1, '01a2d9d9-a9b1-7a78-bd27-114424962777', 0, '', '', 1483591250355520, 1483591250375567, 'json', 1, '{"effects":["01a2d9d9-a9b1-7a78-bd27-114424962777"]}'),
('01a2d9d9-a9bc-7cd6-9af2-fffcac149843', 'job:plain', '01a2d9d9-a9b9-78b1-a90c-090f6453c74a', 2, 2, '', '01a2d9d9-a9b9-78b1-a90c-090f6453c74a', NULL, NULL, 1, -1099795929, NULL, 1, '01a2d9d9-a9b9-78b1-a90c-090f6453c74a', 0, '', '', 1483591250365036, 1483591250422196, 'json', 1, '{"effects":["01a2d9d9-a9b9-78b1-a90c-090f6453c74a"]}'),
('01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 'job_log', 'all', 32, 32, '', '01a2d9d9-b9fa-7f10-8694-8c7004808f50', NULL, NULL, 25, -29288885, NULL, 31, '01a2d9d9-b9fa-7f10-8694-8c7004808f50', 0, '', '', 1483591250365036, 1483591254525062, 'json', 1, '{"list":[{"id":"01a2d9d9-a9af-704b-aa48-4b90ed6f408e","text":"finished","process":"old process"},{"id":"01a2d9d9-a9b1-7a78-bd27-114424962777","text":"given up","process":"old process"},{"id":"01a2d9d9-a9b9-78b1-a90c-090f6453c74a","text":"exhausted","process":"old process"},{"id":"01a2d9d9-a9c1-792b-a78d-c56ad6da4fa9","text":"retried by an operator","process":"old process"},{"id":"01a2d9d9-a9c7-7169-baff-4a06a4b777c5","text":"postponed","process":"old process"},{"id":"01a2d9d9-a9e2-7538-a019-96fde66a38df","text":"keyed, given up","process":"old process"},{"id":"01a2d9d9-a9d9-7bb5-84ee-1b57bb3b5127","text":"keyed, rejected","process":"old process"},{"id":"01a2d9d9-a9d5-7671-8d05-d565b372d862","text":"keyed, finished 🙂","process":"old process"},{"id":"01a2d9d9-a9e9-720a-8a16-b5fc3efe9f06","text":"keyed, postponed","process":"old process"},{"id":"01a2d9d9-a9f4-8000-9d44-abdba6282c8f","text":"list, finished","process":"old process"},{"id":"01a2d9d9-aa03-8000-aae3-0a0d86905051","text":"keyed list, finished","process":"old process"},{"id":"01a2d9d9-a9f4-8001-9d44-abdba6282c8f","text":"list, rejected","process":"old process"},{"id":"01a2d9d9-a9f4-8002-9d44-abdba6282c8f","text":"list, given up","process":"old process"},{"id":"01a2d9d9-a9f4-8003-9d44-abdba6282c8f","text":"list, postponed","process":"old process"},{"id":"01a2d9d9-a9fa-8000-90ed-6ccdef2cb66d","text":"keyed finished list 1","process":"old process"},{"id":"01a2d9d9-a9fa-8001-90ed-6ccdef2cb66d","text":"keyed finished list 2","process":"old process"},{"id":"01a2d9d9-aa03-8001-aae3-0a0d86905051","text":"keyed list, given up","process":"old process"},{"id":"01a2d9d9-aa03-8002-aae3-0a0d86905051","text":"keyed list, postponed","process":"old process"},{"id":"01a2d9d9-a9b9-78b1-a90c-090f6453c74a","text":"exhausted","process":"old process (attempt 2)"},{"id":"01a2d9d9-ae97-791a-806b-f51f42611372","text":"rate: used it","process":"old process"},{"id":"01a2d9d9-ae9d-7659-b829-6d2ca7b6ca0a","text":"backoff: failed once","process":"old process"},{"id":"01a2d9d9-aea5-7af4-b261-e0d8cf2f78f5","text":"stop: postponed","process":"old process"},{"id":"01a2d9d9-b395-7a60-b8e7-a4ee7dd7a0a4","text":"serial, running","process":"old process"},{"id":"01a2d9d9-b3ea-7e6a-8393-2b356f49a141","text":"running its last attempt","process":"old process"},{"id":"01a2d9d9-b3ea-7e6a-8393-2b356f49a141","text":"running its last attempt","process":"old process (attempt 2)"},{"id":"01a2d9d9-b8b2-754a-8679-532e74682ac2","text":"keyed, running","process":"old process"},{"id":"01a2d9d9-b98e-7159-9fcc-99d988309292","text":"key finished 🙂","process":"old process"},{"id":"01a2d9d9-b992-7117-b51a-3ce972810e13","text":"key given up","process":"old process"},{"id":"01a2d9d9-b997-7d53-a7b3-6ecb9599c247","text":"key postponed","process":"old process"},{"id":"01a2d9d9-b9de-799a-a799-bc4ef1356fa8","text":"key running","process":"old process"},{"id":"01a2d9d9-b9ed-7d8e-bf8b-89fb95a8702b","text":"key replaced while it runs, first","process":"old process"}]}'),
('01a2d9d9-a9c3-72a9-b170-00900edede1a', 'job:plain', '01a2d9d9-a9c1-792b-a78d-c56ad6da4fa9', 2, 2, '', '01a2d9d9-a9c1-792b-a78d-c56ad6da4fa9', NULL, NULL, 1, -1128968402, NULL, 1, '01a2d9d9-a9c1-792b-a78d-c56ad6da4fa9', 0, '', '', 1483591250371228, 1483591250448016, 'json', 1, '{"effects":["01a2d9d9-a9c1-792b-a78d-c56ad6da4fa9"]}'),
('01a2d9d9-a9ce-7212-9369-94fd7fce24cd', 'job:plain', '01a2d9d9-a9c7-7169-baff-4a06a4b777c5', 2, 2, '', '01a2d9d9-a9c7-7169-baff-4a06a4b777c5', NULL, NULL, 1, -1815807221, NULL, 1, '01a2d9d9-a9c7-7169-baff-4a06a4b777c5', 0, '', '', 1483591250382199, 1483591250457135, 'json', 1, '{"effects":["01a2d9d9-a9c7-7169-baff-4a06a4b777c5"]}'),
('01a2d9d9-a9d6-7ed4-8b92-de5555ea903f', 'job:plain', 'key-a23aa400a4ac2c5d63202434f3f8684e', 2, 2, '', '01a2d9d9-a9d5-7671-8d05-d565b372d862', NULL, NULL, 1, -1181220868, NULL, 1, '01a2d9d9-a9d5-7671-8d05-d565b372d862', 0, '', '', 1483591250390992, 1483591250468166, 'json', 1, '{"effects":["01a2d9d9-a9d5-7671-8d05-d565b372d862"]}'),
('01a2d9d9-a9db-7def-8752-2cba7f6edf46', 'job:plain', 'key-09bd997bc5a56bdf5596c5b1e87b138a', 2, 2, '', '01a2d9d9-a9d9-7bb5-84ee-1b57bb3b5127', NULL, NULL, 1, -2091303722, NULL, 1, '01a2d9d9-a9d9-7bb5-84ee-1b57bb3b5127', 0, '', '', 1483591250395932, 1483591250480295, 'json', 1, '{"effects":["01a2d9d9-a9d9-7bb5-84ee-1b57bb3b5127"]}'),
('01a2d9d9-a9e4-7c23-b971-f68f2a85d2a0', 'job:plain', 'key-985a826dfe60fc652e91c92361289c74', 2, 2, '', '01a2d9d9-a9e2-7538-a019-96fde66a38df', NULL, NULL, 1, -1347850937, NULL, 1, '01a2d9d9-a9e2-7538-a019-96fde66a38df', 0, '', '', 1483591250405129, 1483591250512064, 'json', 1, '{"effects":["01a2d9d9-a9e2-7538-a019-96fde66a38df"]}'),
('01a2d9d9-a9ec-71a0-b807-28e9fd5d3844', 'job:plain', 'key-25abb75ef6a36315e25f111f6d0613ff', 2, 2, '', '01a2d9d9-a9e9-720a-8a16-b5fc3efe9f06', NULL, NULL, 1, -1755630368, NULL, 1, '01a2d9d9-a9e9-720a-8a16-b5fc3efe9f06', 0, '', '', 1483591250412437, 1483591250526368, 'json', 1, '{"effects":["01a2d9d9-a9e9-720a-8a16-b5fc3efe9f06"]}'),
('01a2d9d9-a9f5-7c05-8c0b-ac1f03ec26ac', 'job:plain', 'many-05be06ec-35ab-4b67-a98c-1e66fb49b335', 2, 2, '', '01a2d9d9-a9f4-7af5-89cc-4d87aa12602a', NULL, NULL, 1, -415383936, NULL, 1, '01a2d9d9-a9f4-7af5-89cc-4d87aa12602a', 0, '', '', 1483591250421830, 1483591250563681, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-a9f4-7af5-89cc-4d87aa12602a":4}}'),
('01a2d9d9-a9fc-74db-ab53-a5fc8177b067', 'job:plain', 'key-3e8fbdbbf3cb52b726bfcf9389c30ee5', 2, 2, '', '01a2d9d9-a9fa-7c25-819e-8b88a9bf9168', NULL, NULL, 1, -319388096, NULL, 1, '01a2d9d9-a9fa-7c25-819e-8b88a9bf9168', 0, '', '', 1483591250428361, 1483591250576554, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-a9fa-7c25-819e-8b88a9bf9168":2}}'),
('01a2d9d9-aa05-706c-a455-feeef522bbeb', 'job:plain', 'key-09240726a36990b6ca1388f98796344c', 2, 2, '', '01a2d9d9-aa03-7b1c-939e-a673b82e41ad', NULL, NULL, 1, -1299767958, NULL, 1, '01a2d9d9-aa03-7b1c-939e-a673b82e41ad', 0, '', '', 1483591250437066, 1483591250604072, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-aa03-7b1c-939e-a673b82e41ad":3}}'),
('01a2d9d9-ae9b-740a-86ea-b61813072a4e', 'job:limited', '01a2d9d9-ae97-791a-806b-f51f42611372', 2, 2, '', '01a2d9d9-ae97-791a-806b-f51f42611372', NULL, NULL, 1, -947927492, NULL, 1, '01a2d9d9-ae97-791a-806b-f51f42611372', 0, '', '', 1483591251611302, 1483591251618066, 'json', 1, '{"effects":["01a2d9d9-ae97-791a-806b-f51f42611372"]}'),
('01a2d9d9-aea1-7cdc-8d61-66a025c463ef', 'job:limited', '01a2d9d9-ae9d-7659-b829-6d2ca7b6ca0a', 2, 2, '', '01a2d9d9-ae9d-7659-b829-6d2ca7b6ca0a', NULL, NULL, 1, -893584375, NULL, 1, '01a2d9d9-ae9d-7659-b829-6d2ca7b6ca0a', 0, '', '', 1483591251617877, 1483591251631686, 'json', 1, '{"effects":["01a2d9d9-ae9d-7659-b829-6d2ca7b6ca0a"]}'),
('01a2d9d9-aea7-7a11-b972-5ba1a02af803', 'job:limited', '01a2d9d9-aea5-7af4-b261-e0d8cf2f78f5', 2, 2, '', '01a2d9d9-aea5-7af4-b261-e0d8cf2f78f5', NULL, NULL, 1, -412400562, NULL, 1, '01a2d9d9-aea5-7af4-b261-e0d8cf2f78f5', 0, '', '', 1483591251623691, 1483591251643082, 'json', 1, '{"effects":["01a2d9d9-aea5-7af4-b261-e0d8cf2f78f5"]}'),
('01a2d9d9-b365-76a3-9e59-058dde29f814', 'job:limited', '01a2d9d9-b364-7905-91d7-883c0292f6f7', 2, 2, '', '01a2d9d9-b364-7905-91d7-883c0292f6f7', NULL, NULL, 1, -1275472695, NULL, 1, '01a2d9d9-b364-7905-91d7-883c0292f6f7', 0, '', '', 1483591252837506, 1483591252842609, 'json', 1, '{"effects":["01a2d9d9-b364-7905-91d7-883c0292f6f7"]}'),
('01a2d9d9-b396-7352-8784-79474a95c265', 'job:serial', '01a2d9d9-b395-7a60-b8e7-a4ee7dd7a0a4', 2, 2, '', '01a2d9d9-b395-7a60-b8e7-a4ee7dd7a0a4', NULL, NULL, 1, -356476652, NULL, 1, '01a2d9d9-b395-7a60-b8e7-a4ee7dd7a0a4', 0, '', '', 1483591252886306, 1483591252890360, 'json', 1, '{"effects":["01a2d9d9-b395-7a60-b8e7-a4ee7dd7a0a4"]}'),
('01a2d9d9-b3af-7f0f-b35c-5c5ff215cca5', 'job:serial', '01a2d9d9-b3ae-7c8d-a090-432c5723158b', 2, 2, '', '01a2d9d9-b3ae-7c8d-a090-432c5723158b', NULL, NULL, 1, -562366399, NULL, 1, '01a2d9d9-b3ae-7c8d-a090-432c5723158b', 0, '', '', 1483591252912104, 1483591252918918, 'json', 1, '{"effects":["01a2d9d9-b3ae-7c8d-a090-432c5723158b"]}'),
('01a2d9d9-b3b6-76e7-baa4-b2742b11a870', 'job:serial', '01a2d9d9-b3b4-73a5-8cc4-a213c97ed016', 2, 2, '', '01a2d9d9-b3b4-73a5-8cc4-a213c97ed016', NULL, NULL, 1, -581641647, NULL, 1, '01a2d9d9-b3b4-73a5-8cc4-a213c97ed016', 0, '', '', 1483591252918487, 1483591252940783, 'json', 1, '{"effects":["01a2d9d9-b3b4-73a5-8cc4-a213c97ed016"]}'),
('01a2d9d9-b3ba-7dca-b393-9e4d3d190ea0', 'job:serial', '01a2d9d9-b3b9-7e32-9df3-c680586275b4', 2, 2, '', '01a2d9d9-b3b9-7e32-9df3-c680586275b4', NULL, NULL, 1, -1039965268, NULL, 1, '01a2d9d9-b3b9-7e32-9df3-c680586275b4', 0, '', '', 1483591252922921, 1483591252927719, 'json', 1, '{"effects":["01a2d9d9-b3b9-7e32-9df3-c680586275b4"]}'),
('01a2d9d9-b3eb-778a-a0b9-6611c1b180b3', 'job:plain', '01a2d9d9-b3ea-7e6a-8393-2b356f49a141', 2, 2, '', '01a2d9d9-b3ea-7e6a-8393-2b356f49a141', NULL, NULL, 1, -1394543522, NULL, 1, '01a2d9d9-b3ea-7e6a-8393-2b356f49a141', 0, '', '', 1483591252971508, 1483591252973344, 'json', 1, '{"effects":["01a2d9d9-b3ea-7e6a-8393-2b356f49a141"]}'),
('01a2d9d9-b8b4-708a-bb4a-214134d16dfc', 'job:plain', 'key-a935c29b46906453fd0dfc221c22e35e', 2, 2, '', '01a2d9d9-b8b2-754a-8679-532e74682ac2', NULL, NULL, 1, -1374772887, NULL, 1, '01a2d9d9-b8b2-754a-8679-532e74682ac2', 0, '', '', 1483591254196108, 1483591254200369, 'json', 1, '{"effects":["01a2d9d9-b8b2-754a-8679-532e74682ac2"]}'),
('01a2d9d9-b8cb-7b85-8142-06a24fb5c3b6', 'job:plain', '01a2d9d9-b8c9-7c6c-865a-a565a169a816', 2, 2, '', '01a2d9d9-b8c9-7c6c-865a-a565a169a816', NULL, NULL, 1, -1709286895, NULL, 1, '01a2d9d9-b8c9-7c6c-865a-a565a169a816', 0, '', '', 1483591254220245, 1483591254232881, 'json', 1, '{"effects":["01a2d9d9-b8c9-7c6c-865a-a565a169a816"]}'),
('01a2d9d9-b8d5-70f6-9202-e4a7fbc83957', 'job:plain', '01a2d9d9-b8ce-7cf1-aed1-749276349d09', 2, 2, '', '01a2d9d9-b8ce-7cf1-aed1-749276349d09', NULL, NULL, 1, -234262052, NULL, 1, '01a2d9d9-b8ce-7cf1-aed1-749276349d09', 0, '', '', 1483591254229805, 1483591254271523, 'json', 1, '{"effects":["01a2d9d9-b8ce-7cf1-aed1-749276349d09"]}'),
('01a2d9d9-b8e6-7eee-935c-537e8075223f', 'job:plain', 'key-9c48f1dac8b0083ddca8d6db3cbc04f1', 2, 2, '', '01a2d9d9-b8e6-7052-81db-17adb6d1b89f', NULL, NULL, 1, -970842695, NULL, 1, '01a2d9d9-b8e6-7052-81db-17adb6d1b89f', 0, '', '', 1483591254247003, 1483591254288933, 'json', 1, '{"effects":["01a2d9d9-b8e6-7052-81db-17adb6d1b89f"]}'),
('01a2d9d9-b8f1-752d-a93c-dddbf34edb9a', 'job:plain', 'many-d54f45ec-6e08-4441-b6f3-96ab799bc269', 2, 2, '', '01a2d9d9-b8ef-7753-a1c0-2986b93f69eb', NULL, NULL, 1, -1133545441, NULL, 1, '01a2d9d9-b8ef-7753-a1c0-2986b93f69eb', 0, '', '', 1483591254257355, 1483591254301903, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-b8ef-7753-a1c0-2986b93f69eb":2}}'),
('01a2d9d9-b94a-7a2f-8539-a53c6403874c', 'job:plain', '01a2d9d9-b949-79dc-889b-cc217d802743', 1, 2, '01a2d9d9-b949-79dc-889b-cc217d802743', '01a2d9d9-b949-79dc-889b-cc217d802743', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254346682, 1483591254346933, 'json', 0, NULL),
('01a2d9d9-b94c-7c4c-a63a-1fd06601ead1', 'job:limited', '01a2d9d9-b94c-7117-a090-6c61701d663c', 1, 2, '01a2d9d9-b94c-7117-a090-6c61701d663c', '01a2d9d9-b94c-7117-a090-6c61701d663c', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254348821, 1483591254349488, 'json', 0, NULL),
('01a2d9d9-b950-7325-a682-dffd44ea51e5', 'job:plain', 'key-388e854ed84a1ee670078649d133ec36', 1, 2, '01a2d9d9-b94f-7c4f-a2c4-9238f86e10df', '01a2d9d9-b94f-7c4f-a2c4-9238f86e10df', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254352242, 1483591254352794, 'json', 0, NULL),
('01a2d9d9-b952-7523-89d5-2b3255f5033d', 'job:plain', 'key-3dfb6137245aad40dc7c77a234ba7ab5', 1, 2, '01a2d9d9-b951-7d1e-be4e-4ed1c33efb79', '01a2d9d9-b951-7d1e-be4e-4ed1c33efb79', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254354349, 1483591254354653, 'json', 0, NULL),
('01a2d9d9-b954-71c9-b9df-703063e6a603', 'job:plain', '01a2d9d9-b953-7b20-ace0-19bb33afb4b5', 1, 2, '01a2d9d9-b953-7b20-ace0-19bb33afb4b5', '01a2d9d9-b953-7b20-ace0-19bb33afb4b5', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254356127, 1483591254356285, 'json', 0, NULL),
('01a2d9d9-b955-7847-9923-9d3a20d6869a', 'job:plain', 'key-4c90a3c118df30ccb0a5109d76ed65d9', 1, 2, '01a2d9d9-b955-71d7-903f-f88a1df2dc61', '01a2d9d9-b955-71d7-903f-f88a1df2dc61', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254357555, 1483591254357735, 'json', 0, NULL),
('01a2d9d9-b958-7106-8e85-8525d22de3b7', 'job:plain', 'many-f6196a29-5e86-4a05-9d22-a075cb1102b3', 1, 2, '01a2d9d9-b957-7920-8598-373cc9aa370f', '01a2d9d9-b957-7920-8598-373cc9aa370f', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254360124, 1483591254360351, 'json', 0, NULL),
('01a2d9d9-b95b-78f7-adfe-d6011d014ea0', 'log', 'emitter', 5, 5, '', '01a2d9d9-ba2b-77e8-a90c-64465105e1f9', NULL, NULL, 4, -2020742020, NULL, 1, '01a2d9d9-b95a-71f1-ac03-d729e5384aff', 0, '', '', 1483591254363621, 1483591254579975, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-b98f-7328-8585-9a7912fe44c5', 'job:with_key', 'for-key finished 🙂', 2, 2, '', '01a2d9d9-b98e-7159-9fcc-99d988309292', NULL, NULL, 1, -907147217, NULL, 1, '01a2d9d9-b98e-7159-9fcc-99d988309292', 0, '', '', 1483591254415277, 1483591254419323, 'json', 1, '{"effects":["01a2d9d9-b98e-7159-9fcc-99d988309292"]}'),
('01a2d9d9-b993-70be-8af7-36b19ca5e3f0', 'job:with_key', 'for-key given up', 2, 2, '', '01a2d9d9-b992-7117-b51a-3ce972810e13', NULL, NULL, 1, -282171464, NULL, 1, '01a2d9d9-b992-7117-b51a-3ce972810e13', 0, '', '', 1483591254419062, 1483591254429919, 'json', 1, '{"effects":["01a2d9d9-b992-7117-b51a-3ce972810e13"]}'),
('01a2d9d9-b998-7510-825d-016f6a4f2781', 'job:with_key', 'for-key postponed', 2, 2, '', '01a2d9d9-b997-7d53-a7b3-6ecb9599c247', NULL, NULL, 1, -104397082, NULL, 1, '01a2d9d9-b997-7d53-a7b3-6ecb9599c247', 0, '', '', 1483591254424402, 1483591254439001, 'json', 1, '{"effects":["01a2d9d9-b997-7d53-a7b3-6ecb9599c247"]}'),
('01a2d9d9-b9df-71e8-b649-e4790e1b0842', 'job:with_key', 'for-key running', 2, 2, '', '01a2d9d9-b9de-799a-a799-bc4ef1356fa8', NULL, NULL, 1, -1441021894, NULL, 1, '01a2d9d9-b9de-799a-a799-bc4ef1356fa8', 0, '', '', 1483591254495169, 1483591254497125, 'json', 1, '{"effects":["01a2d9d9-b9de-799a-a799-bc4ef1356fa8"]}'),
('01a2d9d9-b9ef-73de-9173-829f8becc2ad', 'job:with_key', 'for-key replaced while it runs', 5, 6, '01a2d9d9-bb09-74e1-9dec-66dd64e3f60f', '01a2d9d9-bb09-74e1-9dec-66dd64e3f60f', NULL, NULL, 4, -987087183, NULL, 2, '01a2d9d9-b9fe-7ee0-8c2b-be7ead55ca8b', 0, '', '', 1483591254511339, 1483591254792875, 'json', 1, '{"effects":["01a2d9d9-b9ed-7d8e-bf8b-89fb95a8702b"],"next":{"id":"01a2d9d9-b9fe-7ee0-8c2b-be7ead55ca8b","input":{"text":"key replaced while it runs, second"},"due":"2027-01-03T04:40:54.52745Z"},"dropped_at":"2027-01-03T04:40:54.52745Z"}'),
('01a2d9d9-ba02-71d8-99b6-f806d1d1061e', 'job:with_key', 'for-key waiting', 2, 2, '', '01a2d9d9-ba01-7002-bc58-fce1635c80fa', NULL, NULL, 1, -1371560421, NULL, 1, '01a2d9d9-ba01-7002-bc58-fce1635c80fa', 0, '', '', 1483591254530273, 1483591254545494, 'json', 1, '{"effects":["01a2d9d9-ba01-7002-bc58-fce1635c80fa"]}'),
('01a2d9d9-ba07-706d-89ae-2c12636c0860', 'job:with_key', 'for-key moved', 3, 3, '', '01a2d9d9-ba09-7af2-a6f8-93fc43858a20', NULL, NULL, 1, -457636742, NULL, 2, '01a2d9d9-ba09-7af2-a6f8-93fc43858a20', 0, '', '', 1483591254535060, 1483591254566166, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-ba09-7af2-a6f8-93fc43858a20","input":{"text":"key moved, second"},"due":"2027-01-03T05:40:54.538854Z"}}'),
('01a2d9d9-ba10-7e78-aa58-f36cff0a9e4d', 'job:with_key', 'for-key in the future', 2, 2, '', '01a2d9d9-ba10-73f4-a633-a615b49d83e8', NULL, NULL, 1, -1071849208, NULL, 1, '01a2d9d9-ba10-73f4-a633-a615b49d83e8', 0, '', '', 1483591254545017, 1483591254590002, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-ba10-73f4-a633-a615b49d83e8","input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}'),
('01a2d9d9-ba17-7469-a21b-3f83c7695652', 'job:with_key', 'for-key cancelled', 3, 3, '', '01a2d9d9-ba28-7419-944d-643d76fc25e8', NULL, NULL, 1, -1591339407, NULL, 2, '01a2d9d9-ba28-7419-944d-643d76fc25e8', 0, '', '', 1483591254551310, 1483591254607273, 'json', 1, '{"effects":null}'),
('01a2d9d9-ba1b-704a-9c5b-951805d0f8a4', 'job:with_key', 'for-key with an unhandled cancel', 2, 3, '01a2d9d9-bb11-78cb-956f-ff169ed71150', '01a2d9d9-bb11-78cb-956f-ff169ed71150', NULL, NULL, 1, -1345531163, NULL, 1, '01a2d9d9-ba19-751d-8f2e-0adae5927680', 0, '', '', 1483591254555036, 1483591254803924, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-ba19-751d-8f2e-0adae5927680","input":{"text":"key with an unhandled cancel"},"due":"2027-01-03T05:40:54.555992Z"}}'),
('01a2d9d9-ba21-7bbb-a608-4be1f3781f31', 'job:with_key', 'for-key with an unhandled call', 2, 3, '01a2d9d9-bb0d-7a8e-b70c-41db029a24af', '01a2d9d9-bb0d-7a8e-b70c-41db029a24af', NULL, NULL, 1, -694469690, NULL, 1, '01a2d9d9-ba21-767a-8cb9-8d07ea878404', 0, '', '', 1483591254561842, 1483591254798823, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-ba21-767a-8cb9-8d07ea878404","input":{"text":"key with an unhandled call, first"},"due":"2027-01-03T05:40:54.56213Z"}}'),
('01a2d9d9-ba25-7d26-a0da-0d9a4a39d88f', 'job:with_key', 'for-key for the new process', 2, 2, '', '01a2d9d9-ba25-766c-b76a-93d12e25d2dc', NULL, NULL, 1, -858890428, NULL, 1, '01a2d9d9-ba25-766c-b76a-93d12e25d2dc', 0, '', '', 1483591254565874, 1483591254633097, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-ba25-766c-b76a-93d12e25d2dc","input":{"text":"key for the new process, first"},"due":"2027-01-03T05:40:54.566166Z"}}'),
('01a2d9d9-ba7c-77b3-9be8-b5df890050ff', 'log', 'turn', 2, 5, '01a2d9d9-bab9-7859-8e4c-bcc868a8b198', '01a2d9d9-babd-7722-aa6c-0feb45537313', '01a2d9d9-9f55-75d5-b521-27b4464a0c91', '01a2d9d9-bab9-787d-a4e0-f2f360780c12', 2, 4952551254713767, NULL, 1, '01a2d9d9-ba7b-7aad-9136-88a9cbc3c336', 0, '', '', 1483591254652529, 1483591254717837, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-ba7b-7aad-9136-88a9cbc3c336"}'),
('01a2d9d9-ba83-7877-bae8-344c492dd388', 'log', 'effect', 2, 2, '', '01a2d9d9-ba82-786b-ada3-f956391857aa', NULL, NULL, 1, -761252520, NULL, 1, '01a2d9d9-ba82-786b-ada3-f956391857aa', 0, '', '', 1483591254659593, 1483591254661132, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-ba9e-7bde-9bbe-12843f92da0f', 'log', 'pending effect', 2, 2, '', '01a2d9d9-ba97-78e3-8dbb-0e8a90e21489', NULL, NULL, 1, -1084426195, NULL, 1, '01a2d9d9-ba97-78e3-8dbb-0e8a90e21489', 0, '', '', 1483591254686876, 1483591254694810, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-baad-70a2-bb85-a06970f072c5', 'log', 'traced effect', 2, 2, '', '01a2d9d9-baab-768c-ba79-afd114b69019', NULL, NULL, 1, -2111097439, NULL, 1, '01a2d9d9-baab-768c-ba79-afd114b69019', 0, '', '', 1483591254701074, 1483591254704143, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-bab3-79a9-b304-19c147522fb6', 'log', 'ready', 2, 5, '01a2d9d9-bac0-7706-8e13-794ddde42de1', '01a2d9d9-bac8-712f-901f-6e85cb42bd01', NULL, NULL, 1, -1813376373, NULL, 1, '01a2d9d9-bab2-7300-a816-ca1b1e9df624', 0, '', '', 1483591254707781, 1483591254729068, 'json', 1, '{"lines":["1"],"last":"01a2d9d9-bab2-7300-a816-ca1b1e9df624"}'),
('01a2d9d9-bacc-74c2-9f87-23b07f14cfd2', 'log', 'never ran', 1, 2, '01a2d9d9-bacb-7483-b925-6ba9a799c819', '01a2d9d9-bacb-7483-b925-6ba9a799c819', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254732327, 1483591254732549, 'json', 0, NULL),
('01a2d9d9-bace-721f-87f8-4a7067aabe36', 'log', 'traced message', 1, 2, '01a2d9d9-bacd-763c-978f-efa3174120e3', '01a2d9d9-bacd-763c-978f-efa3174120e3', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254734208, 1483591254734839, 'json', 0, NULL),
('01a2d9d9-bad2-7295-a4db-2be2084de297', 'job:plain', '01a2d9d9-bad1-73c8-be86-0474458fdbd3', 1, 2, '01a2d9d9-bad1-73c8-be86-0474458fdbd3', '01a2d9d9-bad1-73c8-be86-0474458fdbd3', '01a2d9d9-9f55-75d5-b521-27b4464a0c91', 'token-0', 1, 4952551254752354, NULL, 0, '', 0, '', '', 1483591254738225, 1483591254752354, 'json', 0, NULL),
('01a2d9d9-bae7-7203-87b4-58aa2fe09668', 'job:plain', '01a2d9d9-bae2-79ba-acbe-26343365538b', 1, 2, '01a2d9d9-bae2-79ba-acbe-26343365538b', '01a2d9d9-bae2-79ba-acbe-26343365538b', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254765098, 1483591254765365, 'json', 0, NULL),
('01a2d9d9-baf2-7a14-8521-7a256013bac7', 'job:plain', 'key-69afabc72c9eab5084ed120906689214', 1, 2, '01a2d9d9-baf0-79de-85a1-8be81045e69c', '01a2d9d9-baf0-79de-85a1-8be81045e69c', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254770702, 1483591254771412, 'json', 0, NULL),
('01a2d9d9-baf9-7254-a34b-783dddc065d1', 'job:plain', 'many-3178455b-5ed6-45a0-bd61-7187c6295d0a', 1, 2, '01a2d9d9-baf7-77d1-8993-267d837279fb', '01a2d9d9-baf7-77d1-8993-267d837279fb', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254777208, 1483591254777361, 'json', 0, NULL),
('01a2d9d9-bafe-711f-8fa6-0a22e603de70', 'job:plain', '01a2d9d9-bafc-7d2d-9cab-8dbd7c8eef2c', 1, 2, '01a2d9d9-bafc-7d2d-9cab-8dbd7c8eef2c', '01a2d9d9-bafc-7d2d-9cab-8dbd7c8eef2c', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254782444, 1483591254783171, 'json', 0, NULL),
('01a2d9d9-bb02-7338-90e3-969726f68f0d', 'job:plain', 'key-e6f99580b64310855655b24cc19a8986', 1, 2, '01a2d9d9-bb01-7621-90d3-0f5f396876f7', '01a2d9d9-bb01-7621-90d3-0f5f396876f7', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254786812, 1483591254787589, 'json', 0, NULL),
('01a2d9d9-bb08-79c1-bdfe-4fa69ceee428', 'job:plain', 'many-5bbbb8ef-c6c3-4049-a6df-900fd3e6d2f1', 1, 2, '01a2d9d9-bb06-750f-91b6-051c400d4b20', '01a2d9d9-bb06-750f-91b6-051c400d4b20', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254793883, 1483591254794779, 'json', 0, NULL),
('01a2d9d9-bb18-76ed-89a2-20048284f108', 'job:with_key', 'for-key in a transaction', 1, 2, '01a2d9d9-bb17-747d-9357-80b8db31467b', '01a2d9d9-bb17-747d-9357-80b8db31467b', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591254808753, 1483591254809512, 'json', 0, NULL);
INSERT INTO lockstep_journal (`instance_id`, `revision`, `expires_at`, `entry`) VALUES
('01a2d9d9-a499-7373-9b05-ed093d92cbe7', 1, 4952551249051713, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
('01a2d9d9-a499-7373-9b05-ed093d92cbe7', 2, 4952551249055852, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
('01a2d9d9-a4ef-7123-a2bb-cd76b1dfde46', 1, 4952551249136847, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2d9d9-a4ee-8157-8a69-ff7040072f38"}]}'),
('01a2d9d9-a4ef-7123-a2bb-cd76b1dfde46', 2, 4952551249143335, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO lockstep_key_changes (`source`, `session`, `n`, `recent`) VALUES
('sales/id/#7', 2428, 923069, '#4b227776E756937'),
('sales/id/#8', 2428, 1183064, '#4e0740830FEDE42');
INSERT INTO lockstep_messages (`id`, `instance_id`, `sequence`, `previous`, `operation`, `arguments`, `origin`, `idempotency_key`, `fingerprint`, `attempts`, `max_attempts`, `enqueued_at`, `available_at`, `finished_at`, `status`, `result`, `rejection`, `error_kind`, `error_text`, `meta`, `caller`, `priority`, `history`, `history_before`) VALUES
('01a2d9d9-9f8d-71ad-a598-c6a15b7c901a', '01a2d9d9-9f90-7363-bd54-8b32053efd4e', 1, '', 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1483591247760933, 1483591247760933, 1483591247769292, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9f8e-7bff-bc9d-c5e44a5ca2e5', '01a2d9d9-9f95-768d-848e-f8dc9ad577ba', 1, '', 'update', '[{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655"}]', 'client', NULL, NULL, 1, 100, 1483591247765572, 1483591247765572, 1483591247772192, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9f98-7c95-94ef-417ed95bc787', '01a2d9d9-9f99-728b-914e-a7adb9d19b31', 1, '', 'update', '[{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436"}]', 'client', NULL, NULL, 1, 100, 1483591247769292, 1483591247769292, 1483591247779206, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9f9c-70f9-9677-2851cb9a88c2', '01a2d9d9-9fa0-79be-855e-36a8e1dcf836', 1, '', 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1483591247776821, 1483591247776821, 1483591247780789, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9fad-7cd5-8c1d-9bce83a9beab', '01a2d9d9-9fae-75a4-b23b-71c4846dfbb4', 1, '', 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591247790626, 1483591247790626, 1483591247794587, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9fad-7e5c-8f0a-9c9db4f1d625', '01a2d9d9-9f90-7363-bd54-8b32053efd4e', 2, '01a2d9d9-9f8d-71ad-a598-c6a15b7c901a', 'work_done', '{"effect_id":"01a2d9d9-9f94-7ee3-b146-ff51d9de1ced","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2d9d9-9f94-7ee3-b146-ff51d9de1ced"}', 'effect', NULL, NULL, 0, 2, 1483591247792515, 1483591247792515, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9fad-7f02-86ca-860c27f5df54', '01a2d9d9-9fa0-79be-855e-36a8e1dcf836', 2, '01a2d9d9-9f9c-70f9-9677-2851cb9a88c2', 'work_failed', '{"effect_id":"01a2d9d9-9fa3-71a1-8bcb-5f4430a4d140","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1483591247792515, 1483591247792515, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a447-7b21-831e-695141019545', '01a2d9d9-9fae-75a4-b23b-71c4846dfbb4', 2, '01a2d9d9-9fad-7cd5-8c1d-9bce83a9beab', 'work_failed', '{"effect_id":"01a2d9d9-9faf-7ae2-81f5-eb05fe4f26db","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1483591248968193, 1483591248968193, 1483591248970980, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a456-7a34-8d7b-af0632b58cd1', '01a2d9d9-a457-739b-a9fb-8d07a9b2f1e5', 1, '', 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483591248983465, 1483591248985101, 1483591248990339, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a460-739f-9489-6cb04b5f3e06', '01a2d9d9-a457-739b-a9fb-8d07a9b2f1e5', 2, '01a2d9d9-a456-7a34-8d7b-af0632b58cd1', 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483591248992507, 1483591248994279, 1483591248998965, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a469-7670-b4c0-88d2a37e2e26', '01a2d9d9-a457-739b-a9fb-8d07a9b2f1e5', 3, '01a2d9d9-a460-739f-9489-6cb04b5f3e06', 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1483591249001680, 1483591249001680, 1483591249003325, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a46c-7663-a107-3a161fd051eb', '01a2d9d9-a46d-7071-862a-e5cf0200b1c1', 1, '', 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591249005226, 1483591249005226, 1483591249006823, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a46e-78d5-9658-f731939dfd70', '01a2d9d9-a46d-7071-862a-e5cf0200b1c1', 2, '01a2d9d9-a46c-7663-a107-3a161fd051eb', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591249006823, 1483591249006823, 1483591249008576, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a473-7083-a0e9-1e75cf9ae7a5', '01a2d9d9-a46d-7071-862a-e5cf0200b1c1', 3, '01a2d9d9-a46e-78d5-9658-f731939dfd70', 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483591249011981, 1483591249011981, 1483591249018078, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a475-7ed0-8c5e-2842434d0553', '01a2d9d9-a46d-7071-862a-e5cf0200b1c1', 4, '01a2d9d9-a473-7083-a0e9-1e75cf9ae7a5', 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1483591249016537, 1483591249016537, 1483591249021322, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a47e-7911-bc14-2c81ed1de6f2', '01a2d9d9-a47f-7477-ba4a-5d600b020d2d', 1, '', 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1483591249023509, 1483591249023509, 1483591249024818, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a482-718f-a510-cb7166717af9', '01a2d9d9-a482-7a60-b8bc-9f10117df9e3', 1, '', 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591249026917, 1483591249026917, 1483591249028298, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a497-7ce9-83f7-a60a3c59b572', '01a2d9d9-a499-7373-9b05-ed093d92cbe7', 1, '', 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1483591249049656, 1483591249049656, 1483591249051713, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a49d-7f15-8e01-7bb39f4e7834', '01a2d9d9-a499-7373-9b05-ed093d92cbe7', 2, '01a2d9d9-a497-7ce9-83f7-a60a3c59b572', 'rename', '"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1483591249054178, 1483591249054178, 1483591249055852, 'completed', '{"name":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4a1-7c6e-8e72-e997fe9a0b66', '01a2d9d9-a4a2-7815-816e-92ce10978e25', 1, '', 'add', '{"text":"a<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1483591249058709, 1483591249058709, 1483591249059905, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4a5-73c4-bbf9-21329606baac', '01a2d9d9-a4a5-7dc0-94f6-4281ca77e980', 1, '', 'add', '{"text":"A<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1483591249062461, 1483591249062461, 1483591249064109, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4a9-77dc-bdce-9eca4762c27e', '01a2d9d9-a4aa-7536-92c8-d122994fe402', 1, '', 'add', '{"text":"a <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1483591249066703, 1483591249066703, 1483591249067845, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4ac-7ee1-82fb-9d2f0925bbc1', '01a2d9d9-a4ad-7f07-a50e-d3f193339d43', 1, '', 'add', '{"text":"á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1483591249070329, 1483591249070329, 1483591249072107, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4b1-7443-8e6a-60ddff14dcbc', '01a2d9d9-a4b2-7031-a2ea-f5d594721acb', 1, '', 'add', '{"text":"á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1483591249074271, 1483591249074271, 1483591249075647, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4b6-792b-8f65-74170b66d24e', '01a2d9d9-a4b7-7970-afa0-1023115da1e5', 1, '', 'add', '{"text":"🙂<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1483591249080077, 1483591249080077, 1483591249081549, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4bb-74eb-b6a4-954f89b66e98', '01a2d9d9-a4bc-716f-8d59-89219d374ba1', 1, '', 'add', '{"text":"🙃<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1483591249084361, 1483591249084361, 1483591249085449, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4bf-7857-87a1-dd7079aeecce', '01a2d9d9-a4c0-782e-b9ee-ca1f9003e931', 1, '', 'add', '{"text":"''\\"\\\\%_/;--<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1483591249088886, 1483591249088886, 1483591249090622, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4c4-74bf-a028-fa16900e1345', '01a2d9d9-a4c4-7cf9-8ed8-579b3a9bbfc8', 1, '', 'add', '{"text":"NULL<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1483591249093116, 1483591249093116, 1483591249094502, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4c7-79a0-b160-9a3ea58d90c0', '01a2d9d9-a4c8-7448-963c-f52426826a9b', 1, '', 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1483591249096503, 1483591249096503, 1483591249097569, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4ca-7b64-8791-12397f1b13fa', '01a2d9d9-a4cb-75bf-bc66-bfef5e0898cc', 1, '', 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1483591249099524, 1483591249099524, 1483591249100648, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4cd-78cf-acbd-16dca8962d34', '01a2d9d9-a4cb-75bf-bc66-bfef5e0898cc', 2, '01a2d9d9-a4ca-7b64-8791-12397f1b13fa', 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1483591249101780, 1483591249101780, 1483591249103231, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4d0-776c-8437-504dd3e0e7a0', '01a2d9d9-a4cb-75bf-bc66-bfef5e0898cc', 3, '01a2d9d9-a4cd-78cf-acbd-16dca8962d34', 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1483591249104725, 1483591249104725, 1483591249106955, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4d4-75e2-b844-082697d57fba', '01a2d9d9-a4cb-75bf-bc66-bfef5e0898cc', 4, '01a2d9d9-a4d0-776c-8437-504dd3e0e7a0', 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1483591249108730, 1483591249108730, 1483591249110314, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4d7-75f1-9e2c-0e7c99bc4b8f', '01a2d9d9-a4d7-7d61-b729-76ab912b4f5b', 1, '', 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1483591249112150, 1483591249112150, 1483591249113365, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4da-7420-9f42-96abe7b2bdcf', '01a2d9d9-a4d7-7d61-b729-76ab912b4f5b', 2, '01a2d9d9-a4d7-75f1-9e2c-0e7c99bc4b8f', 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591249114523, 1483591249114523, 1483591249116269, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4e3-7a0d-91a2-e4f83a36aae4', '01a2d9d9-a4d7-7d61-b729-76ab912b4f5b', 3, '01a2d9d9-a4da-7420-9f42-96abe7b2bdcf', 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1483591249123931, 1483591249123931, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4e5-71c3-b60d-f3a3d7a1f24f', '01a2d9d9-a4d7-7d61-b729-76ab912b4f5b', 4, '01a2d9d9-a4e3-7a0d-91a2-e4f83a36aae4', 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1483591249125272, 1483591249125272, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4ea-726b-8fb6-398458883dbc', '01a2d9d9-a4eb-7877-9d7f-e3edbc51b751', 1, '', 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1483591249131879, 1483591249131879, 1483591249132986, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4ee-73e4-ab9b-b53322d94bde', '01a2d9d9-a4ef-7123-a2bb-cd76b1dfde46', 1, '', 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1483591249135288, 1483591249135288, 1483591249136847, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2d9d9-9f55-75d5-b521-27b4464a0c91","now":1798951249135288,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
('01a2d9d9-a4f2-7733-9a0c-eee98e419f95', '01a2d9d9-a4f3-7114-83aa-161b518d255a', 1, '', 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1483591249139654, 1483591249139654, 1483591249141209, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2d9d9-a4f2-7816-a2ff-d78ba0cab2a2', '01a2d9d9-a4ef-7123-a2bb-cd76b1dfde46', 2, '01a2d9d9-a4ee-73e4-ab9b-b53322d94bde', '$done', '{"effect_id":"01a2d9d9-a4ee-8157-8a69-ff7040072f38","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1483591249139654, 1483591249139654, 1483591249143335, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2d9d9-9f55-75d5-b521-27b4464a0c91","now":1798951249139654,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2d9d9-a4ee-73e4-ab9b-b53322d94bde'),
('01a2d9d9-a4f6-7eeb-8a3d-91499caaca07', '01a2d9d9-a4f8-7c14-89de-39b876475b8d', 1, '', 'plan', '{}', 'client', NULL, NULL, 1, 2, 1483591249144933, 1483591249144933, 1483591249145984, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4fb-7601-aa8c-d077fa2976a4', '01a2d9d9-a4f3-7114-83aa-161b518d255a', 2, '01a2d9d9-a4f2-7733-9a0c-eee98e419f95', 'sent', '{"effect_id":"01a2d9d9-a4f5-719f-b8ce-23cfa9806465","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483591249149098, 1483591249149098, 1483591249151592, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a4fb-76ca-9def-4968ccef857f', '01a2d9d9-a4f3-7114-83aa-161b518d255a', 3, '01a2d9d9-a4fb-7601-aa8c-d077fa2976a4', 'sent', '{"effect_id":"01a2d9d9-a4f5-71ad-8c00-681afbb205e1","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483591249149098, 1483591249149098, 1483591249153598, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a510-7a24-80fc-5cc7a232d693', '01a2d9d9-a511-75d9-9cf2-c6a8666bdbd7', 1, '', 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483591249169657, 1483591249169657, 1483591249171266, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a514-7e11-a77e-4693a485349c', '01a2d9d9-a515-7919-95af-0c42f67de787', 1, '', 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483591249174044, 1483591249176084, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a517-7a38-8de6-bdc2c101e544', '01a2d9d9-a515-7919-95af-0c42f67de787', 2, '01a2d9d9-a514-7e11-a77e-4693a485349c', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591249176084, 1483591249176084, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a938-77f9-ad67-6a702f05c8db', '01a2d9d9-a939-7501-8422-b475e0c33d79', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591250233538, 1483591250233538, 1483591250235314, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a93d-7210-a790-18510624ad94', '01a2d9d9-a939-7501-8422-b475e0c33d79', 2, '01a2d9d9-a938-77f9-ad67-6a702f05c8db', 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1483591250237524, 1483594850237524, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a940-7a53-8362-ee9912e7e29c', '01a2d9d9-a939-7501-8422-b475e0c33d79', 3, '01a2d9d9-a93d-7210-a790-18510624ad94', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591250240830, 1483591250240830, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a942-788c-91b0-239190469d52', '01a2d9d9-a943-7315-876f-3a7a19922ea8', 1, '', 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1483591250243542, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a944-78d7-b426-22e211fdfd32', '01a2d9d9-a943-7315-876f-3a7a19922ea8', 2, '01a2d9d9-a942-788c-91b0-239190469d52', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591250244961, 1483591250244961, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a946-76f6-b24f-31a780e3eb9b', '01a2d9d9-a946-7e25-bd84-556010704b6d', 1, '', 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591250247067, 1483595487024924, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a948-7034-be8f-aeb11b33e411', '01a2d9d9-a946-7e25-bd84-556010704b6d', 2, '01a2d9d9-a946-76f6-b24f-31a780e3eb9b', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591250248430, 1483591250248430, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a953-7861-a7b0-fb15c1c0251c', '01a2d9d9-a954-72fe-bcb4-834da2e416c6', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591250260461, 1483591250260461, 1483591250262114, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a959-7575-b48c-c2333393a53d', '01a2d9d9-a959-79d9-a039-3fb4dcd2be77', 1, '', 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483591250265773, 1483591250265773, 1483591250266521, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a966-72cd-9467-df1696356b7d', '01a2d9d9-a966-7d1a-98f2-6253bb02ec1f', 1, '', 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591250279108, 1483591250279108, 1483591250280405, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a969-7e4f-a1a3-d55ac10ae974', '01a2d9d9-a96a-7459-83c7-deb37b76298b', 1, '', 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591250282474, 1483591250282474, 1483591250283657, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a96c-7d85-82af-979509c744f9', '01a2d9d9-a96d-7481-9616-6a96eceb3fb6', 1, '', 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591250285452, 1483591250285452, 1483591250286320, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a96f-7bc6-8b9e-cc4665874bca', '01a2d9d9-a96d-7481-9616-6a96eceb3fb6', 2, '01a2d9d9-a96c-7d85-82af-979509c744f9', 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591250287885, 1483591250287885, 1483591250289090, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a972-770e-8d9f-53e87b3345b4', '01a2d9d9-a96d-7481-9616-6a96eceb3fb6', 3, '01a2d9d9-a96f-7bc6-8b9e-cc4665874bca', 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591250290581, 1483591250290581, 1483591250292948, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a977-7cc7-93d2-c47f19bc1856', '01a2d9d9-a978-7e6b-a92b-4fd139f05957', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591250297766, 1483591250297766, 1483591250299183, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a980-7e4f-9cd1-386d14550269', '01a2d9d9-a978-7e6b-a92b-4fd139f05957', 2, '01a2d9d9-a977-7cc7-93d2-c47f19bc1856', 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1483591250305239, 1483591250305239, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a982-77fb-8ae0-c4e58d3ad4c5', '01a2d9d9-a978-7e6b-a92b-4fd139f05957', 3, '01a2d9d9-a980-7e4f-9cd1-386d14550269', 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1483591250306669, 1483591250306669, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a984-7174-80a5-1f5b48981404', '01a2d9d9-a978-7e6b-a92b-4fd139f05957', 4, '01a2d9d9-a982-77fb-8ae0-c4e58d3ad4c5', 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1483591250308343, 1483591250308343, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a985-79b3-8ce3-3cfbb10101ec', '01a2d9d9-a978-7e6b-a92b-4fd139f05957', 5, '01a2d9d9-a984-7174-80a5-1f5b48981404', 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1483591250309819, 1483591250309819, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a987-733a-97f3-3361e6d606c9', '01a2d9d9-a987-79c0-92cd-c9add5f5640f', 1, '', 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250311875, 1483591250311875, 1483591250312763, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a98a-7239-8e50-b20edb380879', '01a2d9d9-a987-79c0-92cd-c9add5f5640f', 2, '01a2d9d9-a987-733a-97f3-3361e6d606c9', 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250314684, 1483591250314684, 1483591250316756, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a992-7496-8ddc-5d1ceec397bb', '01a2d9d9-a987-79c0-92cd-c9add5f5640f', 3, '01a2d9d9-a98a-7239-8e50-b20edb380879', 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250322482, 1483591250322482, 1483591250323935, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a995-763d-a8b9-ed0e81bc4230', '01a2d9d9-a996-7efd-a289-4635ee59f8b1', 1, '', 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250327210, 1483591250327210, 1483591250329048, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a99c-738d-8ff5-72f6dda82752', '01a2d9d9-a996-7efd-a289-4635ee59f8b1', 2, '01a2d9d9-a995-763d-a8b9-ed0e81bc4230', 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250332729, 1483591250332729, 1483591250335995, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9a2-7c9b-a6e6-98cfd4b751ca', '01a2d9d9-a996-7efd-a289-4635ee59f8b1', 3, '01a2d9d9-a99c-738d-8ff5-72f6dda82752', 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1483591250339016, 1483591250339016, 1483591250341639, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9a8-7773-b996-55bf4731af97', '01a2d9d9-a996-7efd-a289-4635ee59f8b1', 4, '01a2d9d9-a9a2-7c9b-a6e6-98cfd4b751ca', 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250345295, 1483591250345295, 1483591250347594, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2d9d9-a9af-704b-aa48-4b90ed6f408e', '01a2d9d9-a9af-76ef-9c2c-514dacf9499c', 1, '', 'run', '{"text":"finished"}', 'client', NULL, NULL, 1, 2, 1483591250351644, 1483591250351644, 1483591250358415, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9b1-7a78-bd27-114424962777', '01a2d9d9-a9b3-7500-a10f-295ef129886b', 1, '', 'run', '{"text":"given up","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591250358415, 1483591250358415, 1483591250375567, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9b9-7863-aef5-188d91290108', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 1, '', 'add', '{"id":"01a2d9d9-a9af-704b-aa48-4b90ed6f408e","text":"finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250365300, 1483591250365300, 1483591250396273, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9b9-78b1-a90c-090f6453c74a', '01a2d9d9-a9bc-7cd6-9af2-fffcac149843', 1, '', 'run', '{"text":"exhausted","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591250365300, 1483591250365300, 1483591250422196, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9c1-792b-a78d-c56ad6da4fa9', '01a2d9d9-a9c3-72a9-b170-00900edede1a', 1, '', 'run', '{"text":"retried by an operator","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591250371932, 1483591250371932, 1483591250448016, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9c7-7169-baff-4a06a4b777c5', '01a2d9d9-a9ce-7212-9369-94fd7fce24cd', 1, '', 'run', '{"text":"postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483591250384304, 1483591250384304, 1483591250457135, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9d2-723c-916c-bb9928609d49', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 2, '01a2d9d9-a9b9-7863-aef5-188d91290108', 'add', '{"id":"01a2d9d9-a9b1-7a78-bd27-114424962777","text":"given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250391173, 1483591250391173, 1483591250405873, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9d5-7671-8d05-d565b372d862', '01a2d9d9-a9d6-7ed4-8b92-de5555ea903f', 1, '', 'run', '{"text":"keyed, finished 🙂"}', 'client', 'keyed, finished 🙂', '1413f76d058c1e9b20d4cf3a0f2123c1dd2a3a53d069cf374a8697473b996236', 1, 2, 1483591250391173, 1483591250391173, 1483591250468166, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9d9-7bb5-84ee-1b57bb3b5127', '01a2d9d9-a9db-7def-8752-2cba7f6edf46', 1, '', 'run', '{"text":"keyed, rejected","fault":"reject"}', 'client', 'keyed, rejected', 'b5e6d3b5223b11ef6d94945bcc5596fdc1ce45d626ae4d6882234950d11fe218', 1, 2, 1483591250396273, 1483591250396273, 1483591250480295, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9e2-7538-a019-96fde66a38df', '01a2d9d9-a9e4-7c23-b971-f68f2a85d2a0', 1, '', 'run', '{"text":"keyed, given up","fault":"give up"}', 'client', 'keyed, given up', 'a7d8505c46b9607737a0739206ca21b573121300a3e7b4d3a346c8646c555075', 1, 2, 1483591250405873, 1483591250405873, 1483591250512064, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9e9-720a-8a16-b5fc3efe9f06', '01a2d9d9-a9ec-71a0-b807-28e9fd5d3844', 1, '', 'run', '{"text":"keyed, postponed","fault":"postpone"}', 'client', 'keyed, postponed', '1cbeeba5211abce9fbd55a73a307d88642ac7d0fdaf13a78654a8463c0ac9d3a', 1, 2, 1483591250413667, 1483591250413667, 1483591250526368, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9f4-7af5-89cc-4d87aa12602a', '01a2d9d9-a9f5-7c05-8c0b-ac1f03ec26ac', 1, '', 'run_many', '[{"text":"list, finished"},{"text":"list, rejected","fault":"reject"},{"text":"list, given up","fault":"give up"},{"text":"list, postponed","fault":"postpone"}]', 'client', NULL, NULL, 1, 2, 1483591250422196, 1483591250422196, 1483591250563681, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9fa-7c25-819e-8b88a9bf9168', '01a2d9d9-a9fc-74db-ab53-a5fc8177b067', 1, '', 'run_many', '[{"text":"keyed finished list 1"},{"text":"keyed finished list 2"}]', 'client', 'keyed finished list 1', '6b4f97ba1f2f170a43037931b2a340ce50a79c3d8c98d51a5e32e0d024889565', 1, 2, 1483591250429456, 1483591250429456, 1483591250576554, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a9ff-743c-acc8-1042ef11f19c', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 3, '01a2d9d9-a9d2-723c-916c-bb9928609d49', 'add', '{"id":"01a2d9d9-a9b9-78b1-a90c-090f6453c74a","text":"exhausted","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250440984, 1483591250440984, 1483591250491694, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aa03-7b1c-939e-a673b82e41ad', '01a2d9d9-aa05-706c-a455-feeef522bbeb', 1, '', 'run_many', '[{"text":"keyed list, finished"},{"text":"keyed list, given up","fault":"give up"},{"text":"keyed list, postponed","fault":"postpone"}]', 'client', 'keyed list, finished', '603e6b0cd01b5a66043d74d308243e08c4dbd0e822bb325f9446b38a7853aa5b', 1, 2, 1483591250440984, 1483591250440984, 1483591250604072, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aa20-775e-8de3-266b3c812883', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 4, '01a2d9d9-a9ff-743c-acc8-1042ef11f19c', 'add', '{"id":"01a2d9d9-a9c1-792b-a78d-c56ad6da4fa9","text":"retried by an operator","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250468166, 1483591250468166, 1483591250495045, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aa5b-7c2f-9789-f8ce08ec3883', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 5, '01a2d9d9-aa20-775e-8de3-266b3c812883', 'add', '{"id":"01a2d9d9-a9c7-7169-baff-4a06a4b777c5","text":"postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250526368, 1483591250526368, 1483591250542640, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aa5b-7c95-b582-41462b8ebb2f', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 6, '01a2d9d9-aa5b-7c2f-9789-f8ce08ec3883', 'add', '{"id":"01a2d9d9-a9e2-7538-a019-96fde66a38df","text":"keyed, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250526368, 1483591250526368, 1483591250550004, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aa89-78d5-979b-9f60ee91bb8a', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 7, '01a2d9d9-aa5b-7c95-b582-41462b8ebb2f', 'add', '{"id":"01a2d9d9-a9d9-7bb5-84ee-1b57bb3b5127","text":"keyed, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250573592, 1483591250573592, 1483591250586095, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aa89-79ce-9319-a4b55ca4b7e4', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 8, '01a2d9d9-aa89-78d5-979b-9f60ee91bb8a', 'add', '{"id":"01a2d9d9-a9d5-7671-8d05-d565b372d862","text":"keyed, finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250573592, 1483591250573592, 1483591250594696, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aabb-74fc-9f95-ac72a25d67d0', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 9, '01a2d9d9-aa89-79ce-9319-a4b55ca4b7e4', 'add', '{"id":"01a2d9d9-a9e9-720a-8a16-b5fc3efe9f06","text":"keyed, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250619441, 1483591250619441, 1483591250621237, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aac7-73a2-a635-9cfeed5f53b8', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 10, '01a2d9d9-aabb-74fc-9f95-ac72a25d67d0', 'add', '{"id":"01a2d9d9-a9f4-8000-9d44-abdba6282c8f","text":"list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250631527, 1483591250631527, 1483591250632920, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aac7-750b-b5eb-b69f225664c4', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 11, '01a2d9d9-aac7-73a2-a635-9cfeed5f53b8', 'add', '{"id":"01a2d9d9-aa03-8000-aae3-0a0d86905051","text":"keyed list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250632920, 1483591250632920, 1483591250640229, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aad1-7d0d-9c4b-50c1a9439470', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 12, '01a2d9d9-aac7-750b-b5eb-b69f225664c4', 'add', '{"id":"01a2d9d9-a9f4-8001-9d44-abdba6282c8f","text":"list, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250643197, 1483591250643197, 1483591250647852, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aadc-7e04-972f-94d475f22ec8', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 13, '01a2d9d9-aad1-7d0d-9c4b-50c1a9439470', 'add', '{"id":"01a2d9d9-a9f4-8002-9d44-abdba6282c8f","text":"list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250653104, 1483591250653104, 1483591250654335, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aae5-7aec-b0ef-9df29fc9c107', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 14, '01a2d9d9-aadc-7e04-972f-94d475f22ec8', 'add', '{"id":"01a2d9d9-a9f4-8003-9d44-abdba6282c8f","text":"list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250662793, 1483591250662793, 1483591250666567, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aae5-7b59-a232-0640fa7ca6dd', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 15, '01a2d9d9-aae5-7aec-b0ef-9df29fc9c107', 'add', '{"id":"01a2d9d9-a9fa-8000-90ed-6ccdef2cb66d","text":"keyed finished list 1","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250662793, 1483591250662793, 1483591250673644, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aaf8-7c97-8b00-08f23e66c7f6', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 16, '01a2d9d9-aae5-7b59-a232-0640fa7ca6dd', 'add', '{"id":"01a2d9d9-a9fa-8001-90ed-6ccdef2cb66d","text":"keyed finished list 2","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250681096, 1483591250681096, 1483591250683911, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ab00-74e5-8c2a-b4df9dadaee3', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 17, '01a2d9d9-aaf8-7c97-8b00-08f23e66c7f6', 'add', '{"id":"01a2d9d9-aa03-8001-aae3-0a0d86905051","text":"keyed list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250688449, 1483591250688449, 1483591250689634, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ab08-7c3e-a4e8-04fb83298e04', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 18, '01a2d9d9-ab00-74e5-8c2a-b4df9dadaee3', 'add', '{"id":"01a2d9d9-aa03-8002-aae3-0a0d86905051","text":"keyed list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250696920, 1483591250696920, 1483591250698095, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ae7c-78b8-ab1f-0720d62f4578', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 19, '01a2d9d9-ab08-7c3e-a4e8-04fb83298e04', 'add', '{"id":"01a2d9d9-a9b9-78b1-a90c-090f6453c74a","text":"exhausted","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483591251582052, 1483591251582052, 1483591251588138, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ae97-791a-806b-f51f42611372', '01a2d9d9-ae9b-740a-86ea-b61813072a4e', 1, '', 'run', '{"text":"rate: used it"}', 'client', NULL, NULL, 1, 2, 1483591251611559, 1483591251611559, 1483591251618066, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ae9d-7659-b829-6d2ca7b6ca0a', '01a2d9d9-aea1-7cdc-8d61-66a025c463ef', 1, '', 'run', '{"text":"backoff: failed once","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591251618066, 1483591251618066, 1483591251631686, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aea5-7af4-b261-e0d8cf2f78f5', '01a2d9d9-aea7-7a11-b972-5ba1a02af803', 1, '', 'run', '{"text":"stop: postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483591251623872, 1483591251623872, 1483591251643082, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aeb5-7c10-a3c7-4e55220eae8b', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 20, '01a2d9d9-ae7c-78b8-ab1f-0720d62f4578', 'add', '{"id":"01a2d9d9-ae97-791a-806b-f51f42611372","text":"rate: used it","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591251643082, 1483591251643082, 1483591251654542, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aec3-713d-943a-d3d9ed3793c2', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 21, '01a2d9d9-aeb5-7c10-a3c7-4e55220eae8b', 'add', '{"id":"01a2d9d9-ae9d-7659-b829-6d2ca7b6ca0a","text":"backoff: failed once","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591251654542, 1483591251654542, 1483591251668619, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-aedb-7acf-93d0-f7eada0a8ae2', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 22, '01a2d9d9-aec3-713d-943a-d3d9ed3793c2', 'add', '{"id":"01a2d9d9-aea5-7af4-b261-e0d8cf2f78f5","text":"stop: postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591251676040, 1483591251676040, 1483591251678019, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b364-7905-91d7-883c0292f6f7', '01a2d9d9-b365-76a3-9e59-058dde29f814', 1, '', 'run', '{"text":"rate: waiting"}', 'client', NULL, NULL, 1, 2, 1483591252838055, 1483591252838055, 1483591252842609, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b395-7a60-b8e7-a4ee7dd7a0a4', '01a2d9d9-b396-7352-8784-79474a95c265', 1, '', 'run', '{"text":"serial, running","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483591252886570, 1483591252886570, 1483591252890360, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b3a7-79e7-832a-f1efe0e4bdbe', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 23, '01a2d9d9-aedb-7acf-93d0-f7eada0a8ae2', 'add', '{"id":"01a2d9d9-b395-7a60-b8e7-a4ee7dd7a0a4","text":"serial, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591252903933, 1483591252903933, 1483591252906174, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b3ae-7c8d-a090-432c5723158b', '01a2d9d9-b3af-7f0f-b35c-5c5ff215cca5', 1, '', 'run', '{"text":"serial, low"}', 'client', NULL, NULL, 1, 2, 1483591252912509, 1483591252912509, 1483591252918918, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL),
('01a2d9d9-b3b4-73a5-8cc4-a213c97ed016', '01a2d9d9-b3b6-76e7-baa4-b2742b11a870', 1, '', 'run', '{"text":"serial, normal"}', 'client', NULL, NULL, 1, 2, 1483591252918918, 1483591252918918, 1483591252940783, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b3b9-7e32-9df3-c680586275b4', '01a2d9d9-b3ba-7dca-b393-9e4d3d190ea0', 1, '', 'run', '{"text":"serial, high"}', 'client', NULL, NULL, 1, 2, 1483591252923364, 1483591252923364, 1483591252927719, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2d9d9-b3ea-7e6a-8393-2b356f49a141', '01a2d9d9-b3eb-778a-a0b9-6611c1b180b3', 1, '', 'run', '{"text":"running its last attempt","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483591252971887, 1483591252971887, 1483591252973344, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b3fa-776e-983c-7ec8658c4e96', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 24, '01a2d9d9-b3a7-79e7-832a-f1efe0e4bdbe', 'add', '{"id":"01a2d9d9-b3ea-7e6a-8393-2b356f49a141","text":"running its last attempt","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591252986707, 1483591252986707, 1483591252988350, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b8a9-70bb-9ca4-eb8899dc3e5d', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 25, '01a2d9d9-b3fa-776e-983c-7ec8658c4e96', 'add', '{"id":"01a2d9d9-b3ea-7e6a-8393-2b356f49a141","text":"running its last attempt","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483591254185702, 1483591254185702, 1483591254189359, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b8b2-754a-8679-532e74682ac2', '01a2d9d9-b8b4-708a-bb4a-214134d16dfc', 1, '', 'run', '{"text":"keyed, running","fault":"hang"}', 'client', 'keyed, running', '8c47f3220e522359e9f7e7654346dfc1e843b7067db1ffe16f8f8a528a203cce', 1, 2, 1483591254196853, 1483591254196853, 1483591254200369, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b8c2-761b-9c97-015bc2c18bb0', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 26, '01a2d9d9-b8a9-70bb-9ca4-eb8899dc3e5d', 'add', '{"id":"01a2d9d9-b8b2-754a-8679-532e74682ac2","text":"keyed, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591254211621, 1483591254211621, 1483591254214222, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b8c9-7c6c-865a-a565a169a816', '01a2d9d9-b8cb-7b85-8142-06a24fb5c3b6', 1, '', 'run', '{"text":"waiting <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', NULL, NULL, 1, 2, 1483591254220597, 1483591254220597, 1483591254232881, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b8ce-7cf1-aed1-749276349d09', '01a2d9d9-b8d5-70f6-9202-e4a7fbc83957', 1, '', 'run', '{"text":"traced"}', 'client', NULL, NULL, 1, 2, 1483591254232881, 1483591254232881, 1483591254271523, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2d9d9-b8e6-7052-81db-17adb6d1b89f', '01a2d9d9-b8e6-7eee-935c-537e8075223f', 1, '', 'run', '{"text":"keyed, waiting"}', 'client', 'keyed, waiting', '3d7ea6e9d4daff821aa927621b89f89378bc91bf0c6e37774aa00a92acdc64b1', 1, 2, 1483591254247948, 1483591254247948, 1483591254288933, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b8ef-7753-a1c0-2986b93f69eb', '01a2d9d9-b8f1-752d-a93c-dddbf34edb9a', 1, '', 'run_many', '[{"text":"waiting twin"},{"text":"waiting twin"}]', 'client', NULL, NULL, 1, 2, 1483591254257725, 1483591254257725, 1483591254301903, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b92d-7a5b-affe-035963655b47', '01a2d9d9-b92e-7f40-a716-5657d7f6daf0', 1, '', 'run', '{"text":"cancelled"}', 'client', NULL, NULL, 0, 2, 1483591254320533, 1483594854320533, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b949-79dc-889b-cc217d802743', '01a2d9d9-b94a-7a2f-8539-a53c6403874c', 1, '', 'run', '{"text":"delayed"}', 'client', NULL, NULL, 0, 2, 1483591254346933, 1483594854346933, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b94c-7117-a090-6c61701d663c', '01a2d9d9-b94c-7c4c-a63a-1fd06601ead1', 1, '', 'run', '{"text":"delay: in a queue"}', 'client', NULL, NULL, 0, 2, 1483591254349488, 1483594854349488, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b94f-7c4f-a2c4-9238f86e10df', '01a2d9d9-b950-7325-a682-dffd44ea51e5', 1, '', 'run', '{"text":"keyed, delayed"}', 'client', 'keyed, delayed', '10a74dab8939551fe004dc6cf553526c2212ab1300f2886c6d3f575553bd3ea4', 0, 2, 1483591254352794, 1483594854352794, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b951-7d1e-be4e-4ed1c33efb79', '01a2d9d9-b952-7523-89d5-2b3255f5033d', 1, '', 'run_many', '[{"text":"keyed delayed list 1"},{"text":"keyed delayed list 2"}]', 'client', 'keyed delayed list 1', '94c2a9599b4973fa0cad642e022b23475bdfa71d5b5a6494a0a6fce8fafb9247', 0, 2, 1483591254354653, 1483594854354653, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b953-7b20-ace0-19bb33afb4b5', '01a2d9d9-b954-71c9-b9df-703063e6a603', 1, '', 'run', '{"text":"in the future"}', 'client', NULL, NULL, 0, 2, 1483591254356285, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b955-71d7-903f-f88a1df2dc61', '01a2d9d9-b955-7847-9923-9d3a20d6869a', 1, '', 'run', '{"text":"keyed, in the future"}', 'client', 'keyed, in the future', '1668037bc653e43a3b5be3bff27104452a56b400ce08737ee433ddfaf6ce5abb', 0, 2, 1483591254357735, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b957-7920-8598-373cc9aa370f', '01a2d9d9-b958-7106-8e85-8525d22de3b7', 1, '', 'run_many', '[{"text":"future list 1"},{"text":"future list 2"}]', 'client', NULL, NULL, 0, 2, 1483591254360351, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b95a-71f1-ac03-d729e5384aff', '01a2d9d9-b95b-78f7-adfe-d6011d014ea0', 1, '', 'emit_job', '{"Text":"emitted","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483591254363783, 1483591254363783, 1483591254365730, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b962-7077-999a-acd94ccb8981', '01a2d9d9-b95b-78f7-adfe-d6011d014ea0', 2, '01a2d9d9-b95a-71f1-ac03-d729e5384aff', 'emit_job', '{"Text":"emitted with a delay","Keyed":false,"Delay":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591254370691, 1483591254370691, 1483591254373634, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b967-7943-9186-a25cad20a464', '01a2d9d9-b95b-78f7-adfe-d6011d014ea0', 3, '01a2d9d9-b962-7077-999a-acd94ccb8981', 'emit_job', '{"Text":"keyed, emitted","Keyed":true,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483591254375878, 1483591254375878, 1483591254378053, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b96c-7bbd-88cc-0fcf7bdadb50', '01a2d9d9-b96e-7695-af0e-75caafdfd5b7', 1, '', 'emit_job', '{"Text":"emitted by an actor that is gone","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483591254382859, 1483591254382859, 1483591254387057, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b98e-7159-9fcc-99d988309292', '01a2d9d9-b98f-7328-8585-9a7912fe44c5', 1, '', 'replace', '{"next":{"input":{"text":"key finished 🙂"}}}', 'client', NULL, NULL, 1, 2, 1483591254415876, 1483591254415876, 1483591254419323, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b992-7117-b51a-3ce972810e13', '01a2d9d9-b993-70be-8af7-36b19ca5e3f0', 1, '', 'replace', '{"next":{"input":{"text":"key given up","fault":"give up"}}}', 'client', NULL, NULL, 1, 2, 1483591254419323, 1483591254419323, 1483591254429919, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b997-7d53-a7b3-6ecb9599c247', '01a2d9d9-b998-7510-825d-016f6a4f2781', 1, '', 'replace', '{"next":{"input":{"text":"key postponed","fault":"postpone"}}}', 'client', NULL, NULL, 1, 2, 1483591254424575, 1483591254424575, 1483591254439001, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b9a8-7633-bb75-fb67a674a3fa', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 27, '01a2d9d9-b8c2-761b-9c97-015bc2c18bb0', 'add', '{"id":"01a2d9d9-b98e-7159-9fcc-99d988309292","text":"key finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591254444763, 1483591254444763, 1483591254448592, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b9ab-7016-869d-707f58397add', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 28, '01a2d9d9-b9a8-7633-bb75-fb67a674a3fa', 'add', '{"id":"01a2d9d9-b992-7117-b51a-3ce972810e13","text":"key given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591254444763, 1483591254444763, 1483591254452338, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b9ce-7ce6-ab0c-4f10d2b2da74', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 29, '01a2d9d9-b9ab-7016-869d-707f58397add', 'add', '{"id":"01a2d9d9-b997-7d53-a7b3-6ecb9599c247","text":"key postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591254479039, 1483591254479039, 1483591254480594, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b9de-799a-a799-bc4ef1356fa8', '01a2d9d9-b9df-71e8-b649-e4790e1b0842', 1, '', 'replace', '{"next":{"input":{"text":"key running","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1483591254495458, 1483591254495458, 1483591254497125, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b9ea-7870-b171-11a9b2eb1aef', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 30, '01a2d9d9-b9ce-7ce6-ab0c-4f10d2b2da74', 'add', '{"id":"01a2d9d9-b9de-799a-a799-bc4ef1356fa8","text":"key running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591254506703, 1483591254506703, 1483591254508442, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b9ed-7d8e-bf8b-89fb95a8702b', '01a2d9d9-b9ef-73de-9173-829f8becc2ad', 1, '', 'replace', '{"next":{"input":{"text":"key replaced while it runs, first","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1483591254511479, 1483591254511479, 1483591254512697, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b9fa-7f10-8694-8c7004808f50', '01a2d9d9-a9bc-7cdd-aceb-f7c035dab6f2', 31, '01a2d9d9-b9ea-7870-b171-11a9b2eb1aef', 'add', '{"id":"01a2d9d9-b9ed-7d8e-bf8b-89fb95a8702b","text":"key replaced while it runs, first","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591254523168, 1483591254523168, 1483591254525062, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b9fe-7ee0-8c2b-be7ead55ca8b', '01a2d9d9-b9ef-73de-9173-829f8becc2ad', 2, '01a2d9d9-b9ed-7d8e-bf8b-89fb95a8702b', 'replace', '{"next":{"input":{"text":"key replaced while it runs, second"}}}', 'client', NULL, NULL, 1, 2, 1483591254527450, 1483591254527450, 1483591254535260, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba01-7002-bc58-fce1635c80fa', '01a2d9d9-ba02-71d8-99b6-f806d1d1061e', 1, '', 'replace', '{"next":{"input":{"text":"key waiting, <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}}}', 'client', NULL, NULL, 1, 2, 1483591254530490, 1483591254530490, 1483591254545494, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba06-787c-a545-db5c4b5fd936', '01a2d9d9-ba07-706d-89ae-2c12636c0860', 1, '', 'replace', '{"next":{"input":{"text":"key moved, first"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1483591254535260, 1483591254535260, 1483591254562130, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba09-7af2-a6f8-93fc43858a20', '01a2d9d9-ba07-706d-89ae-2c12636c0860', 2, '01a2d9d9-ba06-787c-a545-db5c4b5fd936', 'replace', '{"next":{"input":{"text":"key moved, second"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591254538854, 1483591254538854, 1483591254566166, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba0a-7d20-bab2-802adbad76ce', '01a2d9d9-b9ef-73de-9173-829f8becc2ad', 3, '01a2d9d9-b9fe-7ee0-8c2b-be7ead55ca8b', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1483591254538656, 1483591254538656, 1483591254573200, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba10-73f4-a633-a615b49d83e8', '01a2d9d9-ba10-7e78-aa58-f36cff0a9e4d', 1, '', 'replace', '{"next":{"input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1483591254545494, 1483591254545494, 1483591254590002, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba16-7def-900e-95a9c7b32dc7', '01a2d9d9-ba17-7469-a21b-3f83c7695652', 1, '', 'replace', '{"next":{"input":{"text":"key cancelled"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591254551477, 1483591254551477, 1483591254602993, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba19-751d-8f2e-0adae5927680', '01a2d9d9-ba1b-704a-9c5b-951805d0f8a4', 1, '', 'replace', '{"next":{"input":{"text":"key with an unhandled cancel"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591254555992, 1483591254555992, 1483591254616798, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba21-767a-8cb9-8d07ea878404', '01a2d9d9-ba21-7bbb-a608-4be1f3781f31', 1, '', 'replace', '{"next":{"input":{"text":"key with an unhandled call, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591254562130, 1483591254562130, 1483591254628515, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba25-766c-b76a-93d12e25d2dc', '01a2d9d9-ba25-7d26-a0da-0d9a4a39d88f', 1, '', 'replace', '{"next":{"input":{"text":"key for the new process, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591254566166, 1483591254566166, 1483591254633097, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba28-7419-944d-643d76fc25e8', '01a2d9d9-ba17-7469-a21b-3f83c7695652', 2, '01a2d9d9-ba16-7def-900e-95a9c7b32dc7', 'replace', '{}', 'client', NULL, NULL, 1, 2, 1483591254568546, 1483591254568546, 1483591254607273, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba2b-77e8-a90c-64465105e1f9', '01a2d9d9-b95b-78f7-adfe-d6011d014ea0', 4, '01a2d9d9-b967-7943-9186-a25cad20a464', 'emit_key_job', '{"text":"key emitted"}', 'client', NULL, NULL, 1, 2, 1483591254571973, 1483591254571973, 1483591254579975, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba7b-7aad-9136-88a9cbc3c336', '01a2d9d9-ba7c-77b3-9be8-b5df890050ff', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591254652800, 1483591254652800, 1483591254657046, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba82-786b-ada3-f956391857aa', '01a2d9d9-ba83-7877-bae8-344c492dd388', 1, '', 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483591254659884, 1483591254659884, 1483591254661132, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba94-7593-a82c-7d55eb31e529', '01a2d9d9-b9ef-73de-9173-829f8becc2ad', 4, '01a2d9d9-ba0a-7d20-bab2-802adbad76ce', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1483591254676294, 1483591254676294, 1483591254688737, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ba97-78e3-8dbb-0e8a90e21489', '01a2d9d9-ba9e-7bde-9bbe-12843f92da0f', 1, '', 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1483591254687122, 1483591254687122, 1483591254694810, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-baab-768c-ba79-afd114b69019', '01a2d9d9-baad-70a2-bb85-a06970f072c5', 1, '', 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1483591254701651, 1483591254701651, 1483591254704143, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2d9d9-bab2-7300-a816-ca1b1e9df624', '01a2d9d9-bab3-79a9-b304-19c147522fb6', 1, '', 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1483591254710207, 1483591254710207, 1483591254712014, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bab9-7859-8e4c-bcc868a8b198', '01a2d9d9-ba7c-77b3-9be8-b5df890050ff', 2, '01a2d9d9-ba7b-7aad-9136-88a9cbc3c336', 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1483591254713767, 1483591254713767, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-babb-74d0-a933-696a12302053', '01a2d9d9-ba7c-77b3-9be8-b5df890050ff', 3, '01a2d9d9-bab9-7859-8e4c-bcc868a8b198', 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1483591254715816, 1483591254715816, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-babd-7722-aa6c-0feb45537313', '01a2d9d9-ba7c-77b3-9be8-b5df890050ff', 4, '01a2d9d9-babb-74d0-a933-696a12302053', 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1483591254717837, 1483591254717837, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bac0-7706-8e13-794ddde42de1', '01a2d9d9-bab3-79a9-b304-19c147522fb6', 2, '01a2d9d9-bab2-7300-a816-ca1b1e9df624', 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1483591254720850, 1483591254720850, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bac5-72ba-9abe-18843db89294', '01a2d9d9-bab3-79a9-b304-19c147522fb6', 3, '01a2d9d9-bac0-7706-8e13-794ddde42de1', 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1483591254725494, 1483591254725494, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bac8-712f-901f-6e85cb42bd01', '01a2d9d9-bab3-79a9-b304-19c147522fb6', 4, '01a2d9d9-bac5-72ba-9abe-18843db89294', 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1483591254729068, 1483591254729068, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bacb-7483-b925-6ba9a799c819', '01a2d9d9-bacc-74c2-9f87-23b07f14cfd2', 1, '', 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1483591254732549, 1483591254732549, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bacd-763c-978f-efa3174120e3', '01a2d9d9-bace-721f-87f8-4a7067aabe36', 1, '', 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1483591254734839, 1483591254734839, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2d9d9-bad1-73c8-be86-0474458fdbd3', '01a2d9d9-bad2-7295-a4db-2be2084de297', 1, '', 'run', '{"text":"starting"}', 'client', NULL, NULL, 0, 2, 1483591254738489, 1483591254738489, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bae2-79ba-acbe-26343365538b', '01a2d9d9-bae7-7203-87b4-58aa2fe09668', 1, '', 'run', '{"text":"unstarted"}', 'client', NULL, NULL, 0, 2, 1483591254765365, 1483591254765365, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-baf0-79de-85a1-8be81045e69c', '01a2d9d9-baf2-7a14-8521-7a256013bac7', 1, '', 'run', '{"text":"keyed, unstarted"}', 'client', 'keyed, unstarted', 'f9b4e623d3abe4654437045ca3c9dfad9e9a25cf0f6a51e74fe6cbd3e56a7fe9', 0, 2, 1483591254771412, 1483591254771412, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-baf7-77d1-8993-267d837279fb', '01a2d9d9-baf9-7254-a34b-783dddc065d1', 1, '', 'run_many', '[{"text":"unstarted list 1"},{"text":"unstarted list 2"}]', 'client', NULL, NULL, 0, 2, 1483591254777361, 1483591254777361, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bafc-7d2d-9cab-8dbd7c8eef2c', '01a2d9d9-bafe-711f-8fa6-0a22e603de70', 1, '', 'run', '{"text":"in a transaction"}', 'client', NULL, NULL, 0, 2, 1483591254783171, 1483591254783171, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bb01-7621-90d3-0f5f396876f7', '01a2d9d9-bb02-7338-90e3-969726f68f0d', 1, '', 'run', '{"text":"keyed, in a transaction"}', 'client', 'keyed, in a transaction', '844d081812e553ecb4880127cea56b174af34d9a8991eeb505669db6e84d1de0', 0, 2, 1483591254787589, 1483591254787589, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bb06-750f-91b6-051c400d4b20', '01a2d9d9-bb08-79c1-bdfe-4fa69ceee428', 1, '', 'run_many', '[{"text":"list in a transaction 1"},{"text":"list in a transaction 2"}]', 'client', NULL, NULL, 0, 2, 1483591254794779, 1483591254794779, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bb09-74e1-9dec-66dd64e3f60f', '01a2d9d9-b9ef-73de-9173-829f8becc2ad', 5, '01a2d9d9-ba94-7593-a82c-7d55eb31e529', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 0, 2, 1483591254792875, 1483591254792875, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bb0d-7a8e-b70c-41db029a24af', '01a2d9d9-ba21-7bbb-a608-4be1f3781f31', 2, '01a2d9d9-ba21-767a-8cb9-8d07ea878404', 'replace', '{"next":{"input":{"text":"key with an unhandled call, second"}}}', 'client', NULL, NULL, 0, 2, 1483591254798823, 1483591254798823, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bb11-78cb-956f-ff169ed71150', '01a2d9d9-ba1b-704a-9c5b-951805d0f8a4', 2, '01a2d9d9-ba19-751d-8f2e-0adae5927680', 'replace', '{}', 'client', NULL, NULL, 0, 2, 1483591254803924, 1483591254803924, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-bb17-747d-9357-80b8db31467b', '01a2d9d9-bb18-76ed-89a2-20048284f108', 1, '', 'replace', '{"next":{"input":{"text":"key in a transaction"}}}', 'client', NULL, NULL, 0, 2, 1483591254809512, 1483591254809512, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep_paused (`instance_id`, `paused_at`) VALUES
('01a2d9d9-9f90-7363-bd54-8b32053efd4e', 1483591247784753),
('01a2d9d9-9fa0-79be-855e-36a8e1dcf836', 1483591247787766),
('01a2d9d9-a954-72fe-bcb4-834da2e416c6', 1483591250264321),
('01a2d9d9-a978-7e6b-a92b-4fd139f05957', 1483591250303241);
INSERT INTO lockstep_processes (`id`, `kind`, `host`, `pid`, `metadata`, `started_at`, `beat_at`, `stopped_at`, `watched_until`, `questions`, `state`) VALUES
('01a2d9d9-9f55-75d5-b521-27b4464a0c91', 'runtime', 'example', 23279, '{"types":"4ae864887e82","run":"running","schedules":["4583e2cef2a5","97f24b38ce2c"],"main":"github.com/lockstep-go/lockstep/app","executable":"lX0gFVECyQwyF2QW"}', 1483591247718624, 1483591254760393, NULL, 0, NULL, 'running');
INSERT INTO lockstep_queued (`instance_id`, `sequence`, `message_id`) VALUES
('01a2d9d9-a4d7-7d61-b729-76ab912b4f5b', 4, '01a2d9d9-a4e5-71c3-b60d-f3a3d7a1f24f'),
('01a2d9d9-a515-7919-95af-0c42f67de787', 2, '01a2d9d9-a517-7a38-8de6-bdc2c101e544'),
('01a2d9d9-a939-7501-8422-b475e0c33d79', 3, '01a2d9d9-a940-7a53-8362-ee9912e7e29c'),
('01a2d9d9-a943-7315-876f-3a7a19922ea8', 2, '01a2d9d9-a944-78d7-b426-22e211fdfd32'),
('01a2d9d9-a946-7e25-bd84-556010704b6d', 2, '01a2d9d9-a948-7034-be8f-aeb11b33e411'),
('01a2d9d9-a978-7e6b-a92b-4fd139f05957', 3, '01a2d9d9-a982-77fb-8ae0-c4e58d3ad4c5'),
('01a2d9d9-a978-7e6b-a92b-4fd139f05957', 4, '01a2d9d9-a984-7174-80a5-1f5b48981404'),
('01a2d9d9-a978-7e6b-a92b-4fd139f05957', 5, '01a2d9d9-a985-79b3-8ce3-3cfbb10101ec'),
('01a2d9d9-ba7c-77b3-9be8-b5df890050ff', 3, '01a2d9d9-babb-74d0-a933-696a12302053'),
('01a2d9d9-ba7c-77b3-9be8-b5df890050ff', 4, '01a2d9d9-babd-7722-aa6c-0feb45537313'),
('01a2d9d9-bab3-79a9-b304-19c147522fb6', 3, '01a2d9d9-bac5-72ba-9abe-18843db89294'),
('01a2d9d9-bab3-79a9-b304-19c147522fb6', 4, '01a2d9d9-bac8-712f-901f-6e85cb42bd01');
INSERT INTO lockstep_queue_limits (`queue`, `partition_key`, `full_at`, `stopped_until`) VALUES
('hourly', '', 0, 0),
('hourly', '/backoff', 1483594851645065, 0),
('hourly', '/rate', 1483594851631850, 0),
('hourly', '/stop', 1483594851671035, 1483594851680788),
('mails', '', 0, 0),
('mails', '/ann', 1483594849144653, 0),
('mails', '/zoë', 1483594849144653, 0),
('one_by_one', '', 0, 0);
INSERT INTO lockstep_ready (`instance_id`, `actor_type`, `priority`, `due_at`) VALUES
('01a2d9d9-9f90-7363-bd54-8b32053efd4e', 'log', 0, 9223372036854775807),
('01a2d9d9-9fa0-79be-855e-36a8e1dcf836', 'log', 0, 9223372036854775807),
('01a2d9d9-a939-7501-8422-b475e0c33d79', 'log', 0, 1483594850237524),
('01a2d9d9-a943-7315-876f-3a7a19922ea8', 'log', 0, 7258215845678901),
('01a2d9d9-a946-7e25-bd84-556010704b6d', 'log', 0, 1483595487024924),
('01a2d9d9-a978-7e6b-a92b-4fd139f05957', 'log', 0, 9223372036854775807),
('01a2d9d9-b94a-7a2f-8539-a53c6403874c', 'job:plain', 0, 1483594854346933),
('01a2d9d9-b94c-7c4c-a63a-1fd06601ead1', 'job:limited', 0, 1483594854349488),
('01a2d9d9-b950-7325-a682-dffd44ea51e5', 'job:plain', 0, 1483594854352794),
('01a2d9d9-b952-7523-89d5-2b3255f5033d', 'job:plain', 0, 1483594854354653),
('01a2d9d9-b954-71c9-b9df-703063e6a603', 'job:plain', 0, 7258215845678901),
('01a2d9d9-b955-7847-9923-9d3a20d6869a', 'job:plain', 0, 7258215845678901),
('01a2d9d9-b958-7106-8e85-8525d22de3b7', 'job:plain', 0, 7258215845678901),
('01a2d9d9-b9ef-73de-9173-829f8becc2ad', 'job:with_key', 0, 1483591254792875),
('01a2d9d9-ba1b-704a-9c5b-951805d0f8a4', 'job:with_key', 0, 1483591254803924),
('01a2d9d9-ba21-7bbb-a608-4be1f3781f31', 'job:with_key', 0, 1483591254798823),
('01a2d9d9-bab3-79a9-b304-19c147522fb6', 'log', 0, 1483591254720850),
('01a2d9d9-bacc-74c2-9f87-23b07f14cfd2', 'log', 0, 1483591254732549),
('01a2d9d9-bace-721f-87f8-4a7067aabe36', 'log', 0, 1483591254734839),
('01a2d9d9-bae7-7203-87b4-58aa2fe09668', 'job:plain', 0, 1483591254765365),
('01a2d9d9-baf2-7a14-8521-7a256013bac7', 'job:plain', 0, 1483591254771412),
('01a2d9d9-baf9-7254-a34b-783dddc065d1', 'job:plain', 0, 1483591254777361),
('01a2d9d9-bafe-711f-8fa6-0a22e603de70', 'job:plain', 0, 1483591254783171),
('01a2d9d9-bb02-7338-90e3-969726f68f0d', 'job:plain', 0, 1483591254787589),
('01a2d9d9-bb08-79c1-bdfe-4fa69ceee428', 'job:plain', 0, 1483591254794779),
('01a2d9d9-bb18-76ed-89a2-20048284f108', 'job:with_key', 0, 1483591254809512);
INSERT INTO lockstep_reminders (`instance_id`, `operation`, `reminder_key`, `actor_type`, `arguments`, `period`, `calendar`, `catch_up`, `next_at`, `due_at`, `tries`) VALUES
('01a2d9d9-9f95-768d-848e-f8dc9ad577ba', 'due', '4583e2cef2a5', 'lockstep:schedule', '"4583e2cef2a5"', 0, 'Europe/Berlin 0 9 1 4 *', 'latest', 1491202800000000, 1491202800000000, 0),
('01a2d9d9-9f99-728b-914e-a7adb9d19b31', 'due', '97f24b38ce2c', 'lockstep:schedule', '"97f24b38ce2c"', 0, 'UTC 30 3 14 7 *', 'latest', 1500175800000000, 1500175800000000, 0),
('01a2d9d9-a4f8-7c14-89de-39b876475b8d', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483606800000000, 1483606800000000, 0),
('01a2d9d9-a966-7d1a-98f2-6253bb02ec1f', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1483594850280405, 1483594850280405, 0),
('01a2d9d9-a96a-7459-83c7-deb37b76298b', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1483594850283657, 1483594850283657, 0),
('01a2d9d9-a96d-7481-9616-6a96eceb3fb6', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2d9d9-a96d-7481-9616-6a96eceb3fb6', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
('01a2d9d9-a96d-7481-9616-6a96eceb3fb6', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2d9d9-ba07-706d-89ae-2c12636c0860', 'run', '', 'job:with_key', '{"text":"key moved, second"}', 0, '', 'latest', 1483594854538854, 1483594854538854, 0),
('01a2d9d9-ba10-7e78-aa58-f36cff0a9e4d', 'run', '', 'job:with_key', '{"text":"key in the future"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2d9d9-ba1b-704a-9c5b-951805d0f8a4', 'run', '', 'job:with_key', '{"text":"key with an unhandled cancel"}', 0, '', 'latest', 1483594854555992, 1483594854555992, 0),
('01a2d9d9-ba21-7bbb-a608-4be1f3781f31', 'run', '', 'job:with_key', '{"text":"key with an unhandled call, first"}', 0, '', 'latest', 1483594854562130, 1483594854562130, 0),
('01a2d9d9-ba25-7d26-a0da-0d9a4a39d88f', 'run', '', 'job:with_key', '{"text":"key for the new process, first"}', 0, '', 'latest', 1483594854566166, 1483594854566166, 0);
INSERT INTO lockstep_revocations (`position`, `id`, `principal`, `session`, `actor`, `revoked_at`) VALUES
(0, '', '', '', '', 0),
(1, '01a2d9d9-a50c-7d0e-b978-b636ee0f9ed6', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1483591249165321),
(2, '01a2d9d9-a50e-7341-8980-485d7f13e44b', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1483591249166597),
(3, '01a2d9d9-a50f-77d9-8142-804cb9ebb3a7', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1483591249167832);
INSERT INTO lockstep_row_changes (`source`, `session`, `n`) VALUES
('sales', 2429, 1063200),
('sales/rows', 2428, 1324097);
INSERT INTO lockstep_runs (`instance_id`, `id`, `actor_type`, `actor_id`, `workflow`, `status`, `result`, `rejection`, `error_kind`, `error_text`, `first_sequence`, `history_id`, `started_at`, `ended_at`) VALUES
('01a2d9d9-a4ef-7123-a2bb-cd76b1dfde46', '01a2d9d9-a4ee-73e4-ab9b-b53322d94bde', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1483591249136847, NULL);
INSERT INTO lockstep_schema_migrations (`version`, `identity`, `installation`, `installed_at`, `holder`, `held_until`) VALUES
(1, 'lockstep-go/mysql', '01a2d9d9-9f02-702d-b725-182763089cfc', 1483591247688294, '', 0),
(2, 'lockstep-go/mysql', '01a2d9d9-9f48-7b43-8b79-9408f3284e2c', 1483591247690854, '', 0);
INSERT INTO lockstep_sends (`position`, `id`, `instance_id`, `message_id`, `target_type`, `target_id`, `operation`, `arguments`, `idempotency_key`, `fingerprint`, `max_attempts`, `available_at`, `due_at`, `tries`, `meta`, `caller`, `priority`) VALUES
(10, '01a2d9d9-a99f-7b79-b945-60e6f891e013', '01a2d9d9-a996-7efd-a289-4635ee59f8b1', '01a2d9d9-a99c-738d-8ff5-72f6dda82752', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483591250335995, 1483591250335995, 0, NULL, NULL, 0),
(11, '01a2d9d9-a9a5-703b-9021-a9b6235adc0c', '01a2d9d9-a996-7efd-a289-4635ee59f8b1', '01a2d9d9-a9a2-7c9b-a6e6-98cfd4b751ca', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1483591250341639, 0, NULL, NULL, 0),
(12, '01a2d9d9-a9aa-7c78-9d94-f003ca27959c', '01a2d9d9-a996-7efd-a289-4635ee59f8b1', '01a2d9d9-a9a8-7773-b996-55bf4731af97', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1483591250347594, 1483591250347594, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
(13, '01a2d9d9-b95d-749c-a9bb-adbac9c1d146', '01a2d9d9-b95b-78f7-adfe-d6011d014ea0', '01a2d9d9-b95a-71f1-ac03-d729e5384aff', 'job:plain', '01a2d9d9-b95a-71f1-ac03-d729e5384aff-0', 'run', '{"text":"emitted"}', NULL, NULL, 2, 1483591254365730, 1483591254365730, 0, NULL, NULL, 0),
(14, '01a2d9d9-b965-7571-8c5d-67ecce7a7bd0', '01a2d9d9-b95b-78f7-adfe-d6011d014ea0', '01a2d9d9-b962-7077-999a-acd94ccb8981', 'job:plain', '01a2d9d9-b962-7077-999a-acd94ccb8981-0', 'run', '{"text":"emitted with a delay"}', NULL, NULL, 2, 1483594854373634, 1483591254373634, 0, NULL, NULL, 0),
(15, '01a2d9d9-b969-758f-ae5c-5ce12637d752', '01a2d9d9-b95b-78f7-adfe-d6011d014ea0', '01a2d9d9-b967-7943-9186-a25cad20a464', 'job:plain', 'key-fcb0d2052fbf81a6f0046126e9a822e6', 'run', '{"text":"keyed, emitted"}', 'keyed, emitted', 'c67420a852ecca02da4f10bbf314db2c24662587b69d007c50dd9e678461ce79', 2, 1483591254378053, 1483591254378053, 0, NULL, NULL, 0),
(16, '01a2d9d9-b972-76f1-9dec-3720afa1a7c4', '01a2d9d9-b96e-7695-af0e-75caafdfd5b7', '01a2d9d9-b96c-7bbd-88cc-0fcf7bdadb50', 'job:plain', '01a2d9d9-b96c-7bbd-88cc-0fcf7bdadb50-0', 'run', '{"text":"emitted by an actor that is gone"}', NULL, NULL, 2, 1483591254387057, 0, 0, NULL, NULL, 0),
(17, '01a2d9d9-ba33-78b4-b5bb-f369ed923c10', '01a2d9d9-b95b-78f7-adfe-d6011d014ea0', '01a2d9d9-ba2b-77e8-a90c-64465105e1f9', 'job:with_key', 'for-key emitted', 'replace', '{"next":{"input":{"text":"key emitted"}}}', NULL, NULL, 2, 1483591254579975, 1483591254579975, 0, NULL, NULL, 0),
(2, '01a2d9d9-a988-79ff-aa5e-058fc0d89a3d', '01a2d9d9-a987-79c0-92cd-c9add5f5640f', '01a2d9d9-a987-733a-97f3-3361e6d606c9', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1483591250312763, 1483595213763769, 1, NULL, NULL, 0),
(3, '01a2d9d9-a988-7a08-9032-9555a473c4de', '01a2d9d9-a987-79c0-92cd-c9add5f5640f', '01a2d9d9-a987-733a-97f3-3361e6d606c9', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1483591250312763, 9223372036854775807, 0, NULL, NULL, 0),
(4, '01a2d9d9-a98c-73f6-9a25-c66e89d1959d', '01a2d9d9-a987-79c0-92cd-c9add5f5640f', '01a2d9d9-a98a-7239-8e50-b20edb380879', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1483591250316756, 9223372036854775807, 0, NULL, NULL, 0),
(5, '01a2d9d9-a993-7ca1-962a-4f432f2227c4', '01a2d9d9-a987-79c0-92cd-c9add5f5640f', '01a2d9d9-a992-7496-8ddc-5d1ceec397bb', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1483591250323935, 1483591250323935, 0, NULL, NULL, 0),
(6, '01a2d9d9-a998-7d01-84de-3ae76c729e11', '01a2d9d9-a996-7efd-a289-4635ee59f8b1', '01a2d9d9-a995-763d-a8b9-ed0e81bc4230', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1483591250329048, 1483591250329048, 0, NULL, NULL, 0),
(7, '01a2d9d9-a998-7d0d-85c0-ce1865a8d722', '01a2d9d9-a996-7efd-a289-4635ee59f8b1', '01a2d9d9-a995-763d-a8b9-ed0e81bc4230', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1483591250329048, 1483591250329048, 0, NULL, NULL, 0),
(8, '01a2d9d9-a998-7d15-b400-a48d0abf852b', '01a2d9d9-a996-7efd-a289-4635ee59f8b1', '01a2d9d9-a995-763d-a8b9-ed0e81bc4230', 'log', 'receiver', 'add', '{"text":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1483591250329048, 1483591250329048, 0, NULL, NULL, 0),
(9, '01a2d9d9-a99f-7b66-8be1-646004c89063', '01a2d9d9-a996-7efd-a289-4635ee59f8b1', '01a2d9d9-a99c-738d-8ff5-72f6dda82752', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483591250335995, 1483591250335995, 0, NULL, NULL, 0);
INSERT INTO lockstep_tombstones (`instance_id`, `message_id`) VALUES
('01a2d9d9-a4d7-7d61-b729-76ab912b4f5b', '01a2d9d9-a4da-7420-9f42-96abe7b2bdcf'),
('01a2d9d9-a4d7-7d61-b729-76ab912b4f5b', '01a2d9d9-a4e5-71c3-b60d-f3a3d7a1f24f'),
('01a2d9d9-b92e-7f40-a716-5657d7f6daf0', '01a2d9d9-b92d-7a5b-affe-035963655b47'),
('01a2d9d9-b96e-7695-af0e-75caafdfd5b7', '01a2d9d9-b96c-7bbd-88cc-0fcf7bdadb50');
INSERT INTO lockstep_writes (`id`, `digest`, `expires_at`, `result`) VALUES
('jobs', '', 4952551254780558, 'null'),
('keys', '', 4952551254806787, 'null'),
('the key', 'first', 4952551249162198, '"first by Zoë"');
COMMIT;
CREATE PROCEDURE `lockstep_mark_changed`(IN name VARBINARY(255))
BEGIN
  DECLARE EXIT HANDLER FOR 1146 BEGIN END;
  INSERT INTO lockstep_row_changes (source, session, n) VALUES (name, CONNECTION_ID(), 1 + FLOOR(RAND() * 1048576))
    ON DUPLICATE KEY UPDATE n = n + 1 + FLOOR(RAND() * 1048576);
END;
CREATE TRIGGER lockstep_live_sales_delete_3054b502 AFTER DELETE ON `sales` FOR EACH ROW
BEGIN
  DECLARE EXIT HANDLER FOR 1146, 1054 BEGIN END;
  IF NOT (@lockstep_live_sales_delete_3054b502 <=> NOW(6)) THEN
    INSERT INTO lockstep_row_changes (source, session, n) VALUES ('sales/rows', CONNECTION_ID(), 1 + FLOOR(RAND() * 1048576))
    ON DUPLICATE KEY UPDATE n = n + 1 + FLOOR(RAND() * 1048576);
    SET @lockstep_live_sales_delete_3054b502 = NOW(6);
  END IF;
END;
CREATE TRIGGER lockstep_live_sales_id_delete_9888225f AFTER DELETE ON `sales` FOR EACH ROW
BEGIN
  DECLARE k LONGTEXT CHARACTER SET latin1 COLLATE latin1_bin;
  DECLARE tag VARBINARY(8);
  DECLARE EXIT HANDLER FOR 1146, 1054 BEGIN END;
  IF NOT (LEFT(@lockstep_live_sales_id_delete_9888225f, 26) <=> CAST(NOW(6) AS BINARY)) THEN
    SET @lockstep_live_sales_id_delete_9888225f = CAST(NOW(6) AS BINARY);
  END IF;
  IF RIGHT(@lockstep_live_sales_id_delete_9888225f, 1) <> '*' THEN
  SET k = CAST(CONCAT_WS('', OLD.`id`) AS BINARY);
  SET tag = IF(k REGEXP '[^ -~]', '*', CONCAT('#', LEFT(SHA2(LOWER(RTRIM(k)), 256), 7)));
  IF INSTR(@lockstep_live_sales_id_delete_9888225f, tag) = 0 THEN
    SET tag = IF(LENGTH(@lockstep_live_sales_id_delete_9888225f) < 26 + 256 * 8, tag, '*');
    INSERT INTO lockstep_key_changes (source, session, n, recent) VALUES (CONCAT('sales/id/#', SUBSTRING(tag, 8)), CONNECTION_ID(), 1 + FLOOR(RAND() * 1048576), IF(tag = '*', '', CONCAT(tag, LPAD(HEX(FLOOR(RAND() * 2147483648)), 8, '0'))))
    ON DUPLICATE KEY UPDATE n = n + VALUES(n),
    	recent = RIGHT(CONCAT(INSERT(recent, INSTR(recent, LEFT(VALUES(recent), 8)), 16, ''), VALUES(recent)), 256);
    SET @lockstep_live_sales_id_delete_9888225f = CONCAT(@lockstep_live_sales_id_delete_9888225f, tag);
  END IF;
  END IF;
END;
CREATE TRIGGER lockstep_live_sales_id_insert_bc6f4e86 AFTER INSERT ON `sales` FOR EACH ROW
BEGIN
  DECLARE k LONGTEXT CHARACTER SET latin1 COLLATE latin1_bin;
  DECLARE tag VARBINARY(8);
  DECLARE EXIT HANDLER FOR 1146, 1054 BEGIN END;
  IF NOT (LEFT(@lockstep_live_sales_id_insert_bc6f4e86, 26) <=> CAST(NOW(6) AS BINARY)) THEN
    SET @lockstep_live_sales_id_insert_bc6f4e86 = CAST(NOW(6) AS BINARY);
  END IF;
  IF RIGHT(@lockstep_live_sales_id_insert_bc6f4e86, 1) <> '*' THEN
  SET k = CAST(CONCAT_WS('', NEW.`id`) AS BINARY);
  SET tag = IF(k REGEXP '[^ -~]', '*', CONCAT('#', LEFT(SHA2(LOWER(RTRIM(k)), 256), 7)));
  IF INSTR(@lockstep_live_sales_id_insert_bc6f4e86, tag) = 0 THEN
    SET tag = IF(LENGTH(@lockstep_live_sales_id_insert_bc6f4e86) < 26 + 256 * 8, tag, '*');
    INSERT INTO lockstep_key_changes (source, session, n, recent) VALUES (CONCAT('sales/id/#', SUBSTRING(tag, 8)), CONNECTION_ID(), 1 + FLOOR(RAND() * 1048576), IF(tag = '*', '', CONCAT(tag, LPAD(HEX(FLOOR(RAND() * 2147483648)), 8, '0'))))
    ON DUPLICATE KEY UPDATE n = n + VALUES(n),
    	recent = RIGHT(CONCAT(INSERT(recent, INSTR(recent, LEFT(VALUES(recent), 8)), 16, ''), VALUES(recent)), 256);
    SET @lockstep_live_sales_id_insert_bc6f4e86 = CONCAT(@lockstep_live_sales_id_insert_bc6f4e86, tag);
  END IF;
  END IF;
END;
CREATE TRIGGER lockstep_live_sales_id_update_d3a1470d AFTER UPDATE ON `sales` FOR EACH ROW
BEGIN
  DECLARE k LONGTEXT CHARACTER SET latin1 COLLATE latin1_bin;
  DECLARE tag VARBINARY(8);
  DECLARE EXIT HANDLER FOR 1146, 1054 BEGIN END;
  IF NOT (LEFT(@lockstep_live_sales_id_update_d3a1470d, 26) <=> CAST(NOW(6) AS BINARY)) THEN
    SET @lockstep_live_sales_id_update_d3a1470d = CAST(NOW(6) AS BINARY);
  END IF;
  IF RIGHT(@lockstep_live_sales_id_update_d3a1470d, 1) <> '*' THEN
  SET k = CAST(CONCAT_WS('', NEW.`id`) AS BINARY);
  SET tag = IF(k REGEXP '[^ -~]', '*', CONCAT('#', LEFT(SHA2(LOWER(RTRIM(k)), 256), 7)));
  IF INSTR(@lockstep_live_sales_id_update_d3a1470d, tag) = 0 THEN
    SET tag = IF(LENGTH(@lockstep_live_sales_id_update_d3a1470d) < 26 + 256 * 8, tag, '*');
    INSERT INTO lockstep_key_changes (source, session, n, recent) VALUES (CONCAT('sales/id/#', SUBSTRING(tag, 8)), CONNECTION_ID(), 1 + FLOOR(RAND() * 1048576), IF(tag = '*', '', CONCAT(tag, LPAD(HEX(FLOOR(RAND() * 2147483648)), 8, '0'))))
    ON DUPLICATE KEY UPDATE n = n + VALUES(n),
    	recent = RIGHT(CONCAT(INSERT(recent, INSTR(recent, LEFT(VALUES(recent), 8)), 16, ''), VALUES(recent)), 256);
    SET @lockstep_live_sales_id_update_d3a1470d = CONCAT(@lockstep_live_sales_id_update_d3a1470d, tag);
  END IF;
  IF NOT (CAST(OLD.`id` AS BINARY) <=> CAST(NEW.`id` AS BINARY)) THEN
    SET k = CAST(CONCAT_WS('', OLD.`id`) AS BINARY);
    SET tag = IF(k REGEXP '[^ -~]', '*', CONCAT('#', LEFT(SHA2(LOWER(RTRIM(k)), 256), 7)));
    IF INSTR(@lockstep_live_sales_id_update_d3a1470d, tag) = 0 THEN
      SET tag = IF(LENGTH(@lockstep_live_sales_id_update_d3a1470d) < 26 + 256 * 8, tag, '*');
      INSERT INTO lockstep_key_changes (source, session, n, recent) VALUES (CONCAT('sales/id/#', SUBSTRING(tag, 8)), CONNECTION_ID(), 1 + FLOOR(RAND() * 1048576), IF(tag = '*', '', CONCAT(tag, LPAD(HEX(FLOOR(RAND() * 2147483648)), 8, '0'))))
      ON DUPLICATE KEY UPDATE n = n + VALUES(n),
      	recent = RIGHT(CONCAT(INSERT(recent, INSTR(recent, LEFT(VALUES(recent), 8)), 16, ''), VALUES(recent)), 256);
      SET @lockstep_live_sales_id_update_d3a1470d = CONCAT(@lockstep_live_sales_id_update_d3a1470d, tag);
    END IF;
  END IF;
  END IF;
END;
CREATE TRIGGER lockstep_live_sales_insert_eab871ae AFTER INSERT ON `sales` FOR EACH ROW
BEGIN
  DECLARE EXIT HANDLER FOR 1146, 1054 BEGIN END;
  IF NOT (@lockstep_live_sales_insert_eab871ae <=> NOW(6)) THEN
    INSERT INTO lockstep_row_changes (source, session, n) VALUES ('sales/rows', CONNECTION_ID(), 1 + FLOOR(RAND() * 1048576))
    ON DUPLICATE KEY UPDATE n = n + 1 + FLOOR(RAND() * 1048576);
    SET @lockstep_live_sales_insert_eab871ae = NOW(6);
  END IF;
END;
CREATE TRIGGER lockstep_live_sales_update_4ad1082d AFTER UPDATE ON `sales` FOR EACH ROW
BEGIN
  DECLARE EXIT HANDLER FOR 1146, 1054 BEGIN END;
  IF NOT (@lockstep_live_sales_update_4ad1082d <=> NOW(6)) THEN
    INSERT INTO lockstep_row_changes (source, session, n) VALUES ('sales/rows', CONNECTION_ID(), 1 + FLOOR(RAND() * 1048576))
    ON DUPLICATE KEY UPDATE n = n + 1 + FLOOR(RAND() * 1048576);
    SET @lockstep_live_sales_update_4ad1082d = NOW(6);
  END IF;
END;
