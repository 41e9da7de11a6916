-- What testdata/garden of commit d7421393 has left. Written by TestWriteDumpsOfTables; do not edit.
CREATE COLLATION public.reader (provider = icu, locale = 'en-u-kf-false-kn-true-kr-zzzz');
COMMENT ON COLLATION public.reader IS 'en';
CREATE FUNCTION public.fold(text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN CASE WHEN (length($1) = octet_length($1)) THEN lower(($1 COLLATE "C")) ELSE (replace(lower((replace(NORMALIZE($1), 'İ'::text, 'i'::text) COLLATE "und-x-icu")), 'ς'::text, 'σ'::text) COLLATE "C") END;
CREATE FUNCTION public.has_words(haystack text, words text, sketches text[]) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN CASE WHEN (lower((haystack COLLATE "C")) ~~ ALL (sketches)) THEN (public.fold(haystack) ~~ ALL (string_to_array((('%'::text || replace(regexp_replace(words, '[\\%_]'::text, '\\\&'::text, 'g'::text), ' '::text, '% %'::text)) || '%'::text), ' '::text))) ELSE false END;
CREATE FUNCTION public.lockstep_live_csv_import_parts_import_id_b8544e09() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
  counted text COLLATE "C" := coalesce(current_setting('lockstep.lockstep_live_csv_import_parts_import_id_b8544e09', true), '');
  keys text[] COLLATE "C" := ARRAY[NULL];
  key text COLLATE "C";
  tag text COLLATE "C";
BEGIN
  IF counted = 'all' THEN
    RETURN NULL;
  ELSIF TG_LEVEL = 'ROW' THEN
    BEGIN
      keys := ARRAY[coalesce(OLD."import_id"::text, ''), coalesce(NEW."import_id"::text, '')];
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
      INSERT INTO "public".lockstep_key_changes AS c VALUES (concat('csv_import_parts/import_id/#', right(tag, 1)), pg_backend_pid(), 1 + (random() * 1048575)::int,
        coalesce(tag || lpad(to_hex((random() * 2147483647)::int), 8, '0'), ''))
      ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n,
        recent = coalesce(right(overlay(c.recent PLACING '' FROM strpos(c.recent || tag, tag) FOR 16) || excluded.recent, 256), '');
      counted := set_config('lockstep.lockstep_live_csv_import_parts_import_id_b8544e09', coalesce(counted || tag, 'all'), true);
      EXIT WHEN tag IS NULL;
    END IF;
  END LOOP;
  RETURN NULL;
END $$;
CREATE FUNCTION public.lockstep_live_csv_import_pieces_import_id_f7a2576f() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
  counted text COLLATE "C" := coalesce(current_setting('lockstep.lockstep_live_csv_import_pieces_import_id_f7a2576f', true), '');
  keys text[] COLLATE "C" := ARRAY[NULL];
  key text COLLATE "C";
  tag text COLLATE "C";
BEGIN
  IF counted = 'all' THEN
    RETURN NULL;
  ELSIF TG_LEVEL = 'ROW' THEN
    BEGIN
      keys := ARRAY[coalesce(OLD."import_id"::text, ''), coalesce(NEW."import_id"::text, '')];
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
      INSERT INTO "public".lockstep_key_changes AS c VALUES (concat('csv_import_pieces/import_id/#', right(tag, 1)), pg_backend_pid(), 1 + (random() * 1048575)::int,
        coalesce(tag || lpad(to_hex((random() * 2147483647)::int), 8, '0'), ''))
      ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n,
        recent = coalesce(right(overlay(c.recent PLACING '' FROM strpos(c.recent || tag, tag) FOR 16) || excluded.recent, 256), '');
      counted := set_config('lockstep.lockstep_live_csv_import_pieces_import_id_f7a2576f', coalesce(counted || tag, 'all'), true);
      EXIT WHEN tag IS NULL;
    END IF;
  END LOOP;
  RETURN NULL;
END $$;
CREATE FUNCTION public.lockstep_live_csv_import_problems_import_id_2676a3fd() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
  counted text COLLATE "C" := coalesce(current_setting('lockstep.lockstep_live_csv_import_problems_import_id_2676a3fd', true), '');
  keys text[] COLLATE "C" := ARRAY[NULL];
  key text COLLATE "C";
  tag text COLLATE "C";
BEGIN
  IF counted = 'all' THEN
    RETURN NULL;
  ELSIF TG_LEVEL = 'ROW' THEN
    BEGIN
      keys := ARRAY[coalesce(OLD."import_id"::text, ''), coalesce(NEW."import_id"::text, '')];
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
      INSERT INTO "public".lockstep_key_changes AS c VALUES (concat('csv_import_problems/import_id/#', right(tag, 1)), pg_backend_pid(), 1 + (random() * 1048575)::int,
        coalesce(tag || lpad(to_hex((random() * 2147483647)::int), 8, '0'), ''))
      ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n,
        recent = coalesce(right(overlay(c.recent PLACING '' FROM strpos(c.recent || tag, tag) FOR 16) || excluded.recent, 256), '');
      counted := set_config('lockstep.lockstep_live_csv_import_problems_import_id_2676a3fd', coalesce(counted || tag, 'all'), true);
      EXIT WHEN tag IS NULL;
    END IF;
  END LOOP;
  RETURN NULL;
END $$;
CREATE FUNCTION public.lockstep_live_csv_imports_user_id_63cdeeea() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
  counted text COLLATE "C" := coalesce(current_setting('lockstep.lockstep_live_csv_imports_user_id_63cdeeea', true), '');
  keys text[] COLLATE "C" := ARRAY[NULL];
  key text COLLATE "C";
  tag text COLLATE "C";
BEGIN
  IF counted = 'all' THEN
    RETURN NULL;
  ELSIF TG_LEVEL = 'ROW' THEN
    BEGIN
      keys := ARRAY[coalesce(OLD."user_id"::text, ''), coalesce(NEW."user_id"::text, '')];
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
      INSERT INTO "public".lockstep_key_changes AS c VALUES (concat('csv_imports/user_id/#', right(tag, 1)), pg_backend_pid(), 1 + (random() * 1048575)::int,
        coalesce(tag || lpad(to_hex((random() * 2147483647)::int), 8, '0'), ''))
      ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n,
        recent = coalesce(right(overlay(c.recent PLACING '' FROM strpos(c.recent || tag, tag) FOR 16) || excluded.recent, 256), '');
      counted := set_config('lockstep.lockstep_live_csv_imports_user_id_63cdeeea', coalesce(counted || tag, 'all'), true);
      EXIT WHEN tag IS NULL;
    END IF;
  END LOOP;
  RETURN NULL;
END $$;
CREATE FUNCTION public.lockstep_live_deleted_rows_7e0d34ff() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  IF current_setting('lockstep.lockstep_live_deleted_rows_7e0d34ff', true) = 'counted' THEN
    RETURN NULL;
  END IF;
  IF (CASE WHEN has_schema_privilege(to_regnamespace('"public"'), 'USAGE')
      THEN EXISTS (SELECT FROM pg_index WHERE indrelid = to_regclass('"public".lockstep_row_changes') AND indisprimary) AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'SELECT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'INSERT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'UPDATE') END) THEN
    INSERT INTO "public".lockstep_row_changes AS c VALUES ('deleted_rows/rows', pg_backend_pid(), 1 + (random() * 1048575)::int)
    ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
    PERFORM set_config('lockstep.lockstep_live_deleted_rows_7e0d34ff', 'counted', true);
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION public.lockstep_live_gardeners_fcaef866() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  IF current_setting('lockstep.lockstep_live_gardeners_fcaef866', true) = 'counted' THEN
    RETURN NULL;
  END IF;
  IF (CASE WHEN has_schema_privilege(to_regnamespace('"public"'), 'USAGE')
      THEN EXISTS (SELECT FROM pg_index WHERE indrelid = to_regclass('"public".lockstep_row_changes') AND indisprimary) AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'SELECT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'INSERT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'UPDATE') END) THEN
    INSERT INTO "public".lockstep_row_changes AS c VALUES ('gardeners/rows', pg_backend_pid(), 1 + (random() * 1048575)::int)
    ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
    PERFORM set_config('lockstep.lockstep_live_gardeners_fcaef866', 'counted', true);
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION public.lockstep_live_plants_55d05ed7() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  IF current_setting('lockstep.lockstep_live_plants_55d05ed7', true) = 'counted' THEN
    RETURN NULL;
  END IF;
  IF (CASE WHEN has_schema_privilege(to_regnamespace('"public"'), 'USAGE')
      THEN EXISTS (SELECT FROM pg_index WHERE indrelid = to_regclass('"public".lockstep_row_changes') AND indisprimary) AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'SELECT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'INSERT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'UPDATE') END) THEN
    INSERT INTO "public".lockstep_row_changes AS c VALUES ('plants/rows', pg_backend_pid(), 1 + (random() * 1048575)::int)
    ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
    PERFORM set_config('lockstep.lockstep_live_plants_55d05ed7', 'counted', true);
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION public.lockstep_live_row_history_f1c487fa() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  IF current_setting('lockstep.lockstep_live_row_history_f1c487fa', true) = 'counted' THEN
    RETURN NULL;
  END IF;
  IF (CASE WHEN has_schema_privilege(to_regnamespace('"public"'), 'USAGE')
      THEN EXISTS (SELECT FROM pg_index WHERE indrelid = to_regclass('"public".lockstep_row_changes') AND indisprimary) AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'SELECT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'INSERT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'UPDATE') END) THEN
    INSERT INTO "public".lockstep_row_changes AS c VALUES ('row_history/rows', pg_backend_pid(), 1 + (random() * 1048575)::int)
    ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
    PERFORM set_config('lockstep.lockstep_live_row_history_f1c487fa', 'counted', true);
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION public.lockstep_live_tasks_523ceaf0() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  IF current_setting('lockstep.lockstep_live_tasks_523ceaf0', true) = 'counted' THEN
    RETURN NULL;
  END IF;
  IF (CASE WHEN has_schema_privilege(to_regnamespace('"public"'), 'USAGE')
      THEN EXISTS (SELECT FROM pg_index WHERE indrelid = to_regclass('"public".lockstep_row_changes') AND indisprimary) AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'SELECT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'INSERT')
        AND has_table_privilege(to_regclass('"public".lockstep_row_changes'), 'UPDATE') END) THEN
    INSERT INTO "public".lockstep_row_changes AS c VALUES ('tasks/rows', pg_backend_pid(), 1 + (random() * 1048575)::int)
    ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
    PERFORM set_config('lockstep.lockstep_live_tasks_523ceaf0', 'counted', true);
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
CREATE FUNCTION public.search_form(text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE STRICT COST 10 PARALLEL SAFE
    AS $_$
			DECLARE
				form text COLLATE "C" := $1;
			BEGIN
				IF length(form) < octet_length(form) THEN
					form := lower(normalize(replace(replace(form, '´', ''), '″', '"'), NFKD) COLLATE "und-x-icu");
					form := regexp_replace(form, '[''`´ʹʻ-ʿ׳‘-‛′‵‹›ꞌ̀-̅̇-ͯ᪰-᫿᷀-᷿︠-֑︯-ׇֽֿׁׂׅׄـً-ٰٟ--­؜ᅟᅠ឴឵᠋-᠏​-‏‪-‮⁠-⁯︀-️﻿￹-￼󠀀-󠇯]', '', 'g');
				END IF;
				form := replace(replace(lower(form), '''', ''), chr(96), '');
				IF length(form) < octet_length(form) THEN
					form := replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(replace(form, 'й', 'й'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'ø', 'o'), 'ł', 'l'), 'đ', 'd'), 'ð', 'd'), 'ħ', 'h'), 'ŧ', 't'), 'ı', 'i'), 'ς', 'σ'), '×', 'x'), 'ی', 'ي'), 'ى', 'ي'), 'ک', 'ك'), '̆', ''), '‐', '-'), '‒', '-'), '–', '-'), '—', '-'), '―', '-'), '⁃', '-'), '−', '-'), '־', '-'), '⁄', '/'), '∕', '/'), '〜', '~'), '', ' '), ' ', ' '), ' ', ' '), ' ', ' '), '⠀', ' '), '״', '"'), '“', '"'), '”', '"'), '„', '"'), '‟', '"'), '«', '"'), '»', '"'), '″', '"'), 'ʺ', '"');
					IF form IS NOT NORMALIZED THEN
						form := normalize(form);
					END IF;
				END IF;
				RETURN regexp_replace(form, '\s\s+|[\t-\r]', ' ', 'g');
			END $_$;
CREATE FUNCTION public.search_finds(a text, b text, terms text, is_ascii boolean, patterns text[], outlines text[], sketches text[]) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN CASE WHEN (NOT is_ascii) THEN (((a || (b COLLATE "C")) ~ ALL (sketches)) AND (public.search_form(((a || ' '::text) || (b COLLATE "C"))) ~~ ALL (patterns))) WHEN (lower((a || (b COLLATE "C"))) !~~ ANY (outlines)) THEN false WHEN (terms ~~ '% %'::text) THEN (public.search_form(((a || ' '::text) || (b COLLATE "C"))) ~~ ALL (patterns)) ELSE (replace(replace(lower(((a || ' '::text) || (b COLLATE "C"))), ''''::text, ''::text), chr(96), ''::text) ~~ ALL (patterns)) END;
CREATE FUNCTION public.search_is_ascii(text) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN ((to_ascii($1, 8) = ($1 COLLATE "C")) IS NOT FALSE);
CREATE FUNCTION public.search_uses_hints() RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN true;
CREATE TABLE public.csv_import_keys (
    import_id text NOT NULL,
    digest text NOT NULL,
    target text NOT NULL
);
CREATE TABLE public.csv_import_parts (
    import_id text NOT NULL,
    kind text NOT NULL,
    "position" integer NOT NULL,
    content bytea NOT NULL
);
CREATE TABLE public.csv_import_pieces (
    import_id text NOT NULL,
    first_row integer NOT NULL,
    content text NOT NULL
);
CREATE TABLE public.csv_import_problems (
    import_id text NOT NULL,
    line integer NOT NULL,
    number integer NOT NULL,
    head text NOT NULL,
    cell text NOT NULL,
    message text NOT NULL
);
CREATE TABLE public.csv_imports (
    id text NOT NULL,
    user_id text NOT NULL,
    resource text NOT NULL,
    scope text NOT NULL,
    created bigint NOT NULL,
    expires bigint NOT NULL,
    digest text NOT NULL,
    step integer NOT NULL,
    state text NOT NULL,
    stored integer NOT NULL,
    document text NOT NULL
);
CREATE TABLE public.deleted_row_files (
    deleted_id text NOT NULL,
    file text NOT NULL
);
CREATE TABLE public.deleted_rows (
    id text NOT NULL,
    created bigint NOT NULL,
    table_name text NOT NULL,
    row_id text NOT NULL,
    user_id text NOT NULL,
    deletion text NOT NULL,
    title text NOT NULL,
    content text NOT NULL
);
CREATE TABLE public.gardeners (
    id text NOT NULL,
    name text NOT NULL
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
CREATE TABLE public.plants (
    id text NOT NULL,
    created bigint NOT NULL,
    name text NOT NULL,
    height integer NOT NULL,
    photo text
);
CREATE TABLE public.row_history (
    id text NOT NULL,
    created bigint NOT NULL,
    table_name text NOT NULL,
    row_id text NOT NULL,
    number integer NOT NULL,
    user_id text NOT NULL,
    kind text NOT NULL,
    changes text NOT NULL
);
CREATE TABLE public.stored_files (
    description text NOT NULL,
    store_key text NOT NULL
);
CREATE TABLE public.tasks (
    id text NOT NULL,
    created bigint NOT NULL,
    plant_id text NOT NULL,
    "position" integer NOT NULL,
    name text NOT NULL
);
INSERT INTO public.csv_import_parts (import_id, kind, "position", content) VALUES
	('ZLGNO3UWZP4UDBMQGELHDWYSDO', 'written 0', 0, '\x5b7b226964223a225a554e32554b324e47324557345233365a374f3449594a465446222c2276657273696f6e223a225075484f49545a4164674a744b486267222c226c696e65223a322c2263656c6c73223a2242776248473455795f504a6875776c53227d2c7b226964223a225033515958554c415241424d4a465735554d5836534144524445222c2276657273696f6e223a22754d575a6e654b68672d695170585f63222c226c696e65223a332c2263656c6c73223a224c786f306d69662d5075704f46536248227d5d'),
	('JQSVJDVWNBFFN4GX7P6KYLWYDQ', 'file', 0, '\x4e616d652c4865696768740a416c6feb2c33300a'),
	('VTJNM3WV2V7NBEA7NQTNRT25AO', 'file', 0, '\x4e616d652c4865696768740a4df66872652c32300a4c65656b2c6d7563680a'),
	('VTJNM3WV2V7NBEA7NQTNRT25AO', 'keys', 0, '\x5b7b2276223a22433566533030555f3977625862334f43227d2c7b7d5d'),
	('VTJNM3WV2V7NBEA7NQTNRT25AO', 'plan', 0, '\x7b2233223a7b22616374696f6e223a22736b6970227d7d'),
	('VTJNM3WV2V7NBEA7NQTNRT25AO', 'skipped', 0, '\x5b7b226c696e65223a332c2263656c6c73223a5b224c65656b222c226d756368225d7d5d'),
	('ZT5TMF752BNGSP7OD3IN44QKX2', 'file', 0, '\x4e0061006d0065002c004800650069006700680074000a0052006f007300e9002c0035000a00'),
	('ZT5TMF752BNGSP7OD3IN44QKX2', 'keys', 0, '\x5b7b2276223a222d7565664e71376864365a7751483534227d5d'),
	('DSLDVQC6DKV7FD3ATM6KLRPAEV', 'file', 0, '\x4e616d652c4865696768740a4976792c3330300a'),
	('DSLDVQC6DKV7FD3ATM6KLRPAEV', 'keys', 0, '\x5b7b2276223a22766c2d5976494d416e30322d65756a76227d5d');
INSERT INTO public.csv_import_pieces (import_id, first_row, content) VALUES
	('JQSVJDVWNBFFN4GX7P6KYLWYDQ', 0, '[{"line":2,"cells":["Aloë","30"]}]'),
	('VTJNM3WV2V7NBEA7NQTNRT25AO', 0, '[{"line":2,"cells":["Möhre","20"]},{"line":3,"cells":["Leek","much"]}]'),
	('ZT5TMF752BNGSP7OD3IN44QKX2', 0, '[{"line":2,"cells":["Rosé","5"]}]'),
	('DSLDVQC6DKV7FD3ATM6KLRPAEV', 0, '[{"line":2,"cells":["Ivy","300"]}]');
INSERT INTO public.csv_import_problems (import_id, line, number, head, cell, message) VALUES
	('VTJNM3WV2V7NBEA7NQTNRT25AO', 3, 0, 'Height', 'much', '“Height” must be a whole number, such as 12.');
INSERT INTO public.csv_imports (id, user_id, resource, scope, created, expires, digest, step, state, stored, document) VALUES
	('ZT5TMF752BNGSP7OD3IN44QKX2', 'ada', 'plants', '', 1799435481133149, 1799521881, '68fd3f754208e1640c9602cf504cae65af0dcfe7a6c594c041c7b4cf1eeee618', 3, 'checked', 0, '{"resource":"","user_id":"ada","scope":"","id":"ZT5TMF752BNGSP7OD3IN44QKX2","step":3,"job_step":3,"state":"checked","list":"/plants","name":"utf16.csv","uploaded":"2027-01-08T19:11:21.127652214Z","digest":"68fd3f754208e1640c9602cf504cae65af0dcfe7a6c594c041c7b4cf1eeee618","presets":null,"format":{"encoding":"UTF-16","has_bom":false,"separator":44,"head_line":1,"titles":0},"survey":{"start":[{"line":1,"text":"Name · Height"},{"line":2,"text":"Rosé · 5"}],"end":[{"line":2,"text":"Rosé · 5"}],"usual_cells":2},"odd_lines":null,"omitted":0,"columns":[{"head":"Name","samples":["Rosé"],"dates":{},"numbers":{},"words":["Rosé"]},{"head":"Height","samples":["5"],"dates":{},"numbers":{}}],"rows":1,"short_rows":0,"is_export":false,"fields":["name","height"],"answers":null,"has_stored":true,"key_fields":null,"width":5,"may_update":false,"may_undo":true,"position":0,"new":1,"changed":0,"equal":0,"changes":0,"skipped":0,"updatable":0,"problems":0,"has_links":false,"stored":0,"updated":0,"late":0,"to_line":0,"written":0,"pass":0,"taken_back":0,"kept":0}'),
	('DSLDVQC6DKV7FD3ATM6KLRPAEV', 'ada', 'plants', '', 1799435482079656, 1800040282, '5ee5dc5c1e69f3507a1135b9e6a7f37a596dd2d7814cc78676e056d0c7e60f45', 4, 'storing', 0, '{"resource":"","user_id":"ada","scope":"","id":"DSLDVQC6DKV7FD3ATM6KLRPAEV","step":4,"job_step":4,"state":"storing","list":"/plants","name":"confirmed.csv","uploaded":"2027-01-08T19:11:22.079225926Z","digest":"5ee5dc5c1e69f3507a1135b9e6a7f37a596dd2d7814cc78676e056d0c7e60f45","presets":null,"format":{"encoding":"UTF-8","has_bom":false,"separator":44,"head_line":1,"titles":0},"survey":{"spellings":[{"encoding":"UTF-8","words":null}],"start":[{"line":1,"text":"Name · Height"},{"line":2,"text":"Ivy · 300"}],"end":[{"line":2,"text":"Ivy · 300"}],"usual_cells":2},"odd_lines":null,"omitted":0,"columns":[{"head":"Name","samples":["Ivy"],"dates":{},"numbers":{},"words":["Ivy"]},{"head":"Height","samples":["300"],"dates":{},"numbers":{}}],"rows":1,"short_rows":0,"is_export":false,"fields":["name","height"],"answers":null,"has_stored":true,"key_fields":null,"width":5,"may_update":false,"may_undo":true,"position":0,"new":1,"changed":0,"equal":0,"changes":0,"skipped":0,"updatable":0,"problems":0,"has_links":false,"stored":0,"updated":0,"late":0,"to_line":0,"written":0,"pass":0,"taken_back":0,"kept":0}'),
	('ZLGNO3UWZP4UDBMQGELHDWYSDO', 'ada', 'plants', '', 1799435477980746, 1800040279, 'ad3409aa63ebe9e425a04756cc4d463d5a6a9ed60e86613b1d5dca433b7f0ddd', 5, 'done', 2, '{"resource":"","user_id":"ada","scope":"","id":"ZLGNO3UWZP4UDBMQGELHDWYSDO","step":5,"job_step":5,"state":"done","list":"/plants","name":"done.csv","uploaded":"2027-01-08T19:11:17.972696913Z","digest":"ad3409aa63ebe9e425a04756cc4d463d5a6a9ed60e86613b1d5dca433b7f0ddd","presets":null,"format":{"encoding":"UTF-8","has_bom":false,"separator":44,"head_line":1,"titles":0},"survey":{"start":null,"end":null,"usual_cells":2},"odd_lines":null,"omitted":0,"columns":[{"head":"Name","samples":["Oak","Elm"],"dates":{},"numbers":{},"words":["Oak","Elm"]},{"head":"Height","samples":["900","700"],"dates":{},"numbers":{}}],"rows":2,"short_rows":0,"is_export":false,"fields":["name","height"],"answers":null,"has_stored":true,"key_fields":null,"width":5,"may_update":false,"may_undo":true,"position":0,"new":2,"changed":0,"equal":0,"changes":0,"skipped":0,"updatable":0,"problems":0,"has_links":false,"stored":2,"updated":0,"late":0,"to_line":3,"written":2,"pass":0,"taken_back":0,"kept":0}'),
	('JQSVJDVWNBFFN4GX7P6KYLWYDQ', 'ada', 'plants', '', 1799435479607108, 1799521879, '083ce4badec1416a1831de45a1fb8a8cdb0c100a9a08f9c88bc05dbf8dd7342e', 1, 'asking', 0, '{"resource":"","user_id":"ada","scope":"","id":"JQSVJDVWNBFFN4GX7P6KYLWYDQ","step":1,"job_step":1,"state":"asking","list":"/plants","name":"asking.csv","uploaded":"2027-01-08T19:11:19.500596083Z","digest":"083ce4badec1416a1831de45a1fb8a8cdb0c100a9a08f9c88bc05dbf8dd7342e","presets":null,"format":{"encoding":"Windows-1252","has_bom":false,"separator":44,"head_line":1,"titles":0},"survey":{"spellings":[{"encoding":"Windows-1252","words":["Aloë"]},{"encoding":"Windows-1251","words":["Aloл"]},{"encoding":"Mac Roman","words":["AloÎ"]},{"encoding":"Windows-1253","words":["Aloλ"]},{"encoding":"Windows-1255","words":["Aloכ"]},{"encoding":"Windows-1257","words":["Aloė"]},{"encoding":"Windows-874","words":["Alo๋"]},{"encoding":"DOS-850","words":["AloÙ"]},{"encoding":"DOS-866","words":["Aloы"]},{"encoding":"KOI8-R","words":["AloК"]}],"doubts_encoding":true,"start":[{"line":1,"text":"Name · Height"},{"line":2,"text":"Aloë · 30"}],"end":[{"line":2,"text":"Aloë · 30"}],"usual_cells":2},"odd_lines":null,"omitted":0,"columns":[{"head":"Name","samples":["Aloë"],"dates":{},"numbers":{},"words":["Aloë"]},{"head":"Height","samples":["30"],"dates":{},"numbers":{}}],"rows":1,"short_rows":0,"is_export":false,"fields":["name","height"],"answers":null,"has_stored":true,"key_fields":null,"width":5,"may_update":false,"may_undo":true,"position":0,"new":0,"changed":0,"equal":0,"changes":0,"skipped":0,"updatable":0,"problems":0,"has_links":false,"stored":0,"updated":0,"late":0,"to_line":0,"written":0,"pass":0,"taken_back":0,"kept":0}'),
	('VTJNM3WV2V7NBEA7NQTNRT25AO', 'ada', 'plants', '', 1799435480060054, 1799521881, '6edb07180ebf5f7468028c4c4f438e9b57c7e5cfc4a9bb4e653ae0f28927af74', 5, 'checked', 0, '{"resource":"","user_id":"ada","scope":"","id":"VTJNM3WV2V7NBEA7NQTNRT25AO","step":5,"job_step":5,"state":"checked","list":"/plants","name":"answered.csv","uploaded":"2027-01-08T19:11:20.056044073Z","digest":"6edb07180ebf5f7468028c4c4f438e9b57c7e5cfc4a9bb4e653ae0f28927af74","presets":null,"format":{"encoding":"Windows-1252","has_bom":false,"separator":44,"head_line":1,"titles":0},"survey":{"spellings":[{"encoding":"Windows-1252","words":["Möhre"]},{"encoding":"Windows-1251","words":["Mцhre"]},{"encoding":"Mac Roman","words":["Mˆhre"]},{"encoding":"GB18030","words":["M鰄re"]},{"encoding":"Big5","words":["M鐬re"]},{"encoding":"Windows-1253","words":["Mφhre"]},{"encoding":"Windows-1255","words":["Mצhre"]},{"encoding":"Windows-1256","words":["Mِhre"]},{"encoding":"Windows-874","words":["M๖hre"]},{"encoding":"DOS-850","words":["M÷hre"]},{"encoding":"DOS-866","words":["MЎhre"]},{"encoding":"KOI8-R","words":["MЖhre"]}],"doubts_encoding":true,"start":[{"line":1,"text":"Name · Height"},{"line":2,"text":"Möhre · 20"},{"line":3,"text":"Leek · much"}],"end":[{"line":2,"text":"Möhre · 20"},{"line":3,"text":"Leek · much"}],"usual_cells":2},"odd_lines":null,"omitted":0,"columns":[{"head":"Name","samples":["Möhre","Leek"],"dates":{},"numbers":{},"words":["Möhre","Leek"]},{"head":"Height","samples":["20","much"],"dates":{},"numbers":{},"words":["much"]}],"rows":2,"short_rows":0,"is_export":false,"fields":["name","height"],"answers":{"encoding":"Windows-1252"},"has_stored":true,"key_fields":null,"width":5,"may_update":false,"may_undo":true,"position":0,"new":1,"changed":0,"equal":0,"changes":0,"skipped":1,"updatable":0,"problems":1,"has_links":false,"stored":0,"updated":0,"late":0,"to_line":0,"written":0,"pass":0,"taken_back":0,"kept":0}');
INSERT INTO public.deleted_row_files (deleted_id, file) VALUES
	('Z3FWRC4KN6TWTOAU7HDO2KSH3W', '{"key":"839fb9fac9a2b342f3f41bab26e16730ec79731b","name":"Bindweed.txt","size":10,"type":"text/plain","digest":"b66fa288f0062760d04710c879de637b56edf38213546028875d3e21d72b227a"}');
INSERT INTO public.deleted_rows (id, created, table_name, row_id, user_id, deletion, title, content) VALUES
	('Z3FWRC4KN6TWTOAU7HDO2KSH3W', 1799435477323774, 'plants', 'LCZNSLI7YYAMLP4WDJP5F37H3O', 'ada', 'BFD3GEYH3A7ORDBH6QUGIE24N6', 'Bindweed', '{"columns":{"created":{"text":"1799435476910880"},"height":{"text":"40"},"id":{"text":"LCZNSLI7YYAMLP4WDJP5F37H3O"},"name":{"text":"Bindweed"},"photo":{"text":"{\"key\":\"839fb9fac9a2b342f3f41bab26e16730ec79731b\",\"name\":\"Bindweed.txt\",\"size\":10,\"type\":\"text/plain\",\"digest\":\"b66fa288f0062760d04710c879de637b56edf38213546028875d3e21d72b227a\"}"}},"title":{"text":"Bindweed"},"shown":{"height":{"text":"40"},"name":{"text":"Bindweed"},"photo":{"text":"Bindweed.txt"}},"lines":{"tasks":[{"columns":{"created":{"text":"1799435476926796"},"id":{"text":"GQ7XQ5QLM4HAVCGE5NESBP54NF"},"name":{"text":"Water"},"plant_id":{"text":"LCZNSLI7YYAMLP4WDJP5F37H3O"},"position":{"text":"0"}},"title":{"text":"Water"},"shown":{"name":{"text":"Water"}}},{"columns":{"created":{"text":"1799435477018832"},"id":{"text":"J7CJ4KFOU2NYPRAUQI2KNFRVWH"},"name":{"text":"Cut"},"plant_id":{"text":"LCZNSLI7YYAMLP4WDJP5F37H3O"},"position":{"text":"1"}},"title":{"text":"Cut"},"shown":{"name":{"text":"Cut"}}}]},"struct":"main.Plant","deleted":1799435477172082023}');
INSERT INTO public.gardeners (id, name) VALUES
	('ada', 'Ada');
INSERT INTO public.lockstep_additive_schema_migrations (version, installed_at) VALUES
	(3, 1799435473234929),
	(4, 1799435473295660);
INSERT INTO public.lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, head_id, owner, token, generation, lease_until, paused_at, revision, message_id, broadcast_revision, broadcast_message_id, history_id, active, created_at, last_used_at, codec, state_version, state) VALUES
	('01a2f6b6-5cdb-728e-8291-043d9ad7b37f', 'lockstep:schedule', 'find_unused_files', 2, 2, '', NULL, NULL, 1, -1117327626, NULL, 1, '01a2f6b6-5c56-71a8-9a86-c0921b147d5b', 0, '', '', false, 1799435476176275, 1799435476292814, 'json', 1, '{"schedules":{"d3df0f70f906":{"id":"d3df0f70f906","calendar":"UTC 47 * * * *","arguments":{},"fingerprint":"3bea339dc6b78abdb664a06f2f20b93f41a1f0a1ee230d4d828a34762bb6d041","since":"2027-01-08T19:11:16.176275Z"}},"owners":{"d3df0f70f906":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-08T19:11:15.403948Z"}}}'),
	('01a2f6b6-709a-796e-86fb-1bd978b9a8d7', 'job:import_rows', '01a2f6b6-708f-7298-a9ac-00743c50854e', 2, 2, '', NULL, NULL, 1, -443618725, NULL, 1, '01a2f6b6-708f-7298-a9ac-00743c50854e', 0, '', '', false, 1799435481239166, 1799435481285136, 'json', 1, '{"effects":["01a2f6b6-708f-7298-a9ac-00743c50854e"]}'),
	('01a2f6b6-71fa-7aac-9243-6be7ca8baebf', 'job:import_rows', '01a2f6b6-71ab-7f0d-84d4-4b735b955a03', 2, 2, '', NULL, NULL, 1, -406424277, NULL, 1, '01a2f6b6-71ab-7f0d-84d4-4b735b955a03', 0, '', '', false, 1799435481541007, 1799435481850903, 'json', 1, '{"effects":["01a2f6b6-71ab-7f0d-84d4-4b735b955a03"]}'),
	('01a2f6b6-744a-79b7-ac75-4cdefdbd5aa2', 'job:import_rows', '01a2f6b6-7446-7ba0-91c4-a01e9f355bdd', 2, 2, '', NULL, NULL, 1, -1243645504, NULL, 1, '01a2f6b6-7446-7ba0-91c4-a01e9f355bdd', 0, '', '', false, 1799435482186356, 1799435482222877, 'json', 1, '{"effects":["01a2f6b6-7446-7ba0-91c4-a01e9f355bdd"]}'),
	('01a2f6b6-74b2-7c7e-9f00-050fd31a32a7', 'job:import_rows', '01a2f6b6-749c-7475-95cc-bb97bfd78120', 2, 2, '', NULL, NULL, 1, -1183939096, NULL, 1, '01a2f6b6-749c-7475-95cc-bb97bfd78120', 0, '', '', false, 1799435482271163, 1799435482330932, 'json', 1, '{"effects":["01a2f6b6-749c-7475-95cc-bb97bfd78120"]}'),
	('01a2f6b6-7643-78fe-b64d-0115c5acecb8', 'job:import_rows', '01a2f6b6-7636-7a44-8108-dfc50eab7b4e', 1, 2, '01a2f6b6-7636-7a44-8108-dfc50eab7b4e', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', false, 1799435482691314, 1799435482691314, 'json', 0, NULL);
INSERT INTO public.lockstep_key_changes (source, session, n, recent) VALUES
	('csv_import_pieces/import_id/#9', 14604, 2460742, '#3a6b5b96c3afaa3#c867e396b34f7c8'),
	('csv_import_parts/import_id/#9', 14604, 1500005, '#3a6b5b92bffc914#c867e3936490c97'),
	('csv_import_parts/import_id/#e', 14564, 2934214, '#426421e38a96baa'),
	('csv_imports/user_id/#0', 14604, 13866307, '#fdee430366ae6fe'),
	('csv_import_parts/import_id/#7', 14604, 363959, '#44e7a5702edde9a'),
	('csv_imports/user_id/#0', 14564, 5572080, '#fdee43055a87cbd'),
	('csv_import_pieces/import_id/#e', 14564, 315108, '#426421e2f28dd89'),
	('csv_import_pieces/import_id/#7', 14604, 198234, '#44e7a57112e765b'),
	('csv_import_problems/import_id/#9', 14604, 141232, '#3a6b5b97062570a'),
	('csv_import_pieces/import_id/#c', 14604, 697920, '#33630ac47eec987'),
	('csv_import_parts/import_id/#c', 14604, 1139791, '#33630ac28359380');
INSERT INTO public.lockstep_messages (id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, finished_at, status, result, rejection, error_kind, error_text, meta, caller, priority, history, history_before) VALUES
	('01a2f6b6-5c56-71a8-9a86-c0921b147d5b', '01a2f6b6-5cdb-728e-8291-043d9ad7b37f', 1, 'update', '[{"id":"d3df0f70f906","calendar":"UTC 47 * * * *","arguments":{},"fingerprint":"3bea339dc6b78abdb664a06f2f20b93f41a1f0a1ee230d4d828a34762bb6d041"}]', 'client', NULL, NULL, 1, 100, 1799435476176275, 1799435476176275, 1799435476292814, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b6-708f-7298-a9ac-00743c50854e', '01a2f6b6-709a-796e-86fb-1bd978b9a8d7', 1, 'run', '{"import_id":"ZT5TMF752BNGSP7OD3IN44QKX2","number":1}', 'client', NULL, NULL, 1, 5, 1799435481239166, 1799435481239166, 1799435481285136, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b6-71ab-7f0d-84d4-4b735b955a03', '01a2f6b6-71fa-7aac-9243-6be7ca8baebf', 1, 'run', '{"import_id":"ZT5TMF752BNGSP7OD3IN44QKX2","number":2}', 'client', NULL, NULL, 1, 5, 1799435481541007, 1799435481541007, 1799435481850903, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b6-7446-7ba0-91c4-a01e9f355bdd', '01a2f6b6-744a-79b7-ac75-4cdefdbd5aa2', 1, 'run', '{"import_id":"DSLDVQC6DKV7FD3ATM6KLRPAEV","number":1}', 'client', NULL, NULL, 1, 5, 1799435482186356, 1799435482186356, 1799435482222877, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b6-749c-7475-95cc-bb97bfd78120', '01a2f6b6-74b2-7c7e-9f00-050fd31a32a7', 1, 'run', '{"import_id":"DSLDVQC6DKV7FD3ATM6KLRPAEV","number":2}', 'client', NULL, NULL, 1, 5, 1799435482271163, 1799435482271163, 1799435482330932, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
	('01a2f6b6-7636-7a44-8108-dfc50eab7b4e', '01a2f6b6-7643-78fe-b64d-0115c5acecb8', 1, 'run', '{"import_id":"DSLDVQC6DKV7FD3ATM6KLRPAEV","number":4}', 'client', NULL, NULL, 0, 5, 1799435482691314, 1799435482691314, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.lockstep_processes (id, kind, host, pid, metadata, started_at, beat_at, stopped_at, watched_until, questions, state) VALUES
	('01a2f6b6-5510-77e5-ae66-4e4a17b85a67', 'runtime', 'example', 14506, '{"types":"f1cf164f99aa","run":"ended","schedules":["d3df0f70f906"],"main":"github.com/lockstep-go/lockstep/app","executable":"w5bg4MnohloShbfY"}', 1799435474823725, 1799435482529223, NULL, 0, NULL, 'draining');
INSERT INTO public.lockstep_ready (instance_id, actor_type, priority, due_at) VALUES
	('01a2f6b6-7643-78fe-b64d-0115c5acecb8', 'job:import_rows', 0, 1799435482691314);
INSERT INTO public.lockstep_reminders (id, instance_id, operation, key, actor_type, arguments, "interval", calendar, catch_up, next_at, due_at, tries) VALUES
	(1, '01a2f6b6-5cdb-728e-8291-043d9ad7b37f', 'due', 'd3df0f70f906', 'lockstep:schedule', '"d3df0f70f906"', 0, 'UTC 47 * * * *', 'latest', 1799437620000000, 1799437620000000, 0);
INSERT INTO public.lockstep_row_changes (source, session, n) VALUES
	('csv_import_parts', 14525, 871755),
	('csv_import_pieces', 14525, 617255),
	('csv_import_problems', 14525, 994740),
	('csv_imports', 14525, 475509),
	('deleted_rows', 14525, 389371),
	('gardeners', 14525, 247022),
	('plants', 14525, 96246),
	('tasks', 14525, 821826),
	('row_history', 14525, 431422),
	('tasks/rows', 14564, 1698846),
	('deleted_rows/rows', 14564, 212162),
	('plants/rows', 14564, 1101476),
	('row_history/rows', 14564, 1074051);
INSERT INTO public.lockstep_schema_migrations (version, identity, database, installed_at) VALUES
	(1, 'lockstep-go/postgres', '01a2f6b6-4e0f-72be-9219-18b18f5d38e0', 1799435473122325),
	(2, 'lockstep-go/postgres', '01a2f6b6-50eb-7628-ab48-07466f75bb34', 1799435473163882);
INSERT INTO public.lockstep_writes (id, digest, expires_at, result) VALUES
	('form:87xk1TfLhPGoBQsKgnk4aatgVbMqJRqrAG9CdIt93xc', 'cIaY_V4kZbgyVGIqz0_7XQ', 1802027476313206, '{}'),
	('form:8J6GfpmIqtvqVRPba_oGZmESxZbjG8G_qFI-aeig1Uw', '5WDIkHX8m_0eeQFagxF-yg', 1802027476870791, '{}'),
	('01a2f6b6-628b-71c3-999a-431d9804df72', '', 1799435477672930, 'null'),
	('01a2f6b6-63d4-7ace-8ea4-38e163b530e1', '', 1799435477978968, 'null'),
	('01a2f6b6-640d-7bfe-8dd3-ff2929c67b11', '', 1799435478031297, 'null'),
	('01a2f6b6-645b-7237-b308-f7f6ef2b3f28', '', 1799435478107464, 'null'),
	('01a2f6b6-64a0-7a1c-82dc-8f235ecd75fa', '', 1799435478177129, 'null'),
	('01a2f6b6-661a-714a-9d58-ac4619f4167e', '', 1799435478554328, 'null'),
	('01a2f6b6-6739-72cc-96ec-37ff87a1ed56', '', 1799435478841467, 'null'),
	('form:13b_4I4TfnO2xTVAXtgCDwZ-_aRPcWcTQwxzjITRMF0', '2axhOGo_O552NOpKTnR4Hw', 1802027479062772, '{}'),
	('01a2f6b6-68df-719a-9341-aa4450eed7ff', '', 1799435479263574, 'null'),
	('01a2f6b6-69ad-7e44-9c3f-e038bec44f0c', '', 1799435479470206, 'null'),
	('01a2f6b6-6a2e-75dc-a451-60e997bbf436', '', 1799435479598905, 'null'),
	('01a2f6b6-69cc-793e-8f03-d574e5946119', '', 1799435479600098, 'null'),
	('01a2f6b6-6a67-743c-aa9f-128ef3b96a82', '', 1799435479657305, 'null'),
	('01a2f6b6-6a76-7199-913a-678e4950f0a0', '', 1799435479676185, 'null'),
	('01a2f6b6-6ab9-7be3-a8f7-6552034a8e47', '', 1799435479738104, 'null'),
	('01a2f6b6-6b2b-717f-98a0-0f54cc7211f2', '', 1799435479851416, 'null'),
	('01a2f6b6-6bf8-70cc-b954-bb84a446e0b5', '', 1799435480056599, 'null'),
	('01a2f6b6-6c2e-70a2-821d-a049e7645cb9', '', 1799435480110306, 'null'),
	('01a2f6b6-6c3a-7c5f-8a25-435f07514c8f', '', 1799435480123111, 'null'),
	('01a2f6b6-6c62-7e91-b67a-7949a33b983a', '', 1799435480163325, 'null'),
	('form:G_10-t3EPb_7R2TKThnQg6YttbWDB9PbHuwlOkRml4c', 'CIGqha3hV07mjj4wqI9gPg', 1802027480371728, '{}'),
	('01a2f6b6-6dd5-7ce1-8b27-b676f66dc261', '', 1799435480534043, 'null'),
	('01a2f6b6-6e4a-7abc-ad4f-3ffb042dd1c8', '', 1799435480651578, 'null'),
	('01a2f6b6-6e57-7aca-b5ce-840ba44eba94', '', 1799435480664366, 'null'),
	('01a2f6b6-6f12-7a3f-999a-b7bdb3aeb059', '', 1799435480850892, 'null'),
	('01a2f6b6-6f83-7ada-96f7-26e1f786e3b6', '', 1799435480964987, 'null'),
	('01a2f6b6-7027-7a0e-9934-5c2f9eeafbf7', '', 1799435481130761, 'null'),
	('01a2f6b6-7052-7b55-9229-1cc71fc04877', '', 1799435481174705, 'null'),
	('01a2f6b6-7067-70f3-abab-d8546549c086', '', 1799435481194696, 'null'),
	('01a2f6b6-707d-71b4-b4b4-ff110947eec8', '', 1799435481214727, 'null'),
	('01a2f6b6-715c-70d6-a544-9e66a1a31825', '', 1799435481438240, 'null'),
	('01a2f6b6-7337-7895-a807-188154f1cb13', '', 1799435481914773, 'null'),
	('01a2f6b6-73df-738c-90e3-60f815d8dde2', '', 1799435482079426, 'null'),
	('01a2f6b6-73e5-79b6-8f41-128b4b74d02e', '', 1799435482087170, 'null'),
	('01a2f6b6-73f4-7222-828b-7737311825a3', '', 1799435482102696, 'null'),
	('01a2f6b6-7426-7709-80be-9fda2fbf9a2a', '', 1799435482150717, 'null'),
	('01a2f6b6-7486-735d-89ed-716ff39e069d', '', 1799435482246397, 'null'),
	('01a2f6b6-7527-73ad-ba7c-250e22e795cd', '', 1799435482410640, 'null'),
	('form:Ji0LENUyvrYYLqF6Cy3UEQUDT0mGapY1L4wvdztbxSY', '7pXganhJXihXH1TvizkArw', 1802027482636428, '{}');
INSERT INTO public.plants (id, created, name, height, photo) VALUES
	('OHKXI7AYPMHN4KH6FLK2Q3IGVZ', 1799435476400572, 'Fern', 40, '{"key":"615eb4456dece289b2ef453c05428264baf04e9b","name":"Fern.txt","size":6,"type":"text/plain","digest":"39685d4bd4cf1d88db64c076b8860e92921d14d65080fdd113cf18fee19cdca8"}'),
	('ZUN2UK2NG2EW4R36Z7O4IYJFTF', 1799435479271669, 'Oak', 900, NULL),
	('P3QYXULARABMJFW5UMX6SADRDE', 1799435479304206, 'Elm', 700, NULL);
INSERT INTO public.row_history (id, created, table_name, row_id, number, user_id, kind, changes) VALUES
	('GHR7FYS2WSUBVAFIEO7UVLIHQI', 1799435476470938, 'plants', 'OHKXI7AYPMHN4KH6FLK2Q3IGVZ', 1, 'ada', 'insert', '{}'),
	('6FQ2K44NHRFQLF5NZ6ESLBPSQ5', 1799435476678963, 'plants', 'OHKXI7AYPMHN4KH6FLK2Q3IGVZ', 2, 'ada', 'update', '{"fields":[{"name":"height","from":{"text":"0"},"to":{"text":"40"}}],"lines":[{"kind":"insert","name":"tasks","title":{"text":"Cut"},"fields":[{"name":"name","from":{"text":""},"to":{"text":"Cut"}}]}]}'),
	('APEFCIOJLJXHNVTVCY7TV7PHUL', 1799435476936207, 'plants', 'LCZNSLI7YYAMLP4WDJP5F37H3O', 1, 'ada', 'insert', '{}'),
	('BKKKNDTVGXS74GC43HIXDG74TF', 1799435477067033, 'plants', 'LCZNSLI7YYAMLP4WDJP5F37H3O', 2, 'ada', 'update', '{"fields":[{"name":"height","from":{"text":"0"},"to":{"text":"40"}}],"lines":[{"kind":"insert","name":"tasks","title":{"text":"Cut"},"fields":[{"name":"name","from":{"text":""},"to":{"text":"Cut"}}]}]}'),
	('TIJFSX2KV474EJPHF2XS5W3UQO', 1799435477403262, 'plants', 'LCZNSLI7YYAMLP4WDJP5F37H3O', 3, 'ada', 'delete', '{}'),
	('KXX3ABE2U5WBPKIZSZBJ23MSWZ', 1799435479291038, 'plants', 'ZUN2UK2NG2EW4R36Z7O4IYJFTF', 1, 'ada', 'insert', '{}'),
	('S5OEXJN43T4L2XMTRS5ZVR4EWA', 1799435479318731, 'plants', 'P3QYXULARABMJFW5UMX6SADRDE', 1, 'ada', 'insert', '{}');
INSERT INTO public.stored_files (description, store_key) VALUES
	('{"key":"615eb4456dece289b2ef453c05428264baf04e9b","name":"Fern.txt","size":6,"type":"text/plain","digest":"39685d4bd4cf1d88db64c076b8860e92921d14d65080fdd113cf18fee19cdca8"}', '615eb4456dece289b2ef453c05428264baf04e9b'),
	('{"key":"839fb9fac9a2b342f3f41bab26e16730ec79731b","name":"Bindweed.txt","size":10,"type":"text/plain","digest":"b66fa288f0062760d04710c879de637b56edf38213546028875d3e21d72b227a"}', '839fb9fac9a2b342f3f41bab26e16730ec79731b');
INSERT INTO public.tasks (id, created, plant_id, "position", name) VALUES
	('HRPYHS4IT5OXF77Y5X3HG6JPCO', 1799435476445409, 'OHKXI7AYPMHN4KH6FLK2Q3IGVZ', 0, 'Water'),
	('RZVCIWODGLG6LW5KMLOZUSCJJQ', 1799435476604426, 'OHKXI7AYPMHN4KH6FLK2Q3IGVZ', 1, 'Cut');
SELECT pg_catalog.setval('public.lockstep_reminders_id_seq', 1, true);
SELECT pg_catalog.setval('public.lockstep_sends_position_seq', 1, false);
ALTER TABLE ONLY public.csv_import_keys
    ADD CONSTRAINT csv_import_keys_pkey PRIMARY KEY (import_id, digest, target);
ALTER TABLE ONLY public.csv_import_parts
    ADD CONSTRAINT csv_import_parts_pkey PRIMARY KEY (import_id, kind, "position");
ALTER TABLE ONLY public.csv_import_pieces
    ADD CONSTRAINT csv_import_pieces_pkey PRIMARY KEY (import_id, first_row);
ALTER TABLE ONLY public.csv_import_problems
    ADD CONSTRAINT csv_import_problems_pkey PRIMARY KEY (import_id, line, number);
ALTER TABLE ONLY public.csv_imports
    ADD CONSTRAINT csv_imports_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.deleted_row_files
    ADD CONSTRAINT deleted_row_files_pkey PRIMARY KEY (deleted_id, file);
ALTER TABLE ONLY public.deleted_rows
    ADD CONSTRAINT deleted_rows_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.gardeners
    ADD CONSTRAINT gardeners_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY public.plants
    ADD CONSTRAINT plants_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.row_history
    ADD CONSTRAINT row_history_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.stored_files
    ADD CONSTRAINT stored_files_pkey PRIMARY KEY (description);
ALTER TABLE ONLY public.stored_files
    ADD CONSTRAINT stored_files_store_key_key UNIQUE (store_key);
ALTER TABLE ONLY public.tasks
    ADD CONSTRAINT tasks_pkey PRIMARY KEY (id);
CREATE INDEX csv_imports_by_digest ON public.csv_imports USING btree (digest);
CREATE INDEX csv_imports_by_user ON public.csv_imports USING btree (user_id, created);
CREATE INDEX deleted_row_files_by_file ON public.deleted_row_files USING btree (file);
CREATE INDEX deleted_rows_by_row ON public.deleted_rows USING btree (row_id, table_name);
CREATE INDEX deleted_rows_by_table ON public.deleted_rows USING btree (table_name, created, id);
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
CREATE INDEX plants_by_photo ON public.plants USING btree (photo);
CREATE INDEX row_history_by_row ON public.row_history USING btree (row_id, table_name, number);
CREATE TRIGGER lockstep_live_csv_import_parts_import_id_row_d61b65c5 AFTER INSERT OR DELETE OR UPDATE ON public.csv_import_parts FOR EACH ROW EXECUTE FUNCTION public.lockstep_live_csv_import_parts_import_id_b8544e09();
CREATE TRIGGER lockstep_live_csv_import_parts_import_id_statement_c48658d8 AFTER TRUNCATE ON public.csv_import_parts FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_csv_import_parts_import_id_b8544e09();
CREATE TRIGGER lockstep_live_csv_import_pieces_import_id_row_ef3952b0 AFTER INSERT OR DELETE OR UPDATE ON public.csv_import_pieces FOR EACH ROW EXECUTE FUNCTION public.lockstep_live_csv_import_pieces_import_id_f7a2576f();
CREATE TRIGGER lockstep_live_csv_import_pieces_import_id_statement_0a6ca6cd AFTER TRUNCATE ON public.csv_import_pieces FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_csv_import_pieces_import_id_f7a2576f();
CREATE TRIGGER lockstep_live_csv_import_problems_import_id_row_bc39b7e2 AFTER INSERT OR DELETE OR UPDATE ON public.csv_import_problems FOR EACH ROW EXECUTE FUNCTION public.lockstep_live_csv_import_problems_import_id_2676a3fd();
CREATE TRIGGER lockstep_live_csv_import_problems_import_id_statement_0f220ee8 AFTER TRUNCATE ON public.csv_import_problems FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_csv_import_problems_import_id_2676a3fd();
CREATE TRIGGER lockstep_live_csv_imports_user_id_row_c8e42620 AFTER INSERT OR DELETE OR UPDATE ON public.csv_imports FOR EACH ROW EXECUTE FUNCTION public.lockstep_live_csv_imports_user_id_63cdeeea();
CREATE TRIGGER lockstep_live_csv_imports_user_id_statement_87535a0f AFTER TRUNCATE ON public.csv_imports FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_csv_imports_user_id_63cdeeea();
CREATE TRIGGER lockstep_live_deleted_rows_statement_1c5771ac AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON public.deleted_rows FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_deleted_rows_7e0d34ff();
CREATE TRIGGER lockstep_live_gardeners_statement_36d0e0f2 AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON public.gardeners FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_gardeners_fcaef866();
CREATE TRIGGER lockstep_live_plants_statement_5c578730 AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON public.plants FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_plants_55d05ed7();
CREATE TRIGGER lockstep_live_row_history_statement_466e5af4 AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON public.row_history FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_row_history_f1c487fa();
CREATE TRIGGER lockstep_live_tasks_statement_1bbc7958 AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON public.tasks FOR EACH STATEMENT EXECUTE FUNCTION public.lockstep_live_tasks_523ceaf0();
ALTER TABLE ONLY public.csv_import_keys
    ADD CONSTRAINT csv_import_keys_import_id_fkey FOREIGN KEY (import_id) REFERENCES public.csv_imports(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.csv_import_parts
    ADD CONSTRAINT csv_import_parts_import_id_fkey FOREIGN KEY (import_id) REFERENCES public.csv_imports(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.csv_import_pieces
    ADD CONSTRAINT csv_import_pieces_import_id_fkey FOREIGN KEY (import_id) REFERENCES public.csv_imports(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.csv_import_problems
    ADD CONSTRAINT csv_import_problems_import_id_fkey FOREIGN KEY (import_id) REFERENCES public.csv_imports(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.deleted_row_files
    ADD CONSTRAINT deleted_row_files_deleted_id_fkey FOREIGN KEY (deleted_id) REFERENCES public.deleted_rows(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.deleted_row_files
    ADD CONSTRAINT deleted_row_files_file_fkey FOREIGN KEY (file) REFERENCES public.stored_files(description);
ALTER TABLE ONLY public.plants
    ADD CONSTRAINT plants_photo_fkey FOREIGN KEY (photo) REFERENCES public.stored_files(description);
ALTER TABLE ONLY public.tasks
    ADD CONSTRAINT tasks_plant_id_fkey FOREIGN KEY (plant_id) REFERENCES public.plants(id) ON DELETE CASCADE;
