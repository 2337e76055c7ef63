#include "properties/checkers/ties.h"

#include <gtest/gtest.h>

#include "properties/history/formats.h"

namespace kp::checkers {
namespace {

Verdict JudgeText(const std::string& checker, const std::string& history) {
  const std::vector<Event> events = *history::ReadHistory(history, history::Format::kEdn);
  return *JudgeWithTies(events, [&](const std::vector<Event>& each) { return (*FindChecker(checker))->Check(each); });
}

std::string Line(const char* type, int process, const char* what, int time) {
  return "{:type :" + std::string(type) + ", :process " + std::to_string(process) + ", :f :" + what +
         (time < 0 ? "" : ", :time " + std::to_string(time)) + "}\n";
}

// A write that returns at second 5, and a read of another client that misses it and was called then.
const std::string kWrite = Line("invoke", 0, "write, :value 1", 1) + Line("ok", 0, "write, :value 1", 5);
const std::string kRead = Line("invoke", 1, "read", 5) + Line("ok", 1, "read, :value nil", 6);

TEST(Ties, CallsThatTouchAreConcurrentWhereTheTimesAreTheOrder) {
  const Verdict verdict = JudgeText("linearizable:register", kRead + kWrite);
  EXPECT_EQ(verdict.valid, Valid::kTrue);
  EXPECT_EQ(JudgeText("linearizable:register", Line("invoke", 2, "read", 9) + kWrite + kRead).valid, Valid::kTrue);
  // When they do not touch, the read is stale.
  const std::string late = Line("invoke", 1, "read", 6) + Line("ok", 1, "read, :value nil", 7);
  EXPECT_EQ(JudgeText("linearizable:register", late + kWrite).valid, Valid::kFalse);
}

TEST(Ties, SayWhenTheyMattered) {
  // Only where the second client's answer came first is its read right.
  const std::string first = Line("invoke", 0, "add, :value 1", 1) + Line("ok", 0, "add, :value 1", 5) +
                            Line("invoke", 0, "read", 5) + Line("ok", 0, "read, :value 3", 6);
  const std::string second = Line("invoke", 1, "add, :value 2", 1) + Line("ok", 1, "add, :value 2", 5) +
                             Line("invoke", 1, "read", 5) + Line("ok", 1, "read, :value 2", 6);
  const Verdict verdict = JudgeText("linearizable:counter", first + second);
  EXPECT_EQ(verdict.valid, Valid::kTrue) << verdict.explanation;
  EXPECT_NE(verdict.explanation.find("calls that meet at the same timestamp as concurrent"), std::string::npos)
      << verdict.explanation;
  EXPECT_TRUE(verdict.details.Has("touching"));
}

std::string Numbered(const std::string& text) {
  std::string numbered;
  for (size_t at = 0, number = 0; at < text.size(); ++number) {
    const size_t end = text.find('\n', at) + 1;
    numbered += "{:index " + std::to_string(number) + ", " + text.substr(at + 1, end - at - 1);
    at = end;
  }
  return numbered;
}

// A file in the order of its times may have been sorted by them, or be the record of one who saw the order.
TEST(Ties, OfLinesInOrderAreUnknown) {
  const Verdict verdict = JudgeText("linearizable:register", kWrite + kRead);
  EXPECT_EQ(verdict.valid, Valid::kUnknown);
  EXPECT_NE(verdict.explanation.find("stale read"), std::string::npos) << verdict.explanation;
  EXPECT_NE(verdict.explanation.find("line 2"), std::string::npos) << verdict.explanation;
  EXPECT_EQ(JudgeText("linearizable:register", Numbered(kWrite + kRead)).valid, Valid::kFalse);
}

// Its own calls come one after the other, whatever the clock says.
TEST(Ties, LeaveEachClientItsOrder) {
  const std::string other = Line("invoke", 1, "read", 4) + Line("ok", 1, "read, :value nil", 5);
  const std::string write = Line("invoke", 0, "write, :value 1", 5) + Line("ok", 0, "write, :value 1", 5);
  const auto read = [](const char* what) { return Line("invoke", 0, "read", 5) + Line("ok", 0, what, 5); };
  EXPECT_EQ(JudgeText("linearizable:register", write + read("read, :value 1") + other).valid, Valid::kTrue);
  EXPECT_EQ(JudgeText("linearizable:register", write + read("read, :value nil") + other).valid, Valid::kFalse);
}

TEST(Ties, AreOpenForTransactions) {
  const auto txn = [](const char* type, int process, const char* value, int time) {
    return Line(type, process, ("txn, :value " + std::string(value)).c_str(), time);
  };
  const std::string append = txn("invoke", 0, "[[:append 1 1]]", 1) + txn("ok", 0, "[[:append 1 1]]", 5);
  const std::string read = txn("invoke", 1, "[[:r 1 nil]]", 5) + txn("ok", 1, "[[:r 1 []]]", 6);
  const std::string again = txn("invoke", 1, "[[:r 1 nil]]", 7) + txn("ok", 1, "[[:r 1 [1]]]", 8);
  EXPECT_EQ(JudgeText("list-append", read + again + append).valid, Valid::kTrue);
  EXPECT_EQ(JudgeText("list-append", append + read + again).valid, Valid::kUnknown);
}

}  // namespace
}  // namespace kp::checkers
