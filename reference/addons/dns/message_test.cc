#include "reference/addons/dns/message.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/addons/dns/address.h"
#include "reference/addons/dns/stream_frames.h"
#include "reference/base/strings.h"

namespace kp::dns {
namespace {

Name N(std::string_view text) { return *Name::Parse(text); }

TEST(Name, IsTextAndBytes) {
  EXPECT_EQ(N("web.shop.").wire(), std::string("\3web\4shop\0", 10));
  EXPECT_EQ(N("web.shop").Text(), "web.shop");
  EXPECT_EQ(N(".").Text(), ".");
  EXPECT_EQ(N(".").FirstLabel(), "");
  EXPECT_EQ(Name::FromWire(std::string("\4 \\~\177\0", 6)).Text(), "\\032\\092~\\127")
      << "what is no sign, or means one";
  EXPECT_EQ(N("aZ.A-z").Lower(), N("az.a-z"));
  EXPECT_EQ(N("@[").Lower(), N("@[")) << "beside the letters";
  EXPECT_EQ(Name::FromWire(std::string("\3a.b\0", 5)).Text(), "a\\046b");
}

TEST(Name, RefusesLabelsThatCannotBe) {
  for (const std::string& text : {std::string("a..b"), std::string(64, 'x'), std::string("..")}) {
    EXPECT_EQ(Name::Parse(text).status().code(), Code::kInvalidArgument) << text;
  }
  std::string longest(63, 'x');
  longest += "." + longest + "." + longest + ".";
  EXPECT_TRUE(Name::Parse(longest + std::string(61, 'x')).ok());
  EXPECT_FALSE(Name::Parse(longest + std::string(62, 'x')).ok());
}

// 'a' is 97, so a label that holds bytes like a length and a letter looks like the end of another name.
TEST(Name, HoldsWhatIsBelowIt) {
  EXPECT_TRUE(N("cluster.local").Holds(N("a.cluster.local")));
  EXPECT_TRUE(N("cluster.local").Holds(N("cluster.local")));
  EXPECT_FALSE(N("cluster.local").Holds(N("local")));
  EXPECT_FALSE(N("cluster.local").Holds(N("mycluster.local")));
  EXPECT_FALSE(N("cluster.local").Holds(N("cluster.other")));
  EXPECT_FALSE(N("cluster.local").Holds(N("a.cluster.other")));
  EXPECT_FALSE(N("b").Holds(Name::FromWire(std::string("\3a\1b\0", 5))));
}

TEST(Name, OfAnAddressIsBackwards) {
  EXPECT_EQ(ReverseName(ParseAddress("10.96.0.1")).Text(), "1.0.96.10.in-addr.arpa");
  EXPECT_EQ(ReverseName(ParseAddress("fd00::1a")).Text(),
            "a.1.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.d.f.ip6.arpa");
}

TEST(Address, IsReadAndWritten) {
  for (const auto& [text, written] : {std::pair("10.96.0.1", "10.96.0.1"),
                                      {"::", "::"},
                                      {"fd00::1:A", "fd00::1:a"},
                                      {"::ffff:1.2.3.4", "::ffff:102:304"},
                                      {"1:2:3:4:5:6:7:8", "1:2:3:4:5:6:7:8"}}) {
    EXPECT_EQ(FormatAddress(ParseAddress(text)), written) << text;
  }
  for (const char* text : {"", "1.2.3", "1.2.3.256", "01.2.3.4", "1.2.3.4.5", "1:2", "1:2:3:4:5:6:7:8:9", "::12345",
                           "g::", ":1:2:3:4:5:6:7:8", "1::2::3", "None"}) {
    EXPECT_EQ(ParseAddress(text), "") << text;
  }
  EXPECT_EQ(FormatAddress("abc"), "") << "neither kind";
}

Message Full() {
  Message message;
  message.id = 0x1234;
  message.response = message.authoritative = message.recursion_desired = true;
  message.rcode = Rcode::kNoError;
  message.questions = {{N("_http._tcp.web.shop.svc.cluster.local"), Type::kSrv}};
  message.answers = {{N("_http._tcp.web.shop.svc.cluster.local"), Type::kSrv, 5,
                      ServiceData(0, 100, 80, N("web.shop.svc.cluster.local"))}};
  message.additional = {{N("web.shop.svc.cluster.local"), Type::kA, 5, ParseAddress("10.96.0.7")}};
  message.edns = Edns{1232, 0, ""};
  return message;
}

TEST(Message, ReadsBackAsWritten) {
  const auto read = Decode(Encode(Full()));
  ASSERT_TRUE(read.ok()) << read.status().ToString();
  EXPECT_EQ(read->id, 0x1234);
  EXPECT_TRUE(read->response && read->authoritative && read->recursion_desired && !read->truncated);
  EXPECT_EQ(read->answers, Full().answers);
  EXPECT_EQ(read->additional, Full().additional);
  EXPECT_EQ(read->edns->udp_size, 1232);
  EXPECT_EQ(DataText(read->answers[0]), "0 100 80 web.shop.svc.cluster.local");
}

TEST(Message, HasAllItsPartsAndEachFlagByItself) {
  Message message;
  message.opcode = 4;
  message.rcode = Rcode::kRefused;
  message.questions = {{N("a"), Type::kTxt, 3}, {N("b"), Type::kA}};
  message.answers = {{N("a"), Type::kTxt, 0x01020304, TextData("x"), 3}};
  message.authority = {{N("c"), Type::kNs, 7, N("ns.c").wire()}};
  message.additional = {{N("ns.c"), Type::kA, 8, ParseAddress("10.0.0.1")}};
  for (bool Message::*flag : {&Message::response, &Message::authoritative, &Message::truncated,
                              &Message::recursion_desired, &Message::recursion_available}) {
    Message one = message;
    one.*flag = true;
    const auto read = Decode(Encode(one));
    ASSERT_TRUE(read.ok()) << read.status().ToString();
    EXPECT_EQ(
        std::tuple(read->response, read->authoritative, read->truncated, read->recursion_desired,
                   read->recursion_available),
        std::tuple(one.response, one.authoritative, one.truncated, one.recursion_desired, one.recursion_available));
    EXPECT_EQ(read->opcode, 4);
    EXPECT_EQ(read->rcode, Rcode::kRefused);
    EXPECT_EQ(read->questions.size(), 2);
    EXPECT_EQ(read->questions[0].network_class, 3);
    EXPECT_EQ(read->answers, message.answers);
    EXPECT_EQ(read->authority, message.authority);
    EXPECT_EQ(read->additional, message.additional);
    EXPECT_FALSE(read->edns);
  }
}

// A message with the question "a.b" at 12 and these records as answers, each behind the name and the type.
std::string Answering(const std::vector<std::pair<Type, std::string>>& records) {
  std::string bytes("\0\1\200\0\0\1\0\0\0\0\0\0\1a\1b\0\0\1\0\1", 21);
  for (const auto& [type, data] : records) {
    bytes += std::string("\300\14\0", 3) + static_cast<char>(type) + std::string("\0\1\0\0\0\5\0", 7) +
             static_cast<char>(data.size()) + data;
  }
  bytes[7] = static_cast<char>(records.size());
  return bytes;
}

TEST(Message, WritesNamesInDataOut) {
  const std::string pointer = "\300\14";
  const std::string name = N("a.b").wire();
  const std::string numbers = "0123456789abcdefghij";
  const auto read = Decode(Answering({{Type::kMx, "xy" + pointer},
                                      {Type::kSrv, "012345" + pointer},
                                      {Type::kSoa, pointer + pointer + numbers},
                                      {Type::kNs, pointer},
                                      {Type::kPtr, pointer},
                                      {Type::kTxt, "\1" + pointer},
                                      {Type::kCname, pointer}}));
  ASSERT_TRUE(read.ok()) << read.status().ToString();
  std::vector<std::string> data;
  for (const Record& record : read->answers) data.push_back(record.data);
  EXPECT_THAT(data, testing::ElementsAre("xy" + name, "012345" + name, name + name + numbers, name, name,
                                         "\1" + pointer, name));
  EXPECT_EQ(DataText(read->answers[0]), "(7 bytes)");
  EXPECT_EQ(DataText(read->answers[3]), "a.b");
  EXPECT_THAT(Decode(Answering({{Type::kCname, "\300\14x"}})).status().message(),
              testing::HasSubstr("does not have the stated size"));
}

TEST(Message, PointersLeadNoWayRound) {
  // The text is a label and a pointer to that label.
  const std::string text = Answering({{Type::kTxt, "\1x\300\41"}, {Type::kCname, "\300\41"}});
  ASSERT_EQ(text.substr(33, 4), "\1x\300\41");
  EXPECT_THAT(Decode(text).status().message(), testing::HasSubstr("points forward"));
}

TEST(Message, HasOneEdnsRecordInItsPlace) {
  const std::string edns("\0\0\51\4\320\0\0\0\0\0\0", 11);
  std::string message = Answering({}) + edns;
  message[11] = 1;
  EXPECT_EQ(Decode(message)->edns->udp_size, 1232);
  std::string two = message + edns;
  two[11] = 2;
  EXPECT_THAT(Decode(two).status().message(), testing::HasSubstr("wrong EDNS record"));
  std::string named = message;
  named.insert(21, "\1x");
  EXPECT_THAT(Decode(named).status().message(), testing::HasSubstr("wrong EDNS record"));
  std::swap(message[7], message[11]);
  EXPECT_THAT(Decode(message).status().message(), testing::HasSubstr("in the wrong place"));
}

TEST(Message, ExplainsWhyThereIsNoAnswer) {
  Message message;
  message.edns = Edns{1232, 0, "because"};
  EXPECT_THAT(Encode(message), testing::EndsWith(std::string("\0\17\0\11\0\0because", 13)));
  EXPECT_TRUE(Decode(Encode(message)).ok());
}

TEST(Message, ReadsTheLongestNames) {
  Message message;
  const std::string label(Name::kLongestLabel, 'x');
  const std::string longest = label + "." + label + "." + label + "." + std::string(61, 'x');
  for (const std::string& name : {label, longest}) {
    message.questions = {{N(name), Type::kA}};
    const auto read = Decode(Encode(message));
    ASSERT_TRUE(read.ok()) << read.status().ToString();
    EXPECT_EQ(read->questions[0].name, N(name));
  }
}

TEST(Message, WritesARepeatedNameOnce) {
  // Header, question, an answer whose name is a pointer, an additional one whose name is the end of the first, EDNS.
  const size_t question = N("_http._tcp.web.shop.svc.cluster.local").wire().size() + 4;
  const size_t answer = 2 + 10 + 6 + N("web.shop.svc.cluster.local").wire().size();
  EXPECT_EQ(Encode(Full()).size(), 12 + question + answer + (2 + 10 + 4) + 11);
}

TEST(Message, LeavesOutWhatDoesNotFitAndSaysSo) {
  Message message = Full();
  message.answers.clear();
  message.questions = {{N("web.shop.svc.cluster.local"), Type::kA}};
  for (int i = 0; i < 100; ++i) {
    message.answers.push_back({N("web.shop.svc.cluster.local"), Type::kA, 5, std::string(4, static_cast<char>(i))});
  }
  const std::string bytes = Encode(message, kPlainUdpSize);
  EXPECT_LE(bytes.size(), kPlainUdpSize);
  const auto read = Decode(bytes);
  ASSERT_TRUE(read.ok()) << read.status().ToString();
  EXPECT_TRUE(read->truncated);
  EXPECT_TRUE(read->edns.has_value());
  EXPECT_EQ(Decode(Encode(message))->answers.size(), 100);
  message.authority = std::exchange(message.answers, {});
  EXPECT_TRUE(Decode(Encode(message, kPlainUdpSize))->truncated);
  message.additional = std::exchange(message.authority, {});
  EXPECT_FALSE(Decode(Encode(message, kPlainUdpSize))->truncated) << "nobody asked for these";
}

TEST(Message, PointsOnlyToWhatIsThere) {
  Message message;
  message.answers = {{N("long.example"), Type::kTxt, 5, TextData(std::string(200, 'x'))}};
  message.additional = {{N("long.example"), Type::kA, 5, ParseAddress("10.0.0.1")}};
  const auto read = Decode(Encode(message, 100));
  ASSERT_TRUE(read.ok()) << read.status().ToString();
  EXPECT_TRUE(read->answers.empty());
  EXPECT_EQ(read->additional, message.additional);
}

// A pointer has 14 bits.
TEST(Message, WritesNamesOutThatAreTooFarBack) {
  Message message;
  for (int i = 0; i < 100; ++i) message.answers.push_back({N("a"), Type::kTxt, 5, TextData(std::string(200, 'x'))});
  for (int i = 0; i < 3; ++i) message.answers.push_back({N("far.back"), Type::kA, 5, ParseAddress("10.0.0.1")});
  const auto read = Decode(Encode(message));
  ASSERT_TRUE(read.ok()) << read.status().ToString();
  EXPECT_EQ(read->answers, message.answers);
}

TEST(Frames, AreMessagesBehindTheirSize) {
  std::string bytes = Framed("abc") + Framed("") + '\0';
  std::string message;
  EXPECT_TRUE(TakeFrame(bytes, message));
  EXPECT_EQ(message, "abc");
  EXPECT_TRUE(TakeFrame(bytes, message));
  EXPECT_EQ(message, "");
  EXPECT_FALSE(TakeFrame(bytes, message));
}

TEST(Message, RefusesWhatIsBroken) {
  const std::string good = Encode(Full());
  for (size_t size = 0; size < good.size(); ++size) EXPECT_FALSE(Decode(good.substr(0, size)).ok()) << size;
  const std::string header("\0\1\0\0\0\1\0\0\0\0\0\0", 12);
  const std::string end("\0\1\0\1", 4);
  std::string too_long;
  for (int i = 0; i < 4; ++i) too_long += "\77" + std::string(63, 'x');
  too_long += '\0';
  for (const auto& [name, words] : {std::pair(std::string("\xc0\x0c", 2), "points forward"),
                                    {std::string("\xc0\x20", 2), "points forward"},
                                    {std::string("\x80", 1), "unknown form"},
                                    {"\x40" + std::string(64, 'x') + '\0', "unknown form"},
                                    {std::string("\3ab", 3), "ends with the message"},
                                    {too_long, "too long"}}) {
    const auto read = Decode(header + name + (name[0] == '\3' ? "" : end));
    EXPECT_THAT(read.status().message(), testing::HasSubstr(words));
  }
}

}  // namespace
}  // namespace kp::dns
