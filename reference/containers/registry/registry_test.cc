// Pulls from a registry that the test plays. The other test, with Debian's docker-registry, is pull_test.py.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "reference/api/codecs/json.h"
#include "reference/base/architecture.h"
#include "reference/base/strings.h"
#include "reference/containers/images/tar.h"
#include "reference/containers/images/test_folder.h"
#include "reference/containers/registry/access.h"
#include "reference/containers/registry/image_pull.h"
#include "reference/containers/registry/puller.h"
#include "reference/runtime/posix/posix_env.h"
#include "reference/runtime/sim/test_peer.h"
#include "reference/wire/certificates.h"

namespace kp::containers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::ElementsAre;
using testing::HasSubstr;

TEST(ImageReference, SaysWhereAnImageLies) {
  const std::string digest = "sha256:" + std::string(64, 'a');
  for (const auto& [name, host, repository, version] :
       {std::tuple<std::string, std::string, std::string, std::string>{"busybox", "registry-1.docker.io",
                                                                       "library/busybox", "latest"},
        {"team/web:1.2", "registry-1.docker.io", "team/web", "1.2"},
        {"localhost:5000/web", "localhost:5000", "web", "latest"},
        {"r.example.com/a/b:v1@" + digest, "r.example.com", "a/b", digest}}) {
    const auto reference = ParseImageReference(name);
    ASSERT_TRUE(reference.ok()) << name;
    EXPECT_EQ(reference->Name(), host + "/" + repository);
    EXPECT_EQ(reference->host, host);
    EXPECT_EQ(reference->repository, repository);
    EXPECT_EQ(reference->version, version);
    EXPECT_EQ(reference->OnLoopback(), host == "localhost:5000");
  }
  for (const char* name : {"", "Web", "web:", "web@sha256:12", "a b", "--help"})
    EXPECT_FALSE(ParseImageReference(name).ok());
}

TEST(ImageReference, KnowsWhatLiesOnThisMachine) {
  for (const char* host : {"localhost", "localhost:5000", "127.0.0.1:5000", "127.1.2.3", "[::1]:5000"}) {
    EXPECT_TRUE(ParseImageReference(host + std::string("/web"))->OnLoopback()) << host;
  }
  for (const char* host : {"localhost.example:5000", "10.127.0.1", "127.0.0.1.example.com", "[2001:db8::1]"}) {
    EXPECT_FALSE(ParseImageReference(host + std::string("/web"))->OnLoopback()) << host;
  }
}

TEST(Login, IsFoundByHost) {
  const Value config = *api::ParseJson(
      R"({"auths": {"https://index.docker.io/v1/": {"auth": "YTpiOmM="}, "r.example.com:5000": {"username": "u", "password": "p"}}})");
  EXPECT_THAT(LoginsFor({config}, "registry-1.docker.io/library/web"), ElementsAre(Login{"a", "b:c"}));
  EXPECT_EQ(LoginsFor({config}, "r.example.com:5000/web").at(0).Header(), "Basic dTpw");
  EXPECT_TRUE(LoginsFor({config}, "r.example.com/web").empty());
}

TEST(Login, IsWrittenInSeveralWays) {
  for (const auto& [key, host] : {std::pair("http://r.example.com/v2/", "r.example.com"),
                                  {"https://r.example.com", "r.example.com"},
                                  {"docker.io", "registry-1.docker.io"},
                                  {"index.docker.io", "registry-1.docker.io"}}) {
    for (const char* login : {R"({"auth": "YTpi"})", R"({"username": "a", "password": "b"})",
                              R"({"auth": "", "username": "a", "password": "b"})"}) {
      const Value config = Obj({{"auths", Obj({{key, *api::ParseJson(login)}})}});
      EXPECT_THAT(LoginsFor({config}, host + std::string("/web")), ElementsAre(Login{"a", "b"})) << key << login;
    }
  }
}

// Source: kubernetes pkg/credentialprovider/keyring.go and its tests.
TEST(Login, FitsByHostAndPath) {
  const auto fits = [](const std::string& key, const std::string& image) {
    const Value config = Obj({{"auths", Obj({{key, Obj({{"username", "a"}})}})}});
    return !LoginsFor({config}, image).empty();
  };
  EXPECT_TRUE(fits("r.example.com/team", "r.example.com/team/web"));
  EXPECT_TRUE(fits("r.example.com/v2/team/", "r.example.com/team/web"));
  EXPECT_TRUE(fits("*.dkr.ecr.*.example.com", "123.dkr.ecr.eu-1.example.com/web"));
  EXPECT_TRUE(fits("*.example.com:5000/team", "r.example.com:5000/team/web"));
  EXPECT_TRUE(fits("https://*.docker.io", "registry.docker.io/web"));
  EXPECT_FALSE(fits("r.example.com/other", "r.example.com/team/web"));
  EXPECT_FALSE(fits("*.example.com", "example.com/web"));
  EXPECT_FALSE(fits("*.example.com", "a.b.example.com/web"));
  EXPECT_FALSE(fits("*.example.com", "r.example.com:5000/web"));
  EXPECT_FALSE(fits("*", "r.example.com/web"));
}

TEST(Login, AllThatFitAreTriedInTurn) {
  const auto secret = [](const std::string& key, const std::string& user) {
    return Obj({{"auths", Obj({{key, Obj({{"username", user}})}})}});
  };
  const std::vector<Value> secrets = {secret("r.example.com", "old"),         secret("r.example.com/other", "other"),
                                      secret("https://r.example.com", "new"), secret("r.example.com/team", "team"),
                                      secret("*.example.com", "any"),         secret("r.example.com", "old")};
  std::string users;
  for (const Login& login : LoginsFor(secrets, "r.example.com/team/web")) users += login.user + " ";
  EXPECT_EQ(users, "team old new any ");
  EXPECT_EQ(JoinRefusals({"not yours", "not yours"}), "not yours");
  EXPECT_EQ(JoinRefusals({"not yours", "not there", "not yours"}), "[not yours, not there]");
}

TEST(Login, MayBeEncodedWithoutPadding) {
  const Value config = *api::ParseJson(R"({"auths": {"r.example.com": {"auth": "dXNlcjpwYXNz"},
                                                     "s.example.com": {"auth": "dTpwdw"}}})");
  EXPECT_THAT(LoginsFor({config}, "r.example.com/web"), ElementsAre(Login{"user", "pass"}));
  EXPECT_THAT(LoginsFor({config}, "s.example.com/web"), ElementsAre(Login{"u", "pw"}));
}

Result<Challenge> ParseChallenge(std::string_view header) { return ChooseChallenge({header}); }

TEST(Challenge, ATokenIsPreferredWhateverComesFirst) {
  const std::string basic = "Basic realm=\"r\"";
  const std::string bearer = "Bearer realm=\"https://auth.example.com/token\",service=\"a \\\"b\\\"\"";
  for (const std::vector<std::string_view>& headers :
       {std::vector<std::string_view>{basic, bearer}, std::vector<std::string_view>{bearer, basic}}) {
    const std::string joined = std::string(headers[0]) + ", " + std::string(headers[1]);
    for (const auto& challenge : {ChooseChallenge(headers), ChooseChallenge({joined})}) {
      ASSERT_TRUE(challenge.ok()) << joined;
      EXPECT_EQ(challenge->scheme + " " + challenge->realm, "bearer https://auth.example.com/token") << joined;
      EXPECT_EQ(challenge->service, "a \"b\"");
    }
  }
  EXPECT_EQ(ChooseChallenge({"Negotiate", "Basic"})->scheme, "basic");
  EXPECT_FALSE(ChooseChallenge({}).ok());
}

TEST(Challenge, IsReadWithCommasInItsValues) {
  const auto challenge =
      ParseChallenge(R"(Bearer realm="https://auth.example.com/token",service="r",scope="repository:a/b:pull,push")");
  ASSERT_TRUE(challenge.ok());
  EXPECT_EQ(challenge->realm, "https://auth.example.com/token");
  EXPECT_EQ(challenge->scope, "repository:a/b:pull,push");
  EXPECT_EQ(challenge->service, "r");
  EXPECT_EQ(ParseChallenge("Basic realm=x")->scheme, "basic");
  EXPECT_EQ(ParseChallenge("Basic")->scheme, "basic");
  const auto bare = ParseChallenge("BEARER Scope=a, Realm=b , other=\"c\", service=d");
  ASSERT_TRUE(bare.ok());
  EXPECT_EQ(bare->scope + bare->service, "ad");
  EXPECT_FALSE(ParseChallenge("Negotiate").ok());
  EXPECT_FALSE(ParseChallenge("Bearer service=r").ok()) << "nobody gives tokens";
}

std::string DigestOf(const std::string& text) { return "sha256:" + HexEncode(Sha256(text)); }

class PullTest : public testing::Test {
 protected:
  PullTest() {
    auto server =
        transport::HttpServer::Create(env_, {}, [this](const transport::HttpRequest& request, auto responder) {
          ++requests_;
          asked_.push_back(request.method + " " + request.path);
          if (request.method == "HEAD" && head_status_ != 200) return responder->Send(head_status_, {}, "");
          if (!password_.empty() && request.headers.Get("authorization") != "Basic " + Base64Encode(password_)) {
            return responder->Send(401, {{"www-authenticate", "Basic realm=\"r\""}}, "who are you?");
          }
          if (!token_.empty() && request.path != "/token" &&
              request.headers.Get("authorization") != "Bearer " + token_) {
            const std::string realm = "http://" + server_->Address() + "/token";
            return responder->Send(401, {{"www-authenticate", "Bearer realm=\"" + realm + "\",service=\"r\""}}, "");
          }
          auto document = documents_.find(request.path);
          if (document == documents_.end()) return responder->Send(404, {}, "");
          if (document->second.starts_with("/")) return responder->Send(307, {{"location", document->second}}, "");
          transport::Headers headers;
          if (says_digest_) headers.Add("docker-content-digest", DigestOf(document->second));
          responder->Send(200, headers, document->second);
        });
    server_ = std::move(*server);
    EXPECT_TRUE(server_->Listen("127.0.0.1:0").ok());
    SetConfig("{}");
  }

  // The image with this configuration and one layer is what the registry has.
  void SetConfig(const std::string& config) {
    config_ = config;
    const Value manifest = Obj({{"config", Obj({{"digest", DigestOf(config_)}, {"size", config_.size()}})},
                                {"layers", Arr({Obj({{"digest", DigestOf(layer_)}, {"size", layer_.size()}})})}});
    manifest_ = api::ToJson(manifest);
    const Value other = Obj({{"digest", DigestOf("other")}, {"platform", Obj({{"architecture", "s390x"}})}});
    const Value ours = Obj({{"digest", DigestOf(manifest_)}, {"platform", Obj({{"architecture", kArchitecture}})}});
    documents_["/v2/web/manifests/latest"] = api::ToJson(Obj({{"manifests", Arr({other, ours})}}));
    documents_["/v2/web/manifests/" + DigestOf(manifest_)] = manifest_;
    documents_["/v2/web/blobs/" + DigestOf(config_)] = config_;
    documents_["/v2/web/blobs/" + DigestOf(layer_)] = "/elsewhere";
    documents_["/elsewhere"] = layer_;
  }

  using Outcome = Puller::Outcome;

  Result<Outcome> Pull(const std::string& name = "web", std::optional<Login> login = {}) {
    const std::string full = server_->Address() + "/" + name;
    const ImageReference image = *ParseImageReference(full);
    Puller puller(env_, full, image, folder_.path(), {OwnServerOf(image, {"", std::move(login)})}, store_);
    std::optional<Result<Outcome>> outcome;
    puller.Start([&](Result<Outcome> result) { outcome = std::move(result); });
    EXPECT_TRUE(env_.RunUntil([&] { return outcome.has_value(); }, 20s).ok());
    return outcome ? *outcome : Result<Outcome>(Status(Code::kDeadlineExceeded, "no end"));
  }
  std::string Blob(const std::string& digest) {
    auto text = ReadFile(folder_ / ("blobs/sha256/" + digest.substr(7)));
    return text.ok() ? *text : text.status().ToString();
  }

  runtime::posix::PosixEnv env_{{.name = "puller"}};
  TestFolder folder_;
  ImageStore store_{folder_ / "store"};
  std::unique_ptr<transport::HttpServer> server_;
  std::map<std::string, std::string> documents_;  // by path; one that begins with a slash is elsewhere
  std::string password_;
  std::string token_;
  int requests_ = 0;
  std::vector<std::string> asked_;  // method and path
  int head_status_ = 200;
  bool says_digest_ = false;
  std::string config_;
  std::string layer_ = std::string(100000, 'l');
  std::string manifest_;
};

TEST_F(PullTest, TakesTheImageOfThisPlatformAsALayout) {
  ASSERT_EQ(Pull().status(), Status::Ok());
  EXPECT_EQ(Blob(DigestOf(config_)), config_);
  EXPECT_EQ(Blob(DigestOf(layer_)), layer_);
  EXPECT_EQ(Blob(DigestOf(manifest_)), manifest_);
  EXPECT_THAT(*ReadFile(folder_ / "index.json"), HasSubstr(DigestOf(manifest_)));
}

TEST_F(PullTest, LeavesOutAnImageThatIsHere) {
  ASSERT_TRUE(store_.AddImage(server_->Address() + "/web", config_).ok());
  EXPECT_EQ(*Pull(), Outcome::kKnown);
  EXPECT_EQ(requests_, 2);
}

TEST_F(PullTest, LeavesOutLayersThatAreHere) {
  const std::string archive = TarWriter().Finish();
  TextSource layer(archive);
  const std::string digest = *store_.AddLayer(layer, "");
  SetConfig(R"({"rootfs": {"diff_ids": [")" + digest + R"("]}})");
  EXPECT_EQ(*Pull(), Outcome::kFetched);
  EXPECT_EQ(requests_, 3);
  EXPECT_EQ(Blob(DigestOf(layer_)), "");
}

TEST_F(PullTest, BelievesNoOtherContent) {
  documents_["/elsewhere"][7] = 'x';
  EXPECT_THAT(Pull().status().message(), HasSubstr("the content has another digest"));
  documents_["/elsewhere"] = layer_ + "more";
  EXPECT_THAT(Pull().status().message(), HasSubstr("longer than stated in its manifest"));
  documents_["/v2/web/manifests/" + DigestOf(manifest_)] += " ";
  EXPECT_THAT(Pull().status().message(), HasSubstr("the content has another digest"));
}

// Only who gets manifests is counted by registries that set limits.
TEST_F(PullTest, AsksForNoMoreThanADigestWhereTheImageIsHere) {
  const std::string name = server_->Address() + "/web";
  const std::string digest = DigestOf(documents_["/v2/web/manifests/latest"]);
  ASSERT_TRUE(store_.AddImage(name, config_).ok());
  ASSERT_TRUE(store_.AddName(name, name + "@" + digest).ok());
  says_digest_ = true;
  EXPECT_EQ(*Pull(), Outcome::kKnown);
  EXPECT_THAT(asked_, ElementsAre("HEAD /v2/web/manifests/latest"));
  documents_["/v2/web/manifests/latest"] += " ";
  EXPECT_EQ(*Pull(), Outcome::kKnown) << "by its manifest";
  EXPECT_EQ(asked_.size(), 4U);
  for (const int refusal : {400, 403, 404, 405, 429, 500}) {
    head_status_ = refusal;
    EXPECT_EQ(*Pull(), Outcome::kKnown) << refusal;
  }
  head_status_ = 200;
  says_digest_ = false;
  EXPECT_EQ(*Pull(), Outcome::kKnown) << "without Docker-Content-Digest";
}

TEST_F(PullTest, SaysWhatIsMissing) {
  EXPECT_EQ(Pull("web:v2").status().code(), Code::kNotFound);
  documents_["/v2/web/manifests/latest"] = R"({"manifests": [{"platform": {"architecture": "s390x"}}]})";
  EXPECT_THAT(Pull().status().message(), HasSubstr(std::string("no image for ") + kPlatform));
  const Value other = Obj({{"digest", DigestOf(manifest_)}, {"platform", Obj({{"os", "windows"}})}});
  documents_["/v2/web/manifests/latest"] = api::ToJson(Obj({{"manifests", Arr({other})}}));
  EXPECT_THAT(Pull().status().message(), HasSubstr(std::string("no image for ") + kPlatform));
  documents_["/v2/web/manifests/latest"] = "<html>";
  EXPECT_EQ(Pull().status().code(), Code::kInvalidArgument);
  SetConfig("{}");
  documents_.erase("/v2/web/blobs/" + DigestOf(config_));
  EXPECT_EQ(Pull().status().code(), Code::kNotFound);
}

TEST_F(PullTest, RefusesManifestsThatCannotBeRight) {
  for (const auto& [manifest, words] :
       {std::pair(R"({"config": {"digest": "../../etc/passwd"}})", "without a sha256 digest"),
        std::pair(R"({"layers": []})", "without a sha256 digest"),
        std::pair(R"({"schemaVersion": 1, "fsLayers": [{"blobSum": "sha256:12"}]})",
                  "schema version 1 is not supported"),
        std::pair(R"({"manifests": [], "layers": []})", "an index and an image at once")}) {
    documents_["/v2/web/manifests/latest"] = manifest;
    EXPECT_THAT(Pull().status().message(), HasSubstr(words));
  }
  documents_["/v2/web/manifests/latest"] = std::string((4 << 20) + 1, ' ');
  EXPECT_THAT(Pull().status().message(), HasSubstr("the manifest is too large"));
  SetConfig("<html>");
  EXPECT_THAT(Pull().status().message(), HasSubstr("image configuration: "));
}

TEST_F(PullTest, FollowsIndexesToAPoint) {
  std::string document = manifest_;
  for (int indexes = 1; indexes <= 3; ++indexes) {
    documents_["/v2/web/manifests/" + DigestOf(document)] = document;
    document = api::ToJson(Obj({{"manifests", Arr({Obj({{"digest", DigestOf(document)}})})}}));
    documents_["/v2/web/manifests/latest"] = document;
    const std::string refusal = Pull().status().message();
    EXPECT_EQ(refusal.find("indexes nested too deeply") != std::string::npos, indexes == 3) << refusal;
  }
}

TEST_F(PullTest, TriesAllThatAnIndexHasForThisMachine) {
  const auto put = [this](const std::string& document) {
    documents_["/v2/web/manifests/" + DigestOf(document)] = document;
    return Obj({{"digest", DigestOf(document)}});
  };
  const std::string other = R"({"architecture":"s390x"})";
  documents_["/v2/web/blobs/" + DigestOf(other)] = other;
  const Value foreign = put(api::ToJson(Obj({{"config", Obj({{"digest", DigestOf(other)}, {"size", other.size()}})}})));
  const Value nothing = put(R"({"manifests": [{"platform": {"os": "windows"}}]})");
  const char* compatible = kArchitecture == std::string_view("amd64") ? "386" : "arm";
  const Value ours = Obj({{"digest", DigestOf(manifest_)}, {"platform", Obj({{"architecture", compatible}})}});
  documents_["/v2/web/manifests/latest"] = api::ToJson(Obj({{"manifests", Arr({ours, nothing, foreign})}}));
  EXPECT_EQ(Pull().status(), Status::Ok());
  EXPECT_THAT(*ReadFile(folder_ / "index.json"), HasSubstr(DigestOf(manifest_)));
  documents_["/v2/web/manifests/latest"] = api::ToJson(Obj({{"manifests", Arr({nothing, foreign})}}));
  EXPECT_EQ(Pull().status(),
            Status(Code::kNotFound, std::string("no match for platform in manifest: no image for ") + kPlatform));
}

// OCI image specification, "non-distributable layers".
TEST_F(PullTest, TakesLayersFromElsewhereThatTheRegistryMayNotGive) {
  Value manifest = *api::ParseJson(manifest_);
  const std::string host = "http://" + server_->Address();
  const Value urls = Arr({"ftp://r.example/layer", host + "/none", host + "/elsewhere"});
  manifest = manifest.With("layers", Arr({manifest["layers"][0].With("urls", urls)}));
  documents_["/v2/web/manifests/latest"] = api::ToJson(manifest);
  documents_.erase("/v2/web/blobs/" + DigestOf(layer_));
  EXPECT_EQ(Pull().status(), Status::Ok());
  EXPECT_EQ(Blob(DigestOf(layer_)), layer_);
  documents_.erase("/elsewhere");
  EXPECT_EQ(Pull().status().code(), Code::kNotFound);
}

TEST_F(PullTest, AnImageIsInTheStoreOnceItWasPulled) {
  TarEntry file;
  file.name = "file";
  file.mode = 0644;
  TarWriter layer;
  layer.Add(file, "text");
  layer_ = layer.Finish();
  SetConfig(R"({"rootfs": {"diff_ids": [")" + DigestOf(layer_) + R"("]}})");
  const std::string name = server_->Address() + "/web";
  for (const char* time : {"first", "second"}) {
    ImagePull pull(env_, {.store = folder_ / "store", .image = name});
    std::optional<Status> pulled;
    pull.Start([&](const Status& status) { pulled = status; });
    EXPECT_TRUE(env_.RunUntil([&] { return pulled.has_value(); }, 20s).ok());
    EXPECT_EQ(pulled, Status::Ok()) << time;
    const auto image = store_.Find(name);
    ASSERT_TRUE(image.ok()) << time;
    EXPECT_EQ(*ReadFile(image->layers.at(0) + "/file"), "text");
    EXPECT_THAT(image->digests, ElementsAre(name + "@" + DigestOf(documents_["/v2/web/manifests/latest"])));
    EXPECT_NE(access((folder_ / "store/.kubeproof-download").c_str(), F_OK), 0) << "what was fetched is not kept twice";
  }
}

TEST_F(PullTest, SaysWhyAnImageIsNotInTheStore) {
  const auto pull = [this](const ImagePullOptions& options) {
    ImagePull pull(env_, options);
    std::optional<Status> ended;
    pull.Start([&](const Status& status) { ended = status; });
    EXPECT_TRUE(env_.RunUntil([&] { return ended.has_value(); }, 20s).ok());
    EXPECT_TRUE(FoldersIn(folder_ / "store").empty()) << "nothing is left of it";
    return ended ? ended->message() : "no end";
  };
  const std::string name = server_->Address() + "/web";
  const std::string store = folder_ / "store";
  SetConfig(R"({"rootfs": {"diff_ids": []}})");
  EXPECT_EQ(pull({.store = store, .image = name}), name + ": 1 layers, but 0 in its configuration");
  EXPECT_EQ(pull({.store = store, .image = "a b"}), "invalid reference format");
  EXPECT_THAT(pull({.store = store, .image = name, .docker_config = "{"}), testing::StartsWith("logins: "));
  EXPECT_THAT(pull({.store = store, .image = "r.example.com/web", .ca_file = folder_ / "none"}),
              testing::StartsWith("certificates: "))
      << "without any nobody is asked";
  password_ = "u:p";
  const std::string login = "{\"auths\": {\"" + server_->Address() + "\": {\"auth\": \"dTpw\"}}}";
  const std::string old = "{\"auths\": {\"" + server_->Address() + "\": {\"auth\": \"dTpv\"}}}";
  const std::string mismatch = name + ": 1 layers, but 0 in its configuration";
  EXPECT_EQ(pull({.store = store, .image = name, .docker_config = login}), mismatch) << "the registry let us in";
  const std::string refused =
      "pull access denied, repository does not exist or may require authorization: " + server_->Address() +
      "/v2/web/manifests/latest: authorization failed";
  EXPECT_EQ(pull({.store = store, .image = name, .docker_config = old}), refused);
  EXPECT_EQ(pull({.store = store, .image = name, .docker_config = "[" + old + "," + login + "]"}),
            "[" + refused + ", " + mismatch + "]");
}

// It may keep its blobs elsewhere.
TEST_F(PullTest, ARegistryOfThisMachineIsAskedWithCertificatesForOthers) {
  const std::string pem = wire::MakeAuthority("test", env_.Wall(), env_.Wall() + 1h).certificate_pem;
  ASSERT_EQ(WriteFile(folder_ / "ca.pem", pem), Status::Ok());
  const auto near = *ParseImageReference("localhost:5000/web");
  EXPECT_EQ(AccessTo(env_, near, "", {folder_ / "ca.pem", ""})->at(0).at(0).options.ca_pem, pem + "\n");
  EXPECT_EQ(AccessTo(env_, near, "", {folder_ / "none", ""})->at(0).at(0).options.ca_pem, "");
}

TEST_F(PullTest, LogsInWhereItIsAsked) {
  password_ = "u:p";
  EXPECT_THAT(Pull().status().message(), HasSubstr("imagePullSecrets"));
  EXPECT_EQ(Pull("web", Login{"u", "wrong"}).status().code(), Code::kPermissionDenied);
  EXPECT_TRUE(Pull("web", Login{"u", "p"}).ok());
}

TEST_F(PullTest, GetsATokenWhereItIsSentForOne) {
  token_ = "t";
  for (const char* answer :
       {R"({"token": "t"})", R"({"access_token": "t"})", R"({"token": "", "access_token": "t"})"}) {
    documents_["/token"] = answer;
    EXPECT_EQ(Pull().status(), Status::Ok()) << answer;
  }
  for (const char* answer : {"{}", R"({"token": ""})", "<html>"}) {
    documents_["/token"] = answer;
    EXPECT_THAT(Pull().status().message(), HasSubstr("no token for ")) << answer;
  }
  documents_.erase("/token");
  EXPECT_THAT(Pull().status().message(), HasSubstr("no token for "));
  documents_["/token"] = R"({"token": "of somebody else"})";
  EXPECT_EQ(Pull().status().code(), Code::kPermissionDenied);
}

// Registries in cleartext know nothing else.
TEST(Fetcher, SpeaksHttp1InTheClear) {
  runtime::posix::PosixEnv env({.name = "puller"});
  std::unique_ptr<runtime::sim::TestPeer> registry;
  auto listener = env.network().Listen("127.0.0.1:0", [&](std::unique_ptr<runtime::Stream> stream) {
    registry = std::make_unique<runtime::sim::TestPeer>(std::move(stream));
  });
  ASSERT_TRUE(listener.ok());
  Fetcher fetcher(env, {});
  fetcher.Get(
      {false, (*listener)->Address(), "/v2/"}, "", [](std::string_view) { return Status::Ok(); }, [](const Status&) {});
  ASSERT_TRUE(env.RunUntil([&] { return registry && !registry->received.empty(); }, 20s).ok());
  EXPECT_TRUE(registry->received.starts_with("GET /v2/ HTTP/1.1\r\n")) << registry->received;
}

TEST(Fetcher, BelievesARegistryByItsCertificate) {
  runtime::posix::PosixEnv env({.name = "puller"});
  const WallTime start = env.Wall() - 1h;
  const wire::Credential authority = wire::MakeAuthority("test", start, start + 24h);
  wire::CertificateRequest request;
  request.common_name = "registry";
  request.names = {"127.0.0.1"};
  request.server = true;
  request.not_before = start;
  request.not_after = start + 24h;
  const wire::Credential own = *wire::MakeCertificate(authority, request);
  transport::HttpServerOptions options;
  options.tls.mode = transport::TlsOptions::Mode::kTls;
  options.tls.certificate_pem = own.certificate_pem;
  options.tls.key_pem = own.key_pem;
  auto server = *transport::HttpServer::Create(
      env, options, [](const transport::HttpRequest&, auto responder) { responder->Send(200, {}, "content"); });
  ASSERT_TRUE(server->Listen("127.0.0.1:0").ok());
  for (const std::string& believed :
       {authority.certificate_pem, wire::MakeAuthority("o", start, start + 24h).certificate_pem}) {
    Fetcher fetcher(env, {believed, {}});
    std::string text;
    std::optional<Status> ended;
    fetcher.Get(
        {true, server->Address(), "/"}, "",
        [&](std::string_view bytes) {
          text += bytes;
          return Status::Ok();
        },
        [&](const Status& status) { ended = status; });
    ASSERT_TRUE(env.RunUntil([&] { return ended.has_value(); }, 20s).ok());
    EXPECT_EQ(ended->ok(), believed == authority.certificate_pem) << ended->ToString();
    EXPECT_EQ(text, ended->ok() ? "content" : "");
  }
}

}  // namespace
}  // namespace kp::containers
