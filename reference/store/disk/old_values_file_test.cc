// Values of superseded versions, put into files and read back.
#include "reference/store/disk/old_values_file.h"

#include <gtest/gtest.h>

#include "reference/runtime/sim/world.h"
#include "reference/store/disk/wal_recovery.h"
#include "reference/store/state/watch_hub.h"

namespace kp::store {
namespace {

class OldValuesTest : public ::testing::Test {
 protected:
  OldValuesTest() : env_(world_.Spawn("store-0", "10.0.0.1")) {
    EXPECT_TRUE(env_.disk().MakeDirectories("/data").ok());
    file_ = std::make_shared<OldValuesFile>(env_, "/data", "/data");
    store_.KeepOldValuesIn(file_, {});
  }

  // Of 64 KiB, so that some reach the file and the latest wait for the next write.
  static std::string Value(int i) { return std::string(64 << 10, static_cast<char>('a' + i % 26)); }
  void Put(int i) {
    ASSERT_TRUE(store_.Apply(PutRequest{.key = "k", .value = Value(i)}).ok());
    store_.PutOldValuesAside(SIZE_MAX);
  }
  std::string At(Revision revision) {
    const auto found = store_.Range({.key = "k", .revision = revision});
    return found.ok() ? std::string(found->kvs.at(0)->value()) : found.error().message();
  }
  size_t Aside() const {
    size_t count = 0;
    for (const Event& event : store_.events()) count += event.kv->aside() ? 1 : 0;
    return count;
  }

  runtime::sim::World world_{runtime::sim::WorldOptions{.seed = 1}};
  runtime::Env& env_;
  std::shared_ptr<OldValuesFile> file_;
  Mvcc store_;
};

TEST_F(OldValuesTest, AreReadAtTheirRevisions) {
  for (int i = 0; i < 20; ++i) Put(i);
  EXPECT_EQ(Aside(), 19U) << "all but the latest";
  for (int i = 0; i < 20; ++i) EXPECT_TRUE(At(i + 2) == Value(i)) << i;
  store_.CheckInvariants();
}

TEST_F(OldValuesTest, ReachAWatchOfThePast) {
  struct Sink : WatchSink {
    void OnReply(const WatchReply& reply) override {
      for (const Event& event : reply.events()) {
        values.emplace_back(event.kv->value());
        former.emplace_back(event.previous ? event.previous->value() : "none");
      }
    }
    bool Ready() const override { return true; }
    std::vector<std::string> values;
    std::vector<std::string> former;
  } sink;
  for (int i = 0; i < 5; ++i) Put(i);
  WatchHub hub(store_, {});
  hub.Handle(hub.Open(&sink), WatchCreate{.key = "k", .start_revision = 2, .prev_kv = true}, Time());
  hub.Pump(Time());
  EXPECT_TRUE(sink.values == (std::vector<std::string>{Value(0), Value(1), Value(2), Value(3), Value(4)}));
  EXPECT_TRUE(sink.former == (std::vector<std::string>{"none", Value(0), Value(1), Value(2), Value(3)}));
}

TEST_F(OldValuesTest, SnapshotAndHashHoldThem) {
  Mvcc twin;  // keeps all
  for (int i = 0; i < 8; ++i) {
    Put(i);
    ASSERT_TRUE(twin.Apply(PutRequest{.key = "k", .value = Value(i)}).ok());
  }
  EXPECT_TRUE(store_.Serialize() == twin.Serialize());
  EXPECT_EQ(*store_.HashKv(0), *twin.HashKv(0));
  EXPECT_TRUE(store_.Versions().at(0)->value() == Value(0));
}

TEST_F(OldValuesTest, GoWithTheCompactionThatDropsThem) {
  for (int i = 0; i < 1100; ++i) Put(i);
  EXPECT_EQ(file_->files(), 3U) << "of 32 MiB each";
  ASSERT_TRUE(store_.Apply(CompactRequest{1050}).ok());
  EXPECT_EQ(file_->files(), 1U);
  EXPECT_TRUE(At(1050) == Value(1048));
  ASSERT_TRUE(store_.Apply(CompactRequest{store_.revision()}).ok());
  EXPECT_EQ(file_->files(), 0U);
  Put(1);
  Put(2);
  EXPECT_TRUE(At(store_.revision() - 1) == Value(1));
}

TEST_F(OldValuesTest, StayWhileSomeoneReadsThem) {
  Put(1);
  const auto reading = store_.Range({.key = "k"});
  Put(2);
  Put(3);
  EXPECT_TRUE(reading->kvs.at(0)->value() == Value(1));
  EXPECT_EQ(Aside(), 1U);
}

TEST_F(OldValuesTest, MoveOutOfAFileThatIsMostlyUnused) {
  store_.KeepOldValuesIn(file_, {.all = 0});
  ASSERT_TRUE(store_.Apply(PutRequest{.key = "stays", .value = "v"}).ok());
  for (int i = 0; i < 520; ++i) Put(i);
  ASSERT_TRUE(store_.Apply(CompactRequest{store_.revision()}).ok());
  EXPECT_EQ(file_->files(), 2U);
  for (int turn = 0; turn < 2; ++turn) store_.PutOldValuesAside(1);
  EXPECT_EQ(file_->files(), 1U);
  EXPECT_EQ(store_.Range({.key = "stays"})->kvs.at(0)->value(), "v");
}

TEST_F(OldValuesTest, IncludeCurrentValuesWhoseEventsAreCompacted) {
  store_.KeepOldValuesIn(file_, {.all = 0});
  ASSERT_TRUE(store_.Apply(PutRequest{.key = "k", .value = "v"}).ok());
  ASSERT_TRUE(store_.Apply(PutRequest{.key = "empty"}).ok());
  ASSERT_TRUE(store_.Apply(CompactRequest{store_.revision()}).ok());
  store_.PutOldValuesAside(SIZE_MAX);
  EXPECT_EQ(file_->files(), 1U);
  EXPECT_EQ(At(0), "v");
}

TEST(EntryPlaces, KnowsOnlyTheEntryThatWasWritten) {
  EntryPlaces places;
  for (const raft::Index index : {1, 2, 3}) places.Add({.term = 1, .index = index}, 0, index);
  places.Add({.term = 2, .index = 2}, 0, 9);
  EXPECT_EQ(places.Take({.term = 2, .index = 1}), kNoPlace);
  EXPECT_EQ(places.Take({.term = 2, .index = 2}), 9U);
  EXPECT_EQ(places.Take({.term = 1, .index = 3}), kNoPlace);
}

TEST_F(OldValuesTest, LeaveNoNameInTheFolder) {
  for (int i = 0; i < 20; ++i) Put(i);
  EXPECT_EQ(file_->files(), 1U);
  EXPECT_TRUE(env_.disk().List("/data")->empty());
}

TEST_F(OldValuesTest, LeaveTheRestOfAFullDiskToTheLog) {
  int64_t free_bytes = 1 << 20;
  store_.KeepOldValuesIn(std::make_shared<OldValuesFile>(env_, "/data", "/data", [&] { return free_bytes; }), {});
  for (int i = 0; i < 20; ++i) Put(i);
  EXPECT_EQ(Aside(), 2U) << "those that wait for the first write";
  free_bytes = 100 << 20;
  Put(20);
  EXPECT_EQ(Aside(), 20U);
  for (int i = 0; i <= 20; ++i) EXPECT_TRUE(At(i + 2) == Value(i)) << i;
}

struct CountingFile : OldValuesFile {
  using OldValuesFile::OldValuesFile;
  std::string Get(ValuePlace place, size_t size, uint32_t checksum) const override {
    ++reads;
    return OldValuesFile::Get(place, size, checksum);
  }
  mutable int reads = 0;
};

TEST_F(OldValuesTest, AreReadOnlyIfARangeNeedsThem) {
  const auto file = std::make_shared<CountingFile>(env_, "/data", "/data");
  store_.KeepOldValuesIn(file, {.all = 0});
  for (int i = 0; i < 5; ++i)
    ASSERT_TRUE(store_.Apply(PutRequest{.key = std::to_string(i), .value = Value(9 - i)}).ok());
  store_.PutOldValuesAside(SIZE_MAX);
  RangeRequest request{.key = "0", .range_end = "9", .keys_only = true};
  EXPECT_EQ(store_.Range(request)->kvs.at(4)->mod_revision, 6);
  EXPECT_EQ(file->reads, 0);
  request.keys_only = false;
  request.limit = 1;
  request.order = RangeRequest::Order::kDescend;
  EXPECT_TRUE(store_.Range(request)->kvs.at(0)->value() == Value(5));
  EXPECT_EQ(file->reads, 1);
  request.target = RangeRequest::Target::kValue;
  EXPECT_EQ(store_.Range(request)->kvs.at(0)->key(), "0");
}

}  // namespace
}  // namespace kp::store
