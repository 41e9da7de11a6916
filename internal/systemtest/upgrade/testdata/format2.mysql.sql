-- Format 2, as testdata/app of commit 88dba65 has left it. Written by TestWriteDumps; do not edit.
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
CREATE TABLE `sales` (
  `id` int(11) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
BEGIN;
INSERT INTO lockstep_audit (`id`, `request_key`, `recorded_at`, `operator`, `via`, `kind`, `action`, `resource`, `resource_id`, `reason`, `detail`, `arguments`, `outcome`, `summary`, `result`) VALUES
('01a2b1aa-6f2f-7397-a63a-cb992d5881cf', '01a2b1aa-6f2f-7397-a63a-cb992d5881cf', 1482917066548977, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
('01a2b1aa-6f66-725e-8d22-c7c6c498cb00', '01a2b1aa-6f66-725e-8d22-c7c6c498cb00', 1482917066599704, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
('01a2b1aa-759f-7955-8a66-69b437724c11', '01a2b1aa-759f-7955-8a66-69b437724c11', 1482917068194349, 'program', '', 'change', 'retry', 'dead_letter', '01a2b1aa-7566-7bc5-8048-807a859d2ca6', '', '', NULL, 'done', 'retried', NULL),
('01a2b1aa-79ee-7be1-8b03-c0862d475e64', '01a2b1aa-79ee-7be1-8b03-c0862d475e64', 1482917069296321, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
('01a2b1aa-80c6-725c-a62d-87bec84be2c5', '01a2b1aa-80c6-725c-a62d-87bec84be2c5', 1482917071046849, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
('01a2b1aa-8140-7517-af02-6dbf480066e9', '01a2b1aa-8140-7517-af02-6dbf480066e9', 1482917071168452, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL);
INSERT INTO lockstep_broadcasts (`instance_id`, `id`, `actor_type`, `actor_id`, `revision`, `previous`, `message_id`, `names`, `shared`, `owner`, `claimed_at`) VALUES
('01a2b1aa-76fb-75a1-a43d-dcbd4edc8b9e', '01a2b1aa-775b-7710-971a-4c20daa6b041', 'profile', 'zoë', 2, 0, '01a2b1aa-7746-7f02-9c52-1a4146c3a293', '["name"]', '{"name":"\\"\\u003cb\\u003e\\u0026''\\\\\\"\\\\\\\\ \\\\n\\\\t\\\\u2028 é é 日本語 🙂 %s ? $1 -- ;\\""}', '01a2b1aa-6de5-7cdf-b19e-81eb09c8bee9', 1482917068646709);
INSERT INTO lockstep_dead_letters (`id`, `instance_id`, `actor_type`, `actor_id`, `sequence`, `operation`, `arguments`, `origin`, `idempotency_key`, `fingerprint`, `attempts`, `max_attempts`, `enqueued_at`, `available_at`, `failed_at`, `error_kind`, `error_text`, `stack`, `meta`, `replacement`) VALUES
('01a2b1aa-751a-7281-814e-b4ff23e2d361', '01a2b1aa-751f-7b12-b24b-db0953092c56', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482917068064248, 1482917068072143, 1482917068100121, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, ''),
('01a2b1aa-7548-78a3-9e75-42b3e232972c', '01a2b1aa-751f-7b12-b24b-db0953092c56', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482917068105899, 1482917068112248, 1482917068126537, 'panic', 'panic: broken', 'main.add', NULL, ''),
('01a2b1aa-7566-7bc5-8048-807a859d2ca6', '01a2b1aa-7567-7b6b-81c7-177f28c6cd6f', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917068136642, 1482917068136642, 1482917068141820, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, '01a2b1aa-75ac-77cd-9b9e-a5d2068b6e42'),
('01a2b1aa-75ac-77cd-9b9e-a5d2068b6e42', '01a2b1aa-7567-7b6b-81c7-177f28c6cd6f', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482917068211328, 1482917068211328, 1482917068266962, '*errors.errorString', 'broken: ''é'' \\ 🙂', '', NULL, ''),
('01a2b1aa-7653-7a6e-8010-a3f90d39d1b1', '01a2b1aa-7614-73c8-90cc-279846ee6093', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1482917068450148, 1482917068376050, 1482917068450148, 'idempotency conflict', 'the idempotency key was used with another arguments by message 01a2b1aa-760a-7da8-ba06-f37000c3596b', '', NULL, '');
INSERT INTO lockstep_effects (`id`, `instance_id`, `message_id`, `name`, `queue`, `partition_key`, `priority`, `weight`, `arguments`, `done`, `failed`, `attempts`, `max_attempts`, `tried_before`, `owner`, `due_at`, `finished_at`, `error_kind`, `error_text`, `meta`, `state`) VALUES
('01a2b1aa-6fd4-78b7-b330-f7f23383e3dc', '01a2b1aa-6fb6-75fc-9cc1-8154be6ee277', '01a2b1aa-6fae-7898-8d81-c968dec5cf97', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 1482917067949850, 1482917067949850, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'failed'),
('01a2b1aa-7aad-79b7-b559-2bc1da59ba22', '01a2b1aa-7aa4-77b4-a112-fa56dccdf45c', '01a2b1aa-7aa0-7c75-8c7d-18f9f690e13e', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1482917069490795, NULL, NULL, NULL, NULL, 'pending'),
('01a2b1aa-7aad-79c1-a404-9485b356193c', '01a2b1aa-7aa4-77b4-a112-fa56dccdf45c', '01a2b1aa-7aa0-7c75-8c7d-18f9f690e13e', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1482917069490795, NULL, NULL, NULL, NULL, 'pending'),
('01a2b1aa-7ba5-7bcb-8d71-5fdf791e356f', '01a2b1aa-7b8d-744f-9db0-55d16bc0874d', '01a2b1aa-7b8a-7860-8639-4f16788bebb4', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2b1aa-6de5-7cdf-b19e-81eb09c8bee9', 4951877070880355, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2b1aa-80da-7c4d-af27-423bcb16916d', '01a2b1aa-80d4-7398-9d55-a591a0101c3a', '01a2b1aa-80d2-7a05-9fa2-000056929e91', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482920671071053, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, 'pending'),
('01a2b1aa-8299-7b14-9f43-c8c002f5cacf', '01a2b1aa-8286-799b-96fc-4b586333abe6', '01a2b1aa-827a-7a64-9cb7-9f88f9bd881a', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2b1aa-6de5-7cdf-b19e-81eb09c8bee9', 4951877071553896, NULL, NULL, NULL, NULL, 'pending'),
('01a2b1aa-82dd-7ba9-aace-2740de502d94', '01a2b1aa-82d6-743d-b07b-3c22814c7188', '01a2b1aa-82c7-78e1-9832-fe83099b9353', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482917071584858, NULL, NULL, NULL, NULL, 'pending'),
('01a2b1aa-82fd-7a6f-971e-5feeddef8337', '01a2b1aa-82f2-7594-8f85-61def6171005', '01a2b1aa-82ee-7846-971c-c8055ca23162', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482917071617398, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO lockstep_instances (`id`, `actor_type`, `actor_id`, `head_sequence`, `next_sequence`, `head_id`, `tail`, `owner`, `token`, `generation`, `lease_until`, `paused_at`, `revision`, `message_id`, `broadcast_revision`, `broadcast_message_id`, `history_id`, `created_at`, `last_used_at`, `codec`, `state_version`, `state`) VALUES
('01a2b1aa-6eb2-77eb-b765-cd48955b6060', 'log', 'result in mailbox', 2, 3, '01a2b1aa-6fae-7b45-8837-56596388bc27', '01a2b1aa-6fae-7b45-8837-56596388bc27', NULL, NULL, 1, 0, 1482917066575005, 1, '01a2b1aa-6e8d-7e07-a0bc-6657d3d903dc', 0, '', '', 1482917066418561, 1482917066680699, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-6ee3-7985-84f8-e79036c37834', 'log', 'failure in mailbox', 2, 3, '01a2b1aa-6fae-7c66-bf52-ba244d9bf1f9', '01a2b1aa-6fae-7c66-bf52-ba244d9bf1f9', NULL, NULL, 1, 0, 1482917066613644, 1, '01a2b1aa-6ee0-7c19-9847-43c6aedef5bc', 0, '', '', 1482917066469025, 1482917066680699, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-6fb6-75fc-9cc1-8154be6ee277', 'log', 'failed effect', 3, 3, '', '01a2b1aa-7483-7dd4-b5e9-06f50d952585', NULL, NULL, 2, 0, NULL, 2, '01a2b1aa-7483-7dd4-b5e9-06f50d952585', 0, '', '', 1482917066678518, 1482917068003744, 'json', 1, '{"lines":["failed effect failed: 01a2b1aa-6fd4-78b7-b330-f7f23383e3dc, 2 attempts, failed, \\"\\""],"last":""}'),
('01a2b1aa-751f-7b12-b24b-db0953092c56', 'log', 'dead', 4, 4, '', '01a2b1aa-7560-70b9-a54c-76c089b1f3ac', NULL, NULL, 5, 0, NULL, 3, '01a2b1aa-7560-70b9-a54c-76c089b1f3ac', 0, '', '', 1482917068063875, 1482917068130880, 'json', 1, '{"lines":["alive"],"last":"01a2b1aa-7560-70b9-a54c-76c089b1f3ac"}'),
('01a2b1aa-7567-7b6b-81c7-177f28c6cd6f', 'log', 'retried', 5, 5, '', '01a2b1aa-75c3-7e5b-ab0d-eb8ca8a4db05', NULL, NULL, 3, 0, NULL, 4, '01a2b1aa-75c3-7e5b-ab0d-eb8ca8a4db05', 0, '', '', 1482917068136259, 1482917068289802, 'json', 1, '{"lines":["before","after"],"last":"01a2b1aa-75c3-7e5b-ab0d-eb8ca8a4db05"}'),
('01a2b1aa-7614-73c8-90cc-279846ee6093', 'log', 'conflict', 2, 2, '', '01a2b1aa-760a-7da8-ba06-f37000c3596b', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-760a-7da8-ba06-f37000c3596b', 0, '', '', 1482917068308674, 1482917068328864, 'json', 1, '{"lines":["first"],"last":"01a2b1aa-760a-7da8-ba06-f37000c3596b"}'),
('01a2b1aa-7642-7d4c-a767-feccdd9c9fc5', 'log', 'conflict sender', 2, 2, '', '01a2b1aa-7633-7871-bf47-7cbc36735362', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-7633-7871-bf47-7cbc36735362', 0, '', '', 1482917068355011, 1482917068376050, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-76fb-75a1-a43d-dcbd4edc8b9e', 'profile', 'zoë', 3, 3, '', '01a2b1aa-7746-7f02-9c52-1a4146c3a293', NULL, NULL, 2, 0, NULL, 2, '01a2b1aa-7746-7f02-9c52-1a4146c3a293', 2, '01a2b1aa-7746-7f02-9c52-1a4146c3a293', '', 1482917068539726, 1482917068646709, 'json', 2, '{"name":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
('01a2b1aa-777f-7b02-90db-4c14b471c684', 'log', 'a', 2, 2, '', '01a2b1aa-7774-7a61-b4e5-988407ed1e2d', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-7774-7a61-b4e5-988407ed1e2d', 0, '', '', 1482917068671841, 1482917068683319, 'json', 1, '{"lines":["a<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-7774-7a61-b4e5-988407ed1e2d"}'),
('01a2b1aa-77a4-7eb8-8b97-66c2b335a5cb', 'log', 'A', 2, 2, '', '01a2b1aa-7795-72e2-a9f4-dc3c78cde136', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-7795-72e2-a9f4-dc3c78cde136', 0, '', '', 1482917068710988, 1482917068732779, 'json', 1, '{"lines":["A<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-7795-72e2-a9f4-dc3c78cde136"}'),
('01a2b1aa-77e2-7572-9117-05ff89fcd369', 'log', 'a ', 2, 2, '', '01a2b1aa-77da-7389-a907-c6c1e9dd7b69', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-77da-7389-a907-c6c1e9dd7b69', 0, '', '', 1482917068770412, 1482917068802198, 'json', 1, '{"lines":["a <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-77da-7389-a907-c6c1e9dd7b69"}'),
('01a2b1aa-7823-79c7-8299-67334f7d9d8a', 'log', 'á', 2, 2, '', '01a2b1aa-781e-72ad-b7da-53803c87b2a4', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-781e-72ad-b7da-53803c87b2a4', 0, '', '', 1482917068836591, 1482917068870916, 'json', 1, '{"lines":["á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-781e-72ad-b7da-53803c87b2a4"}'),
('01a2b1aa-7869-75b3-aecc-729ebf1cc724', 'log', 'á', 2, 2, '', '01a2b1aa-785d-769c-a5d0-bdd0aa200906', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-785d-769c-a5d0-bdd0aa200906', 0, '', '', 1482917068905593, 1482917068921001, 'json', 1, '{"lines":["á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-785d-769c-a5d0-bdd0aa200906"}'),
('01a2b1aa-7891-7d7d-9945-c32d31659371', 'log', '🙂', 2, 2, '', '01a2b1aa-7885-75be-ada3-c6de11c04414', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-7885-75be-ada3-c6de11c04414', 0, '', '', 1482917068948077, 1482917068965009, 'json', 1, '{"lines":["🙂<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-7885-75be-ada3-c6de11c04414"}'),
('01a2b1aa-78b2-7e3a-8e00-346ffc17824c', 'log', '🙃', 2, 2, '', '01a2b1aa-78b1-713c-b047-06606fea52fb', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-78b1-713c-b047-06606fea52fb', 0, '', '', 1482917068979054, 1482917068987531, 'json', 1, '{"lines":["🙃<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-78b1-713c-b047-06606fea52fb"}'),
('01a2b1aa-78ce-7477-90c5-37b239018261', 'log', '''"\\%_/;--', 2, 2, '', '01a2b1aa-78c8-727c-a94d-69c6cebff0e6', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-78c8-727c-a94d-69c6cebff0e6', 0, '', '', 1482917069006382, 1482917069043426, 'json', 1, '{"lines":["''\\"\\\\%_/;--<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-78c8-727c-a94d-69c6cebff0e6"}'),
('01a2b1aa-7903-7c1e-b829-2a321f2bc3a0', 'log', 'NULL', 2, 2, '', '01a2b1aa-7902-7d69-8ca7-14ef9c770e69', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-7902-7d69-8ca7-14ef9c770e69', 0, '', '', 1482917069059854, 1482917069066131, 'json', 1, '{"lines":["NULL<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-7902-7d69-8ca7-14ef9c770e69"}'),
('01a2b1aa-7923-7e70-8921-f17d5203ed32', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', '01a2b1aa-791a-7577-bfcc-85c81c1427a4', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-791a-7577-bfcc-85c81c1427a4', 0, '', '', 1482917069092092, 1482917069111390, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-791a-7577-bfcc-85c81c1427a4"}'),
('01a2b1aa-7948-795e-bf3d-8c4f47a2b61f', 'log', 'results', 5, 5, '', '01a2b1aa-79a6-7618-abc4-30c60188c5d7', NULL, NULL, 4, 0, NULL, 3, '01a2b1aa-7992-7e65-8f19-71cb53eacd18', 0, '', '', 1482917069129669, 1482917069235328, 'json', 1, '{"lines":["a","A","a "],"last":"01a2b1aa-7992-7e65-8f19-71cb53eacd18"}'),
('01a2b1aa-7a72-7517-9c53-1c25dafb9107', 'log', 'reborn', 2, 2, '', '01a2b1aa-7a69-7d69-a4d7-c63e23594c3d', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-7a69-7d69-a4d7-c63e23594c3d', 0, '', '', 1482917069426857, 1482917069439766, 'json', 1, '{"lines":["second life"],"last":"01a2b1aa-7a69-7d69-a4d7-c63e23594c3d"}'),
('01a2b1aa-7a89-7400-a320-e88818040001', 'order', 'order', 3, 3, '', '01a2b1aa-7aa3-7f12-9534-9714d113e945', NULL, NULL, 2, 0, NULL, 2, '01a2b1aa-7aa3-7f12-9534-9714d113e945', 0, '', '01a2b1aa-7aa3-7f12-9534-9714d113e945', 1482917069449408, 1482917069512380, 'json', 1, '{"lines":["waiting"],"last":""}'),
('01a2b1aa-7aa4-77b4-a112-fa56dccdf45c', 'mailer', 'mailer', 4, 4, '', '01a2b1aa-7add-734f-ab97-c86cc89963c1', NULL, NULL, 2, 0, NULL, 3, '01a2b1aa-7add-734f-ab97-c86cc89963c1', 0, '', '', 1482917069476552, 1482917069619251, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
('01a2b1aa-7ad7-711b-a9c4-eb33effb4c2e', 'mailer', 'calendar', 2, 2, '', '01a2b1aa-7ac2-7bef-9aa2-3215c8d8bf7d', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-7ac2-7bef-9aa2-3215c8d8bf7d', 0, '', '', 1482917069527354, 1482917069547337, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-7b8d-744f-9db0-55d16bc0874d', 'log', 'last effect', 2, 2, '', '01a2b1aa-7b8a-7860-8639-4f16788bebb4', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-7b8a-7860-8639-4f16788bebb4', 0, '', '', 1482917069711587, 1482917069736607, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-7bc9-7c97-b4da-4a4b12922e48', 'log', 'last turn', 1, 3, '01a2b1aa-7bbb-7b20-8d04-19d43b35638f', '01a2b1aa-7bd7-76dc-99b5-f933ff183b62', '01a2b1aa-6de5-7cdf-b19e-81eb09c8bee9', '01a2b1aa-7bf2-73ab-928d-20ddc13670c4-0', 2, 4951877069812125, NULL, 0, '', 0, '', '', 1482917069769938, 1482917069812125, 'json', 0, NULL),
('01a2b1aa-8032-744b-a5fc-106f70a2ceb8', 'log', 'delayed', 2, 4, '01a2b1aa-804b-7321-a57a-4981e315d8bf', '01a2b1aa-8054-716e-94b1-71de13840200', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-802d-737d-ac03-43eee9dddd4d', 0, '', '', 1482917070898405, 1482917070933630, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-802d-737d-ac03-43eee9dddd4d"}'),
('01a2b1aa-8063-7c76-8f9b-8f29f8e55eb4', 'log', 'future', 1, 3, '01a2b1aa-8060-727a-a1a6-f2816be25b20', '01a2b1aa-806d-766c-93f5-ead9b55aadd9', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482917070948042, 1482917070958333, 'json', 0, NULL),
('01a2b1aa-8080-77d3-b8d0-ad46e3bd4bfd', 'log', 'backoff', 1, 3, '01a2b1aa-807e-7a9c-bbc6-4953e5db4d7b', '01a2b1aa-808d-7297-8f13-edc1fd5fa247', NULL, NULL, 1, 0, NULL, 0, '', 0, '', '', 1482917070976971, 1482917070995265, 'json', 0, NULL),
('01a2b1aa-80be-7c0e-b8af-425213538444', 'log', 'paused and idle', 2, 2, '', '01a2b1aa-80ba-7a58-a4a7-688fe9ec9b35', NULL, NULL, 1, 0, 1482917071056624, 1, '01a2b1aa-80ba-7a58-a4a7-688fe9ec9b35', 0, '', '', 1482917071038931, 1482917071056624, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-80ba-7a58-a4a7-688fe9ec9b35"}'),
('01a2b1aa-80d4-7398-9d55-a591a0101c3a', 'log', 'postponed effect', 2, 2, '', '01a2b1aa-80d2-7a05-9fa2-000056929e91', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-80d2-7a05-9fa2-000056929e91', 0, '', '', 1482917071060325, 1482917071067220, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-80ec-76c0-bc28-deac2246a263', 'log', 'reminded', 2, 2, '', '01a2b1aa-80e8-7378-8e6a-9fccc01d6c9a', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-80e8-7378-8e6a-9fccc01d6c9a', 0, '', '', 1482917071085268, 1482917071095539, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-80fe-7b0d-8077-f9576c678e4f', 'log', 'repeating', 2, 2, '', '01a2b1aa-80fd-7eb0-9f98-b720d02c48d6', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-80fd-7eb0-9f98-b720d02c48d6', 0, '', '', 1482917071102889, 1482917071108677, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-8107-7dcc-a41f-6faedd468633', 'log', 'schedule', 4, 4, '', '01a2b1aa-812a-721e-804a-c9789d81c2a7', NULL, NULL, 3, 0, NULL, 1, '01a2b1aa-8106-783e-bdd0-fd5759b6da9e', 0, '', '', 1482917071113894, 1482917071150004, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-8136-7cdb-8855-52b66134977e', 'log', 'full', 2, 6, '01a2b1aa-8148-71c8-ae3f-27d3f61eb540', '01a2b1aa-8151-74e3-89b7-86b3da23b2cd', NULL, NULL, 1, 0, 1482917071171645, 1, '01a2b1aa-8134-7db6-ab18-b1c9928e801b', 0, '', '', 1482917071158959, 1482917071185727, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-8134-7db6-ab18-b1c9928e801b"}'),
('01a2b1aa-8158-760a-9c73-98de4fc62304', 'log', 'sender', 4, 4, '', '01a2b1aa-818f-78a1-87d2-788b27a3d010', NULL, NULL, 3, 0, NULL, 1, '01a2b1aa-8156-7a92-9ea1-fc090e0026ac', 0, '', '', 1482917071192490, 1482917071253306, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-81a7-7532-af56-6382ff961c8c', 'log', 'other sender', 5, 5, '', '01a2b1aa-81fe-781b-a802-ee71eadb81bb', NULL, NULL, 4, 0, NULL, 1, '01a2b1aa-819e-7306-8617-9c3f14418a42', 0, '', '', 1482917071272672, 1482917071393399, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-8246-734d-9aa4-1a7278283b7a', 'log', 'turn', 2, 5, '01a2b1aa-8343-71e6-8f44-ed73c4bbce65', '01a2b1aa-836d-7866-b027-cc054c479afc', '01a2b1aa-6de5-7cdf-b19e-81eb09c8bee9', '01a2b1aa-8343-7234-89b4-261734d8facf', 2, 4951877071684484, NULL, 1, '01a2b1aa-823a-7e4d-8c2e-df8a6cce3a58', 0, '', '', 1482917071430289, 1482917071727090, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-823a-7e4d-8c2e-df8a6cce3a58"}'),
('01a2b1aa-8286-799b-96fc-4b586333abe6', 'log', 'effect', 2, 2, '', '01a2b1aa-827a-7a64-9cb7-9f88f9bd881a', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-827a-7a64-9cb7-9f88f9bd881a', 0, '', '', 1482917071498237, 1482917071515023, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-82d6-743d-b07b-3c22814c7188', 'log', 'pending effect', 2, 2, '', '01a2b1aa-82c7-78e1-9832-fe83099b9353', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-82c7-78e1-9832-fe83099b9353', 0, '', '', 1482917071578140, 1482917071584858, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-82f2-7594-8f85-61def6171005', 'log', 'traced effect', 2, 2, '', '01a2b1aa-82ee-7846-971c-c8055ca23162', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-82ee-7846-971c-c8055ca23162', 0, '', '', 1482917071602572, 1482917071617398, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-8322-74fb-9307-56454207f1d5', 'log', 'ready', 2, 5, '01a2b1aa-837a-77e4-9593-2e5f2093ab4d', '01a2b1aa-839c-76c9-a3a6-ab2929fc1a75', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-8319-7767-bbbb-0e7cec8c669f', 0, '', '', 1482917071653105, 1482917071775525, 'json', 1, '{"lines":["1"],"last":"01a2b1aa-8319-7767-bbbb-0e7cec8c669f"}'),
('01a2b1aa-83a5-784c-a7ea-f06eaba77c9b', 'log', 'never ran', 1, 2, '01a2b1aa-83a2-7ee8-af1d-d08c021d1f57', '01a2b1aa-83a2-7ee8-af1d-d08c021d1f57', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482917071781637, 1482917071790648, 'json', 0, NULL),
('01a2b1aa-83bb-7e6d-a517-3ca4c594449f', 'log', 'traced message', 1, 2, '01a2b1aa-83b6-74e0-9a8b-6eec0feec7c1', '01a2b1aa-83b6-74e0-9a8b-6eec0feec7c1', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482917071804150, 1482917071806964, 'json', 0, NULL);
INSERT INTO lockstep_journal (`instance_id`, `revision`, `expires_at`, `entry`) VALUES
('01a2b1aa-76fb-75a1-a43d-dcbd4edc8b9e', 1, 4951877068573461, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
('01a2b1aa-76fb-75a1-a43d-dcbd4edc8b9e', 2, 4951877068646709, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
('01a2b1aa-7a89-7400-a320-e88818040001', 1, 4951877069460256, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2b1aa-7a85-8496-85a8-98e919c93342"}]}'),
('01a2b1aa-7a89-7400-a320-e88818040001', 2, 4951877069512380, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO lockstep_messages (`id`, `instance_id`, `sequence`, `previous`, `operation`, `arguments`, `origin`, `idempotency_key`, `fingerprint`, `attempts`, `max_attempts`, `enqueued_at`, `available_at`, `finished_at`, `status`, `result`, `rejection`, `error_kind`, `error_text`, `meta`, `caller`, `priority`, `history`, `history_before`) VALUES
('01a2b1aa-6e8d-7e07-a0bc-6657d3d903dc', '01a2b1aa-6eb2-77eb-b765-cd48955b6060', 1, '', 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1482917066421418, 1482917066421418, 1482917066449165, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6ee0-7c19-9847-43c6aedef5bc', '01a2b1aa-6ee3-7985-84f8-e79036c37834', 1, '', 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1482917066471785, 1482917066471785, 1482917066523690, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6fae-7898-8d81-c968dec5cf97', '01a2b1aa-6fb6-75fc-9cc1-8154be6ee277', 1, '', 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482917066680699, 1482917066680699, 1482917066724569, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6fae-7b45-8837-56596388bc27', '01a2b1aa-6eb2-77eb-b765-cd48955b6060', 2, '01a2b1aa-6e8d-7e07-a0bc-6657d3d903dc', 'work_done', '{"effect_id":"01a2b1aa-6ebe-7e5f-ab2f-1d76a3f33842","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2b1aa-6ebe-7e5f-ab2f-1d76a3f33842"}', 'effect', NULL, NULL, 0, 2, 1482917066680699, 1482917066680699, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6fae-7c66-bf52-ba244d9bf1f9', '01a2b1aa-6ee3-7985-84f8-e79036c37834', 2, '01a2b1aa-6ee0-7c19-9847-43c6aedef5bc', 'work_failed', '{"effect_id":"01a2b1aa-6f19-7543-ac8c-9c91b16f5b6c","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1482917066680699, 1482917066680699, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7483-7dd4-b5e9-06f50d952585', '01a2b1aa-6fb6-75fc-9cc1-8154be6ee277', 2, '01a2b1aa-6fae-7898-8d81-c968dec5cf97', 'work_failed', '{"effect_id":"01a2b1aa-6fd4-78b7-b330-f7f23383e3dc","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1482917067949850, 1482917067949850, 1482917068003744, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-751a-7281-814e-b4ff23e2d361', '01a2b1aa-751f-7b12-b24b-db0953092c56', 1, '', 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482917068064248, 1482917068072143, 1482917068100121, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7548-78a3-9e75-42b3e232972c', '01a2b1aa-751f-7b12-b24b-db0953092c56', 2, '01a2b1aa-751a-7281-814e-b4ff23e2d361', 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482917068105899, 1482917068112248, 1482917068126537, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7560-70b9-a54c-76c089b1f3ac', '01a2b1aa-751f-7b12-b24b-db0953092c56', 3, '01a2b1aa-7548-78a3-9e75-42b3e232972c', 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1482917068128758, 1482917068128758, 1482917068130880, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7566-7bc5-8048-807a859d2ca6', '01a2b1aa-7567-7b6b-81c7-177f28c6cd6f', 1, '', 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917068136642, 1482917068136642, 1482917068141820, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7569-78c2-b75c-31b0101aa097', '01a2b1aa-7567-7b6b-81c7-177f28c6cd6f', 2, '01a2b1aa-7566-7bc5-8048-807a859d2ca6', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917068141820, 1482917068141820, 1482917068189283, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-75ac-77cd-9b9e-a5d2068b6e42', '01a2b1aa-7567-7b6b-81c7-177f28c6cd6f', 3, '01a2b1aa-7569-78c2-b75c-31b0101aa097', 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482917068211328, 1482917068211328, 1482917068266962, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-75c3-7e5b-ab0d-eb8ca8a4db05', '01a2b1aa-7567-7b6b-81c7-177f28c6cd6f', 4, '01a2b1aa-75ac-77cd-9b9e-a5d2068b6e42', 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1482917068243937, 1482917068243937, 1482917068289802, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-760a-7da8-ba06-f37000c3596b', '01a2b1aa-7614-73c8-90cc-279846ee6093', 1, '', 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1482917068313544, 1482917068313544, 1482917068328864, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7633-7871-bf47-7cbc36735362', '01a2b1aa-7642-7d4c-a767-feccdd9c9fc5', 1, '', 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917068355390, 1482917068355390, 1482917068376050, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-76f6-7efd-807d-18543f92c490', '01a2b1aa-76fb-75a1-a43d-dcbd4edc8b9e', 1, '', 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1482917068554216, 1482917068554216, 1482917068573461, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7746-7f02-9c52-1a4146c3a293', '01a2b1aa-76fb-75a1-a43d-dcbd4edc8b9e', 2, '01a2b1aa-76f6-7efd-807d-18543f92c490', 'rename', '"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1482917068621267, 1482917068621267, 1482917068646709, 'completed', '{"name":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7774-7a61-b4e5-988407ed1e2d', '01a2b1aa-777f-7b02-90db-4c14b471c684', 1, '', 'add', '{"text":"a<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1482917068674326, 1482917068674326, 1482917068683319, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7795-72e2-a9f4-dc3c78cde136', '01a2b1aa-77a4-7eb8-8b97-66c2b335a5cb', 1, '', 'add', '{"text":"A<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1482917068713177, 1482917068713177, 1482917068732779, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-77da-7389-a907-c6c1e9dd7b69', '01a2b1aa-77e2-7572-9117-05ff89fcd369', 1, '', 'add', '{"text":"a <b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1482917068775254, 1482917068775254, 1482917068802198, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-781e-72ad-b7da-53803c87b2a4', '01a2b1aa-7823-79c7-8299-67334f7d9d8a', 1, '', 'add', '{"text":"á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1482917068841034, 1482917068841034, 1482917068870916, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-785d-769c-a5d0-bdd0aa200906', '01a2b1aa-7869-75b3-aecc-729ebf1cc724', 1, '', 'add', '{"text":"á<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1482917068915305, 1482917068915305, 1482917068921001, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7885-75be-ada3-c6de11c04414', '01a2b1aa-7891-7d7d-9945-c32d31659371', 1, '', 'add', '{"text":"🙂<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1482917068949378, 1482917068949378, 1482917068965009, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-78b1-713c-b047-06606fea52fb', '01a2b1aa-78b2-7e3a-8e00-346ffc17824c', 1, '', 'add', '{"text":"🙃<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1482917068979438, 1482917068979438, 1482917068987531, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-78c8-727c-a94d-69c6cebff0e6', '01a2b1aa-78ce-7477-90c5-37b239018261', 1, '', 'add', '{"text":"''\\"\\\\%_/;--<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1482917069007764, 1482917069007764, 1482917069043426, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7902-7d69-8ca7-14ef9c770e69', '01a2b1aa-7903-7c1e-b829-2a321f2bc3a0', 1, '', 'add', '{"text":"NULL<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1482917069060194, 1482917069060194, 1482917069066131, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-791a-7577-bfcc-85c81c1427a4', '01a2b1aa-7923-7e70-8921-f17d5203ed32', 1, '', 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1482917069092527, 1482917069092527, 1482917069111390, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7941-753e-89d9-0e022f0535e9', '01a2b1aa-7948-795e-bf3d-8c4f47a2b61f', 1, '', 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1482917069136968, 1482917069136968, 1482917069153259, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7966-7b4d-8819-83aa3e3d28d2', '01a2b1aa-7948-795e-bf3d-8c4f47a2b61f', 2, '01a2b1aa-7941-753e-89d9-0e022f0535e9', 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1482917069162068, 1482917069162068, 1482917069181426, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7992-7e65-8f19-71cb53eacd18', '01a2b1aa-7948-795e-bf3d-8c4f47a2b61f', 3, '01a2b1aa-7966-7b4d-8819-83aa3e3d28d2', 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1482917069205874, 1482917069205874, 1482917069218614, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-79a6-7618-abc4-30c60188c5d7', '01a2b1aa-7948-795e-bf3d-8c4f47a2b61f', 4, '01a2b1aa-7992-7e65-8f19-71cb53eacd18', 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1482917069222985, 1482917069222985, 1482917069235328, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-79b5-7ef9-a918-d2bfcde35567', '01a2b1aa-79b6-7cb2-b839-f09d658b77a8', 1, '', 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1482917069239258, 1482917069239258, 1482917069244139, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-79d0-73c4-9a8a-57238e3ff996', '01a2b1aa-79b6-7cb2-b839-f09d658b77a8', 2, '01a2b1aa-79b5-7ef9-a918-d2bfcde35567', 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917069267972, 1482917069267972, 1482917069282555, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7a04-7ead-b804-1e5218d3d0e4', '01a2b1aa-79b6-7cb2-b839-f09d658b77a8', 3, '01a2b1aa-79d0-73c4-9a8a-57238e3ff996', 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1482917069326618, 1482917069326618, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7a13-7c68-a685-536f56be77cc', '01a2b1aa-79b6-7cb2-b839-f09d658b77a8', 4, '01a2b1aa-7a04-7ead-b804-1e5218d3d0e4', 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1482917069340940, 1482917069340940, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7a69-7d69-a4d7-c63e23594c3d', '01a2b1aa-7a72-7517-9c53-1c25dafb9107', 1, '', 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1482917069427593, 1482917069427593, 1482917069439766, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7a85-730a-ab09-6121c5c78947', '01a2b1aa-7a89-7400-a320-e88818040001', 1, '', 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1482917069457423, 1482917069457423, 1482917069460256, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b1aa-6de5-7cdf-b19e-81eb09c8bee9","now":1798277069457423,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
('01a2b1aa-7aa0-7c75-8c7d-18f9f690e13e', '01a2b1aa-7aa4-77b4-a112-fa56dccdf45c', 1, '', 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1482917069477672, 1482917069477672, 1482917069490795, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2b1aa-7aa3-7f12-9534-9714d113e945', '01a2b1aa-7a89-7400-a320-e88818040001', 2, '01a2b1aa-7a85-730a-ab09-6121c5c78947', '$done', '{"effect_id":"01a2b1aa-7a85-8496-85a8-98e919c93342","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1482917069490795, 1482917069490795, 1482917069512380, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b1aa-6de5-7cdf-b19e-81eb09c8bee9","now":1798277069490795,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2b1aa-7a85-730a-ab09-6121c5c78947'),
('01a2b1aa-7ac2-7bef-9aa2-3215c8d8bf7d', '01a2b1aa-7ad7-711b-a9c4-eb33effb4c2e', 1, '', 'plan', '{}', 'client', NULL, NULL, 1, 2, 1482917069528187, 1482917069528187, 1482917069547337, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7add-72f9-8bd4-03cce006f2b1', '01a2b1aa-7aa4-77b4-a112-fa56dccdf45c', 2, '01a2b1aa-7aa0-7c75-8c7d-18f9f690e13e', 'sent', '{"effect_id":"01a2b1aa-7aad-79bc-8679-90230b893f8a","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482917069547337, 1482917069547337, 1482917069583470, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7add-734f-ab97-c86cc89963c1', '01a2b1aa-7aa4-77b4-a112-fa56dccdf45c', 3, '01a2b1aa-7add-72f9-8bd4-03cce006f2b1', 'sent', '{"effect_id":"01a2b1aa-7aad-79ab-ae37-19f733366c81","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482917069547337, 1482917069547337, 1482917069619251, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7b8a-7860-8639-4f16788bebb4', '01a2b1aa-7b8d-744f-9db0-55d16bc0874d', 1, '', 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482917069718289, 1482917069718289, 1482917069736607, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7bbb-7b20-8d04-19d43b35638f', '01a2b1aa-7bc9-7c97-b4da-4a4b12922e48', 1, '', 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482917069771706, 1482917069791683, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-7bd7-76dc-99b5-f933ff183b62', '01a2b1aa-7bc9-7c97-b4da-4a4b12922e48', 2, '01a2b1aa-7bbb-7b20-8d04-19d43b35638f', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917069791683, 1482917069791683, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-802d-737d-ac03-43eee9dddd4d', '01a2b1aa-8032-744b-a5fc-106f70a2ceb8', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917070902438, 1482917070902438, 1482917070906167, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-804b-7321-a57a-4981e315d8bf', '01a2b1aa-8032-744b-a5fc-106f70a2ceb8', 2, '01a2b1aa-802d-737d-ac03-43eee9dddd4d', 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1482917070928604, 1482920670928604, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-8054-716e-94b1-71de13840200', '01a2b1aa-8032-744b-a5fc-106f70a2ceb8', 3, '01a2b1aa-804b-7321-a57a-4981e315d8bf', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917070933630, 1482917070933630, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-8060-727a-a1a6-f2816be25b20', '01a2b1aa-8063-7c76-8f9b-8f29f8e55eb4', 1, '', 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1482917070948444, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-806d-766c-93f5-ead9b55aadd9', '01a2b1aa-8063-7c76-8f9b-8f29f8e55eb4', 2, '01a2b1aa-8060-727a-a1a6-f2816be25b20', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917070958333, 1482917070958333, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-807e-7a9c-bbc6-4953e5db4d7b', '01a2b1aa-8080-77d3-b8d0-ad46e3bd4bfd', 1, '', 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482917070978795, 1482921326592168, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \\ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-808d-7297-8f13-edc1fd5fa247', '01a2b1aa-8080-77d3-b8d0-ad46e3bd4bfd', 2, '01a2b1aa-807e-7a9c-bbc6-4953e5db4d7b', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917070995265, 1482917070995265, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-80ba-7a58-a4a7-688fe9ec9b35', '01a2b1aa-80be-7c0e-b8af-425213538444', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917071039291, 1482917071039291, 1482917071041574, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-80d2-7a05-9fa2-000056929e91', '01a2b1aa-80d4-7398-9d55-a591a0101c3a', 1, '', 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1482917071062696, 1482917071062696, 1482917071067220, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-80e8-7378-8e6a-9fccc01d6c9a', '01a2b1aa-80ec-76c0-bc28-deac2246a263', 1, '', 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917071086814, 1482917071086814, 1482917071095539, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-80fd-7eb0-9f98-b720d02c48d6', '01a2b1aa-80fe-7b0d-8077-f9576c678e4f', 1, '', 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917071103122, 1482917071103122, 1482917071108677, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-8106-783e-bdd0-fd5759b6da9e', '01a2b1aa-8107-7dcc-a41f-6faedd468633', 1, '', 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917071115016, 1482917071115016, 1482917071120819, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-8115-7a08-8d93-088639f66ef5', '01a2b1aa-8107-7dcc-a41f-6faedd468633', 2, '01a2b1aa-8106-783e-bdd0-fd5759b6da9e', 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917071126138, 1482917071126138, 1482917071140932, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-812a-721e-804a-c9789d81c2a7', '01a2b1aa-8107-7dcc-a41f-6faedd468633', 3, '01a2b1aa-8115-7a08-8d93-088639f66ef5', 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917071146584, 1482917071146584, 1482917071150004, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-8134-7db6-ab18-b1c9928e801b', '01a2b1aa-8136-7cdb-8855-52b66134977e', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917071159231, 1482917071159231, 1482917071164754, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-8148-71c8-ae3f-27d3f61eb540', '01a2b1aa-8136-7cdb-8855-52b66134977e', 2, '01a2b1aa-8134-7db6-ab18-b1c9928e801b', 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1482917071176955, 1482917071176955, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-814b-703d-a86f-a792fbbd2a16', '01a2b1aa-8136-7cdb-8855-52b66134977e', 3, '01a2b1aa-8148-71c8-ae3f-27d3f61eb540', 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1482917071179992, 1482917071179992, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-814e-7440-a794-88aee5087997', '01a2b1aa-8136-7cdb-8855-52b66134977e', 4, '01a2b1aa-814b-703d-a86f-a792fbbd2a16', 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1482917071184235, 1482917071184235, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-8151-74e3-89b7-86b3da23b2cd', '01a2b1aa-8136-7cdb-8855-52b66134977e', 5, '01a2b1aa-814e-7440-a794-88aee5087997', 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1482917071185727, 1482917071185727, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-8156-7a92-9ea1-fc090e0026ac', '01a2b1aa-8158-760a-9c73-98de4fc62304', 1, '', 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917071192664, 1482917071192664, 1482917071194635, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-815f-7cdb-96c7-293c902f053b', '01a2b1aa-8158-760a-9c73-98de4fc62304', 2, '01a2b1aa-8156-7a92-9ea1-fc090e0026ac', 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917071201399, 1482917071201399, 1482917071232264, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-818f-78a1-87d2-788b27a3d010', '01a2b1aa-8158-760a-9c73-98de4fc62304', 3, '01a2b1aa-815f-7cdb-96c7-293c902f053b', 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917071248680, 1482917071248680, 1482917071253306, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-819e-7306-8617-9c3f14418a42', '01a2b1aa-81a7-7532-af56-6382ff961c8c', 1, '', 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917071272948, 1482917071272948, 1482917071276255, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-81b5-71ee-a642-70ef5002b612', '01a2b1aa-81a7-7532-af56-6382ff961c8c', 2, '01a2b1aa-819e-7306-8617-9c3f14418a42', 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917071291434, 1482917071291434, 1482917071302998, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-81d2-7d20-a337-0cbe8f329bde', '01a2b1aa-81a7-7532-af56-6382ff961c8c', 3, '01a2b1aa-81b5-71ee-a642-70ef5002b612', 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1482917071320367, 1482917071320367, 1482917071333621, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-81fe-781b-a802-ee71eadb81bb', '01a2b1aa-81a7-7532-af56-6382ff961c8c', 4, '01a2b1aa-81d2-7d20-a337-0cbe8f329bde', 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917071380674, 1482917071380674, 1482917071393399, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2b1aa-823a-7e4d-8c2e-df8a6cce3a58', '01a2b1aa-8246-734d-9aa4-1a7278283b7a', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917071431583, 1482917071431583, 1482917071465439, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-827a-7a64-9cb7-9f88f9bd881a', '01a2b1aa-8286-799b-96fc-4b586333abe6', 1, '', 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1482917071500004, 1482917071500004, 1482917071515023, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-82c7-78e1-9832-fe83099b9353', '01a2b1aa-82d6-743d-b07b-3c22814c7188', 1, '', 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1482917071578707, 1482917071578707, 1482917071584858, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-82ee-7846-971c-c8055ca23162', '01a2b1aa-82f2-7594-8f85-61def6171005', 1, '', 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1482917071603668, 1482917071603668, 1482917071617398, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2b1aa-8319-7767-bbbb-0e7cec8c669f', '01a2b1aa-8322-74fb-9307-56454207f1d5', 1, '', 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1482917071657026, 1482917071657026, 1482917071670999, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-8343-71e6-8f44-ed73c4bbce65', '01a2b1aa-8246-734d-9aa4-1a7278283b7a', 2, '01a2b1aa-823a-7e4d-8c2e-df8a6cce3a58', 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1482917071684484, 1482917071684484, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-8355-7c9b-89aa-9aae5402f62d', '01a2b1aa-8246-734d-9aa4-1a7278283b7a', 3, '01a2b1aa-8343-71e6-8f44-ed73c4bbce65', 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1482917071703440, 1482917071703440, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-836d-7866-b027-cc054c479afc', '01a2b1aa-8246-734d-9aa4-1a7278283b7a', 4, '01a2b1aa-8355-7c9b-89aa-9aae5402f62d', 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1482917071727090, 1482917071727090, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-837a-77e4-9593-2e5f2093ab4d', '01a2b1aa-8322-74fb-9307-56454207f1d5', 2, '01a2b1aa-8319-7767-bbbb-0e7cec8c669f', 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1482917071748118, 1482917071748118, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-8392-78be-8059-a90199188561', '01a2b1aa-8322-74fb-9307-56454207f1d5', 3, '01a2b1aa-837a-77e4-9593-2e5f2093ab4d', 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1482917071764168, 1482917071764168, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-839c-76c9-a3a6-ab2929fc1a75', '01a2b1aa-8322-74fb-9307-56454207f1d5', 4, '01a2b1aa-8392-78be-8059-a90199188561', 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1482917071775525, 1482917071775525, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-83a2-7ee8-af1d-d08c021d1f57', '01a2b1aa-83a5-784c-a7ea-f06eaba77c9b', 1, '', 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1482917071790648, 1482917071790648, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-83b6-74e0-9a8b-6eec0feec7c1', '01a2b1aa-83bb-7e6d-a517-3ca4c594449f', 1, '', 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1482917071806964, 1482917071806964, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL);
INSERT INTO lockstep_paused (`instance_id`, `paused_at`) VALUES
('01a2b1aa-6eb2-77eb-b765-cd48955b6060', 1482917066575005),
('01a2b1aa-6ee3-7985-84f8-e79036c37834', 1482917066613644),
('01a2b1aa-80be-7c0e-b8af-425213538444', 1482917071056624),
('01a2b1aa-8136-7cdb-8855-52b66134977e', 1482917071171645);
INSERT INTO lockstep_processes (`id`, `kind`, `host`, `pid`, `metadata`, `started_at`, `beat_at`, `stopped_at`, `watched_until`, `questions`, `state`) VALUES
('01a2b1aa-6de5-7cdf-b19e-81eb09c8bee9', 'runtime', 'example', 13192, '{"types":"83ba5355b549"}', 1482917066225651, 1482917071390212, NULL, 0, NULL, 'running');
INSERT INTO lockstep_queued (`instance_id`, `sequence`, `message_id`) VALUES
('01a2b1aa-79b6-7cb2-b839-f09d658b77a8', 4, '01a2b1aa-7a13-7c68-a685-536f56be77cc'),
('01a2b1aa-7bc9-7c97-b4da-4a4b12922e48', 2, '01a2b1aa-7bd7-76dc-99b5-f933ff183b62'),
('01a2b1aa-8032-744b-a5fc-106f70a2ceb8', 3, '01a2b1aa-8054-716e-94b1-71de13840200'),
('01a2b1aa-8063-7c76-8f9b-8f29f8e55eb4', 2, '01a2b1aa-806d-766c-93f5-ead9b55aadd9'),
('01a2b1aa-8080-77d3-b8d0-ad46e3bd4bfd', 2, '01a2b1aa-808d-7297-8f13-edc1fd5fa247'),
('01a2b1aa-8136-7cdb-8855-52b66134977e', 3, '01a2b1aa-814b-703d-a86f-a792fbbd2a16'),
('01a2b1aa-8136-7cdb-8855-52b66134977e', 4, '01a2b1aa-814e-7440-a794-88aee5087997'),
('01a2b1aa-8136-7cdb-8855-52b66134977e', 5, '01a2b1aa-8151-74e3-89b7-86b3da23b2cd'),
('01a2b1aa-8246-734d-9aa4-1a7278283b7a', 3, '01a2b1aa-8355-7c9b-89aa-9aae5402f62d'),
('01a2b1aa-8246-734d-9aa4-1a7278283b7a', 4, '01a2b1aa-836d-7866-b027-cc054c479afc'),
('01a2b1aa-8322-74fb-9307-56454207f1d5', 3, '01a2b1aa-8392-78be-8059-a90199188561'),
('01a2b1aa-8322-74fb-9307-56454207f1d5', 4, '01a2b1aa-839c-76c9-a3a6-ab2929fc1a75');
INSERT INTO lockstep_queue_limits (`queue`, `partition_key`, `full_at`, `stopped_until`) VALUES
('mails', '', 0, 0),
('mails', '/ann', 1482920669522543, 0),
('mails', '/zoë', 1482920669522543, 0);
INSERT INTO lockstep_ready (`instance_id`, `actor_type`, `priority`, `due_at`) VALUES
('01a2b1aa-6eb2-77eb-b765-cd48955b6060', 'log', 0, 9223372036854775807),
('01a2b1aa-6ee3-7985-84f8-e79036c37834', 'log', 0, 9223372036854775807),
('01a2b1aa-8032-744b-a5fc-106f70a2ceb8', 'log', 0, 1482920670928604),
('01a2b1aa-8063-7c76-8f9b-8f29f8e55eb4', 'log', 0, 7258215845678901),
('01a2b1aa-8080-77d3-b8d0-ad46e3bd4bfd', 'log', 0, 1482921326592168),
('01a2b1aa-8136-7cdb-8855-52b66134977e', 'log', 0, 9223372036854775807),
('01a2b1aa-8322-74fb-9307-56454207f1d5', 'log', 0, 1482917071748118),
('01a2b1aa-83a5-784c-a7ea-f06eaba77c9b', 'log', 0, 1482917071790648),
('01a2b1aa-83bb-7e6d-a517-3ca4c594449f', 'log', 0, 1482917071806964);
INSERT INTO lockstep_reminders (`instance_id`, `operation`, `reminder_key`, `actor_type`, `arguments`, `period`, `calendar`, `catch_up`, `next_at`, `due_at`, `tries`) VALUES
('01a2b1aa-7ad7-711b-a9c4-eb33effb4c2e', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483002000000000, 1483002000000000, 0),
('01a2b1aa-80ec-76c0-bc28-deac2246a263', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1482920671095539, 1482920671095539, 0),
('01a2b1aa-80fe-7b0d-8077-f9576c678e4f', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1482920671108677, 1482920671108677, 0),
('01a2b1aa-8107-7dcc-a41f-6faedd468633', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2b1aa-8107-7dcc-a41f-6faedd468633', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
('01a2b1aa-8107-7dcc-a41f-6faedd468633', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0);
INSERT INTO lockstep_revocations (`position`, `id`, `principal`, `session`, `actor`, `revoked_at`) VALUES
(0, '', '', '', '', 0),
(1, '01a2b1aa-7b4c-70ef-9b88-7f139b3a942e', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1482917069652381),
(2, '01a2b1aa-7b66-7d8c-8e55-eb357f6ecb6e', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1482917069676262),
(3, '01a2b1aa-7b7e-7e31-a2cb-3d171d937239', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1482917069698557);
INSERT INTO lockstep_row_changes (`source`, `session`, `n`) VALUES
('sales', 2357, 617566);
INSERT INTO lockstep_runs (`instance_id`, `id`, `actor_type`, `actor_id`, `workflow`, `status`, `result`, `rejection`, `error_kind`, `error_text`, `first_sequence`, `history_id`, `started_at`, `ended_at`) VALUES
('01a2b1aa-7a89-7400-a320-e88818040001', '01a2b1aa-7a85-730a-ab09-6121c5c78947', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1482917069460256, NULL);
INSERT INTO lockstep_schema_migrations (`version`, `identity`, `installation`, `installed_at`, `holder`, `held_until`) VALUES
(0, 'lockstep-go/mysql', '', 0, '', 0),
(1, 'lockstep-go/mysql', '01a2b1aa-6db2-7876-8713-c7334672f63b', 1482917066162729, '', 0),
(2, 'lockstep-go/mysql', '01a2b1aa-6dd3-7674-a79b-027bfc863a38', 1482917066195600, '', 0);
INSERT INTO lockstep_sends (`position`, `id`, `instance_id`, `message_id`, `target_type`, `target_id`, `operation`, `arguments`, `idempotency_key`, `fingerprint`, `max_attempts`, `available_at`, `due_at`, `tries`, `meta`, `caller`, `priority`) VALUES
(10, '01a2b1aa-81c3-71bc-82c7-71eb430be088', '01a2b1aa-81a7-7532-af56-6382ff961c8c', '01a2b1aa-81b5-71ee-a642-70ef5002b612', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482917071302998, 1482917071302998, 0, NULL, NULL, 0),
(11, '01a2b1aa-81df-7727-b71d-aaf4b9b11267', '01a2b1aa-81a7-7532-af56-6382ff961c8c', '01a2b1aa-81d2-7d20-a337-0cbe8f329bde', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1482917071333621, 0, NULL, NULL, 0),
(12, '01a2b1aa-821e-792a-825e-83a24f482b25', '01a2b1aa-81a7-7532-af56-6382ff961c8c', '01a2b1aa-81fe-781b-a802-ee71eadb81bb', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1482917071393399, 1482917071393399, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
(2, '01a2b1aa-8159-7bf0-ba53-ab3282ef051e', '01a2b1aa-8158-760a-9c73-98de4fc62304', '01a2b1aa-8156-7a92-9ea1-fc090e0026ac', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1482917071194635, 1482921320774614, 1, NULL, NULL, 0),
(3, '01a2b1aa-8159-7c05-ab97-5d40e942ea0c', '01a2b1aa-8158-760a-9c73-98de4fc62304', '01a2b1aa-8156-7a92-9ea1-fc090e0026ac', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1482917071194635, 9223372036854775807, 0, NULL, NULL, 0),
(4, '01a2b1aa-8168-785a-aed0-fb059a5b7f8e', '01a2b1aa-8158-760a-9c73-98de4fc62304', '01a2b1aa-815f-7cdb-96c7-293c902f053b', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1482917071232264, 9223372036854775807, 0, NULL, NULL, 0),
(5, '01a2b1aa-8193-7e56-b2be-7399a8824f66', '01a2b1aa-8158-760a-9c73-98de4fc62304', '01a2b1aa-818f-78a1-87d2-788b27a3d010', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1482917071253306, 1482917071253306, 0, NULL, NULL, 0),
(6, '01a2b1aa-81ab-7245-831f-0a58185d9484', '01a2b1aa-81a7-7532-af56-6382ff961c8c', '01a2b1aa-819e-7306-8617-9c3f14418a42', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1482917071276255, 1482917071276255, 0, NULL, NULL, 0),
(7, '01a2b1aa-81ab-7255-bf56-883b040807ea', '01a2b1aa-81a7-7532-af56-6382ff961c8c', '01a2b1aa-819e-7306-8617-9c3f14418a42', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1482917071276255, 1482917071276255, 0, NULL, NULL, 0),
(8, '01a2b1aa-81ab-725b-b438-6c1440aef608', '01a2b1aa-81a7-7532-af56-6382ff961c8c', '01a2b1aa-819e-7306-8617-9c3f14418a42', 'log', 'receiver', 'add', '{"text":"<b>&''\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1482917071276255, 1482917071276255, 0, NULL, NULL, 0),
(9, '01a2b1aa-81c3-71a0-8fd2-77fd845ff6c7', '01a2b1aa-81a7-7532-af56-6382ff961c8c', '01a2b1aa-81b5-71ee-a642-70ef5002b612', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482917071302998, 1482917071302998, 0, NULL, NULL, 0);
INSERT INTO lockstep_tombstones (`instance_id`, `message_id`) VALUES
('01a2b1aa-79b6-7cb2-b839-f09d658b77a8', '01a2b1aa-79d0-73c4-9a8a-57238e3ff996'),
('01a2b1aa-79b6-7cb2-b839-f09d658b77a8', '01a2b1aa-7a13-7c68-a685-536f56be77cc');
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
