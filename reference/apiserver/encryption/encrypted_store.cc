#include "reference/apiserver/encryption/encrypted_store.h"

#include <utility>
#include <vector>

#include "reference/api/codecs/plain_text.h"
#include "reference/api/codecs/yaml.h"

namespace kp::apiserver {

namespace {

constexpr Duration kReload = 10s;

using SharedEncryption = std::shared_ptr<const Encryption>;

void Show(const Encryption& encryption, client::EtcdKeyValue& kv) {
  if (kv.value.empty()) return;  // only keys were asked for
  Encryption::Shown shown = encryption.Show(kv.key, std::move(kv.value));
  kv.value = std::move(shown.value);
  kv.outdated = shown.outdated;
}

class EncryptedStore : public client::EtcdClient {
 public:
  EncryptedStore(runtime::Env& env, std::unique_ptr<client::EtcdClient> store, const EncryptionOptions& options)
      : env_(env), store_(std::move(store)), encryption_(options.encryption), file_(options.reloaded_from) {
    if (!file_.empty()) ReloadLater();
  }

  void Range(const client::EtcdRange& request, Completion<Result<client::EtcdRangeResult>> done) override {
    store_->Range(request, alive_.Wrap([this, done](Result<client::EtcdRangeResult> read) {
      if (read.ok()) {
        for (client::EtcdKeyValue& kv : read->kvs) Show(*encryption_, kv);
      }
      done(std::move(read));
    }));
  }

  void Write(const client::EtcdGuardedWrite& request, Completion<Result<client::EtcdWriteResult>> done) override {
    client::EtcdGuardedWrite hidden = request;
    if (hidden.value) hidden.value = encryption_->Hide(hidden.key, std::move(*hidden.value));
    for (auto& companion : hidden.companions) {
      companion.value = encryption_->Hide(companion.key, std::move(companion.value));
    }
    store_->Write(hidden, alive_.Wrap([this, done](Result<client::EtcdWriteResult> written) {
      if (written.ok() && written->current) Show(*encryption_, *written->current);
      done(std::move(written));
    }));
  }

  void Put(std::string key, std::string value, int64_t lease, Completion<Result<int64_t>> done) override {
    std::string hidden = encryption_->Hide(key, std::move(value));
    store_->Put(std::move(key), std::move(hidden), lease, std::move(done));
  }
  void DeleteRange(std::string key, std::string range_end, Completion<Result<int64_t>> done) override {
    store_->DeleteRange(std::move(key), std::move(range_end), std::move(done));
  }
  std::unique_ptr<client::EtcdWatch> Watch(const client::EtcdWatchOptions& options,
                                           client::EtcdWatchHandler* handler) override {
    return std::make_unique<ShownWatch>(*this, options, handler);
  }
  void LeaseGrant(int64_t ttl_seconds, Completion<Result<int64_t>> done) override {
    store_->LeaseGrant(ttl_seconds, std::move(done));
  }
  void Compact(int64_t revision, Completion<Status> done) override { store_->Compact(revision, std::move(done)); }
  void Version(Completion<Result<std::string>> done) override { store_->Version(std::move(done)); }
  transport::GrpcChannel& channel() override { return store_->channel(); }

 private:
  class ShownWatch : public client::EtcdWatch, public client::EtcdWatchHandler {
   public:
    ShownWatch(EncryptedStore& store, const client::EtcdWatchOptions& options, client::EtcdWatchHandler* handler)
        : store_(store), handler_(handler), watch_(store.store_->Watch(options, this)) {}
    void RequestProgress() override { watch_->RequestProgress(); }
    void OnCreated(int64_t revision) override { handler_->OnCreated(revision); }
    void OnEvents(int64_t revision, const std::vector<client::EtcdEvent>& events) override {
      std::vector<client::EtcdEvent> shown = events;
      for (client::EtcdEvent& event : shown) {
        Show(*store_.encryption_, event.kv);
        if (event.previous) Show(*store_.encryption_, *event.previous);
      }
      handler_->OnEvents(revision, shown);
    }
    void OnEnd(const Status& reason, int64_t compact_revision) override { handler_->OnEnd(reason, compact_revision); }

   private:
    EncryptedStore& store_;
    client::EtcdWatchHandler* handler_;
    std::unique_ptr<client::EtcdWatch> watch_;
  };

  // A file that cannot be used changes nothing.
  void ReloadLater() {
    env_.After(kReload, alive_.Wrap([this] {
      Result<SharedEncryption> read = ReadEncryption(file_, env_.disk());
      if (read.ok()) {
        encryption_ = *read;
      } else {
        env_.Log(runtime::Severity::kError, "apiserver", "encryption: " + read.status().message());
      }
      ReloadLater();
    }));
  }

  runtime::Env& env_;
  std::unique_ptr<client::EtcdClient> store_;
  SharedEncryption encryption_;
  std::string file_;
  Alive alive_;
};

}  // namespace

std::unique_ptr<client::EtcdClient> MakeEncryptedStore(runtime::Env& env, std::unique_ptr<client::EtcdClient> store,
                                                       const EncryptionOptions& options) {
  if (options.encryption == nullptr) return store;
  return std::make_unique<EncryptedStore>(env, std::move(store), options);
}

Result<SharedEncryption> ReadEncryption(const std::string& path, runtime::Disk& disk) {
  const Result<std::string> content = disk.ReadAll(path);
  if (!content.ok()) return content.status();
  const Result<std::string> text = api::PlainText(*content, path);
  if (!text.ok()) return text.status();
  const Result<api::Value> configuration = api::ParseYaml(*text);
  if (!configuration.ok()) return configuration.status();
  Result<Encryption> encryption = Encryption::Parse(*configuration);
  if (!encryption.ok()) return encryption.status();
  return std::make_shared<const Encryption>(std::move(*encryption));
}

}  // namespace kp::apiserver
