#include "reference/containers/kernel/pod_protocol.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <utility>

#include "reference/containers/kernel/pod_fields.h"

namespace kp::containers {
namespace {

using testing::ElementsAre;

ContainerSpec Example() {
  ContainerSpec spec;
  spec.id = "c1";
  spec.layers = {"/a", "", "/b"};
  spec.mounts = {{"/host", "", "/there", true}};
  spec.process.arguments = {"sh", "-c", std::string("a\0b", 3)};
  spec.process.capabilities = int64_t{1} << 40;
  spec.resources.memory_bytes = 1 << 20;
  return spec;
}

TEST(PodProtocol, RecordsKeepWhatTheyAreGiven) {
  auto read = FromRecord<ContainerSpec>(ToRecord(Example()));
  ASSERT_TRUE(read.ok());
  EXPECT_THAT(read->layers, ElementsAre("/a", "", "/b"));
  EXPECT_TRUE(read->mounts.at(0).read_only);
  EXPECT_EQ(read->process.arguments.at(2).size(), 3U);
  EXPECT_EQ(read->process.capabilities, int64_t{1} << 40);
  EXPECT_EQ(read->resources.memory_bytes, 1 << 20);
}

struct Anything {
  template <typename T>
  operator T() const;
};

template <typename T, size_t... I>
constexpr bool Holds(std::index_sequence<I...>) {
  return requires { T{((void)I, Anything())...}; };
}

// How many members the struct has.
template <typename T, size_t Most = 32>
constexpr size_t MembersOf() {
  if constexpr (Holds<T>(std::make_index_sequence<Most>())) {
    return Most;
  } else {
    return MembersOf<T, Most - 1>();
  }
}

template <typename T>
size_t FieldsOf() {
  std::set<std::string> names;
  const auto note = [&](std::string_view name, auto&) { names.emplace(name); };
  T object;
  Fields(note, object);
  return names.size();
}

// What a record leaves out a supervisor never hears of.
TEST(PodProtocol, RecordsHaveAllMembers) {
  EXPECT_EQ(FieldsOf<ProcessSpec>(), MembersOf<ProcessSpec>());
  EXPECT_EQ(FieldsOf<MountSpec>(), MembersOf<MountSpec>());
  EXPECT_EQ(FieldsOf<CgroupLimits>(), MembersOf<CgroupLimits>());
  EXPECT_EQ(FieldsOf<CgroupHierarchy>(), MembersOf<CgroupHierarchy>());
  EXPECT_EQ(FieldsOf<ContainerSpec>(), MembersOf<ContainerSpec>());
  EXPECT_EQ(FieldsOf<MemoryMount>(), MembersOf<MemoryMount>());
  EXPECT_EQ(FieldsOf<PodSpec>(), MembersOf<PodSpec>());
  EXPECT_EQ(FieldsOf<ContainerReport>(), MembersOf<ContainerReport>());
  EXPECT_EQ(FieldsOf<PodReport>(), MembersOf<PodReport>());
  EXPECT_EQ(FieldsOf<ResourceLimit>(), MembersOf<ResourceLimit>());
  EXPECT_EQ(FieldsOf<PodMessage>(), MembersOf<PodMessage>());
}

struct Newer {
  std::string id;
  std::vector<std::string> inventions = {"x"};
};
template <typename Visitor>
void Fields(Visitor& visit, Newer& newer) {
  visit("id", newer.id);
  visit("inventions", newer.inventions);
}

TEST(PodProtocol, RecordsOfAnotherVersionAreRead) {
  Newer newer;
  newer.id = "c1";
  auto read = FromRecord<ContainerSpec>(ToRecord(newer));
  ASSERT_TRUE(read.ok());
  EXPECT_EQ(read->id, "c1");
  EXPECT_EQ(read->process.folder, "/");
}

// As supervisors of an earlier release have it, which outlive an upgrade of the kubelet.
TEST(PodProtocol, APodWithoutFieldsForASecondAddressIsRead) {
  constexpr char kRecord[] =
      "\2\0\0\0id\2\0\0\0p1\11\0\0\0namespace\0\0\0\0\4\0\0\0name\3\0\0\0web\3\0\0\0uid\0\0\0\0\10\0\0\0hostname\0\0\0"
      "\0"
      "\13\0\0\0hostNetwork\1\0\0\0000\7\0\0\0hostIpc\1\0\0\0000\11\0\0\0processes\0\0\0\0\13\0\0\0nodeNetwork\0\0\0\0"
      "\6\0\0\0bridge\3\0\0\0kp0\7\0\0\0address\12\0\0\00010.244.1.7\6\0\0\0prefix\2\0\0\00024\7\0\0\0gateway"
      "\12\0\0\00010.244.1.1\13\0\0\0hierarchies\0\0\0\0\5\0\0\0group\0\0\0\0\10\0\0\0lifeline\1\0\0\0000"
      "\6\0\0\0memory\0\0\0\0\7\0\0\0sysctls\0\0\0\0";
  const auto read = FromRecord<PodSpec>(std::string(kRecord, sizeof kRecord - 1));
  ASSERT_TRUE(read.ok());
  EXPECT_THAT((std::vector{read->name, read->bridge, read->address, read->gateway, read->second_address}),
              ElementsAre("web", "kp0", "10.244.1.7", "10.244.1.1", ""));
}

TEST(PodProtocol, AListInARecordReplacesTheDefault) {
  Newer newer;
  newer.inventions = {"y"};
  const auto read = FromRecord<Newer>(ToRecord(newer));
  ASSERT_TRUE(read.ok());
  EXPECT_THAT(read->inventions, ElementsAre("y"));
}

struct Other {
  std::string attempt = "many";
};
template <typename Visitor>
void Fields(Visitor& visit, Other& other) {
  visit("attempt", other.attempt);
}

TEST(PodProtocol, ABrokenRecordIsNone) {
  EXPECT_FALSE(FromRecord<ContainerSpec>(ToRecord(Other())).ok()) << "a text in place of a number";
  const std::string record = ToRecord(Example());
  size_t read = 0;
  for (size_t size = 0; size < record.size(); ++size) {
    if (FromRecord<ContainerSpec>(std::string_view(record).substr(0, size)).ok()) ++read;
  }
  EXPECT_EQ(read, FieldsOf<ContainerSpec>()) << "only where one field ends and the next begins";
}

TEST(PodProtocol, MessagesArriveWholeHoweverTheyAreCut) {
  const std::string bytes = Frame({"start", "a", "", 0, ToRecord(Example())}) + Frame({"stop", "a", "", 30'000, ""});
  for (size_t step : {1U, 7U, 4096U}) {
    FrameReader reader;
    std::vector<std::string> kinds;
    for (size_t at = 0; at < bytes.size(); at += step) {
      reader.Append(std::string_view(bytes).substr(at, step));
      for (PodMessage message; reader.Next(message);) kinds.push_back(message.kind);
    }
    EXPECT_THAT(kinds, ElementsAre("start", "stop"));
  }
}

TEST(PodProtocol, ABrokenStreamIsNoticed) {
  FrameReader reader;
  reader.Append("\xff\xff\xff\xff....");
  PodMessage message;
  EXPECT_FALSE(reader.Next(message));
  EXPECT_TRUE(reader.broken());
  EXPECT_FALSE(FromRecord<ContainerSpec>("\x05").ok());
}

}  // namespace
}  // namespace kp::containers
