// Custom kinds: how fast definitions are installed and objects created, and what that costs the API server.
#include <functional>

#include "bindings/tools/bench/bench.h"
#include "bindings/tools/bench/control_plane.h"
#include "bindings/tools/bench/store_usage.h"
#include "fixtures/host/processes/cluster_cost.h"
#include "reference/client/resources.h"

namespace kp::cli {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::KubeClient;

constexpr Duration kPatience = 120s;
constexpr char kGroup[] = "bench.example.com";
constexpr int kClients = 64;

client::Resource ResourceOf(int kind) { return {kGroup, "v1", "things" + std::to_string(kind)}; }

// With 100 fields, as those of larger operators have.
Value SpecSchema() {
  const std::string about = "What the operator does with this part of the thing, and how it can be changed later.";
  const Value text = Obj({{"type", "string"}, {"description", about}});
  const Value number = Obj({{"type", "integer"}, {"minimum", 0}, {"description", about}});
  Value fields = Obj({{"mode", Obj({{"type", "string"}, {"enum", Arr({"On", "Off"})}, {"default", "On"}})}});
  for (int i = 0; i < 9; ++i) fields = fields.With("field" + std::to_string(i), i % 3 == 0 ? number : text);
  const Value rule = Obj({{"rule", "!has(self.field0) || self.field0 <= 1000"}});
  const Value section = Obj({{"type", "object"}, {"properties", fields}, {"x-kubernetes-validations", Arr({rule})}});
  Value sections = Value::EmptyObject();
  for (int i = 0; i < 10; ++i) sections = sections.With("section" + std::to_string(i), section);
  return Obj({{"type", "object"}, {"properties", sections}});
}

Value Definition(int kind) {
  const std::string number = std::to_string(kind);
  const Value schema = Obj(
      {{"type", "object"},
       {"properties", Obj({{"spec", SpecSchema()},
                           {"status", Obj({{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}})}})}});
  const Value version = Obj({{"name", "v1"},
                             {"served", true},
                             {"storage", true},
                             {"schema", Obj({{"openAPIV3Schema", schema}})},
                             {"subresources", Obj({{"status", Value::EmptyObject()}})}});
  const Value names = Obj({{"plural", "things" + number}, {"singular", "thing" + number}, {"kind", "Thing" + number}});
  return Obj(
      {{"apiVersion", "apiextensions.k8s.io/v1"},
       {"kind", "CustomResourceDefinition"},
       {"metadata", Obj({{"name", "things" + number + "." + kGroup}})},
       {"spec", Obj({{"group", kGroup}, {"scope", "Namespaced"}, {"names", names}, {"versions", Arr({version})}})}});
}

Value Object(int64_t number) {
  const Value section = Obj({{"field0", 7}, {"field1", "some-value"}, {"mode", "Off"}});
  return Obj({{"apiVersion", std::string(kGroup) + "/v1"},
              {"kind", "Thing0"},
              {"metadata", Obj({{"name", "thing-" + std::to_string(number)}, {"labels", Obj({{"app", "bench"}})}})},
              {"spec", Obj({{"section0", section}, {"section1", section}, {"section2", section}})}});
}

bool IsEstablished(const Value& definition) {
  for (const Value& condition : definition["status"]["conditions"].items()) {
    if (condition["type"].AsString() == "Established") return condition["status"].AsString() == "True";
  }
  return false;
}

// Creates definitions; asks for each until it is established, and then for its objects until there is a list.
class Installation {
 public:
  Installation(runtime::posix::PosixEnv& env, KubeClient& client, int kinds)
      : env_(env), client_(client), kinds_(kinds) {}

  Status Run() {
    for (int i = 0; i < kinds_; ++i) {
      client_.Create({client::kCustomResourceDefinitions, "", "", ""}, Definition(i), {},
                     [this, i](const auto& answer) { answer.ok() ? Look(i) : Fail(answer.error().ToString()); });
    }
    if (!env_.RunUntil([&] { return served_ == kinds_ || !failed_.ok(); }, kPatience).ok()) {
      return {Code::kDeadlineExceeded, std::to_string(served_) + " of " + std::to_string(kinds_) + " kinds are served"};
    }
    return failed_;
  }

 private:
  static constexpr Duration kInterval = 5ms;

  static client::ObjectRef RefTo(int kind) {
    return {client::kCustomResourceDefinitions, "", "things" + std::to_string(kind) + "." + kGroup, ""};
  }
  void Fail(const std::string& why) { failed_ = {Code::kUnknown, why}; }

  void Look(int kind) {
    client_.Get(RefTo(kind), [this, kind](const api::ApiResult<Value>& answer) {
      if (!answer.ok()) return Fail(answer.error().ToString());
      if (IsEstablished(*answer)) return List(kind);
      env_.After(kInterval, [this, kind] { Look(kind); });
    });
  }
  void List(int kind) {
    client_.List({ResourceOf(kind), "default", "", ""}, {}, [this, kind](const api::ApiResult<Value>& answer) {
      if (answer.ok()) {
        ++served_;
      } else {
        env_.After(kInterval, [this, kind] { List(kind); });
      }
    });
  }

  runtime::posix::PosixEnv& env_;
  KubeClient& client_;
  const int kinds_;
  int served_ = 0;
  Status failed_;
};

// Clients with a connection each, of which every one creates one object after the other.
class Creation {
 public:
  static Result<double> PerSecond(runtime::posix::PosixEnv& env, const client::KubeClientOptions& options,
                                  int64_t objects) {
    Creation creation(objects);
    for (int i = 0; i < kClients; ++i) {
      auto client = KubeClient::Create(env, options);
      if (!client.ok()) return client.status();
      creation.clients_.push_back(std::move(*client));
    }
    const Time begin = env.Now();
    for (const auto& client : creation.clients_) creation.Next(*client);
    if (!env.RunUntil([&] { return creation.created_ == objects || !creation.failed_.ok(); }, kPatience).ok()) {
      return Status(Code::kDeadlineExceeded, std::to_string(creation.created_) + " objects are created");
    }
    if (!creation.failed_.ok()) return creation.failed_;
    return static_cast<double>(objects) / Seconds(env.Now() - begin);
  }

 private:
  explicit Creation(int64_t objects) : objects_(objects) {}

  void Next(KubeClient& client) {
    if (next_ == objects_) return;
    client.Create({ResourceOf(0), "default", "", ""}, Object(next_++), {}, [&](const api::ApiResult<Value>& answer) {
      if (!answer.ok()) {
        failed_ = {Code::kUnknown, answer.error().ToString()};
      } else {
        ++created_;
        Next(client);
      }
    });
  }

  const int64_t objects_;
  int64_t next_ = 0;
  int64_t created_ = 0;
  Status failed_;
  std::vector<std::unique_ptr<KubeClient>> clients_;
};

}  // namespace

Result<Measures> BenchCustom(const BenchOptions& options) {
  const int kinds = options.quick ? 5 : 200;
  const int64_t objects = options.quick ? 200 : 20'000;
  // The API machinery of Kubernetes 1.37 on etcd created 447 objects a second here, for 3.4 ms of its processor time
  // each. The targets are five times as many for a tenth.
  Measure time{std::to_string(kinds) + " definitions until all are served", "s"};
  Measure memory{"API server with them, proportional set", "MB"};
  Measure rate{"custom objects created, 64 clients", "/s"};
  Measure cpu{"API server's processor time of each", "ms"};
  for (int i = 0; i < options.rounds; ++i) {
    auto plane = ControlPlane::Make(true);
    if (!plane.ok()) return plane.status();
    if (Status started = (*plane)->Start(); !started.ok()) return started;
    runtime::posix::PosixEnv& env = (*plane)->env();
    const auto client = KubeClient::Create(env, (*plane)->ForAdmin());
    if (!client.ok()) return client.status();
    const Time begin = env.Now();
    if (Status installed = Installation(env, **client, kinds).Run(); !installed.ok()) return installed;
    time.rounds.push_back(Seconds(env.Now() - begin));
    memory.rounds.push_back(fixtures::ProportionalSetSize((*plane)->server_pid()));
    const double before = CpuSecondsOf((*plane)->server_pid());
    const Result<double> per_second = Creation::PerSecond(env, (*plane)->ForAdmin(), objects);
    if (!per_second.ok()) return per_second.status();
    rate.rounds.push_back(*per_second);
    cpu.rounds.push_back(1000 * (CpuSecondsOf((*plane)->server_pid()) - before) / static_cast<double>(objects));
  }
  return Measures{time, memory, rate, cpu};
}

}  // namespace kp::cli
