- id: kubeproof-audit
  name: kubeproof chaos audit
  description: Takes each Helm chart with a changed file through the life of a release
  entry: kubeproof chaos audit
  language: system
  files: (^|/)(Chart\.yaml|values\.yaml|templates/.+\.(ya?ml|tpl)|ci/[^/]+-values\.yaml)$
  require_serial: true
