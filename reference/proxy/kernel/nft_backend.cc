#include "reference/proxy/kernel/nft_backend.h"

#include "reference/proxy/kernel/nft_socket.h"

namespace kp::proxy {
namespace {

class NftBackend : public Backend {
 public:
  NftBackend(runtime::Env& env, NftSocket socket, NftTable::Owner owner, IpFamily family)
      : env_(env), socket_(std::move(socket)), table_(owner, NftTable::Balancer::kTable, family) {}

  void Replace(const Rules& rules, Completion<Status> done) override { Carry(table_.Replace(rules), std::move(done)); }

  void Change(const RuleBook&, const Difference& difference, Completion<Status> done) override {
    Carry(table_.Change(difference), std::move(done));
  }

 private:
  void Carry(const std::string& transaction, Completion<Status> done) {
    Status status = transaction.empty() ? Status::Ok() : socket_.Send(transaction);
    env_.Post([done = std::move(done), status = std::move(status)] { done(status); });
  }

  runtime::Env& env_;
  NftSocket socket_;
  NftTable table_;
};

}  // namespace

Result<std::unique_ptr<Backend>> MakeNftBackend(runtime::Env& env, const std::string& network, NftTable::Owner owner,
                                                IpFamily family) {
  auto socket = NftSocket::Open(network);
  if (!socket.ok()) return socket.status();
  return std::unique_ptr<Backend>(new NftBackend(env, std::move(*socket), owner, family));
}

}  // namespace kp::proxy
