#include "properties/checkers/kube/words.h"

#include <charconv>

namespace kp::checkers::kube {

using api::Value;

int64_t VersionOf(const Value& object) {
  const std::string_view text = object.At({"metadata", "resourceVersion"}).AsString();
  int64_t version = 0;
  std::from_chars(text.data(), text.data() + text.size(), version);
  return version;
}

std::string_view ResourceOf(std::string_view key) { return key.substr(0, key.find('/')); }

std::string KeyOf(std::string_view collection, const Value& object) {
  std::string key(ResourceOf(collection));
  const Value& metadata = object["metadata"];
  if (metadata["namespace"].is_string()) key += "/" + metadata["namespace"].str();
  return key + "/" + metadata["name"].str();
}

Log ReadLog(const std::vector<Operation>& operations) {
  Log log;
  auto add = [&](const Operation& operation, const Value& object, bool deleted) {
    const int64_t version = VersionOf(object);
    if (version == 0) return;
    // The items of a list of a built-in kind lack these two fields.
    const Value content = object.Without("apiVersion").Without("kind");
    log.Add(KeyOf(operation.key.AsString(), object),
            {.revision = version, .deleted = deleted, .value = content, .event = operation.completion});
  };
  for (const Operation& operation : operations) {
    if (operation.outcome != history::EventType::kOk) continue;
    const Value& output = operation.output;
    if (operation.function == "list") {
      for (const Value& item : output["items"].items()) add(operation, item, false);
    } else if (operation.function == "watch") {
      for (const Value& event : output["events"].items()) {
        const std::string_view type = event["type"].AsString();
        if (type != "BOOKMARK" && type != "ERROR") add(operation, event["object"], type == "DELETED");
      }
    } else if (operation.function != "delete" && operation.function != "run") {
      add(operation, output, false);
    }
  }
  log.Finish();
  return log;
}

}  // namespace kp::checkers::kube
