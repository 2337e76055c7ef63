#include "reference/runtime/sim/world.h"

#include <gtest/gtest.h>

#include <array>
#include <bit>
#include <ctime>
#include <numeric>
#include <set>

#include "reference/runtime/sim/test_peer.h"

namespace kp::runtime::sim {
namespace {

// Dials its peers, greets them at drawn intervals and answers greetings.
class Gossip : public Actor, public StreamHandler {
 public:
  Gossip(Env& env, std::vector<std::string> peers) : timer_(env), random_(env.random().Fork("gossip")) {
    auto listener =
        env.network().Listen("0.0.0.0:70", [this](std::unique_ptr<Stream> stream) { Keep(std::move(stream)); });
    CHECK(listener.ok()) << listener.error().ToString();
    listener_ = std::move(*listener);
    for (const std::string& peer : peers) {
      env.network().Dial(peer + ":70", 1s, alive_.Wrap([this](Result<std::unique_ptr<Stream>> stream) {
        if (stream.ok()) Keep(std::move(*stream));
      }));
    }
    Tick();
  }
  void OnData(std::string_view bytes) override { heard += bytes.size(); }
  void OnClose(const Status&) override {}

  uint64_t heard = 0;

 private:
  void Keep(std::unique_ptr<Stream> stream) {
    stream->SetHandler(this);
    streams_.push_back(std::move(stream));
  }
  void Tick() {
    if (!streams_.empty()) streams_[random_.Below(streams_.size())]->Write(std::string(200, 'x'));
    timer_.Start(Duration(random_.Between(50'000'000, 150'000'000)), [this] { Tick(); });
  }

  Alive alive_;
  Timer timer_;
  Random random_;
  std::unique_ptr<Listener> listener_;
  std::vector<std::unique_ptr<Stream>> streams_;
};

std::unique_ptr<World> GossipWorld(uint64_t seed, int count, size_t kept_draws) {
  auto world = std::make_unique<World>(WorldOptions{.seed = seed, .kept_draws = kept_draws});
  std::vector<std::string> peers;
  for (int i = 0; i < count; ++i) {
    std::string name = "n" + std::to_string(i);
    world->Spawn(name, "10.0.0." + std::to_string(i + 1),
                 [peers](Env& env) { return std::make_unique<Gossip>(env, peers); });
    peers.push_back(name);
  }
  return world;
}

// With one of everything that draws.
std::unique_ptr<World> TroubledWorld(uint64_t seed) {
  auto world = GossipWorld(seed, 4, 1'000'000);
  world->RunFor(1s);
  PartitionId cut = world->network().Partition({"n0"}, {"n1", "n2"}, Direction::kBoth);
  world->network().SetLoss("n2", "n3", 0.3);
  world->RunFor(2s);
  world->Crash("n3");
  world->network().Heal(cut);
  world->RunFor(1s);
  world->Restart("n3");
  world->RunFor(2s);
  return world;
}

TEST(World, SameSeedSameTranscript) {
  auto first = TroubledWorld(11);
  auto second = TroubledWorld(11);
  EXPECT_EQ(FirstDifference(first->draw_log(), second->draw_log()), std::nullopt);
  EXPECT_EQ(first->draw_log().entries(), second->draw_log().entries());
  EXPECT_GT(first->draw_log().count(), 100U);
}

TEST(World, OtherSeedOtherTranscriptAndTheFirstDifferenceIsNamed) {
  auto first = TroubledWorld(11);
  auto second = TroubledWorld(12);
  auto difference = FirstDifference(first->draw_log(), second->draw_log());
  ASSERT_TRUE(difference.has_value());
  EXPECT_TRUE(difference->starts_with("entry 0: 0.000000000s draw ")) << *difference;
}

// Else two runs that say other things to each other would pass for the same.
TEST(World, TheTranscriptTellsWhatArrives) {
  const auto transcript = [](std::string_view words) {
    World world({.seed = 5});
    world.Spawn("a", "10.0.0.1");
    std::unique_ptr<TestPeer> server;
    std::unique_ptr<TestPeer> client;
    auto listener = world.Spawn("b", "10.0.0.2").network().Listen(":80", [&](auto stream) {
      server = std::make_unique<TestPeer>(std::move(stream));
    });
    world.env("a").network().Dial("b:80", 1s,
                                  [&](auto stream) { client = std::make_unique<TestPeer>(std::move(*stream)); });
    EXPECT_TRUE(world.RunUntil([&] { return server && client; }, 1s).ok());
    client->stream->Write(words);
    EXPECT_TRUE(world.RunUntil([&] { return server->received == words; }, 1s).ok());
    return world.draw_log().hash();
  };
  EXPECT_EQ(transcript("yes"), transcript("yes"));
  EXPECT_NE(transcript("yes"), transcript("no!"));
}

TEST(Counters, AllAreShownOnceAndInTheirOrder) {
  std::array<uint64_t, sizeof(Counters) / sizeof(uint64_t)> numbers;
  std::iota(numbers.begin(), numbers.end(), 0);
  std::set<std::string> names;
  std::vector<uint64_t> shown;
  std::bit_cast<Counters>(numbers).ForEach([&](std::string_view name, uint64_t count) {
    names.emplace(name);
    shown.push_back(count);
  });
  EXPECT_EQ(shown, std::vector<uint64_t>(numbers.begin(), numbers.end()));
  EXPECT_EQ(names.size(), numbers.size());
}

TEST(World, DrawsOfOneProcessDoNotDisturbAnother) {
  World plain({.seed = 5});
  World disturbed({.seed = 5});
  disturbed.Spawn("noisy", "10.0.0.9").random().Next();
  EXPECT_EQ(plain.Spawn("a", "10.0.0.1").random().Next(), disturbed.Spawn("a", "10.0.0.1").random().Next());
}

TEST(World, ANewSeedReachesStreamsThatWereForkedBefore) {
  const auto draws_after = [](uint64_t seed) {
    World world({.seed = 5});
    Random forked = world.Spawn("a", "10.0.0.1").random().Fork("jitter");
    world.Reseed(seed);
    return std::pair(forked.Next(), forked.Next());
  };
  EXPECT_EQ(draws_after(1), draws_after(1));
  const auto [first, second] = draws_after(1);
  const auto [other_first, other_second] = draws_after(2);
  EXPECT_NE(first, other_first);
  EXPECT_NE(first ^ other_first, second ^ other_second) << "the seeds must not differ by a constant";
}

TEST(World, RestartedProcessDrawsAnew) {
  World world({.seed = 5});
  uint64_t before = world.Spawn("a", "10.0.0.1").random().Next();
  world.Crash("a");
  world.Restart("a");
  EXPECT_NE(world.env("a").random().Next(), before);
}

TEST(World, TimersFireInOrderUnlessCancelledAndPostsComeFirst) {
  World world({});
  Env& env = world.Spawn("a", "10.0.0.1");
  std::string order;
  env.After(2s, [&] { order += "2"; });
  TimerId cancelled = env.After(3s, [&] { order += "3"; });
  env.After(1s, [&] {
    order += "1";
    env.Cancel(cancelled);
    env.After(0s, [&] { order += "t"; });
    env.Post([&] { order += "p"; });
  });
  world.RunFor(5s);
  EXPECT_EQ(order, "1pt2");
  EXPECT_EQ(world.elapsed(), 5s);
}

TEST(World, ResumedProcessSeesInputBeforeTimersThatTheInputCancels) {
  World world({});
  Env& a = world.Spawn("a", "10.0.0.1");
  Env& b = world.Spawn("b", "10.0.0.2");
  std::unique_ptr<TestPeer> server;
  std::unique_ptr<TestPeer> client;
  auto listener =
      b.network().Listen(":80", [&](auto stream) { server = std::make_unique<TestPeer>(std::move(stream)); });
  a.network().Dial("b:80", 1s, [&](auto stream) { client = std::make_unique<TestPeer>(std::move(*stream)); });
  ASSERT_TRUE(world.RunUntil([&] { return server && client; }, 1s).ok());
  std::string seen;
  b.After(1s, [&] { seen = "timer after " + server->received; });
  world.Pause("b");
  world.RunFor(2s);
  client->stream->Write("heartbeat");
  world.RunFor(2s);
  EXPECT_EQ(seen, "");
  world.Resume("b");
  world.RunFor(0s);
  EXPECT_EQ(seen, "timer after heartbeat");
  EXPECT_GE(world.counters().paused_events, 2U);
}

TEST(World, TimerCancelledAfterResumeDoesNotFire) {
  World world({});
  Env& env = world.Spawn("a", "10.0.0.1");
  bool fired = false;
  TimerId election;
  env.After(1s, [&] { env.Cancel(election); });
  election = env.After(2s, [&] { fired = true; });
  world.Pause("a");
  world.RunFor(5s);
  world.Resume("a");
  world.RunFor(5s);
  EXPECT_FALSE(fired);
}

TEST(World, WallClockSkewLeavesMonotonicTimeAlone) {
  World world({});
  Env& env = world.Spawn("a", "10.0.0.1");
  Time before = env.Now();
  EXPECT_EQ(FormatRfc3339(env.Wall()), "2025-01-01T00:00:00Z");
  world.SetWallOffset("a", -1h);
  EXPECT_EQ(FormatRfc3339(env.Wall()), "2024-12-31T23:00:00Z");
  EXPECT_EQ(env.Now(), before);
  EXPECT_EQ(FormatRfc3339(world.TrueWall()), "2025-01-01T00:00:00Z");
}

TEST(World, DeadProcessHasNoEffects) {
  World world({});
  Env& env = world.Spawn("a", "10.0.0.1");
  bool ran = false;
  env.After(1s, [&] { ran = true; });
  world.Crash("a");
  env.Post([&] { ran = true; });
  env.After(1s, [&] { ran = true; });
  EXPECT_EQ(env.network().Listen(":1", [](auto) {}).status().code(), Code::kUnavailable);
  world.Restart("a");
  world.RunFor(5s);
  EXPECT_FALSE(ran);
}

TEST(World, CrashDropsWhatPendingTasksHold) {
  World world({});
  Env& env = world.Spawn("a", "10.0.0.1");
  auto held = std::make_shared<int>(1);
  std::weak_ptr<int> watch = held;
  env.After(1s, [held] {});
  env.Post([held] {});
  held.reset();
  world.Crash("a");
  EXPECT_TRUE(watch.expired());
}

TEST(World, FailEndsTheProcessAfterTheCallback) {
  World world({});
  std::string told;
  world.set_on_failure([&](const std::string& name, const std::string& reason) { told = name + ": " + reason; });
  Env& env = world.Spawn("a", "10.0.0.1");
  bool ran = false;
  env.After(1s, [&] {
    env.Fail("wal", "sync failed");
    env.Post([&] { ran = true; });
  });
  env.After(1s, [&] { ran = true; });
  world.RunFor(5s);
  EXPECT_FALSE(ran);
  EXPECT_EQ(told, "a: wal: sync failed");
  EXPECT_EQ(world.status("a"), ProcessStatus::kFailed);
  EXPECT_EQ(world.failure("a"), "wal: sync failed");
  EXPECT_EQ(world.counters().failures, 1U);
  world.Restart("a");
  EXPECT_EQ(world.failure("a"), "");
  EXPECT_TRUE(world.log_lines().back().ends_with("a wal: fatal: sync failed")) << world.log_lines().back();
}

TEST(World, KeepsTheLatestLinesOfItsLog) {
  for (const size_t kept : {0, 2}) {
    World world({.least_severity = Severity::kWarning, .kept_log_lines = kept});
    Env& env = world.Spawn("a", "10.0.0.1");
    size_t seen = 0;
    world.set_log_sink([&](const std::string&) { ++seen; });
    env.Log(Severity::kInfo, "c", "too little");
    for (const char* line : {"one", "two", "three"}) env.Log(Severity::kWarning, "c", line);
    EXPECT_EQ(seen, 3U);
    ASSERT_EQ(world.log_lines().size(), kept);
    if (kept == 0) continue;
    EXPECT_TRUE(world.log_lines().front().ends_with("two"));
    EXPECT_TRUE(world.log_lines().back().ends_with("three"));
  }
}

TEST(World, AnEventThatIsDueAtTheEndIsInTime) {
  World world({});
  Env& env = world.Spawn("a", "10.0.0.1");
  int events = 0;
  for (int i = 0; i < 3; ++i) env.After(1s, [&] { ++events; });
  EXPECT_TRUE(world.RunUntil([&] { return events == 1; }, 1s).ok());
  world.RunFor(0s);
  EXPECT_EQ(events, 3);
  EXPECT_EQ(world.RunUntil([] { return false; }, 1s).message(), "not within 1s of virtual time");
  EXPECT_EQ(world.elapsed(), 2s);
}

TEST(World, AStateThatIsThereAlreadyIsNoEvent) {
  World world({});
  bool ran = false;
  world.Spawn("a", "10.0.0.1").After(1s, [&] { ran = true; });
  world.Resume("a");
  EXPECT_EQ(world.status("a"), ProcessStatus::kRunning);
  world.Pause("a");
  world.Pause("a");
  world.RunFor(2s);
  EXPECT_FALSE(ran);
  world.Crash("a");
  world.Crash("a");
  world.Pause("a");
  world.Resume("a");
  EXPECT_EQ(world.status("a"), ProcessStatus::kCrashed);
  EXPECT_EQ(world.counters().crashes, 1U);
  EXPECT_EQ(world.processes(), std::vector<std::string>{"a"});
}

TEST(World, ComputationsTakeTheirTimeOneAfterTheOther) {
  World world({});
  Env& env = world.Spawn("a", "10.0.0.1");
  std::vector<Duration> done;
  for (int i = 0; i < 2; ++i) env.Compute([] {}, [&] { done.push_back(world.elapsed()); });
  world.RunFor(1s);
  env.Compute([] {}, [&] { done.push_back(world.elapsed()); });
  world.RunFor(1s);
  EXPECT_EQ(done, (std::vector<Duration>{50ms, 100ms, 1050ms}));
}

TEST(World, LivelockEndsWithAnError) {
  World world({.most_events = 1000});
  Env& env = world.Spawn("a", "10.0.0.1");
  int events = 0;
  std::function<void()> again = [&] {
    ++events;
    env.Post(again);
  };
  env.Post(again);
  EXPECT_EQ(world.RunUntil([] { return false; }, 1s).code(), Code::kResourceExhausted);
  EXPECT_EQ(events, 1000);
}

// Not a check: prints the cost of an event, and how much faster than real time an idle cluster's
// worth of traffic runs.
TEST(World, PrintsItsSpeed) {
  auto world = GossipWorld(1, 15, 0);
  std::clock_t begun = std::clock();
  world->RunFor(60s);
  double cpu = static_cast<double>(std::clock() - begun) / CLOCKS_PER_SEC;
  const Counters& counters = world->counters();
  std::printf("[ measured ] %.0f virtual s per CPU s; %.0f events/s of CPU; %.0f messages per virtual s\n", 60 / cpu,
              static_cast<double>(counters.events) / cpu, static_cast<double>(counters.messages) / 60);
}

}  // namespace
}  // namespace kp::runtime::sim
