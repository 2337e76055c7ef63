# Jobs that extend .kubeproof have the program `kubeproof` on their PATH. Their reports become artifacts, with the
# results on the pipeline's page "Tests" and a link on the job's own. Say where the program comes from:
#
#   KUBEPROOF_URL, KUBEPROOF_SHA256   a download and its checksum
#   KUBEPROOF_PROGRAM                 a path: in the job's image, or from the artifacts of an earlier job
#   KUBEPROOF_SOURCE, KUBEPROOF_REF   a repository with this file, and a commit or tag of it, to build in an image of
#                                     Debian 12; once, since the cache keeps the program
#
# Jobs that extend .kubeproof-with-baseline also get their last run that passed, for
# `kubeproof conform --baseline "$KUBEPROOF_BASELINE"`. With KUBEPROOF_NEW_BASELINE=true, the run is compared with nothing,
# and becomes the baseline even if it fails.
#
# With KUBEPROOF_UPLOAD_PRIVATE=true, the artifacts also have the private directory, whose logs and values of arguments
# can contain secrets.
.kubeproof:
  cache: &kubeproof-cache
    key: kubeproof-$KUBEPROOF_SHA256$KUBEPROOF_REF
    paths: [.kubeproof/]
    when: always
  before_script:
    - |
      mkdir -p .kubeproof runs
      program=$CI_PROJECT_DIR/.kubeproof/kubeproof
      if [ -n "$KUBEPROOF_PROGRAM" ]; then
        cp "$KUBEPROOF_PROGRAM" "$program"
      elif [ -n "$KUBEPROOF_URL" ]; then
        if ! echo "$KUBEPROOF_SHA256  $program" | sha256sum -c > /dev/null 2>&1; then
          if command -v curl > /dev/null; then curl -fsSL -o "$program" "$KUBEPROOF_URL"; else wget -q -O "$program" "$KUBEPROOF_URL"; fi
          echo "$KUBEPROOF_SHA256  $program" | sha256sum -c
        fi
      elif [ ! -x "$program" ]; then
        git init -q /tmp/kubeproof
        git -C /tmp/kubeproof fetch -q --depth 1 "$KUBEPROOF_SOURCE" "$KUBEPROOF_REF"
        git -C /tmp/kubeproof checkout -q FETCH_HEAD
        /tmp/kubeproof/bindings/ci/steps/build.sh "$program"
      fi
      chmod +x "$program"
      if [ -n "$KUBEPROOF_BASELINE" ]; then
        mkdir -p "$KUBEPROOF_BASELINE"
        if [ "$KUBEPROOF_NEW_BASELINE" = true ] && [ -f "$KUBEPROOF_BASELINE/results.json" ]; then
          mv "$KUBEPROOF_BASELINE/results.json" "$CI_PROJECT_DIR/.kubeproof-earlier-baseline"
        fi
      fi
      if [ "$KUBEPROOF_UPLOAD_PRIVATE" = true ]; then export KUBEPROOF_PRIVATE_DIR="$CI_PROJECT_DIR/runs/private"; fi
      export PATH="$CI_PROJECT_DIR/.kubeproof:$PATH"
      export PYTEST_ADDOPTS="--junitxml=$CI_PROJECT_DIR/runs/pytest.xml $PYTEST_ADDOPTS"
  after_script:
    - |
      links=
      for folder in runs/20*; do
        [ -f "$folder/summary.md" ] || continue
        cat "$folder/summary.md"
        verdict=$(sed -n '1s/# //p' "$folder/summary.md")
        links="$links${links:+, }{\"external_link\": {\"label\": \"$verdict\", \"url\": \"$CI_JOB_URL/artifacts/file/$folder/report.html\"}}"
      done
      mkdir -p runs
      echo "{\"Reports\": [$links]}" > runs/links.json
      if [ -n "$KUBEPROOF_BASELINE" ] && { [ "$CI_JOB_STATUS" = success ] || [ "$KUBEPROOF_NEW_BASELINE" = true ]; }; then
        # A run that ended early is no baseline, so the earlier one then stays.
        if [ -f .kubeproof-earlier-baseline ]; then mv .kubeproof-earlier-baseline "$KUBEPROOF_BASELINE/results.json"; fi
        if grep -qs '^ "aborted": ""' runs/latest/results.json; then cp runs/latest/results.json "$KUBEPROOF_BASELINE/"; fi
      fi
  artifacts:
    when: always
    expose_as: kubeproof
    paths: [runs/]
    reports:
      junit: [runs/20*/junit.xml, runs/pytest.xml]
      annotations: runs/links.json

.kubeproof-with-baseline:
  extends: .kubeproof
  variables:
    KUBEPROOF_BASELINE: kubeproof-baseline
  cache:
    - *kubeproof-cache
    - key: kubeproof-baseline-$CI_JOB_NAME_SLUG
      paths: [kubeproof-baseline/]
      when: always
