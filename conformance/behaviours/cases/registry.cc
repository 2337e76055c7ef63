// An image registry that a case plays. Runtimes use plain HTTP only for a loopback address, so it is relayed through a
// pod in the network of its node.
#include <cstdio>
#include <list>
#include <map>

#include "conformance/behaviours/cases/peers.h"
#include "conformance/test_image.h"
#include "fixtures/servers/pod_relay.h"
#include "reference/api/codecs/json.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"

namespace kp::conformance::cases {
namespace {

// A rare one comes first, for which a runtime that ignores platforms would settle.
constexpr std::string_view kArchitectures[] = {"mips64le", "amd64", "arm64", "ppc64le", "riscv64", "s390x"};

// All registries of a case have the same port, which is below the ranges of node ports and of ephemeral ports.
int PortFor(const std::string& own) {
  const std::string hash = Sha256(own);
  return 20000 + (static_cast<unsigned char>(hash[0]) * 256 + static_cast<unsigned char>(hash[1])) % 10000;
}

std::string UserOf(const transport::HttpRequest& request) {
  std::string_view header = request.headers.Get("authorization");
  const std::string login = ConsumePrefix(header, "Basic ") ? Base64Decode(header).value_or("") : "";
  return login.substr(0, login.find(':'));
}

// A file of at most 512 bytes. Source: POSIX, the ustar interchange format.
std::string TarEntryOf(std::string_view path, std::string_view text) {
  std::string entry(1024, 0);
  const auto put = [&](size_t offset, std::string_view field) { entry.replace(offset, field.size(), field); };
  const auto put_octal = [&](size_t offset, int digits, size_t number) {
    std::snprintf(&entry[offset], static_cast<size_t>(digits) + 1, "%0*zo", digits, number);
  };
  put(0, path);
  put_octal(100, 7, 0644);
  put_octal(124, 11, text.size());
  put(148, "        0");  // the checksum counts as spaces, and 0 is the type of a regular file
  put(257, "ustar");
  put(263, "00");
  size_t checksum = 0;
  for (const char byte : entry) checksum += static_cast<unsigned char>(byte);
  put_octal(148, 6, checksum);
  put(512, text);
  return entry;
}

class Registry final : public Peer {
 public:
  Registry(Context& t, Variables& variables, std::string own, const Value& step)
      : env_(t.cluster().env()), variables_(variables), own_(std::move(own)), cel_(step["answer"].str()) {
    if (IsBusybox(TestImage())) t.NotApplicable("needs the test image; a busybox lacks its relay");
    auto server = transport::HttpServer::Create(
        env_, {}, [this](const transport::HttpRequest& request, const Responder& to) { OnRequest(request, to); });
    if (!server.ok()) t.Fail("the test's registry: " + server.status().ToString());
    server_ = std::move(*server);
    if (const Status status = server_->Listen("127.0.0.1:0"); !status.ok())
      t.Fail("the test's registry: " + status.ToString());
    const std::string name = step["registry"].str();
    const int port = PortFor(own_);
    relay_ = std::make_unique<fixtures::PodRelay>(env_, t.cluster().client(),
                                                  fixtures::PodRelayOptions{t.ns(), name, port, server_->Address()});
    t.Eventually("the relay starts in pod " + name, [&] { return relay_->listening() || relay_->end(); });
    if (!relay_->listening()) {
      t.CheckRefusal(*relay_->end());
      t.Inconclusive("exec cannot start the relay in pod " + name + ": " + relay_->errors());
    }
    variables.SetReader(name, [this, port] {
      return Obj({{"host", "127.0.0.1:" + std::to_string(port)},
                  {"port", std::to_string(port)},
                  {"digests", digests_},
                  {"requests", Value::Array(requests_)}});
    });
  }

 private:
  using Responder = std::shared_ptr<transport::HttpResponder>;
  struct Document {
    std::string type;
    std::string bytes;
  };

  // The path is /v2/REPOSITORY/KIND/REFERENCE, and the kind is "manifests" or "blobs".
  void OnRequest(const transport::HttpRequest& request, const Responder& to) {
    std::string_view path = request.path;
    std::vector<std::string> parts;
    for (const std::string_view part : Split(ConsumePrefix(path, "/v2/") ? path : "", '/')) parts.emplace_back(part);
    if (parts.size() < 3) return Send(to, 401, {});
    const Value asked = Obj({{"repository", Join(std::vector<std::string>(parts.begin(), parts.end() - 2), "/")},
                             {"kind", parts[parts.size() - 2]},
                             {"reference", parts.back()},
                             {"user", UserOf(request)},
                             {"time", static_cast<int64_t>((env_.Now() - Time()) / 1ms)}});
    requests_.push_back(asked);
    Variables scope = variables_;
    scope.Set("request", asked);
    const Result<Value> answer = scope.Evaluate(cel_);
    if (!answer.ok()) return Send(to, 500, {"text/plain", answer.status().message()});
    const std::string image = (*answer)["image"].str();
    if (!image.empty() && !digests_.Has(image)) digests_ = digests_.With(image, AddImage(image));
    const auto found = documents_.find(parts.back().starts_with("sha256:") ? parts.back() : digests_[image].str());
    const bool is_served = !image.empty() && found != documents_.end();
    const int status = is_served ? 200 : static_cast<int>((*answer)["status"].AsInt(404));
    const Result<Duration> delay = ParseDuration((*answer)["delay"].AsString("0s"));
    timers_.emplace_back(env_).Start(
        delay.ok() ? *delay : Duration(),
        [to, status, document = is_served ? found->second : Document()] { Send(to, status, document); });
  }

  static void Send(const Responder& to, int status, const Document& document) {
    if (status == 401) return to->Send(status, {{"www-authenticate", "Basic realm=\"test\""}}, "");
    if (status != 200) return to->Send(status, {}, document.bytes);
    to->Send(status, {{"content-type", document.type}, {"docker-content-digest", DigestOf(document.bytes)}},
             document.bytes);
  }

  static std::string DigestOf(const std::string& bytes) { return "sha256:" + HexEncode(Sha256(bytes)); }

  // Returns the descriptor.
  Value Add(std::string_view type, const std::string& bytes) {
    const Document& added = documents_[DigestOf(bytes)] = {"application/vnd.oci.image." + std::string(type), bytes};
    return Obj({{"mediaType", added.type}, {"digest", DigestOf(bytes)}, {"size", static_cast<int64_t>(bytes.size())}});
  }

  Value AddManifest(std::string_view type, const Value& members) {
    const std::string media_type = "application/vnd.oci.image." + std::string(type);
    return Add(type, api::ToJson(members.With("schemaVersion", 2).With("mediaType", media_type)));
  }

  // Returns the digest of its index. The image has no program. Its file /image and its variable IMAGE have its name,
  // and the file /run-id in its lower layer makes it new to each node.
  Value AddImage(const std::string& name) {
    const std::string end(1024, 0);
    const Value lower = Add("layer.v1.tar", TarEntryOf("image", "hidden") + TarEntryOf("run-id", own_) + end);
    const Value upper = Add("layer.v1.tar", TarEntryOf("image", name) + end);
    const Value layers = Obj({{"type", "layers"}, {"diff_ids", Arr({lower["digest"], upper["digest"]})}});
    std::vector<Value> manifests;
    for (const std::string_view architecture : kArchitectures) {
      const Value platform = Obj({{"os", "linux"}, {"architecture", architecture}});
      const Value variables = Arr({"IMAGE=" + name, "ARCHITECTURE=" + std::string(architecture)});
      const Value config = platform.With("config", Obj({{"Env", variables}})).With("rootfs", layers);
      const Value parts =
          Obj({{"config", Add("config.v1+json", api::ToJson(config))}, {"layers", Arr({lower, upper})}});
      manifests.push_back(AddManifest("manifest.v1+json", parts).With("platform", platform));
    }
    return AddManifest("index.v1+json", Obj({{"manifests", Value::Array(std::move(manifests))}}))["digest"];
  }

  runtime::Env& env_;
  const Variables& variables_;
  const std::string own_;
  const std::string cel_;
  std::map<std::string, Document> documents_;  // by digest
  Value digests_ = Value::EmptyObject();       // of the images, by name
  std::vector<Value> requests_;
  std::unique_ptr<transport::HttpServer> server_;
  std::unique_ptr<fixtures::PodRelay> relay_;
  std::list<runtime::Timer> timers_;
};

}  // namespace

std::unique_ptr<Peer> StartRegistry(Context& t, Variables& variables, const std::string& own, const Value& step) {
  return std::make_unique<Registry>(t, variables, own, step);
}

}  // namespace kp::conformance::cases
