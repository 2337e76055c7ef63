#include "bindings/cli/up/watched_definitions.h"

#include <chrono>
#include <filesystem>

#include "fixtures/user/manifests.h"
#include "reference/client/resources.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

namespace fs = std::filesystem;
using api::Value;

constexpr Duration kBetweenLooks = 500ms;
constexpr Duration kBetweenQuestions = 20ms;
constexpr int kMostQuestions = 500;

// Nothing while the server has not looked at the names.
Value Condition(const Value& definition, std::string_view type) {
  for (const Value& condition : definition["status"]["conditions"].items()) {
    if (condition["type"] == Value(type)) return condition;
  }
  return {};
}

}  // namespace

WatchedDefinitions::WatchedDefinitions(runtime::Env& env, client::KubeClient& client, std::string folder, Tell tell)
    : env_(env), client_(client), folder_(std::move(folder)), tell_(std::move(tell)) {
  Look();
}

// A file that changes between two looks may still be being written, but for the first one.
void WatchedDefinitions::Look() {
  std::map<std::string, Stamp> now;
  for (const fs::path& path : ManifestsBelow(folder_)) {
    std::error_code gone;
    const Stamp stamp = {fs::last_write_time(path, gone).time_since_epoch().count(), fs::file_size(path, gone)};
    if (!gone) now[path] = stamp;
  }
  for (const auto& [path, stamp] : now) {
    const auto before = seen_.find(path);
    const bool still = !looked_ || (before != seen_.end() && before->second == stamp);
    const auto read = read_.find(path);
    if (!still || (read != read_.end() && read->second == stamp)) continue;
    read_[path] = stamp;
    Read(path);
  }
  seen_ = std::move(now);
  looked_ = true;
  env_.After(kBetweenLooks, WhileHere([this] { Look(); }));
}

void WatchedDefinitions::Read(const std::string& path) {
  const Result<std::string> text = ReadText(path);
  const auto definitions = text.ok() ? DefinitionsIn(*text) : text.status();
  if (!definitions.ok()) return tell_(path + ": " + definitions.status().message());
  for (const Value& definition : *definitions) {
    Value& applied = applied_[definition["metadata"]["name"].str()];
    if (applied == definition) continue;
    applied = definition;
    Apply(path, definition);
  }
}

void WatchedDefinitions::Apply(const std::string& path, const Value& definition) {
  ++waiting_;
  const std::string name = definition["metadata"]["name"].str();
  client_.Patch({client::kCustomResourceDefinitions, "", name, ""}, client::PatchType::kApply, definition,
                {.field_manager = "kubeproof", .force = true}, WhileHere([this, path, name](const auto& result) {
                  if (result.ok()) return Await(path, name, 0);
                  applied_.erase(name);
                  Done(path + ": " + result.error().message());
                }));
}

// Until clients can use the kind.
void WatchedDefinitions::Await(const std::string& path, const std::string& name, int times) {
  client_.Get({client::kCustomResourceDefinitions, "", name, ""},
              WhileHere([this, path, name, times](const auto& result) {
                const Value definition = result.ok() ? *result : Value();
                if (Condition(definition, "Established")["status"] == Value("True")) return Done("applied " + name);
                const Value names = Condition(definition, "NamesAccepted");
                if (names["status"] == Value("False")) return Done(path + ": " + names["message"].str());
                if (times == kMostQuestions) return Done(path + ": " + name + " is not served yet");
                env_.After(kBetweenQuestions, WhileHere([this, path, name, times] { Await(path, name, times + 1); }));
              }));
}

void WatchedDefinitions::Done(const std::string& line) {
  --waiting_;
  tell_(line);
}

}  // namespace kp::cli
