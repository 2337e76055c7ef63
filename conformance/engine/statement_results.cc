#include "conformance/engine/statement_results.h"

#include <algorithm>

#include "reports/reason.h"

namespace kp::conformance {

using conformance::Citations;
using conformance::Ledger;
using conformance::Statement;
using reports::Outcome;
using reports::Standing;

StatementResults::StatementResults(const reports::RunRecord& run, const Ledger& ledger, const Citations& citations)
    : ledger_(ledger), citations_(citations) {
  const auto show = [this](std::string_view id, Standing standing, std::string_view behaviour) {
    Result& known = shown_[id];
    if (standing < known.standing) known = {standing, behaviour};
  };
  for (const reports::TestResult& result : run.results) {
    applies_[result.id] |= result.outcome != Outcome::kNotApplicable;
    if (result.outcome == Outcome::kFail || result.outcome == Outcome::kExpectedFailure) {
      const Standing standing = result.outcome == Outcome::kFail ? Standing::kFails : Standing::kContradicted;
      for (const std::string& id : result.failed_statements) show(id, standing, result.id);
    }
    // The assertions of one statement can stand in several places, so only a whole test shows that it holds.
    if (result.outcome != Outcome::kPass) continue;
    for (const std::string& id : result.statements) {
      const bool is_proven = std::ranges::any_of(citations.TestsOf(id), [&](const Citations::Test& test) {
        return test.behaviour == result.id && test.is_proven;
      });
      show(id, is_proven ? Standing::kHolds : Standing::kUnproven, result.id);
    }
  }
  for (const auto& [page, statements] : ledger.pages()) {
    for (const Statement& statement : statements) {
      if (statement.is_contradicted) show(statement.id, Standing::kContradicted, "");
      if (std::ranges::any_of(citations.TestsOf(statement.id), &Citations::Test::contradicts))
        show(statement.id, Standing::kContradicted, "");
    }
  }
}

StatementResults::Result StatementResults::OfId(std::string_view id) const {
  if (const auto found = shown_.find(id); found != shown_.end()) return found->second;
  Result best;
  for (const Citations::Test& test : citations_.TestsOf(id)) {
    const auto applies = applies_.find(test.behaviour);
    const bool is_selected = applies != applies_.end();
    if (is_selected && applies->second) return {Standing::kNotRun, test.behaviour};
    const Standing standing = is_selected ? Standing::kNotApplicable : Standing::kNotRun;
    if (standing < best.standing) best = {standing, test.behaviour};
  }
  return best;
}

StatementResults::Result StatementResults::Of(const Statement& statement) const {
  const Result own = OfId(statement.id);
  const Result repeated = OfId(statement.repeats);
  return repeated.standing < own.standing ? repeated : own;
}

reports::DocumentationResult StatementResults::OfPages(const NameSet& pages) const {
  std::set<std::string_view> counted;
  for (const std::string& page : pages) {
    for (const Statement& statement : ledger_.pages().at(page)) {
      if (statement.repeats.empty()) counted.insert(statement.id);
    }
  }
  reports::DocumentationResult all;
  for (const std::string& page : pages) {
    reports::PageResult& result = all.pages.emplace_back(reports::PageResult{page});
    for (const Statement& statement : ledger_.pages().at(page)) {
      const Standing standing = Of(statement).standing;
      ++result.counts[NameOf(standing)];
      if (statement.repeats.empty() || counted.insert(statement.repeats).second) ++all.counts[NameOf(standing)];
      if (standing == Standing::kFails)
        result.failed.push_back({std::string(statement.id), std::string(statement.section)});
    }
  }
  return all;
}

bool CoversWholePages(const Selection& selection) {
  return selection.ids.empty() && selection.areas.empty() && selection.focus.empty() && !selection.quick &&
         !selection.rerun && selection.shard.count == 1;
}

void AddDocumentation(const Selection& selection, reports::RunRecord& run) {
  const Ledger& ledger = Ledger::Builtin();
  const Citations& citations = Citations::Builtin();
  NameSet pages = *ledger.FindPages(selection.pages);
  std::set<std::string_view> cited;
  for (const reports::BehaviourNote& note : run.behaviours) {
    const std::set<std::string_view>& ids = citations.StatementsOf(note.id);
    cited.insert(ids.begin(), ids.end());
  }
  for (const auto& [page, statements] : ledger.pages()) {
    const bool is_cited =
        std::ranges::any_of(statements, [&](const Statement& each) { return cited.contains(each.id); });
    if (selection.pages.empty() && (is_cited || CoversWholePages(selection))) pages.insert(page);
  }
  run.documentation = StatementResults(run, ledger, citations).OfPages(pages);
}

void ExcuseUndocumented(const Selection& selection, reports::TestResult& result) {
  if (result.outcome != Outcome::kFail || !result.failed_statements.empty() || selection.bases.empty()) return;
  const auto entry = BuiltinCatalogue().entries.find(result.id);
  if (entry == BuiltinCatalogue().entries.end() || HasBasis(entry->second, selection.bases)) return;
  result.outcome = Outcome::kInconclusive;
  reports::PutExcuse(result, "the test failed at a check that cites no documentation: ");
}

}  // namespace kp::conformance
