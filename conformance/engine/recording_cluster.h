// A simulated cluster that records what a test asks of the kubeconfig's user.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "conformance/engine/permission.h"
#include "fixtures/backends/simulated/sim_cluster.h"

namespace kp::conformance {

struct Demands {
  Permissions needed;               // the test cannot do without them
  Permissions granted;              // these and all that it may use, for example to clean up
  std::set<std::string> apis;       // as ApiRequest has them
  std::set<std::string> levels;     // of Pod Security, with which it labels namespaces
  std::vector<std::string> writes;  // in their order, as JSON with the keys method, target and body
};

class RecordingCluster : public fixtures::Cluster, public fixtures::CertificateLogin {
 public:
  struct Options {
    std::string mark;
    // With kRemote, tests take the paths that they take on a user's cluster.
    fixtures::Backend backend = fixtures::Backend::kRemote;
    bool slow = false;
    bool disruptive = false;
    bool keeps_writes = false;
  };

  RecordingCluster(fixtures::SimCluster& cluster, Options options);

  // Later requests are not needed for a verdict.
  void EndTest() { has_ended_ = true; }
  const Demands& demands() const { return demands_; }
  // `object` is the body of the request, if it is known. The method of a server-side apply is "APPLY".
  void Record(std::string_view method, std::string_view target, const api::Value& object = {});
  // The same for a request that the test may be able to do without.
  void RecordOptional(std::string_view method, std::string_view target);

  fixtures::Backend backend() const override { return options_.backend; }
  runtime::Env& env() override { return cluster_.env(); }
  client::KubeClient& client() override { return *client_; }
  Result<std::unique_ptr<client::KubeClient>> ClientAs(const fixtures::Identity& identity) override;
  Result<std::unique_ptr<client::KubeClient>> ClientWith(const wire::Credential& credential) override {
    return cluster_.ClientWith(credential);
  }
  Result<std::unique_ptr<client::EtcdClient>> StoreClient() override { return cluster_.StoreClient(); }
  Result<std::unique_ptr<client::EtcdClient>> StoreClientOf(int member) override {
    return cluster_.StoreClientOf(member);
  }
  bool Pump(const std::function<bool()>& done, Duration budget) override { return cluster_.Pump(done, budget); }
  bool Has(std::string_view capability) const override;
  int nodes() const override { return cluster_.nodes(); }
  std::string ServerIdentity() override { return cluster_.ServerIdentity(); }

 private:
  void Need(const Permission& permission);

  fixtures::SimCluster& cluster_;
  const Options options_;
  std::unique_ptr<client::KubeClient> client_;
  Demands demands_;
  bool has_ended_ = false;
  bool is_optional_ = false;
};

}  // namespace kp::conformance
