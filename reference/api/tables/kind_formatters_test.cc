// Cells of the kinds that came after pods, nodes and services.
#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/tables/table_formatters.h"

namespace kp::api {
namespace {

const WallTime kNow = *ParseRfc3339("2025-01-01T01:00:00Z");

struct Cell {
  std::string_view formatter;
  std::string object;  // YAML
  std::string_view text;
};

void ExpectAll(std::initializer_list<Cell> cells) {
  for (const auto& [formatter, object, text] : cells) {
    const Value cell = FormatCell(formatter, ParseYaml("{" + object + "}").value(), kNow);
    EXPECT_EQ(cell.is_string() ? cell.str() : ToJson(cell), text) << formatter << " of " << object;
  }
}

std::string Having(const std::string& type, const std::string& rest = "") {
  return "status: {conditions: [{type: " + type + ", status: 'True'}]" + rest + "}";
}

TEST(KindFormatters, OfJobs) {
  const std::string started = "status: {startTime: '2025-01-01T00:59:00Z'";
  ExpectAll(
      {{"job-status", "", "Running"},
       {"job-status", Having("Complete"), "Complete"},
       {"job-status", Having("Suspended"), "Suspended"},
       {"job-status", "metadata: {deletionTimestamp: '2025-01-01T00:59:00Z'}, " + Having("Suspended"), "Terminating"},
       {"job-completions", "spec: {completions: 3}, status: {succeeded: 1}", "1/3"},
       {"job-completions", "spec: {parallelism: 3}", "0/1 of 3"},
       {"job-completions", "spec: {parallelism: 1}", "0/1"},
       {"job-duration", "", ""},
       {"job-duration", started + "}", "60s"},
       {"job-duration", started + ", completionTime: '2025-01-01T00:59:05Z'}", "5s"},
       {"cronjob-suspend", "spec: {suspend: true}", "True"},
       {"cronjob-time-zone", "", "<none>"},
       {"cronjob-active", "status: {active: [{}, {}]}", "2"},
       {"cronjob-last-schedule", "", "<none>"},
       {"cronjob-last-schedule", "status: {lastScheduleTime: '2025-01-01T00:00:00Z'}", "60m"},
       {"cronjob-images", "spec: {jobTemplate: {spec: {template: {spec: {containers: [{image: a}, {image: b}]}}}}}",
        "a,b"}});
}

TEST(KindFormatters, OfScaling) {
  const std::string cpu =
      "{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}";
  const std::string pods = "{type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: '10'}}}";
  const std::string v2 = "apiVersion: autoscaling/v2, spec: {metrics: [";
  ExpectAll(
      {{"budget-min-available", "spec: {minAvailable: 50%}", "50%"},
       {"budget-max-unavailable", "spec: {minAvailable: 50%}", "N/A"},
       {"scaler-min-pods", "", "<unset>"},
       {"scaler-reference", "spec: {scaleTargetRef: {kind: Deployment, name: web}}", "Deployment/web"},
       {"scaler-targets", "apiVersion: autoscaling/v2", "<none>"},
       {"scaler-targets", v2 + cpu + "]}", "cpu: <unknown>/80%"},
       {"scaler-targets",
        v2 + cpu + "]}, status: {currentMetrics: [{resource: {name: cpu, current: {averageUtilization: 40}}}]}",
        "cpu: 40%/80%"},
       {"scaler-targets", v2 + pods + ", " + pods + ", " + cpu + "]}", "<unknown>/10, <unknown>/10 + 1 more..."}});
}

TEST(KindFormatters, OfNetworks) {
  const std::string four = "spec: {rules: [{host: a}, {host: b}, {host: c}, {host: d}]}";
  ExpectAll({{"ingress-hosts", "", "*"},
             {"ingress-hosts", "spec: {rules: [{host: a}, {host: b}]}", "a,b"},
             {"ingress-hosts", four, "a,b,c + 1 more..."},
             {"ingress-ports", "", "80"},
             {"ingress-ports", "spec: {tls: [{}]}", "80, 443"},
             {"ingress-address", "status: {loadBalancer: {ingress: [{ip: 192.0.2.1}, {hostname: a}]}}", "192.0.2.1,a"},
             {"ingress-class", "", "<none>"},
             {"ingress-class-parameters", "spec: {parameters: {apiGroup: x.com, kind: A, name: b}}", "A.x.com/b"},
             {"address-owner", "spec: {parentRef: {resource: Services, namespace: default, name: web}}",
              "services/default/web"},
             {"service-cidrs", "spec: {cidrs: [10.0.0.0/8, 'fd00::/108']}", "10.0.0.0/8,fd00::/108"},
             {"network-policy-pods", "spec: {podSelector: {matchLabels: {a: b}}}", "a=b"}});
}

TEST(KindFormatters, OfDrivers) {
  ExpectAll({{"attachment-attached", "", "false"},
             {"driver-audiences", "", "<unset>"},
             {"driver-audiences", "spec: {tokenRequests: [{audience: a}, {audience: b}]}", "a,b"},
             {"driver-modes", "spec: {volumeLifecycleModes: [Persistent, Ephemeral]}", "Persistent,Ephemeral"},
             {"node-drivers", "spec: {drivers: [{}]}", "1"},
             {"device-claim-state", "", "pending"},
             {"device-claim-state", "status: {allocation: {}, reservedFor: [{}]}", "allocated,reserved"},
             {"device-claim-state", "metadata: {deletionTimestamp: '2025-01-01T00:59:00Z'}", "deleted"}});
}

TEST(KindFormatters, OfTheControlPlane) {
  const std::string queues = "spec: {limited: {limitResponse: {queuing: {queues: 64, handSize: 8}}}}";
  ExpectAll({{"request-state", "", "Pending"},
             {"request-state", Having("Approved", ", certificate: YQ=="), "Approved,Issued"},
             {"request-state", Having("Denied"), "Denied"},
             {"request-duration", "spec: {expirationSeconds: 3600}", "60m"},
             {"request-signer", "", "<none>"},
             {"webhooks-count", "webhooks: [{}, {}]", "2"},
             {"policy-param-kind", "", "<unset>"},
             {"policy-param-kind", "spec: {paramKind: {apiVersion: v1, kind: ConfigMap}}", "v1/ConfigMap"},
             {"binding-params", "spec: {paramRef: {name: a}}", "*/a"},
             {"flow-dangling", "", "?"},
             {"flow-distinguisher", "spec: {distinguisherMethod: {type: ByUser}}", "ByUser"},
             {"level-queues", queues, "64"},
             {"level-hand-size", queues, "8"},
             {"level-queue-length", queues, "<none>"},
             {"migration-resource", "spec: {resource: {group: apps, resource: deployments}}", "deployments.apps"},
             {"component-status", "", "Unknown"},
             {"component-status", "conditions: [{type: Healthy, status: 'True', message: ok}]", "Healthy"},
             {"component-error", "conditions: [{type: Healthy, status: 'False', error: gone}]", "gone"}});
}

}  // namespace
}  // namespace kp::api
