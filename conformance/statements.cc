#include "conformance/statements.h"

#include "reference/base/strings.h"
#include "reference/base/wildcards.h"

namespace kp::conformance {

// Generated from conformance/ledger by kp_embed.
std::vector<std::pair<std::string_view, std::string_view>> EmbeddedStatements();
std::vector<std::pair<std::string_view, std::string_view>> EmbeddedCitations();

namespace {

constexpr std::string_view kDirectory = "statements/";

std::string_view PageOfFile(std::string_view path) {
  path.remove_prefix(path.find(kDirectory) + kDirectory.size());
  return path.substr(0, path.rfind('.'));
}

// "https://kubernetes.io/docs/concepts/policy/#limits" names "concepts/policy".
std::string_view PageOfAddress(std::string_view address) {
  for (const std::string_view prefix : {"https://", "kubernetes.io", "/", "docs/"}) ConsumePrefix(address, prefix);
  address = address.substr(0, address.find('#'));
  return address.ends_with('/') ? address.substr(0, address.size() - 1) : address;
}

}  // namespace

Ledger::Ledger(const std::vector<std::pair<std::string_view, std::string_view>>& files) {
  for (const auto& [path, text] : files) {
    const std::string file(PageOfFile(path));
    std::string page = file;
    std::string_view section;
    for (std::string_view line : Split(text, '\n')) {
      if (ConsumePrefix(line, "#")) {
        section = Trim(line);
        if (file.starts_with("api/")) page = file + "/" + std::string(section.substr(0, section.find('.')));
        continue;
      }
      const std::vector<std::string_view> words = Split(Trim(line), ' ');  // ID LINE STATE [ARGUMENT]
      if (words.size() < 3) continue;
      if (words[2] == "untestable") {
        untestable_[words[0]] = words.back();
      } else {
        pages_[page].push_back(
            {words[0], section, words[2] == "repeats" ? words.back() : "", words[2] == "contradicted"});
      }
    }
  }
}

const Ledger& Ledger::Builtin() {
  static const Ledger kBuiltin(EmbeddedStatements());
  return kBuiltin;
}

Result<NameSet> Ledger::FindPages(const std::vector<std::string>& names) const {
  NameSet found;
  for (const std::string& name : names) {
    const std::string pattern(PageOfAddress(name));
    const std::string below = pages_.contains(pattern) ? pattern : pattern + "/*";
    bool has_matched = false;
    std::vector<std::string> similar;
    for (const auto& [page, statements] : pages_) {
      if (page.ends_with(pattern.substr(pattern.rfind('/') + 1))) similar.push_back(page);
      if (!MatchesWildcards(pattern, page) && !MatchesWildcards(below, page)) continue;
      found.insert(page);
      has_matched = true;
    }
    if (has_matched) continue;
    const bool has_hint = !similar.empty() && similar.size() <= 3;
    return Status(Code::kInvalidArgument,
                  "no testable statement is known for the page " + Quote(name) +
                      (has_hint ? "; did you mean " + Join(similar, " or ") + "?"
                                : "; expected a name such as concepts/workloads/controllers/job or api/batch-v1"));
  }
  return found;
}

Citations::Citations(std::string_view table) {
  for (const std::string_view line : Split(table, '\n')) {
    if (line.starts_with('#')) continue;
    const std::vector<std::string_view> words = Split(line, ' ');
    for (size_t i = 2; i < words.size(); ++i) {
      tests_[words[i]].push_back({words[0], words[1] != "-" && words[1] != "!", words[1] == "!"});
      if (words[1] != "!") statements_[words[0]].insert(words[i]);
    }
  }
}

const Citations& Citations::Builtin() {
  static const Citations kBuiltin(EmbeddedCitations().front().second);
  return kBuiltin;
}

const std::vector<Citations::Test>& Citations::TestsOf(std::string_view statement) const {
  static const std::vector<Test> kNone;
  const auto found = tests_.find(statement);
  return found == tests_.end() ? kNone : found->second;
}

const std::set<std::string_view>& Citations::StatementsOf(std::string_view behaviour) const {
  static const std::set<std::string_view> kNone;
  const auto found = statements_.find(behaviour);
  return found == statements_.end() ? kNone : found->second;
}

NameSet BehavioursOfPages(const Ledger& ledger, const Citations& citations, const NameSet& pages) {
  NameSet behaviours;
  for (const std::string& page : pages) {
    for (const Statement& statement : ledger.pages().at(page)) {
      for (const std::string_view id : {statement.id, statement.repeats}) {
        for (const Citations::Test& test : citations.TestsOf(id)) behaviours.emplace(test.behaviour);
      }
    }
  }
  return behaviours;
}

}  // namespace kp::conformance
