// GET with watch=true: streams the changes of a resource.
#include <algorithm>

#include "reference/api/stored_form.h"
#include "reference/apiserver/custom/conversion.h"
#include "reference/apiserver/rest/rest.h"
#include "reference/apiserver/rest/watch_socket.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// Watches that name no time live between these, so that they do not all end together.
constexpr int64_t kMinTimeoutSeconds = 1800;

void StartWatch(Backend& backend, const SharedCall& call, WatchRequest request) {
  const auto responder = ResponderOfWatch(backend.env, *call);
  if (!responder.ok()) return call->Answer(responder.error());
  request.form.messages = *responder != call->responder;
  request.own_headers = call->OwnHeaders();
  const api::CustomMessage* custom = api::CustomMessageOf(*call->kind);
  const std::string_view deprecation = custom == nullptr ? DeprecationOf(*call->kind) : call->custom_deprecation;
  if (!deprecation.empty()) request.warning = WarningHeader(deprecation);
  const uint64_t id = ++backend.last_watch;
  WatchCache& cache = backend.storage.Cache(*call->kind);
  // The record ends with the stream. A custom kind lasts as long as the responders of its requests.
  auto end = backend.alive.Wrap([&backend, id, custom, lasting = call->responder, audit = call->audit] {
    if (custom != nullptr) custom->watches.erase(id);
    backend.watches.erase(id);
  });
  auto stream = std::make_unique<WatchStream>(backend.env, cache, std::move(request), *responder, std::move(end));
  WatchStream* started = stream.get();
  backend.watches[id] = std::move(stream);
  if (custom != nullptr) custom->watches[id] = [started] { started->OnLost(); };
  call->Begin(*responder == call->responder ? 200 : 101);
  started->Start();
}

}  // namespace

void WatchResource(Backend& backend, const SharedCall& call) {
  const transport::HttpRequest& http = call->request;
  // The path /watch/namespaces/NAME names a namespace, but that object is in none.
  ApiResult<Selection> selection = Selection::Parse(*call->kind, call->kind->namespaced ? call->info.ns : "", http);
  if (!selection.ok()) return call->Answer(selection.error());
  if (!call->info.name.empty()) {
    selection->fields = *api::FieldSelector::Parse("metadata.name=" + call->info.name);
  }
  // A number: Selection::Parse has read it.
  const ApiResult<std::optional<int64_t>> seconds = QueryNumber(http, "timeoutSeconds");
  ApiResult<int64_t> revision = ParseResourceVersion(http.Query("resourceVersion"));
  if (!revision.ok()) return call->Answer(revision.error());
  WatchRequest request{.selection = *selection, .form = call->form, .revision = *revision};
  request.bookmarks = QueryFlag(http, "allowWatchBookmarks");
  const std::string_view version = http.Query("resourceVersion");
  const bool streams_list = StreamsList(http);
  request.mark_initial_end = streams_list && request.bookmarks;
  request.timeout = std::chrono::seconds(
      seconds->value_or(0) > 0 ? **seconds : backend.random.Between(kMinTimeoutSeconds, 2 * kMinTimeoutSeconds));
  // false: the changes alone, whatever the version.
  const bool no_initial = http.HasQuery("sendInitialEvents") && !streams_list;
  if (*revision > 0 && !streams_list) return StartWatch(backend, call, std::move(request));
  ListOptions options{.revision = *revision};
  if (version == "0")
    options.freshness = Freshness::kAny;
  else if (*revision > 0)
    options.freshness = Freshness::kNotOlderThan;
  auto start = [&backend, call, request, no_initial](const ApiResult<ListPage>& page) mutable {
    if (!page.ok()) {
      request.failure = page.error();
      return StartWatch(backend, call, std::move(request));
    }
    request.revision = page->revision;
    if (!no_initial) request.initial = page->items;
    // What a webhook has converted is not known for ever.
    if (ConversionOf(*call->kind) != nullptr) {
      for (Value& object : request.initial) object = api::FromStoredForm(*call->kind, object);
    }
    StartWatch(backend, call, std::move(request));
  };
  backend.lister.ListOnceThere(request.selection, options, backend.alive.Wrap(std::move(start)));
}

}  // namespace kp::apiserver
