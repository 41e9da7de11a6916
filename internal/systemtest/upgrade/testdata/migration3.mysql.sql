-- Format 2, as testdata/app of commit 8a89a38 has left it. Written by TestWriteDumps; do not edit.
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
) ENGINE=InnoDB AUTO_INCREMENT=13 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin ROW_FORMAT=DYNAMIC;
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
(3, 1482986749656329);
INSERT INTO lockstep_audit (`id`, `request_key`, `recorded_at`, `operator`, `via`, `kind`, `action`, `resource`, `resource_id`, `reason`, `detail`, `arguments`, `outcome`, `summary`, `result`) VALUES
('01a2b5d1-b7fe-7b49-a2e3-482224d4c2b6', '01a2b5d1-b7fe-7b49-a2e3-482224d4c2b6', 1482986749953062, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
('01a2b5d1-b83f-73d0-9228-c489853e6f0c', '01a2b5d1-b83f-73d0-9228-c489853e6f0c', 1482986750018983, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
('01a2b5d1-bed2-70bf-bf61-d17941ccc9e6', '01a2b5d1-bed2-70bf-bf61-d17941ccc9e6', 1482986751699385, 'program', '', 'change', 'retry', 'dead_letter', '01a2b5d1-bea6-7776-a8a9-6c0d34d264e8', '', '', NULL, 'done', 'retried', NULL),
('01a2b5d1-c030-757f-b71e-5bfbd7430e0f', '01a2b5d1-c030-757f-b71e-5bfbd7430e0f', 1482986752048560, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
('01a2b5d1-c682-7e8f-a17f-7f2b0f716233', '01a2b5d1-c682-7e8f-a17f-7f2b0f716233', 1482986753672787, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
('01a2b5d1-c748-7851-95fc-018df0bf7f9c', '01a2b5d1-c748-7851-95fc-018df0bf7f9c', 1482986753864768, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL);
INSERT INTO lockstep_broadcasts (`instance_id`, `id`, `actor_type`, `actor_id`, `revision`, `previous`, `message_id`, `names`, `shared`, `owner`, `claimed_at`) VALUES
('01a2b5d1-bf5c-7970-81a1-235139ce3dab', '01a2b5d1-bf76-7e02-b6f5-3da0ec1591d1', 'profile', 'zoë', 2, 0, '01a2b5d1-bf72-7094-93b3-cae909473f10', '["name"]', '{"name":"\\"\\u003cb\\u003e\\u0026''\\\\\\"\\\\\\\\ \\\\n\\\\t\\\\u2028 é é 日本語 🙂 %s ? $1 -- ;\\""}', '01a2b5d1-b6e3-75a4-949e-1b01d3bbe6c4', 1482986751863127);
INSERT INTO lockstep_dead_letters (`id`, `instance_id`, `actor_type`, `actor_id`, `sequence`, `operation`, `arguments`, `origin`, `idempotency_key`, `fingerprint`, `attempts`, `max_attempts`, `enqueued_at`, `available_at`, `failed_at`, `error_kind`, `error_text`, `stack`, `meta`, `replacement`) VALUES
('01a2b5d1-bde5-7aaa-b6b6-592fe1cffcc9', '01a2b5d1-bde8-7012-8296-4b7e4e413541', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482986751464571, 1482986751486498, 1482986751533915, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, ''),
('01a2b5d1-be42-7327-b735-29699d781b50', '01a2b5d1-bde8-7012-8296-4b7e4e413541', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482986751557719, 1482986751569956, 1482986751610258, 'panic', 'panic: broken', 'main.add', NULL, ''),
('01a2b5d1-bea6-7776-a8a9-6c0d34d264e8', '01a2b5d1-beaa-7676-84e8-5aa244f2488c', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482986751660697, 1482986751660697, 1482986751670273, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, '01a2b5d1-bed6-7dca-af40-85e2735f7d0b'),
('01a2b5d1-bed6-7dca-af40-85e2735f7d0b', '01a2b5d1-beaa-7676-84e8-5aa244f2488c', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482986751706063, 1482986751706063, 1482986751746765, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, ''),
('01a2b5d1-bf29-7bc3-8a18-e047ccf229b9', '01a2b5d1-bf13-70aa-a078-6f9189b9054a', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1482986751818078, 1482986751792099, 1482986751818078, 'idempotency conflict', 'the idempotency key was used with another arguments by message 01a2b5d1-bf10-76e3-a167-34a565febddf', '', NULL, '');
INSERT INTO lockstep_effects (`id`, `instance_id`, `message_id`, `name`, `queue`, `partition_key`, `priority`, `weight`, `arguments`, `done`, `failed`, `attempts`, `max_attempts`, `tried_before`, `owner`, `due_at`, `finished_at`, `error_kind`, `error_text`, `meta`, `state`) VALUES
('01a2b5d1-b89c-770a-a3e6-8a09ac0cd462', '01a2b5d1-b87c-70cc-8d5b-b1aa9455c3c2', '01a2b5d1-b868-737d-8fec-552de8719851', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 1482986751418488, 1482986751418488, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2b5d1-c0a0-75b7-8baf-775b7264d213', '01a2b5d1-c09d-72cd-abde-569dcad72b01', '01a2b5d1-c092-7d78-917a-43c4b334e1cf', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1482986752162065, NULL, NULL, NULL, NULL, 'pending'),
('01a2b5d1-c0a0-75c6-8029-413df108857b', '01a2b5d1-c09d-72cd-abde-569dcad72b01', '01a2b5d1-c092-7d78-917a-43c4b334e1cf', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1482986752162065, NULL, NULL, NULL, NULL, 'pending'),
('01a2b5d1-c15e-76ea-a3e1-209831e9001c', '01a2b5d1-c14c-72cc-bb32-0711f2c96353', '01a2b5d1-c143-7067-af1a-e529e5a95243', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2b5d1-b6e3-75a4-949e-1b01d3bbe6c4', 4951946753535769, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2b5d1-c6b6-7960-953c-9a6221bd1562', '01a2b5d1-c6b4-725c-8ae8-6f8746014406', '01a2b5d1-c6aa-720f-8434-547cb92fd946', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482990353736083, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2b5d1-c7d7-7b5b-97bf-e8ac197c3b87', '01a2b5d1-c7cf-71d1-8031-92c096e6a529', '01a2b5d1-c7cb-71b1-854e-439ea1f2ad6b', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2b5d1-b6e3-75a4-949e-1b01d3bbe6c4', 4951946754041904, NULL, NULL, NULL, NULL, 'pending'),
('01a2b5d1-c823-7b24-8157-0f5073a25ea8', '01a2b5d1-c811-7c75-8340-9357ee0e7116', '01a2b5d1-c80e-755d-836c-9f382afaf6a6', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482986754084044, NULL, NULL, NULL, NULL, 'pending'),
('01a2b5d1-c835-7dac-a6f0-75d49b6d05e8', '01a2b5d1-c833-7465-a176-ca65dc6f2899', '01a2b5d1-c832-75d1-86bd-7f55d965cbb9', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482986754102076, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO lockstep_instances (`id`, `actor_type`, `actor_id`, `head_sequence`, `next_sequence`, `head_id`, `tail`, `owner`, `token`, `generation`, `lease_until`, `paused_at`, `revision`, `message_id`, `broadcast_revision`, `broadcast_message_id`, `history_id`, `created_at`, `last_used_at`, `codec`, `state_version`, `state`) VALUES
('01a2b5d1-b740-781b-be6b-00ef8eb895f0', 'log', 'result in mailbox', 2, 3, '01a2b5d1-b868-77ca-8cc3-6193a5b82da8', '01a2b5d1-b868-77ca-8cc3-6193a5b82da8', NULL, NULL, 1, -1995904837, 1482986749991965, 1, '01a2b5d1-b734-72e4-a0a9-f0b2d83821a0', 0, '', '', 1482986749760609, 1482986750087478, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-b7bb-71b1-b8bf-726a0de76736', 'log', 'failure in mailbox', 2, 3, '01a2b5d1-b868-7a77-8052-b43969f76b4a', '01a2b5d1-b868-7a77-8052-b43969f76b4a', NULL, NULL, 1, -941799947, 1482986750046300, 1, '01a2b5d1-b7a8-7b7d-bfa6-cc6290233860', 0, '', '', 1482986749884354, 1482986750087478, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-b87c-70cc-8d5b-b1aa9455c3c2', 'log', 'failed effect', 3, 3, '', '01a2b5d1-bdab-71c3-8b44-4a5ed7fb7a15', NULL, NULL, 2, -599095030, NULL, 2, '01a2b5d1-bdab-71c3-8b44-4a5ed7fb7a15', 0, '', '', 1482986750076250, 1482986751442109, 'json', 1, '{"lines":["failed effect failed: 01a2b5d1-b89c-770a-a3e6-8a09ac0cd462, 2 attempts, failed, \\"\\""],"last":""}'),
('01a2b5d1-bde8-7012-8296-4b7e4e413541', 'log', 'dead', 4, 4, '', '01a2b5d1-be85-7c2d-8c29-86f890de9546', NULL, NULL, 5, -661275183, NULL, 3, '01a2b5d1-be85-7c2d-8c29-86f890de9546', 0, '', '', 1482986751464134, 1482986751633604, 'json', 1, '{"lines":["alive"],"last":"01a2b5d1-be85-7c2d-8c29-86f890de9546"}'),
('01a2b5d1-beaa-7676-84e8-5aa244f2488c', 'log', 'retried', 5, 5, '', '01a2b5d1-beed-7e4b-83e7-51cd6e648b12', NULL, NULL, 3, -1657017473, NULL, 4, '01a2b5d1-beed-7e4b-83e7-51cd6e648b12', 0, '', '', 1482986751659925, 1482986751758124, 'json', 1, '{"lines":["before","after"],"last":"01a2b5d1-beed-7e4b-83e7-51cd6e648b12"}'),
('01a2b5d1-bf13-70aa-a078-6f9189b9054a', 'log', 'conflict', 2, 2, '', '01a2b5d1-bf10-76e3-a167-34a565febddf', NULL, NULL, 1, -1893791699, NULL, 1, '01a2b5d1-bf10-76e3-a167-34a565febddf', 0, '', '', 1482986751763112, 1482986751777136, 'json', 1, '{"lines":["first"],"last":"01a2b5d1-bf10-76e3-a167-34a565febddf"}'),
('01a2b5d1-bf27-7d12-a6a3-6a401df59b27', 'log', 'conflict sender', 2, 2, '', '01a2b5d1-bf26-75ff-b3d5-e31688ddae51', NULL, NULL, 1, -1610792777, NULL, 1, '01a2b5d1-bf26-75ff-b3d5-e31688ddae51', 0, '', '', 1482986751783982, 1482986751792099, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-bf5c-7970-81a1-235139ce3dab', 'profile', 'zoë', 3, 3, '', '01a2b5d1-bf72-7094-93b3-cae909473f10', NULL, NULL, 2, -37075379, NULL, 2, '01a2b5d1-bf72-7094-93b3-cae909473f10', 2, '01a2b5d1-bf72-7094-93b3-cae909473f10', '', 1482986751836811, 1482986751863127, 'json', 2, '{"name":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
('01a2b5d1-bf7c-7a7f-be74-cb657a2cc153', 'log', 'a', 2, 2, '', '01a2b5d1-bf7b-7e16-b2a6-d25735e640d5', NULL, NULL, 1, -2051730740, NULL, 1, '01a2b5d1-bf7b-7e16-b2a6-d25735e640d5', 0, '', '', 1482986751868751, 1482986751874647, 'json', 1, '{"lines":["a<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-bf7b-7e16-b2a6-d25735e640d5"}'),
('01a2b5d1-bf9e-7e0a-8051-39c0b133c776', 'log', 'A', 2, 2, '', '01a2b5d1-bf9a-7a43-8bff-0bc24a2e43be', NULL, NULL, 1, -416404336, NULL, 1, '01a2b5d1-bf9a-7a43-8bff-0bc24a2e43be', 0, '', '', 1482986751903117, 1482986751908085, 'json', 1, '{"lines":["A<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-bf9a-7a43-8bff-0bc24a2e43be"}'),
('01a2b5d1-bfb6-72d8-849a-ccffa1079290', 'log', 'a ', 2, 2, '', '01a2b5d1-bfb2-724e-9a2b-e32e5fc42581', NULL, NULL, 1, -398716043, NULL, 1, '01a2b5d1-bfb2-724e-9a2b-e32e5fc42581', 0, '', '', 1482986751926264, 1482986751934488, 'json', 1, '{"lines":["a <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-bfb2-724e-9a2b-e32e5fc42581"}'),
('01a2b5d1-bfc7-728a-81c5-dbc67f1e3096', 'log', 'á', 2, 2, '', '01a2b5d1-bfc6-7407-9af2-2d841f9dde83', NULL, NULL, 1, -356745993, NULL, 1, '01a2b5d1-bfc6-7407-9af2-2d841f9dde83', 0, '', '', 1482986751943355, 1482986751956301, 'json', 1, '{"lines":["á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-bfc6-7407-9af2-2d841f9dde83"}'),
('01a2b5d1-bfd8-7312-847f-ec003268ae02', 'log', 'á', 2, 2, '', '01a2b5d1-bfd7-7330-9aac-a5170c8742ce', NULL, NULL, 1, -607806542, NULL, 1, '01a2b5d1-bfd7-7330-9aac-a5170c8742ce', 0, '', '', 1482986751960387, 1482986751963074, 'json', 1, '{"lines":["á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-bfd7-7330-9aac-a5170c8742ce"}'),
('01a2b5d1-bfe1-71be-9380-f7744e7920db', 'log', '🙂', 2, 2, '', '01a2b5d1-bfe0-701d-a3b7-484ee3687b02', NULL, NULL, 1, -29062920, NULL, 1, '01a2b5d1-bfe0-701d-a3b7-484ee3687b02', 0, '', '', 1482986751969175, 1482986751976218, 'json', 1, '{"lines":["🙂<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-bfe0-701d-a3b7-484ee3687b02"}'),
('01a2b5d1-bfec-7455-b4de-40a1aaef38bc', 'log', '🙃', 2, 2, '', '01a2b5d1-bfea-7911-acd6-85942a15b3bd', NULL, NULL, 1, -687588356, NULL, 1, '01a2b5d1-bfea-7911-acd6-85942a15b3bd', 0, '', '', 1482986751980457, 1482986751986860, 'json', 1, '{"lines":["🙃<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-bfea-7911-acd6-85942a15b3bd"}'),
('01a2b5d1-bff5-7d71-87f3-5e51e7106573', 'log', '''"\\%_/;--', 2, 2, '', '01a2b5d1-bff4-7eb2-aa7a-36c747cdae16', NULL, NULL, 1, -2121537196, NULL, 1, '01a2b5d1-bff4-7eb2-aa7a-36c747cdae16', 0, '', '', 1482986751989974, 1482986751994656, 'json', 1, '{"lines":["''\\"\\\\%_/;--<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-bff4-7eb2-aa7a-36c747cdae16"}'),
('01a2b5d1-bffd-71f3-b7e6-64110fb2aa57', 'log', 'NULL', 2, 2, '', '01a2b5d1-bffc-7682-8b22-49cfacd91e7f', NULL, NULL, 1, -526605455, NULL, 1, '01a2b5d1-bffc-7682-8b22-49cfacd91e7f', 0, '', '', 1482986751997311, 1482986751999043, 'json', 1, '{"lines":["NULL<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-bffc-7682-8b22-49cfacd91e7f"}'),
('01a2b5d1-c003-7610-971e-fc6b6ee6c07e', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', '01a2b5d1-c000-7626-a80c-29be5bfdd19b', NULL, NULL, 1, -1014754209, NULL, 1, '01a2b5d1-c000-7626-a80c-29be5bfdd19b', 0, '', '', 1482986752003596, 1482986752007810, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-c000-7626-a80c-29be5bfdd19b"}'),
('01a2b5d1-c00b-7ed9-8fea-5dac1eb7d667', 'log', 'results', 5, 5, '', '01a2b5d1-c01f-7053-bd92-2b7245ecec1c', NULL, NULL, 4, -1419434215, NULL, 3, '01a2b5d1-c017-7c99-8f14-37f1b1c5b578', 0, '', '', 1482986752012087, 1482986752033385, 'json', 1, '{"lines":["a","A","a "],"last":"01a2b5d1-c017-7c99-8f14-37f1b1c5b578"}'),
('01a2b5d1-c054-7717-8875-ceff1a73bcae', 'log', 'reborn', 2, 2, '', '01a2b5d1-c04a-779f-9061-90fb914b2735', NULL, NULL, 1, -1659206665, NULL, 1, '01a2b5d1-c04a-779f-9061-90fb914b2735', 0, '', '', 1482986752084649, 1482986752094674, 'json', 1, '{"lines":["second life"],"last":"01a2b5d1-c04a-779f-9061-90fb914b2735"}'),
('01a2b5d1-c07c-768d-940d-9d7dec376003', 'order', 'order', 3, 3, '', '01a2b5d1-c093-7037-8662-166df052d773', NULL, NULL, 2, -974300347, NULL, 2, '01a2b5d1-c093-7037-8662-166df052d773', 0, '', '01a2b5d1-c093-7037-8662-166df052d773', 1482986752125910, 1482986752162065, 'json', 1, '{"lines":["waiting"],"last":""}'),
('01a2b5d1-c09d-72cd-abde-569dcad72b01', 'mailer', 'mailer', 4, 4, '', '01a2b5d1-c0be-7f2d-9622-dd5b2908d5a2', NULL, NULL, 2, -580273138, NULL, 3, '01a2b5d1-c0be-7f2d-9622-dd5b2908d5a2', 0, '', '', 1482986752157242, 1482986752235402, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
('01a2b5d1-c0b2-70ec-9465-cf633d896e73', 'mailer', 'calendar', 2, 2, '', '01a2b5d1-c0a6-72a1-ab4b-43791d4e0d1e', NULL, NULL, 1, -155147244, NULL, 1, '01a2b5d1-c0a6-72a1-ab4b-43791d4e0d1e', 0, '', '', 1482986752182180, 1482986752189813, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-c14c-72cc-bb32-0711f2c96353', 'log', 'last effect', 2, 2, '', '01a2b5d1-c143-7067-af1a-e529e5a95243', NULL, NULL, 1, -672830003, NULL, 1, '01a2b5d1-c143-7067-af1a-e529e5a95243', 0, '', '', 1482986752332363, 1482986752354112, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-c17d-773b-8df7-f657d25622ab', 'log', 'last turn', 1, 3, '01a2b5d1-c168-7387-8430-537bde671f95', '01a2b5d1-c1a6-7260-b53d-dfd975b9260c', '01a2b5d1-b6e3-75a4-949e-1b01d3bbe6c4', '01a2b5d1-c1ce-7828-9dd7-74aee1a8be0b-0', 2, 4951946752464111, NULL, 0, '', 0, '', '', 1482986752381529, 1482986752464111, 'json', 0, NULL),
('01a2b5d1-c60a-777e-bdc5-0162a16b0029', 'log', 'delayed', 2, 4, '01a2b5d1-c620-7e60-a85a-300cd99640e7', '01a2b5d1-c62f-7ea4-b089-72b64e8387da', NULL, NULL, 1, -488085820, NULL, 1, '01a2b5d1-c609-7a25-b75d-fdfb08492a9d', 0, '', '', 1482986753546588, 1482986753584307, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-c609-7a25-b75d-fdfb08492a9d"}'),
('01a2b5d1-c639-7369-9d72-7d85992f2d3b', 'log', 'future', 1, 3, '01a2b5d1-c638-75c2-824d-c7d456e2e860', '01a2b5d1-c642-722e-8f34-f02baefe8bdc', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482986753593600, 1482986753602745, 'json', 0, NULL),
('01a2b5d1-c650-7d4c-aaf0-b168c6fd3516', 'log', 'backoff', 1, 3, '01a2b5d1-c64f-7e2b-854c-cdcdf50c5c96', '01a2b5d1-c659-7e3d-8b14-abc618239c34', NULL, NULL, 1, -966515144, NULL, 0, '', 0, '', '', 1482986753616932, 1482986753627060, 'json', 0, NULL),
('01a2b5d1-c66c-7019-8bf9-1c96b270840a', 'log', 'paused and idle', 2, 2, '', '01a2b5d1-c66b-72a4-9689-099df9f94a0a', NULL, NULL, 1, -850055823, 1482986753681414, 1, '01a2b5d1-c66b-72a4-9689-099df9f94a0a', 0, '', '', 1482986753644217, 1482986753681414, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-c66b-72a4-9689-099df9f94a0a"}'),
('01a2b5d1-c6b4-725c-8ae8-6f8746014406', 'log', 'postponed effect', 2, 2, '', '01a2b5d1-c6aa-720f-8434-547cb92fd946', NULL, NULL, 1, -1150402994, NULL, 1, '01a2b5d1-c6aa-720f-8434-547cb92fd946', 0, '', '', 1482986753716250, 1482986753719009, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-c6d2-7eb3-b998-639707052319', 'log', 'reminded', 2, 2, '', '01a2b5d1-c6d0-7a13-b165-52a1a9568619', NULL, NULL, 1, -1395352617, NULL, 1, '01a2b5d1-c6d0-7a13-b165-52a1a9568619', 0, '', '', 1482986753747018, 1482986753758941, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-c6e1-7e1e-9261-2d84d6b0654a', 'log', 'repeating', 2, 2, '', '01a2b5d1-c6e1-71f2-a916-bc9ae4190133', NULL, NULL, 1, -1128114608, NULL, 1, '01a2b5d1-c6e1-71f2-a916-bc9ae4190133', 0, '', '', 1482986753761991, 1482986753763625, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-c6e9-7e40-bea3-264e45b35b67', 'log', 'schedule', 4, 4, '', '01a2b5d1-c722-7919-85d3-75256b38989b', NULL, NULL, 3, -1691757236, NULL, 1, '01a2b5d1-c6e7-728f-9464-b17835dca36f', 0, '', '', 1482986753770009, 1482986753836483, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-c735-78da-b3d1-6b168160170c', 'log', 'full', 2, 6, '01a2b5d1-c756-7e29-a844-402ac42b0e61', '01a2b5d1-c77c-7957-90b2-e587ed8ec84c', NULL, NULL, 1, -946682990, 1482986753870673, 1, '01a2b5d1-c734-7baf-a6b9-7cfc5ee1d9e8', 0, '', '', 1482986753845611, 1482986753916972, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-c734-7baf-a6b9-7cfc5ee1d9e8"}'),
('01a2b5d1-c782-7c07-99e5-dd12c275b5dd', 'log', 'sender', 4, 4, '', '01a2b5d1-c793-796a-b65d-ff8f453a6b6e', NULL, NULL, 3, -1140047981, NULL, 1, '01a2b5d1-c782-709a-a840-313e1f81448a', 0, '', '', 1482986753922915, 1482986753946464, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-c79f-7da0-8de2-a0796ff880c9', 'log', 'other sender', 5, 5, '', '01a2b5d1-c7b7-7942-a102-1a0141eaceb2', NULL, NULL, 4, -32746259, NULL, 1, '01a2b5d1-c79e-70de-b0dc-e734f5c35324', 0, '', '', 1482986753951933, 1482986753978567, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-c7c2-7725-be16-4b07d971149c', 'log', 'turn', 2, 5, '01a2b5d1-c848-75cb-8fac-a6c20ec6a263', '01a2b5d1-c850-7b14-a98d-a3149423e115', '01a2b5d1-b6e3-75a4-949e-1b01d3bbe6c4', '01a2b5d1-c848-7726-b5bf-8f8d0e3e730a', 2, 4951946754120772, NULL, 1, '01a2b5d1-c7c0-7e75-8440-147312cb24c0', 0, '', '', 1482986753986637, 1482986754130138, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-c7c0-7e75-8440-147312cb24c0"}'),
('01a2b5d1-c7cf-71d1-8031-92c096e6a529', 'log', 'effect', 2, 2, '', '01a2b5d1-c7cb-71b1-854e-439ea1f2ad6b', NULL, NULL, 1, -1445295035, NULL, 1, '01a2b5d1-c7cb-71b1-854e-439ea1f2ad6b', 0, '', '', 1482986753999257, 1482986754010384, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-c811-7c75-8340-9357ee0e7116', 'log', 'pending effect', 2, 2, '', '01a2b5d1-c80e-755d-836c-9f382afaf6a6', NULL, NULL, 1, -1103864325, NULL, 1, '01a2b5d1-c80e-755d-836c-9f382afaf6a6', 0, '', '', 1482986754066124, 1482986754084044, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-c833-7465-a176-ca65dc6f2899', 'log', 'traced effect', 2, 2, '', '01a2b5d1-c832-75d1-86bd-7f55d965cbb9', NULL, NULL, 1, -585326553, NULL, 1, '01a2b5d1-c832-75d1-86bd-7f55d965cbb9', 0, '', '', 1482986754099446, 1482986754102076, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-c842-7613-b37c-cdb87a6ff85e', 'log', 'ready', 2, 5, '01a2b5d1-c854-713c-a64a-42183e7d31bc', '01a2b5d1-c85e-7d5c-90dd-236fd1f3e1ed', NULL, NULL, 1, -1813287679, NULL, 1, '01a2b5d1-c83e-730b-a754-6f56caa1ac7a', 0, '', '', 1482986754114447, 1482986754143337, 'json', 1, '{"lines":["1"],"last":"01a2b5d1-c83e-730b-a754-6f56caa1ac7a"}'),
('01a2b5d1-c863-7587-bd71-ed05f3abdc13', 'log', 'never ran', 1, 2, '01a2b5d1-c860-7e6b-93ac-2d0b443187e5', '01a2b5d1-c860-7e6b-93ac-2d0b443187e5', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482986754147495, 1482986754147799, 'json', 0, NULL),
('01a2b5d1-c869-7622-9f90-caaed13bff78', 'log', 'traced message', 1, 2, '01a2b5d1-c868-7834-95d3-3da8e0c3ef9a', '01a2b5d1-c868-7834-95d3-3da8e0c3ef9a', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482986754153488, 1482986754153715, 'json', 0, NULL);
INSERT INTO lockstep_journal (`instance_id`, `revision`, `expires_at`, `entry`) VALUES
('01a2b5d1-bf5c-7970-81a1-235139ce3dab', 1, 4951946751854725, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
('01a2b5d1-bf5c-7970-81a1-235139ce3dab', 2, 4951946751863127, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
('01a2b5d1-c07c-768d-940d-9d7dec376003', 1, 4951946752129892, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2b5d1-c06a-8a10-ac47-6db50e5ee57f"}]}'),
('01a2b5d1-c07c-768d-940d-9d7dec376003', 2, 4951946752162065, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO lockstep_messages (`id`, `instance_id`, `sequence`, `previous`, `operation`, `arguments`, `origin`, `idempotency_key`, `fingerprint`, `attempts`, `max_attempts`, `enqueued_at`, `available_at`, `finished_at`, `status`, `result`, `rejection`, `error_kind`, `error_text`, `meta`, `caller`, `priority`, `history`, `history_before`) VALUES
('01a2b5d1-b734-72e4-a0a9-f0b2d83821a0', '01a2b5d1-b740-781b-be6b-00ef8eb895f0', 1, '', 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1482986749761293, 1482986749761293, 1482986749780792, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b7a8-7b7d-bfa6-cc6290233860', '01a2b5d1-b7bb-71b1-b8bf-726a0de76736', 1, '', 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1482986749886122, 1482986749886122, 1482986749927792, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b868-737d-8fec-552de8719851', '01a2b5d1-b87c-70cc-8d5b-b1aa9455c3c2', 1, '', 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482986750087478, 1482986750087478, 1482986750112310, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b868-77ca-8cc3-6193a5b82da8', '01a2b5d1-b740-781b-be6b-00ef8eb895f0', 2, '01a2b5d1-b734-72e4-a0a9-f0b2d83821a0', 'work_done', '{"effect_id":"01a2b5d1-b74b-791a-98de-af803e4d3e8f","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2b5d1-b74b-791a-98de-af803e4d3e8f"}', 'effect', NULL, NULL, 0, 2, 1482986750087478, 1482986750087478, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b868-7a77-8052-b43969f76b4a', '01a2b5d1-b7bb-71b1-b8bf-726a0de76736', 2, '01a2b5d1-b7a8-7b7d-bfa6-cc6290233860', 'work_failed', '{"effect_id":"01a2b5d1-b7e0-70ce-b7e4-5ee78dee911e","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1482986750087478, 1482986750087478, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bdab-71c3-8b44-4a5ed7fb7a15', '01a2b5d1-b87c-70cc-8d5b-b1aa9455c3c2', 2, '01a2b5d1-b868-737d-8fec-552de8719851', 'work_failed', '{"effect_id":"01a2b5d1-b89c-770a-a3e6-8a09ac0cd462","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1482986751418488, 1482986751418488, 1482986751442109, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bde5-7aaa-b6b6-592fe1cffcc9', '01a2b5d1-bde8-7012-8296-4b7e4e413541', 1, '', 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482986751464571, 1482986751486498, 1482986751533915, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-be42-7327-b735-29699d781b50', '01a2b5d1-bde8-7012-8296-4b7e4e413541', 2, '01a2b5d1-bde5-7aaa-b6b6-592fe1cffcc9', 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482986751557719, 1482986751569956, 1482986751610258, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-be85-7c2d-8c29-86f890de9546', '01a2b5d1-bde8-7012-8296-4b7e4e413541', 3, '01a2b5d1-be42-7327-b735-29699d781b50', 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1482986751622219, 1482986751622219, 1482986751633604, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bea6-7776-a8a9-6c0d34d264e8', '01a2b5d1-beaa-7676-84e8-5aa244f2488c', 1, '', 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482986751660697, 1482986751660697, 1482986751670273, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-beaf-7d39-ac05-25ffdce7e444', '01a2b5d1-beaa-7676-84e8-5aa244f2488c', 2, '01a2b5d1-bea6-7776-a8a9-6c0d34d264e8', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986751666067, 1482986751666067, 1482986751690275, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bed6-7dca-af40-85e2735f7d0b', '01a2b5d1-beaa-7676-84e8-5aa244f2488c', 3, '01a2b5d1-beaf-7d39-ac05-25ffdce7e444', 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482986751706063, 1482986751706063, 1482986751746765, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-beed-7e4b-83e7-51cd6e648b12', '01a2b5d1-beaa-7676-84e8-5aa244f2488c', 4, '01a2b5d1-bed6-7dca-af40-85e2735f7d0b', 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1482986751746765, 1482986751746765, 1482986751758124, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bf10-76e3-a167-34a565febddf', '01a2b5d1-bf13-70aa-a078-6f9189b9054a', 1, '', 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1482986751767413, 1482986751767413, 1482986751777136, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bf26-75ff-b3d5-e31688ddae51', '01a2b5d1-bf27-7d12-a6a3-6a401df59b27', 1, '', 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986751784387, 1482986751784387, 1482986751792099, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bf59-7dec-b94d-6281895b5801', '01a2b5d1-bf5c-7970-81a1-235139ce3dab', 1, '', 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1482986751837139, 1482986751837139, 1482986751854725, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bf72-7094-93b3-cae909473f10', '01a2b5d1-bf5c-7970-81a1-235139ce3dab', 2, '01a2b5d1-bf59-7dec-b94d-6281895b5801', 'rename', '"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1482986751858311, 1482986751858311, 1482986751863127, 'completed', '{"name":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bf7b-7e16-b2a6-d25735e640d5', '01a2b5d1-bf7c-7a7f-be74-cb657a2cc153', 1, '', 'add', '{"text":"a<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1482986751870772, 1482986751870772, 1482986751874647, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bf9a-7a43-8bff-0bc24a2e43be', '01a2b5d1-bf9e-7e0a-8051-39c0b133c776', 1, '', 'add', '{"text":"A<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1482986751905889, 1482986751905889, 1482986751908085, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bfb2-724e-9a2b-e32e5fc42581', '01a2b5d1-bfb6-72d8-849a-ccffa1079290', 1, '', 'add', '{"text":"a <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1482986751926713, 1482986751926713, 1482986751934488, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bfc6-7407-9af2-2d841f9dde83', '01a2b5d1-bfc7-728a-81c5-dbc67f1e3096', 1, '', 'add', '{"text":"á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1482986751943650, 1482986751943650, 1482986751956301, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bfd7-7330-9aac-a5170c8742ce', '01a2b5d1-bfd8-7312-847f-ec003268ae02', 1, '', 'add', '{"text":"á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1482986751960654, 1482986751960654, 1482986751963074, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bfe0-701d-a3b7-484ee3687b02', '01a2b5d1-bfe1-71be-9380-f7744e7920db', 1, '', 'add', '{"text":"🙂<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1482986751969474, 1482986751969474, 1482986751976218, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bfea-7911-acd6-85942a15b3bd', '01a2b5d1-bfec-7455-b4de-40a1aaef38bc', 1, '', 'add', '{"text":"🙃<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1482986751980725, 1482986751980725, 1482986751986860, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bff4-7eb2-aa7a-36c747cdae16', '01a2b5d1-bff5-7d71-87f3-5e51e7106573', 1, '', 'add', '{"text":"''\\"\\\\%_/;--<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1482986751990251, 1482986751990251, 1482986751994656, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-bffc-7682-8b22-49cfacd91e7f', '01a2b5d1-bffd-71f3-b7e6-64110fb2aa57', 1, '', 'add', '{"text":"NULL<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1482986751997577, 1482986751997577, 1482986751999043, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c000-7626-a80c-29be5bfdd19b', '01a2b5d1-c003-7610-971e-fc6b6ee6c07e', 1, '', 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1482986752003859, 1482986752003859, 1482986752007810, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c00b-72ff-a58a-4c98d63f133c', '01a2b5d1-c00b-7ed9-8fea-5dac1eb7d667', 1, '', 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1482986752012359, 1482986752012359, 1482986752014010, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c011-7b3f-b003-1f522b9f18f6', '01a2b5d1-c00b-7ed9-8fea-5dac1eb7d667', 2, '01a2b5d1-c00b-72ff-a58a-4c98d63f133c', 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1482986752018140, 1482986752018140, 1482986752022320, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c017-7c99-8f14-37f1b1c5b578', '01a2b5d1-c00b-7ed9-8fea-5dac1eb7d667', 3, '01a2b5d1-c011-7b3f-b003-1f522b9f18f6', 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1482986752024092, 1482986752024092, 1482986752025926, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c01f-7053-bd92-2b7245ecec1c', '01a2b5d1-c00b-7ed9-8fea-5dac1eb7d667', 4, '01a2b5d1-c017-7c99-8f14-37f1b1c5b578', 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1482986752031316, 1482986752031316, 1482986752033385, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c024-7a8c-8ade-1a41364d59ad', '01a2b5d1-c027-76f8-8e22-5147bb2d386c', 1, '', 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1482986752039798, 1482986752039798, 1482986752041419, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c02a-7b38-97db-598e5a798970', '01a2b5d1-c027-76f8-8e22-5147bb2d386c', 2, '01a2b5d1-c024-7a8c-8ade-1a41364d59ad', 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482986752042980, 1482986752042980, 1482986752044730, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c03a-7ede-ae1b-dc8f7fcd572e', '01a2b5d1-c027-76f8-8e22-5147bb2d386c', 3, '01a2b5d1-c02a-7b38-97db-598e5a798970', 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1482986752059218, 1482986752059218, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c03c-7a08-a6a2-67ee599a1755', '01a2b5d1-c027-76f8-8e22-5147bb2d386c', 4, '01a2b5d1-c03a-7ede-ae1b-dc8f7fcd572e', 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1482986752060833, 1482986752060833, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c04a-779f-9061-90fb914b2735', '01a2b5d1-c054-7717-8875-ceff1a73bcae', 1, '', 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1482986752085185, 1482986752085185, 1482986752094674, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c06a-76a2-861d-70537c118d85', '01a2b5d1-c07c-768d-940d-9d7dec376003', 1, '', 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1482986752126642, 1482986752126642, 1482986752129892, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b5d1-b6e3-75a4-949e-1b01d3bbe6c4","now":1798346752126642,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
('01a2b5d1-c092-7d78-917a-43c4b334e1cf', '01a2b5d1-c09d-72cd-abde-569dcad72b01', 1, '', 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1482986752158229, 1482986752158229, 1482986752162065, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2b5d1-c093-7037-8662-166df052d773', '01a2b5d1-c07c-768d-940d-9d7dec376003', 2, '01a2b5d1-c06a-76a2-861d-70537c118d85', '$done', '{"effect_id":"01a2b5d1-c06a-8a10-ac47-6db50e5ee57f","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1482986752158229, 1482986752158229, 1482986752162065, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b5d1-b6e3-75a4-949e-1b01d3bbe6c4","now":1798346752158229,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2b5d1-c06a-76a2-861d-70537c118d85'),
('01a2b5d1-c0a6-72a1-ab4b-43791d4e0d1e', '01a2b5d1-c0b2-70ec-9465-cf633d896e73', 1, '', 'plan', '{}', 'client', NULL, NULL, 1, 2, 1482986752182573, 1482986752182573, 1482986752189813, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c0be-7eb7-b495-4179cc2836af', '01a2b5d1-c09d-72cd-abde-569dcad72b01', 2, '01a2b5d1-c092-7d78-917a-43c4b334e1cf', 'sent', '{"effect_id":"01a2b5d1-c0a0-75c0-bf8d-33916d60011b","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482986752202624, 1482986752202624, 1482986752219332, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c0be-7f2d-9622-dd5b2908d5a2', '01a2b5d1-c09d-72cd-abde-569dcad72b01', 3, '01a2b5d1-c0be-7eb7-b495-4179cc2836af', 'sent', '{"effect_id":"01a2b5d1-c0a0-75a8-8492-19fd44b1ccb5","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482986752202624, 1482986752202624, 1482986752235402, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c143-7067-af1a-e529e5a95243', '01a2b5d1-c14c-72cc-bb32-0711f2c96353', 1, '', 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482986752337906, 1482986752337906, 1482986752354112, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c168-7387-8430-537bde671f95', '01a2b5d1-c17d-773b-8df7-f657d25622ab', 1, '', 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482986752385904, 1482986752431772, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c1a6-7260-b53d-dfd975b9260c', '01a2b5d1-c17d-773b-8df7-f657d25622ab', 2, '01a2b5d1-c168-7387-8430-537bde671f95', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986752431772, 1482986752431772, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c609-7a25-b75d-fdfb08492a9d', '01a2b5d1-c60a-777e-bdc5-0162a16b0029', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986753546935, 1482986753546935, 1482986753563089, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c620-7e60-a85a-300cd99640e7', '01a2b5d1-c60a-777e-bdc5-0162a16b0029', 2, '01a2b5d1-c609-7a25-b75d-fdfb08492a9d', 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1482986753570347, 1482990353570347, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c62f-7ea4-b089-72b64e8387da', '01a2b5d1-c60a-777e-bdc5-0162a16b0029', 3, '01a2b5d1-c620-7e60-a85a-300cd99640e7', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986753584307, 1482986753584307, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c638-75c2-824d-c7d456e2e860', '01a2b5d1-c639-7369-9d72-7d85992f2d3b', 1, '', 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1482986753593918, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c642-722e-8f34-f02baefe8bdc', '01a2b5d1-c639-7369-9d72-7d85992f2d3b', 2, '01a2b5d1-c638-75c2-824d-c7d456e2e860', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986753602745, 1482986753602745, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c64f-7e2b-854c-cdcdf50c5c96', '01a2b5d1-c650-7d4c-aaf0-b168c6fd3516', 1, '', 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482986753617198, 1482990412948587, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c659-7e3d-8b14-abc618239c34', '01a2b5d1-c650-7d4c-aaf0-b168c6fd3516', 2, '01a2b5d1-c64f-7e2b-854c-cdcdf50c5c96', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986753627060, 1482986753627060, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c66b-72a4-9689-099df9f94a0a', '01a2b5d1-c66c-7019-8bf9-1c96b270840a', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986753644535, 1482986753644535, 1482986753656366, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c6aa-720f-8434-547cb92fd946', '01a2b5d1-c6b4-725c-8ae8-6f8746014406', 1, '', 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1482986753716702, 1482986753716702, 1482986753719009, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c6d0-7a13-b165-52a1a9568619', '01a2b5d1-c6d2-7eb3-b998-639707052319', 1, '', 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986753750476, 1482986753750476, 1482986753758941, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c6e1-71f2-a916-bc9ae4190133', '01a2b5d1-c6e1-7e1e-9261-2d84d6b0654a', 1, '', 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986753762208, 1482986753762208, 1482986753763625, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c6e7-728f-9464-b17835dca36f', '01a2b5d1-c6e9-7e40-bea3-264e45b35b67', 1, '', 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986753770274, 1482986753770274, 1482986753778921, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c702-7c58-96e8-85646966cb61', '01a2b5d1-c6e9-7e40-bea3-264e45b35b67', 2, '01a2b5d1-c6e7-728f-9464-b17835dca36f', 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986753795526, 1482986753795526, 1482986753814786, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c722-7919-85d3-75256b38989b', '01a2b5d1-c6e9-7e40-bea3-264e45b35b67', 3, '01a2b5d1-c702-7c58-96e8-85646966cb61', 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986753826908, 1482986753826908, 1482986753836483, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c734-7baf-a6b9-7cfc5ee1d9e8', '01a2b5d1-c735-78da-b3d1-6b168160170c', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986753845934, 1482986753845934, 1482986753856551, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c756-7e29-a844-402ac42b0e61', '01a2b5d1-c735-78da-b3d1-6b168160170c', 2, '01a2b5d1-c734-7baf-a6b9-7cfc5ee1d9e8', 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1482986753879229, 1482986753879229, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c762-7e97-8dbe-ab707d9c2702', '01a2b5d1-c735-78da-b3d1-6b168160170c', 3, '01a2b5d1-c756-7e29-a844-402ac42b0e61', 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1482986753891541, 1482986753891541, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c776-7504-88e3-6770f11a8560', '01a2b5d1-c735-78da-b3d1-6b168160170c', 4, '01a2b5d1-c762-7e97-8dbe-ab707d9c2702', 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1482986753910854, 1482986753910854, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c77c-7957-90b2-e587ed8ec84c', '01a2b5d1-c735-78da-b3d1-6b168160170c', 5, '01a2b5d1-c776-7504-88e3-6770f11a8560', 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1482986753916972, 1482986753916972, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c782-709a-a840-313e1f81448a', '01a2b5d1-c782-7c07-99e5-dd12c275b5dd', 1, '', 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986753923183, 1482986753923183, 1482986753926259, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c78a-7139-ad9e-6098ec96222c', '01a2b5d1-c782-7c07-99e5-dd12c275b5dd', 2, '01a2b5d1-c782-709a-a840-313e1f81448a', 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986753930691, 1482986753930691, 1482986753933015, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c793-796a-b65d-ff8f453a6b6e', '01a2b5d1-c782-7c07-99e5-dd12c275b5dd', 3, '01a2b5d1-c78a-7139-ad9e-6098ec96222c', 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986753940205, 1482986753940205, 1482986753946464, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c79e-70de-b0dc-e734f5c35324', '01a2b5d1-c79f-7da0-8de2-a0796ff880c9', 1, '', 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986753952150, 1482986753952150, 1482986753954350, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c7a6-76f1-91f6-b29e1290a7f2', '01a2b5d1-c79f-7da0-8de2-a0796ff880c9', 2, '01a2b5d1-c79e-70de-b0dc-e734f5c35324', 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986753958654, 1482986753958654, 1482986753961513, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c7b1-7718-bce0-c079cf657787', '01a2b5d1-c79f-7da0-8de2-a0796ff880c9', 3, '01a2b5d1-c7a6-76f1-91f6-b29e1290a7f2', 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1482986753969666, 1482986753969666, 1482986753972511, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c7b7-7942-a102-1a0141eaceb2', '01a2b5d1-c79f-7da0-8de2-a0796ff880c9', 4, '01a2b5d1-c7b1-7718-bce0-c079cf657787', 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986753975852, 1482986753975852, 1482986753978567, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2b5d1-c7c0-7e75-8440-147312cb24c0', '01a2b5d1-c7c2-7725-be16-4b07d971149c', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986753987069, 1482986753987069, 1482986753991067, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c7cb-71b1-854e-439ea1f2ad6b', '01a2b5d1-c7cf-71d1-8031-92c096e6a529', 1, '', 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1482986754002722, 1482986754002722, 1482986754010384, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c80e-755d-836c-9f382afaf6a6', '01a2b5d1-c811-7c75-8340-9357ee0e7116', 1, '', 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1482986754071015, 1482986754071015, 1482986754084044, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c832-75d1-86bd-7f55d965cbb9', '01a2b5d1-c833-7465-a176-ca65dc6f2899', 1, '', 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1482986754099690, 1482986754099690, 1482986754102076, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2b5d1-c83e-730b-a754-6f56caa1ac7a', '01a2b5d1-c842-7613-b37c-cdb87a6ff85e', 1, '', 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1482986754114812, 1482986754114812, 1482986754117240, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c848-75cb-8fac-a6c20ec6a263', '01a2b5d1-c7c2-7725-be16-4b07d971149c', 2, '01a2b5d1-c7c0-7e75-8440-147312cb24c0', 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1482986754120772, 1482986754120772, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c84b-74db-b9ec-a8423d23127f', '01a2b5d1-c7c2-7725-be16-4b07d971149c', 3, '01a2b5d1-c848-75cb-8fac-a6c20ec6a263', 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1482986754124492, 1482986754124492, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c850-7b14-a98d-a3149423e115', '01a2b5d1-c7c2-7725-be16-4b07d971149c', 4, '01a2b5d1-c84b-74db-b9ec-a8423d23127f', 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1482986754130138, 1482986754130138, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c854-713c-a64a-42183e7d31bc', '01a2b5d1-c842-7613-b37c-cdb87a6ff85e', 2, '01a2b5d1-c83e-730b-a754-6f56caa1ac7a', 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1482986754135294, 1482986754135294, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c85a-7ee9-84dc-6bfd15ba926e', '01a2b5d1-c842-7613-b37c-cdb87a6ff85e', 3, '01a2b5d1-c854-713c-a64a-42183e7d31bc', 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1482986754139567, 1482986754139567, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c85e-7d5c-90dd-236fd1f3e1ed', '01a2b5d1-c842-7613-b37c-cdb87a6ff85e', 4, '01a2b5d1-c85a-7ee9-84dc-6bfd15ba926e', 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1482986754143337, 1482986754143337, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c860-7e6b-93ac-2d0b443187e5', '01a2b5d1-c863-7587-bd71-ed05f3abdc13', 1, '', 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1482986754147799, 1482986754147799, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-c868-7834-95d3-3da8e0c3ef9a', '01a2b5d1-c869-7622-9f90-caaed13bff78', 1, '', 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1482986754153715, 1482986754153715, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL);
INSERT INTO lockstep_paused (`instance_id`, `paused_at`) VALUES
('01a2b5d1-b740-781b-be6b-00ef8eb895f0', 1482986749991965),
('01a2b5d1-b7bb-71b1-b8bf-726a0de76736', 1482986750046300),
('01a2b5d1-c66c-7019-8bf9-1c96b270840a', 1482986753681414),
('01a2b5d1-c735-78da-b3d1-6b168160170c', 1482986753870673);
INSERT INTO lockstep_processes (`id`, `kind`, `host`, `pid`, `metadata`, `started_at`, `beat_at`, `stopped_at`, `watched_until`, `questions`, `state`) VALUES
('01a2b5d1-b6e3-75a4-949e-1b01d3bbe6c4', 'runtime', 'example', 25878, '{"types":"83ba5355b549","run":"running"}', 1482986749668671, 1482986753786260, NULL, 0, NULL, 'running');
INSERT INTO lockstep_queued (`instance_id`, `sequence`, `message_id`) VALUES
('01a2b5d1-c027-76f8-8e22-5147bb2d386c', 4, '01a2b5d1-c03c-7a08-a6a2-67ee599a1755'),
('01a2b5d1-c17d-773b-8df7-f657d25622ab', 2, '01a2b5d1-c1a6-7260-b53d-dfd975b9260c'),
('01a2b5d1-c60a-777e-bdc5-0162a16b0029', 3, '01a2b5d1-c62f-7ea4-b089-72b64e8387da'),
('01a2b5d1-c639-7369-9d72-7d85992f2d3b', 2, '01a2b5d1-c642-722e-8f34-f02baefe8bdc'),
('01a2b5d1-c650-7d4c-aaf0-b168c6fd3516', 2, '01a2b5d1-c659-7e3d-8b14-abc618239c34'),
('01a2b5d1-c735-78da-b3d1-6b168160170c', 3, '01a2b5d1-c762-7e97-8dbe-ab707d9c2702'),
('01a2b5d1-c735-78da-b3d1-6b168160170c', 4, '01a2b5d1-c776-7504-88e3-6770f11a8560'),
('01a2b5d1-c735-78da-b3d1-6b168160170c', 5, '01a2b5d1-c77c-7957-90b2-e587ed8ec84c'),
('01a2b5d1-c7c2-7725-be16-4b07d971149c', 3, '01a2b5d1-c84b-74db-b9ec-a8423d23127f'),
('01a2b5d1-c7c2-7725-be16-4b07d971149c', 4, '01a2b5d1-c850-7b14-a98d-a3149423e115'),
('01a2b5d1-c842-7613-b37c-cdb87a6ff85e', 3, '01a2b5d1-c85a-7ee9-84dc-6bfd15ba926e'),
('01a2b5d1-c842-7613-b37c-cdb87a6ff85e', 4, '01a2b5d1-c85e-7d5c-90dd-236fd1f3e1ed');
INSERT INTO lockstep_queue_limits (`queue`, `partition_key`, `full_at`, `stopped_until`) VALUES
('mails', '', 0, 0),
('mails', '/ann', 1482990352182614, 0),
('mails', '/zoë', 1482990352182614, 0);
INSERT INTO lockstep_ready (`instance_id`, `actor_type`, `priority`, `due_at`) VALUES
('01a2b5d1-b740-781b-be6b-00ef8eb895f0', 'log', 0, 9223372036854775807),
('01a2b5d1-b7bb-71b1-b8bf-726a0de76736', 'log', 0, 9223372036854775807),
('01a2b5d1-c60a-777e-bdc5-0162a16b0029', 'log', 0, 1482990353570347),
('01a2b5d1-c639-7369-9d72-7d85992f2d3b', 'log', 0, 7258215845678901),
('01a2b5d1-c650-7d4c-aaf0-b168c6fd3516', 'log', 0, 1482990412948587),
('01a2b5d1-c735-78da-b3d1-6b168160170c', 'log', 0, 9223372036854775807),
('01a2b5d1-c842-7613-b37c-cdb87a6ff85e', 'log', 0, 1482986754135294),
('01a2b5d1-c863-7587-bd71-ed05f3abdc13', 'log', 0, 1482986754147799),
('01a2b5d1-c869-7622-9f90-caaed13bff78', 'log', 0, 1482986754153715);
INSERT INTO lockstep_reminders (`instance_id`, `operation`, `reminder_key`, `actor_type`, `arguments`, `period`, `calendar`, `catch_up`, `next_at`, `due_at`, `tries`) VALUES
('01a2b5d1-c0b2-70ec-9465-cf633d896e73', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483002000000000, 1483002000000000, 0),
('01a2b5d1-c6d2-7eb3-b998-639707052319', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1482990353758941, 1482990353758941, 0),
('01a2b5d1-c6e1-7e1e-9261-2d84d6b0654a', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1482990353763625, 1482990353763625, 0),
('01a2b5d1-c6e9-7e40-bea3-264e45b35b67', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2b5d1-c6e9-7e40-bea3-264e45b35b67', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
('01a2b5d1-c6e9-7e40-bea3-264e45b35b67', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0);
INSERT INTO lockstep_revocations (`position`, `id`, `principal`, `session`, `actor`, `revoked_at`) VALUES
(0, '', '', '', '', 0),
(1, '01a2b5d1-c102-7293-a488-97d27e69ac61', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1482986752265265),
(2, '01a2b5d1-c120-7858-b1c8-8351e59dd2ab', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1482986752294693),
(3, '01a2b5d1-c135-7972-9dcd-ee9d3c6392e4', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1482986752316438);
INSERT INTO lockstep_row_changes (`source`, `session`, `n`) VALUES
('sales', 12, 628902);
INSERT INTO lockstep_runs (`instance_id`, `id`, `actor_type`, `actor_id`, `workflow`, `status`, `result`, `rejection`, `error_kind`, `error_text`, `first_sequence`, `history_id`, `started_at`, `ended_at`) VALUES
('01a2b5d1-c07c-768d-940d-9d7dec376003', '01a2b5d1-c06a-76a2-861d-70537c118d85', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1482986752129892, NULL);
INSERT INTO lockstep_schema_migrations (`version`, `identity`, `installation`, `installed_at`, `holder`, `held_until`) VALUES
(1, 'lockstep-go/mysql', '01a2b5d1-b4d0-7da9-a6ec-be814fc0e8f9', 1482986749613686, '', 0),
(2, 'lockstep-go/mysql', '01a2b5d1-b6b1-7295-8bcb-7345e9e3134e', 1482986749642874, '', 0);
INSERT INTO lockstep_sends (`position`, `id`, `instance_id`, `message_id`, `target_type`, `target_id`, `operation`, `arguments`, `idempotency_key`, `fingerprint`, `max_attempts`, `available_at`, `due_at`, `tries`, `meta`, `caller`, `priority`) VALUES
(10, '01a2b5d1-c7a9-74b2-8fb4-1dbacd06c09b', '01a2b5d1-c79f-7da0-8de2-a0796ff880c9', '01a2b5d1-c7a6-76f1-91f6-b29e1290a7f2', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482986753961513, 1482986753961513, 0, NULL, NULL, 0),
(11, '01a2b5d1-c7b3-7bbd-a0cd-78df2f19781a', '01a2b5d1-c79f-7da0-8de2-a0796ff880c9', '01a2b5d1-c7b1-7718-bce0-c079cf657787', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1482986753972511, 0, NULL, NULL, 0),
(12, '01a2b5d1-c7b9-7e41-ba61-5a346e060cb6', '01a2b5d1-c79f-7da0-8de2-a0796ff880c9', '01a2b5d1-c7b7-7942-a102-1a0141eaceb2', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1482986753978567, 1482986753978567, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
(2, '01a2b5d1-c786-70c2-8b48-7e98b5981faa', '01a2b5d1-c782-7c07-99e5-dd12c275b5dd', '01a2b5d1-c782-709a-a840-313e1f81448a', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1482986753926259, 1482990574162565, 1, NULL, NULL, 0),
(3, '01a2b5d1-c786-70d7-91c3-655a536195ce', '01a2b5d1-c782-7c07-99e5-dd12c275b5dd', '01a2b5d1-c782-709a-a840-313e1f81448a', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1482986753926259, 9223372036854775807, 0, NULL, NULL, 0),
(4, '01a2b5d1-c78c-7b7e-ab5e-2f00d0425a35', '01a2b5d1-c782-7c07-99e5-dd12c275b5dd', '01a2b5d1-c78a-7139-ad9e-6098ec96222c', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1482986753933015, 9223372036854775807, 0, NULL, NULL, 0),
(5, '01a2b5d1-c79a-734d-8aed-d052d36c07b3', '01a2b5d1-c782-7c07-99e5-dd12c275b5dd', '01a2b5d1-c793-796a-b65d-ff8f453a6b6e', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1482986753946464, 1482986753946464, 0, NULL, NULL, 0),
(6, '01a2b5d1-c7a1-7963-9899-312ce724adfd', '01a2b5d1-c79f-7da0-8de2-a0796ff880c9', '01a2b5d1-c79e-70de-b0dc-e734f5c35324', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1482986753954350, 1482986753954350, 0, NULL, NULL, 0),
(7, '01a2b5d1-c7a1-7974-8387-4e3180020cc4', '01a2b5d1-c79f-7da0-8de2-a0796ff880c9', '01a2b5d1-c79e-70de-b0dc-e734f5c35324', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1482986753954350, 1482986753954350, 0, NULL, NULL, 0),
(8, '01a2b5d1-c7a1-799c-af80-d27fbcd503a3', '01a2b5d1-c79f-7da0-8de2-a0796ff880c9', '01a2b5d1-c79e-70de-b0dc-e734f5c35324', 'log', 'receiver', 'add', '{"text":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1482986753954350, 1482986753954350, 0, NULL, NULL, 0),
(9, '01a2b5d1-c7a9-7495-8490-522f9dc9a219', '01a2b5d1-c79f-7da0-8de2-a0796ff880c9', '01a2b5d1-c7a6-76f1-91f6-b29e1290a7f2', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482986753961513, 1482986753961513, 0, NULL, NULL, 0);
INSERT INTO lockstep_tombstones (`instance_id`, `message_id`) VALUES
('01a2b5d1-c027-76f8-8e22-5147bb2d386c', '01a2b5d1-c02a-7b38-97db-598e5a798970'),
('01a2b5d1-c027-76f8-8e22-5147bb2d386c', '01a2b5d1-c03c-7a08-a6a2-67ee599a1755');
INSERT INTO lockstep_writes (`id`, `digest`, `expires_at`, `result`) VALUES
('the key', 'first', 4951946752253398, '"first by Zoë"');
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
