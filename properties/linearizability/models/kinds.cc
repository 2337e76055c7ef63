#include "properties/linearizability/models/kinds.h"

#include <charconv>

#include "properties/linearizability/models/etcd_kv.h"
#include "reference/api/codecs/json.h"

namespace kp::linearizability {

namespace {

constexpr std::string_view kSemaphore = "semaphore";
constexpr std::string_view kKnossos = "knossos-register";
constexpr std::string_view kMulti = "multi-register";

Result<ModelKind> FindSemaphore(std::string_view argument) {
  uint32_t permits = 0;
  auto [end, error] = std::from_chars(argument.data(), argument.data() + argument.size(), permits);
  if (error != std::errc() || end != argument.data() + argument.size() || permits == 0) {
    return Status(Code::kInvalidArgument, "a semaphore needs the number of permits, for example semaphore:3");
  }
  return ModelKind{"semaphore:" + std::to_string(permits), "", true, [permits] { return MakeSemaphore(permits); }};
}

ModelKind RegisterKind(std::string name, std::string summary, const RegisterOptions& options) {
  return {std::move(name), std::move(summary), true, [options] { return MakeRegister(options); },
          [options](const std::vector<history::Operation>& operations) { return GuessRegister(operations, options); }};
}

ModelKind MultiRegisterKind(std::string name, std::string summary, const api::Value& initial) {
  return {std::move(name), std::move(summary), false, [initial] { return MakeMultiRegister(initial); }};
}

// "register:0": the value as JSON, or as text.
Result<ModelKind> FindRegister(const std::string& name, std::string_view argument) {
  if (argument.empty()) return Status(Code::kInvalidArgument, "expected the register's initial value: " + name + ":0");
  const Result<api::Value> parsed = api::ParseJson(argument);
  const api::Value value = parsed.ok() ? *parsed : api::Value(argument);
  std::string whole = name + ":" + std::string(argument);
  if (name == kMulti) return MultiRegisterKind(std::move(whole), "", value);
  return RegisterKind(std::move(whole), "", {.initial = value, .null_is_unknown = name == kKnossos});
}

}  // namespace

const std::vector<ModelKind>& ModelKinds() {
  static const std::vector<ModelKind> kinds = {
      RegisterKind("register",
                   "read -> V, write V, cas [OLD, NEW] (-> false: rejected); null at first, 0 with register:0", {}),
      RegisterKind("cas-register", "the same, under Jepsen's name", {}),
      RegisterKind(std::string(kKnossos), "the same, but a read of null fits any value, as in Knossos",
                   {.null_is_unknown = true}),
      MultiRegisterKind(std::string(kMulti),
                        "txn [[\"r\", K, null], [\"w\", K, V]] -> the same with what was read; null of Knossos' "
                        "\"read\" fits any value; null at first, else multi-register:0 or multi-register:{\"x\":0}",
                        {}),
      {"kv", "get -> TEXT, put TEXT, append TEXT; \"\" at first", true, MakeKv, GuessKv},
      {"etcd-kv", "put, delete, range and txn with revisions, as in etcd's responses", false, MakeEtcdKv, GuessEtcdKv},
      {"append-list", "append V, read -> [V, ...]", true, MakeList, GuessList},
      {"set", "add V, remove V, contains V -> BOOL, read -> [V, ...]", true, MakeSet, GuessSet, PartsOfSet},
      {"counter", "add N, read -> N; 0 at first", true, MakeCounter},
      {"fifo-queue", "enqueue V, dequeue -> V or null", true, MakeFifoQueue, GuessFifoQueue},
      {"unordered-queue", "enqueue V, dequeue -> V or null", true, MakeUnorderedQueue, GuessUnorderedQueue},
      {"priority-queue", "enqueue V, dequeue -> the least V or null", true, MakePriorityQueue},
      {"stack", "push V, pop -> V or null", true, MakeStack, GuessStack},
      {"mutex", "acquire, release (-> false: rejected, as by other locks)", true, MakeMutex},
      {"owned-mutex", "acquire OWNER, release OWNER", true, MakeOwnedMutex},
      {"fenced-mutex", "acquire OWNER -> TOKEN, release OWNER; tokens increase", true, MakeFencedMutex,
       GuessFencedMutex},
      {"semaphore", "acquire N, release N; semaphore:3 has 3 permits", true, [] { return MakeSemaphore(1); }},
  };
  return kinds;
}

Result<ModelKind> FindModel(std::string_view name) {
  if (name.starts_with(kSemaphore) && name.size() > kSemaphore.size() && name[kSemaphore.size()] == ':') {
    return FindSemaphore(name.substr(kSemaphore.size() + 1));
  }
  const size_t colon = name.find(':');
  if (colon != std::string_view::npos && name.substr(0, colon).ends_with("register")) {
    const Result<ModelKind> plain = FindModel(name.substr(0, colon));
    if (plain.ok()) return FindRegister(plain->name, name.substr(colon + 1));
  }
  std::string names;
  for (const ModelKind& kind : ModelKinds()) {
    if (kind.name == name) return kind;
    names += (names.empty() ? "" : ", ") + kind.name;
  }
  return Status(Code::kInvalidArgument, "unknown model \"" + std::string(name) + "\"; expected one of: " + names);
}

}  // namespace kp::linearizability
