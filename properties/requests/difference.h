// Where two answers differ, and which differences are known and why.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "properties/requests/request.h"
#include "properties/requests/servers.h"
#include "reference/api/value.h"

namespace kp::requests {

struct Difference {
  std::string at;           // "body.metadata.labels.app", "body.items[1].data"
  Both<api::Value> values;  // null where one has nothing
};

std::vector<Difference> Compare(const api::Value& first, const api::Value& second);

// "items.name" of "items[1].name".
std::string WithoutIndexes(std::string_view at);

// True if both servers did the same, and only their messages, the details of a refusal or their warnings differ.
bool DiffersInWordingOnly(const std::vector<Difference>& differences);

// The same for differences of one cause, mostly: what was asked, and what of the answers differs.
std::string Signature(const Request& request, const std::vector<Difference>& differences);

// A list of known differences. An entry has either `difference`, a signature, or `request`, how the request is printed
// (Describe), and `at`, a place or a list of places; `first` and `second` may say what the servers answer there.
// `answer` may say what the whole answer of the first is as JSON. `*` stands for any text.
class KnownDifferences {
 public:
  static Result<KnownDifferences> Parse(std::string_view yaml);

  // The reasons of the entries when they explain all of the differences; else none.
  std::vector<std::string> Explain(const Request& request, const std::vector<Difference>& differences,
                                   const api::Value& answer = {}) const;
  // The reason of the entry whose `difference` matches; "" if there is none.
  std::string ReasonOf(std::string_view signature) const;
  // Adds a source of reasons for signatures, which returns "" for one that it does not know.
  void Add(std::function<std::string(std::string_view)> source) { sources_.push_back(std::move(source)); }

 private:
  struct Entry {
    std::string difference;
    std::string request;
    std::vector<std::string> at;
    Both<std::string> texts;
    std::string answer;
    std::string reason;
  };
  static bool Explains(const Entry& entry, const std::string& request, const Difference& difference);
  std::vector<Entry> entries_;
  std::vector<std::function<std::string(std::string_view)>> sources_;
};

}  // namespace kp::requests
