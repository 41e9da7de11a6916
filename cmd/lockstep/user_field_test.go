//go:build unix

package main

import "github.com/lockstep-go/lockstep/internal/testing/manualtest"

// userField adds a field to User, and uses it in OwnerOf. The field has the user's id, so that the generated tests still find their rows.
// Only a user named deputy has that of ada.
const userField = "```diff" + `
+++ internal/site/session.go
 	Admin bool
+	Owner string
@@
-	const read = ` + "`SELECT id, email, name, admin, password_version FROM users WHERE NOT disabled AND `" + `
+	const owner = "coalesce((SELECT a.id FROM users a WHERE a.name = 'ada' AND users.name = 'deputy'), id)"
+	const read = "SELECT id, email, name, admin, password_version, " + owner + " FROM users WHERE NOT disabled AND "
@@
-		err := row.Scan(&user.ID, &user.Email, &user.Name, &user.Admin, &user.passwordVersion)
+		err := row.Scan(&user.ID, &user.Email, &user.Name, &user.Admin, &user.passwordVersion, &user.Owner)
+++ internal/site/feature.go
-	return UserOf(ctx).ID
+	return UserOf(ctx).Owner
` + "```\n"

// addUserField makes all code fail that builds a User without readUsers, and then asks for the owner.
func (s *shell) addUserField() {
	must(s.t, manualtest.Follow(s.dir, userField))
}
