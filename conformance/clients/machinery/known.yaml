# What our ConfigMaps answer otherwise than a custom kind of Kubernetes' own machinery, and why.
# Read by `kubeproof conform compare --known`, whose first server is ours.

- request: "PATCH *"
  at: body.message
  first: "*accepted media types include*"
  reason: custom kinds take no strategic patches
- request: "DELETE *"
  at: body.message
  second: '*in scheme "pkg/*'
  reason: a message names a file of Kubernetes' sources
- request: "PATCH *"
  at: ["body.details.causes*.message", body.message]
  first: "*strict decoding error*"
  second: "*strict decoding error*"
  reason: a message shows the whole object, which counts generations in a custom kind
- request: "DELETE /*"
  at: body.metadata
  first: "{}"
  reason: the list that a deleted collection of a custom kind answers has no metadata
- request: "P* /*"
  at: "*"
  answer: '*"field":"metadata.generateName"*'
  reason: updates of custom kinds take any generateName
- request: "P* /*"
  at: ["body.details.causes*.message", body.message]
  first: "*json: cannot unmarshal*"
  reason: the metadata of custom kinds are decoded apart
