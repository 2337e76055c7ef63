- id: kubeproof-audit
  name: kubeproof audit
  description: Takes each Helm chart with a changed file through the life of a release
  entry: kubeproof audit --charts-of-files
  language: system
  files: (^|/)(Chart\.(yaml|lock)|values[^/]*\.(ya?ml|json)|(templates|crds)/.+|ci/[^/]+-values\.yaml)$
  require_serial: true
