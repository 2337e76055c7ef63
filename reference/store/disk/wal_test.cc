// The log over a simulated disk that loses and tears what was not synced.
#include "reference/store/disk/wal.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <numeric>

#include "reference/base/mutant.h"
#include "reference/runtime/sim/world.h"
#include "reference/store/disk/data_folder.h"
#include "reference/store/disk/snapshot_file.h"

namespace kp::store {
namespace {

using runtime::sim::CrashKind;
using runtime::sim::ProcessStatus;
using runtime::sim::World;

raft::Entry MakeEntry(raft::Term term, raft::Index index, std::string data) {
  return {term, index, raft::EntryType::kNormal, raft::MakeBuffer(std::move(data))};
}

raft::Snapshot MakeSnapshot(raft::Index index, raft::Term term) {
  raft::Snapshot snapshot;
  snapshot.meta.index = index;
  snapshot.meta.term = term;
  snapshot.meta.configuration.voters = {1, 2, 3};
  snapshot.data = raft::MakeBuffer("state at " + std::to_string(index));
  return snapshot;
}

class WalTest : public ::testing::Test {
 protected:
  explicit WalTest(uint64_t seed = 1) { NewWorld(seed); }

  void NewWorld(uint64_t seed) {
    wal_.reset();
    world_ = std::make_unique<World>(runtime::sim::WorldOptions{.seed = seed});
    world_->Spawn("store-0", "10.0.0.1");
    durable_ = 0;
  }

  Result<WalContents> Open() {
    wal_ = std::make_unique<Wal>(world_->env("store-0"),
                                 WalOptions{.directory = "/data",
                                            .log_directory = log_directory_,
                                            .metadata = "id",
                                            .segment_bytes = segment_bytes_,
                                            .batch_bytes = batch_bytes_,
                                            .preallocate = preallocate_,
                                            .free_space = [this] { return free_; }},
                                 [this](uint64_t id) { durable_ = id; });
    return wal_->Recover();
  }

  // One entry, with the term as hard state.
  void Append(uint64_t id, raft::Term term, raft::Index index) {
    wal_->Append(id,
                 {.hard_state = raft::HardState{term, 1, 0}, .entries = {MakeEntry(term, index, Text(term, index))}});
  }
  static std::string Text(raft::Term term, raft::Index index) {
    return std::to_string(term) + "/" + std::to_string(index);
  }

  void AwaitDurable(uint64_t id) {
    ASSERT_TRUE(world_->RunUntil([&] { return durable_ >= id; }, 10s).ok());
  }

  Result<WalContents> CrashAndOpen(CrashKind kind = CrashKind::kPowerCut) {
    world_->Crash("store-0", kind);
    wal_.reset();
    world_->Restart("store-0");
    return Open();
  }

  runtime::Disk& disk() { return world_->env("store-0").disk(); }
  // How many files of the folder end so.
  int64_t Files(std::string_view suffix) {
    const auto names = *disk().List("/data");
    return std::count_if(names.begin(), names.end(), [&](const std::string& name) { return name.ends_with(suffix); });
  }
  raft::Index Save(const raft::Snapshot& snapshot) {
    std::optional<raft::Index> saved;
    wal_->SaveSnapshot(snapshot, [&](raft::Index index) { saved = index; });
    EXPECT_TRUE(world_->RunUntil([&] { return saved.has_value(); }, 1s).ok());
    return saved.value_or(0);
  }

  std::string log_directory_;
  uint64_t segment_bytes_ = 64 << 20;
  size_t batch_bytes_ = 8 << 20;
  bool preallocate_ = false;
  int64_t free_ = 0;
  std::unique_ptr<World> world_;
  std::unique_ptr<Wal> wal_;
  uint64_t durable_ = 0;
};

TEST_F(WalTest, MakesASegmentAheadOnlyWhereTheDiskHasRoomForTwo) {
  preallocate_ = true;
  segment_bytes_ = 16 << 10;
  for (const bool room : {false, true}) {
    NewWorld(1);
    free_ = static_cast<int64_t>(room ? 2 * segment_bytes_ : 2 * segment_bytes_ - 1);
    ASSERT_TRUE(Open().ok());
    bool made = false;
    for (uint64_t id = 1; id <= 300; ++id) {
      Append(id, 1, id);
      AwaitDurable(id);
      made = made || world_->env("store-0").disk().Exists("/data/spare");
    }
    EXPECT_EQ(made, room);
  }
}

TEST_F(WalTest, PreallocatesOnlyWhileBatchesAreSmall) {
  preallocate_ = true;
  segment_bytes_ = 1 << 20;
  free_ = 1 << 30;
  ASSERT_TRUE(Open().ok());
  uint64_t id = 0;
  const auto makes_spare = [&](size_t bytes) {
    bool made = false;
    for (int i = 0; i < 400; ++i) {
      ++id;
      wal_->Append(id,
                   {.hard_state = raft::HardState{1, 1, 0}, .entries = {MakeEntry(1, id, std::string(bytes, 'x'))}});
      AwaitDurable(id);
      made = made || (i >= 200 && disk().Exists("/data/spare"));
    }
    return made;
  };
  EXPECT_FALSE(makes_spare(64 << 10));
  for (int i = 0; i < 4; ++i) EXPECT_FALSE(makes_spare(6 << 10));
  EXPECT_TRUE(makes_spare(2 << 10) || makes_spare(2 << 10));
  const auto contents = CrashAndOpen();
  ASSERT_TRUE(contents.ok()) << contents.status().ToString();
  EXPECT_EQ(contents->raft.entries.size(), id);
}

TEST_F(WalTest, PreallocatedSegmentsGrowWithTheLog) {
  preallocate_ = true;
  segment_bytes_ = 6 << 20;
  free_ = 1 << 30;
  ASSERT_TRUE(Open().ok());
  uint64_t id = 0;
  while (wal_->segment_count() < 4 && ++id < 4000) {
    wal_->Append(id, {.hard_state = raft::HardState{1, 1, 0}, .entries = {MakeEntry(1, id, std::string(3200, 'x'))}});
    AwaitDurable(id);
    if (id == 100) {
      EXPECT_LT(world_->disk("store-0").image().used(), 3U << 19) << "the log of a cluster that has just started";
    }
  }
  std::vector<size_t> megabytes;
  for (const uint64_t number : {2, 3, 4})
    megabytes.push_back(disk().ReadAll("/data/" + SegmentName(number))->size() >> 20);
  EXPECT_EQ(megabytes, (std::vector<size_t>{1, 4, 6}));
  const auto contents = CrashAndOpen();
  ASSERT_TRUE(contents.ok()) << contents.status().ToString();
  EXPECT_EQ(contents->raft.entries.size(), id);
}

TEST_F(WalTest, AFreshDirectoryIsFresh) {
  const auto contents = Open();
  ASSERT_TRUE(contents.ok());
  EXPECT_TRUE(contents->fresh);
  EXPECT_EQ(contents->metadata, "id");
}

TEST_F(WalTest, WhatIsDurableSurvivesAPowerCut) {
  ASSERT_TRUE(Open().ok());
  Append(1, 1, 1);
  Append(2, 2, 2);
  AwaitDurable(2);
  const auto contents = CrashAndOpen();
  ASSERT_TRUE(contents.ok()) << contents.status().ToString();
  EXPECT_FALSE(contents->fresh);
  EXPECT_EQ(contents->raft.hard_state.term, 2u);
  ASSERT_EQ(contents->raft.entries.size(), 2u);
  EXPECT_EQ(contents->raft.entries[1].bytes(), "2/2");
}

TEST_F(WalTest, AFolderWhoseLogIsElsewhereNeverStartsWithoutIt) {
  log_directory_ = "/log";
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    NewWorld(seed);
    ASSERT_TRUE(Open().ok());
    Append(1, 1, 1);
    AwaitDurable(1);
    ASSERT_TRUE(CrashAndOpen().ok());
    const auto found = FindLogDirectory(disk(), "/data", "");
    ASSERT_TRUE(found.ok()) << "seed " << seed << ": " << found.error().message();
    EXPECT_EQ(*found, "/log") << "seed " << seed;
    EXPECT_EQ(FindLogDirectory(disk(), "/data", "/other").status().code(), Code::kFailedPrecondition);
    ASSERT_TRUE(disk().Remove("/log/" + SegmentName(1)).ok());
    EXPECT_EQ(FindLogDirectory(disk(), "/data", "/log").status().message(),
              "wal-dir /log lacks the log of data-dir /data; is the device that holds it mounted?");
  }
}

TEST_F(WalTest, ALogIsWhereItWasBegun) {
  for (const char* folder : {"/data", "/log"}) ASSERT_TRUE(disk().MakeDirectories(folder).ok());
  EXPECT_EQ(*FindLogDirectory(disk(), "/data", ""), "/data");
  EXPECT_EQ(*FindLogDirectory(disk(), "/data", "/log"), "/log");
  EXPECT_FALSE(FindLogDirectory(disk(), "/none", "").ok());
  const auto segment = disk().Open("/log/" + SegmentName(1), runtime::Disk::OpenMode::kCreate);
  const auto note = disk().Open("/data/wal-dir", runtime::Disk::OpenMode::kCreate);
  ASSERT_TRUE((*note)->Write(0, "/log\n").ok());
  EXPECT_EQ(*FindLogDirectory(disk(), "/data", "/log"), "/log") << "an editor ended the note with a line break";
}

TEST_F(WalTest, NoLogIsBegunBesideTheDataOfAnEtcd) {
  ASSERT_TRUE(disk().MakeDirectories("/data/member/snap").ok());
  ASSERT_TRUE(disk().Open("/data/member/snap/db", runtime::Disk::OpenMode::kCreate).ok());
  const Status refused = FindLogDirectory(disk(), "/data", "").status();
  EXPECT_EQ(refused.code(), Code::kFailedPrecondition);
  EXPECT_THAT(refused.message(), testing::HasSubstr("store restore /data/member/snap/db --skip-hash-check"));
  // One that an earlier release began there goes on.
  ASSERT_TRUE(disk().Open("/data/" + SegmentName(1), runtime::Disk::OpenMode::kCreate).ok());
  EXPECT_EQ(*FindLogDirectory(disk(), "/data", ""), "/data");
}

TEST_F(WalTest, AppendsDuringASyncShareTheNextOne) {
  ASSERT_TRUE(Open().ok());
  for (uint64_t id = 1; id <= 100; ++id) Append(id, 1, id);
  AwaitDurable(100);
  EXPECT_EQ(wal_->syncs(), 2u);
}

TEST_F(WalTest, ABatchEndsWithTheEntryThatFillsIt) {
  batch_bytes_ = 10;
  ASSERT_TRUE(Open().ok());
  // The first one alone, then four of three bytes each at a time.
  for (uint64_t id = 1; id <= 9; ++id) Append(id, 1, id);
  AwaitDurable(9);
  EXPECT_EQ(wal_->syncs(), 3u);
}

TEST_F(WalTest, CountsItsWrites) {
  ASSERT_TRUE(Open().ok());
  for (uint64_t id = 1; id <= 3; ++id) {
    Append(id, 1, id);
    AwaitDurable(id);
  }
  EXPECT_EQ(wal_->syncs(), 3u);
  const std::vector<uint64_t>& counts = wal_->sync_times().counts();
  EXPECT_EQ(std::accumulate(counts.begin(), counts.end(), uint64_t{0}), 3u);
  EXPECT_GT(wal_->sync_times().sum(), Duration(0));
  const size_t log = disk().ReadAll("/data/" + SegmentName(1))->size();
  EXPECT_EQ(wal_->written_bytes(), log);
  const raft::Snapshot snapshot = MakeSnapshot(3, 1);
  EXPECT_FALSE(wal_->saving_snapshot());
  wal_->SaveSnapshot(snapshot, [](raft::Index) {});
  EXPECT_TRUE(wal_->saving_snapshot());
  world_->RunFor(100ms);
  EXPECT_FALSE(wal_->saving_snapshot());
  EXPECT_EQ(wal_->written_bytes(), log + EncodeSnapshotFile(snapshot).size());
}

TEST_F(WalTest, ALifeClearsUpAfterTheLastOne) {
  ASSERT_TRUE(Open().ok());
  Append(1, 1, 1);
  AwaitDurable(1);
  wal_.reset();
  const std::string log = "/data/" + SegmentName(1);
  const auto file = disk().Open(log, runtime::Disk::OpenMode::kReadWrite);
  ASSERT_TRUE((*file)->Write((*file)->Size(), "KPB1 torn").ok());
  const std::string snapshot = SnapshotFileName(MakeSnapshot(1, 1).meta) + ".tmp";
  for (const std::string name : {snapshot.c_str(), "wal-dir.tmp", "old-values.tmp", "spare", "users-notes.tmp"}) {
    ASSERT_TRUE(disk().Open("/data/" + name, runtime::Disk::OpenMode::kCreate).ok());
  }
  const auto contents = Open();
  ASSERT_TRUE(contents.ok()) << contents.status().ToString();
  EXPECT_EQ(contents->raft.entries.size(), 1u);
  EXPECT_NE(world_->log_lines().back().find("left out 9 bytes of an unfinished write"), std::string::npos);
  EXPECT_EQ(*disk().List("/data"), (std::vector<std::string>{SegmentName(1), "users-notes.tmp"}));
}

// Any crash, any tear: all that was reported durable is there, and nothing that was never written.
TEST_F(WalTest, APowerCutAtAnyTimeLosesNothingThatWasReported) {
  segment_bytes_ = 300;
  for (uint64_t seed = 1; seed <= 60; ++seed) {
    NewWorld(seed);
    ASSERT_TRUE(Open().ok());
    Random random(seed);
    raft::Index last = 0;
    uint64_t id = 0;
    uint64_t recovered_durable = 0;
    for (int life = 1; life <= 4; ++life) {
      for (uint64_t i = random.Below(12); i > 0; --i) {
        Append(++id, life, ++last);
        if (random.Chance(0.5)) world_->RunFor(std::chrono::microseconds(random.Below(3000)));
      }
      const uint64_t promised = std::max(durable_, recovered_durable);
      const auto contents = CrashAndOpen(random.Chance(0.3) ? CrashKind::kKill : CrashKind::kPowerCut);
      ASSERT_TRUE(contents.ok()) << "seed " << seed << ": " << contents.error().message();
      const auto& entries = contents->raft.entries;
      ASSERT_GE(entries.size(), promised) << "seed " << seed;
      for (const raft::Entry& entry : entries) ASSERT_EQ(entry.bytes(), Text(entry.term, entry.index));
      ASSERT_EQ(contents->raft.hard_state.term, entries.empty() ? 0 : entries.back().term);
      last = id = entries.size();
      // What was found counts as promised once the first append of this life is durable.
      wal_->Append(id, {.hard_state = contents->raft.hard_state});
      durable_ = 0;
      recovered_durable = promised;
    }
  }
}

TEST_F(WalTest, SnapshotsLetOldSegmentsGo) {
  segment_bytes_ = 200;
  ASSERT_TRUE(Open().ok());
  for (uint64_t id = 1; id <= 20; ++id) {
    Append(id, 1, id);
    AwaitDurable(id);
  }
  const size_t before = wal_->segment_count();
  ASSERT_GT(before, 4u);
  raft::Index saved = 0;
  wal_->SaveSnapshot(MakeSnapshot(18, 1), [&](raft::Index index) { saved = index; });
  ASSERT_TRUE(world_->RunUntil([&] { return saved == 18; }, 1s).ok());
  EXPECT_LT(wal_->segment_count(), before);
  const auto contents = CrashAndOpen();
  ASSERT_TRUE(contents.ok()) << contents.status().ToString();
  EXPECT_EQ(contents->raft.start.index, 18u);
  EXPECT_EQ(*contents->snapshot->data, "state at 18");
  EXPECT_EQ(contents->raft.entries.size(), 2u);
  EXPECT_EQ(contents->raft.hard_state.term, 1u);
}

TEST_F(WalTest, OnlyTheNewestSnapshotStays) {
  ASSERT_TRUE(Open().ok());
  for (uint64_t id = 1; id <= 3; ++id) Append(id, 1, id);
  AwaitDurable(3);
  EXPECT_EQ(Save(MakeSnapshot(2, 1)), 2u);
  EXPECT_EQ(Save(MakeSnapshot(3, 1)), 3u);
  EXPECT_EQ(Files(".snap"), 1);
  std::optional<raft::Index> saved;
  wal_->SaveSnapshot(
      MakeSnapshot(4, 1).meta, [](size_t, std::string&) { return SnapshotPiece::kGone; },
      [&](raft::Index index) { saved = index; });
  world_->RunFor(100ms);
  EXPECT_EQ(saved, 0u) << "its state has gone";
  EXPECT_EQ(Files(".snap"), 1);
  EXPECT_EQ(Files(".tmp"), 0);
}

// There is no room for another one.
TEST_F(WalTest, ASegmentThatNobodyNeedsBecomesTheNextOne) {
  preallocate_ = true;
  segment_bytes_ = 4 << 10;
  ASSERT_TRUE(Open().ok());
  uint64_t id = 0;
  const auto append_until = [&](const std::function<bool()>& done) {
    for (int i = 0; i < 1000 && !done(); ++i) {
      ++id;
      Append(id, 1, id);
      AwaitDurable(id);
    }
    ASSERT_TRUE(done());
  };
  append_until([&] { return wal_->segment_count() == 5; });
  EXPECT_EQ(Save(MakeSnapshot(id, 1)), id);
  EXPECT_EQ(Files(".wal"), 2) << "one is kept to be used again";
  const std::string reused = "/data/" + SegmentName(6);
  append_until([&] { return disk().Exists(reused); });
  EXPECT_EQ(disk().ReadAll(reused)->size(), segment_bytes_);
  EXPECT_EQ(Files(".wal"), 2);
  const auto contents = CrashAndOpen();
  ASSERT_TRUE(contents.ok()) << contents.status().ToString();
  EXPECT_EQ(contents->raft.start.index + contents->raft.entries.size(), id);
  append_until([&] { return disk().Exists("/data/" + SegmentName(7)); });
  EXPECT_LT(disk().ReadAll(reused)->size(), segment_bytes_) << "the zeros behind what counts are gone";
  EXPECT_TRUE(CrashAndOpen().ok());
}

TEST_F(WalTest, AReceivedSnapshotReplacesTheLog) {
  ASSERT_TRUE(Open().ok());
  for (uint64_t id = 1; id <= 5; ++id) Append(id, 1, id);
  wal_->Append(6, {.hard_state = raft::HardState{7, 2, 50},
                   .snapshot = MakeSnapshot(50, 7),
                   .entries = {MakeEntry(7, 51, "after")}});
  Append(7, 7, 52);
  AwaitDurable(7);
  const auto contents = CrashAndOpen();
  ASSERT_TRUE(contents.ok()) << contents.status().ToString();
  EXPECT_EQ(contents->raft.start.index, 50u);
  ASSERT_EQ(contents->raft.entries.size(), 2u);
  EXPECT_EQ(contents->raft.entries[0].bytes(), "after");
  EXPECT_EQ(contents->raft.hard_state.term, 7u);
}

TEST_F(WalTest, AFailedSyncEndsTheProcess) {
  ASSERT_TRUE(Open().ok());
  world_->disk("store-0").FailSyncs(1);
  Append(1, 1, 1);
  world_->RunFor(1s);
  EXPECT_EQ(world_->status("store-0"), ProcessStatus::kFailed);
  EXPECT_EQ(durable_, 0u);
  EXPECT_NE(world_->failure("store-0").find("syncing 0000000000000001.wal"), std::string::npos)
      << world_->failure("store-0");
}

TEST_F(WalTest, WhatAFailedSyncLostIsWrittenAgain) {
  ASSERT_TRUE(Open().ok());
  Append(1, 1, 1);
  AwaitDurable(1);
  world_->disk("store-0").FailSyncs(1);
  world_->env("store-0").Post([this] { Append(2, 1, 2); });
  world_->RunFor(1s);
  ASSERT_EQ(world_->status("store-0"), ProcessStatus::kFailed);
  wal_.reset();
  world_->Restart("store-0");
  const auto from_page_cache = Open();
  ASSERT_TRUE(from_page_cache.ok());
  ASSERT_EQ(from_page_cache->raft.entries.size(), 2u);
  Append(3, 1, 3);
  AwaitDurable(3);
  const auto contents = CrashAndOpen();
  ASSERT_TRUE(contents.ok()) << contents.status().ToString();
  EXPECT_EQ(contents->raft.entries.size(), 3u);
}

TEST_F(WalTest, AFullDiskEndsTheProcessAndLosesNothing) {
  ASSERT_TRUE(Open().ok());
  Append(1, 1, 1);
  AwaitDurable(1);
  world_->disk("store-0").SetCapacity(world_->env("store-0").disk().ReadAll("/data/0000000000000001.wal")->size() + 10);
  world_->env("store-0").Post([this] { Append(2, 1, 2); });
  world_->RunFor(1s);
  EXPECT_EQ(world_->status("store-0"), ProcessStatus::kFailed);
  world_->disk("store-0").SetCapacity(std::nullopt);
  wal_.reset();
  world_->Restart("store-0");
  const auto contents = Open();
  ASSERT_TRUE(contents.ok()) << contents.status().ToString();
  EXPECT_EQ(contents->raft.entries.size(), 1u);
}

TEST_F(WalTest, DamageInTheMiddleIsRefusedWithFileAndOffset) {
  ASSERT_TRUE(Open().ok());
  for (uint64_t id = 1; id <= 3; ++id) {
    Append(id, 1, id);
    AwaitDurable(id);
  }
  ASSERT_TRUE(world_->disk("store-0").FlipBit("/data/0000000000000001.wal", 70, 3));
  const auto contents = CrashAndOpen();
  ASSERT_FALSE(contents.ok());
  EXPECT_EQ(contents.error().code(), Code::kDataLoss);
  EXPECT_TRUE(contents.error().message().starts_with("wal: 0000000000000001.wal offset 48: "))
      << contents.error().message();
}

TEST_F(WalTest, ADamagedSnapshotIsRefusedByName) {
  ASSERT_TRUE(Open().ok());
  Append(1, 1, 1);
  AwaitDurable(1);
  const raft::Snapshot snapshot = MakeSnapshot(1, 1);
  raft::Index saved = 0;
  wal_->SaveSnapshot(snapshot, [&](raft::Index index) { saved = index; });
  ASSERT_TRUE(world_->RunUntil([&] { return saved == 1; }, 1s).ok());
  ASSERT_TRUE(world_->disk("store-0").FlipBit("/data/" + SnapshotFileName(snapshot.meta), 20, 0));
  const auto contents = CrashAndOpen();
  ASSERT_FALSE(contents.ok());
  EXPECT_EQ(contents.error().message(),
            "wal: " + SnapshotFileName(snapshot.meta) + ": bad snapshot file: checksum mismatch");
}

}  // namespace
}  // namespace kp::store
