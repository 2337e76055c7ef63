// The reasons for an outcome that some code treats specially. A result's message says the same for people.
#pragma once

#include <concepts>
#include <string>
#include <string_view>
#include <utility>

namespace kp::reports {

struct TestResult;

enum class Reason : unsigned char {
  kOther,
  // A test did not run.
  kUntested,
  kOtherBackend,
  kOtherRelease,
  kCapability,  // TestResult::lacking names it
  kNoImage,
  kNoCommand,  // of the test image, in an image that replaces it
  kPolicy,     // it rejects the test's objects
  kPolicyOfPods,
  kPermission,
  kNoPodsByPolicy,  // no test can create pods
  kNoPodsByPermission,
  kNoPods,
  kPodSecurityLevel,
  kFixedPodSecurityLevel,
  kExemptUser,
  kOldKubelet,
  kApiNotServed,
  kInferred,  // see Inferred
  // A test failed, or has no verdict.
  kTimeout,
  kWrongAnswer,    // a timeout, although a server answered
  kReproduced,     // the reference fails in the same way in the surroundings of the cluster
  kForeignWriter,  // the same, if another controller wins a race against the test
  kDeclared,       // the user has declared the setting that TestResult::lacking names
  kUnexamined,     // nothing has shown whether the cause is a bug; TestResult::lacking may name a suspected setting
  kAccident,       // something happened during the test that need not happen again
  kUnjudgedRelease,
  kExpired,  // its entry in the list of expected failures
  kSetupFailed,
  kClusterLost,
  // A step is not one of the test's own.
  kRetried,
  kRelayLost,
};

// "other-backend" and so on, as in results.json.
std::string_view ReasonName(Reason reason);
// Returns kOther for a name of a later release.
Reason ReasonNamed(std::string_view name);

// The reason why a test cannot run.
struct Lack {
  Lack(Reason why, std::string text, std::string need = "")
      : reason(why), message(std::move(text)), capability(std::move(need)) {}
  // Most reasons are only for people.
  template <std::convertible_to<std::string> Text>
  Lack(Text text) : message(std::move(text)) {}  // NOLINT(google-explicit-constructor)

  Reason reason = Reason::kOther;
  std::string message;
  std::string capability;
};

// The reason of a test whose observation is explained by a setting as well as by a bug. On a user's cluster, the run
// has no verdict until the user declares `setting`, which is a short name such as "max-endpoints-per-slice".
inline Lack Inferred(std::string setting, std::string observation) {
  return {Reason::kInferred, std::move(observation), std::move(setting)};
}

// Sets the result's outcome to not applicable.
void LeaveOut(TestResult& result, const Lack& lack);

// Puts words before the message of a test that has failed, and keeps its own message in `failure`.
void PutExcuse(TestResult& result, std::string_view excuse);

// Earlier releases stored only the message. Sets the fields that a baseline needs from it.
void RecoverReason(TestResult& stored);

}  // namespace kp::reports
