#include "conformance/mutation/property_host.h"

#include "properties/property.h"
#include "reference/base/check.h"
#include "reference/base/mutant.h"
#include "reports/verdict.h"

namespace kp::conformance {

using conformance::Entry;
using conformance::Job;
using properties::Property;
using reports::TestResult;

namespace {

class PropertyHost : public BackendHost {
 public:
  explicit PropertyHost(int seeds) : BackendHost(fixtures::Backend::kSim, {}), seeds_(seeds) {}

  Capabilities Offers(const Entry&) const override { return {}; }
  JobReport Run(const Job& job, const Entry&) override {
    const Property& property = *properties::FindProperty(job.behaviour.id);
    TestResult result = ResultOf(job);
    const int seeds = seeds_ > 0 ? seeds_ : property.seeds;
    reports::Claim claim(property.law);
    if (const auto violation = properties::Check(property, job.seed, seeds)) {
      claim.Refute(violation->text);
      result.seed = violation->seed;
    }
    reports::Settle(result, claim.Needs("seeds were tried", {.count = seeds}));
    return result;
  }

 private:
  int seeds_;
};

}  // namespace

std::unique_ptr<BackendHost> MakePropertyHost(int seeds) { return std::make_unique<PropertyHost>(seeds); }

PlannedJob PlanProperty(std::string_view id, uint64_t first_seed, BackendHost& host) {
  static const Entry none;  // a property is in no catalogue
  const Property* property = properties::FindProperty(id);
  CHECK(property != nullptr) << id;
  Job job;
  job.behaviour.id = property->id;
  job.backend = host.name();
  job.seed = first_seed;
  return {job, &none, &host};
}

}  // namespace kp::conformance
