# Authentication, users, roles and permissions in the etcd v3 API.

- id: store/auth/needs-a-root-user
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster without a root user
  when: a client tries to enable authentication
  then: the request fails with FailedPrecondition (root user does not exist)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/needs-the-root-role
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a root user that does not have the root role
  when: a client tries to enable authentication
  then: the request fails with FailedPrecondition (root user does not have root role)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/gives-no-token-while-it-is-off
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication disabled
  when: a client sends an Authenticate request
  then: the request fails with FailedPrecondition (authentication is not enabled)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/refuses-a-wrong-password
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled
  when: a client authenticates with an unknown user name or a wrong password
  then: each request fails with the same InvalidArgument error (authentication failed)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/passwords-keep-nobody-waiting
  level: should
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: at least ten Authenticate requests that are in progress at the same time
  when: a key is written
  then: the write completes without waiting for all of the password checks
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/nobody-may-nothing
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled
  when: Range, Put, DeleteRange and Txn requests are sent without a token
  then: each request fails with InvalidArgument (user name is empty)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/refuses-an-unknown-token
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled
  when: requests are sent with an unknown token
  then: each request fails with Unauthenticated (invalid auth token)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/root-may-everything
  level: must
  source: [UP:ETCD-AUTH]
  given: an etcd cluster with authentication enabled
  when: the root user writes and reads keys, and grants and revokes a lease
  then: all requests succeed
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/off-means-open
  level: must
  source: [UP:ETCD-AUTH]
  given: an etcd cluster with authentication enabled
  when: authentication is disabled
  then: requests without a token succeed
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/on-and-off-twice-is-no-error
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication disabled
  when: AuthDisable is called, and AuthEnable is then called twice
  then: the redundant AuthDisable and AuthEnable requests succeed
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/tells-whether-it-is-on
  level: must
  source: [UP:ETCD-AUTH]
  basis: api-reference
  given: an etcd cluster with authentication disabled
  when: AuthStatus is called before and after authentication is enabled
  then: the response reports whether authentication is enabled, and includes the auth revision
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/users-are-named-and-made-once
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster
  when: a user is added with an empty name, and a user is added with a name that already exists
  then: the first request fails with InvalidArgument (user name is empty), and the second with FailedPrecondition (user name already exists)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/an-unknown-user-is-told
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a user name that does not exist
  when: requests get or delete the user, change its password, or grant or revoke a role
  then: each request fails with FailedPrecondition (user name not found)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/roles-are-made-once
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a role
  when: another role with the same name is added
  then: the request fails with FailedPrecondition (role name already exists)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/roles-need-names
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster
  when: a role with an empty name is added
  then: the request fails with InvalidArgument (role name is empty)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/an-unknown-role-is-told
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a role name that does not exist
  when: requests get or delete the role, grant it to a user, or change its permissions
  then: each request fails with FailedPrecondition (role name not found)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/roles-are-granted-and-revoked
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a user and a role
  when: the role is granted to the user, revoked, and revoked again
  then: the user has the role after the grant and loses it after the revocation; the second revocation fails with FailedPrecondition (role is not granted to the user)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/permissions-are-granted-and-revoked
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a role
  when: two permissions for the same key range are granted, and permissions are then revoked
  then: the second grant replaces the first, and revoking a permission that was not granted fails with FailedPrecondition (permission is not granted to the role)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-permission-must-be-given
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a role
  when: a RoleGrantPermission request is sent without a permission
  then: the request fails with InvalidArgument (permission not given)
  needs: [store, alone, faults]
  runs_on: [sim, process]

- id: store/auth/a-permission-must-hold-a-key
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a role
  when: a permission is granted whose range_end sorts before its key
  then: the request fails with InvalidArgument (invalid auth management)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/root-cannot-be-taken-away-while-it-is-on
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled
  when: requests delete the root user, delete the root role, or revoke the root role from the root user
  then: each request fails with InvalidArgument (invalid auth management)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/changes-are-for-admins
  level: must
  source: [UP:ETCD-AUTH]
  given: an etcd cluster with authentication enabled
  when: a user without the root role tries to change or list users and roles, or to disable authentication
  then: each request fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/everybody-may-look-at-himself
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled
  when: a user without the root role gets its own user and role, and another user and role
  then: the requests for its own user and role succeed, and the others fail with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-new-password-ends-old-tokens
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a user with a token
  when: the user's password is changed
  then: the old token and the old password are rejected, and the new password is accepted
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-deleted-user-is-out-at-once
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a user with a token
  when: the user is deleted
  then: requests with the token fail with Unauthenticated (invalid auth token)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-deleted-role-is-lost-at-once
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a user with a role
  when: the role is deleted and recreated
  then: the user no longer has the role or its permissions
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-user-without-password-gets-no-token
  level: must
  source: [UP:ETCD-AUTH]
  given: a user that was created with the no_password option
  when: a client authenticates as that user
  then: the request fails
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/survives-a-restart
  level: must
  source: [UP:ETCD-AUTH]
  given: a single-member etcd cluster with authentication enabled
  when: the member is killed and restarted
  then: authentication is still enabled, and users, passwords and permissions are unchanged
  needs: [store, alone, faults]
  runs_on: [sim, process]

- id: store/auth/a-token-is-good-on-all-members
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a three-member etcd cluster with authentication enabled
  when: a token issued by one member is immediately used with the other members
  then: every member accepts the token
  needs: [store, alone, members>=3]
  runs_on: [sim, process]

- id: store/auth/a-token-is-good-for-all-calls-at-once
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled in which one member lags behind the others
  when: a token issued by another member is immediately used with the lagging member
  then: Status, Watch and LeaseKeepAlive requests succeed
  needs: [store, alone, faults, members>=3]
  runs_on: [sim, process]

- id: store/auth/reads-go-on-when-users-change
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled in which one member lags behind the others
  when: a role is added through another member, and a key is then read through the lagging member
  then: the read succeeds
  needs: [store, alone, faults, members>=3]
  runs_on: [sim, process]

- id: store/auth/tokens-are-given-while-users-change
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled in which one member lags behind the others
  when: a user authenticates through the lagging member while roles are being added through another member
  then: the user gets a token
  needs: [store, alone, faults, members>=3]
  runs_on: [sim, process]

- id: store/auth/reading-needs-its-permission
  level: must
  source: [UP:ETCD-AUTH]
  given: a user with read permission for one key
  when: the user reads and writes that key, and reads another key
  then: only the read of the permitted key succeeds; the other requests fail with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/writing-needs-its-permission
  level: must
  source: [UP:ETCD-AUTH]
  given: a user with write permission for one key
  when: the user reads that key, and writes and deletes both that key and another key
  then: only the write and the deletion of the permitted key succeed; the other requests fail with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-range-must-be-permitted-as-a-whole
  level: must
  source: [UP:ETCD-AUTH]
  given: a user with read and write permission for a key range
  when: the user reads and deletes ranges that extend beyond the permitted range
  then: each request fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/permissions-add-up
  level: must
  source: [UP:ETCD-AUTH]
  given: a user with read permission for two adjacent key ranges
  when: the user reads both ranges in one request
  then: the request succeeds
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-gap-between-permissions-counts
  level: must
  source: [UP:ETCD-AUTH]
  given: a user with read permission for two key ranges with a gap between them
  when: the user reads one range that spans both of them and the gap
  then: the request fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-permission-may-be-without-end
  level: must
  source: [UP:ETCD-AUTH]
  given: a user with read permission for all keys greater than or equal to a given key
  when: the user reads bounded and open-ended ranges that start at that key
  then: the requests succeed
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/former-pairs-need-reading
  level: must
  source: [UP:ETCD-AUTH, UP:ETCD-BUGS]
  basis: implementation
  given: a user with only write permission for a key
  when: the user puts or deletes the key with prev_kv
  then: the request fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/compares-need-reading
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a user with read and write permission for one key
  when: the user sends a transaction that compares a different key
  then: the transaction fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/both-branches-are-looked-at
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a user with read and write permission for one key
  when: the user sends a transaction that writes a different key in the branch that would not be executed
  then: the transaction fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/nested-transactions-are-looked-at
  level: must
  source: [UP:ETCD-AUTH, UP:ETCD-BUGS]
  basis: implementation
  given: a user with read and write permission for one key
  when: the user sends a transaction with a nested transaction that writes or reads a different key
  then: the transaction fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-lease-of-others-keys-cannot-be-attached
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a lease attached to a key that a user is not permitted to access
  when: the user puts a permitted key with that lease
  then: the request fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-lease-of-others-keys-cannot-be-revoked
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a lease attached to a key that a user is not permitted to access
  when: the user revokes the lease
  then: the request fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-lease-of-others-keys-cannot-be-kept-alive
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a lease attached to a key that a user is not permitted to access
  when: the user sends a keep-alive for the lease
  then: the request fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/the-keys-of-a-lease-need-reading
  level: must
  source: [UP:ETCD-AUTH, UP:ETCD-BUGS]
  basis: implementation
  given: a lease attached to a key that a user is not permitted to access
  when: the user calls LeaseTimeToLive with and without the keys option
  then: the request with the keys option fails with PermissionDenied, and the other succeeds
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/leases-are-for-users
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled
  when: LeaseGrant and LeaseLeases are called without a token
  then: each request fails with InvalidArgument (user name is empty)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/the-cluster-is-described-to-users
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled
  when: a user without the root role calls Status and MemberList, and MemberList is called without a token
  then: the user's requests succeed, and the request without a token fails with InvalidArgument (user name is empty)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/maintenance-is-for-admins
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled
  when: a user without the root role calls Defragment, Hash and HashKV
  then: each request fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/alarms-are-for-admins
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: an etcd cluster with authentication enabled
  when: a user without the root role lists alarms and activates an alarm
  then: listing succeeds, and activating fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/watching-needs-reading
  level: must
  source: [UP:ETCD-AUTH, UP:ETCD-WATCH]
  basis: implementation
  given: a user with read permission for a key range
  when: the user watches that range, and ranges that extend beyond it
  then: the watch on the permitted range delivers events, and the others are canceled with the reason 'permission denied'
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/watching-needs-a-user
  level: must
  source: [UP:ETCD-AUTH, UP:ETCD-WATCH]
  basis: implementation
  given: an etcd cluster with authentication enabled
  when: a watch is created without a token
  then: the watch is canceled with the reason 'user name is empty'
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-permission-taken-away-counts-at-once
  level: must
  source: [UP:ETCD-AUTH]
  given: a user with a token
  when: the permission for a key is revoked from the user's role
  then: requests for the key with the existing token fail with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/still-holds-while-space-is-out
  level: must
  source: [UP:ETCD-AUTH, UP:ETCD-BUGS]
  basis: implementation
  given: an etcd cluster with authentication enabled and an active NOSPACE alarm
  when: a user without permissions tries to delete a key and to disable authentication
  then: both requests fail with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/compaction-is-for-admins
  level: must
  source: [UP:ETCD-AUTH, UP:ETCD-ADVISORY]
  basis: implementation
  given: a user with read and write permission for one key
  when: that user and the root user each request a compaction
  then: the user's request fails with PermissionDenied, and root's request succeeds
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/the-list-of-leases-needs-their-keys
  level: must
  source: [UP:ETCD-AUTH, UP:ETCD-ADVISORY]
  basis: implementation
  given: a lease attached to a key that a user is not permitted to read
  when: leases are listed by that user, by root, and by the user again after being granted read permission for the key
  then: the first request fails with PermissionDenied, and the other two succeed
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/tokens-end-when-it-goes-off
  level: must
  source: [UP:ETCD-AUTH, UP:ETCD-TOKENS]
  basis: implementation
  given: a user with a token, in an etcd cluster with authentication enabled
  when: authentication is disabled and enabled again
  then: requests with the old token fail with Unauthenticated (invalid auth token)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/a-user-made-again-has-no-roles
  level: must
  source: [UP:ETCD-AUTH]
  basis: implementation
  given: a user that has a role with the same name as the user
  when: the user is deleted and recreated
  then: the new user has no roles and no permissions
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/compares-of-ranges-need-reading-all
  level: must
  source: [UP:ETCD-AUTH, UP:ETCD-TXN-ACCESS]
  basis: implementation
  given: a user with read and write permission for a key range
  when: the user sends one transaction that compares that range, and one that compares a larger range
  then: the first transaction succeeds, and the second fails with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/auth/transactions-need-what-their-puts-need
  level: must
  source: [UP:ETCD-AUTH, UP:ETCD-TXN-ACCESS]
  basis: implementation
  given: a user with only write permission for a key
  when: the user sends transactions that put the key, put it with prev_kv, and put it with a lease that is attached to a key the user cannot write
  then: the first transaction succeeds, and the other two fail with PermissionDenied
  needs: [store, alone]
  runs_on: [sim, process]
