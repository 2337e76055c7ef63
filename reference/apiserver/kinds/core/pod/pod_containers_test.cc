#include "reference/apiserver/kinds/core/pod/pod_containers.h"

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

// `item`, so many times, as a list.
std::string Repeated(const std::string& item, int times) {
  std::string list = "[";
  for (int i = 0; i < times; ++i) list += (i > 0 ? ", " : "") + item;
  return list + "]";
}

TEST(PodContainers, PortsHaveNumbersAndNamesOfTheirOwn) {
  ExpectComplaints(ContainerComplaints,
                   {{"ports: [{containerPort: 1}, {containerPort: 65535}]", ""},
                    {"ports: [{containerPort: 65536}]", "ports[0].containerPort Invalid"},
                    {"ports: [{containerPort: -1}]", "ports[0].containerPort Invalid"},
                    {"ports: [{hostPort: 80}]", "ports[0].containerPort Required"},
                    {"ports: [{containerPort: 1, name: a}, {containerPort: 2, name: a}]", "ports[1].name Duplicate"}});
}

TEST(PodContainers, APortOfTheNodeIsTakenOnceByThoseThatRunTogether) {
  const std::string nine = "image: b, ports: [{containerPort: 1, hostPort: 9}]";
  const std::string twice = "image: b, ports: [{containerPort: 1, hostPort: 9}, {containerPort: 2, hostPort: 9}]";
  ExpectComplaints(
      PodComplaints,
      {{"containers: [{name: c, " + nine + "}, {name: d, " + nine + "}]", "containers[1].ports[0].hostPort Duplicate"},
       {"initContainers: [{name: i, " + nine + "}, {name: j, " + nine + "}]", ""},
       {"initContainers: [{name: i, " + nine + "}], containers: [{name: c, " + nine + "}]", ""},
       {"initContainers: [{name: i, " + twice + "}]", "initContainers[0].ports[1].hostPort Duplicate"}});
}

TEST(PodContainers, RestartRulesAreFew) {
  const auto rules = [](int count) {
    return "restartPolicy: Never, restartPolicyRules: " +
           Repeated("{action: RestartAllContainers, exitCodes: {operator: NotIn, values: [0]}}", count);
  };
  const auto codes = [](int count) {
    return "restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: " +
           Repeated("1", count) + "}}]";
  };
  ExpectComplaints(ContainerComplaints, {{rules(20), ""},
                                         {rules(21), "restartPolicyRules TooMany"},
                                         {codes(255), ""},
                                         {codes(256), "restartPolicyRules[0].exitCodes.values TooMany"}});
}

TEST(PodContainers, ThoseThatComeFirstHaveRulesToo) {
  const auto judge = [](const std::string& fields) {
    return PodComplaints("initContainers: [{name: i, image: b, " + fields + "}]");
  };
  const std::string rule = "restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [1]}}]";
  ExpectComplaints(judge, {{"resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]", ""},
                           {rule, "initContainers[0].restartPolicy Required"},
                           {"restartPolicy: Always, livenessProbe: {}", "initContainers[0].livenessProbe Required"}});
  EXPECT_EQ(PodComplaints("containers: [{image: b}], initContainers: [{image: b}]"), "") << "no name is no twin";
}

TEST(PodContainers, EphemeralOnesHaveLess) {
  const auto judge = [](const std::string& fields) {
    return PodComplaints(
        "volumes: [{name: v, emptyDir: {}}], initContainers: [{name: i, image: b}], "
        "ephemeralContainers: [{image: b, " +
        fields + "}]");
  };
  const std::string first = "ephemeralContainers[0].";
  ExpectComplaints(judge, {{"name: e, targetContainerName: i", ""},
                           {"name: e, ports: []", ""},
                           {"name: e, lifecycle: {}", first + "lifecycle Forbidden"},
                           {"name: e, resources: {limits: {cpu: 1}}", first + "resources Forbidden"},
                           {"name: i", first + "name Duplicate"},
                           {"name: e, volumeMounts: [{name: v, mountPath: /a, subPathExpr: b}]",
                            first + "volumeMounts[0].subPathExpr Forbidden"}});
}

TEST(PodContainers, EphemeralOnesAreOnlyAdded) {
  const api::Value old = FromYaml("{metadata: {}, spec: {ephemeralContainers: [{name: e, image: b}]}}");
  const auto judge = [&](const std::string& containers) {
    return Listed(CheckEphemeralContainers(FromYaml("spec: {ephemeralContainers: " + containers + "}"), old));
  };
  ExpectComplaints(judge, {{"[{name: e, image: b}]", ""},
                           {"[{name: f, image: b}, {name: e, image: b}]", ""},
                           {"[{name: e, image: c}]", "spec.ephemeralContainers Forbidden"},
                           {"[]", "spec.ephemeralContainers Forbidden"}});
  const api::Value mirror = old.With({"metadata", "annotations", "kubernetes.io/config.mirror"}, "a");
  EXPECT_EQ(Listed(CheckEphemeralContainers(mirror, mirror)), "spec.ephemeralContainers Forbidden");
}

TEST(PodProbes, AskAPortOfTheContainer) {
  const auto judge = [](const std::string& get) {
    return ContainerComplaints("livenessProbe: {httpGet: {" + get + "}}");
  };
  const std::string get = "livenessProbe.httpGet.";
  ExpectComplaints(judge, {{"port: 1", ""},
                           {"port: 65535", ""},
                           {"port: 0", get + "port Invalid"},
                           {"port: 65536", get + "port Invalid"},
                           {"port: 80, httpHeaders: [{name: azAZ09-}]", ""},
                           {"port: 80, httpHeaders: [{name: ''}]", get + "httpHeaders Invalid"},
                           {"port: 80, httpHeaders: [{name: a~}]", get + "httpHeaders Invalid"},
                           {"port: 80, httpHeaders: [{name: a_}]", get + "httpHeaders Invalid"},
                           {"port: 80, httpHeaders: [{name: 'a:b'}]", get + "httpHeaders Invalid"},
                           {"port: 80, scheme: HTTPS, host: a", ""},
                           {"port: 80, scheme: HTTP, protocol: HTTP2", ""},
                           {"port: 80, scheme: HTTP, protocol: HTTP2, host: a", get + "host Invalid"},
                           {"port: 80, scheme: HTTPS, protocol: HTTP2", get + "protocol Invalid"}});
}

TEST(PodProbes, ARestFitsTheGracePeriod) {
  const auto resting = [](int seconds, const std::string& more) {
    return PodComplaints("containers: [{name: c, image: b, lifecycle: {preStop: {sleep: {seconds: " +
                         std::to_string(seconds) + "}}}}]" + more);
  };
  const std::string grace = ", terminationGracePeriodSeconds: 5";
  EXPECT_EQ(resting(0, grace), "");
  EXPECT_EQ(resting(5, grace), "");
  EXPECT_EQ(resting(6, grace), "containers[0].lifecycle.preStop.sleep Invalid");
  EXPECT_EQ(resting(6, ""), "");
}

TEST(PodProbes, AStopSignalIsOneOfTheOperatingSystem) {
  const auto is_known = [](const std::string& os, const std::string& signal) {
    return PodComplaints("os: {name: " + os + "}, containers: [{name: c, image: b, lifecycle: {stopSignal: " + signal +
                         "}}]")
        .empty();
  };
  for (const char* signal : {"SIGTERM", "SIGRTMIN+15", "SIGRTMAX-14"}) EXPECT_TRUE(is_known("linux", signal)) << signal;
  for (const char* signal : {"SIGRTMIN+16", "SIGRTMAX-15"}) EXPECT_FALSE(is_known("linux", signal)) << signal;
  EXPECT_TRUE(is_known("windows", "SIGTERM"));
  EXPECT_FALSE(is_known("windows", "SIGINT"));
}

}  // namespace
}  // namespace kp::apiserver
