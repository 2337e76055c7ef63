- id: documented/impersonation-headers/identity
  then: Headers give an impersonated user any UID and extra fields, whose names become lower-case, and neither works without a user.
  steps:
    - &account
      steps:
        - {create: ServiceAccount/a}
        - {create: ServiceAccount/a/token, from: {spec: {}}, save: token}
        - {create: "ClusterRole/${own}", from: {}}
        - create: ClusterRoleBinding/${own}
          from: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: ServiceAccount, name: a, namespace: "${ns}"}]}
    - update: ClusterRole/${own}
      with:
        rules:
          - &users {apiGroups: [""], resources: [users], resourceNames: ["${own}"], verbs: [impersonate]}
          - apiGroups: [authentication.k8s.io]
            resources: [uids, userextras/scopes, userextras/example.com/äb]
            verbs: [impersonate]
    - <<: &review
        request: POST /apis/authentication.k8s.io/v1/selfsubjectreviews
        as: {token: "${token.status.token}"}
        body: {apiVersion: authentication.k8s.io/v1, kind: SelfSubjectReview}
      steps:
        - each: [06f6ce97-e2c5-4ab8-7ba5-7654dd08d52b, "7", "Not a UUID: /*!"]
          headers: {impersonate-user: "${own}", impersonate-uid: "${item}"}
          wait: true
          has: {body.status.userInfo: {username: "${own}", uid: "${item}"}}
          cites: "03731072bc ba06035ceb"
        - headers: {impersonate-user: "${own}", impersonate-extra-scopes: [view, Edit], impersonate-extra-example.com%2f%c3%a4b: one}
          wait: true
          has: {body.status.userInfo.extra: {scopes: [view, Edit], example.com/äb: [one]}}
          cites: "aee9bc99b7 c3d1efe79a"
        - {headers: {impersonate-uid: "7"}, background: 1, save: lonelyUid}
        - {headers: {impersonate-extra-scopes: view}, background: 1, save: lonelyExtra}
    - {wait: true, expect: "lonelyUid[0].status in [400, 500]", cites: "315cef5a5d", note: releases differ in the code}
    - {wait: true, expect: "lonelyExtra[0].status in [400, 500]", cites: "9186b4e4c5"}
- id: documented/impersonation-headers/permissions
  then: The user, a group, the UID and each extra field need their own permission, and the last two are in the group for authentication.
  steps:
    - *account
    - let:
        granted:
          user: *users
          group: {apiGroups: [""], resources: [groups], resourceNames: ["${own}"], verbs: [impersonate]}
          uid: {apiGroups: [authentication.k8s.io], resources: [uids], verbs: [impersonate]}
          extra: {apiGroups: [authentication.k8s.io], resources: [userextras/scopes], verbs: [impersonate]}
    - each:
        - [user, {verbs: [get]}]
        - [group, {verbs: [get]}]
        - [uid, {verbs: [get]}]
        - [extra, {verbs: [get]}]
        - [uid, {apiGroups: [""]}]
        - [extra, {apiGroups: [""]}]
        - [extra, {resources: [userextras, userextras/other]}]
      steps:
        - &grant {update: "ClusterRole/${own}", with: {rules: "${['user', 'group', 'uid', 'extra'].map(k, granted[k])}"}}
        - &all
          <<: *review
          headers: {impersonate-user: "${own}", impersonate-group: "${own}", impersonate-uid: "7", impersonate-extra-scopes: view}
          wait: true
          status: 201
          cites: "cd03dbe714 6abdbb7dc3 fcb18c0d32 0728069838"
        - update: ClusterRole/${own}
          with: {"rules.${['user', 'group', 'uid', 'extra'].indexOf(item[0])}": "${item[1]}"}
        - {<<: *all, status: 403}
