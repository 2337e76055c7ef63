#include "reports/runs/run_browser.h"

#include <gtest/gtest.h>
#include <stdlib.h>

#include "fixtures/host/files/whole_file.h"
#include "reference/containers/images/tar.h"
#include "reference/runtime/posix/posix_env.h"
#include "reports/run_files.h"
#include "reports/runs/run_folder.h"

namespace kp::reports {
namespace {

namespace fs = std::filesystem;

class Browser : public testing::Test {
 protected:
  Browser() : env_({.name = "test", .seed = 1}) {
    std::string pattern = fs::temp_directory_path() / "kubeproof-browser-XXXXXX";
    folder_ = mkdtemp(pattern.data());
    const history::Recording recording{.name = "register", .backend = "sim", .started = "2025-01-01T00:00:00Z"};
    Write("outside.txt", "secret");
    fs::create_directories(folder_ / "runs/one/logs");
    for (const auto& [name, text] : RunFiles(recording, {{.checker = "stats", .valid = true}})) {
      Write("runs/one/" + name, text);
    }
    Write("runs/one/logs/store-0.log", std::string(3'000'000, 'x'));
    fs::create_symlink("one", folder_ / "runs/latest");
    fs::create_symlink("../outside.txt", folder_ / "runs/one/link");
    browser_ = std::make_unique<RunBrowser>(env_, *RunList::Open((folder_ / "runs").string()), "runs");
    server_ = *transport::HttpServer::Create(
        env_, {}, [this](const auto& request, const auto& responder) { browser_->Handle(request, responder); });
    CHECK(server_->Listen("127.0.0.1:0").ok());
    client_ = *transport::HttpClient::Create(env_, {.endpoints = {server_->Address()}, .http2 = false});
  }
  ~Browser() override { fs::remove_all(folder_); }

  void Write(const std::string& path, const std::string& text) {
    CHECK(fixtures::WriteFile((folder_ / path).string(), text).ok()) << path;
  }
  transport::HttpResponse Get(const std::string& target, const std::string& method = "GET") {
    std::optional<Result<transport::HttpResponse>> answer;
    client_->Send({.method = method, .target = target},
                  [&](Result<transport::HttpResponse> got) { answer = std::move(got); });
    CHECK(env_.RunUntil([&] { return answer.has_value(); }, 30s).ok()) << target;
    return **answer;
  }

  runtime::posix::PosixEnv env_;
  fs::path folder_;
  std::unique_ptr<RunBrowser> browser_;
  std::unique_ptr<transport::HttpServer> server_;
  std::unique_ptr<transport::HttpClient> client_;
};

TEST_F(Browser, ListsEachRunOnce) {
  const transport::HttpResponse page = Get("/");
  EXPECT_EQ(page.status, 200);
  EXPECT_NE(page.body.find(R"("path":"one")"), std::string::npos);
  EXPECT_NE(page.body.find("1 check"), std::string::npos);
  EXPECT_EQ(page.body.find(R"("path":"latest")"), std::string::npos);
}

TEST_F(Browser, TakesTheVerdictOfAHistoryFromItsRecordIfItHasOne) {
  Write("runs/one/results.json", R"({"valid": "true", "seed": 1})");
  EXPECT_EQ(RunList::Open(folder_ / "runs")->Runs().at(0).good, true);
  const RunRecord run{.command = "kubeproof history record", .claim = Claim("it is valid").Refute("it crashed")};
  ASSERT_TRUE(WriteRun(folder_ / "runs/one", run, {.fields = R"({"seed": 1})", .has_page = true}).ok());
  const RunEntry entry = RunList::Open(folder_ / "runs")->Runs().at(0);
  EXPECT_EQ(entry.good, false);
  EXPECT_EQ(entry.title + ": " + entry.verdict, "register: it crashed");
}

TEST_F(Browser, ShowsAFile) {
  const transport::HttpResponse page = Get("/latest/report.html");
  EXPECT_EQ(page.status, 200);
  EXPECT_EQ(page.headers.Get("content-type"), "text/html; charset=utf-8");
  EXPECT_EQ(Get("/one/logs/store-0.log").body.size(), 3'000'000u);
}

TEST_F(Browser, GivesNothingFromOutside) {
  for (const char* target : {"/../outside.txt", "/%2e%2e/outside.txt", "/one/../../outside.txt", "/one/link",
                             "//etc/passwd", "/one/%00", "/one/missing", "/one"}) {
    const transport::HttpResponse answer = Get(target);
    EXPECT_GE(answer.status, 400) << target;
    EXPECT_EQ(answer.body.find("secret"), std::string::npos) << target;
  }
  EXPECT_EQ(Get("/one/report.html", "DELETE").status, 405);
}

TEST_F(Browser, SendsARunAsAnArchive) {
  const transport::HttpResponse archive = Get("/one?download=tar");
  EXPECT_EQ(archive.headers.Get("content-disposition"), "attachment; filename=\"one.tar\"");
  std::string names;
  constexpr size_t kTarBlock = 512;
  for (size_t at = 0; at + kTarBlock < archive.body.size() && archive.body[at] != '\0';) {
    names += std::string(archive.body.c_str() + at) + ' ';
    const size_t size = std::stoul(archive.body.substr(at + 124, 11), nullptr, 8);
    at += kTarBlock + size + containers::TarPadding(size).size();
  }
  EXPECT_EQ(names, "one/history.jsonl one/logs/store-0.log one/report.html one/verdicts.json ");
}

TEST(Browsers, OnlyLocalNamesAreThisMachine) {
  for (const char* host : {"localhost", "localhost:8080", "127.0.0.1:8080", "[::1]:8080"})
    EXPECT_TRUE(IsLocalHost(host));
  for (const char* host : {"", "evil.example", "localhost.evil.example", "0.0.0.0:80"}) EXPECT_FALSE(IsLocalHost(host));
}

}  // namespace
}  // namespace kp::reports
