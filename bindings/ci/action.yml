name: kubeproof
description: Check a Kubernetes cluster, or run your tests with a throwaway one
inputs:
  run:
    description: >-
      Commands that use `kubeproof` or the cluster, such as `kubeproof conform --kubeconfig cluster.yaml`. Their reports
      become an artifact, with a summary on the job's page
    default: ''
  up:
    description: >-
      Flags of `kubeproof up`, such as `--nodes 2`: starts a cluster for `run` and all later steps, which find it
      through KUBECONFIG. It ends with the job
    default: ''
  program:
    description: Path of the program, if it is on the runner
    default: ''
  url:
    description: Where to download the program. Without `url` and `program`, it is built from source, once for all jobs
    default: ''
  sha256:
    description: The program's checksum, required with `url`
    default: ''
  baseline:
    description: >-
      Name under which the cache keeps the last run that passed, such as the cluster's name. Pass it on in `run` with
      `kubeproof conform --baseline "$KUBEPROOF_BASELINE"`
    default: ''
  new-baseline:
    description: With `true`, the run is compared with nothing, and becomes the baseline even if it fails
    default: 'false'
  artifact:
    description: Name of the artifact with the reports, which must differ between the jobs of a workflow
    default: kubeproof-${{ github.job }}-${{ strategy.job-index }}
  upload-private:
    description: >-
      With `true`, the artifact also has the private directory, whose logs and values of arguments can contain secrets
    default: 'false'
runs:
  using: composite
  steps:
    - id: program
      run: '"$GITHUB_ACTION_PATH/steps/identify.sh"'
      shell: bash
      env:
        PROGRAM: ${{ inputs.program }}
        URL: ${{ inputs.url }}
        SHA256: ${{ inputs.sha256 }}
    - id: cache
      if: steps.program.outputs.source == 'true'
      uses: actions/cache/restore@v5
      with:
        path: ${{ steps.program.outputs.folder }}
        key: ${{ steps.program.outputs.key }}
    - run: '"$GITHUB_ACTION_PATH/steps/install.sh"'
      shell: bash
      env:
        FOLDER: ${{ steps.program.outputs.folder }}
        PROGRAM: ${{ inputs.program }}
        URL: ${{ inputs.url }}
        SHA256: ${{ inputs.sha256 }}
    - if: steps.program.outputs.source == 'true' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v5
      with:
        path: ${{ steps.program.outputs.folder }}
        key: ${{ steps.program.outputs.key }}
    - if: inputs.up != ''
      run: '"$GITHUB_ACTION_PATH/steps/up.sh"'
      shell: bash
      env:
        FLAGS: ${{ inputs.up }}
    - if: inputs.baseline != ''
      run: |
        rm -rf kubeproof-baseline runs/latest
        mkdir kubeproof-baseline
        echo "KUBEPROOF_BASELINE=$PWD/kubeproof-baseline" >> "$GITHUB_ENV"
      shell: bash
    - if: inputs.baseline != '' && inputs.new-baseline != 'true'
      uses: actions/cache/restore@v5
      with:
        path: kubeproof-baseline
        key: kubeproof-baseline/${{ inputs.baseline }}/${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: kubeproof-baseline/${{ inputs.baseline }}/
    - id: run
      if: inputs.run != ''
      run: '"$GITHUB_ACTION_PATH/steps/run.sh"'
      shell: bash
      env:
        COMMANDS: ${{ inputs.run }}
        UPLOAD_PRIVATE: ${{ inputs.upload-private }}
    - id: baseline
      if: >-
        always() && inputs.baseline != ''
        && (steps.run.outcome == 'success' || steps.run.outcome == 'failure' && inputs.new-baseline == 'true')
      run: '"$GITHUB_ACTION_PATH/steps/keep_baseline.sh"'
      shell: bash
    - if: always() && steps.baseline.outputs.kept == 'true'
      uses: actions/cache/save@v5
      with:
        path: kubeproof-baseline
        key: kubeproof-baseline/${{ inputs.baseline }}/${{ github.run_id }}-${{ github.run_attempt }}
    - if: always() && inputs.run != ''
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact }}
        path: |
          runs/
          !runs/latest*
        if-no-files-found: ignore
