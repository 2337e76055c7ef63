// Which deliberate bug is on: at most one, named on the command line (`--mutant NAME`).
//
// A test that nobody has seen failing proves nothing, so each is tried on bugs that it must notice. The sources hold
// none of them: chaos/mutants describes each as a change of text, and the build makes copies of the sources concerned
// in which it can be switched on. Only these copies ask whether one is. With KP_NO_MUTANTS the sources are compiled as
// they stand.
#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace kp {

// Switches one mutant on for the whole process; "" switches it off.
void SetActiveMutant(std::string name);
const std::string& ActiveMutant();

// From now on `report` is called, once for each, with the names of the mutants that change a statement which is
// executed, whether they are on or not. An empty function ends that.
void ReportReachedMutants(std::function<void(std::string_view name)> report);

#ifndef KP_NO_MUTANTS
// For the copies.
extern bool g_mutants_on;
// Whether one of these is on, whose names are separated by blanks.
[[gnu::cold]] bool IsOneOn(std::string_view names);
#endif

}  // namespace kp
