#include "reference/proxy/kernel/iptables_backend.h"

#include "reference/proxy/iptables.h"
#include "reference/proxy/kernel/command.h"

namespace kp::proxy {
namespace {

class IptablesBackend : public Backend {
 public:
  IptablesBackend(runtime::Env& env, std::string network, IpFamily family)
      : env_(env), network_(std::move(network)), family_(family) {}

  void Replace(const Rules& rules, Completion<Status> done) override {
    RunCommand(env_, network_, {IptablesOf(family_) + "-save"}, "",
               alive_.Wrap([this, rules, done = std::move(done)](const Result<std::string>& saved) {
                 if (!saved.ok()) return done(saved.status());
                 state_ = ReadIptables(*saved);
                 Restore(rules, done);
               }));
  }

  // The program reads and writes its tables whole, so a part of the text would save little.
  void Change(const RuleBook& book, const Difference&, Completion<Status> done) override {
    Restore(OfFamily(book.All(), family_), done);
  }

 private:
  void Restore(const Rules& rules, const Completion<Status>& done) {
    RunCommand(env_, network_, {IptablesOf(family_) + "-restore", "--noflush", "--wait"}, IptablesText(rules, state_),
               [done](const Result<std::string>& restored) { done(restored.status()); });
  }

  runtime::Env& env_;
  std::string network_;
  IpFamily family_;
  IptablesState state_;
  Alive alive_;
};

}  // namespace

std::unique_ptr<Backend> MakeIptablesBackend(runtime::Env& env, const std::string& network, IpFamily family) {
  return std::make_unique<IptablesBackend>(env, network, family);
}

std::string IptablesOf(IpFamily family) { return family == IpFamily::kIpv6 ? "ip6tables" : "iptables"; }

}  // namespace kp::proxy
