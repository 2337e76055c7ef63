# Where the bundled server answers otherwise than answers.jsonl, which is of kube-apiserver 1.34.3.
# `request` is the start of a request's label, and `ours` a part of our answer.

# Kubernetes 1.37 does as we do, by its source.
- {case: audit, request: "12 ", ours: impersonationConstraint, reason: constrained impersonation came later}
- {case: audit, request: "13 ", ours: impersonate-on, reason: constrained impersonation came later}
- {case: keywords, request: '{"type":"integer","format":"uint8"}', ours: unrecognized format, reason: formats of numbers are checked now}
- {case: values, request: '{"int":2.5}', ours: Checked value, reason: ranges of integers are checked now}
- {case: values, request: '{"int32":3000000000}', ours: Checked value, reason: ranges of integers are checked now}
- {case: values, request: '{"int32":1.5}', ours: Checked value, reason: ranges of integers are checked now}
- {case: rules, request: '{"reasons":{"a":3}}', ours: Duplicate value, reason: objects are no longer shown}

# The same outcome in other words.
- {case: audit, request: "6 ", ours: DeleteOptions, reason: Kubernetes gives the options the version __internal}
- {case: conflicts, request: "4 ", ours: "404", reason: the 404 of Kubernetes is plain text}
- {case: keywords, request: '{"type":"string","maxLength":"few"}', ours: cannot unmarshal, reason: the path is shorter}
- {case: versions, request: '{"versions":[{},{}]}', ours: unique version names, reason: Kubernetes adds an error that follows from it}
