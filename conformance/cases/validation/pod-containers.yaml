# Validation of the containers of a pod.

- id: validation/pods/ports
  level: must
  source: [UP:POD-RULE-08]
  given: pods with valid and invalid container ports
  when: they are created with dryRun
  then: a port must have a valid containerPort, and its name and hostPort must not conflict with another port; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      at: spec.containers[0].ports
      cites: "40558b1f60"
      accepts:
        - with: [{containerPort: 53}, {containerPort: 53, protocol: UDP}]
        - with: [{containerPort: 1, hostPort: 1, hostIP: 10.0.0.1}, {containerPort: 2, hostPort: 1, hostIP: 10.0.0.2}]
        - with: [{containerPort: 65535, name: a-1}]
    - create: Pod/a
      at: spec.containers[0].ports
      cites: "16051cabe6 40558b1f60"
      rejects:
        - {with: [{name: a}], invalid: "[0].containerPort", cause: Required}
        - {with: [{containerPort: 65536}], invalid: "[0].containerPort"}
        - {with: [{containerPort: 1, hostPort: 65536}], invalid: "[0].hostPort"}
        - {with: [{containerPort: 1, name: "12"}], invalid: "[0].name"}
        - {with: [{containerPort: 1, name: abcdefghijklmnop}], invalid: "[0].name", note: 16 characters}
        - {with: [{containerPort: 1, name: a}, {containerPort: 2, name: a}], invalid: "[1].name", cause: Duplicate}
        - {with: [{containerPort: 1, protocol: ICMP}], invalid: "[0].protocol", cause: NotSupported}
        - {with: [{containerPort: 1, hostPort: 9}, {containerPort: 2, hostPort: 9}], invalid: "[1].hostPort", cause: Duplicate}
        - at: spec
          with: {hostNetwork: true, containers: [{name: c, image: test, ports: [{containerPort: 1, hostPort: 2}]}]}
          invalid: containers[0].ports[0].hostPort

- id: validation/pods/restart-rules
  level: must
  source: [UP:POD-RULE-09]
  given: pods with valid and invalid restartPolicyRules
  when: they are created with dryRun
  then: a rule must have an action and exitCodes, and its container must set restartPolicy; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.35"
  steps:
    - create: Pod/a
      at: spec.containers[0]
      accepts:
        - with: {restartPolicy: Never, restartPolicyRules: [&rule {action: Restart, exitCodes: {operator: In, values: [42]}}]}
        - with: {restartPolicy: OnFailure}
    - create: Pod/a
      with: {spec.containers.0.restartPolicy: Never}
      at: spec.containers[0].restartPolicyRules[0]
      cites: "18476aaffc cf9ba18a38 f4157cacb8"
      rejects:
        - {at: "spec.containers[0]", with: {restartPolicy: null, restartPolicyRules: [*rule]}, invalid: restartPolicy, cause: Required}
        - {at: "spec.containers[0]", with: {restartPolicy: Sometimes}, invalid: restartPolicy, cause: NotSupported}
        - {with: {action: Wait, exitCodes: {operator: In, values: [42]}}, invalid: action, cause: NotSupported}
        - {with: {action: Restart, exitCodes: {operator: Is, values: [42]}}, invalid: exitCodes.operator, cause: NotSupported}
        - {with: {action: Restart}, invalid: exitCodes, cause: Required}

- id: validation/pods/environment
  level: must
  source: [UP:POD-RULE-12]
  given: pods with valid and invalid env and envFrom entries
  when: they are created with dryRun
  then: a variable must have a valid name and at most one value source, and an envFrom entry must refer to exactly one object; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      at: spec.containers[0]
      accepts:
        - with: {env: [{name: a.b-c, value: $(B)c}]}
        - with: {env: [{name: A}]}
        - with: {env: [{name: A, valueFrom: {configMapKeyRef: {name: a, key: b}}}]}
        - with: {envFrom: [{prefix: A_, secretRef: {name: a}}]}
    - create: Pod/a
      cites: "2c4af3ef30 45b8445fe3 79be844a39"
      steps:
        - at: spec.containers[0].env[0]
          rejects:
            - {with: {value: a}, invalid: name, cause: Required}
            - {with: {name: A=B}, invalid: name}
            - {with: {name: A, value: b, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, invalid: valueFrom}
            - {with: {name: A, valueFrom: {}}, invalid: valueFrom}
            - {with: {name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}, secretKeyRef: {name: a, key: b}}}, invalid: valueFrom}
            - {with: {name: A, valueFrom: {configMapKeyRef: {name: a}}}, invalid: valueFrom.configMapKeyRef.key, cause: Required}
            - {with: {name: A, valueFrom: {configMapKeyRef: {name: a, key: b c}}}, invalid: valueFrom.configMapKeyRef.key}
            - {with: {name: A, valueFrom: {configMapKeyRef: {key: b}}}, invalid: valueFrom.configMapKeyRef.name}
        - at: spec.containers[0].envFrom
          rejects:
            - {with: [{}], invalid: .}
            - {with: [{configMapRef: {name: a}, secretRef: {name: a}}], invalid: .}
            - {with: [{configMapRef: {}}], invalid: "[0].configMapRef.name", cause: Required}
            - {with: [{prefix: A=, configMapRef: {name: a}}], invalid: "[0].prefix"}

- id: validation/pods/fields-as-variables
  level: must
  source: [UP:POD-RULE-13]
  given: pods with valid and invalid fieldRef and resourceFieldRef environment variables
  when: they are created with dryRun
  then: only the downward API fields and divisors that are supported for environment variables can be used; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      with: {spec.containers.0.env: [{name: A}]}
      at: spec.containers[0].env[0].valueFrom
      steps:
        - accepts:
            - with: {fieldRef: {fieldPath: "metadata.labels['a.b/c']"}}
            - with: {fieldRef: {fieldPath: "metadata.annotations['a']"}}
            - with: {fieldRef: {fieldPath: status.podIPs}}
            - with: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}
            - with: {resourceFieldRef: {resource: requests.hugepages-2Mi}}
        - cites: "3843644c5b 6a07b6d3af"
          rejects:
            - {with: {fieldRef: {}}, invalid: fieldRef.fieldPath, cause: Required}
            - {with: {fieldRef: {fieldPath: metadata.labels}}, invalid: fieldRef.fieldPath, cause: NotSupported}
            - {with: {fieldRef: {fieldPath: spec.x}}, invalid: fieldRef.fieldPath}
            - {with: {fieldRef: {apiVersion: v2, fieldPath: metadata.name}}, invalid: fieldRef.fieldPath}
            - {with: {fieldRef: {fieldPath: "metadata.name['a']"}}, invalid: fieldRef.fieldPath}
            - {with: {fieldRef: {fieldPath: "metadata.labels['a b']"}}, invalid: fieldRef}
            - {with: {resourceFieldRef: {}}, invalid: resourceFieldRef.resource, cause: Required}
            - {with: {resourceFieldRef: {resource: limits.pods}}, invalid: resourceFieldRef.resource, cause: NotSupported}
            - {with: {resourceFieldRef: {resource: limits.cpu, divisor: "3"}}, invalid: resourceFieldRef.divisor}
            - {with: {resourceFieldRef: {resource: limits.memory, divisor: 1m}}, invalid: resourceFieldRef.divisor}

- id: validation/pods/variables-in-files
  level: must
  source: [UP:POD-RULE-14]
  given: pods with valid and invalid fileKeyRef environment variables
  when: they are created with dryRun
  then: a fileKeyRef must have a valid key and a path inside one of the pod's emptyDir volumes; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.35"
  steps:
    - create: Pod/a
      with: {spec.volumes: [{name: v, emptyDir: {}}, {name: w, configMap: {name: a}}], spec.containers.0.env: [{name: A}]}
      at: spec.containers[0].env[0].valueFrom.fileKeyRef
      accepts:
        - with: {volumeName: v, path: a/b, key: A}
      rejects:
        - {with: {path: a, key: A}, invalid: volumeName, cause: Required}
        - {with: {volumeName: v, key: A}, invalid: path, cause: Required}
        - {with: {volumeName: v, path: a}, invalid: key, cause: Required}
        - {with: {volumeName: v, path: a, key: A=}, invalid: key}
        - {with: {volumeName: x, path: a, key: A}, invalid: volumeName, cause: NotFound}
        - {with: {volumeName: w, path: a, key: A}, invalid: volumeName, note: a volume that no init container can write}
        - {with: {volumeName: v, path: ../a, key: A}, invalid: path}

- id: validation/pods/probes
  level: must
  source: [UP:POD-RULE-10]
  given: pods with valid and invalid probes
  when: they are created with dryRun
  then: a probe must have exactly one valid handler, and its numeric fields must be in range; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      with: {spec.containers.0.ports: [{containerPort: 80, name: web}]}
      at: spec.containers[0].livenessProbe
      steps:
        - cites: "2439ea086c b56499224a fb1a18c3e6"
          accepts:
            - with: {exec: {command: [a, b]}}
            - with: {httpGet: {port: web}}
            - with: {httpGet: {port: 80, httpHeaders: [{name: X-A, value: ""}]}}
            - with: {tcpSocket: {port: 80}, initialDelaySeconds: 0}
            - with: {grpc: {port: 80}}
            - with: {grpc: {port: 80}, terminationGracePeriodSeconds: 1}
            - {at: "spec.containers[0].readinessProbe", with: {exec: {command: [a]}, successThreshold: 2}}
        - cites: "19c8b6d76c 43ac42a240 7867a3982e a7da23dc41 b56499224a b7dcb186a8 dd80e7a5f8 fb1a18c3e6 fc7b8bb2cd"
          rejects:
            - {with: {periodSeconds: 3}, invalid: ., cause: Required}
            - {with: {exec: {command: [a]}, tcpSocket: {port: 80}}, invalid: tcpSocket, cause: Forbidden}
            - {with: {exec: {}}, invalid: exec.command, cause: Required}
            - {with: {httpGet: {}}, invalid: httpGet.port}
            - {with: {tcpSocket: {port: 65536}}, invalid: tcpSocket.port}
            - {with: {tcpSocket: {port: a_b}}, invalid: tcpSocket.port}
            - {with: {grpc: {}}, invalid: grpc.port}
            - {with: {httpGet: {port: 80, scheme: FTP}}, invalid: httpGet.scheme, cause: NotSupported}
            - {with: {httpGet: {port: 80, httpHeaders: [{name: X A, value: b}]}}, invalid: httpGet.httpHeaders}
            - {with: {tcpSocket: {port: 80}, initialDelaySeconds: -1}, invalid: initialDelaySeconds}
            - {with: {tcpSocket: {port: 80}, timeoutSeconds: -1}, invalid: timeoutSeconds}
            - {with: {tcpSocket: {port: 80}, periodSeconds: -1}, invalid: periodSeconds}
            - {with: {tcpSocket: {port: 80}, successThreshold: 2}, invalid: successThreshold}
            - {with: {tcpSocket: {port: 80}, terminationGracePeriodSeconds: 0}, invalid: terminationGracePeriodSeconds}
            - {at: "spec.containers[0].startupProbe", with: {exec: {command: [a]}, successThreshold: 2}, invalid: successThreshold}
            - at: spec.containers[0].readinessProbe
              with: {exec: {command: [a]}, terminationGracePeriodSeconds: 9}
              invalid: terminationGracePeriodSeconds

- id: validation/pods/hooks
  level: must
  source: [UP:POD-RULE-11]
  given: pods with valid and invalid lifecycle hooks
  when: they are created with dryRun
  then: a hook must have exactly one handler, and a sleep must not exceed the termination grace period; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      with: {spec.terminationGracePeriodSeconds: 5}
      at: spec.containers[0].lifecycle.preStop
      cites: "5260620375"
      accepts:
        - with: {exec: {command: [a]}}
        - with: {httpGet: {port: 80}}
        - {if: release >= 30, with: {sleep: {seconds: 5}}}
      rejects:
        - {with: {}, invalid: ., cause: Required}
        - {if: release >= 30, with: {exec: {command: [a]}, sleep: {seconds: 5}}, invalid: sleep, cause: Forbidden}
        - {with: {exec: {command: []}}, invalid: exec.command, cause: Required}
        - {with: {httpGet: {path: /}}, invalid: httpGet.port}
        - {if: release >= 30, with: {sleep: {seconds: 31}}, invalid: sleep, note: a sleep longer than the grace period}
        - {if: release >= 30, with: {sleep: {seconds: -1}}, invalid: sleep}
        - {at: "spec.containers[0].lifecycle.postStart", with: {}, invalid: ., cause: Required}

- id: validation/pods/resources
  level: must
  source: [UP:POD-RULE-15]
  given: pods with valid and invalid container resources
  when: they are created with dryRun
  then: requests must not exceed limits, and extended resources and huge pages must be requested in whole units; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      at: spec.containers[0].resources
      steps:
        - cites: "e7aa30e187 fb99ee7d8f"
          accepts:
            - with: {requests: {cpu: "1"}, limits: {cpu: 1500m}}
            - with: {requests: {memory: "0"}}
            - with: {limits: {example.com/gpu: "1"}}
            - with: {limits: {cpu: "1", hugepages-2Mi: 4Mi}}
            - with: {limits: {ephemeral-storage: 1Gi}}
        - cites: "b2b0be6ed9"
          rejects:
            - {with: {requests: {cpu: "2"}, limits: {cpu: 1500m}}, invalid: requests}
            - {with: {limits: {cpu: "-1"}}, invalid: "limits[cpu]"}
            - {with: {limits: {gpu: "1"}}, invalid: "limits[gpu]"}
            - {with: {limits: {a b: "1"}}, invalid: "limits[a b]"}
            - {with: {limits: {example.com/gpu: 500m}}, invalid: "limits[example.com/gpu]"}
            - {with: {requests: {example.com/gpu: "1"}}, invalid: limits, cause: Required}
            - {with: {requests: {example.com/gpu: "1"}, limits: {example.com/gpu: "2"}}, invalid: requests}
            - {with: {limits: {hugepages-2Mi: 4Mi}}, invalid: ., cause: Forbidden, note: huge pages without CPU or memory}
            - {with: {limits: {cpu: "1", hugepages-2Mi: 1Mi}}, invalid: "limits[hugepages-2Mi]"}

- id: validation/pods/resize-policies
  level: must
  source: [UP:POD-RULE-16]
  given: pods with valid and invalid resizePolicy entries
  when: they are created with dryRun
  then: each resizable resource can have at most one policy, which must be a supported value; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.33"
  steps:
    - create: Pod/a
      at: spec.containers[0].resizePolicy
      cites: "0d525975df"
      accepts:
        - with: [&cpu {resourceName: cpu, restartPolicy: NotRequired}, {resourceName: memory, restartPolicy: RestartContainer}]
      rejects:
        - {with: [*cpu, *cpu], invalid: "[1]", cause: Duplicate}
        - {with: [{resourceName: ephemeral-storage, restartPolicy: NotRequired}], invalid: ., cause: NotSupported}
        - {with: [{restartPolicy: NotRequired}], invalid: ., cause: Required}
        - {with: [{resourceName: cpu, restartPolicy: Some}], invalid: ., cause: NotSupported}
        - at: spec
          with:
            restartPolicy: Never
            containers: [{name: c, image: test, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
          invalid: containers[0].resizePolicy

- id: validation/pods/resource-claims
  level: must
  source: [UP:POD-RULE-17]
  given: pods with valid and invalid resourceClaims
  when: they are created with dryRun
  then: a claim must have exactly one source, and containers can refer only to claims that the pod declares; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.34"
  steps:
    - create: Pod/a
      with: {spec.resourceClaims: [&claim {name: a, resourceClaimName: b}]}
      at: spec.containers[0].resources.claims
      steps:
        - accepts:
            - with: [{name: a}]
            - with: [{name: a, request: x}, {name: a, request: "y"}]
        - cites: &claims "17799e67e3 21dc055875 4db0fdf7ac 71993f747e a31311beea e024f85d9d"
          rejects:
            - {with: [{name: b}], invalid: "[0]", cause: NotFound}
            - {with: [{}], invalid: "[0]", cause: Required}
            - {with: [{name: a}, {name: a, request: x}], invalid: "[1]", cause: Duplicate}
    - create: Pod/a
      at: spec.resourceClaims
      cites: *claims
      rejects:
        - {with: [{name: a}], invalid: "[0]"}
        - {with: [{name: a, resourceClaimName: b, resourceClaimTemplateName: c}], invalid: "[0]"}
        - {with: [{resourceClaimName: b}], invalid: "[0].name", cause: Required}
        - {with: [*claim, {name: a, resourceClaimName: c}], invalid: "[1].name", cause: Duplicate}
