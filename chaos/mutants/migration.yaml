- name: migration-writes-nothing
  breaks: a StorageVersionMigration succeeds without writing any object
  by: [api/migration/leaves-one-stored-version]
  in: reference/controllers/storage_migration.cc
  replace: if (client::VersionOf(object) > last) continue;
  with: if (client::VersionOf(object) > 0) continue;
- name: migration-waits-for-ever
  breaks: a migration of a resource that nobody serves never ends
  by: [api/migration/fails-for-what-is-not-served]
  in: reference/controllers/storage_migration.cc
  replace: if (left > Duration(0)) return plan.RequeueAfter(std::min<Duration>(left, 5s));
  with: return plan.RequeueAfter(5s);
- name: events-are-limited
  breaks: an API server takes only so many Events
  by: [api/event/neither-limited-nor-waited-for]
  in: reference/apiserver/kinds/core/event.cc
  function: FieldCauses ValidateCore
  insert: 'static int taken = 0; if (++taken > 100) return {api::InvalidCause("reason", "", "too many Events")};'
- name: model-has-one-pod
  breaks: metrics in the form of Heapster are those of one pod, however many are named
  by: [autoscaling/metrics/also-in-the-form-of-heapster]
  in: reference/apiserver/nodes/metrics_api.cc
  replace: if (entry != nullptr) objects.push_back(entry->object);
  with: if (entry != nullptr && objects.empty()) objects.push_back(entry->object);
