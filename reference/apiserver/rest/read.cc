// GET: one object, or a list.
#include "reference/apiserver/custom/conversion.h"
#include "reference/apiserver/rest/rest.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

ApiStatus CheckStoredVersions(const api::Kind& kind, const ListPage& page) {
  if (api::CustomMessageOf(kind) == nullptr) return {};
  for (const Value& item : page.items) {
    if (ApiStatus status = CheckStoredVersion(kind, item); !status.ok()) return status;
  }
  return {};
}

void GetNotOlderThan(Backend& backend, const SharedCall& call, int64_t revision) {
  const ObjectKey key = KeyOf(*call);
  Selection one{.kind = key.kind, .ns = key.ns, .labels = {}, .fields = {}};
  one.fields = *api::FieldSelector::Parse("metadata.name=" + key.name);
  const ListOptions options{.freshness = Freshness::kNotOlderThan, .revision = revision, .limit = 0, .from = {}};
  const auto answer = [&backend, call, key](const ApiResult<ListPage>& page) {
    if (!page.ok()) return call->Answer(page.error());
    if (page->items.empty()) {
      return call->Answer(ApiStatus::NotFound(key.kind->gvk.group, key.kind->plural, key.name));
    }
    if (ApiStatus status = CheckStoredVersions(*key.kind, *page); !status.ok()) return call->Answer(status);
    call->AnswerObject(200, *key.kind, page->items[0], backend.env.Wall());
  };
  backend.lister.ListOnceThere(one, options, backend.alive.Wrap(answer));
}

}  // namespace

void GetResource(Backend& backend, const SharedCall& call) {
  const ApiResult<int64_t> revision = ParseResourceVersion(call->request.Query("resourceVersion"));
  if (!revision.ok()) return call->Answer(revision.error());
  if (*revision > 0) return GetNotOlderThan(backend, call, *revision);
  const ObjectKey key = KeyOf(*call);
  const WatchCache::Entry* cached = backend.storage.Cache(*key.kind).Find(key.CacheKey());
  const bool is_known =
      ConversionOf(*key.kind) == nullptr || (cached && ConversionOf(*key.kind)->Knows(*key.kind, {cached->object}));
  if (call->request.Query("resourceVersion") == "0" && cached && is_known &&
      CheckStoredVersion(*key.kind, cached->object).ok()) {
    return call->AnswerObject(200, *key.kind, cached->object, backend.env.Wall());
  }
  backend.storage.Get(key, backend.alive.Wrap([&backend, call](const ApiResult<Value>& object) {
    if (!object.ok()) return call->Answer(object.error());
    call->AnswerObject(200, *call->kind, *object, backend.env.Wall());
  }));
}

void ListResource(Backend& backend, const SharedCall& call) {
  const ApiResult<Selection> selection = Selection::Parse(*call->kind, call->info.ns, call->request);
  if (!selection.ok()) return call->Answer(selection.error());
  const ApiResult<ListOptions> options = ListOptions::Parse(call->request);
  if (!options.ok()) return call->Answer(options.error());
  backend.lister.ListOnceThere(*selection, *options,
                               backend.alive.Wrap([&backend, call](const ApiResult<ListPage>& page) {
                                 if (!page.ok()) return call->Answer(page.error());
                                 if (ApiStatus status = CheckStoredVersions(*call->kind, *page); !status.ok())
                                   return call->Answer(status);
                                 call->AnswerList(*page, backend.env.Wall(), &backend.encoded_items);
                               }));
}

}  // namespace kp::apiserver
