// The documented statements and the tests that cite them, as conformance/ledger records both.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/base/status.h"

namespace kp::conformance {

using NameSet = std::set<std::string, std::less<>>;

struct Statement {
  std::string_view id;
  std::string_view section;  // an anchor, or the name of a field
  std::string_view repeats;  // the ID of the statement that promises all of this one, or ""
  bool is_contradicted = false;
};

class Ledger {
 public:
  // Each file is a path below a directory named "statements", with its text. The texts must outlive the ledger.
  explicit Ledger(const std::vector<std::pair<std::string_view, std::string_view>>& files);
  static const Ledger& Builtin();

  // The testable statements of each page that has some. Each type of the API counts as a page.
  const std::map<std::string, std::vector<Statement>, std::less<>>& pages() const { return pages_; }
  // The reason why each other statement is not testable.
  const std::map<std::string_view, std::string_view>& untestable() const { return untestable_; }

  // Each name is a page, its URL, a pattern with *, or a directory that is no page itself.
  Result<NameSet> FindPages(const std::vector<std::string>& names) const;

 private:
  std::map<std::string, std::vector<Statement>, std::less<>> pages_;
  std::map<std::string_view, std::string_view> untestable_;
};

class Citations {
 public:
  struct Test {
    std::string_view behaviour;
    bool is_proven = false;    // a mutant fails the assertions that cite the statement
    bool contradicts = false;  // it shows that Kubernetes does something else
  };

  // Each line has a behaviour, a mutant or "-" or "!", and the IDs of statements. The text must outlive the citations.
  explicit Citations(std::string_view table);
  static const Citations& Builtin();

  const std::vector<Test>& TestsOf(std::string_view statement) const;
  const std::set<std::string_view>& StatementsOf(std::string_view behaviour) const;

 private:
  std::map<std::string_view, std::vector<Test>> tests_;
  std::map<std::string_view, std::set<std::string_view>> statements_;
};

// The behaviours that check a statement of these pages.
NameSet BehavioursOfPages(const Ledger& ledger, const Citations& citations, const NameSet& pages);

}  // namespace kp::conformance
