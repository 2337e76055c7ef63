// All names of a cluster and their records: what its DNS answers from.
//
// A change replaces the records of one Service; nothing else is looked at.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reference/addons/dns/message.h"
#include "reference/base/text_hash.h"

namespace kp::dns {

struct Answer {
  bool ours = true;  // false: some other server knows the name
  Rcode rcode = Rcode::kNoError;
  std::vector<Record> answers;
  std::vector<Record> authority;
  std::vector<Record> additional;
  // The last answer is a CNAME to this name, which is not ours.
  std::optional<Name> alias;
};

class Zone {
 public:
  explicit Zone(Name domain);  // cluster.local

  const Name& domain() const { return domain_; }
  // Of a Service by its key; none of a deleted one.
  void SetService(const std::string& key, std::vector<Record> records);
  // Its pods have names (chapter 2.6 of the specification).
  void AddNamespace(std::string_view name) { SetService(std::string(name), {NamespaceMark(name)}); }
  void RemoveNamespace(std::string_view name) { SetService(std::string(name), {}); }

  Answer Find(const Question& question) const;

  size_t names() const { return nodes_.size(); }
  void CheckInvariants() const;

 private:
  struct Entry {
    Record record;
    uint64_t source;  // the service that has it
  };
  struct Node {
    std::vector<Entry> entries;
    size_t below = 0;  // names right below this one: it exists as long as there are any
  };
  struct Source {
    uint64_t number = 0;
    std::set<Name> names;
  };

  Record NamespaceMark(std::string_view name) const;
  const Node* NodeOf(const Name& name) const;
  Node& MakeNode(const Name& name);
  void DropIfEmpty(const Name& name);
  void AddMatches(const Node& node, Type type, std::vector<Record>& records) const;
  bool FindPod(const Name& name, Type type, Answer& answer) const;
  void AddTargets(Answer& answer) const;

  Name domain_;
  Record start_of_authority_;
  uint64_t last_source_ = 0;
  TextMap<Node> nodes_;  // by name
  std::map<std::string, Source, std::less<>> sources_;
};

}  // namespace kp::dns
