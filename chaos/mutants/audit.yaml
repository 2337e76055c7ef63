- name: audit-has-objects-at-every-level
  breaks: an audit log of metadata has whole Secrets
  by: [api/audit/levels-decide-how-much-is-recorded]
  in: reference/apiserver/audit/record.cc
  replace: if (extent_.level < AuditLevel::kRequest) return;
- name: audit-last-rule-counts
  breaks: later rules of an audit policy override earlier ones
  by: [api/audit/the-first-matching-rule-counts]
  in: reference/apiserver/audit/policy.cc
  function: AuditExtent AuditPolicy::ExtentOf(
  insert: >-
    const auto last = std::find_if(rules_.rbegin(), rules_.rend(), [&](const Rule& rule) { return IsAbout(rule, user, info); });
    if (last != rules_.rend()) return last->extent;
- name: audit-forgets-names
  breaks: audit events do not say which object a request is about
  by: [api/audit/events-say-who-did-what]
  in: reference/apiserver/audit/trail.cc
  replace: '{"name", &info.authorized_name},'
- name: audit-forgets-decisions
  breaks: audit events do not say whether a request was allowed
  by: [api/audit/tells-why-requests-are-allowed]
  in: reference/apiserver/auth/authz.cc
  replace: if (call.audit != nullptr) call.audit->SetDecision(verdict.allowed, verdict.reason);
- name: audit-watches-end-at-once
  breaks: a watch is complete in the audit log while it still runs
  by: [api/audit/watches-begin-and-end]
  in: reference/apiserver/rest/watch.cc
  replace: 'lasting = call->responder, audit = call->audit]'
  with: 'lasting = call->responder]'
- name: audit-forgets-failed-logins
  breaks: whoever tries tokens leaves no trace
  by: [api/audit/failed-logins-are-recorded]
  in: reference/apiserver/server.cc
  replace: if (audit_ != nullptr) audit_->Refuse(*call);
- name: audit-forgets-impersonation
  breaks: the audit log does not say as whom somebody acted
  by: [api/audit/names-who-is-impersonated]
  in: reference/apiserver/auth/impersonation.cc
  replace: if (call.audit != nullptr) call.audit->SetImpersonated(call.user, mode.name);
- name: audit-keeps-managed-fields
  breaks: managed fields fill the audit log though the policy omits them
  by: [api/audit/leaves-out-what-the-policy-omits]
  in: reference/apiserver/audit/record.cc
  replace: 'return extent_.omits_managed_fields ? WithoutAnyManagers(document) : document;'
  with: return document;
- name: audit-forgets-patches
  breaks: the audit log does not say what a patch changes
  by: [api/audit/has-what-patches-and-deletions-ask-for]
  in: reference/apiserver/rest/object_patch.cc
  replace: if (call.audit != nullptr) call.audit->SetPatch(*patch);
- name: pod-security-audits-warnings
  breaks: violations of the audited standard are recorded only where clients are warned of them
  by: [api/audit/has-what-pod-standards-say]
  in: reference/apiserver/admission/pod_security.cc
  replace: violations(policy.audit)
  with: violations(policy.warn)
- name: policies-leave-no-notes
  breaks: the audit log has nothing of validating policies
  by: [api/audit/has-what-policies-say]
  in: reference/apiserver/admission/policies.cc
  replace: if (request.context.audit != nullptr) notes.Publish(*request.context.audit);
- name: webhooks-leave-no-notes
  breaks: the audit log lacks what mutating webhooks want it to have
  by: [api/audit/has-what-webhooks-say]
  in: reference/apiserver/webhooks/notes.cc
  function: void NoteMutation(
  replace: NoteOwnWords(*record, webhook, opinion);
- name: policy-passes-what-it-cannot-annotate
  breaks: a validating policy accepts objects for which its audit annotations cannot be evaluated
  by: [api/policy/refuses-what-it-cannot-annotate]
  in: reference/apiserver/admission/policies.cc
  replace: "if (fails_closed) findings.broken_notes.push_back({FailedExpression(Trim(note.text), value)});"
- name: audit-takes-broken-answers-for-whole
  breaks: an answer that breaks off is recorded as complete
  by: [api/audit/answers-that-break-off-are-panics]
  in: reference/apiserver/aggregation/extension_proxy.cc
  replace: 'call_->audit->Abort();'
  with: 'call_->audit->End();'
