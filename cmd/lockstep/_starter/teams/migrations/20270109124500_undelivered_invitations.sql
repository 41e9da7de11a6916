-- +goose Up
-- Whether the mail server has refused the address of the invitation's last e-mail.
ALTER TABLE invitations ADD COLUMN undelivered boolean NOT NULL DEFAULT false;
