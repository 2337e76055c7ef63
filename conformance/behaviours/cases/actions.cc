#include "conformance/behaviours/cases/actions.h"

#include <algorithm>

#include "conformance/behaviours/pods/run_in.h"
#include "conformance/cases.h"
#include "conformance/guest/conversion_end.h"
#include "conformance/test_image.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/api/schema.h"
#include "reference/base/strings.h"

namespace kp::conformance::cases {
namespace {

// Controllers write the status of an object while a step reads and replaces it.
constexpr int kMostConflicts = 20;

std::vector<std::string> WordsOf(const Value& list) {
  std::vector<std::string> words;
  for (const Value& word : list.items()) words.push_back(word.is_string() ? word.str() : api::ToJson(word));
  return words;
}

// Gives each container with the image "test" the test image, and its pod what it needs to pull that image.
Value WithTestImage(const Value& value) {
  if (value.is_array()) {
    std::vector<Value> items;
    for (const Value& item : value.items()) items.push_back(WithTestImage(item));
    return Value::Array(std::move(items));
  }
  if (value["image"] == Value("test")) {
    const Value container = TestContainer(value["name"].str(), WordsOf(value["args"]));
    return api::ApplyMergePatch(container, value.Without("image").Without("args"));
  }
  Value result = value;
  for (const auto& [key, member] : value.members()) result = result.With(key.text(), WithTestImage(member));
  const bool is_pod = value["containers"].is_array() && result["containers"] != value["containers"];
  const Value additions = is_pod ? TestPodSpec(Value()).Without("containers") : Value();
  for (const auto& [key, member] : additions.members()) {
    if (!result.Has(key.text())) result = result.With(key.text(), member);
  }
  return result;
}

const api::Kind* BuiltinKind(std::string_view name, std::string_view api_version) {
  const api::Kind* found = nullptr;
  for (const api::Kind* kind : api::BuiltinRegistry().kinds()) {
    if (!kind->served || kind->gvk.kind != name) continue;
    if (!api_version.empty() && kind->api_version() != api_version) continue;
    const bool is_newer = found != nullptr && found->gvk.group == kind->gvk.group && kind->gvk.version == "v2";
    if (found == nullptr || is_newer) found = kind;
  }
  return found;
}

client::WriteOptions OptionsOf(const Value& step) {
  return {.dry_run = step["dry"].AsBool(), .field_manager = step["manager"].str(), .force = step["force"].AsBool()};
}

client::DeleteOptions DeleteOptionsOf(const Value& step) {
  using enum client::Propagation;
  const std::string_view name = step["propagation"].AsString();
  return {name == "Background"   ? kBackground
          : name == "Foreground" ? kForeground
          : name == "Orphan"     ? kOrphan
                                 : kDefault,
          step["grace"].AsInt(-1)};
}

// `answer` has the members of a response. Its `patch` is a JSON patch, and `delay` and `httpStatus` are for the server.
WebhookAnswer ReviewWith(const Value& question, const Value& answer) {
  Value response = answer.Without("delay").Without("httpStatus");
  if (!response.Has("uid")) response = response.With("uid", question["request"]["uid"]);
  if (answer["patch"].is_array())
    response = response.With("patchType", "JSONPatch").With("patch", Base64Encode(api::ToJson(answer["patch"])));
  WebhookAnswer review = WebhookAnswer::Of(
      Obj({{"apiVersion", question["apiVersion"]}, {"kind", question["kind"]}, {"response", response}}));
  review.status = static_cast<int>(answer["httpStatus"].AsInt(200));
  if (const Result<Duration> delay = ParseDuration(answer["delay"].AsString()); delay.ok()) review.delay = *delay;
  return review;
}

}  // namespace

Actions::~Actions() {
  if (webhooks_.empty() && peers_.empty()) return;
  for (const std::string& name : definitions_) EndConversion(t_.cluster(), name);
}

Context::ApiResult Actions::Do(const Value& step) {
  const std::string_view verb = VerbOf(step);
  const std::string argument = step[verb].str();
  if (verb == "request") return requests_.Send(argument, step.With("body", WithTestImage(step["body"])));
  if (verb == "server" || verb == "plugin" || verb == "registry") {
    const auto start = verb == "server" ? StartServer : verb == "plugin" ? StartPlugin : StartRegistry;
    peers_.push_back(start(t_, variables_, own_, step));
    return Value();
  }
  if (verb == "webhook") StartWebhook(step);
  if (verb == "sleep") {
    const Result<Duration> time = ParseDuration(argument);
    if (!time.ok()) t_.Fail("sleep: " + time.status().message());
    t_.Sleep(*time);
  }
  if (verb.empty() || verb == "webhook" || verb == "sleep") return Value();
  const Target target = TargetOf(step);
  if (verb == "create") return Create(target, step);
  if (verb == "update") return Update(target, step);
  if (verb == "patch") return Patch(target, step);
  if (verb == "get") return t_.GetAt(target.ref);
  if (verb == "list") return t_.ListAt(target.ref, {step["labels"].str(), step["fields"].str()});
  if (verb == "delete") return t_.DeleteAt(target.ref, DeleteOptionsOf(step));
  if (verb == "logs") return Logs(target, step);
  if (verb == "watch") {
    Watch(target, step);
    return Value();
  }
  std::vector<std::string> command = WordsOf(step["run"]);
  command.insert(command.begin(), "/testpod");
  if (IsBusybox(TestImage())) t_.NotApplicable("needs the test image; a busybox lacks its commands");
  return RunIn(t_, target.ref.name, std::string(step["container"].AsString("c")), command, step["input"].str());
}

// The argument of the verb is KIND[/NAME[/SUBRESOURCE]].
Actions::Target Actions::TargetOf(const Value& step) {
  std::vector<std::string_view> parts = Split(step[VerbOf(step)].AsString(), '/');
  parts.resize(3);
  const std::string kind(parts[0]);
  const std::string api_version = step["apiVersion"].str();
  client::Resource resource;
  if (const auto custom = custom_kinds_.find(kind); custom != custom_kinds_.end()) {
    resource = custom->second;
    if (!api_version.empty()) resource.version = api_version.substr(api_version.find('/') + 1);
  } else if (const api::Kind* builtin = BuiltinKind(kind, api_version)) {
    resource = {builtin->gvk.group, builtin->gvk.version, builtin->plural, builtin->namespaced};
  } else {
    t_.Fail("the test names the unknown kind " + Quote(kind));
  }
  const std::string ns = !resource.namespaced ? "" : step.Has("in") ? step["in"].str() : t_.ns();
  return {{resource, ns, std::string(parts[1]), std::string(parts[2])}, kind};
}

Value Actions::ObjectFor(const Target& target, const Value& step, const Value& base) const {
  Value object = base;
  if (target.ref.subresource.empty()) {
    object = object.With("apiVersion", target.ref.resource.GroupVersion()).With("kind", target.kind);
    if (!target.ref.name.empty()) object = object.With({"metadata", "name"}, target.ref.name);
  }
  const Value changes = step["with"].is_array() ? step["with"] : Arr({step["with"]});
  for (const Value& change : changes.items()) object = Changed(object, change);
  return WithTestImage(object);
}

Context::ApiResult Actions::Create(const Target& target, const Value& step) {
  const client::ObjectRef& ref = target.ref;
  if (!ref.subresource.empty()) return t_.CreateAt(ref, ObjectFor(target, step, step["from"]), OptionsOf(step));
  const Result<Value> sample = variables_.Filled(BuiltinCases().samples[target.kind]);
  if (!sample.ok()) t_.Fail(sample.status().message());
  const Value object = ObjectFor(target, step, step.Has("from") ? step["from"] : *sample);
  const bool is_stored = !step["dry"].AsBool() && !target.kind.ends_with("Review");
  const bool is_own = ref.resource.namespaced ? ref.ns == t_.ns() || ref.ns.starts_with(own_)
                                              : api::ToJson(object["metadata"]).find(own_) != std::string::npos;
  if (is_stored && !is_own && IsRemote(t_) && !t_.cluster().Has("disruption"))
    t_.NotApplicable("would create a " + target.kind + " without the run's mark; --allow-disruptive allows it");
  const Context::ApiResult made = t_.CreateAt({ref.resource, ref.ns, "", ""}, object, OptionsOf(step));
  if (!made.ok() || !is_stored) return made;
  if (!ref.resource.namespaced || !is_own) t_.DeleteAtEnd(client::RefTo(ref.resource, *made));
  if (ref.resource == client::kCustomResourceDefinitions) {
    definitions_.push_back(NameOf(*made));
    LearnKind(*made);
  }
  if (ref.resource == client::kNamespaces) {
    t_.Eventually("the namespace has its default ServiceAccount", [&] {
      return t_.GetAt({client::kServiceAccounts, NameOf(*made), "default", ""}).ok();
    });
  }
  return made;
}

// Waits until the kind is served, unless the API server has rejected its names or no version is served.
void Actions::LearnKind(const Value& definition) {
  const Value& spec = definition["spec"];
  const auto versions = spec["versions"].items();
  const Value* served = std::ranges::find_if(versions, [](const Value& each) { return each["served"].AsBool(); });
  if (served == versions.end()) return;
  const client::Resource resource{spec["group"].str(), (*served)["name"].str(), spec["names"]["plural"].str(),
                                  spec["scope"] == Value("Namespaced")};
  t_.Eventually("the custom resource is served", [&] {
    const Value now = t_.MustGet(client::kCustomResourceDefinitions, NameOf(definition));
    if (ConditionOf(now, "NamesAccepted")["status"] == Value("False")) return true;
    if (ConditionOf(now, "Established")["status"] != Value("True") || !t_.List(resource).ok()) return false;
    custom_kinds_[spec["names"]["kind"].str()] = resource;
    return true;
  });
}

Context::ApiResult Actions::Update(const Target& target, const Value& step) {
  const client::ObjectRef& ref = target.ref;
  const bool is_whole = ref.subresource != "scale";
  for (int conflicts = 0;; ++conflicts) {
    const Context::ApiResult stored =
        step.Has("from") ? step["from"] : t_.GetAt({ref.resource, ref.ns, ref.name, is_whole ? "" : ref.subresource});
    if (!stored.ok()) return stored;
    const Value object = ObjectFor(target, step, *stored);
    const Context::ApiResult result = t_.UpdateAt(ref, object, OptionsOf(step));
    const bool has_read_version = !step.Has("from") && VersionOf(object) == VersionOf(*stored);
    if (result.ok() || result.error().code() != 409 || !has_read_version || conflicts == kMostConflicts) return result;
  }
}

Context::ApiResult Actions::Patch(const Target& target, const Value& step) {
  using enum client::PatchType;
  const std::string_view type = step["type"].AsString();
  client::WriteOptions options = OptionsOf(step);
  if (type != "apply") {
    const client::PatchType other = step["body"].is_array() ? kJson : type == "strategic" ? kStrategic : kMerge;
    return t_.PatchAt(target.ref, other, WithTestImage(step["body"]), options);
  }
  if (options.field_manager.empty()) options.field_manager = "test";
  const Target whole{{target.ref.resource, target.ref.ns, target.ref.name, ""}, target.kind};
  return t_.PatchAt(target.ref, kApply, ObjectFor(whole, step, step["body"]), options);
}

Context::ApiResult Actions::Logs(const Target& target, const Value& step) {
  const std::string query = "/log?container=" + std::string(step["container"].AsString("c"));
  const Context::ApiResult answer =
      requests_.Send("GET " + client::PathOf(target.ref) + query, Obj({{"accept", "*/*"}}));
  if (!answer.ok() || (*answer)["status"].AsInt() < 400) return answer;
  return api::ApiStatus(static_cast<int>((*answer)["status"].AsInt()), "Unknown", (*answer)["text"].str());
}

void Actions::Watch(const Target& target, const Value& step) {
  const std::string fields = target.ref.name.empty() ? step["fields"].str() : "metadata.name=" + target.ref.name;
  const Watcher* watcher = watchers_.emplace_back(t_.Watch(target.ref.resource, {step["labels"].str(), fields})).get();
  variables_.SetReader(step["save"].str(), [watcher] {
    constexpr std::string_view kTypes[] = {"ADDED", "MODIFIED", "DELETED", "BOOKMARK", "ERROR"};
    std::vector<Value> events;
    for (const WatchRecord& event : watcher->events())
      events.push_back(Obj({{"type", kTypes[static_cast<size_t>(event.type)]}, {"object", event.object}}));
    return Value::Array(std::move(events));
  });
}

void Actions::StartWebhook(const Value& step) {
  Variables own;  // the others may send requests, which a server's callback must not do
  own.Set("own", own_);
  own.Set("ns", t_.ns());
  const OwnWebhook* webhook =
      &webhooks_.emplace_back(t_, [own, cel = step["answer"].str()](const Value& review) mutable {
        own.Set("request", review["request"]);
        const Result<Value> answer = own.Evaluate(cel);
        return answer.ok() ? ReviewWith(review, *answer) : Deny(review, Obj({{"message", answer.status().message()}}));
      });
  variables_.SetReader(step["webhook"].str(), [webhook] {
    const std::vector<Value> reviews(webhook->questions().begin(), webhook->questions().end());
    return Obj({{"clientConfig", webhook->ClientConfig("/hook")}, {"reviews", Value::Array(reviews)}});
  });
}

}  // namespace kp::conformance::cases
