#include "reference/scheduler/cycle.h"

#include <algorithm>

namespace kp::scheduler {
namespace {

struct Scores {
  std::vector<int64_t> totals;
  std::vector<std::pair<std::string, std::vector<int64_t>>> by_plugin;
};

Scores ScoreAll(const PodInfo& pod, const ClusterState& cluster, const Profile& profile, const Nodes& nodes,
                bool keep) {
  Scores scores;
  scores.totals.assign(nodes.size(), 0);
  std::vector<int64_t> raw(nodes.size());
  for (const Profile::Scorer& scorer : profile.scorers) {
    auto state = scorer.plugin->PrepareScore(pod, cluster, nodes);
    if (state == nullptr) continue;
    for (size_t i = 0; i < nodes.size(); ++i) raw[i] = state->Score(*nodes[i]);
    state->Normalize(raw);
    for (size_t i = 0; i < nodes.size(); ++i) {
      raw[i] *= scorer.weight;
      scores.totals[i] += raw[i];
    }
    if (keep) scores.by_plugin.emplace_back(scorer.plugin->name(), raw);
  }
  return scores;
}

// Looks at no more feasible nodes than upstream does in large clusters: unless the profile says otherwise 50 % less one
// for every 125 nodes, at least 5 %, and in any case 100 nodes.
size_t FeasibleWanted(size_t nodes, const Profile& profile) {
  auto percent = static_cast<size_t>(profile.percentage_of_nodes);
  if (percent == 0) percent = 50 - std::min<size_t>(45, nodes / 125);
  return std::max<size_t>(100, nodes * percent / 100);
}

void Note(const Refusal& refusal, size_t nodes, Feasible& feasible) {
  for (const std::string& reason : refusal.reasons) feasible.counts[reason] += nodes;
  feasible.refused_by.insert(refusal.plugin);
}

Feasible Nowhere(const Refusal& problem) {
  Feasible none;
  none.problem = problem.reasons.front();
  none.refused_by.insert(problem.plugin);
  return none;
}

// Notes refusals together that one node after the other has.
class Notes {
 public:
  explicit Notes(Feasible& feasible) : feasible_(feasible) {}
  ~Notes() { Write(); }
  Notes(const Notes&) = delete;
  Notes& operator=(const Notes&) = delete;

  void Add(const Refusal& refusal) {
    if (refusal.look == 0) return Note(refusal, 1, feasible_);
    if (&refusal != same_) Write();
    same_ = &refusal;
    ++nodes_;
  }

 private:
  void Write() {
    if (same_ != nullptr) Note(*same_, nodes_, feasible_);
    nodes_ = 0;
  }

  Feasible& feasible_;
  const Refusal* same_ = nullptr;
  size_t nodes_ = 0;
};

}  // namespace

std::string CountedReasons(size_t nodes, const std::map<std::string, size_t>& counts) {
  std::string message = "0/" + std::to_string(nodes) + " nodes are available";
  if (nodes == 0) return "no nodes available to schedule pods";
  // Upstream sorts the finished words, count included.
  std::vector<std::string> words;
  for (const auto& [reason, count] : counts) words.push_back(std::to_string(count) + " " + reason);
  std::sort(words.begin(), words.end());
  for (size_t i = 0; i < words.size(); ++i) message += (i == 0 ? ": " : ", ") + words[i];
  return message + ".";
}

std::optional<Refusal> Cycle::RefusalOf(const PodInfo& pod, const ClusterState& cluster, NodeInfo& node,
                                        const Profile& profile) {
  return Filters(profile, pod, cluster).RefusalOf(node);
}

Feasible Cycle::Filter(const PodInfo& pod, const ClusterState& cluster, const Profile& profile) {
  Filters filters(profile, pod, cluster);
  Feasible feasible;
  const std::vector<NodeInfo*>& all = cluster.nodes();
  if (all.empty()) return feasible;
  if (filters.problem()) return Nowhere(*filters.problem());
  NodeInfo* const nominated = cluster.Find(cluster.NominatedNode(pod.key));
  if (nominated != nullptr && filters.Accept(*nominated)) {
    feasible.nodes.push_back(nominated);
    feasible.nominated = true;
    return feasible;
  }
  LookAt(filters, cluster, profile, feasible);
  if (const auto problem = filters.CurrentProblem()) return Nowhere(*problem);
  return feasible;
}

void Cycle::LookAt(Filters& filters, const ClusterState& cluster, const Profile& profile, Feasible& feasible) {
  const std::vector<NodeInfo*>& all = cluster.nodes();
  Notes notes(feasible);
  const auto look = [&](NodeInfo& node) {
    const Refusal* const refusal = filters.Judge(node);
    if (refusal == nullptr) return feasible.nodes.push_back(&node);
    if (refusal->resolvable) feasible.resolvable.push_back(&node);
    notes.Add(*refusal);
  };
  if (filters.only_nodes()) {
    size_t there = 0;
    for (const std::string& name : *filters.only_nodes()) {
      NodeInfo* const node = cluster.Find(name);
      if (node == nullptr) continue;
      ++there;
      look(*node);
    }
    if (there < all.size()) Note(filters.elsewhere(), all.size() - there, feasible);
    return;
  }
  const size_t wanted = FeasibleWanted(all.size(), profile);
  feasible.nodes.reserve(std::min(wanted, all.size()));
  if (next_start_ >= all.size()) next_start_ = 0;
  for (size_t looked = 0; looked < all.size() && feasible.nodes.size() < wanted; ++looked) {
    NodeInfo& node = *all[next_start_];
    FetchEarly(filters.question(), [&](size_t after) { return all[std::min(next_start_ + after, all.size() - 1)]; });
    if (++next_start_ == all.size()) next_start_ = 0;
    look(node);
  }
}

std::string Cycle::Choose(const PodInfo& pod, const ClusterState& cluster, const Profile& profile, const Nodes& nodes,
                          const std::map<std::string, int64_t>& bonus) {
  if (nodes.size() == 1) return nodes[0]->name;
  Scores scores = ScoreAll(pod, cluster, profile, nodes, false);
  for (size_t i = 0; i < nodes.size() && !bonus.empty(); ++i) {
    const auto more = bonus.find(nodes[i]->name);
    if (more != bonus.end()) scores.totals[i] += more->second;
  }
  int64_t best = *std::max_element(scores.totals.begin(), scores.totals.end());
  // Each of the best is chosen with equal probability.
  auto skip = random_.Below(static_cast<uint64_t>(std::ranges::count(scores.totals, best)));
  size_t chosen = 0;
  while (scores.totals[chosen] != best || skip-- > 0) ++chosen;
  return nodes[chosen]->name;
}

Decision Cycle::Failure(Feasible feasible, const ClusterState& cluster) {
  const size_t nodes = cluster.nodes().size();
  std::string message = feasible.problem.empty()
                            ? CountedReasons(nodes, feasible.counts)
                            : "0/" + std::to_string(nodes) + " nodes are available: " + feasible.problem + ".";
  return {"", std::move(message), {}, std::move(feasible.resolvable), std::move(feasible.refused_by)};
}

Decision Cycle::Decide(const PodInfo& pod, const ClusterState& cluster, const Profile& profile) {
  Feasible feasible = Filter(pod, cluster, profile);
  if (feasible.nodes.empty()) return Failure(std::move(feasible), cluster);
  return {Choose(pod, cluster, profile, feasible.nodes), "", {}};
}

Decision Cycle::Explain(const PodInfo& pod, const ClusterState& cluster, const Profile& profile) {
  Filters filters(profile, pod, cluster);
  Decision decision;
  Feasible feasible;
  std::vector<size_t> place;
  for (NodeInfo* node : cluster.nodes()) {
    NodeVerdict verdict;
    verdict.node = node->name;
    if (const std::optional<Refusal> refusal = filters.RefusalOf(*node, true)) {
      verdict.refused_by = refusal->plugin;
      verdict.reasons = refusal->reasons;
      Note(*refusal, 1, feasible);
    } else {
      feasible.nodes.push_back(node);
      place.push_back(decision.verdicts.size());
    }
    decision.verdicts.push_back(std::move(verdict));
  }
  if (const auto problem = filters.CurrentProblem()) feasible = Nowhere(*problem);
  const Scores scores = ScoreAll(pod, cluster, profile, feasible.nodes, true);
  const NodeVerdict* best = nullptr;
  for (size_t i = 0; i < feasible.nodes.size(); ++i) {
    NodeVerdict& verdict = decision.verdicts[place[i]];
    for (const auto& [name, values] : scores.by_plugin) verdict.scores.emplace_back(name, values[i]);
    verdict.total = scores.totals[i];
    if (best == nullptr || verdict.total > best->total) best = &verdict;
  }
  if (best != nullptr) {
    decision.node = best->node;
  } else {
    decision.message = Failure(std::move(feasible), cluster).message;
  }
  return decision;
}

}  // namespace kp::scheduler
