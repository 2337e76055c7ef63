#include "reference/apiserver/kinds/core/pod/pod_security.h"

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

TEST(PodSecurity, AProfileOfAppArmorHasAName) {
  const auto judge = [](const std::string& profile) {
    return PodComplaints("securityContext: {appArmorProfile: {" + profile + "}}");
  };
  const std::string name = "securityContext.appArmorProfile.localhostProfile ";
  ExpectComplaints(judge, {{"type: RuntimeDefault", ""},
                           {"type: RuntimeDefault, localhostProfile: a", name + "Invalid"},
                           {"type: Localhost, localhostProfile: ' a'", name + "Invalid"},
                           {"type: Localhost, localhostProfile: " + std::string(4095, 'a'), ""},
                           {"type: Localhost, localhostProfile: " + std::string(4096, 'a'), name + "TooLong"}});
}

// Source: kubernetes pkg/apis/core/validation IsValidSysctlName.
TEST(PodSecurity, KernelSettingsAreWordsBetweenDotsOrSlashes) {
  const auto is_sound = [](const std::string& name) {
    return PodComplaints("securityContext: {sysctls: [{name: '" + name + "', value: '1'}]}").empty();
  };
  for (const std::string& name :
       {std::string("az09"), std::string("a-b_c.d"), std::string("a/b.c"), std::string(253, 'a')}) {
    EXPECT_TRUE(is_sound(name)) << name;
  }
  for (const std::string& name :
       {std::string("a."), std::string(".a"), std::string("a..b"), std::string("a.-b"), std::string("-a"),
        std::string("a_"), std::string("a{b"), std::string("a:b"), std::string("aBc"), std::string(254, 'a')}) {
    EXPECT_FALSE(is_sound(name)) << name;
  }
  EXPECT_EQ(PodComplaints("securityContext: {sysctls: [{value: '1'}]}"), "") << "that is the schema's";
}

TEST(PodSecurity, KernelSettingsOfTheNodeStay) {
  const auto may_set = [](const std::string& of_node, const std::string& name) {
    return PodComplaints(of_node + ": true, securityContext: {sysctls: [{name: " + name + ", value: '1'}]}").empty();
  };
  for (const char* name : {"net.a", "net/a", "net/ipv4/eth0.1"}) EXPECT_FALSE(may_set("hostNetwork", name)) << name;
  for (const char* name : {"a.net", "kernel.msgmax"}) EXPECT_TRUE(may_set("hostNetwork", name)) << name;
  for (const char* name : {"kernel.msgmax", "fs.mqueue.a"}) EXPECT_FALSE(may_set("hostIPC", name)) << name;
  for (const char* name : {"kernel.a", "net.a"}) EXPECT_TRUE(may_set("hostIPC", name)) << name;
}

TEST(PodSecurity, NamespacesOfTheNodeGoWithFewOthers) {
  const std::string unmasked = "containers: [{name: c, image: b, securityContext: {procMount: Unmasked}}]";
  ExpectComplaints(PodComplaints, {{"shareProcessNamespace: true", ""},
                                   {"shareProcessNamespace: false, hostPID: true", ""},
                                   {"shareProcessNamespace: true, hostPID: true", "shareProcessNamespace Invalid"},
                                   {"hostUsers: false, " + unmasked, ""},
                                   {"hostUsers: false, volumes: [{name: d, persistentVolumeClaim: {claimName: a}}], "
                                    "containers: [{name: c, image: b, volumeDevices: [{name: d, devicePath: /a}]}]",
                                    "containers[0].volumeDevices Forbidden"}});
}

TEST(PodSecurity, WithoutMorePrivilegesThereIsNoWayToAll) {
  ExpectComplaints(ContainerComplaints,
                   {{"securityContext: {allowPrivilegeEscalation: false, capabilities: {add: [CAP_NET_ADMIN]}}", ""},
                    {"securityContext: {capabilities: {add: [CAP_SYS_ADMIN]}}", ""},
                    {"securityContext: {allowPrivilegeEscalation: false, capabilities: {add: [CAP_SYS_ADMIN]}}",
                     "securityContext Invalid"}});
}

// https://kubernetes.io/docs/tasks/configure-pod-container/create-hostprocess-pod/
TEST(PodOfWindows, RunsOnItsHostAsAWhole) {
  const auto context = [](const char* is_of_host) {
    return std::string("securityContext: {windowsOptions: {hostProcess: ") + is_of_host + "}}";
  };
  const std::string on_host = context("true");
  const std::string network = "hostNetwork: true, ";
  ExpectComplaints(PodComplaints, {{network + "containers: [{name: c, image: b, " + on_host + "}]", ""},
                                   {"containers: [{name: c, image: b, " + on_host + "}]", "hostNetwork Invalid"},
                                   {network + on_host + ", containers: [{name: c, image: b}]", ""},
                                   {network + on_host + ", containers: [{name: c, image: b, " + on_host + "}]", ""},
                                   {network + "containers: [{name: c, image: b, " + on_host + "}, {name: d, image: b}]",
                                    "spec Invalid"},
                                   {on_host + ", containers: [{name: c, image: b, " + context("false") + "}]",
                                    "containers[0].securityContext.windowsOptions.hostProcess Invalid"}});
}

TEST(PodOfWindows, MaySayThatItDoesWithoutTheNode) {
  ExpectComplaints(PodComplaints,
                   {{"os: {name: windows}, hostPID: false, hostIPC: false", ""},
                    {"os: {name: windows}, hostPID: true", "hostPID Forbidden"},
                    {"os: {name: windows}, shareProcessNamespace: false", "shareProcessNamespace Forbidden"}});
}

// Source: kubernetes pkg/apis/core/validation validateWindowsSecurityContextOptions.
TEST(PodOfWindows, UsersHaveADomainOrNone) {
  // "" or why not.
  const auto problem = [](const std::string& name) {
    const api::Value context = api::Obj({{"windowsOptions", api::Obj({{"runAsUserName", name}})}});
    const api::FieldCauses causes = CheckPodSpec(api::Obj({{"securityContext", context}}), "spec");
    return causes.empty() ? "" : causes[0].message.substr(causes[0].message.find(": runAsUserName") + 2);
  };
  const std::string label = std::string(50, 'a') + ".";
  const std::string domain = label + label + label + label;
  for (const std::string& name : {std::string("a b"), std::string("a user without any domain_"), std::string(104, 'a'),
                                  std::string("DOMAIN\\a"), std::string("ABCDEFGHIJKLM_O\\a"),
                                  std::string("some.long.example.com\\a"), domain + std::string(51, 'a') + "\\a"}) {
    EXPECT_EQ(problem(name), "") << name;
  }
  const std::string no_domain = "'s Domain doesn't match the NetBios nor the DNS format";
  const std::pair<std::string, std::string> refused[] = {
      {"", " cannot be an empty string"},
      {"a\x01", " cannot contain control characters"},
      {"a\x7f", " cannot contain control characters"},
      {"a\\b\\c", " cannot contain more than one backslash"},
      {"\\a", no_domain},
      {"ABCDEFGHIJKLMN_P\\a", no_domain},
      {".a\\b", no_domain},
      {"a:b\\c", no_domain},
      {domain + std::string(52, 'a') + "\\a", "'s Domain length must be under 256 characters"},
      {"a\\", "'s User cannot be empty"},
      {". .", "'s User cannot contain only periods or spaces"},
      {"a+b", "'s User cannot contain the following characters: \"/\\:;|=,+*?<>@[]"},
      {std::string(105, 'a'), "'s User length must not be longer than 104 characters"},
  };
  for (const auto& [name, why] : refused) EXPECT_EQ(problem(name), "runAsUserName" + why) << name;
}

TEST(PodOfWindows, CredentialsOfAGroupAreNeitherEmptyNorLarge) {
  const auto judge = [](const std::string& options) {
    return PodComplaints("securityContext: {windowsOptions: {" + options + "}}");
  };
  const std::string options = "securityContext.windowsOptions.";
  ExpectComplaints(judge, {{"gmsaCredentialSpecName: a", ""},
                           {"gmsaCredentialSpecName: A", options + "gmsaCredentialSpecName Invalid"},
                           {"gmsaCredentialSpec: ''", options + "gmsaCredentialSpec Invalid"},
                           {"gmsaCredentialSpec: " + std::string(65536, 'a'), ""},
                           {"gmsaCredentialSpec: " + std::string(65537, 'a'), options + "gmsaCredentialSpec Invalid"}});
}

}  // namespace
}  // namespace kp::apiserver
