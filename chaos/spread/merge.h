// One report from the deliveries of a campaign's shards.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "chaos/hunt/kubernetes/checkpoint.h"
#include "chaos/hunt/kubernetes/finding.h"
#include "chaos/spread/campaign.h"
#include "chaos/spread/delivery.h"
#include "reports/pass_trimmer.h"
#include "reports/results.h"

namespace kp::spread {

struct Gap {
  SeedRange seeds;
  std::string reason;
  bool operator==(const Gap&) const = default;
};

// Passes the deliveries to `add` in the order of their seeds, so that the report does not depend on the order of their
// arrival. Returns the seeds without a verdict. Adjacent gaps with the same reason are joined.
std::vector<Gap> MergeShards(const std::vector<ShardLog>& shards, const std::function<Status(const Delivery&)>& add);

// The results of `conform`, as one process would have recorded them.
class MergedRun {
 public:
  // Adds nothing, and returns an error, unless the delivery has a complete run of its seeds.
  Status Add(const Delivery& delivery);
  // Any gap makes the run an aborted one.
  reports::RunRecord Finish(const std::vector<Gap>& gaps);

 private:
  reports::RunRecord run_;
  reports::PassTrimmer trimmer_;
};

// The results of `hunt kubernetes`. Of the findings of one group, that of the lowest seeds is kept.
class MergedHunt {
 public:
  struct Delivered {
    hunt::Reproducer reproducer;  // with the files of its directory as its logs
    SeedRange seeds;
    std::string directory;  // its name in the shard
  };

  // Returns an error unless the hunt has played all of its seeds. Its findings count in either case.
  Status Add(const Delivery& delivery);

  const std::vector<Delivered>& findings() const { return findings_; }
  const hunt::Checkpoint& checkpoint() const { return checkpoint_; }

 private:
  Status AddFindings(const Delivery& delivery);

  std::vector<Delivered> findings_;
  hunt::Checkpoint checkpoint_;
};

}  // namespace kp::spread
