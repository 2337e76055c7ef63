#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

// A container with a port "web" and this.
Value Alive(std::string_view probe) {
  return ContainerWith(In(R"({"ports": [{"containerPort": 80, "name": "web"}], "livenessProbe": {%}})", probe));
}

Value Hooked(std::string_view hook) { return ContainerWith(In(R"({"lifecycle": {"preStop": {%}}})", hook)); }

}  // namespace

BEHAVIOUR("validation/pods/probes") {
  const std::string probe = "spec.containers[0].livenessProbe";
  constexpr char kReady[] = R"({"readinessProbe": {"exec": {"command": ["a"]}, %}})";
  constexpr char kStarted[] = R"({"startupProbe": {"exec": {"command": ["a"]}, %}})";
  t.Cite("2439ea086c b56499224a fb1a18c3e6");
  ExpectAccepted(
      t, kPods,
      {{"a program", Alive(R"("exec": {"command": ["a", "b"]})")},
       {"a page of a named port", Alive(R"("httpGet": {"port": "web"})")},
       {"a page with a header", Alive(R"("httpGet": {"port": 80, "httpHeaders": [{"name": "X-A", "value": ""}]})")},
       {"a connection", Alive(R"("tcpSocket": {"port": 80}, "initialDelaySeconds": 0)")},
       {"a health service", Alive(R"("grpc": {"port": 80})")},
       {"a grace period of its own", Alive(R"("grpc": {"port": 80}, "terminationGracePeriodSeconds": 1)")},
       {"a readiness probe with successThreshold 2", ContainerWith(In(kReady, R"("successThreshold": 2)"))}});
  t.Cite("19c8b6d76c 43ac42a240 7867a3982e a7da23dc41 b56499224a b7dcb186a8 dd80e7a5f8 fb1a18c3e6 fc7b8bb2cd");
  ExpectRefused(
      t, kPods,
      {{"nothing to do", Alive(R"("periodSeconds": 3)"), probe, kRequired},
       {"two things to do", Alive(R"("exec": {"command": ["a"]}, "tcpSocket": {"port": 80})"), probe + ".tcpSocket",
        kForbidden},
       {"no program", Alive(R"("exec": {})"), probe + ".exec.command", kRequired},
       {"no port", Alive(R"("httpGet": {})"), probe + ".httpGet.port"},
       {"a port that is too high", Alive(R"("tcpSocket": {"port": 65536})"), probe + ".tcpSocket.port"},
       {"a port name with a bad letter", Alive(R"("tcpSocket": {"port": "a_b"})"), probe + ".tcpSocket.port"},
       {"no port of the health service", Alive(R"("grpc": {})"), probe + ".grpc.port"},
       {"an unknown scheme", Alive(R"("httpGet": {"port": 80, "scheme": "FTP"})"), probe + ".httpGet.scheme",
        kNotSupported},
       {"a header with a space", Alive(R"("httpGet": {"port": 80, "httpHeaders": [{"name": "X A", "value": "b"}]})"),
        probe + ".httpGet.httpHeaders"},
       {"a delay below zero", Alive(R"("tcpSocket": {"port": 80}, "initialDelaySeconds": -1)"),
        probe + ".initialDelaySeconds"},
       {"a timeout below zero", Alive(R"("tcpSocket": {"port": 80}, "timeoutSeconds": -1)"), probe + ".timeoutSeconds"},
       {"a period below zero", Alive(R"("tcpSocket": {"port": 80}, "periodSeconds": -1)"), probe + ".periodSeconds"},
       {"a liveness probe with successThreshold 2", Alive(R"("tcpSocket": {"port": 80}, "successThreshold": 2)"),
        probe + ".successThreshold"},
       {"no grace period", Alive(R"("tcpSocket": {"port": 80}, "terminationGracePeriodSeconds": 0)"),
        probe + ".terminationGracePeriodSeconds"},
       {"a startup probe with successThreshold 2", ContainerWith(In(kStarted, R"("successThreshold": 2)")),
        "spec.containers[0].startupProbe.successThreshold"},
       {"a grace period of one that does not kill", ContainerWith(In(kReady, R"("terminationGracePeriodSeconds": 9)")),
        "spec.containers[0].readinessProbe.terminationGracePeriodSeconds"}});
}

BEHAVIOUR("validation/pods/hooks") {
  const std::string hook = "spec.containers[0].lifecycle.preStop";
  t.Cite("5260620375 ");
  ExpectAccepted(t, kPods,
                 {{"a program", Hooked(R"("exec": {"command": ["a"]})")},
                  {"a page", Hooked(R"("httpGet": {"port": 80})")},
                  {"a sleep within the grace period", Hooked(R"("sleep": {"seconds": 5})"), 30}});
  ExpectRefused(t, kPods,
                {{"nothing to do", Hooked(""), hook, kRequired},
                 {"two things to do", Hooked(R"("exec": {"command": ["a"]}, "sleep": {"seconds": 5})"), hook + ".sleep",
                  kForbidden, 30},
                 {"no program", Hooked(R"("exec": {"command": []})"), hook + ".exec.command", kRequired},
                 {"no port", Hooked(R"("httpGet": {"path": "/"})"), hook + ".httpGet.port"},
                 {"a sleep longer than the grace period", Hooked(R"("sleep": {"seconds": 31})"), hook + ".sleep",
                  "FieldValueInvalid", 30},
                 {"a negative sleep", Hooked(R"("sleep": {"seconds": -1})"), hook + ".sleep", "FieldValueInvalid", 30},
                 {"nothing to do after the start", ContainerWith(R"({"lifecycle": {"postStart": {}}})"),
                  "spec.containers[0].lifecycle.postStart", kRequired}});
}

}  // namespace kp::conformance
