// DELETE: one object, or all of a list.
#include <algorithm>

#include "reference/api/views/metadata.h"
#include "reference/apiserver/rest/body.h"
#include "reference/apiserver/rest/object_delete.h"
#include "reference/apiserver/rest/rest.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// A trial whose options take away the finalizers that the object waited for: upstream loses the object on the way.
bool IsLost(const Call& call, const Outcome& outcome) {
  return outcome.deleted && call.dry_run() && !outcome.object["metadata"]["finalizers"].empty();
}

ApiStatus Deleted(const api::Kind& kind, const Value& object) {
  return ApiStatus::Success().WithDetails(kind.gvk.group, kind.plural, object["metadata"]["name"].AsString(),
                                          object["metadata"]["uid"].AsString());
}

void WarnOfOrphans(const SharedCall& call, const DeleteOptions& options) {
  const std::string_view warning = HooksOf(*call->kind).orphan_warning;
  if (!warning.empty() && options.propagation == Propagation::kDefault) call->warnings.emplace_back(warning);
}

// Deletes all at once; the answer is the list as it was, when the last one is done. One that somebody else deleted
// meanwhile is no error.
void DeleteItems(Backend& backend, const SharedCall& call, const DeleteOptions& options,
                 const std::shared_ptr<ListPage>& page) {
  if (page->items.empty()) return call->AnswerList(*page, backend.env.Wall());
  struct Progress {
    size_t left = 0;
    ApiStatus failure;
  };
  auto progress = std::make_shared<Progress>();
  progress->left = page->items.size();
  for (const Value& item : page->items) {
    const Value& meta = item["metadata"];
    const ObjectKey key{call->kind, meta["namespace"].str(), meta["name"].str()};
    const std::shared_ptr<Reviews> reviews = backend.ReviewsOf(*call);
    const auto decide = [&backend, call, options, reviews](const Value& current) -> ApiResult<Decision> {
      if (current.is_null()) return Decision::Keep(current);
      HookContext context = backend.ContextOf(call);
      context.reviews = reviews.get();
      return DecideDelete(context, *call->kind, options, current);
    };
    StoreOptions store{.dry_run = options.dry_run};
    if (reviews != nullptr) {
      store.wait = [reviews](runtime::Task again) { return reviews->WaitFor(std::move(again)); };
    }
    backend.storage.Modify(key, decide, store,
                           backend.alive.Wrap([&backend, call, page, progress](const ApiResult<Outcome>& outcome) {
                             if (!outcome.ok()) progress->failure = outcome.error();
                             if (--progress->left > 0) return;
                             if (!progress->failure.ok()) return call->Answer(progress->failure);
                             call->AnswerList(*page, backend.env.Wall());
                           }));
  }
}

}  // namespace

void DeleteResource(Backend& backend, const SharedCall& call) {
  ApiResult<Value> body = ReadDeleteOptions(*call, backend.registry);
  if (!body.ok()) return call->Answer(body.error());
  ApiResult<DeleteOptions> options = DeleteOptions::Parse(call->request, *body);
  if (!options.ok()) return call->Answer(options.error());
  const auto decide = [&backend, call, options = *options](const Value& current) -> ApiResult<Decision> {
    const api::Kind& kind = *call->kind;
    if (current.is_null()) return ApiStatus::NotFound(kind.gvk.group, kind.plural, call->info.name);
    return DecideDelete(backend.ContextOf(call), kind, options, current);
  };
  const auto answer = [&backend, call, cascades = options->cascades](const ApiResult<Outcome>& outcome) {
    if (!outcome.ok()) return call->Answer(outcome.error());
    const api::Kind& kind = *call->kind;
    if (IsLost(*call, *outcome)) {
      return call->AnswerObject(200, kind, api::Obj({{"apiVersion", kind.api_version()}, {"kind", kind.gvk.kind}}),
                                backend.env.Wall());
    }
    if (outcome->deleted && !HooksOf(*call->kind).returns_deleted)
      return call->Answer(Deleted(*call->kind, outcome->object));
    const int code = !outcome->deleted && cascades ? 202 : 200;
    call->AnswerObject(code, *call->kind, outcome->object, backend.env.Wall());
  };
  call->dry_run_by_options = options->dry_run;
  WarnOfOrphans(call, *options);
  backend.Modify(call, decide, answer);
}

void DeleteCollection(Backend& backend, const SharedCall& call) {
  ApiResult<Selection> selection = Selection::Parse(*call->kind, call->info.ns, call->request);
  if (!selection.ok()) return call->Answer(selection.error());
  ApiResult<Value> body = ReadDeleteOptions(*call, backend.registry);
  if (!body.ok()) return call->Answer(body.error());
  ApiResult<DeleteOptions> options = DeleteOptions::Parse(call->request, *body);
  if (!options.ok()) return call->Answer(options.error());
  ApiResult<ListOptions> list = ListOptions::Parse(call->request);
  if (!list.ok()) return call->Answer(list.error());
  call->dry_run_by_options = options->dry_run;
  WarnOfOrphans(call, *options);
  backend.lister.List(*selection, *list,
                      backend.alive.Wrap([&backend, call, options = *options](ApiResult<ListPage> page) {
                        if (!page.ok()) return call->Answer(page.error());
                        DeleteItems(backend, call, options, std::make_shared<ListPage>(std::move(*page)));
                      }));
}

}  // namespace kp::apiserver
