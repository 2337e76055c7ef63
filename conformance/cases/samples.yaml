# The objects from which `create` starts, unless its step has `from`.
Pod:
  spec: &pod
    containers: [{name: c, image: test}]
    terminationGracePeriodSeconds: 1
PodTemplate:
  template: &template
    metadata: {labels: {app: a}}
    spec: *pod
ReplicationController:
  spec: {selector: {app: a}, template: *template}
ReplicaSet: &workload
  spec: {selector: {matchLabels: {app: a}}, template: *template}
Deployment: *workload
StatefulSet:
  spec: {serviceName: a, selector: {matchLabels: {app: a}}, template: *template}
DaemonSet: *workload
Job: &job
  spec:
    template:
      spec:
        containers: [{name: c, image: test, args: [exit, "0"]}]
        restartPolicy: Never
        terminationGracePeriodSeconds: 1
CronJob:
  spec: {schedule: "0 0 1 1 *", jobTemplate: *job}
Service:
  spec: {selector: {app: a}, ports: [{port: 80}]}
PersistentVolumeClaim:
  spec: {storageClassName: "${own}", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
PersistentVolume:
  spec:
    storageClassName: ${own}
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Gi}
    csi: {driver: "${own}.example.com", volumeHandle: a}
CustomResourceDefinition:
  metadata: {name: "things.${own}.example.com"}
  spec:
    group: ${own}.example.com
    scope: Namespaced
    names: {kind: Thing, plural: things}
    versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
