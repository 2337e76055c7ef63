- id: pods/volumes/sub-paths-follow-only-links-inside
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/subpath/subpath_linux.go"]
  given: a volume in which an init container has created a symbolic link
  when: a container mounts the link as its subPath
  then: the container runs if the link stays inside the volume, and otherwise waits with the reason CreateContainerConfigError
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
