#include "properties/history/formats.h"

#include <gtest/gtest.h>

#include "properties/history/edn.h"
#include "reference/api/codecs/json.h"

namespace kp::history {
namespace {

std::vector<Event> Sample() {
  return {{EventType::kInvoke, 0, "write", {}, 1, 10, 0},
          {EventType::kInvoke, 1, "read", {}, {}, 20, 0},
          {EventType::kOk, 0, "write", {}, 1, 30, 0},
          {EventType::kInfo, 1, "read", {}, {}, 40, 0}};
}

TEST(Formats, EachReadsWhatItWrites) {
  for (Format format : {Format::kJsonl, Format::kEdn, Format::kPorcupineEtcd, Format::kJepsenLog}) {
    std::string text = WriteHistory(Sample(), format);
    EXPECT_EQ(GuessFormat(text), format) << text;
    Result<std::vector<Event>> events = ReadHistory(text, format);
    ASSERT_TRUE(events.ok()) << events.status().ToString();
    ASSERT_EQ(events->size(), 4u);
    EXPECT_EQ(WriteHistory(*events, format), text);
    EXPECT_EQ((*events)[3].type, EventType::kInfo);
    EXPECT_EQ((*events)[2].value, api::Value(1));
  }
}

TEST(Formats, ReadsPorcupinesKeyValueHistories) {
  std::string text =
      "{:process 0, :type :invoke, :f :get, :key \"0\", :value nil}\n"
      "{:process 0, :type :ok, :f :get, :key \"0\", :value \"x 0 0 y\"}\n";
  EXPECT_EQ(GuessFormat(text), Format::kPorcupineKv);
  std::vector<Event> events = *ReadHistory(text, Format::kPorcupineKv);
  ASSERT_EQ(events.size(), 2u);
  EXPECT_EQ(events[1].key, api::Value("0"));
  EXPECT_EQ(events[1].value, api::Value("x 0 0 y"));
  EXPECT_EQ(WriteHistory(events, Format::kPorcupineKv), text);
}

TEST(Formats, LeavesTheNemesisOut) {
  std::string text =
      "INFO  jepsen.util - :nemesis\t:info\t:start\tnil\n"
      "INFO  jepsen.util - 3\t:invoke\t:cas\t[4 2]\n"
      "INFO  jepsen.util - 3\t:fail\t:cas\t[4 2]\n";
  std::vector<Event> events = *ReadHistory(text, Format::kPorcupineEtcd);
  ASSERT_EQ(events.size(), 2u);
  EXPECT_EQ(events[0].value, api::Arr({4, 2}));
}

// Porcupine's model has it so; a failure in other formats says nothing of the value.
TEST(Formats, ACasThatFailsInPorcupinesLogsFoundAnotherValue) {
  const std::string refused =
      "INFO  jepsen.util - 3\t:invoke\t:cas\t[4 2]\n"
      "INFO  jepsen.util - 3\t:fail\t:cas\t[4 2]\n";
  const std::string timed_out =
      "INFO  jepsen.util - 3\t:invoke\t:read\tnil\n"
      "INFO  jepsen.util - 3\t:fail\t:read\t:timed-out\n";
  const std::vector<Event> events = *ReadHistory(refused + timed_out, Format::kPorcupineEtcd);
  EXPECT_EQ(events[1].type, EventType::kOk);
  EXPECT_EQ(events[1].value, api::Value(false));
  EXPECT_EQ(events[3].type, EventType::kFail);
  EXPECT_EQ(WriteHistory(events, Format::kPorcupineEtcd), refused);
}

TEST(Formats, PorcupineIsToldNothingOfCallsThatFailed) {
  const auto written = [](EventType end, Format format) {
    return WriteHistory({{EventType::kInvoke, 0, "cas", {}, api::Arr({1, 2})}, {end, 0, "cas", {}, api::Arr({1, 2})}},
                        format);
  };
  for (Format format : {Format::kPorcupineEtcd, Format::kPorcupineKv}) {
    EXPECT_EQ(written(EventType::kFail, format), "");
    EXPECT_NE(written(EventType::kOk, format), "");
  }
}

TEST(Formats, NamesTheLineThatCannotBeRead) {
  std::string text = "{\"type\":\"invoke\",\"process\":0,\"f\":\"read\"}\n{\"type\":\"maybe\",\"f\":\"read\"}\n";
  EXPECT_EQ(ReadHistory(text, Format::kJsonl).status().message(),
            "line 2: type must be invoke, ok, fail, info or note, not \"maybe\"");
  EXPECT_EQ(ReadHistory("{:type :ok", Format::kEdn).status().message(), "line 1: lacks a closing }");
}

TEST(Formats, ClientsMayHaveNames) {
  std::string text =
      "{:type :invoke, :process \"b\", :f :read}\n"
      "{:type :invoke, :process \"a\", :f :read}\n"
      "{:type :info, :process :nemesis, :f :kill}\n"
      "{:type :invoke, :process 4, :f :read}\n"
      "{:type :ok, :process \"b\", :f :read, :value 7}\n";
  std::vector<int64_t> processes;
  const std::vector<Event> events = *ReadHistory(text, Format::kEdn);
  for (const Event& event : events) processes.push_back(event.process);
  EXPECT_EQ(processes, (std::vector<int64_t>{5, 6, kNemesis, 4, 5}));
  EXPECT_EQ(Who(events[0]) + ", " + Who(events[3]), "b, process 4");
  EXPECT_TRUE(WriteHistory(events, Format::kEdn).starts_with("{:type :invoke, :process \"b\", :f :read"));
}

TEST(Formats, AnEventNeedsItsProcess) {
  for (std::string_view process : {"", ",\"process\":null", ",\"process\":1.5", ",\"process\":-3"}) {
    EXPECT_EQ(ReadHistory("{\"type\":\"invoke\",\"f\":\"read\"" + std::string(process) + "}\n", Format::kJsonl)
                  .status()
                  .message(),
              "line 1: an event needs a \"process\": the client's name or number (0 or greater)");
  }
}

TEST(Formats, AFieldThatStandsForTheKeyOrTheTimeIsRefused) {
  const auto error = [](const std::string& fields) {
    const std::string event = R"({"type":"invoke","f":"read","process":0,)" + fields + "}\n";
    return ReadHistory(event, Format::kJsonl).status().message();
  };
  EXPECT_EQ(error(R"("Key":"a")"), R"(line 1: unknown field "Key"; events have "key" and "time")");
  EXPECT_NE(error(R"("timestamp":1)"), "");
  EXPECT_EQ(error(R"("timestamp":1,"time":1)"), "");
  EXPECT_EQ(error(R"("timeout":1,"trace":"a")"), "");
}

TEST(Formats, SayWhatIsNoHistory) {
  auto error = [](const std::string& text) { return ReadHistory(text, GuessFormat(text)).status().message(); };
  EXPECT_EQ(error("\x1f\x8b\x08"), "it is compressed; unpack it first");
  EXPECT_EQ(error("JEPSEN\x01"), "it is Jepsen's test.jepsen; use the history.edn next to it");
  EXPECT_EQ(error("[{\"type\": \"ok\", \"process\": 0, \"f\": \"read\"},\n"),
            "line 1: the array that begins here is not closed");
  EXPECT_EQ(error("{\"type\": \"ok\", \"process\": 0, \"f\": \"read\", \"value\": NaN}\n"),
            "line 1: NaN is not JSON: write null where there is no value");
  EXPECT_EQ(error("{\"type\": \"ok\",\n\"process\": \"Andr\xe9\", \"f\": \"read\"}"),
            "line 2: invalid UTF-8: save the file as UTF-8, or as UTF-16 with a byte order mark");
}

std::string Utf16(std::string_view text, bool little_endian) {
  std::string bytes = little_endian ? "\xff\xfe" : "\xfe\xff";
  for (char c : text) bytes += little_endian ? std::string{c, '\0'} : std::string{'\0', c};
  return bytes;
}

// Else a value that is not understood would be none.
TEST(Formats, AreInUtf8) {
  for (Format format : {Format::kEdn, Format::kPorcupineEtcd, Format::kJepsenLog}) {
    std::vector<Event> events = Sample();
    events[0].value = events[2].value = "\xe9";
    EXPECT_EQ(ReadHistory(WriteHistory(events, format), format).status().message(),
              "line 1: invalid UTF-8: save the file as UTF-8, or as UTF-16 with a byte order mark");
  }
}

// The same history in each form, saved as editors and shells do.
TEST(Formats, ReadHoweverAFileWasSaved) {
  for (Format format :
       {Format::kJsonl, Format::kEdn, Format::kPorcupineKv, Format::kPorcupineEtcd, Format::kJepsenLog}) {
    const std::string text = WriteHistory(Sample(), format);
    std::string dos;
    std::string mac;
    for (char c : text) {
      dos += c == '\n' ? std::string("\r\n") : std::string(1, c);
      mac += c == '\n' ? '\r' : c;
    }
    for (const std::string& saved :
         {"\xef\xbb\xbf" + text, dos, mac, Utf16(text, true), Utf16(dos, false), "\n\n" + text}) {
      const Result<std::vector<Event>> events = ReadHistory(saved, GuessFormat(saved));
      ASSERT_TRUE(events.ok()) << FormatName(format) << ": " << events.status().ToString();
      EXPECT_EQ(WriteHistory(*events, format), text);
    }
  }
}

TEST(Formats, ACommentInEdnEndsAtACarriageReturn) {
  const Result<std::vector<Event>> events =
      ReadHistory("{:type :invoke, :process 0, :f :read}\r; the result\r{:type :ok, :process 0, :f :read, :value 1}\r",
                  Format::kEdn);
  ASSERT_TRUE(events.ok()) << events.status().ToString();
  EXPECT_EQ(events->size(), 2u);
}

TEST(Formats, ReadJsonInAnyLayout) {
  const std::string one = R"({"type": "invoke", "process": 0, "f": "write", "value": "]}\"["})";
  const std::string other = R"({"type": "ok",
    "process": 0, "f": "write", "value": [1, {"a": 2}]})";
  const std::string wrong = R"({"type": "oops", "f": "write"})";
  for (const std::string& text : {one + "\n" + other + "\n" + wrong, "[" + one + ",\n " + other + ",\n" + wrong + "]",
                                  "[\n" + one + ", " + other + "]"}) {
    const Result<std::vector<Event>> events = ReadHistory(text, GuessFormat(text));
    if (events.ok()) {
      ASSERT_EQ(events->size(), 2U);
      EXPECT_EQ((*events)[0].value, api::Value("]}\"["));
      EXPECT_EQ((*events)[1].line, 2U);
    } else {
      EXPECT_TRUE(events.status().message().starts_with("line 4: type must be")) << events.status().message();
    }
  }
}

// pandas writes a column with gaps so.
TEST(Formats, TakeWholeNumbersWithAPoint) {
  const std::string text = R"({"type":"invoke","process":0.0,"f":"write","value":1.0,"time":1e9})"
                           "\n"
                           R"({"type":"ok","process":0.0,"f":"write","value":[1.0,{"a":2.5}],"time":2e9})";
  const std::vector<Event> events = *ReadHistory(text, Format::kJsonl);
  EXPECT_EQ(events[0].process, 0);
  EXPECT_TRUE(events[0].value.is_int());
  EXPECT_EQ(events[0].time, 1'000'000'000);
  EXPECT_EQ(events[1].value, api::Arr({1, api::Obj({{"a", 2.5}})}));
}

// https://github.com/jepsen-io/jepsen: util.clj, prn-op and op->str
TEST(Formats, ReadWhatJepsenWritesForPeople) {
  const std::string history =
      ":nemesis\t:info\t:start\tnil\n0\t:invoke\t:write\t[1 \"a\"]\n0\t:info\t:write\t[1 \"a\"]\tconnection lost\n";
  std::vector<Event> events = *ReadHistory(history, GuessFormat(history));
  ASSERT_EQ(events.size(), 3U);
  EXPECT_EQ(events[0].process, kNemesis);
  EXPECT_EQ(events[2].value, api::Arr({1, "a"}));
  EXPECT_EQ(events[2].error, "connection lost");

  const std::string log =
      "INFO [2024-05-01 09:59:59,000] main - jepsen.cli Test options: {:a 1}\n"
      "INFO [2024-05-01 10:00:00,000] jepsen worker 0 - jepsen.util 0\t:invoke\t:read\tnil\n"
      "WARN [2024-05-01 10:00:00,050] jepsen worker 0 - client :ok this is no operation\n"
      "INFO [2024-05-01 10:00:00,100] jepsen worker 0 - jepsen.util 0\t:ok\t:read\t7\n";
  events = *ReadHistory(log, GuessFormat(log));
  ASSERT_EQ(events.size(), 2U);
  EXPECT_EQ(events[1].value, api::Value(7));
  EXPECT_EQ(ReadHistory(log, Format::kPorcupineEtcd).status().message(),
            "line 2: this is a line of Jepsen's own log, format jepsen-log");
  EXPECT_EQ(ReadHistory(history + "and so on\n", Format::kJepsenLog).status().message(),
            "line 4: expected a process, a type, a function and a value, as in Jepsen's history.txt");
}

// A line of a read's call or return.
std::string Read(const char* type, int process, const char* time) {
  return std::string(R"({"f":"read","type":")") + type + R"(","process":)" + std::to_string(process) +
         (*time ? std::string(",\"time\":") + time : "") + "}\n";
}

std::string OrderOf(const std::string& text) {
  const Result<std::vector<Event>> events = ReadHistory(text, Format::kJsonl);
  if (!events.ok()) return events.status().message();
  std::string order;
  for (const Event& event : *events) order += std::to_string(event.line);
  return order;
}

// Whoever puts the logs of two clients behind each other.
TEST(Times, SortWhatIsNotInTheirOrder) {
  const std::string first = Read("invoke", 0, "10") + Read("ok", 0, "20");
  EXPECT_EQ(OrderOf(first + Read("invoke", 1, "12") + Read("ok", 1, "15")), "1342");
  // Nothing says that the second call came after the return.
  EXPECT_EQ(OrderOf(first + Read("invoke", 1, "5") + Read("ok", 1, "10") + Read("invoke", 1, "20")), "31452");
  // In the order of their times lines stay where they are.
  EXPECT_EQ(OrderOf(first + Read("invoke", 1, "20")), "123");
}

TEST(Times, RefuseWhatNobodyCanSort) {
  const std::string first = Read("invoke", 0, "10") + Read("ok", 0, "20");
  EXPECT_TRUE(OrderOf(first + Read("invoke", 0, "15")).starts_with("line 3: the time of process 0 goes backwards"));
  EXPECT_TRUE(OrderOf(first + Read("invoke", 1, "") + Read("ok", 1, "15"))
                  .starts_with("line 4: its time is before that of an earlier line"));
  EXPECT_EQ(OrderOf(first + Read("invoke", 1, "")), "123");
}

TEST(Times, MayBeSecondsOrDates) {
  const auto times = [](const char* a, const char* b) {
    const std::vector<Event> events = *ReadHistory(Read("invoke", 0, a) + Read("ok", 0, b), Format::kJsonl);
    return events[1].time - events[0].time;
  };
  EXPECT_EQ(times("10", "11"), 1);
  EXPECT_EQ(times("10", "10.5"), 500'000'000);
  EXPECT_EQ(times("10.5", "11"), 500'000'000);
  EXPECT_EQ(times("\"2024-05-01T10:00:00Z\"", "\"2024-05-01 10:00:00,250\""), 250'000'000);
  EXPECT_EQ(OrderOf(Read("invoke", 0, "10") + Read("ok", 0, "\"noon\"")),
            "line 2: the time \"noon\" is neither a number nor a date");
  EXPECT_EQ(OrderOf(Read("invoke", 0, "10") + Read("ok", 0, "\"2024-05-01T10:00:00Z\"")),
            "line 2: some times are numbers, and this one is a date");
  EXPECT_EQ(OrderOf(Read("invoke", 0, "1e17") + Read("ok", 0, "10.5")),
            "line 2: a time has a fraction, and others are in nanoseconds");
}

TEST(Formats, ReadWhatAnEditorMarked) {
  std::string text = "\xef\xbb\xbf{\"recording\":{\"name\":\"a\"}}\n" + WriteHistory(Sample(), Format::kJsonl);
  Result<std::vector<Event>> events = ReadHistory(text, GuessFormat(text));
  ASSERT_TRUE(events.ok()) << events.status().ToString();
  EXPECT_EQ(events->size(), 4u);
}

TEST(Formats, RefuseNumbersThatWouldLoseDigits) {
  auto read = [](const std::string& value, Format format) {
    const std::string line = format == Format::kEdn ? "{:type :ok, :process 0, :f :add, :value [" + value + "]}"
                                                    : R"({"type":"ok","process":0,"f":"add","value":[)" + value + "]}";
    return ReadHistory(line, format).status().message();
  };
  for (Format format : {Format::kEdn, Format::kJsonl}) {
    EXPECT_EQ(read("9223372036854775807", format), "");
    EXPECT_NE(read("9223372036854775808", format).find("signed 64-bit integer"), std::string::npos);
    EXPECT_NE(read("-18446744073709551615", format).find("signed 64-bit integer"), std::string::npos);
  }
}

TEST(Formats, PorcupinesEtcdHasOneObject) {
  std::vector<Event> events = Sample();
  EXPECT_TRUE(CheckWritable(events, Format::kPorcupineEtcd).ok());
  events[1].key = events[3].key = "b";
  EXPECT_TRUE(CheckWritable(events, Format::kEdn).ok());
  EXPECT_EQ(CheckWritable(events, Format::kPorcupineEtcd).message(),
            "event 1: porcupine-etcd supports only one key, but the history has null and \"b\"");
}

TEST(Edn, ReadsWhatJepsenWrites) {
  std::string_view text = "#jepsen.history.Op{:index 1, :value #{3 -4}, :error [:a \"b\\n\"], 5 1.5} ; tail";
  api::Value value = *TakeEdn(text);
  EXPECT_EQ(api::ToJson(value), R"({"5":1.5,"error":["a","b\n"],"index":1,"value":[3,-4]})");
  EXPECT_EQ(TakeEdn(text).status().code(), Code::kOutOfRange);
}

// clojure.core/print-method escapes seven characters and leaves the others, a terminal's colours among them.
TEST(Edn, ReadsTextsAndCharactersAsClojurePrintsThem) {
  std::string_view text = "[\"\x1b[31mred\\t\\\"\\u00e9\\ud83d\\ude00\" \\a \\newline \\) \\u0041 ##Inf ##NaN inf]";
  const api::Value value = *TakeEdn(text);
  EXPECT_EQ(value, api::Arr({"\x1b[31mred\t\"\u00e9\U0001f600", "a", "\n", ")", "A", "#Inf", "#NaN", "inf"}));
  const std::string written = ToEdn(value);
  text = written;
  EXPECT_EQ(*TakeEdn(text), value);
  for (std::string_view wrong : {"\"\\x\"", "\"\\ud83d\"", "\"\\u12\"", "\"\xff\"", "\\"}) {
    EXPECT_EQ(TakeEdn(wrong).status().code(), Code::kInvalidArgument);
  }
}

// https://github.com/jepsen-io/elle: histories/paper-example.edn
TEST(Edn, TransactionsNeedNoFunctionAndNoProcess) {
  const std::string text =
      "{:index 0 :type :invoke  :value [[:append 253 1] [:r 255 nil]]}\n"
      "{:index 1 :type :ok      :value [[:append 253 1] [:r 255 [2]]]}\n";
  const std::vector<Event> events = *ReadHistory(text, GuessFormat(text));
  ASSERT_EQ(events.size(), 2U);
  EXPECT_EQ(events[1].function, "txn");
  EXPECT_EQ(events[1].process, 0);
  EXPECT_TRUE(Pair(events).ok());
  for (const char* value : {"[1 2 3]", "{:a 1}", "[]", "nil"}) {
    EXPECT_FALSE(ReadHistory("{:type :ok, :process 1, :value " + std::string(value) + "}", Format::kEdn).ok()) << value;
  }
}

TEST(Edn, NamesTheLineWithinAList) {
  const std::string good = "{:type :invoke, :process 0, :f :read}\n";
  for (const char* open : {"[", "(", ""}) {
    EXPECT_TRUE(ReadHistory(open + good + "{:type :oops, :f :read}\n" + good, Format::kEdn)
                    .status()
                    .message()
                    .starts_with("line 2: type must be"));
  }
  EXPECT_EQ(ReadHistory("\n[" + good, Format::kEdn).status().message(), "line 2: lacks a closing ]");
  EXPECT_EQ(ReadHistory("[" + good + "]", Format::kEdn)->size(), 1U);
}

TEST(Edn, RefusesWhatIsNotClosed) {
  for (std::string_view text : {"[1 2", "{:a", "\"abc", "]", "{:a 1 :b}"}) {
    std::string_view rest = text;
    EXPECT_EQ(TakeEdn(rest).status().code(), Code::kInvalidArgument) << text;
  }
}

TEST(Pair, RefusesCallsThatOverlapOnOneProcess) {
  std::vector<Event> events = {{EventType::kInvoke, 3, "read", {}, {}, 0, 1},
                               {EventType::kInvoke, 3, "read", {}, {}, 0, 2}};
  EXPECT_EQ(Pair(events).status().message(), "line 2: process 3 starts a call before its previous call has completed");
}

TEST(Pair, RefusesTheReturnOfAnotherKey) {
  std::vector<Event> events = {{EventType::kInvoke, 3, "read", "a", {}, 0, 1},
                               {EventType::kOk, 3, "read", "b", {}, 0, 2}};
  EXPECT_EQ(Pair(events).status().message(),
            "line 2: process 3 completes a call on key \"b\", but invoked it on key \"a\"");
  events[1].key = {};
  EXPECT_TRUE(Pair(events).ok());
}

TEST(Pair, RefusesReturnsWithoutCalls) {
  EXPECT_EQ(Pair({{EventType::kOk, 1, "read", {}, {}, 0, 4}}).status().message(),
            "line 4: process 1 completes a call that it did not invoke");
}

// Its last write may still happen, so what comes after it has no place in the client's order.
TEST(Pair, GivesAClientANewNumberAfterAnUnknownOutcome) {
  const std::vector<Event> events = {{EventType::kInvoke, 1, "write", {}, 1},
                                     {EventType::kInfo, 1, "write", {}, 1},
                                     {EventType::kInvoke, 1, "write", {}, 2},
                                     {EventType::kOk, 1, "write", {}, 2},
                                     {EventType::kInvoke, 4, "read"}};
  const std::vector<Operation> operations = *Pair(events);
  ASSERT_EQ(operations.size(), 3U);
  EXPECT_EQ(operations[0].completion, kNever);
  EXPECT_EQ(operations[1].process, 5);
  EXPECT_EQ(Who(operations[1]), "process 1");
  EXPECT_EQ(operations[2].process, 4);
}

}  // namespace
}  // namespace kp::history
