#include "reference/apiserver/rest/encoded_items.h"

#include <gtest/gtest.h>

#include "reference/apiserver/rest/encode.h"
#include "reference/apiserver/test_env.h"

namespace kp::apiserver {
namespace {

TEST(EncodedItems, RepeatedListsShareTheBytesOfUnchangedObjects) {
  const api::Kind& kind = api::BuiltinKind("", "v1", "ConfigMap");
  for (const Syntax syntax : {Syntax::kJson, Syntax::kProtobuf}) {
    TestEnv env;
    EncodedItems encoded(env);
    ListPage page;
    for (const char* name : {"a", "b", "c"}) page.items.push_back(api::Value().With({"metadata", "name"}, name));
    const auto list = [&](EncodedItems* kept) { return EncodeList(kind, {.syntax = syntax}, page, {}, kept); };
    list(&encoded);
    const auto before = list(&encoded);
    page.items = {page.items[2], page.items[1], page.items[0].With({"data", "key"}, "new")};
    const auto after = list(&encoded);
    EXPECT_EQ(after[2].get(), before[2].get());
    EXPECT_EQ(wire::JoinParts(after), wire::JoinParts(list(nullptr)));
  }
}

}  // namespace
}  // namespace kp::apiserver
