-- name: RoleNote
-- Remembers the store's role until the transaction ends. Application code that borrows the transaction may switch to another one (S1).
SELECT set_config('lockstep.store_role', current_setting('role'), true)

-- name: RoleTake
-- Switches to the store's role, in a transaction that the store has lent. It sets the role for the session, so that a SET ROLE without LOCAL
-- does not outlast the commit (S1).
SELECT set_config('lockstep.borrower_role', current_setting('role'), true), set_config('role', current_setting('lockstep.store_role'), false)
WHERE current_setting('lockstep.store_role', true) <> ''

-- name: RoleReturn
-- Switches back to the role that RoleTake has found, for the application's further statements and its deferred triggers (S1).
SELECT set_config('role', current_setting('lockstep.borrower_role'), true), set_config('lockstep.borrower_role', '', true)
WHERE current_setting('lockstep.borrower_role', true) <> ''
