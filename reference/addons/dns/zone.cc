#include "reference/addons/dns/zone.h"

#include <algorithm>

#include "reference/addons/dns/address.h"
#include "reference/addons/dns/service_records.h"
#include "reference/addons/dns/wire_numbers.h"
#include "reference/base/strings.h"

namespace kp::dns {
namespace {

// Stands for a name that exists without records. No question has this type.
constexpr Type kMark{0};
constexpr int kMostAliases = 8;
constexpr std::string_view kSchemaVersion = "1.1.0";

Record StartOfAuthority(const Name& domain) {
  std::string data = domain.Under({"ns", "dns"}).wire() + domain.Under({"hostmaster"}).wire();
  // Serial, refresh, retry, expire, and how long others may remember that a name is missing.
  for (uint32_t number : {1U, 7200U, 1800U, 86400U, kTtl}) AppendU32(data, number);
  return {domain, Type::kSoa, kTtl, data};
}

}  // namespace

Zone::Zone(Name domain) : domain_(domain.Lower()), start_of_authority_(StartOfAuthority(domain_)) {
  SetService("/", {start_of_authority_,
                   {domain_.Under({"dns-version"}), Type::kTxt, kTtl, TextData(kSchemaVersion)},
                   {domain_.Under({"svc"}), kMark, 0, ""},
                   {domain_.Under({"pod"}), kMark, 0, ""}});
}

Record Zone::NamespaceMark(std::string_view name) const { return {domain_.Under({name, "pod"}), kMark, 0, ""}; }

// ---- changes ----

void Zone::SetService(const std::string& key, std::vector<Record> records) {
  auto old = sources_.extract(key);
  if (!old.empty()) {
    for (const Name& name : old.mapped().names) {
      auto node = nodes_.find(name.wire());
      std::erase_if(node->second.entries, [&](const Entry& entry) { return entry.source == old.mapped().number; });
    }
  }
  Source source{++last_source_, {}};
  for (Record& record : records) {
    const Name name = record.name.Lower();
    source.names.insert(name);
    MakeNode(name).entries.push_back({std::move(record), source.number});
  }
  if (!old.empty()) {
    for (const Name& name : old.mapped().names) DropIfEmpty(name);
  }
  if (!source.names.empty()) sources_.emplace(key, std::move(source));
}

Zone::Node& Zone::MakeNode(const Name& name) {
  auto [at, made] = nodes_.try_emplace(name.wire());
  Node& node = at->second;  // stays where it is when others are added
  if (made && !name.IsRoot()) ++MakeNode(name.Parent()).below;
  return node;
}

void Zone::DropIfEmpty(const Name& name) {
  auto node = nodes_.find(name.wire());
  if (node == nodes_.end() || !node->second.entries.empty() || node->second.below > 0) return;
  nodes_.erase(node);
  --nodes_.at(name.Parent().wire()).below;
  DropIfEmpty(name.Parent());
}

void Zone::CheckInvariants() const {
  std::map<std::string, size_t> below;
  for (const auto& [wire, node] : nodes_) {
    CHECK(!node.entries.empty() || node.below > 0) << Name::FromWire(wire).Text() << " exists for nothing";
    if (wire.size() > 1) ++below[Name::FromWire(wire).Parent().wire()];
  }
  for (const auto& [wire, count] : below) CHECK(nodes_.at(wire).below == count) << Name::FromWire(wire).Text();
}

// ---- questions ----

const Zone::Node* Zone::NodeOf(const Name& name) const {
  auto node = nodes_.find(std::string_view(name.wire()));
  return node == nodes_.end() ? nullptr : &node->second;
}

void Zone::AddMatches(const Node& node, Type type, std::vector<Record>& records) const {
  for (const Entry& entry : node.entries) {
    if (entry.record.type == type || (type == Type::kAny && entry.record.type != kMark))
      records.push_back(entry.record);
  }
}

// Whatever address the name spells, in a namespace that exists (chapter 2.6): "10-244-1-7.default.pod.cluster.local".
bool Zone::FindPod(const Name& name, Type type, Answer& answer) const {
  const Name parent = name.Parent();
  if (parent.Parent() != domain_.Under({"pod"}) || NodeOf(parent) == nullptr) return false;
  std::string text(name.FirstLabel());
  std::replace(text.begin(), text.end(), '-', '.');
  std::string address = ParseAddress(text);
  if (address.empty()) {
    std::replace(text.begin(), text.end(), '.', ':');
    address = ParseAddress(text);
  }
  const Type has = address.size() == 4 ? Type::kA : Type::kAaaa;
  if (!address.empty() && (type == has || type == Type::kAny)) answer.answers.push_back({name, has, kTtl, address});
  return !address.empty();
}

// The addresses of what SRV records name: whoever asks wants them next.
void Zone::AddTargets(Answer& answer) const {
  for (const Record& record : answer.answers) {
    if (record.type != Type::kSrv) continue;
    const Node* target = NodeOf(TargetOf(record));
    if (target == nullptr) continue;
    for (const Entry& entry : target->entries) {
      const bool address = entry.record.type == Type::kA || entry.record.type == Type::kAaaa;
      if (address) answer.additional.push_back(entry.record);
    }
  }
}

Answer Zone::Find(const Question& question) const {
  Answer answer;
  Name name = question.name.Lower();
  for (int aliases = 0; aliases <= kMostAliases; ++aliases) {
    const Node* node = NodeOf(name);
    const bool within = domain_.Holds(name);
    // Only some addresses of a reverse zone are the cluster's: another server may know the rest.
    if (!within && (node == nullptr || node->entries.empty())) {
      answer.ours = aliases > 0;
      if (aliases > 0) answer.alias = name;
      return answer;
    }
    const size_t before = answer.answers.size();
    if (node != nullptr) {
      AddMatches(*node, question.type, answer.answers);
    } else if (!FindPod(name, question.type, answer)) {
      answer.rcode = Rcode::kNameError;
    }
    if (answer.answers.size() > before) {
      // As the client wrote it: some compare.
      if (aliases == 0) {
        for (Record& record : answer.answers) record.name = question.name;
      }
      AddTargets(answer);
      return answer;
    }
    if (node != nullptr) AddMatches(*node, Type::kCname, answer.answers);
    if (answer.answers.size() == before) break;
    if (aliases == 0) answer.answers.back().name = question.name;
    name = TargetOf(answer.answers.back()).Lower();
  }
  answer.authority.push_back(start_of_authority_);
  return answer;
}

}  // namespace kp::dns
