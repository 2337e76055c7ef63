#include "reference/proxy/family_backends.h"

#include <functional>

namespace kp::proxy {
namespace {

class FamilyBackends : public Backend {
 public:
  using Backends = std::map<IpFamily, std::unique_ptr<Backend>>;
  explicit FamilyBackends(Backends backends) : backends_(std::move(backends)) {}

  void Replace(const Rules& rules, Completion<Status> done) override {
    ForEach([rules](IpFamily family, Backend& backend,
                    Completion<Status> then) { backend.Replace(OfFamily(rules, family), std::move(then)); },
            std::move(done));
  }

  // The book does not change before `done`.
  void Change(const RuleBook& book, const Difference& difference, Completion<Status> done) override {
    ForEach(
        [&book, difference](IpFamily family, Backend& backend, Completion<Status> then) {
          backend.Change(book, OfFamily(difference, family), std::move(then));
        },
        std::move(done));
  }

 private:
  using Call = std::function<void(IpFamily, Backend&, Completion<Status>)>;

  void ForEach(Call call, Completion<Status> done) {
    call_ = std::move(call);
    done_ = std::move(done);
    Continue(backends_.begin(), Status::Ok());
  }

  // A family that fails does not keep the other one from following.
  void Continue(Backends::iterator next, const Status& so_far) {
    if (next == backends_.end()) {
      call_ = nullptr;
      return std::exchange(done_, nullptr)(so_far);
    }
    call_(next->first, *next->second, alive_.Wrap([this, next, so_far](const Status& status) {
      Continue(std::next(next), so_far.ok() ? status : so_far);
    }));
  }

  Backends backends_;
  Call call_;
  Completion<Status> done_;
  Alive alive_;
};

}  // namespace

std::unique_ptr<Backend> SplitByFamily(std::map<IpFamily, std::unique_ptr<Backend>> backends) {
  return std::make_unique<FamilyBackends>(std::move(backends));
}

}  // namespace kp::proxy
