#include "reference/apiserver/kinds/core/pod/pod_annotations.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"

namespace kp::apiserver {
namespace {

using api::Value;

Value Json(std::string_view text) { return *api::ParseJson(text); }

// "FIELD", one a line.
std::string Fields(const api::FieldCauses& causes) {
  std::string text;
  for (const api::FieldCause& cause : causes) text += cause.field + "\n";
  return text;
}

std::string Complaints(std::string_view annotations, std::string_view spec) {
  const Value said = Json(annotations);
  const Value of = Json(spec);
  api::FieldCauses causes;
  CheckPodAnnotations({said, "annotations", causes}, {of, "spec", causes});
  return Fields(causes);
}

// https://kubernetes.io/docs/reference/labels-annotations-taints/#seccomp-security-alpha-kubernetes-io-pod
TEST(PodAnnotations, AProfileIsTheSameAsInItsField) {
  constexpr char kSeccomp[] = R"("seccompProfile": {"type": )";
  constexpr char kType[] = "spec.securityContext.seccompProfile.type\n";
  const struct {
    std::string_view annotation, profile, complaint;
  } cases[] = {
      {"unconfined", R"("Unconfined")", ""},
      {"runtime/default", R"("RuntimeDefault")", ""},
      {"docker/default", R"("RuntimeDefault")", ""},
      {"localhost/a/b", R"("Localhost", "localhostProfile": "a/b")", ""},
      {"unconfined", R"("RuntimeDefault")", kType},
      {"runtime/default", R"("Unconfined")", kType},
      {"runtime/default", R"("Localhost", "localhostProfile": "a")", kType},
      {"localhost/a", R"("Localhost", "localhostProfile": "b")",
       "spec.securityContext.seccompProfile.localhostProfile\n"},
  };
  for (const auto& c : cases) {
    const std::string spec = R"({"securityContext": {)" + std::string(kSeccomp) + std::string(c.profile) + "}}}";
    const std::string annotation =
        R"({"seccomp.security.alpha.kubernetes.io/pod": ")" + std::string(c.annotation) + R"("})";
    EXPECT_EQ(Complaints(annotation, spec), c.complaint) << annotation << spec;
  }
}

TEST(PodAnnotations, AContainerHasProfilesOfItsOwn) {
  constexpr char kSpec[] = R"({"securityContext": {"appArmorProfile": {"type": "Unconfined"}}, "containers": [
      {"name": "c", "securityContext": {"seccompProfile": {"type": "Unconfined"}}},
      {"name": "d", "securityContext": {"appArmorProfile": {"type": "RuntimeDefault"}}}]})";
  const std::string seccomp = R"({"container.seccomp.security.alpha.kubernetes.io/)";
  const std::string armor = R"({"container.apparmor.security.beta.kubernetes.io/)";
  EXPECT_EQ(Complaints(seccomp + R"(c": "unconfined"})", kSpec), "");
  EXPECT_EQ(Complaints(seccomp + R"(c": "runtime/default"})", kSpec),
            "spec.containers[0].securityContext.seccompProfile.type\n");
  EXPECT_EQ(Complaints(armor + R"(c": "unconfined"})", kSpec), "") << "the pod's";
  EXPECT_EQ(Complaints(armor + R"(c": "runtime/default"})", kSpec),
            "spec.containers[0].securityContext.appArmorProfile.type\n");
  EXPECT_EQ(Complaints(armor + R"(d": "runtime/default"})", kSpec), "") << "its own";
  EXPECT_EQ(Complaints(armor + R"(d": "unconfined"})", kSpec),
            "spec.containers[1].securityContext.appArmorProfile.type\n");
  const std::string windows = std::string(R"({"os": {"name": "windows"}, )") + (kSpec + 1);
  EXPECT_EQ(Complaints(armor + R"(d": "unconfined"})", windows), "") << "there is no AppArmor";
}

TEST(PodAnnotations, AProfileThatIsNoneIsRefused) {
  constexpr char kSpec[] = R"({"initContainers": [{"name": "i"}], "containers": [{"name": "c"}]})";
  const std::string pod = "seccomp.security.alpha.kubernetes.io/pod";
  const std::string seccomp = "container.seccomp.security.alpha.kubernetes.io/";
  const std::string armor = "container.apparmor.security.beta.kubernetes.io/";
  const struct {
    std::string annotation;
    std::string_view value;
    bool sound;
  } cases[] = {
      {pod, "localhost/a", true},
      {pod, "localhost/../a", false},
      {pod, "localhost//a", false},
      {pod, "", false},
      {pod, "some", false},
      {seccomp + "c", "some", false},
      {armor + "i", "localhost/a", true},
      {armor + "c", "", true},
      {armor + "c", "some", false},
      {armor + "x", "unconfined", false},
  };
  for (const auto& c : cases) {
    const std::string text = R"({")" + c.annotation + R"(": ")" + std::string(c.value) + R"("})";
    EXPECT_EQ(Complaints(text, kSpec).empty(), c.sound) << text;
  }
}

// https://kubernetes.io/docs/reference/labels-annotations-taints/#pod-deletion-cost
TEST(PodAnnotations, ACostIsANumberOf32Bits) {
  for (const auto& [cost, sound] : {std::pair("0", true),
                                    {"1", true},
                                    {"7", true},
                                    {"-7", true},
                                    {"2147483647", true},
                                    {"2147483648", false},
                                    {"-2147483648", true},
                                    {"-2147483649", false},
                                    {"+7", false},
                                    {"07", false},
                                    {"7.0", false},
                                    {"", false}}) {
    const std::string text = R"({"controller.kubernetes.io/pod-deletion-cost": ")" + std::string(cost) + R"("})";
    EXPECT_EQ(Complaints(text, "{}").empty(), sound) << cost;
  }
}

TEST(PodAnnotations, SomeStayAsTheyWereMade) {
  const std::string armor = "container.apparmor.security.beta.kubernetes.io/c";
  const Value old = Json(R"({"a": "1", ")" + armor + R"(": "unconfined"})");
  const auto complaints = [&](const Value& now) {
    api::FieldCauses causes;
    CheckPodAnnotationsUpdate({now, "annotations", causes}, old);
    return Fields(causes);
  };
  EXPECT_EQ(complaints(old.With("a", "2").With("b", "3")), "");
  EXPECT_EQ(complaints(old.Without(armor)), "annotations[" + armor + "]\n");
  EXPECT_EQ(complaints(old.With(armor, "runtime/default")), "annotations[" + armor + "]\n");
  EXPECT_EQ(complaints(old.With("kubernetes.io/config.mirror", "x")), "annotations[kubernetes.io/config.mirror]\n");
}

}  // namespace
}  // namespace kp::apiserver
