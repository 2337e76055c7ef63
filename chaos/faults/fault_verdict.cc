#include "chaos/faults/fault_verdict.h"

namespace kp::chaos {
namespace {

// Returns an empty string if the test can have noticed the fault.
std::string WhyUnnoticed(const FaultEffect& effect, const FaultWitnesses& witnesses) {
  if (effect.hit_only_probes) {
    const bool has_reacted = effect.felt == true;
    if (witnesses.may_look_like_probes || witnesses.checks_readiness || (has_reacted && !witnesses.ignores_readiness))
      return "";
    const std::string only = "it hit only the kubelet's probes";
    if (witnesses.forwards_ports) return only + "; port_forward and url bypass packet faults";
    return only + (has_reacted ? ", and no client felt it" : ", and no pod became unready or restarted");
  }
  if (effect.needs_power_cut && witnesses.lacks_power_cut) {
    return "it loses nothing without a power cut while it lasts, because a kill leaves unsynced writes in the page "
           "cache";
  }
  if (effect.found_targets_idle && witnesses.needs_busy_targets) return "its targets had nothing to do meanwhile";
  return effect.felt == false ? effect.why_not_felt : "";
}

}  // namespace

FaultVerdict JudgeFault(const FaultEffect& effect, const std::string& deviation, const FaultWitnesses& witnesses) {
  using enum FaultVerdict::Effect;
  if (const std::string why = WhyUnnoticed(effect, witnesses); !why.empty())
    return {.effect = kNone, .objection = deviation.empty() ? "had no effect: " + why : deviation};
  FaultVerdict verdict{.effect = effect.felt.has_value() ? kShown : kNotMeasured, .objection = deviation};
  std::vector<std::string>& limits = verdict.limits;
  if (verdict.effect == kNotMeasured) limits.emplace_back("was injected, but this backend does not measure its effect");
  if (effect.hit_only_probes && effect.felt == false && !witnesses.may_look_like_probes)
    limits.emplace_back("hit only the kubelet's probes, so it shows nothing about clients");
  if (effect.is_of_network && witnesses.forwards_ports)
    limits.emplace_back("did not hit the connections of port_forward and url, which bypass packet faults");
  if (!effect.limit.empty()) limits.push_back(effect.limit);
  return verdict;
}

}  // namespace kp::chaos
