# The Pod Security Standards.
- name: standards-refuse-no-pods
  breaks: pods that break the level of their namespace are accepted
  by: [pods/standards/refuse-what-their-level-forbids]
  in: reference/apiserver/admission/pod_security.cc
  replace: return Judge(request, policy, pod, is_pod);
  with: return Judge(request, policy, pod, false);
- name: standards-are-always-the-latest
  breaks: the label for the version has no effect
  by: [pods/standards/follow-their-version, properties/admission/pod-security]
  in: reference/apiserver/admission/pod_security.cc
  replace: standard.minor = minor.value_or(PodStandard::kLatest);
- name: standards-ignore-templates
  breaks: nobody is warned of a workload whose pods will be refused
  by: [pods/standards/warn-of-templates]
  in: reference/apiserver/admission/pod_security.cc
  replace: const bool warns = labels.Has(std::string(kLabels) + "warn");
  with: const bool warns = true;
- name: standards-warn-of-no-pods
  breaks: the label warn has no effect
  by: [pods/standards/can-warn-only, properties/admission/pod-security]
  in: reference/apiserver/admission/pod_security.cc
  replace: const std::vector<PodViolation> found = violations(policy.warn);
  with: const std::vector<PodViolation> found;
- name: standards-accept-any-label
  breaks: a namespace can name a level that does not exist
  by: [pods/standards/have-known-levels-and-versions]
  in: reference/apiserver/admission/pod_security.cc
  replace: if (!policy.mistakes.empty() && policy.mistakes != old.mistakes)
  with: if (false)
- name: standards-forget-existing-pods
  breaks: a stricter level comes without a warning of pods that break it
  by: [pods/standards/warn-of-existing-pods]
  in: reference/apiserver/admission/pod_security.cc
  replace: WarnOfPods(request, policy.enforce, settings);
- name: standards-judge-every-update
  breaks: an old pod that breaks a new level cannot be labelled
  by: [pods/standards/judge-changes-of-images]
  in: reference/apiserver/admission/pod_security.cc
  replace: '!IsSignificant(request.object["spec"], request.old["spec"])'
  with: 'false'
