#!/usr/bin/env bash
# Makes the latest run of the step the baseline of later jobs.
set -euo pipefail

if [ ! -f runs/latest/results.json ]; then
  echo "::error::kubeproof: there is no runs/latest to keep as the baseline; run conform without --out"
  exit 1
fi
if ! grep -q '^ "aborted": ""' runs/latest/results.json; then
  echo "::error::kubeproof: the run ended early, so the earlier baseline stays"
  exit 1
fi
cp runs/latest/results.json kubeproof-baseline/
echo "kept=true" >> "$GITHUB_OUTPUT"
