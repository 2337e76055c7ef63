#include "reference/client/event_recorder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <deque>
#include <set>

#include "reference/api/codecs/json.h"
#include "reference/client/test_kube.h"
#include "reference/transport/test_stage.h"

namespace kp::client {
namespace {

using api::ApiStatus;
using api::Obj;
using api::Value;
using testing::ElementsAre;

constexpr char kEventsOfDefault[] = "/api/v1/namespaces/default/events";

// A server that keeps what it is asked, and refuses the next requests as `refusals_` say.
class EventRecorderTest : public testing::Test {
 protected:
  EventRecorderTest() {
    EXPECT_TRUE(server_->Listen(stage_.AnyPort()).ok());
    client_ = std::move(*KubeClient::Create(stage_.client(), {.servers = {server_->Address()}}));
    recorder_ = std::make_unique<EventRecorder>(stage_.client(), *client_, "scheduler", "n1");
  }

  void Answer(const transport::HttpRequest& request, transport::HttpResponder& responder) {
    const Value body = api::ParseJson(request.body).value();
    told_.push_back(request.method + " " + body["reason"].str() + std::to_string(body["count"].AsInt()));
    bodies_.push_back(body);
    paths_.push_back(request.path);
    ApiStatus status;
    if (!refusals_.empty()) {
      status = refusals_.front();
      refusals_.pop_front();
    }
    responder.Send(status.ok() ? 200 : status.code(), {}, status.ok() ? request.body : ToJson(status.ToValue()));
  }

  void Record(std::string_view reason, std::string_view message = "m") {
    recorder_->Record(pod_, "Normal", reason, message);
  }
  void Settle() { stage_.world()->RunFor(2s); }

  const Value pod_ = Obj({{"apiVersion", "v1"},
                          {"kind", "Pod"},
                          {"metadata", Obj({{"name", "web"}, {"namespace", "default"}, {"uid", "u1"}})}});
  transport::Stage stage_{{"sim", transport::TlsOptions::Mode::kNone, true}};
  std::vector<std::string> told_;  // method, reason and count of each request
  std::vector<Value> bodies_;
  std::vector<std::string> paths_;
  std::deque<ApiStatus> refusals_;
  std::unique_ptr<transport::HttpServer> server_ = std::move(*transport::HttpServer::Create(
      stage_.server(), {},
      [this](const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder) {
        Answer(request, *responder);
      }));
  std::unique_ptr<KubeClient> client_;
  std::unique_ptr<EventRecorder> recorder_;
};

TEST_F(EventRecorderTest, SaysWhatHappenedToWhom) {
  Record("Scheduled", "assigned to n1");
  Settle();
  ASSERT_THAT(paths_, ElementsAre(kEventsOfDefault));
  const Value& event = bodies_[0];
  EXPECT_TRUE(event["metadata"]["name"].AsString().starts_with("web.")) << event["metadata"]["name"].str();
  const Value involved = Obj({{"apiVersion", "v1"},
                              {"kind", "Pod"},
                              {"name", "web"},
                              {"namespace", "default"},
                              {"uid", "u1"},
                              {"resourceVersion", nullptr}});
  EXPECT_EQ(event.Without("metadata"), Obj({{"apiVersion", "v1"},
                                            {"kind", "Event"},
                                            {"involvedObject", involved},
                                            {"reason", "Scheduled"},
                                            {"message", "assigned to n1"},
                                            {"source", Obj({{"component", "scheduler"}, {"host", "n1"}})},
                                            {"reportingComponent", "scheduler"},
                                            {"reportingInstance", "n1"},
                                            {"firstTimestamp", "2025-01-01T00:00:00Z"},
                                            {"lastTimestamp", "2025-01-01T00:00:00Z"},
                                            {"count", 1},
                                            {"type", "Normal"}}));
}

TEST_F(EventRecorderTest, EventsOfClusterScopedObjectsLiveInDefault) {
  recorder_->Record(Obj({{"kind", "Node"}, {"metadata", Obj({{"name", "n1"}})}}), "Normal", "Ready", "m");
  Settle();
  EXPECT_THAT(paths_, ElementsAre(kEventsOfDefault));
}

TEST_F(EventRecorderTest, CountsWhatHappensAgain) {
  for (int i = 0; i < 3; ++i) {
    Record("BackOff");
    Settle();
  }
  EXPECT_THAT(told_, ElementsAre("POST BackOff1", "PATCH 2", "PATCH 3"));
  EXPECT_EQ(paths_[2], paths_[1]) << "it is one event";
  EXPECT_EQ(paths_[1], std::string(kEventsOfDefault) + "/" + bodies_[0]["metadata"]["name"].str());
}

TEST_F(EventRecorderTest, CountsWhatHappensBeforeTheFirstIsStored) {
  for (int i = 0; i < 3; ++i) Record("BackOff");
  Settle();
  EXPECT_THAT(told_, ElementsAre("POST BackOff1", "PATCH 3"));
}

TEST_F(EventRecorderTest, OtherWordsAreAnotherEvent) {
  Record("Pulled", "a");
  Record("Pulled", "b");
  Record("Created", "b");
  Settle();
  EXPECT_THAT(told_, ElementsAre("POST Pulled1", "POST Pulled1", "POST Created1"));
  std::set<std::string> names;
  for (const Value& event : bodies_) names.insert(event["metadata"]["name"].str());
  EXPECT_EQ(names.size(), 3U);
}

TEST_F(EventRecorderTest, AnEventThatWasDeletedIsNews) {
  Record("BackOff");
  Settle();
  refusals_ = {ApiStatus::NotFound("", "events", "x")};
  Record("BackOff");
  Settle();
  EXPECT_THAT(told_, ElementsAre("POST BackOff1", "PATCH 2", "POST BackOff1"));
  EXPECT_NE(bodies_[2]["metadata"]["name"], bodies_[0]["metadata"]["name"]);
}

TEST_F(EventRecorderTest, AServerThatIsNotReadyIsTriedAgain) {
  refusals_ = {ApiStatus::ServiceUnavailable("starting"), ApiStatus::AlreadyExists("", "events", "x")};
  Record("Started");
  Settle();
  EXPECT_THAT(told_, ElementsAre("POST Started1", "POST Started1"));
  EXPECT_EQ(bodies_[1], bodies_[0]);
  Record("Started");
  Settle();
  EXPECT_EQ(told_.back(), "PATCH 2") << "the first attempt had been carried out";
}

TEST_F(EventRecorderTest, ARefusedEventIsNotRepeated) {
  refusals_ = {ApiStatus::Forbidden("", "events", "x", "no")};
  Record("Started");
  stage_.world()->RunFor(1min);
  EXPECT_THAT(told_, ElementsAre("POST Started1"));
  Record("Started");
  Settle();
  EXPECT_EQ(told_.back(), "POST Started1") << "there is none to count up";
}

TEST_F(EventRecorderTest, TwoAnswersThatAnEventIsGoneMakeOneNewEvent) {
  Record("BackOff");
  Settle();
  refusals_ = {ApiStatus::NotFound("", "events", "x"), ApiStatus::NotFound("", "events", "x")};
  Record("BackOff");
  Record("BackOff");
  Settle();
  EXPECT_THAT(told_, ElementsAre("POST BackOff1", "PATCH 2", "PATCH 3", "POST BackOff1"));
}

TEST_F(EventRecorderTest, ManyEventsOfOneReasonAreCombined) {
  for (int i = 1; i <= 40; ++i) {
    Record("Created", "pod " + std::to_string(i));
    Settle();
  }
  ASSERT_EQ(told_.size(), 25U);
  EXPECT_EQ(told_[9], "POST Created1");
  EXPECT_EQ(bodies_[9]["message"].str(), "(combined from similar events): pod 10");
  EXPECT_EQ(told_[24], "PATCH 16");
  EXPECT_EQ(bodies_[24]["message"].str(), "(combined from similar events): pod 25");
}

// A recorder whose server is the test.
class EventMemory : public testing::Test {
 protected:
  void Record(const std::string& message) {
    recorder_.Record(Obj({{"metadata", Obj({{"name", "n"}})}}), "Normal", "Seen", message);
  }
  std::string Asked() {
    EXPECT_EQ(kube_.requests.size(), 1U);
    return kube_.requests.front().what.substr(0, 5);
  }

  runtime::sim::World world_{{.seed = 1}};
  TestKube kube_;
  EventRecorder recorder_{world_.Spawn("client", "10.0.0.1"), kube_, "test", "", EventFlow::kWhole};
};

TEST_F(EventMemory, IsGivenUpForAFreshOneWhenItIsFull) {
  Record("first");
  const TestKube::Request pending = std::move(kube_.requests.front());
  kube_.requests.clear();
  for (int i = 1; i < 2000; ++i) {
    Record(std::to_string(i));
    kube_.Answer(Value());
  }
  Record("1");
  EXPECT_EQ(Asked(), "PATCH");
  kube_.Answer(Value());
  Record("one more");
  EXPECT_EQ(Asked(), "POST ");
  kube_.Answer(Value());
  pending.done(Value());  // which nobody remembers
  Record("1");
  EXPECT_EQ(Asked(), "POST ") << "it shows as new";
}

TEST_F(EventMemory, ThoseOfASchedulerHaveAnEventTimeAndASeries) {
  Record("again");
  const Value event = kube_.requests.front().body;
  EXPECT_TRUE(event.Has("eventTime") && event.Has("action"));
  EXPECT_FALSE(event.Has("lastTimestamp") || event.Has("count") || event.Has("source"));
  kube_.Answer(Value());
  Record("again");
  EXPECT_EQ(kube_.requests.front().body["series"]["count"], Value(2));
}

TEST_F(EventMemory, ManyAreStoredInTurn) {
  for (const char* message : {"1", "2", "3", "4"}) Record(message);
  EXPECT_EQ(kube_.requests.size(), 2U);
  kube_.Answer(Value());
  EXPECT_EQ(kube_.requests.size(), 2U);
  EXPECT_EQ(kube_.requests.back().body["message"], Value("3"));
}

TEST_F(EventMemory, AServerThatIsNotThereIsTriedTwelveTimes) {
  const ApiStatus missing(503, "ServiceUnavailable", "starting");
  std::vector<int64_t> pauses;
  Record("m");
  EXPECT_FALSE(kube_.requests.front().body["source"].Has("host"));
  for (int i = 1; i < 12; ++i) {
    kube_.Answer(missing);
    const Time before = world_.Now();
    ASSERT_TRUE(world_.RunUntil([&] { return !kube_.requests.empty(); }, 1min).ok());
    pauses.push_back((world_.Now() - before) / 1s);
  }
  EXPECT_THAT(pauses, ElementsAre(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 10));
  kube_.Answer(missing);
  world_.RunFor(1min);
  EXPECT_TRUE(kube_.requests.empty());
}

}  // namespace
}  // namespace kp::client
