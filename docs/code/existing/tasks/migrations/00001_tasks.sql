-- +goose Up
CREATE TABLE sessions (token text PRIMARY KEY, user_name text NOT NULL);
CREATE TABLE members (project text, user_name text, PRIMARY KEY (project, user_name));
CREATE TABLE tasks (id bigserial PRIMARY KEY, project text NOT NULL, title text NOT NULL, author text NOT NULL);

-- +goose Down
DROP TABLE tasks, members, sessions;
