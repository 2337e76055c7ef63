#!/usr/bin/env bash
# Runs $COMMANDS as a step of a workflow. Puts a summary of their reports, which are in runs/, on the job's page.
set -uo pipefail

mkdir -p runs
rm -f runs/pytest.xml
began=$(mktemp)
export PYTEST_ADDOPTS="--junitxml=$PWD/runs/pytest.xml ${PYTEST_ADDOPTS:-}"
# The runner empties RUNNER_TEMP after each job.
export KUBEPROOF_PRIVATE_DIR=${KUBEPROOF_PRIVATE_DIR:-$RUNNER_TEMP/kubeproof-private}
[ "$UPLOAD_PRIVATE" != true ] || KUBEPROOF_PRIVATE_DIR=$PWD/runs/private
bash --noprofile --norc -e -o pipefail -c "$COMMANDS"
status=$?

summaries() {
  local file
  for file in runs/*/summary.md; do
    [ -L "${file%/*}" ] || [ ! "$file" -nt "$began" ] || cat "$file"
  done
  if [ -f runs/pytest.xml ]; then
    printf '# pytest\n\n'
    sed -nE 's/.*<testsuite [^>]*errors="([0-9]+)" failures="([0-9]+)" skipped="([0-9]+)" tests="([0-9]+)".*/\4 tests, \2 failures, \1 errors, \3 skipped/p' runs/pytest.xml
  fi
}
summaries | head -c 900000 >> "$GITHUB_STEP_SUMMARY"  # GitHub shows up to 1 MiB
rm "$began"
exit "$status"
