package sitetest

// Join makes a registered user a member. It creates the team if needed, whose id is also its name.
func (s Site) Join(user, team, role string) {
	s.t.Helper()
	const create = `INSERT INTO teams (id, created, name) VALUES ($1, 1, $1) ON CONFLICT DO NOTHING`
	const add = `
		INSERT INTO memberships (team_id, user_id, created, role) VALUES ($1, (SELECT id FROM users WHERE email = $2), 1, $3)
		ON CONFLICT (team_id, user_id) DO UPDATE SET role = excluded.role`
	s.Exec(create, team)
	s.Exec(add, team, emailOf(user), role)
}
