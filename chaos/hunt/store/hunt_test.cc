// Hunts on real processes: what is known to be wrong is found, and nothing where nothing is.
#include "chaos/hunt/store/hunt.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <cstdio>
#include <filesystem>

#include "fixtures/backends/processes/process_child.h"

namespace kp::chaos {
namespace {

using testing::Contains;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

constexpr const char* kEtcd = "/usr/bin/etcd";

class HuntTest : public testing::Test {
 protected:
  HuntTest() : folder_(*fixtures::MakeTemporaryFolder("kubeproof-test-")) {}
  ~HuntTest() override { fixtures::RemoveTemporaryFolder(folder_); }

  std::vector<std::string> Found(HuntOptions options, Duration time = 600s) {
    options.program = KP_PROGRAM;
    search::Campaign campaign({.time = time, .directory = *search::RunDirectory::Open(folder_)});
    std::string server;
    const HuntObserver observer{[](const std::string&) {}, [](const std::string& name, bool) { return name; }};
    EXPECT_EQ(RunHunt(options, observer, campaign, server), Status::Ok());
    EXPECT_EQ(campaign.CountOf(search::End::kNotRun), 0);
    EXPECT_GT(campaign.coverage().effective, 0);
    std::vector<std::string> ids;
    for (const search::Counterexample& finding : campaign.ledger().findings) {
      ids.push_back(finding.id);
      for (const char* file : {"history.jsonl", "core.json", "verdict.json", "again"}) {
        EXPECT_TRUE(std::filesystem::exists(folder_ + "/" + finding.id + "/" + file)) << finding.id << " " << file;
      }
    }
    return ids;
  }

  const std::string folder_;
};

const std::vector<std::string> kQuick = {"watch-from-minus-one", "sort-target-ends-server",
                                         "nested-transaction-reads-anything", "refused-transaction-takes-effect"};

// Whether the installed etcd has a fix, given the first patch release of 3.4, 3.5 and 3.6 that has it.
bool EtcdHasFix(const std::array<int, 3>& first_patches) {
  int minor = 0;
  int patch = 0;
  // tidy: allow process, because only the installed program knows its version
  FILE* const output = popen((std::string(kEtcd) + " --version").c_str(), "r");
  EXPECT_EQ(std::fscanf(output, "etcd Version: 3.%d.%d", &minor, &patch), 2);
  pclose(output);
  return minor > 6 || (minor >= 4 && patch >= first_patches.at(minor - 4));
}

TEST_F(HuntTest, RecipesShowWhatIsWrongWithAStockEtcd) {
  if (!std::filesystem::exists(kEtcd)) GTEST_SKIP() << "no etcd-server installed";
  std::vector<std::string> bugs = kQuick;
  if (EtcdHasFix({38, 24, 6})) std::erase(bugs, "watch-from-minus-one");
  if (EtcdHasFix({42, 28, 9})) std::erase(bugs, "nested-transaction-reads-anything");
  EXPECT_THAT(Found({.etcd = kEtcd, .workloads = false, .only = kQuick}), testing::UnorderedElementsAreArray(bugs));
}

TEST_F(HuntTest, RecipesFindNothingInOurOwnStore) {
  EXPECT_THAT(Found({.workloads = false, .only = kQuick}), IsEmpty());
}

TEST_F(HuntTest, GeneralUseNoticesDeliberateBugsAndNothingWithoutThem) {
  const auto one_round = [this](const std::string& workload, const std::string& mutant) {
    return Found({.mutant = mutant, .round = 5s, .recipes = false, .only = {workload}}, 1s);
  };
  EXPECT_THAT(one_round("leases", "store-lease-expires-early"), UnorderedElementsAre("lease-ended-early"));
  EXPECT_THAT(one_round("traffic", "store-watch-repeats-events"), Contains("event-repeated"));
  EXPECT_THAT(one_round("traffic", ""), IsEmpty());
}

}  // namespace
}  // namespace kp::chaos
