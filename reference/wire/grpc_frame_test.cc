#include "reference/wire/grpc_frame.h"

#include <gtest/gtest.h>

#include <vector>

namespace kp::wire {
namespace {

std::string Frame(const std::string& message) { return GrpcPrefix(message.size()) + message; }

TEST(GrpcDecoder, FindsMessagesHoweverTheBytesAreCut) {
  const std::string bytes = Frame("one") + Frame("") + Frame(std::string(300, 'x'));
  for (size_t step = 1; step <= bytes.size(); ++step) {
    GrpcDecoder decoder(1000);
    std::vector<std::string> seen;
    for (size_t at = 0; at < bytes.size(); at += step) {
      ASSERT_TRUE(decoder
                      .Feed(std::string_view(bytes).substr(at, step),
                            [&](std::string_view message) {
                              seen.emplace_back(message);
                              return true;
                            })
                      .ok());
    }
    EXPECT_EQ(seen, (std::vector<std::string>{"one", "", std::string(300, 'x')})) << step;
    EXPECT_FALSE(decoder.partial());
  }
}

// Nearly all do: what is large would be copied for nothing.
TEST(GrpcDecoder, MessagesThatComeInOnePieceAreNotCopied) {
  const std::string bytes = Frame("one") + Frame(std::string(300, 'x'));
  std::vector<const char*> places;
  ASSERT_TRUE(GrpcDecoder(1000)
                  .Feed(bytes,
                        [&](std::string_view message) {
                          places.push_back(message.data());
                          return true;
                        })
                  .ok());
  EXPECT_EQ(places, (std::vector<const char*>{bytes.data() + 5, bytes.data() + 13}));
}

TEST(GrpcDecoder, StopsWhenNobodyListens) {
  GrpcDecoder decoder(1000);
  int seen = 0;
  const auto once = [&](std::string_view) { return ++seen == 0; };
  EXPECT_TRUE(decoder.Feed(Frame("one") + Frame("two"), once).ok());
  EXPECT_EQ(seen, 1);
}

TEST(GrpcDecoder, KnowsWhatItHolds) {
  GrpcDecoder decoder(1000);
  const auto ignore = [](std::string_view) { return true; };
  EXPECT_TRUE(decoder.Feed(Frame("one").substr(0, 6), ignore).ok());
  EXPECT_TRUE(decoder.partial());
  EXPECT_EQ(decoder.held_bytes(), 6u);
  EXPECT_TRUE(decoder.Feed("ne", ignore).ok());
  EXPECT_FALSE(decoder.partial());
  EXPECT_TRUE(decoder.Feed(GrpcPrefix(1001).substr(0, 4), ignore).ok());
  EXPECT_EQ(decoder.Feed(GrpcPrefix(1001).substr(4), ignore).code(), Code::kResourceExhausted);
}

TEST(GrpcDecoder, RefusesLargeAndCompressedMessages) {
  const auto ignore = [](std::string_view) { return true; };
  const Status large = GrpcDecoder(10).Feed(GrpcPrefix(11), ignore);
  EXPECT_EQ(large, Status(Code::kResourceExhausted, "grpc: received message larger than max (11 vs. 10)"));
  EXPECT_EQ(GrpcDecoder(10).Feed(std::string("\1\0\0\0\1x", 6), ignore).code(), Code::kUnimplemented);
  EXPECT_EQ(GrpcDecoder(10).Feed(std::string("\7\0\0\0\1x", 6), ignore).code(), Code::kInternal);
}

TEST(GrpcMessage, RoundTripsAnyText) {
  const std::string text = "100% \u00fc\n\x01 ok";
  EXPECT_EQ(EncodeGrpcMessage(text), "100%25 %C3%BC%0A%01 ok");
  EXPECT_EQ(DecodeGrpcMessage(EncodeGrpcMessage(text)), text);
  EXPECT_EQ(DecodeGrpcMessage("50% off %zz %4"), "50% off %zz %4");
  EXPECT_EQ(DecodeGrpcMessage("%c3%Bc%7e"), "\u00fc~");
  EXPECT_EQ(EncodeGrpcMessage(" ~\x7f\x1f"), " ~%7F%1F");
}

TEST(GrpcTimeout, RoundTripsWithinItsPrecision) {
  struct Case {
    Duration timeout;
    const char* text;
  };
  const Case cases[] = {{5s, "5000000u"}, {100ms, "100000u"}, {1ns, "1n"},
                        {-1s, "0n"},      {48h, "172800S"},   {99'999'999ns, "99999999n"}};
  for (const Case& c : cases) {
    const std::string text = EncodeGrpcTimeout(c.timeout);
    ASSERT_TRUE(DecodeGrpcTimeout(text)) << text;
    EXPECT_EQ(*DecodeGrpcTimeout(text), std::max<Duration>(c.timeout, 0ns)) << text;
  }
  // A deadline is not shortened.
  EXPECT_EQ(EncodeGrpcTimeout(100'000'001ns), "100001u");
  EXPECT_EQ(EncodeGrpcTimeout(99'999'999'999ns), "100000m");
  EXPECT_EQ(EncodeGrpcTimeout(Duration::max()), "2562048H");
  EXPECT_EQ(DecodeGrpcTimeout("0n"), Duration::zero());
  EXPECT_EQ(DecodeGrpcTimeout("2m"), Duration(2ms));
  EXPECT_EQ(DecodeGrpcTimeout("2M"), Duration(2min));
  EXPECT_EQ(DecodeGrpcTimeout("1S"), Duration(1s));
  EXPECT_EQ(DecodeGrpcTimeout("99999999H"), Duration::max());
  for (const char* bad : {"", "1", "S", "-1S", "123456789S", "1x"}) EXPECT_FALSE(DecodeGrpcTimeout(bad)) << bad;
}

TEST(GrpcStatus, ReadsTrailers) {
  Headers trailers;
  AddStatus({Code::kOutOfRange, "etcdserver: mvcc: required revision has been compacted"}, &trailers);
  EXPECT_EQ(StatusOfTrailers(trailers),
            Status(Code::kOutOfRange, "etcdserver: mvcc: required revision has been compacted"));
  EXPECT_EQ(StatusOfTrailers({{"grpc-status", "0"}}), Status());
  EXPECT_EQ(StatusOfTrailers({{"grpc-status", "99"}})->code(), Code::kUnknown);
  EXPECT_FALSE(StatusOfTrailers({{"x", "0"}}));
  EXPECT_EQ(StatusOfTrailers({{"grpc-status", "16"}})->code(), Code::kUnauthenticated);
  for (const char* unknown : {"17", "-1", "x"}) {
    EXPECT_EQ(StatusOfTrailers({{"grpc-status", unknown}})->code(), Code::kUnknown) << unknown;
  }
  Headers good;
  AddStatus({}, &good);
  EXPECT_EQ(good.fields().size(), 1u) << "without a message";
}

TEST(GrpcMetadata, BinaryValuesAreBase64OnTheWire) {
  Headers headers;
  AddMetadata({{"token", "t"}, {"trace-bin", std::string("\0\xff\1", 3)}}, &headers);
  EXPECT_EQ(headers.Get("trace-bin"), "AP8B");
  EXPECT_EQ(headers.Get("token"), "t");
  EXPECT_EQ(DecodeMetadata({{"x-bin", "AP8"}}).Get("x-bin"), std::string("\0\xff", 2));
  EXPECT_EQ(DecodeMetadata({{"x-bin", "?"}, {"x", "AP8="}}).fields(),
            (std::vector<Headers::Field>{{"x-bin", "?"}, {"x", "AP8="}}));
}

}  // namespace
}  // namespace kp::wire
