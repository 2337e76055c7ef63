#include "bindings/cli/tool/cluster_reader.h"

#include "bindings/cli/invocation/component.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/kubeconfig/user_kubeconfig.h"
#include "reference/client/kubeconfig.h"
#include "reference/client/patient_client.h"

namespace kp::cli {
namespace {

constexpr Duration kCallBudget = 30s;

}  // namespace

Result<std::unique_ptr<ClusterReader>> ClusterReader::Open(const std::string& kubeconfig) {
  std::unique_ptr<ClusterReader> reader(new ClusterReader());
  reader->env_ = std::make_unique<runtime::posix::PosixEnv>(PosixOptionsOf({.name = "explain", .log_level = "error"}));
  runtime::Disk& disk = reader->env_->disk();
  const Result<std::string> text = fixtures::ReadUserKubeconfig(disk, kubeconfig);
  if (!text.ok()) return text.status();
  reader->ns_ = client::NamespaceOf(*text);
  const auto options = client::ParseKubeconfig(*text, fixtures::FilesOfUser(disk));
  if (!options.ok()) return Status(Code::kUnavailable, options.status().message());
  auto client = client::KubeClient::Create(*reader->env_, *options);
  if (!client.ok()) return Status(Code::kUnavailable, client.status().message());
  reader->client_ = client::MakePatient(*reader->env_, std::move(*client), nullptr);
  return reader;
}

ClusterReader::Answer ClusterReader::Get(const client::ObjectRef& object) {
  return fixtures::AwaitResponse(*env_, kCallBudget, [&](auto done) { client_->Get(object, std::move(done)); });
}

ClusterReader::Answer ClusterReader::List(const client::Resource& resource, const std::string& ns) {
  return fixtures::AwaitResponse(*env_, fixtures::kListBudget, [&](auto done) {
    client_->List({resource, ns, "", ""}, {}, std::move(done));
  });
}

std::vector<api::Value> ItemsOf(const api::Value& list) {
  const auto items = list["items"].items();
  return std::vector<api::Value>(items.begin(), items.end());
}

}  // namespace kp::cli
