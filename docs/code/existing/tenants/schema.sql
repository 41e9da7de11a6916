CREATE ROLE app_tenant NOLOGIN;
GRANT app_tenant TO CURRENT_USER;

CREATE TABLE notes (
    id        bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    tenant_id bigint NOT NULL DEFAULT current_setting('app.tenant')::bigint,
    body      text NOT NULL
);
ALTER TABLE notes ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY own_rows ON notes USING (tenant_id = current_setting('app.tenant')::bigint);
GRANT SELECT, INSERT, UPDATE, DELETE ON notes TO app_tenant;

CREATE TABLE memberships (
    tenant_id bigint NOT NULL,
    user_id   text NOT NULL,
    PRIMARY KEY (tenant_id, user_id)
);
