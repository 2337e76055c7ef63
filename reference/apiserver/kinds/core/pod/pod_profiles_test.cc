#include "reference/apiserver/kinds/core/pod/pod_profiles.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/kinds/core/pod/pod_warnings.h"

namespace kp::apiserver {
namespace {

using api::Value;
using Texts = std::vector<std::string>;

constexpr char kUseAppArmor[] =
    R"(annotations[container.apparmor.security.beta.kubernetes.io/c]: deprecated since v1.30; )"
    R"(use the "appArmorProfile" field instead)";

Value PodWith(std::string_view annotation, std::string_view profile, std::string_view security = "{}") {
  Value pod = *api::ParseJson(R"({"metadata": {"name": "p"}, "spec": {"containers": [{"name": "b"}, {"name": "c"}]}})");
  pod = pod.With({"metadata", "annotations", annotation}, profile);
  return pod.With({"spec", "securityContext"}, *api::ParseJson(security));
}

class AppArmorFields : public testing::Test {
 protected:
  Value FieldOf(const Value& pod) {
    warnings_.clear();
    HookContext context;
    context.warnings = &warnings_;
    const Value made = WithAppArmorFields(context, pod);
    EXPECT_EQ(made["spec"]["containers"][0], pod["spec"]["containers"][0]) << "another container";
    return made["spec"]["containers"][1]["securityContext"]["appArmorProfile"];
  }
  static Value Annotated(std::string_view profile, std::string_view security = "{}") {
    return PodWith("container.apparmor.security.beta.kubernetes.io/c", profile, security);
  }
  Texts warnings_;
};

TEST_F(AppArmorFields, StandForAnnotations) {
  EXPECT_EQ(FieldOf(Annotated("unconfined"))["type"], Value("Unconfined"));
  EXPECT_EQ(FieldOf(Annotated("runtime/default"))["type"], Value("RuntimeDefault"));
  EXPECT_EQ(warnings_, Texts{std::string("metadata.") + kUseAppArmor});
  const Value local = FieldOf(Annotated("localhost/a"));
  EXPECT_EQ(local["type"], Value("Localhost"));
  EXPECT_EQ(local["localhostProfile"], Value("a"));
}

TEST_F(AppArmorFields, AreNotMadeOfWhatNamesNoProfile) {
  for (const char* text : {"", "localhost/", "localhost/ a", "other"}) {
    EXPECT_TRUE(FieldOf(Annotated(text)).is_null()) << text;
    EXPECT_EQ(warnings_.size(), 1U) << text;
  }
}

TEST_F(AppArmorFields, AreNotMadeWhereThePodSaysTheSame) {
  const Value pod = Annotated("localhost/a", R"({"appArmorProfile": {"type": "Localhost", "localhostProfile": "a"}})");
  EXPECT_TRUE(FieldOf(pod).is_null());
  EXPECT_EQ(warnings_, Texts());
  EXPECT_TRUE(FieldOf(Annotated("unconfined").With({"spec", "os", "name"}, "windows")).is_null());
}

TEST(ProfileWarnings, OfTemplatesAreAboutBothSystems) {
  const auto of = [](const Value& pod) {
    return WarnOfTemplate(api::Obj({{"metadata", api::Obj({{"name", "d"}})}, {"spec", api::Obj({{"template", pod}})}}),
                          Value());
  };
  const std::string at = "spec.template.metadata.";
  EXPECT_EQ(of(PodWith("container.apparmor.security.beta.kubernetes.io/c", "unconfined")), Texts{at + kUseAppArmor});
  for (const char* key :
       {"container.seccomp.security.alpha.kubernetes.io/c", "seccomp.security.alpha.kubernetes.io/pod"}) {
    EXPECT_EQ(of(PodWith(key, "unconfined")), Texts{at + "annotations[" + key +
                                                    "]: non-functional in v1.27+; use the \"seccompProfile\" field "
                                                    "instead"});
  }
}

}  // namespace
}  // namespace kp::apiserver
