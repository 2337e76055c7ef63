#include "properties/checkers/kube/words.h"

#include <algorithm>
#include <charconv>

namespace kp::checkers::kube {

using api::Value;

int64_t NumberOf(const Value& version) {
  const std::string_view text = version.AsString();
  int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

int64_t VersionOf(const Value& object) { return NumberOf(object.At({"metadata", "resourceVersion"})); }

bool Selects(const Value& input, const Value& object) {
  const Value& metadata = object["metadata"];
  if (!input["name"].empty() && input["name"] != metadata["name"]) return false;
  return std::ranges::all_of(input["labels"].members(), [&](const api::Member& label) {
    return metadata["labels"].Get(label.key) == label.value;
  });
}

bool BeginsWithState(const Value& input) {
  return input["sendInitialEvents"].AsBool(NumberOf(input["resourceVersion"]) == 0);
}

bool EndsInitialEvents(const Value& event) {
  return event["type"] == Value("BOOKMARK") &&
         event.At({"object", "metadata", "annotations", "k8s.io/initial-events-end"}) == Value("true");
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
        // The object may only have stopped matching.
        if (type == "DELETED" && HasSelector(operation.input)) continue;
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
