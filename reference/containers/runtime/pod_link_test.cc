#include "reference/containers/runtime/pod_link.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/containers/runtime/test_supervisor.h"
#include "reference/runtime/sim/world.h"

namespace kp::containers {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class PodLinkTest : public testing::Test {
 protected:
  PodLinkTest() {
    PodReport report;
    report.pod.id = "pod-1";
    supervisor_ = std::make_unique<TestSupervisor>(env_, "/socket");
    Connect();
    supervisor_->Say({{"pod", "", "", 0, ToRecord(report)}});
    world_.RunFor(1s);
  }
  void Connect() {
    link_ = std::make_unique<PodLink>(
        env_, "/socket",
        PodLink::Events{
            [this](const auto& report) { news_.push_back(report.ok() ? report->pod.id : report.status().message()); },
            [this](const ContainerReport& report) { Note("exit of " + report.id); }, [this] { Note("gone"); }});
    world_.RunFor(1s);
  }
  void Start(const std::string& id) {
    ContainerSpec container;
    container.id = id;
    container.name = "web";
    link_->Start(container, [this, id](const Result<ContainerReport>& report) {
      Note(id + ": " + (report.ok() ? report->name : report.status().message()));
    });
  }
  static PodMessage Told(const char* kind, const std::string& id, const std::string& text = "") {
    ContainerReport report;
    report.id = id;
    report.name = "name of " + id;
    return {kind, id, text, 0, ToRecord(report)};
  }
  void Say(const std::vector<PodMessage>& messages) {
    supervisor_->Say(messages);
    world_.RunFor(1s);
  }
  void Note(const std::string& news) {
    news_.push_back(news);
    if (news == last_) link_.reset();
  }

  runtime::sim::World world_{{}};
  runtime::Env& env_ = world_.Spawn("kubelet", "10.0.0.1");
  std::unique_ptr<TestSupervisor> supervisor_;
  std::unique_ptr<PodLink> link_;
  std::vector<std::string> news_;
  std::string last_;  // news that end the link
};

TEST_F(PodLinkTest, TellsWhatBecomesOfContainers) {
  Start("a");
  Start("b");
  link_->Stop("a", 1500us);
  link_->Remove();
  world_.RunFor(1s);
  EXPECT_THAT(supervisor_->Heard(), ElementsAre("start a  0", "start b  0", "stop a  2", "remove   0"));
  EXPECT_EQ(FromRecord<ContainerSpec>(supervisor_->heard.at(0).record)->name, "web");
  Say({Told("failed", "b", "no such program"), Told("started", "a"), Told("started", "a"), Told("exited", "a")});
  EXPECT_THAT(news_, ElementsAre("pod-1", "b: no such program", "a: name of a", "exit of a"));
}

TEST_F(PodLinkTest, TellsOfThePodsEndLast) {
  Start("a");
  Start("b");
  supervisor_->End();
  world_.RunFor(1s);
  EXPECT_THAT(news_,
              ElementsAre("pod-1", "a: the pod's supervisor has ended", "b: the pod's supervisor has ended", "gone"));
}

TEST_F(PodLinkTest, WhoHearsOfItMayEndIt) {
  last_ = "exit of a";
  Say({Told("exited", "a"), Told("exited", "b")});
  EXPECT_THAT(news_, ElementsAre("pod-1", "exit of a"));
  EXPECT_TRUE(supervisor_->left_alone);
}

TEST_F(PodLinkTest, WhoHearsOfALostStartMayEndItToo) {
  last_ = "a: the pod's supervisor has ended";
  Start("a");
  Start("b");
  supervisor_->End();
  world_.RunFor(1s);
  EXPECT_THAT(news_, ElementsAre("pod-1", last_));
}

TEST_F(PodLinkTest, ASupervisorThatSaysNothingIsNone) {
  news_.clear();
  Connect();
  supervisor_->End();
  world_.RunFor(1s);
  EXPECT_THAT(news_, ElementsAre("the pod's supervisor has ended"));
  news_.clear();
  supervisor_.reset();
  Connect();
  EXPECT_THAT(news_, ElementsAre(testing::Not(IsEmpty()))) << "why nobody answers";
}

}  // namespace
}  // namespace kp::containers
