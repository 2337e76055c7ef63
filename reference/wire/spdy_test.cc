#include "reference/wire/spdy.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <zlib.h>

#include <vector>

#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/wire/spdy_dictionary.h"

namespace kp::wire {
namespace {

using Kind = SpdyEvent::Kind;
using testing::ElementsAre;

// "opened 1 port=80", "data 1 text", "data 1 - last"
std::vector<std::string> All(Spdy& spdy) {
  static constexpr const char* kKinds[] = {"opened", "replied", "data", "reset", "goodbye"};
  std::vector<std::string> lines;
  SpdyEvent event;
  while (spdy.Next(event)) {
    std::string line = kKinds[static_cast<int>(event.kind)] + (" " + std::to_string(event.stream));
    for (const auto& [name, value] : event.headers.fields()) line.append(" ").append(name).append("=") += value;
    if (event.kind == Kind::kData) line += " " + (event.bytes.empty() ? "-" : event.bytes);
    lines.push_back(line + (event.last ? " last" : ""));
  }
  return lines;
}

void Pass(Spdy& from, Spdy& to, size_t piece = 1000) {
  const std::string bytes = from.TakeOutput();
  for (size_t at = 0; at < bytes.size(); at += piece) {
    ASSERT_TRUE(to.Feed(std::string_view(bytes).substr(at, piece)).ok());
  }
}

class SpdyPair : public testing::Test {
 protected:
  Spdy client{Spdy::Role::kClient};
  Spdy server{Spdy::Role::kServer};
};

TEST(SpdyDictionary, IsTheOneOfTheProtocol) {
  EXPECT_EQ(SpdyDictionary().size(), 1423u);
  EXPECT_EQ(HexEncode(Sha1(SpdyDictionary())), "d68ca9b208de9c3754703445a22cf668a5abebb3");
}

TEST_F(SpdyPair, CarriesStreamsBothWays) {
  const uint32_t data = client.Open({{"streamtype", "data"}, {"port", "80"}});
  const uint32_t error = client.Open({{"streamtype", "error"}, {"port", "80"}});
  client.End(error);
  client.Write(data, "hello");
  Pass(client, server);
  EXPECT_THAT(All(server), ElementsAre("opened 1 streamtype=data port=80", "opened 3 streamtype=error port=80",
                                       "data 3 - last", "data 1 hello"));
  server.Reply(data);
  server.Write(data, "answer");
  server.End(data);
  server.Reset(error);
  Pass(server, client);
  EXPECT_THAT(All(client), ElementsAre("replied 1", "data 1 answer", "data 1 - last", "reset 3"));
}

TEST_F(SpdyPair, PassesDataOnAsItComes) {
  client.Write(client.Open({}), "hello");
  Pass(client, server, 1);
  EXPECT_THAT(All(server), ElementsAre("opened 1", "data 1 h", "data 1 e", "data 1 l", "data 1 l", "data 1 o"));
}

// A frame with a header block that another program has compressed, at zlib's highest level.
TEST(Spdy, ReadsWhatOthersCompress) {
  Spdy server(Spdy::Role::kServer);
  const auto bytes =
      Base64Decode("gAMAAQAAADwAAAABAAAAAAAAePnjxqfCAiU6SPlbBEqrTBYGQJKzCBJbmaBUzGgAToclRamJudCihjUVFBEAAAAA//8=");
  ASSERT_TRUE(bytes.has_value());
  ASSERT_TRUE(server.Feed(*bytes).ok());
  EXPECT_THAT(All(server), ElementsAre("opened 1 port=80 requestid=0 streamtype=error"));
}

TEST(Spdy, EchoesThePingsOfTheOtherSideOnly) {
  const std::string odd("\x80\x03\0\x06\0\0\0\x04\0\0\0\x01", 12);
  const std::string even("\x80\x03\0\x06\0\0\0\x04\0\0\0\x02", 12);
  Spdy server(Spdy::Role::kServer);
  ASSERT_TRUE(server.Feed(odd + even).ok());
  EXPECT_EQ(server.TakeOutput(), odd);
}

TEST(Spdy, SaysWhatIsWrong) {
  const std::vector<std::pair<std::string, std::string>> table = {
      {std::string("\x80\x02\0\x01\0\0\0\x0a", 8), "not a SPDY/3 frame"},
      {std::string("\x80\x03\0\x01\0\x02\0\0", 8), "SPDY control frame too long"},
      {std::string("\x80\x03\0\x01\0\0\0\x01\0", 9), "SPDY control frame cut short"},
      {std::string("\x80\x03\0\x02\0\0\0\x03\0\0\0", 11), "SPDY control frame cut short"},
      {std::string("\x80\x03\0\x03\0\0\0\x07\0\0\0\0\0\0\0", 15), "SPDY control frame cut short"},
      {std::string("\x80\x03\0\x06\0\0\0\x03\0\0\0", 11), "SPDY control frame cut short"},
      {std::string("\x80\x03\0\x07\0\0\0\x07\0\0\0\0\0\0\0", 15), "SPDY control frame cut short"},
      {std::string("\x80\x03\0\x01\0\0\0\x0c\0\0\0\x01\0\0\0\0\0\0xx", 20), "SPDY header block broken"},
  };
  for (const auto& [bytes, message] : table) {
    EXPECT_EQ(Spdy(Spdy::Role::kServer).Feed(bytes).message(), message);
  }
}

// A frame that opens stream 1 with this header block.
std::string Opening(std::string block) {
  z_stream stream{};
  deflateInit(&stream, Z_BEST_SPEED);
  const std::string& dictionary = SpdyDictionary();
  deflateSetDictionary(&stream, reinterpret_cast<const Bytef*>(dictionary.data()),
                       static_cast<uInt>(dictionary.size()));
  std::string bytes(200, '\0');
  stream.next_in = reinterpret_cast<Bytef*>(block.data());
  stream.avail_in = static_cast<uInt>(block.size());
  stream.next_out = reinterpret_cast<Bytef*>(bytes.data());
  stream.avail_out = static_cast<uInt>(bytes.size());
  deflate(&stream, Z_SYNC_FLUSH);
  bytes.resize(bytes.size() - stream.avail_out);
  deflateEnd(&stream);
  std::string frame("\x80\x03\0\x01\0\0\0", 7);
  frame += static_cast<char>(10 + bytes.size());
  return frame + std::string("\0\0\0\x01\0\0\0\0\0\0", 10) + bytes;
}

TEST(Spdy, HeaderBlocksHoldWhatTheyAnnounce) {
  const std::string one("\0\0\0\1", 4);  // a count, or the size of a text
  Spdy server(Spdy::Role::kServer);
  ASSERT_TRUE(server.Feed(Opening(one + one + "a" + one + "b")).ok());
  EXPECT_THAT(All(server), ElementsAre("opened 1 a=b"));
  for (const std::string& bad : {std::string("\0\0\0", 3), one, one + one, one + one + "a", one + one + "a" + one,
                                 one + one + "a" + one + "bc", one + one + "a" + std::string(3, '\0')}) {
    EXPECT_EQ(Spdy(Spdy::Role::kServer).Feed(Opening(bad)).message(), "SPDY header block broken") << bad.size();
  }
}

TEST(Spdy, AFrameInPiecesEndsWithItsLast) {
  Spdy server(Spdy::Role::kServer);
  const std::string frame("\0\0\0\1\1\0\0\3abc", 11);
  ASSERT_TRUE(server.Feed(frame.substr(0, 9)).ok());
  ASSERT_TRUE(server.Feed(frame.substr(9)).ok());
  EXPECT_THAT(All(server), ElementsAre("data 1 a", "data 1 bc last"));
}

TEST(Spdy, TellsOfAGoodbyeAndOfNothingThatKubernetesDoesNotUse) {
  Spdy client(Spdy::Role::kClient);
  const std::string settings("\x80\x03\0\x04\0\0\0\x04\0\0\0\0", 12);
  const std::string window("\x80\x03\0\x09\0\0\0\x08\0\0\0\x01\0\0\0\x01", 16);
  const std::string goodbye("\x80\x03\0\x07\0\0\0\x08\0\0\0\x05\0\0\0\0", 16);
  ASSERT_TRUE(client.Feed(settings + window + goodbye).ok());
  EXPECT_THAT(All(client), ElementsAre("goodbye 5"));
  EXPECT_EQ(client.TakeOutput(), "");
}

TEST_F(SpdyPair, PingsAreNumberedAndAnsweredOnce) {
  client.Ping();
  client.Ping();
  const std::string pings = client.TakeOutput();
  EXPECT_EQ(HexEncode(pings), "800300060000000400000001800300060000000400000003");
  ASSERT_TRUE(server.Feed(pings).ok());
  Pass(server, client);
  EXPECT_EQ(client.TakeOutput(), "");
  server.Ping();
  EXPECT_TRUE(server.TakeOutput().ends_with('\2'));
}

// A few bytes that become very many would fill the memory.
TEST_F(SpdyPair, RefusesHeadersThatGrowWithoutEnd) {
  client.Open({{"x", std::string(1 << 20, 'x')}});
  EXPECT_EQ(server.Feed(client.TakeOutput()).message(), "SPDY header block broken");
}

}  // namespace
}  // namespace kp::wire
