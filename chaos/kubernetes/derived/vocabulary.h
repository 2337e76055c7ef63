// The objects and the changes from which derived trials are made. They come from the requests of the catalogue's tests
// (distill.py), and only those are kept that the server under test accepts.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "chaos/kubernetes/arena.h"

namespace kp::hunt {

struct KindVocabulary {
  std::vector<api::Value> objects;   // without a name
  std::vector<api::Value> features;  // JSON merge patches
  std::vector<std::string> beside;   // kinds, the more often the more tests create both
  bool is_namespaced = true;
  bool has_scale = false;
};
using Vocabulary = std::map<std::string, KindVocabulary>;

// Asks the server by discovery and with dry runs.
Vocabulary LoadVocabulary(Arena& arena);

// The first object of each kind has the same name, so that those which belong together by name do.
std::string NameOfObject(bool is_namespaced, size_t number);
// Keeps the pods and the volumes of an object or a patch to the trial's own nodes and StorageClass.
api::Value Confined(const api::Value& object);
// Replaces "@label" and each "@KIND".
api::Value Connected(const api::Value& value, const std::string& label,
                     const std::function<std::string(const std::string& kind)>& name_of);

}  // namespace kp::hunt
