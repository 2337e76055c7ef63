- name: events-are-tried-once
  breaks: an event whose answer is lost is never told
  by: [pods/events/are-told-again-when-they-were-lost]
  in: reference/client/event_recorder.cc
  replace: attempt < kMostAttempts
  with: 'false'
- name: events-are-listed-backwards
  breaks: of two events of the same second, the later is listed first
  by: [pods/events/are-listed-as-they-happened]
  in: reference/client/event_recorder.cc
  replace: last_name_, 16
  with: INT64_MAX - last_name_, 16
- name: events-are-told-once
  breaks: what happens again after its event was deleted is told to nobody
  by: [apps/deployment/tells-again-when-its-events-are-gone]
  in: reference/client/event_recorder.cc
  replace: if (result.ok() || !result.error().IsNotFound()) return;
  with: return;
- name: informer-keeps-what-is-gone
  breaks: what was deleted while a watch was broken stays in the copy
  by: [gc/owner/deleted-while-the-watch-was-lost]
  properties: [properties/controllers/own-writes]
  in: reference/client/informer.cc
  replace: if (!stays) gone.push_back(key);
- name: informer-takes-a-namesake-for-the-object
  breaks: an object recreated under its name while a watch was lost counts as changed, and no handler sees the old one deleted
  by:
    - gc/owner/recreated-while-the-watch-was-lost
    - apps/replicaset/recreated-while-the-watch-was-lost
    - apps/deployment/recreated-while-the-watch-was-lost
    - services/slices/of-a-service-recreated-while-the-watch-was-lost
    - scheduling/retry/of-a-pod-recreated-while-the-watch-was-lost
    - storage/claim/is-released-by-a-pod-recreated-while-the-watch-was-lost
  in: reference/client/informer.cc
  replace: '&& MetadataView(now->second).Uid() == MetadataView(object).Uid()'
- name: informer-lists-once
  breaks: after an expired watch nobody learns what happened meanwhile
  by: [pods/deletion/of-a-pod-recreated-while-the-watch-was-lost]
  in: reference/client/informer.cc
  function: Informer::OnList
  after: backoff_ = Duration(0);
  insert: if (synced_) { Progressed(version); return Watch(); }
- name: informer-never-reconnects
  breaks: a watch whose connection broke is not opened again
  by: [scheduling/retry/of-a-pod-recreated-while-the-watch-was-lost]
  in: reference/client/informer.cc
  before: if (status.code() == 410) relist_ = true;
  insert: return;
