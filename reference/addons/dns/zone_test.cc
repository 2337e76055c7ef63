#include "reference/addons/dns/zone.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "reference/addons/dns/address.h"
#include "reference/addons/dns/responder.h"
#include "reference/addons/dns/service_records.h"
#include "reference/addons/dns/wire_numbers.h"

namespace kp::dns {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::ElementsAre;
using testing::UnorderedElementsAre;

Name N(std::string_view text) { return *Name::Parse(text); }
const Name kDomain = N("cluster.local");

Value Service(std::string_view name, const Value& spec) {
  return Obj({{"metadata", Obj({{"name", name}, {"namespace", "shop"}})}, {"spec", spec}});
}

Value Endpoint(std::string_view address, std::string_view hostname = "", const Value& ready = true) {
  const Value endpoint = Obj({{"addresses", Arr({address})}, {"conditions", Obj({{"ready", ready}})}});
  return hostname.empty() ? endpoint : endpoint.With("hostname", hostname);
}

Value Slice(std::initializer_list<Value> endpoints) {
  return Obj({{"endpoints", Arr(endpoints)},
              {"ports", Arr({Obj({{"name", "http"}, {"port", 8080}, {"protocol", "TCP"}}), Obj({{"port", 1}})})}});
}

const Value kHeadless = Obj({{"clusterIP", "None"}, {"clusterIPs", Arr({"None"})}});

class ZoneTest : public testing::Test {
 protected:
  void Add(const Value& service, const std::vector<Value>& slices = {}) {
    zone_.SetService("shop/" + service["metadata"]["name"].str(), RecordsOf(kDomain, service, slices));
    zone_.CheckInvariants();
  }
  void AddWeb() {
    Add(Service("web", Obj({{"clusterIP", "10.96.0.7"},
                            {"clusterIPs", Arr({"10.96.0.7", "fd00::7"})},
                            {"ports", Arr({Obj({{"name", "http"}, {"port", 80}, {"protocol", "TCP"}}),
                                           Obj({{"port", 81}, {"protocol", "UDP"}})})}})));
  }
  // Answers as text, or what the server says in place of them.
  std::vector<std::string> Ask(std::string_view name, Type type = Type::kA) {
    const Answer answer = zone_.Find({N(name), type});
    if (!answer.ours) return {"not ours"};
    if (answer.rcode == Rcode::kNameError) return {"no such name"};
    std::vector<std::string> texts;
    for (const Record& record : answer.answers) texts.push_back(DataText(record));
    return texts;
  }

  Zone zone_{kDomain};
};

// "name type data" of each record.
std::vector<std::string> TextsOf(const std::vector<Record>& records) {
  std::vector<std::string> texts;
  for (const Record& record : records) {
    texts.push_back(record.name.Text() + " " + std::to_string(static_cast<int>(record.type)) + " " + DataText(record));
  }
  return texts;
}

TEST(RecordsOf, AServiceWithAnAddress) {
  const Value ports = Arr({Obj({{"name", "http"}, {"port", 80}}), Obj({{"port", 81}, {"protocol", "UDP"}})});
  const Value spec = Obj({{"clusterIP", "10.96.0.7"}, {"clusterIPs", Arr({"10.96.0.7", ""})}, {"ports", ports}});
  EXPECT_THAT(TextsOf(RecordsOf(kDomain, Service("web", spec), {})),
              UnorderedElementsAre("web.shop.svc.cluster.local 1 10.96.0.7",
                                   "7.0.96.10.in-addr.arpa 12 web.shop.svc.cluster.local",
                                   "_http._tcp.web.shop.svc.cluster.local 33 0 100 80 web.shop.svc.cluster.local"));
}

TEST(RecordsOf, AServiceWithoutOne) {
  const Value slice = Slice({Endpoint("10.244.1.2", "A"), Endpoint("fd00::2"), Endpoint("nowhere")});
  EXPECT_THAT(
      TextsOf(RecordsOf(kDomain, Service("db", kHeadless), {slice, slice})),
      UnorderedElementsAre("db.shop.svc.cluster.local 1 10.244.1.2", "db.shop.svc.cluster.local 28 fd00::2",
                           "a.db.shop.svc.cluster.local 1 10.244.1.2", "fd00--2.db.shop.svc.cluster.local 28 fd00::2",
                           "2.1.244.10.in-addr.arpa 12 a.db.shop.svc.cluster.local",
                           "_http._tcp.db.shop.svc.cluster.local 33 0 100 8080 a.db.shop.svc.cluster.local",
                           "_http._tcp.db.shop.svc.cluster.local 33 0 100 8080 "
                           "fd00--2.db.shop.svc.cluster.local"));
}

TEST_F(ZoneTest, KnowsAServiceByItsAddressAndItsAddressByTheService) {
  AddWeb();
  EXPECT_THAT(Ask("web.shop.svc.cluster.local"), ElementsAre("10.96.0.7"));
  EXPECT_THAT(Ask("WEB.Shop.svc.Cluster.LOCAL"), ElementsAre("10.96.0.7"));
  EXPECT_THAT(Ask("web.shop.svc.cluster.local", Type::kAaaa), ElementsAre("fd00::7"));
  EXPECT_THAT(Ask("7.0.96.10.in-addr.arpa", Type::kPtr), ElementsAre("web.shop.svc.cluster.local"));
}

TEST_F(ZoneTest, NamedPortsHaveServiceRecords) {
  AddWeb();
  EXPECT_THAT(Ask("_http._tcp.web.shop.svc.cluster.local", Type::kSrv),
              ElementsAre("0 100 80 web.shop.svc.cluster.local"));
  const Answer answer = zone_.Find({N("_http._tcp.web.shop.svc.cluster.local"), Type::kSrv});
  EXPECT_EQ(answer.additional.size(), 2);  // the addresses
  zone_.SetService("shop/other", {{N("_x._tcp.cluster.local"), Type::kSrv, 5, ServiceData(0, 1, 2, N("example.com"))}});
  EXPECT_TRUE(zone_.Find({N("_x._tcp.cluster.local"), Type::kSrv}).additional.empty()) << "others know its address";
}

TEST_F(ZoneTest, AnyRecordMayBeAskedFor) {
  AddWeb();
  EXPECT_THAT(Ask("web.shop.svc.cluster.local", Type::kAny), ElementsAre("10.96.0.7", "fd00::7"));
  EXPECT_THAT(Ask("svc.cluster.local", Type::kAny), ElementsAre()) << "it has none";
  zone_.AddNamespace("shop");
  EXPECT_THAT(Ask("10-244-1-2.shop.pod.cluster.local", Type::kAny), ElementsAre("10.244.1.2"));
}

// Serial, refresh, retry, expire, and for how long others may say that a name is missing.
TEST_F(ZoneTest, SaysWhoAnswersForIt) {
  std::string numbers;
  for (const uint32_t number : {1, 7200, 1800, 86400, 5}) AppendU32(numbers, number);
  const Answer answer = zone_.Find({kDomain, Type::kSoa});
  EXPECT_EQ(answer.answers.at(0).data,
            N("ns.dns.cluster.local").wire() + N("hostmaster.cluster.local").wire() + numbers);
}

TEST_F(ZoneTest, ANameWithoutSuchARecordIsNoMissingName) {
  AddWeb();
  EXPECT_THAT(Ask("web.shop.svc.cluster.local", Type::kTxt), ElementsAre());
  EXPECT_THAT(Ask("shop.svc.cluster.local"), ElementsAre());
  EXPECT_THAT(Ask("_tcp.web.shop.svc.cluster.local"), ElementsAre());
  EXPECT_THAT(Ask("wob.shop.svc.cluster.local"), ElementsAre("no such name"));
  EXPECT_THAT(Ask("web.other.svc.cluster.local"), ElementsAre("no such name"));
  // Both carry what others need to remember it for a while.
  EXPECT_EQ(zone_.Find({N("wob.shop.svc.cluster.local"), Type::kA}).authority.at(0).type, Type::kSoa);
  EXPECT_EQ(zone_.Find({N("web.shop.svc.cluster.local"), Type::kTxt}).authority.at(0).type, Type::kSoa);
}

TEST_F(ZoneTest, OtherNamesAreNotOurs) {
  AddWeb();
  for (const char* name : {"example.com", "local", ".", "8.0.96.10.in-addr.arpa", "0.96.10.in-addr.arpa"}) {
    EXPECT_THAT(Ask(name), ElementsAre("not ours")) << name;
  }
}

TEST_F(ZoneTest, AHeadlessServiceIsItsReadyEndpoints) {
  const Value slice = Slice({Endpoint("10.244.1.2", "a"), Endpoint("10.244.1.3"), Endpoint("10.244.1.4", "c", false),
                             Endpoint("10.244.1.5", "", nullptr)});
  Add(Service("db", kHeadless), {slice, Slice({Endpoint("10.244.1.2", "a")})});
  EXPECT_THAT(Ask("db.shop.svc.cluster.local"), UnorderedElementsAre("10.244.1.2", "10.244.1.3", "10.244.1.5"));
  EXPECT_THAT(Ask("a.db.shop.svc.cluster.local"), ElementsAre("10.244.1.2"));
  EXPECT_THAT(Ask("c.db.shop.svc.cluster.local"), ElementsAre("no such name"));
  EXPECT_THAT(Ask("10-244-1-3.db.shop.svc.cluster.local"), ElementsAre("10.244.1.3"));
  EXPECT_THAT(Ask("2.1.244.10.in-addr.arpa", Type::kPtr), ElementsAre("a.db.shop.svc.cluster.local"));
  EXPECT_THAT(
      Ask("_http._tcp.db.shop.svc.cluster.local", Type::kSrv),
      UnorderedElementsAre("0 100 8080 a.db.shop.svc.cluster.local", "0 100 8080 10-244-1-3.db.shop.svc.cluster.local",
                           "0 100 8080 10-244-1-5.db.shop.svc.cluster.local"));
}

TEST_F(ZoneTest, WithoutReadyEndpointsAHeadlessServiceHasNoName) {
  Add(Service("db", kHeadless), {Slice({Endpoint("10.244.1.4", "c", false)})});
  EXPECT_THAT(Ask("db.shop.svc.cluster.local"), ElementsAre("no such name"));
}

TEST_F(ZoneTest, AnExternalNameStandsForAnotherName) {
  AddWeb();
  Add(Service("near", Obj({{"type", "ExternalName"}, {"externalName", "web.shop.svc.cluster.local"}})));
  Add(Service("far", Obj({{"type", "ExternalName"}, {"externalName", "www.example.com"}})));
  Add(Service("self", Obj({{"type", "ExternalName"}, {"externalName", "self.shop.svc.cluster.local"}})));
  EXPECT_THAT(Ask("near.shop.svc.cluster.local"), ElementsAre("web.shop.svc.cluster.local", "10.96.0.7"));
  EXPECT_THAT(Ask("far.shop.svc.cluster.local"), ElementsAre("www.example.com"));
  EXPECT_EQ(zone_.Find({N("far.shop.svc.cluster.local"), Type::kA}).alias, N("www.example.com"));
  EXPECT_FALSE(Ask("self.shop.svc.cluster.local").empty());  // and comes to an end
  EXPECT_EQ(zone_.Find({N("Near.shop.svc.cluster.local"), Type::kA}).answers.at(0).name,
            N("Near.shop.svc.cluster.local"))
      << "as it was asked for";
}

TEST_F(ZoneTest, EightNamesMayStandForEachOther) {
  AddWeb();
  std::string target = "web";
  for (int i = 1; i <= 9; ++i) {
    const std::string name = "s" + std::to_string(i);
    Add(Service(name, Obj({{"type", "ExternalName"}, {"externalName", target + ".shop.svc.cluster.local"}})));
    target = name;
  }
  EXPECT_EQ(Ask("s8.shop.svc.cluster.local").back(), "10.96.0.7");
  EXPECT_NE(Ask("s9.shop.svc.cluster.local").back(), "10.96.0.7");
}

TEST_F(ZoneTest, PodsOfANamespaceHaveNames) {
  zone_.AddNamespace("shop");
  EXPECT_THAT(Ask("10-244-1-2.shop.pod.cluster.local"), ElementsAre("10.244.1.2"));
  EXPECT_THAT(Ask("fd00--2.shop.pod.cluster.local", Type::kAaaa), ElementsAre("fd00::2"));
  EXPECT_THAT(Ask("10-244-1.shop.pod.cluster.local"), ElementsAre("no such name"));
  EXPECT_THAT(Ask("10-244-1-2.shop.pod.cluster.local", Type::kAaaa), ElementsAre()) << "it has another kind of address";
  AddWeb();
  EXPECT_THAT(Ask("10-244-1-2.shop.svc.cluster.local"), ElementsAre("no such name")) << "that would be a Service";
  zone_.RemoveNamespace("shop");
  EXPECT_THAT(Ask("10-244-1-2.shop.pod.cluster.local"), ElementsAre("no such name"));
  zone_.CheckInvariants();
}

TEST_F(ZoneTest, TellsItsSchema) { EXPECT_THAT(Ask("dns-version.cluster.local", Type::kTxt), ElementsAre("1.1.0")); }

// Whatever came and went before, a zone is what its services are now.
RC_GTEST_PROP(Zone, ForgetsWhatIsGone, ()) {
  Zone zone(kDomain);
  const size_t fresh = zone.names();
  const auto steps = *rc::gen::container<std::vector<std::pair<int, int>>>(
      rc::gen::pair(rc::gen::inRange(0, 4), rc::gen::inRange(0, 4)));
  for (const auto& [service, endpoints] : steps) {
    std::vector<Value> slices;
    for (int i = 0; i < endpoints; ++i) {
      const std::string address = "10.244.0." + std::to_string(i);
      slices.push_back(Slice({Endpoint(address, i % 2 == 0 ? "h" + std::to_string(i) : "")}));
    }
    const std::string name = "s" + std::to_string(service);
    zone.SetService("shop/" + name, RecordsOf(kDomain, Service(name, kHeadless), slices));
    zone.CheckInvariants();
    const Answer answer = zone.Find({N(name + ".shop.svc.cluster.local"), Type::kA});
    RC_ASSERT(answer.answers.size() == static_cast<size_t>(endpoints));
  }
  for (int i = 0; i < 4; ++i) zone.SetService("shop/s" + std::to_string(i), {});
  RC_ASSERT(zone.names() == fresh);
}

// ---- the bytes that clients send and get ----

std::string Query(std::string_view name, Type type, uint16_t udp_size = 0) {
  Message query;
  query.id = 7;
  query.recursion_desired = true;
  query.questions = {{N(name), type}};
  if (udp_size > 0) query.edns = Edns{udp_size, 0, ""};
  return Encode(query);
}

Message Respond(const Zone& zone, const ResponderState& state, const std::string& query) {
  const Reply reply = Respond(zone, state, query, Transport::kUdp);
  auto message = Decode(reply.bytes);
  EXPECT_TRUE(message.ok()) << message.status().ToString();
  return message.ok() ? *message : Message();
}

TEST_F(ZoneTest, AnAnswerRepeatsTheQuestionAsItWasWritten) {
  AddWeb();
  const Message answer = Respond(zone_, {.ready = true}, Query("Web.shop.svc.cluster.local", Type::kA));
  EXPECT_EQ(answer.id, 7);
  EXPECT_TRUE(answer.response && answer.authoritative && answer.recursion_desired && !answer.recursion_available);
  EXPECT_EQ(answer.questions.at(0).name.Text(), "Web.shop.svc.cluster.local");
  EXPECT_EQ(answer.answers.at(0).name.Text(), "Web.shop.svc.cluster.local");
  const Message service = Respond(zone_, {.ready = true}, Query("_http._tcp.web.shop.svc.cluster.local", Type::kSrv));
  EXPECT_EQ(service.additional.size(), 2) << "the addresses, which clients want next";
}

TEST_F(ZoneTest, ANameThatIsMissingMayBeRememberedAsSuch) {
  const Message answer = Respond(zone_, {.ready = true}, Query("db.shop.svc.cluster.local", Type::kA));
  ASSERT_EQ(answer.authority.size(), 1);
  EXPECT_EQ(answer.authority[0].type, Type::kSoa);
}

TEST_F(ZoneTest, NobodyIsToldThatANameIsMissingBeforeAllAreKnown) {
  AddWeb();
  EXPECT_EQ(Respond(zone_, {}, Query("db.shop.svc.cluster.local", Type::kA)).rcode, Rcode::kServerFailure);
  EXPECT_EQ(Respond(zone_, {}, Query("web.shop.svc.cluster.local", Type::kA)).rcode, Rcode::kNoError);
  EXPECT_EQ(Respond(zone_, {.ready = true}, Query("db.shop.svc.cluster.local", Type::kA)).rcode, Rcode::kNameError);
}

TEST_F(ZoneTest, OtherNamesAreAskedElsewhereOrRefused) {
  const std::string query = Query("example.com", Type::kA);
  EXPECT_EQ(Respond(zone_, {.ready = true}, query).rcode, Rcode::kRefused);
  EXPECT_EQ(Respond(zone_, {.ready = true, .forwards = true}, query, Transport::kUdp).query, query);
  EXPECT_EQ(Respond(zone_, {}, query).rcode, Rcode::kRefused) << "whether the cluster's are known or not";
}

TEST_F(ZoneTest, TellsWhetherItAsksOthers) {
  AddWeb();
  const std::string query = Query("web.shop.svc.cluster.local", Type::kA);
  EXPECT_FALSE(Respond(zone_, {.ready = true}, query).recursion_available);
  EXPECT_TRUE(Respond(zone_, {.ready = true, .forwards = true}, query).recursion_available);
}

TEST_F(ZoneTest, AnExternalNamesAddressComesFromElsewhere) {
  Add(Service("far", Obj({{"type", "ExternalName"}, {"externalName", "www.example.com"}})));
  const Reply reply =
      Respond(zone_, {.ready = true, .forwards = true}, Query("far.shop.svc.cluster.local", Type::kA), Transport::kUdp);
  const auto asked = Decode(reply.query);
  ASSERT_TRUE(asked.ok() && reply.alias);
  EXPECT_TRUE(asked->id == 7 && asked->recursion_desired && asked->edns);
  EXPECT_EQ(asked->questions.at(0).name, N("www.example.com"));
  Message told = *asked;
  told.response = true;
  told.answers = {{N("www.example.com"), Type::kA, 60, std::string("\300\0\2\1", 4)}};
  const auto combined = Decode(Combine(*reply.alias, Encode(told), Transport::kUdp));
  ASSERT_EQ(combined->answers.size(), 2);
  EXPECT_EQ(DataText(combined->answers[1]), "192.0.2.1");
  EXPECT_FALSE(combined->truncated);
  Message cut = told;
  cut.truncated = true;
  cut.answers.clear();
  EXPECT_TRUE(Decode(Combine(*reply.alias, Encode(cut), Transport::kUdp))->truncated) << "it may ask over TCP";
  const Status silence(Code::kDeadlineExceeded, "none answers");
  EXPECT_EQ(Decode(Combine(*reply.alias, silence, Transport::kUdp))->rcode, Rcode::kServerFailure);
  told.answers.clear();
  told.rcode = Rcode::kNameError;
  EXPECT_EQ(Decode(Combine(*reply.alias, Encode(told), Transport::kUdp))->rcode, Rcode::kNameError);
  const Message alone = Respond(zone_, {.ready = true}, Query("far.shop.svc.cluster.local", Type::kA));
  EXPECT_THAT(TextsOf(alone.answers), ElementsAre("far.shop.svc.cluster.local 5 www.example.com"));
}

TEST_F(ZoneTest, WhatOthersSayIsCutToWhatTheClientTakes) {
  Message told;
  told.response = true;
  for (int i = 0; i < 200; ++i) told.answers.push_back({N("a.example"), Type::kA, 5, ParseAddress("192.0.2.1")});
  Message known;
  const auto size = [&](Transport transport) { return Combine(known, Encode(told), transport).size(); };
  EXPECT_LE(size(Transport::kUdp), 512);
  EXPECT_GT(size(Transport::kTcp), 3000);
  known.edns = Edns{4096, 0, ""};
  EXPECT_LE(size(Transport::kUdp), 1232);
  EXPECT_GT(size(Transport::kUdp), 1200);
}

// Clients follow aliases in the order in which they stand.
TEST_F(ZoneTest, AnAliasComesBeforeWhatItStandsFor) {
  Add(Service("db", kHeadless), {Slice({Endpoint("10.244.1.2"), Endpoint("10.244.1.3")})});
  Add(Service("near", Obj({{"type", "ExternalName"}, {"externalName", "db.shop.svc.cluster.local"}})));
  std::set<std::string> second;
  for (size_t turn = 0; turn < 3; ++turn) {
    const Message answer =
        Respond(zone_, {.ready = true, .turn = turn}, Query("near.shop.svc.cluster.local", Type::kA));
    ASSERT_EQ(answer.answers.size(), 3);
    EXPECT_EQ(answer.answers[0].type, Type::kCname) << turn;
    second.insert(DataText(answer.answers[1]));
  }
  EXPECT_EQ(second.size(), 2) << "these take turns";
}

TEST_F(ZoneTest, AnotherEndpointIsTheFirstEachTime) {
  Add(Service("db", kHeadless), {Slice({Endpoint("10.244.1.2"), Endpoint("10.244.1.3")})});
  const std::string query = Query("db.shop.svc.cluster.local", Type::kA);
  EXPECT_NE(Respond(zone_, {.ready = true, .turn = 0}, query).answers.at(0),
            Respond(zone_, {.ready = true, .turn = 1}, query).answers.at(0));
}

TEST_F(ZoneTest, ClientsSayHowMuchTheyTake) {
  std::vector<Value> slices;
  for (int i = 0; i < 60; ++i) slices.push_back(Slice({Endpoint("10.244.1." + std::to_string(i))}));
  Add(Service("db", kHeadless), slices);
  EXPECT_TRUE(Respond(zone_, {.ready = true}, Query("db.shop.svc.cluster.local", Type::kA)).truncated);
  EXPECT_FALSE(Respond(zone_, {.ready = true}, Query("db.shop.svc.cluster.local", Type::kA, 4096)).truncated);
  const std::string plain = Query("db.shop.svc.cluster.local", Type::kA);
  EXPECT_FALSE(Decode(Respond(zone_, {.ready = true}, plain, Transport::kTcp).bytes)->truncated);
}

TEST_F(ZoneTest, OneQuestionOfTheInternetAtATime) {
  Message query = *Decode(Query("db.shop.svc.cluster.local", Type::kA, 512));
  query.questions[0].network_class = 3;
  const std::string other_class = Respond(zone_, {.ready = true}, Encode(query), Transport::kUdp).bytes;
  EXPECT_EQ(Decode(other_class)->rcode, Rcode::kRefused);
  EXPECT_THAT(other_class, testing::EndsWith("only class IN"));
  query.questions = {{N("a"), Type::kA}, {N("b"), Type::kA}};
  EXPECT_EQ(Respond(zone_, {.ready = true}, Encode(query)).rcode, Rcode::kFormatError);
  query.questions.clear();
  EXPECT_EQ(Respond(zone_, {.ready = true}, Encode(query)).rcode, Rcode::kFormatError);
}

TEST_F(ZoneTest, WhatIsNoQuestionIsAnsweredAsSuchOrNotAtAll) {
  std::string query = Query("web.shop.svc.cluster.local", Type::kA);
  const ResponderState ready{.ready = true};
  const Message broken = Respond(zone_, ready, query.substr(0, 20));
  EXPECT_EQ(broken.rcode, Rcode::kFormatError);
  EXPECT_TRUE(broken.id == 7 && broken.response);
  EXPECT_EQ(Respond(zone_, ready, query.substr(0, 11), Transport::kUdp).bytes, "");
  std::string update = query;
  update[2] = 5 << 3;
  EXPECT_EQ(Respond(zone_, ready, update).rcode, Rcode::kNotImplemented);
  EXPECT_EQ(Respond(zone_, ready, update).opcode, 5) << "that of the question";
  query[2] = static_cast<char>(0x80);
  EXPECT_EQ(Respond(zone_, ready, query, Transport::kUdp).bytes, "");  // an answer
  EXPECT_EQ(Respond(zone_, ready, query.substr(0, 20), Transport::kUdp).bytes, "") << "and a broken one";
}

}  // namespace
}  // namespace kp::dns
