# Admission webhooks, and webhooks that convert custom objects.
- name: webhooks-are-never-asked
  breaks: admission webhooks have no effect
  by: [api/webhook/refuses-writes, api/webhook/changes-objects-in-turn, api/webhook/that-cannot-be-reached-closes-the-door]
  in: reference/apiserver/rest/backend.cc
  replace: if (!webhooks.MayConcern(*call.kind)) return nullptr;
  with: return nullptr;
- name: webhooks-allow-deletions
  breaks: webhooks are not asked about the objects of a collection that is deleted
  by: [api/webhook/refuses-deletions]
  in: reference/apiserver/rest/delete.cc
  replace: context.reviews = reviews.get();
  with: context.reviews = nullptr;
- name: webhooks-see-bare-objects
  breaks: webhooks receive objects without old ones and options
  by: [api/webhook/receives-the-request]
  in: reference/apiserver/webhooks/admission_review.cc
  replace: .With("oldObject", objects.old)
- name: webhooks-see-new-labels-only
  breaks: an object that loses the label of a webhook's selector is free of it
  by: [api/webhook/is-asked-about-what-its-rules-name]
  in: reference/apiserver/admission/request_match.cc
  replace: '!labels.empty() && !has_labels(request.object) && !has_labels(request.old)'
  with: '!labels.empty() && !has_labels(request.object)'
- name: webhooks-have-no-conditions
  breaks: matchConditions of webhooks have no effect
  by: [api/webhook/follows-its-conditions]
  in: reference/apiserver/webhooks/webhooks.cc
  replace: if (webhook.conditions.conditions.empty()) return true;
  with: return true;
- name: webhooks-stay-as-they-were
  breaks: changes of webhook configurations take no effect
  by: [api/webhook/follows-its-configuration, api/webhook/configurations-come-and-go-together]
  in: reference/apiserver/webhooks/webhooks.cc
  replace: each->list = nullptr;
  with: if (each->list != nullptr && each->list->empty()) each->list = nullptr;
- name: webhooks-rule-over-webhooks
  breaks: a webhook can refuse the deletion of its own configuration
  by: [api/webhook/has-no-say-about-webhooks]
  in: reference/apiserver/webhooks/webhooks.cc
  replace: kind.gvk.group != kConfigurationGroup &&
- name: webhooks-leave-out-defaults
  breaks: what a mutating webhook adds has no defaults
  by: [api/webhook/changed-objects-get-defaults]
  changes:
    - in: reference/apiserver/webhooks/mutating_webhooks.cc
      replace: WithDefaults(*request_.kind, opinion.object)
      with: opinion.object
    - in: reference/apiserver/rest/create.cc
      function: AdmittedNew
      replace: built = WithDefaults(kind, built);
      with: if (object["metadata"]["managedFields"].empty()) built = WithDefaults(kind, built);
- name: webhooks-may-fail-to-change
  breaks: a patch of a webhook that does not apply is passed over
  by: [api/webhook/what-it-makes-must-be-valid]
  in: reference/apiserver/webhooks/opinion.cc
  function: void TakePatch
  replace: "if (!patched.ok()) {"
  with: "if (!patched.ok()) { return Finish();"
- name: webhooks-are-asked-once
  breaks: reinvocationPolicy IfNeeded has no effect
  by: [api/webhook/is-asked-again-after-changes]
  in: reference/apiserver/webhooks/mutating_webhooks.cc
  replace: if (webhook.spec["reinvocationPolicy"].AsString() == "IfNeeded") asked_.insert(webhook.id);
- name: webhooks-always-fail-open
  breaks: failurePolicy Fail has no effect
  by: [api/webhook/failures-refuse-or-are-ignored]
  in: reference/apiserver/webhooks/opinion.cc
  replace: opinion_.is_missing = webhook_->ignores_failure();
  with: opinion_.is_missing = true;
- name: webhooks-answer-any-question
  breaks: an answer with the uid of another question counts
  by: [api/webhook/failures-refuse-or-are-ignored]
  in: reference/apiserver/webhooks/admission_review.cc
  replace: response["uid"].AsString() != uid
  with: 'false'
- name: webhooks-need-no-certificate
  breaks: any server is taken for a webhook
  by: [api/webhook/must-be-who-it-is-trusted-to-be]
  in: reference/apiserver/webhooks/webhook_client.cc
  replace: options.tls.server_name = server.host;
  with: options.tls.insecure = true;
- name: webhooks-have-all-the-time
  breaks: timeoutSeconds has no effect
  by: [api/webhook/has-its-time]
  in: reference/apiserver/webhooks/opinion.cc
  replace: std::chrono::seconds(webhook_->spec["timeoutSeconds"].AsInt(10))
  with: std::chrono::seconds(30)
- name: webhooks-take-dry-runs-for-real
  breaks: a webhook is not told that a request is a dry run
  by: [api/webhook/dry-runs-have-no-side-effects]
  in: reference/apiserver/admission/described.cc
  replace: request.context.dry_run},
  with: false},
- name: webhooks-warn-nobody
  breaks: warnings of webhooks do not reach the client
  by: [api/webhook/warns-clients]
  in: reference/apiserver/webhooks/reviews.cc
  replace: 'for (const std::string& warning : round.consultation->warnings()) warnings->push_back(warning);'
- name: conversion-changes-the-version-alone
  breaks: objects that a webhook should convert only get another apiVersion
  by: [api/conversion/objects-have-all-versions, api/conversion/lists-mix-stored-versions, api/conversion/watches-tell-their-version]
  in: reference/apiserver/custom/conversion.cc
  function: Value Conversion::In
  insert: return stored;
- name: conversion-takes-any-object
  breaks: a conversion webhook may give an object another name
  by: [api/conversion/fails-with-its-webhook]
  in: reference/apiserver/custom/conversion_review.cc
  replace: if (before["name"] != after["name"]) return Differs("name", before["name"], after["name"]);
- name: requests-wait-in-line
  breaks: while a request waits for a webhook, others are turned away
  by: [api/webhook/keeps-nobody-else-waiting]
  in: reference/apiserver/fairness/fairness.cc
  function: void Fairness::Admit
  insert: static int secrets = 0; if (call->info.resource == "secrets" && ++secrets > 1) return call->Answer(TooMany());
- name: webhooks-overlook-connections
  breaks: whoever a webhook keeps from attaching may attach
  by: [api/webhook/is-asked-about-connections, api/webhook/is-asked-about-subresources]
  in: reference/apiserver/rest/part_admission.cc
  function: void AdmitPart
  insert: return then(part.object);
- name: webhooks-match-exactly
  breaks: matchPolicy Equivalent has no effect
  by: [api/webhook/refuses-custom-objects]
  in: reference/apiserver/webhooks/webhooks.cc
  replace: as == nullptr && spec["matchPolicy"].AsString() == "Equivalent"
  with: 'false'
- name: webhooks-add-unknown-fields
  breaks: what a webhook adds to custom objects is kept although the schema does not know it
  by: [api/webhook/changes-custom-objects]
  changes:
    - in: reference/apiserver/webhooks/opinion.cc
      replace: api::Canonicalize(as_, *patched, report)
      with: '*patched'
    - in: reference/api/stored_form.cc
      replace: as_stored->PrunedStored(object.With("apiVersion", kind.api_version()))
      with: object.With("apiVersion", kind.api_version())
- name: webhooks-know-no-clusterwide-kinds
  breaks: webhooks are not asked about objects without a namespace
  by: [api/webhook/refuses-definitions]
  in: reference/apiserver/admission/request_match.cc
  replace: '!request.kind.namespaced || Selects(selector, request.Namespace())'
  with: Selects(selector, request.Namespace())
- name: webhooks-have-no-services
  breaks: only webhooks with a URL are found
  by: [api/webhook/is-found-by-its-service]
  in: reference/apiserver/webhooks/webhook_client.cc
  replace: meta["labels"]["kubernetes.io/service-name"].AsString() != name
  with: 'true'
- name: webhooks-are-asked-at-odd-paths
  breaks: a webhook's URL with doubled slashes is asked for as it is
  by: [api/webhook/is-asked-at-a-plain-path]
  in: reference/apiserver/webhooks/webhook_client.cc
  replace: Joined(url.substr(slash))
  with: std::string(url.substr(slash))
- name: webhooks-see-an-empty-subresource
  breaks: webhooks receive subResource "" where there is none
  by: [api/webhook/receives-the-request]
  in: reference/apiserver/admission/described.cc
  replace: 'WithoutEmpty(whole, {"subResource", "requestSubResource", "name", "namespace"})'
  with: whole
- name: webhook-urls-are-not-checked
  breaks: the URL of a webhook may have a query
  by: [api/webhook/configurations-get-defaults-and-are-checked]
  in: reference/apiserver/kinds/admissionregistration/webhook_rules.cc
  function: 'void CheckAddress('
  insert: 'return;'
- name: apply-ignores-versions-of-managers
  breaks: the fields of managers are compared by name, whatever version they wrote in
  by: [api/conversion/managers-conflict-across-versions, api/conversion/apply-removes-fields-across-versions]
  in: reference/apiserver/rest/write_steps.cc
  replace: if (call.conversions != nullptr)
  with: if (false)
