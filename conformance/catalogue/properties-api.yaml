# Models of the API machinery. conformance/properties/README.md explains what a model is.

- id: properties/api/label-selectors
  level: must
  source: ["https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors"]
  given: objects with any labels
  when: they are listed with any selector of equality-based and set-based requirements
  then: the list contains exactly the objects that meet all requirements
  runs_on: [sim, process, remote]
