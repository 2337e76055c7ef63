#include "reference/containers/runtime/signal_number.h"

#include <gtest/gtest.h>

#include <csignal>

namespace kp::containers {
namespace {

TEST(SignalNumber, IsFoundByAnyOfItsNames) {
  for (const char* name : {"SIGQUIT", "QUIT", "quit", "sigquit", "3"}) EXPECT_EQ(SignalNumber(name), SIGQUIT) << name;
  EXPECT_EQ(SignalNumber("SIGWINCH"), SIGWINCH);
  EXPECT_EQ(SignalNumber("SIGIO"), SIGIO);
  EXPECT_EQ(SignalNumber("SIGPOLL"), SIGPOLL);
  EXPECT_EQ(SignalNumber("SIGRTMIN"), SIGRTMIN);
  EXPECT_EQ(SignalNumber("SIGRTMIN+3"), SIGRTMIN + 3) << "systemd's";
  EXPECT_EQ(SignalNumber("RTMAX-1"), SIGRTMAX - 1);
}

TEST(SignalNumber, OfWhatIsNoneIsZero) {
  for (const char* name : {"", "0", "-1", "65", "SIG", "SIGNONE", "SIGRTMIN-1", "SIGRTMIN+99", "RTMAX+1"})
    EXPECT_EQ(SignalNumber(name), 0) << name;
}

}  // namespace
}  // namespace kp::containers
