#include "chaos/kubernetes/derived/vocabulary.h"

#include <bit>

#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::hunt {

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedHuntVocabulary();

namespace {

using api::Obj;
using api::Value;

Value Mapped(const Value& value, const std::function<Value(const Value&)>& change) {
  Value mapped = value;
  for (const auto& [key, member] : value.members()) mapped = mapped.With(key.text(), Mapped(member, change));
  for (size_t i = 0; i < value.items().size(); ++i) mapped = mapped.WithItem(i, Mapped(value[i], change));
  return change(mapped);
}

// Returns null if the object has no pod spec.
Value AtPodSpec(const Value& object, const Value& patch) {
  if (object.Has("containers")) return patch;
  for (const auto& [key, member] : object.members()) {
    if (const Value below = AtPodSpec(member, patch); !below.is_null()) return Value().With(key.text(), below);
  }
  return {};
}

std::vector<Value> FeaturesFor(const Value& recorded, const std::string& kind, const Value& object) {
  const auto own = recorded[kind]["features"].items();
  std::vector<Value> features(own.begin(), own.end());
  if (AtPodSpec(object, true).is_null()) return features;
  // The features of pods are many, and must not crowd out those of the kind itself.
  for (int copies = 0; copies < 2; ++copies) features.insert(features.end(), own.begin(), own.end());
  for (const Value& feature : recorded["PodSpec"]["features"].items()) features.push_back(AtPodSpec(object, feature));
  for (const Value& feature : recorded["Container"]["features"].items()) {
    const Value container = feature.With("name", "main").With("image", "example.test/main:1");
    features.push_back(AtPodSpec(object, Obj({{"containers", api::Arr({container})}})));
  }
  return features;
}

// Removes the candidates of which the server refuses each object that `make` returns.
void KeepValid(Arena& arena, const std::string& ns, std::vector<Value>& candidates,
               const std::function<std::vector<Value>(const Value&)>& make) {
  std::map<std::string, bool> valid;
  for (const Value& candidate : candidates) {
    const auto [place, is_new] = valid.emplace(api::ToJson(candidate), false);
    for (const Value& object : is_new ? make(candidate) : std::vector<Value>()) {
      const Value named =
          Connected(Confined(object), "web", [](const auto&) { return "web"; }).With({"metadata", "name"}, "web");
      arena.calls().Send(
          {"POST", *arena.calls().CollectionOf(object, ns) + "?dryRun=All", Replaced(named, kOwnNamespace, ns)},
          [place = place](const Response& response) {
            // Admission refuses a pod while the objects that it names are missing.
            place->second |= response.ok() || response.status == 403;
          });
    }
  }
  arena.calls().Finish();
  std::erase_if(candidates, [&](const Value& candidate) { return !valid.at(api::ToJson(candidate)); });
}

}  // namespace

std::string NameOfObject(bool is_namespaced, size_t number) {
  const std::string stem = is_namespaced ? "web" : std::string(kOwnNamespace);
  return number == 0 ? stem : stem + "-" + std::string(number, 'b');
}

Value Confined(const Value& object) {
  const Value confined = Mapped(object, [](const Value& part) {
    if (part.Has("containers")) return part.With("nodeSelector", Obj({{kOwnerLabel, kOwnNamespace}}));
    return part.Has("accessModes") || part.Has("storageClassName") ? part.With("storageClassName", kOwnNamespace)
                                                                   : part;
  });
  return object["kind"].AsString() == "ResourceSlice" ? confined.With({"spec", "nodeName"}, kOwnNamespace) : confined;
}

Value Connected(const Value& value, const std::string& label,
                const std::function<std::string(const std::string&)>& name_of) {
  return Mapped(value, [&](const Value& part) -> Value {
    const std::string_view text = part.AsString();
    if (text == "@label") return label;
    return text.size() > 1 && text[0] == '@' && text[1] >= 'A' && text[1] <= 'Z'
               ? Value(name_of(std::string(text.substr(1))))
               : part;
  });
}

Vocabulary LoadVocabulary(Arena& arena) {
  const Value recorded = *api::ParseJson(EmbeddedHuntVocabulary()[0].second);
  const std::string ns = arena.OpenNamespace({.node_capacity = 0});
  Calls& calls = arena.calls();
  calls.Finish();
  Vocabulary vocabulary;
  for (const auto& [name, entry] : recorded.members()) {
    const std::string kind(name.text());
    KindVocabulary words{std::vector<Value>(entry["objects"].items().begin(), entry["objects"].items().end())};
    std::erase_if(words.objects, [&](const Value& object) { return !calls.CollectionOf(object, ns); });
    KeepValid(arena, ns, words.objects, [](const Value& object) { return std::vector{object}; });
    if (words.objects.empty()) continue;
    words.features = FeaturesFor(recorded, kind, words.objects.front());
    KeepValid(arena, ns, words.features, [&](const Value& feature) {
      // Many features need another one, such as a completion mode.
      std::vector<Value> objects;
      const size_t tried = api::ToJson(feature).find("\"template\"") == std::string::npos ? words.objects.size() : 1;
      for (size_t i = 0; i < tried; i += 3) objects.push_back(api::ApplyMergePatch(words.objects[i], feature));
      return objects;
    });
    for (const auto& [other, tests] : entry["beside"].members())
      words.beside.insert(words.beside.end(), std::bit_width(static_cast<uint64_t>(tests.AsInt())),
                          std::string(other.text()));
    words.is_namespaced = calls.IsNamespaced(words.objects.front());
    const std::string collection = *calls.CollectionOf(words.objects.front(), ns);
    words.has_scale = calls.offered().contains(collection.substr(collection.rfind('/') + 1) + "/scale");
    vocabulary[kind] = words;
  }
  for (auto& [kind, words] : vocabulary)
    std::erase_if(words.beside, [&](const std::string& other) { return !vocabulary.contains(other); });
  arena.CloseNamespace(ns);
  return vocabulary;
}

}  // namespace kp::hunt
