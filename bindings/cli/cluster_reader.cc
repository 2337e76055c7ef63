#include "bindings/cli/cluster_reader.h"

#include <optional>

#include "bindings/cli/component.h"
#include "fixtures/user/user_kubeconfig.h"
#include "reference/client/kubeconfig.h"

namespace kp::cli {
namespace {

constexpr Duration kCallBudget = 30s;

}  // namespace

Result<std::unique_ptr<ClusterReader>> ClusterReader::Open(const std::string& kubeconfig) {
  std::unique_ptr<ClusterReader> reader(new ClusterReader());
  reader->env_ = std::make_unique<runtime::posix::PosixEnv>(PosixOptionsOf({.name = "explain", .log_level = "error"}));
  runtime::Disk& disk = reader->env_->disk();
  const Result<std::string> text = ReadUserKubeconfig(disk, kubeconfig);
  if (!text.ok()) return text.status();
  reader->ns_ = client::NamespaceOf(*text);
  const auto options = client::ParseKubeconfig(*text, FilesOfUser(disk));
  if (!options.ok()) return Status(Code::kUnavailable, options.status().message());
  auto client = client::KubeClient::Create(*reader->env_, *options);
  if (!client.ok()) return Status(Code::kUnavailable, client.status().message());
  reader->client_ = std::move(*client);
  return reader;
}

ClusterReader::Answer ClusterReader::Await(const std::function<void(client::ObjectDone)>& call) {
  auto answer = std::make_shared<std::optional<Answer>>();
  call([answer](Answer result) { *answer = std::move(result); });
  const bool came = env_->RunUntil([&] { return answer->has_value(); }, kCallBudget).ok();
  if (!came) return client::Unreachable(Status(Code::kDeadlineExceeded, "no answer"));
  return **answer;
}

ClusterReader::Answer ClusterReader::Get(const client::ObjectRef& object) {
  return Await([&](auto done) { client_->Get(object, std::move(done)); });
}

ClusterReader::Answer ClusterReader::List(const client::Resource& resource) {
  return Await([&](auto done) { client_->List({resource, "", "", ""}, {}, std::move(done)); });
}

std::vector<api::Value> ItemsOf(const api::Value& list) {
  const auto items = list["items"].items();
  return std::vector<api::Value>(items.begin(), items.end());
}

}  // namespace kp::cli
