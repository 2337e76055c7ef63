// Images go to a registry that the test plays, and come back. pull_test.py does the same with Debian's.
#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <optional>

#include "reference/api/codecs/json.h"
#include "reference/base/architecture.h"
#include "reference/base/strings.h"
#include "reference/containers/images/image_archive.h"
#include "reference/containers/images/image_layout.h"
#include "reference/containers/images/tar.h"
#include "reference/containers/images/test_folder.h"
#include "reference/containers/registry/image_pull.h"
#include "reference/containers/registry/pusher.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::containers {
namespace {

using api::Obj;
using api::Value;
using testing::HasSubstr;

// As much of the distribution API as an upload and a download need.
class PlayedRegistry {
 public:
  explicit PlayedRegistry(runtime::Env& env) {
    server_ = *transport::HttpServer::Create(env, {}, [this](const transport::HttpRequest& request, auto responder) {
      const transport::Headers headers = Answer(request);
      responder->Send(status_, headers, request.method == "GET" ? body_ : refusal_);
    });
    EXPECT_EQ(server_->Listen("127.0.0.1:0"), Status::Ok());
  }
  std::string Address() const { return server_->Address(); }

  std::map<std::string, std::string> blobs;      // by digest
  std::map<std::string, std::string> manifests;  // by tag
  std::map<std::string, std::string> types;      // of manifests
  std::string asked;                             // the methods, in order
  std::string refused;                           // this method, with 404
  size_t largest_body = SIZE_MAX;                // a larger one gets 413
  std::string token;                             // who has none is sent to "/token"
  std::string scope;                             // that a token was asked for

 private:
  transport::Headers Answer(const transport::HttpRequest& request) {
    body_.clear();
    refusal_.clear();
    if (request.path == "/token") {
      scope = request.Query("scope");
      body_ = api::ToJson(Obj({{"token", token}}));
      status_ = 200;
      return {};
    }
    asked += request.method + " ";
    status_ = 413;
    if (request.body.size() > largest_body) return {};
    status_ = 401;
    const std::string realm = "http://" + Address() + "/token";
    if (!token.empty() && request.headers.Get("authorization") != "Bearer " + token) {
      return {{"www-authenticate", "Bearer realm=\"" + realm + "\",service=\"r\",scope=\"repository:web:pull\""}};
    }
    status_ = 404;
    refusal_ = R"({"errors":[{"message":"repository name not known"}]})";
    if (request.method == refused) return {};
    refusal_.clear();
    const std::string name = request.path.substr(request.path.rfind('/') + 1);
    return request.path.starts_with("/v2/web/manifests/") ? Manifest(request, name) : Blob(request, name);
  }

  transport::Headers Manifest(const transport::HttpRequest& request, const std::string& name) {
    if (request.method == "PUT") {
      manifests[name] = request.body;
      types[name] = request.headers.Get("content-type");
      status_ = 201;
    } else if (manifests.contains(name)) {
      body_ = manifests[name];
      status_ = 200;
    }
    return {};
  }

  transport::Headers Blob(const transport::HttpRequest& request, const std::string& name) {
    if (request.method == "GET" || request.method == "HEAD") {
      if (!blobs.contains(name)) return {};
      body_ = blobs[name];
      status_ = 200;
      return {};
    }
    if (request.method == "POST") uploaded_.clear();
    if (request.method == "PATCH") {
      EXPECT_EQ(request.headers.Get("content-range"),
                std::to_string(uploaded_.size()) + "-" + std::to_string(uploaded_.size() + request.body.size() - 1));
    }
    uploaded_ += request.body;
    status_ = request.method == "PUT" ? 201 : 202;
    if (request.method == "PUT") {
      EXPECT_EQ(request.Query("digest"), "sha256:" + HexEncode(Sha256(uploaded_)));
      EXPECT_EQ(request.Query("state"), "1") << "the registry's own words come back";
      blobs[std::string(request.Query("digest"))] = uploaded_;
    }
    return {{"location", "/v2/web/blobs/uploads/7?state=1"}};
  }

  std::unique_ptr<transport::HttpServer> server_;
  std::string uploaded_;
  int status_ = 0;
  std::string body_;
  std::string refusal_;
};

class PushTest : public testing::Test {
 protected:
  PushTest() {
    TarWriter files;
    TarEntry entry;
    entry.name = "file";
    entry.mode = 0644;
    // Gzip makes nothing shorter of it.
    std::string text;
    for (int i = 0; i < 100; ++i) text += Sha256(std::to_string(i));
    files.Add(entry, text);
    const std::string archive = files.Finish();
    TextSource source(archive);
    const std::string layer = *store_.AddLayer(source, "");
    const Value config = Obj({{"architecture", kArchitecture},
                              {"os", "linux"},
                              {"config", Obj({{"Cmd", api::Arr({"run"})}})},
                              {"rootfs", Obj({{"diff_ids", api::Arr({layer, layer})}})}});
    EXPECT_EQ(store_.AddImage("web", api::ToJson(config)), Status::Ok());
    auto layout = WriteLayout(store_, "web", "web:1", folder_ / "layout");
    EXPECT_EQ(layout.status(), Status::Ok());
    if (layout.ok()) layout_ = *layout;
  }
  std::string Push(const std::string& name, int64_t largest_piece = kLargestPiece) {
    registry_.asked.clear();
    const auto target = ParseImageReference(registry_.Address() + "/" + name);
    FetchOptions options;
    options.login_from = "--docker-config";
    Pusher pusher(env_, *target, layout_, {OwnServerOf(*target, options)}, largest_piece);
    std::optional<Status> outcome;
    pusher.Start([&](const Status& status) { outcome = status; });
    EXPECT_EQ(env_.RunUntil([&] { return outcome.has_value(); }, 20s), Status::Ok());
    return outcome ? outcome->message() : "no end";
  }

  runtime::posix::PosixEnv env_{{.name = "pusher"}};
  const TestFolder folder_;
  ImageStore store_{folder_ / "store"};
  ImageLayout layout_;
  PlayedRegistry registry_{env_};
};

TEST_F(PushTest, WhatWasPushedCanBePulled) {
  EXPECT_EQ(Push("web:1"), "");
  EXPECT_EQ(registry_.asked, "HEAD POST PUT HEAD POST PUT PUT HEAD GET ") << "the layer once, though it is there twice";
  EXPECT_EQ(registry_.types["1"], "application/vnd.oci.image.manifest.v1+json");
  ImagePullOptions options;
  options.store = folder_ / "other";
  options.image = registry_.Address() + "/web:1";
  ImagePull pull(env_, options);
  std::optional<Status> outcome;
  pull.Start([&](const Status& status) { outcome = status; });
  ASSERT_EQ(env_.RunUntil([&] { return outcome.has_value(); }, 20s), Status::Ok());
  ASSERT_EQ(*outcome, Status::Ok());
  const auto image = ImageStore(options.store).Find(options.image);
  ASSERT_EQ(image.status(), Status::Ok());
  EXPECT_EQ(image->config.command, std::vector<std::string>{"run"});
  EXPECT_EQ(ReadFile(image->layers.at(1) + "/file")->size(), 3200U);
}

TEST_F(PushTest, PartsThatAreThereStayThere) {
  EXPECT_EQ(Push("web:1"), "");
  EXPECT_EQ(Push("web:2"), "");
  EXPECT_EQ(registry_.asked, "HEAD HEAD PUT HEAD GET ");
  EXPECT_EQ(registry_.manifests["1"], registry_.manifests["2"]);
}

TEST_F(PushTest, LargePartsGoInOneRequest) {
  EXPECT_EQ(Push("web:1", 1000), "");
  EXPECT_EQ(registry_.asked, "HEAD POST PUT HEAD POST PUT PUT HEAD GET ");
}

TEST_F(PushTest, LargePartsGoInPiecesIfOneRequestIsRefused) {
  registry_.largest_body = 1000;
  EXPECT_EQ(Push("web:1", 1000), "");
  EXPECT_THAT(registry_.asked, HasSubstr("POST PUT POST PATCH PATCH PATCH PATCH PUT "));
  EXPECT_EQ(registry_.blobs.size(), 2U);
}

TEST_F(PushTest, TheTokenIsGoodForWriting) {
  registry_.token = "t";
  EXPECT_EQ(Push("web:1"), "");
  EXPECT_EQ(registry_.scope, "repository:web:pull,push");
}

TEST_F(PushTest, SaysWhatItsUserLacks) {
  registry_.refused = "POST";
  const std::string host = registry_.Address();
  EXPECT_EQ(Push("web:1"), host + " has no repository \"web\", and does not create it automatically: " + host +
                               "/v2/web/blobs/uploads/: not found: repository name not known");
  EXPECT_EQ(Push("web@" + layout_.manifest.digest), "an image is pushed to a tag, not to a digest");
}

// Each of the ways in: `docker load` reads a list of its own, others the index.
TEST_F(PushTest, AnArchiveIsTakenAsALayoutAndAsDockersOwn) {
  const Fd archive(open((folder_ / "image.tar").c_str(), O_CREAT | O_WRONLY | O_CLOEXEC, 0600));
  ASSERT_EQ(WriteArchive(layout_, archive.get()), Status::Ok());
  ImageStore other(folder_ / "other");
  const auto imported = ImportImages(other, folder_ / "image.tar", "");
  ASSERT_EQ(imported.status(), Status::Ok());
  EXPECT_EQ(*imported, std::vector<std::string>{"web:1"});
  ASSERT_EQ(RemoveTree(layout_.folder + "/manifest.json"), Status::Ok());
  const auto by_index = ImportImages(other, layout_.folder, "");
  ASSERT_EQ(by_index.status(), Status::Ok());
  EXPECT_EQ(*by_index, std::vector<std::string>{"docker.io/library/web:1"});
  EXPECT_EQ(other.Find("web:1")->id, layout_.parts[0].digest);
}

}  // namespace
}  // namespace kp::containers
