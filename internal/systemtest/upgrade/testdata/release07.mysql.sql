-- Format 2, as testdata/app of commit d7421393 has left it. Written by TestWriteDumps; do not edit.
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
(3, 1484075351490631),
(4, 1484075351543072);
INSERT INTO lockstep_audit (`id`, `request_key`, `recorded_at`, `operator`, `via`, `kind`, `action`, `resource`, `resource_id`, `reason`, `detail`, `arguments`, `outcome`, `summary`, `result`) VALUES
('01a2f6b4-81c4-7179-b2c2-08d7ea6d83f1', '01a2f6b4-81c4-7179-b2c2-08d7ea6d83f1', 1484075354574578, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
('01a2f6b4-8286-71ac-916e-6bdedc0efbf2', '01a2f6b4-8286-71ac-916e-6bdedc0efbf2', 1484075354758461, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
('01a2f6b4-8bd4-7d95-a85f-217f19aa01f7', '01a2f6b4-8bd4-7d95-a85f-217f19aa01f7', 1484075357141103, 'program', '', 'change', 'retry', 'dead_letter', '01a2f6b4-8b62-7e42-958d-9e4dae1c27d2', '', '', NULL, 'done', 'retried', NULL),
('01a2f6b4-96ca-7b4d-b2c0-0d423c291b54', '01a2f6b4-96ca-7b4d-b2c0-0d423c291b54', 1484075359951119, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
('01a2f6b4-a626-7e14-8965-2649e40048a2', '01a2f6b4-a626-7e14-8965-2649e40048a2', 1484075363880012, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
('01a2f6b4-ab8f-72e9-a3b6-92b970ad87c4', '01a2f6b4-ab8f-72e9-a3b6-92b970ad87c4', 1484075365269413, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL),
('01a2f6b4-fcd3-7970-8c4f-e2dd5bd908eb', '01a2f6b4-fcd3-7970-8c4f-e2dd5bd908eb', 1484075386106890, 'program', '', 'view', 'inspect', 'effect', '', '', '', NULL, 'done', '', NULL),
('01a2f6b4-fdcc-7516-b811-3d79eb55c4e1', '01a2f6b4-fdcc-7516-b811-3d79eb55c4e1', 1484075386353446, 'program', '', 'change', 'retry', 'effect', '01a2f6b4-b1fe-7c59-96b5-684e8e64e5f1', '', '', NULL, 'done', 'retried', NULL),
('01a2f6b5-0734-7a09-9536-c145e70efd95', '01a2f6b5-0734-7a09-9536-c145e70efd95', 1484075388739829, 'program', '', 'change', 'destroy', 'instance', 'job:plain/01a2f6b5-0414-73f3-b775-a1b263f7f260', '', '', NULL, 'done', '', NULL);
INSERT INTO lockstep_broadcasts (`instance_id`, `id`, `actor_type`, `actor_id`, `revision`, `previous`, `message_id`, `names`, `shared`, `owner`, `claimed_at`) VALUES
('01a2f6b4-8f20-76cf-906d-656328f19ea0', '01a2f6b4-8f60-7767-a505-0fbcabb4663f', 'profile', 'zoë', 2, 0, '01a2f6b4-8f48-7832-97cf-b4a2614f0182', '["name"]', '{"name":"\\"\\u003cb\\u003e\\u0026''\\\\\\"\\\\\\\\ \\\\n\\\\t\\\\u2028 é é 日本語 🙂 %s ? $1 -- ;\\""}', '01a2f6b4-763e-7be1-8f8a-5e2179d93dc9', 1484075358052337);
INSERT INTO lockstep_dead_letters (`id`, `instance_id`, `actor_type`, `actor_id`, `sequence`, `operation`, `arguments`, `origin`, `idempotency_key`, `fingerprint`, `attempts`, `max_attempts`, `enqueued_at`, `available_at`, `failed_at`, `error_kind`, `error_text`, `stack`, `meta`, `replacement`) VALUES
('01a2f6b4-8962-7921-a260-9cd5913df0fc', '01a2f6b4-8970-7937-ab56-e6722d864c97', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1484075356529771, 1484075356581328, 1484075356693606, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, ''),
('01a2f6b4-8a35-7b60-b43a-80b8e106232c', '01a2f6b4-8970-7937-ab56-e6722d864c97', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1484075356728607, 1484075356767827, 1484075356900168, 'panic', 'panic: broken', 'main.add', NULL, ''),
('01a2f6b4-8b62-7e42-958d-9e4dae1c27d2', '01a2f6b4-8b79-720d-a0e9-978c305e0077', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075357053008, 1484075357053008, 1484075357095251, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, '01a2f6b4-8bdd-73d3-8bde-16eed0e9f277'),
('01a2f6b4-8bdd-73d3-8bde-16eed0e9f277', '01a2f6b4-8b79-720d-a0e9-978c305e0077', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1484075357174891, 1484075357174891, 1484075357418791, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, ''),
('01a2f6b4-8e86-7da7-b1ef-565388fee5a8', '01a2f6b4-8d94-7d0e-99f1-c7c6b6b44528', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1484075357874710, 1484075357838671, 1484075357874710, 'idempotency conflict', 'the idempotency key was used with other arguments by message 01a2f6b4-8d64-738f-b98b-774749ce40ad', '', NULL, '');
INSERT INTO lockstep_effects (`id`, `instance_id`, `message_id`, `name`, `queue`, `partition_key`, `priority`, `weight`, `arguments`, `done`, `failed`, `attempts`, `max_attempts`, `tried_before`, `owner`, `due_at`, `finished_at`, `error_kind`, `error_text`, `meta`, `state`) VALUES
('01a2f6b4-8351-7992-b736-73493565f51d', '01a2f6b4-830f-7179-87d6-42fc6ad430f4', '01a2f6b4-8302-7acf-8426-c0d6871563fe', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 1484075356431269, 1484075356431269, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2f6b4-98ce-7c69-acc7-7fe67a5c1bf8', '01a2f6b4-98c4-76cc-ba58-b3d33ed2ac9a', '01a2f6b4-98b4-70d8-9513-defe7f985699', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1484075360486243, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-98ce-7c72-9575-5cf2e8834474', '01a2f6b4-98c4-76cc-ba58-b3d33ed2ac9a', '01a2f6b4-98b4-70d8-9513-defe7f985699', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1484075360486243, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-9c51-7c70-931d-ca659f84dbdf', '01a2f6b4-9c1c-7f18-a731-226a953339d7', '01a2f6b4-9bfa-7abc-89e1-47a237ecbed7', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2f6b4-763e-7be1-8f8a-5e2179d93dc9', 4953035363092370, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2f6b4-a7a1-7a2d-beb3-63a6f91a372c', '01a2f6b4-a74d-754a-9593-005fa32c88cb', '01a2f6b4-a716-77a9-beab-4e2efcc1c258', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1484078964491657, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2f6b4-b0b6-7114-b841-e1dfc14746b2', '01a2f6b4-b149-76c0-bee5-26298d16bc98', '01a2f6b4-b0b6-7114-b841-e1dfc14746b2', 'plain', 'plain', '', 0, 0, '{"text":"given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 1484075367996074, 1484075367996074, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2f6b4-b17c-7026-96c1-d491612fc691', '01a2f6b4-b196-72df-9560-a6268067beda', '01a2f6b4-b17c-7026-96c1-d491612fc691', 'plain', 'plain', '', 0, 0, '{"text":"exhausted","fault":"fail"}', NULL, NULL, 2, 2, 0, NULL, 1484075370647786, 1484075370647786, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2f6b4-b1fe-7c59-96b5-684e8e64e5f1', '01a2f6b4-b21d-7656-a61c-a7688f8338dd', '01a2f6b4-b1fe-7c59-96b5-684e8e64e5f1', 'plain', 'plain', '', 0, 0, '{"text":"retried by an operator","fault":"give up"}', NULL, NULL, 1, 2, 1, NULL, 1484075386523048, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2f6b4-b290-7114-9697-c89a51cfcd25', '01a2f6b4-b298-722c-9d5d-bcde11eb7d46', '01a2f6b4-b290-7114-9697-c89a51cfcd25', 'plain', 'plain', '', 0, 0, '{"text":"postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078970062558, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2f6b4-b489-701a-b31f-ce982698a350', '01a2f6b4-b505-72ea-afda-1e18a6e4ae2b', '01a2f6b4-b489-701a-b31f-ce982698a350', 'plain', 'plain', '', 0, 0, '{"text":"keyed, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 1484075371922333, 1484075371922333, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2f6b4-b5ba-7e49-8b29-084f751b0ce5', '01a2f6b4-b61a-71fb-8726-3878eb0dc6f8', '01a2f6b4-b5ba-7e49-8b29-084f751b0ce5', 'plain', 'plain', '', 0, 0, '{"text":"keyed, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078972708037, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2f6b4-b6ec-8002-b99f-d2e420c8c178', '01a2f6b4-b725-7b84-8854-ef3a7ecc1372', '01a2f6b4-b6ec-720e-acff-02b7f42f8fcb', 'plain', 'plain', '', 0, 0, '{"text":"list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 1484075373472943, 1484075373472943, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2f6b4-b6ec-8003-b99f-d2e420c8c178', '01a2f6b4-b725-7b84-8854-ef3a7ecc1372', '01a2f6b4-b6ec-720e-acff-02b7f42f8fcb', 'plain', 'plain', '', 0, 0, '{"text":"list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078973786745, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2f6b4-b89f-8001-b930-0aedc8ba776a', '01a2f6b4-b9a3-70da-a530-c326d1188458', '01a2f6b4-b89f-728f-9668-96701ae13b98', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 1484075374803616, 1484075374803616, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2f6b4-b89f-8002-b930-0aedc8ba776a', '01a2f6b4-b9a3-70da-a530-c326d1188458', '01a2f6b4-b89f-728f-9668-96701ae13b98', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078974953809, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2f6b4-d2b2-7e5b-b36b-38b7c5e7477f', '01a2f6b4-d2ce-7e2b-acd8-0b607c219b4f', '01a2f6b4-d2b2-7e5b-b36b-38b7c5e7477f', 'limited', 'hourly', '/backoff', 0, 1, '{"text":"backoff: failed once","fault":"fail"}', NULL, NULL, 1, 36, 0, NULL, 1484075377442734, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2f6b4-d324-7d15-b305-363a12a0a154', '01a2f6b4-d35e-7c82-88c0-9c68ae1d58bb', '01a2f6b4-d324-7d15-b305-363a12a0a154', 'limited', 'hourly', '/stop', 0, 1, '{"text":"stop: postponed","fault":"postpone"}', NULL, NULL, 0, 36, 0, NULL, 1484078976728833, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2f6b4-dcbd-7bb2-847e-768a38946a73', '01a2f6b4-dcce-76e4-a1a8-eb4dd67c869e', '01a2f6b4-dcbd-7bb2-847e-768a38946a73', 'limited', 'hourly', '/rate', 0, 1, '{"text":"rate: waiting"}', NULL, NULL, 0, 36, 0, NULL, 1484075377934547, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-de5b-76dd-97fb-577f1b90ab1e', '01a2f6b4-de72-7b30-9c25-7d097c569629', '01a2f6b4-de5b-76dd-97fb-577f1b90ab1e', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, running","fault":"hang"}', NULL, NULL, 1, 36, 0, '01a2f6b4-763e-7be1-8f8a-5e2179d93dc9', 4953035378721843, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-e142-7edf-9755-bb82541360c3', '01a2f6b4-e16a-7b8a-9d33-f6ce5b4d06af', '01a2f6b4-e142-7edf-9755-bb82541360c3', 'serial', 'one_by_one', '/', 1, 1, '{"text":"serial, low"}', NULL, NULL, 0, 36, 0, NULL, 1484075379126106, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-e1a0-7989-939c-3a72495d9959', '01a2f6b4-e220-7dc8-9418-983c97bee7c8', '01a2f6b4-e1a0-7989-939c-3a72495d9959', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, normal"}', NULL, NULL, 0, 36, 0, NULL, 1484075379406020, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-e266-7dcc-9aa4-ee213e2cdfca', '01a2f6b4-e2b6-7f22-8d73-198c4032cd26', '01a2f6b4-e266-7dcc-9aa4-ee213e2cdfca', 'serial', 'one_by_one', '/', -1, 1, '{"text":"serial, high"}', NULL, NULL, 0, 36, 0, NULL, 1484075379859991, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-e75c-7594-9c27-d8c9628fe4bd', '01a2f6b4-e7cc-7053-98c6-30650d7276ef', '01a2f6b4-e75c-7594-9c27-d8c9628fe4bd', 'plain', 'plain', '', 0, 0, '{"text":"running its last attempt","fault":"hang in the last attempt"}', NULL, NULL, 2, 2, 0, '01a2f6b4-763e-7be1-8f8a-5e2179d93dc9', 4953035383386784, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2f6b4-f3bd-785c-ad8a-c149467287aa', '01a2f6b4-f3e8-7222-b593-f613f5b7b73c', '01a2f6b4-f3bd-785c-ad8a-c149467287aa', 'plain', 'plain', '', 0, 0, '{"text":"keyed, running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2f6b4-763e-7be1-8f8a-5e2179d93dc9', 4953035384241985, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-f749-7548-9d62-cdb1b82597d6', '01a2f6b4-f7c1-7a8b-9475-6ea18d0b2ae7', '01a2f6b4-f749-7548-9d62-cdb1b82597d6', 'plain', 'plain', '', 0, 0, '{"text":"waiting <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1484075384984301, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-f80b-7b75-bc59-35815c29a8fb', '01a2f6b4-f856-71b3-b57f-b829fc23d5ac', '01a2f6b4-f80b-7b75-bc59-35815c29a8fb', 'plain', 'plain', '', 0, 0, '{"text":"traced"}', NULL, NULL, 0, 2, 0, NULL, 1484075385850615, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
('01a2f6b4-f954-7b71-b862-906010c3419b', '01a2f6b4-f999-77fe-9467-564ce0719b65', '01a2f6b4-f954-7b71-b862-906010c3419b', 'plain', 'plain', '', 0, 0, '{"text":"keyed, waiting"}', NULL, NULL, 0, 2, 0, NULL, 1484075386501502, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-fb64-8000-87bd-fc041f3f9d76', '01a2f6b4-fbe5-7175-a828-0138ca39265a', '01a2f6b4-fb64-725e-b343-ccf1e5407785', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1484075387239615, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-fb64-8001-87bd-fc041f3f9d76', '01a2f6b4-fbe5-7175-a828-0138ca39265a', '01a2f6b4-fb64-725e-b343-ccf1e5407785', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1484075387239615, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b5-1991-725c-8ada-47f74de4d70b', '01a2f6b5-19fb-72c6-9b5a-3079e803938f', '01a2f6b5-1991-725c-8ada-47f74de4d70b', 'with_key', 'with_key', '', 0, 0, '{"text":"key given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 1484075395314603, 1484075395314603, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2f6b5-1b2f-790f-bd73-0e3ca4dfd549', '01a2f6b5-1b5e-7213-9201-e4678750b769', '01a2f6b5-1b2f-790f-bd73-0e3ca4dfd549', 'with_key', 'with_key', '', 0, 0, '{"text":"key postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078996815466, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2f6b5-2873-713e-8f3f-3cce5ed5a8d4', '01a2f6b5-28c7-7d7c-b330-fbce9a2beb94', '01a2f6b5-2873-713e-8f3f-3cce5ed5a8d4', 'with_key', 'with_key', '', 0, 0, '{"text":"key running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2f6b4-763e-7be1-8f8a-5e2179d93dc9', 4953035398122827, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b5-2d9e-7ace-8e44-bcebfcbc455d', '01a2f6b5-2de6-7c92-818f-3d7aaadf644c', '01a2f6b5-2d9e-7ace-8e44-bcebfcbc455d', 'with_key', 'with_key', '', 0, 0, '{"text":"key replaced while it runs, first","fault":"hang"}', NULL, NULL, 1, 0, 0, '01a2f6b4-763e-7be1-8f8a-5e2179d93dc9', 4953035399273573, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b5-3246-7529-8a48-bf4a55b0f9f3', '01a2f6b5-3275-7a62-bcc0-d09834684db2', '01a2f6b5-3246-7529-8a48-bf4a55b0f9f3', 'with_key', 'with_key', '', 0, 0, '{"text":"key waiting, <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1484075400315223, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b5-439a-7745-8350-b508ded836cc', '01a2f6b5-4347-7443-b106-c165458135e8', '01a2f6b5-4309-7b12-8ecc-7fbeacb6f3fe', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2f6b4-763e-7be1-8f8a-5e2179d93dc9', 4953035404419733, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b5-475e-7473-a183-0ba2541390ef', '01a2f6b5-454b-7bcd-989c-a9fdf7e955aa', '01a2f6b5-44cf-7413-8878-827234b2d238', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1484075405162590, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b5-4889-771a-b0b6-9d7ca0ecc9b5', '01a2f6b5-47b1-72f6-8f91-d123b41e5880', '01a2f6b5-4790-7da0-9794-c213ce8430f2', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1484075405497291, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO lockstep_instances (`id`, `actor_type`, `actor_id`, `head_sequence`, `next_sequence`, `head_id`, `tail`, `owner`, `token`, `generation`, `lease_until`, `paused_at`, `revision`, `message_id`, `broadcast_revision`, `broadcast_message_id`, `history_id`, `created_at`, `last_used_at`, `codec`, `state_version`, `state`) VALUES
('01a2f6b4-7daf-719a-bbbb-e0ea10bc68a5', 'log', 'result in mailbox', 2, 3, '01a2f6b4-8302-7ce7-bc5c-06f3b843a52e', '01a2f6b4-8302-7ce7-bc5c-06f3b843a52e', NULL, NULL, 1, -165507287, 1484075354674248, 1, '01a2f6b4-7d0f-78e0-a8ad-fb923183d0b8', 0, '', '', 1484075353525338, 1484075354906579, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-7e87-7dd0-8907-974f081343c1', 'lockstep:schedule', 'spring', 2, 2, '', '01a2f6b4-7dbd-7968-bbd6-768beac9e3cf', NULL, NULL, 1, -209662555, NULL, 1, '01a2f6b4-7dbd-7968-bbd6-768beac9e3cf', 0, '', '', 1484075353736071, 1484075354335645, 'json', 1, '{"schedules":{"4583e2cef2a5":{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655","since":"2027-01-08T19:09:13.766698Z"}},"owners":{"4583e2cef2a5":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-08T19:09:12.7724855Z"}}}'),
('01a2f6b4-7fee-75d4-a042-622dcefa8181', 'lockstep:schedule', 'summer', 2, 2, '', '01a2f6b4-7f8f-7917-ae88-c4ef6e975d4a', NULL, NULL, 1, -1654496924, NULL, 1, '01a2f6b4-7f8f-7917-ae88-c4ef6e975d4a', 0, '', '', 1484075354099491, 1484075354422808, 'json', 1, '{"schedules":{"97f24b38ce2c":{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436","since":"2027-01-08T19:09:14.126628Z"}},"owners":{"97f24b38ce2c":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-08T19:09:12.7724855Z"}}}'),
('01a2f6b4-7fee-75e6-b29b-1436338e74ef', 'log', 'failure in mailbox', 2, 3, '01a2f6b4-8303-74d3-8e6a-22a98d65504c', '01a2f6b4-8303-74d3-8e6a-22a98d65504c', NULL, NULL, 1, -1125576457, 1484075354820855, 1, '01a2f6b4-7f8f-71fb-9d34-38e87cd7c17a', 0, '', '', 1484075354099491, 1484075354906579, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-830f-7179-87d6-42fc6ad430f4', 'log', 'failed effect', 3, 3, '', '01a2f6b4-8902-7931-9f35-fc3b36731021', NULL, NULL, 2, -845528956, NULL, 2, '01a2f6b4-8902-7931-9f35-fc3b36731021', 0, '', '', 1484075354895217, 1484075356471284, 'json', 1, '{"lines":["failed effect failed: 01a2f6b4-8351-7992-b736-73493565f51d, 2 attempts, failed, \\"\\""],"last":""}'),
('01a2f6b4-8970-7937-ab56-e6722d864c97', 'log', 'dead', 4, 4, '', '01a2f6b4-8b0b-77d2-9fcb-4109fff77106', NULL, NULL, 5, -1677987673, NULL, 3, '01a2f6b4-8b0b-77d2-9fcb-4109fff77106', 0, '', '', 1484075356529363, 1484075356984798, 'json', 1, '{"lines":["alive"],"last":"01a2f6b4-8b0b-77d2-9fcb-4109fff77106"}'),
('01a2f6b4-8b79-720d-a0e9-978c305e0077', 'log', 'retried', 5, 5, '', '01a2f6b4-8c3b-7529-a810-63602b2a1bbb', NULL, NULL, 2, -1048249624, NULL, 4, '01a2f6b4-8c3b-7529-a810-63602b2a1bbb', 0, '', '', 1484075357050678, 1484075357514588, 'json', 1, '{"lines":["before","after"],"last":"01a2f6b4-8c3b-7529-a810-63602b2a1bbb"}'),
('01a2f6b4-8d94-7d0e-99f1-c7c6b6b44528', 'log', 'conflict', 2, 2, '', '01a2f6b4-8d64-738f-b98b-774749ce40ad', NULL, NULL, 1, -128245145, NULL, 1, '01a2f6b4-8d64-738f-b98b-774749ce40ad', 0, '', '', 1484075357589027, 1484075357645775, 'json', 1, '{"lines":["first"],"last":"01a2f6b4-8d64-738f-b98b-774749ce40ad"}'),
('01a2f6b4-8e4b-7e1b-b241-018a98079800', 'log', 'conflict sender', 2, 2, '', '01a2f6b4-8e25-7ebf-b06b-b905127053cc', NULL, NULL, 1, -434550484, NULL, 1, '01a2f6b4-8e25-7ebf-b06b-b905127053cc', 0, '', '', 1484075357771967, 1484075357838671, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-8f20-76cf-906d-656328f19ea0', 'profile', 'zoë', 3, 3, '', '01a2f6b4-8f48-7832-97cf-b4a2614f0182', NULL, NULL, 2, -263544389, NULL, 2, '01a2f6b4-8f48-7832-97cf-b4a2614f0182', 2, '01a2f6b4-8f48-7832-97cf-b4a2614f0182', '', 1484075357984832, 1484075358052337, 'json', 2, '{"name":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
('01a2f6b4-8fb0-711d-aeb8-716583bf2f55', 'log', 'a', 2, 2, '', '01a2f6b4-8f77-7a50-9956-7d0bc190ebdc', NULL, NULL, 1, -567216298, NULL, 1, '01a2f6b4-8f77-7a50-9956-7d0bc190ebdc', 0, '', '', 1484075358129128, 1484075358202118, 'json', 1, '{"lines":["a<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-8f77-7a50-9956-7d0bc190ebdc"}'),
('01a2f6b4-9063-7bc4-9fad-cbb24d557a38', 'log', 'A', 2, 2, '', '01a2f6b4-9023-75bc-b01b-043b11639fc0', NULL, NULL, 1, -264508838, NULL, 1, '01a2f6b4-9023-75bc-b01b-043b11639fc0', 0, '', '', 1484075358307834, 1484075358317782, 'json', 1, '{"lines":["A<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-9023-75bc-b01b-043b11639fc0"}'),
('01a2f6b4-90a6-7576-91ad-cb9b337985fa', 'log', 'a ', 2, 2, '', '01a2f6b4-909a-7775-a860-6a030f587cf0', NULL, NULL, 1, -2077605746, NULL, 1, '01a2f6b4-909a-7775-a860-6a030f587cf0', 0, '', '', 1484075358379127, 1484075358448859, 'json', 1, '{"lines":["a <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-909a-7775-a860-6a030f587cf0"}'),
('01a2f6b4-9130-7498-89a5-139920bec876', 'log', 'á', 2, 2, '', '01a2f6b4-9126-7da5-9081-0c186b34c787', NULL, NULL, 1, -1387138274, NULL, 1, '01a2f6b4-9126-7da5-9081-0c186b34c787', 0, '', '', 1484075358512339, 1484075358581428, 'json', 1, '{"lines":["á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-9126-7da5-9081-0c186b34c787"}'),
('01a2f6b4-91a6-7c0f-9999-5c4e8c0bc43a', 'log', 'á', 2, 2, '', '01a2f6b4-9196-7b17-a1e0-c3d713527496', NULL, NULL, 1, -1412007848, NULL, 1, '01a2f6b4-9196-7b17-a1e0-c3d713527496', 0, '', '', 1484075358637070, 1484075358659022, 'json', 1, '{"lines":["á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-9196-7b17-a1e0-c3d713527496"}'),
('01a2f6b4-91cc-7f11-8a0f-951317ddff04', 'log', '🙂', 2, 2, '', '01a2f6b4-91c7-76ba-aa35-043d0855b505', NULL, NULL, 1, -1672157914, NULL, 1, '01a2f6b4-91c7-76ba-aa35-043d0855b505', 0, '', '', 1484075358669039, 1484075358769496, 'json', 1, '{"lines":["🙂<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-91c7-76ba-aa35-043d0855b505"}'),
('01a2f6b4-9272-7947-8b7e-5c4ca817d9f0', 'log', '🙃', 2, 2, '', '01a2f6b4-9265-70c1-8cf8-9df256f5f401', NULL, NULL, 1, -1093268799, NULL, 1, '01a2f6b4-9265-70c1-8cf8-9df256f5f401', 0, '', '', 1484075358835114, 1484075358901872, 'json', 1, '{"lines":["🙃<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-9265-70c1-8cf8-9df256f5f401"}'),
('01a2f6b4-9327-76c8-a236-29785089b398', 'log', '''"\\%_/;--', 2, 2, '', '01a2f6b4-930b-76a2-9ad1-eb24b0ec396d', NULL, NULL, 1, -1111208636, NULL, 1, '01a2f6b4-930b-76a2-9ad1-eb24b0ec396d', 0, '', '', 1484075359018240, 1484075359127035, 'json', 1, '{"lines":["''\\"\\\\%_/;--<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-930b-76a2-9ad1-eb24b0ec396d"}'),
('01a2f6b4-93e5-75c4-847d-ba9720c4e015', 'log', 'NULL', 2, 2, '', '01a2f6b4-93b1-70c5-b5aa-241a97b3f170', NULL, NULL, 1, -40279056, NULL, 1, '01a2f6b4-93b1-70c5-b5aa-241a97b3f170', 0, '', '', 1484075359209619, 1484075359322205, 'json', 1, '{"lines":["NULL<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-93b1-70c5-b5aa-241a97b3f170"}'),
('01a2f6b4-94d2-7556-8305-13c80851525c', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', '01a2f6b4-94ba-723c-b225-bf1c115dedc2', NULL, NULL, 1, -379415385, NULL, 1, '01a2f6b4-94ba-723c-b225-bf1c115dedc2', 0, '', '', 1484075359446681, 1484075359470846, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-94ba-723c-b225-bf1c115dedc2"}'),
('01a2f6b4-9503-7d6d-acc8-9804731f32b1', 'log', 'results', 5, 5, '', '01a2f6b4-960f-7218-95e2-85b4d3751cdb', NULL, NULL, 4, -132804494, NULL, 3, '01a2f6b4-95db-701b-b528-9187fc7ec2c8', 0, '', '', 1484075359491967, 1484075359786030, 'json', 1, '{"lines":["a","A","a "],"last":"01a2f6b4-95db-701b-b528-9187fc7ec2c8"}'),
('01a2f6b4-97c3-79be-a1b9-399a0c617ad6', 'log', 'reborn', 2, 2, '', '01a2f6b4-97c0-772d-8969-11d4ee3dafc0', NULL, NULL, 1, -1009145714, NULL, 1, '01a2f6b4-97c0-772d-8969-11d4ee3dafc0', 0, '', '', 1484075360195949, 1484075360285564, 'json', 1, '{"lines":["second life"],"last":"01a2f6b4-97c0-772d-8969-11d4ee3dafc0"}'),
('01a2f6b4-987b-7823-901c-5b466c2a8b9b', 'order', 'order', 3, 3, '', '01a2f6b4-98ce-7dc2-b77c-a3bcddd50577', NULL, NULL, 2, -615526618, NULL, 2, '01a2f6b4-98ce-7dc2-b77c-a3bcddd50577', 0, '', '01a2f6b4-98ce-7dc2-b77c-a3bcddd50577', 1484075360379609, 1484075360594880, 'json', 1, '{"lines":["waiting"],"last":""}'),
('01a2f6b4-98c4-76cc-ba58-b3d33ed2ac9a', 'mailer', 'mailer', 4, 4, '', '01a2f6b4-99f1-71a5-b5ca-1c0f412cbc2c', NULL, NULL, 2, -275598077, NULL, 3, '01a2f6b4-99f1-71a5-b5ca-1c0f412cbc2c', 0, '', '', 1484075360452477, 1484075360993038, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
('01a2f6b4-99c6-7952-ad28-a6a2551dcf42', 'mailer', 'calendar', 2, 2, '', '01a2f6b4-9950-718b-a723-d41a65c1c3b1', NULL, NULL, 1, -63744708, NULL, 1, '01a2f6b4-9950-718b-a723-d41a65c1c3b1', 0, '', '', 1484075360713414, 1484075360826707, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-9c1c-7f18-a731-226a953339d7', 'log', 'last effect', 2, 2, '', '01a2f6b4-9bfa-7abc-89e1-47a237ecbed7', NULL, NULL, 1, -642022605, NULL, 1, '01a2f6b4-9bfa-7abc-89e1-47a237ecbed7', 0, '', '', 1484075361309479, 1484075361382686, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-9d07-7790-b5af-202a33700dd2', 'log', 'last turn', 1, 3, '01a2f6b4-9cc6-7d3d-8780-c786896d73ea', '01a2f6b4-9d2d-7bdc-8120-4c6aa4b5650f', '01a2f6b4-763e-7be1-8f8a-5e2179d93dc9', '01a2f6b4-9e24-7ebc-b6f7-dba22a32e9d8-0', 2, 4953035361852939, NULL, 0, '', 0, '', '', 1484075361544291, 1484075361852939, 'json', 0, NULL),
('01a2f6b4-a330-7af7-b4a6-892cd3096dc8', 'log', 'delayed', 2, 4, '01a2f6b4-a358-750c-ab1c-29c7000f7d8d', '01a2f6b4-a3a2-7c10-a90d-0d4a28685b76', NULL, NULL, 1, -782060943, NULL, 1, '01a2f6b4-a31d-75f9-81a2-08d40e3faa74', 0, '', '', 1484075363121474, 1484075363240439, 'json', 1, '{"lines":["before"],"last":"01a2f6b4-a31d-75f9-81a2-08d40e3faa74"}'),
('01a2f6b4-a3bb-707b-a791-d2aeb6e23853', 'log', 'future', 1, 3, '01a2f6b4-a3b1-74af-bdd9-865ce63b5ba0', '01a2f6b4-a428-74f5-91fb-2e0597f593eb', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075363259083, 1484075363390230, 'json', 0, NULL),
('01a2f6b4-a464-7645-8a75-c18442dc8e65', 'log', 'backoff', 1, 3, '01a2f6b4-a454-7004-aaaa-d2534ed739a8', '01a2f6b4-a49e-7bc2-90d3-2cd247550dca', NULL, NULL, 1, -923495561, NULL, 0, '', 0, '', '', 1484075363428523, 1484075363502123, 'json', 0, NULL),
('01a2f6b4-a5ae-7f36-94ed-6f34794f7737', 'log', 'paused and idle', 2, 2, '', '01a2f6b4-a598-7a3b-a16f-ff564ad61f05', NULL, NULL, 1, -907085629, 1484075364059713, 1, '01a2f6b4-a598-7a3b-a16f-ff564ad61f05', 0, '', '', 1484075363761582, 1484075364059713, 'json', 1, '{"lines":["before"],"last":"01a2f6b4-a598-7a3b-a16f-ff564ad61f05"}'),
('01a2f6b4-a74d-754a-9593-005fa32c88cb', 'log', 'postponed effect', 2, 2, '', '01a2f6b4-a716-77a9-beab-4e2efcc1c258', NULL, NULL, 1, -727745803, NULL, 1, '01a2f6b4-a716-77a9-beab-4e2efcc1c258', 0, '', '', 1484075364175301, 1484075364286440, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-a907-75d1-a33c-72db4b4fba94', 'log', 'reminded', 2, 2, '', '01a2f6b4-a8ba-7412-9e18-14e0e10eec36', NULL, NULL, 1, -1716480427, NULL, 1, '01a2f6b4-a8ba-7412-9e18-14e0e10eec36', 0, '', '', 1484075364617939, 1484075364666290, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-a95a-7a5e-994d-c282cfc9047e', 'log', 'repeating', 2, 2, '', '01a2f6b4-a94b-7ce2-9c3c-63d77cde4489', NULL, NULL, 1, -2013381900, NULL, 1, '01a2f6b4-a94b-7ce2-9c3c-63d77cde4489', 0, '', '', 1484075364699235, 1484075364765433, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-aa01-7cb5-8690-e8ece9bd7443', 'log', 'schedule', 4, 4, '', '01a2f6b4-aace-7707-a807-c1169d4ffcbe', NULL, NULL, 3, -1196982253, NULL, 1, '01a2f6b4-a9c6-7761-80f2-75f1cb61af0e', 0, '', '', 1484075364866939, 1484075365139080, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-ab42-7b63-b340-f062998373d3', 'log', 'full', 2, 6, '01a2f6b4-ac38-7309-baa9-82d315cb7a73', '01a2f6b4-acaf-7002-90b9-f30ce6eb58f5', NULL, NULL, 1, -849779664, 1484075365378573, 1, '01a2f6b4-ab2b-702e-a68e-dd93cc619f00', 0, '', '', 1484075365187811, 1484075365583878, 'json', 1, '{"lines":["before"],"last":"01a2f6b4-ab2b-702e-a68e-dd93cc619f00"}'),
('01a2f6b4-ad4f-7e32-8f2f-17d17e867010', 'log', 'sender', 4, 4, '', '01a2f6b4-aeb2-78d3-be44-a023fa0cbb5e', NULL, NULL, 3, -563581640, NULL, 1, '01a2f6b4-ad26-7a45-b575-34ad74cd5d23', 0, '', '', 1484075365711972, 1484075366089997, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', 'log', 'other sender', 5, 5, '', '01a2f6b4-afe2-79ae-881b-856a3d612477', NULL, NULL, 4, -330179031, NULL, 1, '01a2f6b4-aece-7d97-a314-3736fd340f23', 0, '', '', 1484075366113875, 1484075366423123, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-b051-72ab-962c-42430d31d07b', 'job:plain', '01a2f6b4-b02f-7d33-9adb-747a42068193', 2, 2, '', '01a2f6b4-b02f-7d33-9adb-747a42068193', NULL, NULL, 1, -554662096, NULL, 1, '01a2f6b4-b02f-7d33-9adb-747a42068193', 0, '', '', 1484075366486439, 1484075366601660, 'json', 1, '{"effects":["01a2f6b4-b02f-7d33-9adb-747a42068193"]}'),
('01a2f6b4-b149-76c0-bee5-26298d16bc98', 'job:plain', '01a2f6b4-b0b6-7114-b841-e1dfc14746b2', 2, 2, '', '01a2f6b4-b0b6-7114-b841-e1dfc14746b2', NULL, NULL, 1, -180174889, NULL, 1, '01a2f6b4-b0b6-7114-b841-e1dfc14746b2', 0, '', '', 1484075366730439, 1484075366810959, 'json', 1, '{"effects":["01a2f6b4-b0b6-7114-b841-e1dfc14746b2"]}'),
('01a2f6b4-b196-72df-9560-a6268067beda', 'job:plain', '01a2f6b4-b17c-7026-96c1-d491612fc691', 2, 2, '', '01a2f6b4-b17c-7026-96c1-d491612fc691', NULL, NULL, 1, -606611538, NULL, 1, '01a2f6b4-b17c-7026-96c1-d491612fc691', 0, '', '', 1484075366807330, 1484075367071837, 'json', 1, '{"effects":["01a2f6b4-b17c-7026-96c1-d491612fc691"]}'),
('01a2f6b4-b21d-7656-a61c-a7688f8338dd', 'job:plain', '01a2f6b4-b1fe-7c59-96b5-684e8e64e5f1', 2, 2, '', '01a2f6b4-b1fe-7c59-96b5-684e8e64e5f1', NULL, NULL, 1, -1542064426, NULL, 1, '01a2f6b4-b1fe-7c59-96b5-684e8e64e5f1', 0, '', '', 1484075366946592, 1484075368236825, 'json', 1, '{"effects":["01a2f6b4-b1fe-7c59-96b5-684e8e64e5f1"]}'),
('01a2f6b4-b21d-765b-addd-90592bfe591d', 'job_log', 'all', 32, 32, '', '01a2f6b5-30e8-714b-9741-b44720b60835', NULL, NULL, 29, -2122916737, NULL, 31, '01a2f6b5-30e8-714b-9741-b44720b60835', 0, '', '', 1484075366946592, 1484075399550065, 'json', 1, '{"list":[{"id":"01a2f6b4-b02f-7d33-9adb-747a42068193","text":"finished","process":"old process"},{"id":"01a2f6b4-b0b6-7114-b841-e1dfc14746b2","text":"given up","process":"old process"},{"id":"01a2f6b4-b17c-7026-96c1-d491612fc691","text":"exhausted","process":"old process"},{"id":"01a2f6b4-b1fe-7c59-96b5-684e8e64e5f1","text":"retried by an operator","process":"old process"},{"id":"01a2f6b4-b290-7114-9697-c89a51cfcd25","text":"postponed","process":"old process"},{"id":"01a2f6b4-b2f7-740d-9863-fc724970fc8e","text":"keyed, finished 🙂","process":"old process"},{"id":"01a2f6b4-b17c-7026-96c1-d491612fc691","text":"exhausted","process":"old process (attempt 2)"},{"id":"01a2f6b4-b3be-7e06-856f-d6e2b5daf11a","text":"keyed, rejected","process":"old process"},{"id":"01a2f6b4-b489-701a-b31f-ce982698a350","text":"keyed, given up","process":"old process"},{"id":"01a2f6b4-b6ec-8000-b99f-d2e420c8c178","text":"list, finished","process":"old process"},{"id":"01a2f6b4-b5ba-7e49-8b29-084f751b0ce5","text":"keyed, postponed","process":"old process"},{"id":"01a2f6b4-b6ec-8001-b99f-d2e420c8c178","text":"list, rejected","process":"old process"},{"id":"01a2f6b4-b6ec-8002-b99f-d2e420c8c178","text":"list, given up","process":"old process"},{"id":"01a2f6b4-b6ec-8003-b99f-d2e420c8c178","text":"list, postponed","process":"old process"},{"id":"01a2f6b4-b776-8000-9fdd-75b3bf4e5063","text":"keyed finished list 1","process":"old process"},{"id":"01a2f6b4-b776-8001-9fdd-75b3bf4e5063","text":"keyed finished list 2","process":"old process"},{"id":"01a2f6b4-b89f-8000-b930-0aedc8ba776a","text":"keyed list, finished","process":"old process"},{"id":"01a2f6b4-b89f-8001-b930-0aedc8ba776a","text":"keyed list, given up","process":"old process"},{"id":"01a2f6b4-b89f-8002-b930-0aedc8ba776a","text":"keyed list, postponed","process":"old process"},{"id":"01a2f6b4-d248-7f23-b359-e0d955d289be","text":"rate: used it","process":"old process"},{"id":"01a2f6b4-d2b2-7e5b-b36b-38b7c5e7477f","text":"backoff: failed once","process":"old process"},{"id":"01a2f6b4-d324-7d15-b305-363a12a0a154","text":"stop: postponed","process":"old process"},{"id":"01a2f6b4-de5b-76dd-97fb-577f1b90ab1e","text":"serial, running","process":"old process"},{"id":"01a2f6b4-e75c-7594-9c27-d8c9628fe4bd","text":"running its last attempt","process":"old process"},{"id":"01a2f6b4-e75c-7594-9c27-d8c9628fe4bd","text":"running its last attempt","process":"old process (attempt 2)"},{"id":"01a2f6b4-f3bd-785c-ad8a-c149467287aa","text":"keyed, running","process":"old process"},{"id":"01a2f6b5-1991-725c-8ada-47f74de4d70b","text":"key given up","process":"old process"},{"id":"01a2f6b5-18ed-78de-b63a-e29d10f6b89c","text":"key finished 🙂","process":"old process"},{"id":"01a2f6b5-1b2f-790f-bd73-0e3ca4dfd549","text":"key postponed","process":"old process"},{"id":"01a2f6b5-2873-713e-8f3f-3cce5ed5a8d4","text":"key running","process":"old process"},{"id":"01a2f6b5-2d9e-7ace-8e44-bcebfcbc455d","text":"key replaced while it runs, first","process":"old process"}]}'),
('01a2f6b4-b298-722c-9d5d-bcde11eb7d46', 'job:plain', '01a2f6b4-b290-7114-9697-c89a51cfcd25', 2, 2, '', '01a2f6b4-b290-7114-9697-c89a51cfcd25', NULL, NULL, 1, -2053398964, NULL, 1, '01a2f6b4-b290-7114-9697-c89a51cfcd25', 0, '', '', 1484075367064327, 1484075369126612, 'json', 1, '{"effects":["01a2f6b4-b290-7114-9697-c89a51cfcd25"]}'),
('01a2f6b4-b348-7bc7-8809-c11f0fd46cf1', 'job:plain', 'key-a23aa400a4ac2c5d63202434f3f8684e', 2, 2, '', '01a2f6b4-b2f7-740d-9863-fc724970fc8e', NULL, NULL, 1, -1946485021, NULL, 1, '01a2f6b4-b2f7-740d-9863-fc724970fc8e', 0, '', '', 1484075367242717, 1484075369606658, 'json', 1, '{"effects":["01a2f6b4-b2f7-740d-9863-fc724970fc8e"]}'),
('01a2f6b4-b3f2-7961-9a3e-fb41349d3876', 'job:plain', 'key-09bd997bc5a56bdf5596c5b1e87b138a', 2, 2, '', '01a2f6b4-b3be-7e06-856f-d6e2b5daf11a', NULL, NULL, 1, -452440611, NULL, 1, '01a2f6b4-b3be-7e06-856f-d6e2b5daf11a', 0, '', '', 1484075367421482, 1484075370062558, 'json', 1, '{"effects":["01a2f6b4-b3be-7e06-856f-d6e2b5daf11a"]}'),
('01a2f6b4-b505-72ea-afda-1e18a6e4ae2b', 'job:plain', 'key-985a826dfe60fc652e91c92361289c74', 2, 2, '', '01a2f6b4-b489-701a-b31f-ce982698a350', NULL, NULL, 1, -309865468, NULL, 1, '01a2f6b4-b489-701a-b31f-ce982698a350', 0, '', '', 1484075367686487, 1484075370496009, 'json', 1, '{"effects":["01a2f6b4-b489-701a-b31f-ce982698a350"]}'),
('01a2f6b4-b61a-71fb-8726-3878eb0dc6f8', 'job:plain', 'key-25abb75ef6a36315e25f111f6d0613ff', 2, 2, '', '01a2f6b4-b5ba-7e49-8b29-084f751b0ce5', NULL, NULL, 1, -955378780, NULL, 1, '01a2f6b4-b5ba-7e49-8b29-084f751b0ce5', 0, '', '', 1484075367963568, 1484075370691051, 'json', 1, '{"effects":["01a2f6b4-b5ba-7e49-8b29-084f751b0ce5"]}'),
('01a2f6b4-b725-7b84-8854-ef3a7ecc1372', 'job:plain', 'many-a21f2610-bfba-4de3-ba70-7073c70e36ca', 2, 2, '', '01a2f6b4-b6ec-720e-acff-02b7f42f8fcb', NULL, NULL, 1, -366647772, NULL, 1, '01a2f6b4-b6ec-720e-acff-02b7f42f8fcb', 0, '', '', 1484075368230279, 1484075371216471, 'json', 1, '{"effects":null,"lists":{"01a2f6b4-b6ec-720e-acff-02b7f42f8fcb":4}}'),
('01a2f6b4-b78f-7769-8a36-f57700ec3f75', 'job:plain', 'key-3e8fbdbbf3cb52b726bfcf9389c30ee5', 2, 2, '', '01a2f6b4-b776-7cd7-a4aa-beba7a5f3653', NULL, NULL, 1, -1137651349, NULL, 1, '01a2f6b4-b776-7cd7-a4aa-beba7a5f3653', 0, '', '', 1484075368339785, 1484075372006753, 'json', 1, '{"effects":null,"lists":{"01a2f6b4-b776-7cd7-a4aa-beba7a5f3653":2}}'),
('01a2f6b4-b9a3-70da-a530-c326d1188458', 'job:plain', 'key-09240726a36990b6ca1388f98796344c', 2, 2, '', '01a2f6b4-b89f-728f-9668-96701ae13b98', NULL, NULL, 1, -1246470471, NULL, 1, '01a2f6b4-b89f-728f-9668-96701ae13b98', 0, '', '', 1484075368867623, 1484075372402611, 'json', 1, '{"effects":null,"lists":{"01a2f6b4-b89f-728f-9668-96701ae13b98":3}}'),
('01a2f6b4-d269-707d-a44c-4677ae2e3a63', 'job:limited', '01a2f6b4-d248-7f23-b359-e0d955d289be', 2, 2, '', '01a2f6b4-d248-7f23-b359-e0d955d289be', NULL, NULL, 1, -1690644206, NULL, 1, '01a2f6b4-d248-7f23-b359-e0d955d289be', 0, '', '', 1484075375209087, 1484075375332590, 'json', 1, '{"effects":["01a2f6b4-d248-7f23-b359-e0d955d289be"]}'),
('01a2f6b4-d2ce-7e2b-acd8-0b607c219b4f', 'job:limited', '01a2f6b4-d2b2-7e5b-b36b-38b7c5e7477f', 2, 2, '', '01a2f6b4-d2b2-7e5b-b36b-38b7c5e7477f', NULL, NULL, 1, -139837624, NULL, 1, '01a2f6b4-d2b2-7e5b-b36b-38b7c5e7477f', 0, '', '', 1484075375312340, 1484075375564417, 'json', 1, '{"effects":["01a2f6b4-d2b2-7e5b-b36b-38b7c5e7477f"]}'),
('01a2f6b4-d35e-7c82-88c0-9c68ae1d58bb', 'job:limited', '01a2f6b4-d324-7d15-b305-363a12a0a154', 2, 2, '', '01a2f6b4-d324-7d15-b305-363a12a0a154', NULL, NULL, 1, -1278890808, NULL, 1, '01a2f6b4-d324-7d15-b305-363a12a0a154', 0, '', '', 1484075375458316, 1484075375723093, 'json', 1, '{"effects":["01a2f6b4-d324-7d15-b305-363a12a0a154"]}'),
('01a2f6b4-dcce-76e4-a1a8-eb4dd67c869e', 'job:limited', '01a2f6b4-dcbd-7bb2-847e-768a38946a73', 2, 2, '', '01a2f6b4-dcbd-7bb2-847e-768a38946a73', NULL, NULL, 1, -2113269270, NULL, 1, '01a2f6b4-dcbd-7bb2-847e-768a38946a73', 0, '', '', 1484075377874562, 1484075377934547, 'json', 1, '{"effects":["01a2f6b4-dcbd-7bb2-847e-768a38946a73"]}'),
('01a2f6b4-de72-7b30-9c25-7d097c569629', 'job:serial', '01a2f6b4-de5b-76dd-97fb-577f1b90ab1e', 2, 2, '', '01a2f6b4-de5b-76dd-97fb-577f1b90ab1e', NULL, NULL, 1, -1413443365, NULL, 1, '01a2f6b4-de5b-76dd-97fb-577f1b90ab1e', 0, '', '', 1484075378296904, 1484075378412628, 'json', 1, '{"effects":["01a2f6b4-de5b-76dd-97fb-577f1b90ab1e"]}'),
('01a2f6b4-e16a-7b8a-9d33-f6ce5b4d06af', 'job:serial', '01a2f6b4-e142-7edf-9755-bb82541360c3', 2, 2, '', '01a2f6b4-e142-7edf-9755-bb82541360c3', NULL, NULL, 1, -848631244, NULL, 1, '01a2f6b4-e142-7edf-9755-bb82541360c3', 0, '', '', 1484075379065277, 1484075379126106, 'json', 1, '{"effects":["01a2f6b4-e142-7edf-9755-bb82541360c3"]}'),
('01a2f6b4-e220-7dc8-9418-983c97bee7c8', 'job:serial', '01a2f6b4-e1a0-7989-939c-3a72495d9959', 2, 2, '', '01a2f6b4-e1a0-7989-939c-3a72495d9959', NULL, NULL, 1, -551516942, NULL, 1, '01a2f6b4-e1a0-7989-939c-3a72495d9959', 0, '', '', 1484075379233341, 1484075379406020, 'json', 1, '{"effects":["01a2f6b4-e1a0-7989-939c-3a72495d9959"]}'),
('01a2f6b4-e2b6-7f22-8d73-198c4032cd26', 'job:serial', '01a2f6b4-e266-7dcc-9aa4-ee213e2cdfca', 2, 2, '', '01a2f6b4-e266-7dcc-9aa4-ee213e2cdfca', NULL, NULL, 1, -271272160, NULL, 1, '01a2f6b4-e266-7dcc-9aa4-ee213e2cdfca', 0, '', '', 1484075379385118, 1484075379859991, 'json', 1, '{"effects":["01a2f6b4-e266-7dcc-9aa4-ee213e2cdfca"]}'),
('01a2f6b4-e7cc-7053-98c6-30650d7276ef', 'job:plain', '01a2f6b4-e75c-7594-9c27-d8c9628fe4bd', 2, 2, '', '01a2f6b4-e75c-7594-9c27-d8c9628fe4bd', NULL, NULL, 1, -1597174715, NULL, 1, '01a2f6b4-e75c-7594-9c27-d8c9628fe4bd', 0, '', '', 1484075380691588, 1484075380783616, 'json', 1, '{"effects":["01a2f6b4-e75c-7594-9c27-d8c9628fe4bd"]}'),
('01a2f6b4-f3e8-7222-b593-f613f5b7b73c', 'job:plain', 'key-a935c29b46906453fd0dfc221c22e35e', 2, 2, '', '01a2f6b4-f3bd-785c-ad8a-c149467287aa', NULL, NULL, 1, -487678107, NULL, 1, '01a2f6b4-f3bd-785c-ad8a-c149467287aa', 0, '', '', 1484075383788791, 1484075383940957, 'json', 1, '{"effects":["01a2f6b4-f3bd-785c-ad8a-c149467287aa"]}'),
('01a2f6b4-f7c1-7a8b-9475-6ea18d0b2ae7', 'job:plain', '01a2f6b4-f749-7548-9d62-cdb1b82597d6', 2, 2, '', '01a2f6b4-f749-7548-9d62-cdb1b82597d6', NULL, NULL, 1, -1262476680, NULL, 1, '01a2f6b4-f749-7548-9d62-cdb1b82597d6', 0, '', '', 1484075384769825, 1484075384984301, 'json', 1, '{"effects":["01a2f6b4-f749-7548-9d62-cdb1b82597d6"]}'),
('01a2f6b4-f856-71b3-b57f-b829fc23d5ac', 'job:plain', '01a2f6b4-f80b-7b75-bc59-35815c29a8fb', 2, 2, '', '01a2f6b4-f80b-7b75-bc59-35815c29a8fb', NULL, NULL, 1, -2119626423, NULL, 1, '01a2f6b4-f80b-7b75-bc59-35815c29a8fb', 0, '', '', 1484075384946607, 1484075385850615, 'json', 1, '{"effects":["01a2f6b4-f80b-7b75-bc59-35815c29a8fb"]}'),
('01a2f6b4-f999-77fe-9467-564ce0719b65', 'job:plain', 'key-9c48f1dac8b0083ddca8d6db3cbc04f1', 2, 2, '', '01a2f6b4-f954-7b71-b862-906010c3419b', NULL, NULL, 1, -2119787539, NULL, 1, '01a2f6b4-f954-7b71-b862-906010c3419b', 0, '', '', 1484075385246365, 1484075386501502, 'json', 1, '{"effects":["01a2f6b4-f954-7b71-b862-906010c3419b"]}'),
('01a2f6b4-fbe5-7175-a828-0138ca39265a', 'job:plain', 'many-093333fd-c95c-4d86-bc7f-d3a4d38d355c', 2, 2, '', '01a2f6b4-fb64-725e-b343-ccf1e5407785', NULL, NULL, 1, -1919452007, NULL, 1, '01a2f6b4-fb64-725e-b343-ccf1e5407785', 0, '', '', 1484075385829630, 1484075387239615, 'json', 1, '{"effects":null,"lists":{"01a2f6b4-fb64-725e-b343-ccf1e5407785":2}}'),
('01a2f6b5-0a08-7671-950c-155da7d00fc8', 'job:plain', '01a2f6b5-09e8-7ea8-afe1-ee51df4dff30', 1, 2, '01a2f6b5-09e8-7ea8-afe1-ee51df4dff30', '01a2f6b5-09e8-7ea8-afe1-ee51df4dff30', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075389451647, 1484075389462690, 'json', 0, NULL),
('01a2f6b5-0adb-78a4-8fcf-8cedac888c50', 'job:limited', '01a2f6b5-0a64-793d-b849-cdcc4babded0', 1, 2, '01a2f6b5-0a64-793d-b849-cdcc4babded0', '01a2f6b5-0a64-793d-b849-cdcc4babded0', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075389661674, 1484075389699266, 'json', 0, NULL),
('01a2f6b5-0b86-7bfa-b167-d2aee3b3c81a', 'job:plain', 'key-388e854ed84a1ee670078649d133ec36', 1, 2, '01a2f6b5-0b41-7b16-8940-7a76f953869c', '01a2f6b5-0b41-7b16-8940-7a76f953869c', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075389837702, 1484075389863717, 'json', 0, NULL),
('01a2f6b5-0c37-717e-809c-f3e8074686fd', 'job:plain', 'key-3dfb6137245aad40dc7c77a234ba7ab5', 1, 2, '01a2f6b5-0c0b-7503-b4b9-0de78213438a', '01a2f6b5-0c0b-7503-b4b9-0de78213438a', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075390007365, 1484075390018331, 'json', 0, NULL),
('01a2f6b5-0d54-78b1-853a-fa9070cd154b', 'job:plain', '01a2f6b5-0cdb-72d6-b26f-c9f0952c1d40', 1, 2, '01a2f6b5-0cdb-72d6-b26f-c9f0952c1d40', '01a2f6b5-0cdb-72d6-b26f-c9f0952c1d40', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075390304424, 1484075390362673, 'json', 0, NULL),
('01a2f6b5-0e38-7999-b44b-18d94d4b35a9', 'job:plain', 'key-4c90a3c118df30ccb0a5109d76ed65d9', 1, 2, '01a2f6b5-0e13-7570-abd2-de2691a9528e', '01a2f6b5-0e13-7570-abd2-de2691a9528e', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075390534599, 1484075390540943, 'json', 0, NULL),
('01a2f6b5-0ee3-751c-b7e8-373e235977b5', 'job:plain', 'many-9624e44a-571c-4a3f-a212-fea87f2d28bf', 1, 2, '01a2f6b5-0ea7-7d02-b425-4864ccb79669', '01a2f6b5-0ea7-7d02-b425-4864ccb79669', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075390691772, 1484075390711705, 'json', 0, NULL),
('01a2f6b5-0f75-7b39-a7be-117e76c9b079', 'log', 'emitter', 5, 5, '', '01a2f6b5-38b9-781b-a06f-10e8344a54fa', NULL, NULL, 4, -649920047, NULL, 1, '01a2f6b5-0f29-77bc-a6cd-5f2a696fac0a', 0, '', '', 1484075390843421, 1484075401787935, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b5-1925-77f3-85b0-79b2782bc8bb', 'job:with_key', 'for-key finished 🙂', 2, 2, '', '01a2f6b5-18ed-78de-b63a-e29d10f6b89c', NULL, NULL, 1, -1829307876, NULL, 1, '01a2f6b5-18ed-78de-b63a-e29d10f6b89c', 0, '', '', 1484075393318272, 1484075393543169, 'json', 1, '{"effects":["01a2f6b5-18ed-78de-b63a-e29d10f6b89c"]}'),
('01a2f6b5-19fb-72c6-9b5a-3079e803938f', 'job:with_key', 'for-key given up', 2, 2, '', '01a2f6b5-1991-725c-8ada-47f74de4d70b', NULL, NULL, 1, -78572259, NULL, 1, '01a2f6b5-1991-725c-8ada-47f74de4d70b', 0, '', '', 1484075393531813, 1484075394149840, 'json', 1, '{"effects":["01a2f6b5-1991-725c-8ada-47f74de4d70b"]}'),
('01a2f6b5-1b5e-7213-9201-e4678750b769', 'job:with_key', 'for-key postponed', 2, 2, '', '01a2f6b5-1b2f-790f-bd73-0e3ca4dfd549', NULL, NULL, 1, -1008911980, NULL, 1, '01a2f6b5-1b2f-790f-bd73-0e3ca4dfd549', 0, '', '', 1484075393890582, 1484075394570632, 'json', 1, '{"effects":["01a2f6b5-1b2f-790f-bd73-0e3ca4dfd549"]}'),
('01a2f6b5-28c7-7d7c-b330-fbce9a2beb94', 'job:with_key', 'for-key running', 2, 2, '', '01a2f6b5-2873-713e-8f3f-3cce5ed5a8d4', NULL, NULL, 1, -1745626986, NULL, 1, '01a2f6b5-2873-713e-8f3f-3cce5ed5a8d4', 0, '', '', 1484075397330213, 1484075397498618, 'json', 1, '{"effects":["01a2f6b5-2873-713e-8f3f-3cce5ed5a8d4"]}'),
('01a2f6b5-2de6-7c92-818f-3d7aaadf644c', 'job:with_key', 'for-key replaced while it runs', 6, 7, '01a2f6b5-4adb-7bff-9f51-4faa2c23358b', '01a2f6b5-4adb-7bff-9f51-4faa2c23358b', NULL, NULL, 5, -1745150376, NULL, 2, '01a2f6b5-31db-772c-8348-4cbb4f92d69c', 0, '', '', 1484075398650701, 1484075406036011, 'json', 1, '{"effects":["01a2f6b5-2d9e-7ace-8e44-bcebfcbc455d"],"next":{"id":"01a2f6b5-31db-772c-8348-4cbb4f92d69c","input":{"text":"key replaced while it runs, second"},"due":"2027-01-08T19:09:59.674604Z"},"dropped_at":"2027-01-08T19:09:59.674604Z"}'),
('01a2f6b5-3275-7a62-bcc0-d09834684db2', 'job:with_key', 'for-key waiting', 2, 2, '', '01a2f6b5-3246-7529-8a48-bf4a55b0f9f3', NULL, NULL, 1, -689663254, NULL, 1, '01a2f6b5-3246-7529-8a48-bf4a55b0f9f3', 0, '', '', 1484075399798163, 1484075400315223, 'json', 1, '{"effects":["01a2f6b5-3246-7529-8a48-bf4a55b0f9f3"]}'),
('01a2f6b5-32e9-72ce-98b4-0746501f2cb8', 'job:with_key', 'for-key moved', 3, 3, '', '01a2f6b5-33a3-7834-a9cb-45472417a5b3', NULL, NULL, 1, -1571108771, NULL, 2, '01a2f6b5-33a3-7834-a9cb-45472417a5b3', 0, '', '', 1484075399921682, 1484075400997053, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b5-33a3-7834-a9cb-45472417a5b3","input":{"text":"key moved, second"},"due":"2027-01-08T20:10:00.127944Z"}}'),
('01a2f6b5-3461-7b28-a3a7-d479b04301d1', 'job:with_key', 'for-key in the future', 2, 2, '', '01a2f6b5-3430-70fa-a609-d1549a42974a', NULL, NULL, 1, -213702562, NULL, 1, '01a2f6b5-3430-70fa-a609-d1549a42974a', 0, '', '', 1484075400290051, 1484075402029044, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b5-3430-70fa-a609-d1549a42974a","input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}'),
('01a2f6b5-3522-7bba-8568-c1201a9d909f', 'job:with_key', 'for-key cancelled', 3, 3, '', '01a2f6b5-37ba-7dc1-bf18-13120de6b0fb', NULL, NULL, 1, -717544242, NULL, 2, '01a2f6b5-37ba-7dc1-bf18-13120de6b0fb', 0, '', '', 1484075400483497, 1484075402348651, 'json', 1, '{"effects":null}'),
('01a2f6b5-359e-788b-a351-ac859056c601', 'job:with_key', 'for-key with an unhandled cancel', 2, 3, '01a2f6b5-5d25-725e-b9e0-522c4e3e3184', '01a2f6b5-5d25-725e-b9e0-522c4e3e3184', NULL, NULL, 1, -846158210, NULL, 1, '01a2f6b5-3565-7afd-8147-7b781c76010e', 0, '', '', 1484075400610568, 1484075410789309, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b5-3565-7afd-8147-7b781c76010e","input":{"text":"key with an unhandled cancel"},"due":"2027-01-08T20:10:00.617826Z"}}'),
('01a2f6b5-367e-7cfc-9f99-8939ef5375ac', 'job:with_key', 'for-key with an unhandled call', 2, 3, '01a2f6b5-5c46-77b0-903a-952cd1c4803d', '01a2f6b5-5c46-77b0-903a-952cd1c4803d', NULL, NULL, 1, -1760961190, NULL, 1, '01a2f6b5-3619-74b2-9bdf-671846a02251', 0, '', '', 1484075400830898, 1484075410544289, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b5-3619-74b2-9bdf-671846a02251","input":{"text":"key with an unhandled call, first"},"due":"2027-01-08T20:10:00.831866Z"}}'),
('01a2f6b5-3712-77bb-8f74-7ec3d8809729', 'job:with_key', 'for-key for the new process', 2, 2, '', '01a2f6b5-36dc-79fd-9ffb-b79a9bdb564c', NULL, NULL, 1, -1809846058, NULL, 1, '01a2f6b5-36dc-79fd-9ffb-b79a9bdb564c', 0, '', '', 1484075400980278, 1484075403068703, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b5-36dc-79fd-9ffb-b79a9bdb564c","input":{"text":"key for the new process, first"},"due":"2027-01-08T20:10:00.997053Z"}}'),
('01a2f6b5-425f-7996-a188-544e6072aa90', 'log', 'turn', 2, 5, '01a2f6b5-4ac5-7bbc-ae03-66e4c8feec95', '01a2f6b5-4c07-7278-a897-471e465b53f0', '01a2f6b4-763e-7be1-8f8a-5e2179d93dc9', '01a2f6b5-4ac6-7039-ae78-780be060bd16', 2, 4953035406034891, NULL, 1, '01a2f6b5-420d-7b1a-87e2-bd5d717ab328', 0, '', '', 1484075403882613, 1484075406426144, 'json', 1, '{"lines":["before"],"last":"01a2f6b5-420d-7b1a-87e2-bd5d717ab328"}'),
('01a2f6b5-4347-7443-b106-c165458135e8', 'log', 'effect', 2, 2, '', '01a2f6b5-4309-7b12-8ecc-7fbeacb6f3fe', NULL, NULL, 1, -1464153805, NULL, 1, '01a2f6b5-4309-7b12-8ecc-7fbeacb6f3fe', 0, '', '', 1484075404103355, 1484075404198473, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b5-454b-7bcd-989c-a9fdf7e955aa', 'log', 'pending effect', 2, 2, '', '01a2f6b5-44cf-7413-8878-827234b2d238', NULL, NULL, 1, -720264496, NULL, 1, '01a2f6b5-44cf-7413-8878-827234b2d238', 0, '', '', 1484075404620482, 1484075405162590, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b5-47b1-72f6-8f91-d123b41e5880', 'log', 'traced effect', 2, 2, '', '01a2f6b5-4790-7da0-9794-c213ce8430f2', NULL, NULL, 1, -772175822, NULL, 1, '01a2f6b5-4790-7da0-9794-c213ce8430f2', 0, '', '', 1484075405238627, 1484075405497291, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b5-49c3-7266-a420-32c563e2eaf4', 'log', 'ready', 2, 5, '01a2f6b5-4d06-7a71-a09a-2e68ded80391', '01a2f6b5-4e77-7187-b549-98968df07cb3', NULL, NULL, 1, -373321724, NULL, 1, '01a2f6b5-495b-7758-ad92-02cc1a33ebac', 0, '', '', 1484075405770855, 1484075406997373, 'json', 1, '{"lines":["1"],"last":"01a2f6b5-495b-7758-ad92-02cc1a33ebac"}'),
('01a2f6b5-5018-79c9-a0fd-4a8222fd32a4', 'log', 'never ran', 1, 2, '01a2f6b5-4f3b-7e5d-846a-927a3183f0b9', '01a2f6b5-4f3b-7e5d-846a-927a3183f0b9', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075407390786, 1484075407506624, 'json', 0, NULL),
('01a2f6b5-5159-7b23-961e-7536358bef78', 'log', 'traced message', 1, 2, '01a2f6b5-5124-733c-978d-a53a90423a6c', '01a2f6b5-5124-733c-978d-a53a90423a6c', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075407711659, 1484075407727714, 'json', 0, NULL),
('01a2f6b5-52c7-7802-aff0-e3592f68102f', 'job:plain', '01a2f6b5-5213-782f-98c5-fd50030c2c00', 1, 2, '01a2f6b5-5213-782f-98c5-fd50030c2c00', '01a2f6b5-5213-782f-98c5-fd50030c2c00', NULL, NULL, 1, -906061713, NULL, 0, '', 0, '', '', 1484075408074622, 1484075410154586, 'json', 0, NULL),
('01a2f6b5-5591-7d59-822a-2c948202b8db', 'job:plain', '01a2f6b5-5570-712a-a412-8c9186b1992b', 1, 2, '01a2f6b5-5570-712a-a412-8c9186b1992b', '01a2f6b5-5570-712a-a412-8c9186b1992b', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075408789708, 1484075408816302, 'json', 0, NULL),
('01a2f6b5-5638-7a30-9180-964794e501f3', 'job:plain', 'key-69afabc72c9eab5084ed120906689214', 1, 2, '01a2f6b5-561e-7b0f-bfcc-e998aebd71d6', '01a2f6b5-561e-7b0f-bfcc-e998aebd71d6', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075408956835, 1484075408995431, 'json', 0, NULL),
('01a2f6b5-56fb-71a7-ad7b-52f773dd5aad', 'job:plain', 'many-cc74f9cb-217e-473c-a41e-66bb584790c8', 1, 2, '01a2f6b5-56a4-7a6f-970f-63e4d340912f', '01a2f6b5-56a4-7a6f-970f-63e4d340912f', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075409158040, 1484075409218639, 'json', 0, NULL),
('01a2f6b5-5895-7e28-8e47-15da36521a2c', 'job:plain', '01a2f6b5-585c-76f8-8b3d-701c3a098513', 1, 2, '01a2f6b5-585c-76f8-8b3d-701c3a098513', '01a2f6b5-585c-76f8-8b3d-701c3a098513', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075409585240, 1484075409653080, 'json', 0, NULL),
('01a2f6b5-59d3-725b-bad8-bcbcce036d29', 'job:plain', 'key-e6f99580b64310855655b24cc19a8986', 1, 2, '01a2f6b5-599c-7622-a06c-2ffac58b8a8d', '01a2f6b5-599c-7622-a06c-2ffac58b8a8d', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075409914639, 1484075409944767, 'json', 0, NULL),
('01a2f6b5-5ad9-73a1-838b-8cfe83b8001b', 'job:plain', 'many-08aa9df5-2100-4a80-9b0d-192a9cd16563', 1, 2, '01a2f6b5-5aa3-7115-a4c8-bdb9def683d1', '01a2f6b5-5aa3-7115-a4c8-bdb9def683d1', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075410159005, 1484075410226229, 'json', 0, NULL),
('01a2f6b5-5e49-7ea9-8551-e210538d0d34', 'job:with_key', 'for-key in a transaction', 1, 2, '01a2f6b5-5dfd-72bb-9f23-272b4148d5ca', '01a2f6b5-5dfd-72bb-9f23-272b4148d5ca', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075411022722, 1484075411043335, 'json', 0, NULL);
INSERT INTO lockstep_journal (`instance_id`, `revision`, `expires_at`, `entry`) VALUES
('01a2f6b4-8f20-76cf-906d-656328f19ea0', 1, 4953035358011943, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
('01a2f6b4-8f20-76cf-906d-656328f19ea0', 2, 4953035358052337, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
('01a2f6b4-987b-7823-901c-5b466c2a8b9b', 1, 4953035360408713, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2f6b4-9843-80f8-95e5-93b8658ef41b"}]}'),
('01a2f6b4-987b-7823-901c-5b466c2a8b9b', 2, 4953035360594880, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO lockstep_key_changes (`source`, `session`, `n`, `recent`) VALUES
('sales/id/#7', 11, 1310648, '#4b2277726926C98'),
('sales/id/#8', 11, 723141, '#4e074084E7CF2D9');
INSERT INTO lockstep_messages (`id`, `instance_id`, `sequence`, `previous`, `operation`, `arguments`, `origin`, `idempotency_key`, `fingerprint`, `attempts`, `max_attempts`, `enqueued_at`, `available_at`, `finished_at`, `status`, `result`, `rejection`, `error_kind`, `error_text`, `meta`, `caller`, `priority`, `history`, `history_before`) VALUES
('01a2f6b4-7d0f-78e0-a8ad-fb923183d0b8', '01a2f6b4-7daf-719a-bbbb-e0ea10bc68a5', 1, '', 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1484075353548603, 1484075353548603, 1484075353766698, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7dbd-7968-bbd6-768beac9e3cf', '01a2f6b4-7e87-7dd0-8907-974f081343c1', 1, '', 'update', '[{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655"}]', 'client', NULL, NULL, 1, 100, 1484075353766698, 1484075353766698, 1484075354335645, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7f8f-71fb-9d34-38e87cd7c17a', '01a2f6b4-7fee-75e6-b29b-1436338e74ef', 1, '', 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1484075354126628, 1484075354126628, 1484075354494587, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7f8f-7917-ae88-c4ef6e975d4a', '01a2f6b4-7fee-75d4-a042-622dcefa8181', 1, '', 'update', '[{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436"}]', 'client', NULL, NULL, 1, 100, 1484075354126628, 1484075354126628, 1484075354422808, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8302-7acf-8426-c0d6871563fe', '01a2f6b4-830f-7179-87d6-42fc6ad430f4', 1, '', 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075354906579, 1484075354906579, 1484075354983992, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8302-7ce7-bc5c-06f3b843a52e', '01a2f6b4-7daf-719a-bbbb-e0ea10bc68a5', 2, '01a2f6b4-7d0f-78e0-a8ad-fb923183d0b8', 'work_done', '{"effect_id":"01a2f6b4-7e22-74a9-89a6-4e2046c570c9","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2f6b4-7e22-74a9-89a6-4e2046c570c9"}', 'effect', NULL, NULL, 0, 2, 1484075354906579, 1484075354906579, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8303-74d3-8e6a-22a98d65504c', '01a2f6b4-7fee-75e6-b29b-1436338e74ef', 2, '01a2f6b4-7f8f-71fb-9d34-38e87cd7c17a', 'work_failed', '{"effect_id":"01a2f6b4-8175-791d-9beb-9ad943856840","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1484075354906579, 1484075354906579, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8902-7931-9f35-fc3b36731021', '01a2f6b4-830f-7179-87d6-42fc6ad430f4', 2, '01a2f6b4-8302-7acf-8426-c0d6871563fe', 'work_failed', '{"effect_id":"01a2f6b4-8351-7992-b736-73493565f51d","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1484075356431269, 1484075356431269, 1484075356471284, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8962-7921-a260-9cd5913df0fc', '01a2f6b4-8970-7937-ab56-e6722d864c97', 1, '', 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1484075356529771, 1484075356581328, 1484075356693606, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a35-7b60-b43a-80b8e106232c', '01a2f6b4-8970-7937-ab56-e6722d864c97', 2, '01a2f6b4-8962-7921-a260-9cd5913df0fc', 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1484075356728607, 1484075356767827, 1484075356900168, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8b0b-77d2-9fcb-4109fff77106', '01a2f6b4-8970-7937-ab56-e6722d864c97', 3, '01a2f6b4-8a35-7b60-b43a-80b8e106232c', 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1484075356974405, 1484075356974405, 1484075356984798, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8b62-7e42-958d-9e4dae1c27d2', '01a2f6b4-8b79-720d-a0e9-978c305e0077', 1, '', 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075357053008, 1484075357053008, 1484075357095251, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8b9a-748b-8d4c-b185907488c0', '01a2f6b4-8b79-720d-a0e9-978c305e0077', 2, '01a2f6b4-8b62-7e42-958d-9e4dae1c27d2', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075357082813, 1484075357082813, 1484075357119671, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8bdd-73d3-8bde-16eed0e9f277', '01a2f6b4-8b79-720d-a0e9-978c305e0077', 3, '01a2f6b4-8b9a-748b-8d4c-b185907488c0', 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1484075357174891, 1484075357174891, 1484075357418791, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8c3b-7529-a810-63602b2a1bbb', '01a2f6b4-8b79-720d-a0e9-978c305e0077', 4, '01a2f6b4-8bdd-73d3-8bde-16eed0e9f277', 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1484075357319480, 1484075357319480, 1484075357514588, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8d64-738f-b98b-774749ce40ad', '01a2f6b4-8d94-7d0e-99f1-c7c6b6b44528', 1, '', 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1484075357600877, 1484075357600877, 1484075357645775, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8e25-7ebf-b06b-b905127053cc', '01a2f6b4-8e4b-7e1b-b241-018a98079800', 1, '', 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075357801554, 1484075357801554, 1484075357838671, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8f0a-7a24-a286-d85a7ef2f3ec', '01a2f6b4-8f20-76cf-906d-656328f19ea0', 1, '', 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1484075357990447, 1484075357990447, 1484075358011943, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8f48-7832-97cf-b4a2614f0182', '01a2f6b4-8f20-76cf-906d-656328f19ea0', 2, '01a2f6b4-8f0a-7a24-a286-d85a7ef2f3ec', 'rename', '"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1484075358025364, 1484075358025364, 1484075358052337, 'completed', '{"name":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8f77-7a50-9956-7d0bc190ebdc', '01a2f6b4-8fb0-711d-aeb8-716583bf2f55', 1, '', 'add', '{"text":"a<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1484075358150832, 1484075358150832, 1484075358202118, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9023-75bc-b01b-043b11639fc0', '01a2f6b4-9063-7bc4-9fad-cbb24d557a38', 1, '', 'add', '{"text":"A<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1484075358308211, 1484075358308211, 1484075358317782, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-909a-7775-a860-6a030f587cf0', '01a2f6b4-90a6-7576-91ad-cb9b337985fa', 1, '', 'add', '{"text":"a <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1484075358389671, 1484075358389671, 1484075358448859, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9126-7da5-9081-0c186b34c787', '01a2f6b4-9130-7498-89a5-139920bec876', 1, '', 'add', '{"text":"á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1484075358518577, 1484075358518577, 1484075358581428, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9196-7b17-a1e0-c3d713527496', '01a2f6b4-91a6-7c0f-9999-5c4e8c0bc43a', 1, '', 'add', '{"text":"á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1484075358638965, 1484075358638965, 1484075358659022, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-91c7-76ba-aa35-043d0855b505', '01a2f6b4-91cc-7f11-8a0f-951317ddff04', 1, '', 'add', '{"text":"🙂<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1484075358669364, 1484075358669364, 1484075358769496, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9265-70c1-8cf8-9df256f5f401', '01a2f6b4-9272-7947-8b7e-5c4ca817d9f0', 1, '', 'add', '{"text":"🙃<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1484075358839944, 1484075358839944, 1484075358901872, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-930b-76a2-9ad1-eb24b0ec396d', '01a2f6b4-9327-76c8-a236-29785089b398', 1, '', 'add', '{"text":"''\\"\\\\%_/;--<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1484075359038377, 1484075359038377, 1484075359127035, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-93b1-70c5-b5aa-241a97b3f170', '01a2f6b4-93e5-75c4-847d-ba9720c4e015', 1, '', 'add', '{"text":"NULL<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1484075359216437, 1484075359216437, 1484075359322205, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-94ba-723c-b225-bf1c115dedc2', '01a2f6b4-94d2-7556-8305-13c80851525c', 1, '', 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1484075359454564, 1484075359454564, 1484075359470846, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-94fa-7cb2-b2a6-c772160b107d', '01a2f6b4-9503-7d6d-acc8-9804731f32b1', 1, '', 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1484075359492483, 1484075359492483, 1484075359539499, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-954f-7288-be0c-0c69ccf8c4a8', '01a2f6b4-9503-7d6d-acc8-9804731f32b1', 2, '01a2f6b4-94fa-7cb2-b2a6-c772160b107d', 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1484075359590744, 1484075359590744, 1484075359666721, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-95db-701b-b528-9187fc7ec2c8', '01a2f6b4-9503-7d6d-acc8-9804731f32b1', 3, '01a2f6b4-954f-7288-be0c-0c69ccf8c4a8', 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1484075359710557, 1484075359710557, 1484075359729573, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-960f-7218-95e2-85b4d3751cdb', '01a2f6b4-9503-7d6d-acc8-9804731f32b1', 4, '01a2f6b4-95db-701b-b528-9187fc7ec2c8', 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1484075359774586, 1484075359774586, 1484075359786030, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-963b-75e1-a4d5-833a9af4ea48', '01a2f6b4-9650-740a-8973-3ae15fe911a5', 1, '', 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1484075359860991, 1484075359860991, 1484075359903403, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-96a8-72c4-8486-037aa0a72103', '01a2f6b4-9650-740a-8973-3ae15fe911a5', 2, '01a2f6b4-963b-75e1-a4d5-833a9af4ea48', 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075359916994, 1484075359916994, 1484075359933873, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-973c-7171-a0df-a02d69476cfb', '01a2f6b4-9650-740a-8973-3ae15fe911a5', 3, '01a2f6b4-96a8-72c4-8486-037aa0a72103', 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1484075360061833, 1484075360061833, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9752-7271-a02e-aee680d03b7e', '01a2f6b4-9650-740a-8973-3ae15fe911a5', 4, '01a2f6b4-973c-7171-a0df-a02d69476cfb', 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1484075360083340, 1484075360083340, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-97c0-772d-8969-11d4ee3dafc0', '01a2f6b4-97c3-79be-a1b9-399a0c617ad6', 1, '', 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1484075360198570, 1484075360198570, 1484075360285564, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9843-7d0f-87d1-3a25daa57e7f', '01a2f6b4-987b-7823-901c-5b466c2a8b9b', 1, '', 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1484075360379928, 1484075360379928, 1484075360408713, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2f6b4-763e-7be1-8f8a-5e2179d93dc9","now":1799435360379928,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
('01a2f6b4-98b4-70d8-9513-defe7f985699', '01a2f6b4-98c4-76cc-ba58-b3d33ed2ac9a', 1, '', 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1484075360452884, 1484075360452884, 1484075360486243, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2f6b4-98ce-7dc2-b77c-a3bcddd50577', '01a2f6b4-987b-7823-901c-5b466c2a8b9b', 2, '01a2f6b4-9843-7d0f-87d1-3a25daa57e7f', '$done', '{"effect_id":"01a2f6b4-9843-80f8-95e5-93b8658ef41b","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1484075360486243, 1484075360486243, 1484075360594880, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2f6b4-763e-7be1-8f8a-5e2179d93dc9","now":1799435360486243,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2f6b4-9843-7d0f-87d1-3a25daa57e7f'),
('01a2f6b4-9950-718b-a723-d41a65c1c3b1', '01a2f6b4-99c6-7952-ad28-a6a2551dcf42', 1, '', 'plan', '{}', 'client', NULL, NULL, 1, 2, 1484075360754991, 1484075360754991, 1484075360826707, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-99f1-70db-9ea2-cc607a074d33', '01a2f6b4-98c4-76cc-ba58-b3d33ed2ac9a', 2, '01a2f6b4-98b4-70d8-9513-defe7f985699', 'sent', '{"effect_id":"01a2f6b4-98ce-7c6c-9270-d4368d11bd67","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1484075360826707, 1484075360826707, 1484075360940405, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-99f1-71a5-b5ca-1c0f412cbc2c', '01a2f6b4-98c4-76cc-ba58-b3d33ed2ac9a', 3, '01a2f6b4-99f1-70db-9ea2-cc607a074d33', 'sent', '{"effect_id":"01a2f6b4-98ce-7c5e-9d9e-5c4e998d88a6","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1484075360826707, 1484075360826707, 1484075360993038, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9bfa-7abc-89e1-47a237ecbed7', '01a2f6b4-9c1c-7f18-a731-226a953339d7', 1, '', 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1484075361318588, 1484075361318588, 1484075361382686, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9cc6-7d3d-8780-c786896d73ea', '01a2f6b4-9d07-7790-b5af-202a33700dd2', 1, '', 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1484075361544558, 1484075361588798, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9d2d-7bdc-8120-4c6aa4b5650f', '01a2f6b4-9d07-7790-b5af-202a33700dd2', 2, '01a2f6b4-9cc6-7d3d-8780-c786896d73ea', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075361588798, 1484075361588798, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a31d-75f9-81a2-08d40e3faa74', '01a2f6b4-a330-7af7-b4a6-892cd3096dc8', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075363122982, 1484075363122982, 1484075363143423, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a358-750c-ab1c-29c7000f7d8d', '01a2f6b4-a330-7af7-b4a6-892cd3096dc8', 2, '01a2f6b4-a31d-75f9-81a2-08d40e3faa74', 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1484075363186547, 1484078963186547, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a3a2-7c10-a90d-0d4a28685b76', '01a2f6b4-a330-7af7-b4a6-892cd3096dc8', 3, '01a2f6b4-a358-750c-ab1c-29c7000f7d8d', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075363240439, 1484075363240439, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a3b1-74af-bdd9-865ce63b5ba0', '01a2f6b4-a3bb-707b-a791-d2aeb6e23853', 1, '', 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1484075363260052, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a428-74f5-91fb-2e0597f593eb', '01a2f6b4-a3bb-707b-a791-d2aeb6e23853', 2, '01a2f6b4-a3b1-74af-bdd9-865ce63b5ba0', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075363390230, 1484075363390230, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a454-7004-aaaa-d2534ed739a8', '01a2f6b4-a464-7645-8a75-c18442dc8e65', 1, '', 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075363435893, 1484079485412392, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a49e-7bc2-90d3-2cd247550dca', '01a2f6b4-a464-7645-8a75-c18442dc8e65', 2, '01a2f6b4-a454-7004-aaaa-d2534ed739a8', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075363502123, 1484075363502123, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a598-7a3b-a16f-ff564ad61f05', '01a2f6b4-a5ae-7f36-94ed-6f34794f7737', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075363762358, 1484075363762358, 1484075363834859, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a716-77a9-beab-4e2efcc1c258', '01a2f6b4-a74d-754a-9593-005fa32c88cb', 1, '', 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1484075364202784, 1484075364202784, 1484075364286440, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a8ba-7412-9e18-14e0e10eec36', '01a2f6b4-a907-75d1-a33c-72db4b4fba94', 1, '', 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075364622450, 1484075364622450, 1484075364666290, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a94b-7ce2-9c3c-63d77cde4489', '01a2f6b4-a95a-7a5e-994d-c282cfc9047e', 1, '', 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075364721546, 1484075364721546, 1484075364765433, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a9c6-7761-80f2-75f1cb61af0e', '01a2f6b4-aa01-7cb5-8690-e8ece9bd7443', 1, '', 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075364868347, 1484075364868347, 1484075364906710, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-aa38-7061-b7b5-bc17eb488141', '01a2f6b4-aa01-7cb5-8690-e8ece9bd7443', 2, '01a2f6b4-a9c6-7761-80f2-75f1cb61af0e', 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075364921733, 1484075364921733, 1484075364963985, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-aace-7707-a807-c1169d4ffcbe', '01a2f6b4-aa01-7cb5-8690-e8ece9bd7443', 3, '01a2f6b4-aa38-7061-b7b5-bc17eb488141', 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075365071642, 1484075365071642, 1484075365139080, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-ab2b-702e-a68e-dd93cc619f00', '01a2f6b4-ab42-7b63-b340-f062998373d3', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075365190672, 1484075365190672, 1484075365226188, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-ac38-7309-baa9-82d315cb7a73', '01a2f6b4-ab42-7b63-b340-f062998373d3', 2, '01a2f6b4-ab2b-702e-a68e-dd93cc619f00', 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1484075365436498, 1484075365436498, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-ac53-7a68-99a1-6bae1629b3c2', '01a2f6b4-ab42-7b63-b340-f062998373d3', 3, '01a2f6b4-ac38-7309-baa9-82d315cb7a73', 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1484075365460404, 1484075365460404, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-ac76-776b-93a4-723d82cdabb3', '01a2f6b4-ab42-7b63-b340-f062998373d3', 4, '01a2f6b4-ac53-7a68-99a1-6bae1629b3c2', 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1484075365503444, 1484075365503444, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-acaf-7002-90b9-f30ce6eb58f5', '01a2f6b4-ab42-7b63-b340-f062998373d3', 5, '01a2f6b4-ac76-776b-93a4-723d82cdabb3', 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1484075365583878, 1484075365583878, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-ad26-7a45-b575-34ad74cd5d23', '01a2f6b4-ad4f-7e32-8f2f-17d17e867010', 1, '', 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075365714224, 1484075365714224, 1484075365756075, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-adfa-7e1f-b126-36897a45657c', '01a2f6b4-ad4f-7e32-8f2f-17d17e867010', 2, '01a2f6b4-ad26-7a45-b575-34ad74cd5d23', 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075365883364, 1484075365883364, 1484075365962467, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-aeb2-78d3-be44-a023fa0cbb5e', '01a2f6b4-ad4f-7e32-8f2f-17d17e867010', 3, '01a2f6b4-adfa-7e1f-b126-36897a45657c', 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075366074515, 1484075366074515, 1484075366089997, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-aece-7d97-a314-3736fd340f23', '01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', 1, '', 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075366121053, 1484075366121053, 1484075366134155, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-af1d-726d-9bbf-81da92c2b751', '01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', 2, '01a2f6b4-aece-7d97-a314-3736fd340f23', 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075366179099, 1484075366179099, 1484075366244847, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-af9b-7292-90bd-3c93ef07f1e6', '01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', 3, '01a2f6b4-af1d-726d-9bbf-81da92c2b751', 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1484075366304928, 1484075366304928, 1484075366339881, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-afe2-79ae-881b-856a3d612477', '01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', 4, '01a2f6b4-af9b-7292-90bd-3c93ef07f1e6', 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075366392776, 1484075366392776, 1484075366423123, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2f6b4-b02f-7d33-9adb-747a42068193', '01a2f6b4-b051-72ab-962c-42430d31d07b', 1, '', 'run', '{"text":"finished"}', 'client', NULL, NULL, 1, 2, 1484075366522734, 1484075366522734, 1484075366601660, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b0b6-7114-b841-e1dfc14746b2', '01a2f6b4-b149-76c0-bee5-26298d16bc98', 1, '', 'run', '{"text":"given up","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075366742584, 1484075366742584, 1484075366810959, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b17c-7026-96c1-d491612fc691', '01a2f6b4-b196-72df-9560-a6268067beda', 1, '', 'run', '{"text":"exhausted","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075366810959, 1484075366810959, 1484075367071837, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b1a3-7386-939a-2397167401e9', '01a2f6b4-b21d-765b-addd-90592bfe591d', 1, '', 'add', '{"id":"01a2f6b4-b02f-7d33-9adb-747a42068193","text":"finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075366951374, 1484075366951374, 1484075367435789, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b1fe-7c59-96b5-684e8e64e5f1', '01a2f6b4-b21d-7656-a61c-a7688f8338dd', 1, '', 'run', '{"text":"retried by an operator","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075366951374, 1484075366951374, 1484075368236825, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b287-7ed4-bc0b-b353cf4361d4', '01a2f6b4-b21d-765b-addd-90592bfe591d', 2, '01a2f6b4-b1a3-7386-939a-2397167401e9', 'add', '{"id":"01a2f6b4-b0b6-7114-b841-e1dfc14746b2","text":"given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075367071837, 1484075367071837, 1484075367724762, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b290-7114-9697-c89a51cfcd25', '01a2f6b4-b298-722c-9d5d-bcde11eb7d46', 1, '', 'run', '{"text":"postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1484075367071837, 1484075367071837, 1484075369126612, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b2f7-740d-9863-fc724970fc8e', '01a2f6b4-b348-7bc7-8809-c11f0fd46cf1', 1, '', 'run', '{"text":"keyed, finished 🙂"}', 'client', 'keyed, finished 🙂', '1413f76d058c1e9b20d4cf3a0f2123c1dd2a3a53d069cf374a8697473b996236', 1, 2, 1484075367258747, 1484075367258747, 1484075369606658, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b3be-7e06-856f-d6e2b5daf11a', '01a2f6b4-b3f2-7961-9a3e-fb41349d3876', 1, '', 'run', '{"text":"keyed, rejected","fault":"reject"}', 'client', 'keyed, rejected', 'b5e6d3b5223b11ef6d94945bcc5596fdc1ce45d626ae4d6882234950d11fe218', 1, 2, 1484075367435789, 1484075367435789, 1484075370062558, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b489-701a-b31f-ce982698a350', '01a2f6b4-b505-72ea-afda-1e18a6e4ae2b', 1, '', 'run', '{"text":"keyed, given up","fault":"give up"}', 'client', 'keyed, given up', 'a7d8505c46b9607737a0739206ca21b573121300a3e7b4d3a346c8646c555075', 1, 2, 1484075367724762, 1484075367724762, 1484075370496009, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b5ba-7e49-8b29-084f751b0ce5', '01a2f6b4-b61a-71fb-8726-3878eb0dc6f8', 1, '', 'run', '{"text":"keyed, postponed","fault":"postpone"}', 'client', 'keyed, postponed', '1cbeeba5211abce9fbd55a73a307d88642ac7d0fdaf13a78654a8463c0ac9d3a', 1, 2, 1484075367996074, 1484075367996074, 1484075370691051, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b6ec-720e-acff-02b7f42f8fcb', '01a2f6b4-b725-7b84-8854-ef3a7ecc1372', 1, '', 'run_many', '[{"text":"list, finished"},{"text":"list, rejected","fault":"reject"},{"text":"list, given up","fault":"give up"},{"text":"list, postponed","fault":"postpone"}]', 'client', NULL, NULL, 1, 2, 1484075368236825, 1484075368236825, 1484075371216471, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b75f-76fb-bd29-963d753141c1', '01a2f6b4-b21d-765b-addd-90592bfe591d', 3, '01a2f6b4-b287-7ed4-bc0b-b353cf4361d4', 'add', '{"id":"01a2f6b4-b17c-7026-96c1-d491612fc691","text":"exhausted","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075368354122, 1484075368354122, 1484075368682599, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b776-7cd7-a4aa-beba7a5f3653', '01a2f6b4-b78f-7769-8a36-f57700ec3f75', 1, '', 'run_many', '[{"text":"keyed finished list 1"},{"text":"keyed finished list 2"}]', 'client', 'keyed finished list 1', '6b4f97ba1f2f170a43037931b2a340ce50a79c3d8c98d51a5e32e0d024889565', 1, 2, 1484075368354122, 1484075368354122, 1484075372006753, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b867-7c8d-8563-122b861684f5', '01a2f6b4-b21d-765b-addd-90592bfe591d', 4, '01a2f6b4-b75f-76fb-bd29-963d753141c1', 'add', '{"id":"01a2f6b4-b1fe-7c59-96b5-684e8e64e5f1","text":"retried by an operator","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075368682599, 1484075368682599, 1484075369438799, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b89f-728f-9668-96701ae13b98', '01a2f6b4-b9a3-70da-a530-c326d1188458', 1, '', 'run_many', '[{"text":"keyed list, finished"},{"text":"keyed list, given up","fault":"give up"},{"text":"keyed list, postponed","fault":"postpone"}]', 'client', 'keyed list, finished', '603e6b0cd01b5a66043d74d308243e08c4dbd0e822bb325f9446b38a7853aa5b', 1, 2, 1484075368906857, 1484075368906857, 1484075372402611, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bc5c-7254-a93a-0df51d7c0028', '01a2f6b4-b21d-765b-addd-90592bfe591d', 5, '01a2f6b4-b867-7c8d-8563-122b861684f5', 'add', '{"id":"01a2f6b4-b290-7114-9697-c89a51cfcd25","text":"postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075369606658, 1484075369606658, 1484075369825238, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bd19-731e-8cbb-ea6e6ce41fed', '01a2f6b4-b21d-765b-addd-90592bfe591d', 6, '01a2f6b4-bc5c-7254-a93a-0df51d7c0028', 'add', '{"id":"01a2f6b4-b2f7-740d-9863-fc724970fc8e","text":"keyed, finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075369825238, 1484075369825238, 1484075370266602, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-befe-79b7-acc3-be632a077304', '01a2f6b4-b21d-765b-addd-90592bfe591d', 7, '01a2f6b4-bd19-731e-8cbb-ea6e6ce41fed', 'add', '{"id":"01a2f6b4-b17c-7026-96c1-d491612fc691","text":"exhausted","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1484075370266602, 1484075370266602, 1484075370607923, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-c0b7-7db0-ad68-d64661501164', '01a2f6b4-b21d-765b-addd-90592bfe591d', 8, '01a2f6b4-befe-79b7-acc3-be632a077304', 'add', '{"id":"01a2f6b4-b3be-7e06-856f-d6e2b5daf11a","text":"keyed, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075370691051, 1484075370691051, 1484075370884516, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-c118-731f-bc9a-0695ef256946', '01a2f6b4-b21d-765b-addd-90592bfe591d', 9, '01a2f6b4-c0b7-7db0-ad68-d64661501164', 'add', '{"id":"01a2f6b4-b489-701a-b31f-ce982698a350","text":"keyed, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075370884516, 1484075370884516, 1484075371765854, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-c3dd-7245-88e4-ccb89786cda1', '01a2f6b4-b21d-765b-addd-90592bfe591d', 10, '01a2f6b4-c118-731f-bc9a-0695ef256946', 'add', '{"id":"01a2f6b4-b6ec-8000-b99f-d2e420c8c178","text":"list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075371765854, 1484075371765854, 1484075372205737, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-c6a2-7a57-927d-6a7810ff87f8', '01a2f6b4-b21d-765b-addd-90592bfe591d', 11, '01a2f6b4-c3dd-7245-88e4-ccb89786cda1', 'add', '{"id":"01a2f6b4-b5ba-7e49-8b29-084f751b0ce5","text":"keyed, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075372205737, 1484075372205737, 1484075372601990, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-c857-7c9a-acdd-2508d33712b4', '01a2f6b4-b21d-765b-addd-90592bfe591d', 12, '01a2f6b4-c6a2-7a57-927d-6a7810ff87f8', 'add', '{"id":"01a2f6b4-b6ec-8001-b99f-d2e420c8c178","text":"list, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075372708037, 1484075372708037, 1484075373257366, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-cb09-756f-ba4c-e3a658af8af0', '01a2f6b4-b21d-765b-addd-90592bfe591d', 13, '01a2f6b4-c857-7c9a-acdd-2508d33712b4', 'add', '{"id":"01a2f6b4-b6ec-8002-b99f-d2e420c8c178","text":"list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075373382682, 1484075373382682, 1484075373416873, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-cc56-7cb9-8555-83ed9c453ffd', '01a2f6b4-b21d-765b-addd-90592bfe591d', 14, '01a2f6b4-cb09-756f-ba4c-e3a658af8af0', 'add', '{"id":"01a2f6b4-b6ec-8003-b99f-d2e420c8c178","text":"list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075373655548, 1484075373655548, 1484075373714663, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-cd7a-7e70-83f7-88bda0cb28f0', '01a2f6b4-b21d-765b-addd-90592bfe591d', 15, '01a2f6b4-cc56-7cb9-8555-83ed9c453ffd', 'add', '{"id":"01a2f6b4-b776-8000-9fdd-75b3bf4e5063","text":"keyed finished list 1","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075373954811, 1484075373954811, 1484075374055679, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-ce8d-7c29-9983-3e551f062119', '01a2f6b4-b21d-765b-addd-90592bfe591d', 16, '01a2f6b4-cd7a-7e70-83f7-88bda0cb28f0', 'add', '{"id":"01a2f6b4-b776-8001-9fdd-75b3bf4e5063","text":"keyed finished list 2","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075374226289, 1484075374226289, 1484075374313976, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-cfc3-725b-b2da-afd3adc45a14', '01a2f6b4-b21d-765b-addd-90592bfe591d', 17, '01a2f6b4-ce8d-7c29-9983-3e551f062119', 'add', '{"id":"01a2f6b4-b89f-8000-b930-0aedc8ba776a","text":"keyed list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075374541585, 1484075374541585, 1484075374571406, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-d096-7e10-b4e3-427081e10cb2', '01a2f6b4-b21d-765b-addd-90592bfe591d', 18, '01a2f6b4-cfc3-725b-b2da-afd3adc45a14', 'add', '{"id":"01a2f6b4-b89f-8001-b930-0aedc8ba776a","text":"keyed list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075374750700, 1484075374750700, 1484075374768980, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-d0e6-7a7b-b0a0-4fd3a0c31abd', '01a2f6b4-b21d-765b-addd-90592bfe591d', 19, '01a2f6b4-d096-7e10-b4e3-427081e10cb2', 'add', '{"id":"01a2f6b4-b89f-8002-b930-0aedc8ba776a","text":"keyed list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075374824064, 1484075374824064, 1484075374874614, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-d248-7f23-b359-e0d955d289be', '01a2f6b4-d269-707d-a44c-4677ae2e3a63', 1, '', 'run', '{"text":"rate: used it"}', 'client', NULL, NULL, 1, 2, 1484075375218552, 1484075375218552, 1484075375332590, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-d2b2-7e5b-b36b-38b7c5e7477f', '01a2f6b4-d2ce-7e2b-acd8-0b607c219b4f', 1, '', 'run', '{"text":"backoff: failed once","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075375332590, 1484075375332590, 1484075375564417, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-d324-7d15-b305-363a12a0a154', '01a2f6b4-d35e-7c82-88c0-9c68ae1d58bb', 1, '', 'run', '{"text":"stop: postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1484075375482697, 1484075375482697, 1484075375723093, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-d3f1-7ca0-b3ca-050b7b653b72', '01a2f6b4-b21d-765b-addd-90592bfe591d', 20, '01a2f6b4-d0e6-7a7b-b0a0-4fd3a0c31abd', 'add', '{"id":"01a2f6b4-d248-7f23-b359-e0d955d289be","text":"rate: used it","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075375610108, 1484075375610108, 1484075375953919, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-d4d8-7d57-9342-6489147a467a', '01a2f6b4-b21d-765b-addd-90592bfe591d', 21, '01a2f6b4-d3f1-7ca0-b3ca-050b7b653b72', 'add', '{"id":"01a2f6b4-d2b2-7e5b-b36b-38b7c5e7477f","text":"backoff: failed once","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075375953919, 1484075375953919, 1484075376174110, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-d731-71d8-b80e-66718369e3a8', '01a2f6b4-b21d-765b-addd-90592bfe591d', 22, '01a2f6b4-d4d8-7d57-9342-6489147a467a', 'add', '{"id":"01a2f6b4-d324-7d15-b305-363a12a0a154","text":"stop: postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075376457762, 1484075376457762, 1484075376555721, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-dcbd-7bb2-847e-768a38946a73', '01a2f6b4-dcce-76e4-a1a8-eb4dd67c869e', 1, '', 'run', '{"text":"rate: waiting"}', 'client', NULL, NULL, 1, 2, 1484075377878551, 1484075377878551, 1484075377934547, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-de5b-76dd-97fb-577f1b90ab1e', '01a2f6b4-de72-7b30-9c25-7d097c569629', 1, '', 'run', '{"text":"serial, running","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1484075378301140, 1484075378301140, 1484075378412628, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-e0a3-7472-b204-d97f2993fb50', '01a2f6b4-b21d-765b-addd-90592bfe591d', 23, '01a2f6b4-d731-71d8-b80e-66718369e3a8', 'add', '{"id":"01a2f6b4-de5b-76dd-97fb-577f1b90ab1e","text":"serial, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075378864132, 1484075378864132, 1484075378961491, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-e142-7edf-9755-bb82541360c3', '01a2f6b4-e16a-7b8a-9d33-f6ce5b4d06af', 1, '', 'run', '{"text":"serial, low"}', 'client', NULL, NULL, 1, 2, 1484075379069877, 1484075379069877, 1484075379126106, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL),
('01a2f6b4-e1a0-7989-939c-3a72495d9959', '01a2f6b4-e220-7dc8-9418-983c97bee7c8', 1, '', 'run', '{"text":"serial, normal"}', 'client', NULL, NULL, 1, 2, 1484075379246654, 1484075379246654, 1484075379406020, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-e266-7dcc-9aa4-ee213e2cdfca', '01a2f6b4-e2b6-7f22-8d73-198c4032cd26', 1, '', 'run', '{"text":"serial, high"}', 'client', NULL, NULL, 1, 2, 1484075379406020, 1484075379406020, 1484075379859991, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2f6b4-e75c-7594-9c27-d8c9628fe4bd', '01a2f6b4-e7cc-7053-98c6-30650d7276ef', 1, '', 'run', '{"text":"running its last attempt","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1484075380703227, 1484075380703227, 1484075380783616, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-e8e3-7a0f-8eef-e596293dc460', '01a2f6b4-b21d-765b-addd-90592bfe591d', 24, '01a2f6b4-e0a3-7472-b204-d97f2993fb50', 'add', '{"id":"01a2f6b4-e75c-7594-9c27-d8c9628fe4bd","text":"running its last attempt","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075380975562, 1484075380975562, 1484075381097325, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-f2a7-7d68-8950-79dff20f91b6', '01a2f6b4-b21d-765b-addd-90592bfe591d', 25, '01a2f6b4-e8e3-7a0f-8eef-e596293dc460', 'add', '{"id":"01a2f6b4-e75c-7594-9c27-d8c9628fe4bd","text":"running its last attempt","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1484075383572997, 1484075383572997, 1484075383629444, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-f3bd-785c-ad8a-c149467287aa', '01a2f6b4-f3e8-7222-b593-f613f5b7b73c', 1, '', 'run', '{"text":"keyed, running","fault":"hang"}', 'client', 'keyed, running', '8c47f3220e522359e9f7e7654346dfc1e843b7067db1ffe16f8f8a528a203cce', 1, 2, 1484075383808390, 1484075383808390, 1484075383940957, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-f613-7192-9a24-34a573b079ec', '01a2f6b4-b21d-765b-addd-90592bfe591d', 26, '01a2f6b4-f2a7-7d68-8950-79dff20f91b6', 'add', '{"id":"01a2f6b4-f3bd-785c-ad8a-c149467287aa","text":"keyed, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075384391074, 1484075384391074, 1484075384542891, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-f749-7548-9d62-cdb1b82597d6', '01a2f6b4-f7c1-7a8b-9475-6ea18d0b2ae7', 1, '', 'run', '{"text":"waiting <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', NULL, NULL, 1, 2, 1484075384790644, 1484075384790644, 1484075384984301, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-f80b-7b75-bc59-35815c29a8fb', '01a2f6b4-f856-71b3-b57f-b829fc23d5ac', 1, '', 'run', '{"text":"traced"}', 'client', NULL, NULL, 1, 2, 1484075384984301, 1484075384984301, 1484075385850615, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2f6b4-f954-7b71-b862-906010c3419b', '01a2f6b4-f999-77fe-9467-564ce0719b65', 1, '', 'run', '{"text":"keyed, waiting"}', 'client', 'keyed, waiting', '3d7ea6e9d4daff821aa927621b89f89378bc91bf0c6e37774aa00a92acdc64b1', 1, 2, 1484075385365611, 1484075385365611, 1484075386501502, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-fb64-725e-b343-ccf1e5407785', '01a2f6b4-fbe5-7175-a828-0138ca39265a', 1, '', 'run_many', '[{"text":"waiting twin"},{"text":"waiting twin"}]', 'client', NULL, NULL, 1, 2, 1484075385850615, 1484075385850615, 1484075387239615, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-0414-73f3-b775-a1b263f7f260', '01a2f6b5-0450-7552-ad38-cc766b5808b1', 1, '', 'run', '{"text":"cancelled"}', 'client', NULL, NULL, 0, 2, 1484075388021567, 1484078988021567, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-09e8-7ea8-afe1-ee51df4dff30', '01a2f6b5-0a08-7671-950c-155da7d00fc8', 1, '', 'run', '{"text":"delayed"}', 'client', NULL, NULL, 0, 2, 1484075389462690, 1484078989462690, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-0a64-793d-b849-cdcc4babded0', '01a2f6b5-0adb-78a4-8fcf-8cedac888c50', 1, '', 'run', '{"text":"delay: in a queue"}', 'client', NULL, NULL, 0, 2, 1484075389699266, 1484078989699266, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-0b41-7b16-8940-7a76f953869c', '01a2f6b5-0b86-7bfa-b167-d2aee3b3c81a', 1, '', 'run', '{"text":"keyed, delayed"}', 'client', 'keyed, delayed', '10a74dab8939551fe004dc6cf553526c2212ab1300f2886c6d3f575553bd3ea4', 0, 2, 1484075389863717, 1484078989863717, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-0c0b-7503-b4b9-0de78213438a', '01a2f6b5-0c37-717e-809c-f3e8074686fd', 1, '', 'run_many', '[{"text":"keyed delayed list 1"},{"text":"keyed delayed list 2"}]', 'client', 'keyed delayed list 1', '94c2a9599b4973fa0cad642e022b23475bdfa71d5b5a6494a0a6fce8fafb9247', 0, 2, 1484075390018331, 1484078990018331, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-0cdb-72d6-b26f-c9f0952c1d40', '01a2f6b5-0d54-78b1-853a-fa9070cd154b', 1, '', 'run', '{"text":"in the future"}', 'client', NULL, NULL, 0, 2, 1484075390362673, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-0e13-7570-abd2-de2691a9528e', '01a2f6b5-0e38-7999-b44b-18d94d4b35a9', 1, '', 'run', '{"text":"keyed, in the future"}', 'client', 'keyed, in the future', '1668037bc653e43a3b5be3bff27104452a56b400ce08737ee433ddfaf6ce5abb', 0, 2, 1484075390540943, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-0ea7-7d02-b425-4864ccb79669', '01a2f6b5-0ee3-751c-b7e8-373e235977b5', 1, '', 'run_many', '[{"text":"future list 1"},{"text":"future list 2"}]', 'client', NULL, NULL, 0, 2, 1484075390711705, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-0f29-77bc-a6cd-5f2a696fac0a', '01a2f6b5-0f75-7b39-a7be-117e76c9b079', 1, '', 'emit_job', '{"Text":"emitted","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1484075390877470, 1484075390877470, 1484075390975813, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-106a-7c53-8de3-fe90cdc7bc7c', '01a2f6b5-0f75-7b39-a7be-117e76c9b079', 2, '01a2f6b5-0f29-77bc-a6cd-5f2a696fac0a', 'emit_job', '{"Text":"emitted with a delay","Keyed":false,"Delay":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075391093776, 1484075391093776, 1484075391180469, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-114f-7698-aee7-f9e9388700c0', '01a2f6b5-0f75-7b39-a7be-117e76c9b079', 3, '01a2f6b5-106a-7c53-8de3-fe90cdc7bc7c', 'emit_job', '{"Text":"keyed, emitted","Keyed":true,"Delay":0}', 'client', NULL, NULL, 1, 2, 1484075391358647, 1484075391358647, 1484075391488019, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-12a1-79bb-9049-bc49c4390e27', '01a2f6b5-12d2-7ac7-a2ff-efdca42f6a7c', 1, '', 'emit_job', '{"Text":"emitted by an actor that is gone","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1484075391710702, 1484075391710702, 1484075391870596, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-18ed-78de-b63a-e29d10f6b89c', '01a2f6b5-1925-77f3-85b0-79b2782bc8bb', 1, '', 'replace', '{"next":{"input":{"text":"key finished 🙂"}}}', 'client', NULL, NULL, 1, 2, 1484075393338605, 1484075393338605, 1484075393543169, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-1991-725c-8ada-47f74de4d70b', '01a2f6b5-19fb-72c6-9b5a-3079e803938f', 1, '', 'replace', '{"next":{"input":{"text":"key given up","fault":"give up"}}}', 'client', NULL, NULL, 1, 2, 1484075393543169, 1484075393543169, 1484075394149840, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-1b2f-790f-bd73-0e3ca4dfd549', '01a2f6b5-1b5e-7213-9201-e4678750b769', 1, '', 'replace', '{"next":{"input":{"text":"key postponed","fault":"postpone"}}}', 'client', NULL, NULL, 1, 2, 1484075393903626, 1484075393903626, 1484075394570632, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-1e87-73e5-82ba-138c05aa6361', '01a2f6b4-b21d-765b-addd-90592bfe591d', 27, '01a2f6b4-f613-7192-9a24-34a573b079ec', 'add', '{"id":"01a2f6b5-1991-725c-8ada-47f74de4d70b","text":"key given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075394769325, 1484075394769325, 1484075395131621, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-1e89-75ad-919b-c113a3a50f7b', '01a2f6b4-b21d-765b-addd-90592bfe591d', 28, '01a2f6b5-1e87-73e5-82ba-138c05aa6361', 'add', '{"id":"01a2f6b5-18ed-78de-b63a-e29d10f6b89c","text":"key finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075394769325, 1484075394769325, 1484075395314603, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-25cf-732d-9d77-5413554ca674', '01a2f6b4-b21d-765b-addd-90592bfe591d', 29, '01a2f6b5-1e89-75ad-919b-c113a3a50f7b', 'add', '{"id":"01a2f6b5-1b2f-790f-bd73-0e3ca4dfd549","text":"key postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075396587054, 1484075396587054, 1484075396706927, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-2873-713e-8f3f-3cce5ed5a8d4', '01a2f6b5-28c7-7d7c-b330-fbce9a2beb94', 1, '', 'replace', '{"next":{"input":{"text":"key running","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1484075397390243, 1484075397390243, 1484075397498618, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-2c66-7e28-a89f-c0aadfdea729', '01a2f6b4-b21d-765b-addd-90592bfe591d', 30, '01a2f6b5-25cf-732d-9d77-5413554ca674', 'add', '{"id":"01a2f6b5-2873-713e-8f3f-3cce5ed5a8d4","text":"key running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075398286662, 1484075398286662, 1484075398366348, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-2d9e-7ace-8e44-bcebfcbc455d', '01a2f6b5-2de6-7c92-818f-3d7aaadf644c', 1, '', 'replace', '{"next":{"input":{"text":"key replaced while it runs, first","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1484075398657253, 1484075398657253, 1484075398842603, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-30e8-714b-9741-b44720b60835', '01a2f6b4-b21d-765b-addd-90592bfe591d', 31, '01a2f6b5-2c66-7e28-a89f-c0aadfdea729', 'add', '{"id":"01a2f6b5-2d9e-7ace-8e44-bcebfcbc455d","text":"key replaced while it runs, first","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075399415340, 1484075399415340, 1484075399550065, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-31db-772c-8348-4cbb4f92d69c', '01a2f6b5-2de6-7c92-818f-3d7aaadf644c', 2, '01a2f6b5-2d9e-7ace-8e44-bcebfcbc455d', 'replace', '{"next":{"input":{"text":"key replaced while it runs, second"}}}', 'client', NULL, NULL, 1, 2, 1484075399674604, 1484075399674604, 1484075399940118, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-3246-7529-8a48-bf4a55b0f9f3', '01a2f6b5-3275-7a62-bcc0-d09834684db2', 1, '', 'replace', '{"next":{"input":{"text":"key waiting, <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}}}', 'client', NULL, NULL, 1, 2, 1484075399810961, 1484075399810961, 1484075400315223, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-32bb-72f5-a341-0c8df04f9f4a', '01a2f6b5-32e9-72ce-98b4-0746501f2cb8', 1, '', 'replace', '{"next":{"input":{"text":"key moved, first"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1484075399940118, 1484075399940118, 1484075400831866, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-33a3-7834-a9cb-45472417a5b3', '01a2f6b5-32e9-72ce-98b4-0746501f2cb8', 2, '01a2f6b5-32bb-72f5-a341-0c8df04f9f4a', 'replace', '{"next":{"input":{"text":"key moved, second"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075400127944, 1484075400127944, 1484075400997053, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-33e6-705d-8a86-f6bf60fd9b3b', '01a2f6b5-2de6-7c92-818f-3d7aaadf644c', 3, '01a2f6b5-31db-772c-8348-4cbb4f92d69c', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1484075400142593, 1484075400142593, 1484075401529414, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-3430-70fa-a609-d1549a42974a', '01a2f6b5-3461-7b28-a3a7-d479b04301d1', 1, '', 'replace', '{"next":{"input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1484075400315223, 1484075400315223, 1484075402029044, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-3509-73e1-9866-5b60f6ab4b68', '01a2f6b5-3522-7bba-8568-c1201a9d909f', 1, '', 'replace', '{"next":{"input":{"text":"key cancelled"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075400485698, 1484075400485698, 1484075402272085, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-3565-7afd-8147-7b781c76010e', '01a2f6b5-359e-788b-a351-ac859056c601', 1, '', 'replace', '{"next":{"input":{"text":"key with an unhandled cancel"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075400617826, 1484075400617826, 1484075402534088, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-3619-74b2-9bdf-671846a02251', '01a2f6b5-367e-7cfc-9f99-8939ef5375ac', 1, '', 'replace', '{"next":{"input":{"text":"key with an unhandled call, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075400831866, 1484075400831866, 1484075402810166, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-36dc-79fd-9ffb-b79a9bdb564c', '01a2f6b5-3712-77bb-8f74-7ec3d8809729', 1, '', 'replace', '{"next":{"input":{"text":"key for the new process, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075400997053, 1484075400997053, 1484075403068703, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-37ba-7dc1-bf18-13120de6b0fb', '01a2f6b5-3522-7bba-8568-c1201a9d909f', 2, '01a2f6b5-3509-73e1-9866-5b60f6ab4b68', 'replace', '{}', 'client', NULL, NULL, 1, 2, 1484075401263804, 1484075401263804, 1484075402348651, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-38b9-781b-a06f-10e8344a54fa', '01a2f6b5-0f75-7b39-a7be-117e76c9b079', 4, '01a2f6b5-114f-7698-aee7-f9e9388700c0', 'emit_key_job', '{"text":"key emitted"}', 'client', NULL, NULL, 1, 2, 1484075401436666, 1484075401436666, 1484075401787935, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-3b31-7c99-ae9f-1dea7fecfe82', '01a2f6b5-2de6-7c92-818f-3d7aaadf644c', 4, '01a2f6b5-33e6-705d-8a86-f6bf60fd9b3b', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1484075402025181, 1484075402025181, 1484075403376240, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-420d-7b1a-87e2-bd5d717ab328', '01a2f6b5-425f-7996-a188-544e6072aa90', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075403906818, 1484075403906818, 1484075403996618, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-4309-7b12-8ecc-7fbeacb6f3fe', '01a2f6b5-4347-7443-b106-c165458135e8', 1, '', 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1484075404111357, 1484075404111357, 1484075404198473, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-4440-797c-9e47-fcbf90dd1dda', '01a2f6b5-2de6-7c92-818f-3d7aaadf644c', 5, '01a2f6b5-3b31-7c99-ae9f-1dea7fecfe82', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1484075404346645, 1484075404346645, 1484075404745477, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-44cf-7413-8878-827234b2d238', '01a2f6b5-454b-7bcd-989c-a9fdf7e955aa', 1, '', 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1484075404627397, 1484075404627397, 1484075405162590, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-4790-7da0-9794-c213ce8430f2', '01a2f6b5-47b1-72f6-8f91-d123b41e5880', 1, '', 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1484075405263019, 1484075405263019, 1484075405497291, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2f6b5-495b-7758-ad92-02cc1a33ebac', '01a2f6b5-49c3-7266-a420-32c563e2eaf4', 1, '', 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1484075405794618, 1484075405794618, 1484075405929261, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-4ac5-7bbc-ae03-66e4c8feec95', '01a2f6b5-425f-7996-a188-544e6072aa90', 2, '01a2f6b5-420d-7b1a-87e2-bd5d717ab328', 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1484075406034891, 1484075406034891, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-4adb-7bff-9f51-4faa2c23358b', '01a2f6b5-2de6-7c92-818f-3d7aaadf644c', 6, '01a2f6b5-4440-797c-9e47-fcbf90dd1dda', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 0, 2, 1484075406036011, 1484075406036011, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-4b57-72ec-9a4b-33b696f2b411', '01a2f6b5-425f-7996-a188-544e6072aa90', 3, '01a2f6b5-4ac5-7bbc-ae03-66e4c8feec95', 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1484075406222976, 1484075406222976, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-4c07-7278-a897-471e465b53f0', '01a2f6b5-425f-7996-a188-544e6072aa90', 4, '01a2f6b5-4b57-72ec-9a4b-33b696f2b411', 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1484075406426144, 1484075406426144, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-4d06-7a71-a09a-2e68ded80391', '01a2f6b5-49c3-7266-a420-32c563e2eaf4', 2, '01a2f6b5-495b-7758-ad92-02cc1a33ebac', 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1484075406612999, 1484075406612999, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-4dbb-733f-8158-75d826324c1b', '01a2f6b5-49c3-7266-a420-32c563e2eaf4', 3, '01a2f6b5-4d06-7a71-a09a-2e68ded80391', 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1484075406844789, 1484075406844789, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-4e77-7187-b549-98968df07cb3', '01a2f6b5-49c3-7266-a420-32c563e2eaf4', 4, '01a2f6b5-4dbb-733f-8158-75d826324c1b', 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1484075406997373, 1484075406997373, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-4f3b-7e5d-846a-927a3183f0b9', '01a2f6b5-5018-79c9-a0fd-4a8222fd32a4', 1, '', 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1484075407506624, 1484075407506624, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-5124-733c-978d-a53a90423a6c', '01a2f6b5-5159-7b23-961e-7536358bef78', 1, '', 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1484075407727714, 1484075407727714, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2f6b5-5213-782f-98c5-fd50030c2c00', '01a2f6b5-52c7-7802-aff0-e3592f68102f', 1, '', 'run', '{"text":"starting"}', 'client', NULL, NULL, 0, 2, 1484075408075314, 1484075408075314, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-5570-712a-a412-8c9186b1992b', '01a2f6b5-5591-7d59-822a-2c948202b8db', 1, '', 'run', '{"text":"unstarted"}', 'client', NULL, NULL, 0, 2, 1484075408816302, 1484075408816302, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-561e-7b0f-bfcc-e998aebd71d6', '01a2f6b5-5638-7a30-9180-964794e501f3', 1, '', 'run', '{"text":"keyed, unstarted"}', 'client', 'keyed, unstarted', 'f9b4e623d3abe4654437045ca3c9dfad9e9a25cf0f6a51e74fe6cbd3e56a7fe9', 0, 2, 1484075408995431, 1484075408995431, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-56a4-7a6f-970f-63e4d340912f', '01a2f6b5-56fb-71a7-ad7b-52f773dd5aad', 1, '', 'run_many', '[{"text":"unstarted list 1"},{"text":"unstarted list 2"}]', 'client', NULL, NULL, 0, 2, 1484075409218639, 1484075409218639, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-585c-76f8-8b3d-701c3a098513', '01a2f6b5-5895-7e28-8e47-15da36521a2c', 1, '', 'run', '{"text":"in a transaction"}', 'client', NULL, NULL, 0, 2, 1484075409653080, 1484075409653080, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-599c-7622-a06c-2ffac58b8a8d', '01a2f6b5-59d3-725b-bad8-bcbcce036d29', 1, '', 'run', '{"text":"keyed, in a transaction"}', 'client', 'keyed, in a transaction', '844d081812e553ecb4880127cea56b174af34d9a8991eeb505669db6e84d1de0', 0, 2, 1484075409944767, 1484075409944767, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-5aa3-7115-a4c8-bdb9def683d1', '01a2f6b5-5ad9-73a1-838b-8cfe83b8001b', 1, '', 'run_many', '[{"text":"list in a transaction 1"},{"text":"list in a transaction 2"}]', 'client', NULL, NULL, 0, 2, 1484075410226229, 1484075410226229, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-5c46-77b0-903a-952cd1c4803d', '01a2f6b5-367e-7cfc-9f99-8939ef5375ac', 2, '01a2f6b5-3619-74b2-9bdf-671846a02251', 'replace', '{"next":{"input":{"text":"key with an unhandled call, second"}}}', 'client', NULL, NULL, 0, 2, 1484075410544289, 1484075410544289, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-5d25-725e-b9e0-522c4e3e3184', '01a2f6b5-359e-788b-a351-ac859056c601', 2, '01a2f6b5-3565-7afd-8147-7b781c76010e', 'replace', '{}', 'client', NULL, NULL, 0, 2, 1484075410789309, 1484075410789309, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b5-5dfd-72bb-9f23-272b4148d5ca', '01a2f6b5-5e49-7ea9-8551-e210538d0d34', 1, '', 'replace', '{"next":{"input":{"text":"key in a transaction"}}}', 'client', NULL, NULL, 0, 2, 1484075411043335, 1484075411043335, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep_paused (`instance_id`, `paused_at`) VALUES
('01a2f6b4-7daf-719a-bbbb-e0ea10bc68a5', 1484075354674248),
('01a2f6b4-7fee-75e6-b29b-1436338e74ef', 1484075354820855),
('01a2f6b4-a5ae-7f36-94ed-6f34794f7737', 1484075364059713),
('01a2f6b4-ab42-7b63-b340-f062998373d3', 1484075365378573);
INSERT INTO lockstep_processes (`id`, `kind`, `host`, `pid`, `metadata`, `started_at`, `beat_at`, `stopped_at`, `watched_until`, `questions`, `state`) VALUES
('01a2f6b4-763e-7be1-8f8a-5e2179d93dc9', 'runtime', 'example', 12318, '{"types":"4ae864887e82","run":"running","schedules":["4583e2cef2a5","97f24b38ce2c"],"main":"github.com/lockstep-go/lockstep/app","executable":"l5lru3gkuGhiXq1V"}', 1484075351996241, 1484075410629645, NULL, 0, NULL, 'running');
INSERT INTO lockstep_queued (`instance_id`, `sequence`, `message_id`) VALUES
('01a2f6b4-9650-740a-8973-3ae15fe911a5', 4, '01a2f6b4-9752-7271-a02e-aee680d03b7e'),
('01a2f6b4-9d07-7790-b5af-202a33700dd2', 2, '01a2f6b4-9d2d-7bdc-8120-4c6aa4b5650f'),
('01a2f6b4-a330-7af7-b4a6-892cd3096dc8', 3, '01a2f6b4-a3a2-7c10-a90d-0d4a28685b76'),
('01a2f6b4-a3bb-707b-a791-d2aeb6e23853', 2, '01a2f6b4-a428-74f5-91fb-2e0597f593eb'),
('01a2f6b4-a464-7645-8a75-c18442dc8e65', 2, '01a2f6b4-a49e-7bc2-90d3-2cd247550dca'),
('01a2f6b4-ab42-7b63-b340-f062998373d3', 3, '01a2f6b4-ac53-7a68-99a1-6bae1629b3c2'),
('01a2f6b4-ab42-7b63-b340-f062998373d3', 4, '01a2f6b4-ac76-776b-93a4-723d82cdabb3'),
('01a2f6b4-ab42-7b63-b340-f062998373d3', 5, '01a2f6b4-acaf-7002-90b9-f30ce6eb58f5'),
('01a2f6b5-425f-7996-a188-544e6072aa90', 3, '01a2f6b5-4b57-72ec-9a4b-33b696f2b411'),
('01a2f6b5-425f-7996-a188-544e6072aa90', 4, '01a2f6b5-4c07-7278-a897-471e465b53f0'),
('01a2f6b5-49c3-7266-a420-32c563e2eaf4', 3, '01a2f6b5-4dbb-733f-8158-75d826324c1b'),
('01a2f6b5-49c3-7266-a420-32c563e2eaf4', 4, '01a2f6b5-4e77-7187-b549-98968df07cb3');
INSERT INTO lockstep_queue_limits (`queue`, `partition_key`, `full_at`, `stopped_until`) VALUES
('hourly', '', 0, 0),
('hourly', '/backoff', 1484078975735751, 0),
('hourly', '/rate', 1484078975550630, 0),
('hourly', '/stop', 1484078976296757, 1484078976658871),
('mails', '', 0, 0),
('mails', '/ann', 1484078960685728, 0),
('mails', '/zoë', 1484078960685728, 0),
('one_by_one', '', 0, 0);
INSERT INTO lockstep_ready (`instance_id`, `actor_type`, `priority`, `due_at`) VALUES
('01a2f6b4-7daf-719a-bbbb-e0ea10bc68a5', 'log', 0, 9223372036854775807),
('01a2f6b4-7fee-75e6-b29b-1436338e74ef', 'log', 0, 9223372036854775807),
('01a2f6b4-a330-7af7-b4a6-892cd3096dc8', 'log', 0, 1484078963186547),
('01a2f6b4-a3bb-707b-a791-d2aeb6e23853', 'log', 0, 7258215845678901),
('01a2f6b4-a464-7645-8a75-c18442dc8e65', 'log', 0, 1484079485412392),
('01a2f6b4-ab42-7b63-b340-f062998373d3', 'log', 0, 9223372036854775807),
('01a2f6b5-0a08-7671-950c-155da7d00fc8', 'job:plain', 0, 1484078989462690),
('01a2f6b5-0adb-78a4-8fcf-8cedac888c50', 'job:limited', 0, 1484078989699266),
('01a2f6b5-0b86-7bfa-b167-d2aee3b3c81a', 'job:plain', 0, 1484078989863717),
('01a2f6b5-0c37-717e-809c-f3e8074686fd', 'job:plain', 0, 1484078990018331),
('01a2f6b5-0d54-78b1-853a-fa9070cd154b', 'job:plain', 0, 7258215845678901),
('01a2f6b5-0e38-7999-b44b-18d94d4b35a9', 'job:plain', 0, 7258215845678901),
('01a2f6b5-0ee3-751c-b7e8-373e235977b5', 'job:plain', 0, 7258215845678901),
('01a2f6b5-2de6-7c92-818f-3d7aaadf644c', 'job:with_key', 0, 1484075406036011),
('01a2f6b5-359e-788b-a351-ac859056c601', 'job:with_key', 0, 1484075410789309),
('01a2f6b5-367e-7cfc-9f99-8939ef5375ac', 'job:with_key', 0, 1484075410544289),
('01a2f6b5-49c3-7266-a420-32c563e2eaf4', 'log', 0, 1484075406612999),
('01a2f6b5-5018-79c9-a0fd-4a8222fd32a4', 'log', 0, 1484075407506624),
('01a2f6b5-5159-7b23-961e-7536358bef78', 'log', 0, 1484075407727714),
('01a2f6b5-52c7-7802-aff0-e3592f68102f', 'job:plain', 0, 1484075410154586),
('01a2f6b5-5591-7d59-822a-2c948202b8db', 'job:plain', 0, 1484075408816302),
('01a2f6b5-5638-7a30-9180-964794e501f3', 'job:plain', 0, 1484075408995431),
('01a2f6b5-56fb-71a7-ad7b-52f773dd5aad', 'job:plain', 0, 1484075409218639),
('01a2f6b5-5895-7e28-8e47-15da36521a2c', 'job:plain', 0, 1484075409653080),
('01a2f6b5-59d3-725b-bad8-bcbcce036d29', 'job:plain', 0, 1484075409944767),
('01a2f6b5-5ad9-73a1-838b-8cfe83b8001b', 'job:plain', 0, 1484075410226229),
('01a2f6b5-5e49-7ea9-8551-e210538d0d34', 'job:with_key', 0, 1484075411043335);
INSERT INTO lockstep_reminders (`instance_id`, `operation`, `reminder_key`, `actor_type`, `arguments`, `period`, `calendar`, `catch_up`, `next_at`, `due_at`, `tries`) VALUES
('01a2f6b4-7e87-7dd0-8907-974f081343c1', 'due', '4583e2cef2a5', 'lockstep:schedule', '"4583e2cef2a5"', 0, 'Europe/Berlin 0 9 1 4 *', 'latest', 1491202800000000, 1491202800000000, 0),
('01a2f6b4-7fee-75d4-a042-622dcefa8181', 'due', '97f24b38ce2c', 'lockstep:schedule', '"97f24b38ce2c"', 0, 'UTC 30 3 14 7 *', 'latest', 1500175800000000, 1500175800000000, 0),
('01a2f6b4-99c6-7952-ad28-a6a2551dcf42', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1484125200000000, 1484125200000000, 0),
('01a2f6b4-a907-75d1-a33c-72db4b4fba94', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1484078964666290, 1484078964666290, 0),
('01a2f6b4-a95a-7a5e-994d-c282cfc9047e', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1484078964765433, 1484078964765433, 0),
('01a2f6b4-aa01-7cb5-8690-e8ece9bd7443', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2f6b4-aa01-7cb5-8690-e8ece9bd7443', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
('01a2f6b4-aa01-7cb5-8690-e8ece9bd7443', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2f6b5-32e9-72ce-98b4-0746501f2cb8', 'run', '', 'job:with_key', '{"text":"key moved, second"}', 0, '', 'latest', 1484079000127944, 1484079000127944, 0),
('01a2f6b5-3461-7b28-a3a7-d479b04301d1', 'run', '', 'job:with_key', '{"text":"key in the future"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2f6b5-359e-788b-a351-ac859056c601', 'run', '', 'job:with_key', '{"text":"key with an unhandled cancel"}', 0, '', 'latest', 1484079000617826, 1484079000617826, 0),
('01a2f6b5-367e-7cfc-9f99-8939ef5375ac', 'run', '', 'job:with_key', '{"text":"key with an unhandled call, first"}', 0, '', 'latest', 1484079000831866, 1484079000831866, 0),
('01a2f6b5-3712-77bb-8f74-7ec3d8809729', 'run', '', 'job:with_key', '{"text":"key for the new process, first"}', 0, '', 'latest', 1484079000997053, 1484079000997053, 0);
INSERT INTO lockstep_revocations (`position`, `id`, `principal`, `session`, `actor`, `revoked_at`) VALUES
(0, '', '', '', '', 0),
(1, '01a2f6b4-9b42-7179-942b-182f6ef75abb', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1484075361102617),
(2, '01a2f6b4-9b56-721f-8690-c460f105886a', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1484075361116501),
(3, '01a2f6b4-9b70-7bb4-9a9d-fc22536c6644', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1484075361191799);
INSERT INTO lockstep_row_changes (`source`, `session`, `n`) VALUES
('sales', 12, 1485750),
('sales/rows', 11, 1742186);
INSERT INTO lockstep_runs (`instance_id`, `id`, `actor_type`, `actor_id`, `workflow`, `status`, `result`, `rejection`, `error_kind`, `error_text`, `first_sequence`, `history_id`, `started_at`, `ended_at`) VALUES
('01a2f6b4-987b-7823-901c-5b466c2a8b9b', '01a2f6b4-9843-7d0f-87d1-3a25daa57e7f', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1484075360408713, NULL);
INSERT INTO lockstep_schema_migrations (`version`, `identity`, `installation`, `installed_at`, `holder`, `held_until`) VALUES
(1, 'lockstep-go/mysql', '01a2f6b4-6efb-77e0-bf2a-3edae6845d43', 1484075351267282, '', 0),
(2, 'lockstep-go/mysql', '01a2f6b4-74f8-7e8c-9843-305951bb07cc', 1484075351363903, '', 0);
INSERT INTO lockstep_sends (`position`, `id`, `instance_id`, `message_id`, `target_type`, `target_id`, `operation`, `arguments`, `idempotency_key`, `fingerprint`, `max_attempts`, `available_at`, `due_at`, `tries`, `meta`, `caller`, `priority`) VALUES
(10, '01a2f6b4-af5a-7ed2-9ac1-39afd5d84862', '01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', '01a2f6b4-af1d-726d-9bbf-81da92c2b751', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1484075366244847, 1484075366244847, 0, NULL, NULL, 0),
(11, '01a2f6b4-afb7-79c0-9a6a-eef72e0b512f', '01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', '01a2f6b4-af9b-7292-90bd-3c93ef07f1e6', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1484075366339881, 0, NULL, NULL, 0),
(12, '01a2f6b4-b00f-7b7c-a40b-8f226d2e40d1', '01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', '01a2f6b4-afe2-79ae-881b-856a3d612477', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1484075366423123, 1484075366423123, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
(13, '01a2f6b5-0ff0-7da2-b454-a1009ead3910', '01a2f6b5-0f75-7b39-a7be-117e76c9b079', '01a2f6b5-0f29-77bc-a6cd-5f2a696fac0a', 'job:plain', '01a2f6b5-0f29-77bc-a6cd-5f2a696fac0a-0', 'run', '{"text":"emitted"}', NULL, NULL, 2, 1484075390975813, 1484075390975813, 0, NULL, NULL, 0),
(14, '01a2f6b5-10bf-7acb-baea-51f7db3a1009', '01a2f6b5-0f75-7b39-a7be-117e76c9b079', '01a2f6b5-106a-7c53-8de3-fe90cdc7bc7c', 'job:plain', '01a2f6b5-106a-7c53-8de3-fe90cdc7bc7c-0', 'run', '{"text":"emitted with a delay"}', NULL, NULL, 2, 1484078991180469, 1484075391180469, 0, NULL, NULL, 0),
(15, '01a2f6b5-11f1-78a3-a910-b7ffa70aec6b', '01a2f6b5-0f75-7b39-a7be-117e76c9b079', '01a2f6b5-114f-7698-aee7-f9e9388700c0', 'job:plain', 'key-fcb0d2052fbf81a6f0046126e9a822e6', 'run', '{"text":"keyed, emitted"}', 'keyed, emitted', 'c67420a852ecca02da4f10bbf314db2c24662587b69d007c50dd9e678461ce79', 2, 1484075391488019, 1484075391488019, 0, NULL, NULL, 0),
(16, '01a2f6b5-136c-7bb7-a0b2-e271ad9ce62a', '01a2f6b5-12d2-7ac7-a2ff-efdca42f6a7c', '01a2f6b5-12a1-79bb-9049-bc49c4390e27', 'job:plain', '01a2f6b5-12a1-79bb-9049-bc49c4390e27-0', 'run', '{"text":"emitted by an actor that is gone"}', NULL, NULL, 2, 1484075391870596, 0, 0, NULL, NULL, 0),
(17, '01a2f6b5-3a28-716d-a7bf-8b1d828affaa', '01a2f6b5-0f75-7b39-a7be-117e76c9b079', '01a2f6b5-38b9-781b-a06f-10e8344a54fa', 'job:with_key', 'for-key emitted', 'replace', '{"next":{"input":{"text":"key emitted"}}}', NULL, NULL, 2, 1484075401787935, 1484075401787935, 0, NULL, NULL, 0),
(2, '01a2f6b4-ad69-7029-a47d-8804fea6c468', '01a2f6b4-ad4f-7e32-8f2f-17d17e867010', '01a2f6b4-ad26-7a45-b575-34ad74cd5d23', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1484075365756075, 1484079367808753, 1, NULL, NULL, 0),
(3, '01a2f6b4-ad69-703c-a0bf-17ba59ec3f66', '01a2f6b4-ad4f-7e32-8f2f-17d17e867010', '01a2f6b4-ad26-7a45-b575-34ad74cd5d23', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1484075365756075, 9223372036854775807, 0, NULL, NULL, 0),
(4, '01a2f6b4-ae43-7b7a-8cc0-1a4e06435040', '01a2f6b4-ad4f-7e32-8f2f-17d17e867010', '01a2f6b4-adfa-7e1f-b126-36897a45657c', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1484075365962467, 9223372036854775807, 0, NULL, NULL, 0),
(5, '01a2f6b4-aec2-7ac3-91fa-a5db29b938d6', '01a2f6b4-ad4f-7e32-8f2f-17d17e867010', '01a2f6b4-aeb2-78d3-be44-a023fa0cbb5e', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1484075366089997, 1484075366089997, 0, NULL, NULL, 0),
(6, '01a2f6b4-aef2-7d44-bd5a-d694c7f5af82', '01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', '01a2f6b4-aece-7d97-a314-3736fd340f23', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1484075366134155, 1484075366134155, 0, NULL, NULL, 0),
(7, '01a2f6b4-aef2-7d53-bc0b-d6da8de58553', '01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', '01a2f6b4-aece-7d97-a314-3736fd340f23', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1484075366134155, 1484075366134155, 0, NULL, NULL, 0),
(8, '01a2f6b4-aef2-7d5d-831a-432be23c7855', '01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', '01a2f6b4-aece-7d97-a314-3736fd340f23', 'log', 'receiver', 'add', '{"text":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1484075366134155, 1484075366134155, 0, NULL, NULL, 0),
(9, '01a2f6b4-af5a-7ebb-9572-7b8693d08c4c', '01a2f6b4-aee1-722a-8ebe-7048cb1c9ec6', '01a2f6b4-af1d-726d-9bbf-81da92c2b751', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1484075366244847, 1484075366244847, 0, NULL, NULL, 0);
INSERT INTO lockstep_tombstones (`instance_id`, `message_id`) VALUES
('01a2f6b4-9650-740a-8973-3ae15fe911a5', '01a2f6b4-96a8-72c4-8486-037aa0a72103'),
('01a2f6b4-9650-740a-8973-3ae15fe911a5', '01a2f6b4-9752-7271-a02e-aee680d03b7e'),
('01a2f6b5-0450-7552-ad38-cc766b5808b1', '01a2f6b5-0414-73f3-b775-a1b263f7f260'),
('01a2f6b5-12d2-7ac7-a2ff-efdca42f6a7c', '01a2f6b5-12a1-79bb-9049-bc49c4390e27');
INSERT INTO lockstep_writes (`id`, `digest`, `expires_at`, `result`) VALUES
('jobs', '', 4953035409459471, 'null'),
('keys', '', 4953035410923069, 'null'),
('the key', 'first', 4953035361062562, '"first by Zoë"');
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
