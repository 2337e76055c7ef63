#include "conformance/behaviours/absence.h"

#include "fixtures/faults/fault_port.h"

namespace kp::conformance {

void WhileAway(Context& t, const std::string& process, const std::function<void()>& meanwhile) {
  fixtures::FaultPort& faults = *t.cluster().faults();
  t.Expect(faults.Kill(process).ok(), process + " is killed");
  meanwhile();
  t.Expect(faults.Restart(process).ok(), process + " starts again");
}

}  // namespace kp::conformance
