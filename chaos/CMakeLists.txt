# Faults, experiments, hunts and mutants.
kp_folder(chaos SPEED COLD)
if(KP_MUTANTS)
  target_sources(kp_chaos PRIVATE ${woven}/mutants.cc)
endif()
kp_folder(chaos/faults SPEED LIGHT)
kp_folder(chaos/run SPEED LIGHT)
kp_folder(chaos/shrink SPEED COLD)
kp_folder(chaos/hunt SPEED COLD)
kp_folder(chaos/kubernetes SPEED COLD)
kp_embed(chaos/kubernetes kp::hunt EmbeddedHuntScenarios chaos/kubernetes/scenarios.yaml)
kp_embed(chaos/kubernetes kp::hunt EmbeddedKnownFindings chaos/kubernetes/known/*.yaml)
kp_folder(chaos/spread SPEED COLD)
kp_folder(chaos/torture SPEED COLD)
kp_folder(chaos/api SPEED COLD)
kp_folder(chaos/operators SPEED COLD)
kp_folder(chaos/agent SPEED COLD)
kp_folder(chaos/experiments SPEED COLD)
kp_folder(chaos/experiments/audit SPEED COLD)
kp_folder(chaos/experiments/install SPEED COLD)
kp_folder(chaos/experiments/runner SPEED LIGHT)
kp_embed(chaos/experiments/runner kp::chaos EmbeddedExperiments chaos/experiments/*.yaml)
kp_embed(chaos/experiments/runner kp::chaos EmbeddedSchema chaos/experiments/runner/schema.yaml)

kp_test(chaos/mutants COMMAND ${KP_PYTHON} -m unittest discover -s ${CMAKE_CURRENT_SOURCE_DIR}/mutants -p *_test.py)
kp_script_test(hunt/kubernetes kubernetes/hunt_test.py TIMEOUT 900)
kp_script_test(hunt/kubernetes/real-containers kubernetes/real_containers_test.py BUSY PEERS TIMEOUT 900)
kp_script_test(hunt/operator operators/hunt_operator_test.py TIMEOUT 900)  # it mostly waits
kp_script_test(hunt/operator/changes operators/hunt_changes_test.py TIMEOUT 900)  # it mostly waits
if(KP_MUTANTS)
  kp_script_test(experiments/library experiments/library_test.py TIMEOUT 1200)  # 100 s of CPU time, beside three others
endif()
kp_script_test(agent agent/agent_test.py BUSY)
kp_script_test(agent/undo agent/undo_test.py BUSY)
kp_script_test(agent/containerd agent/containerd_test.py BUSY)
kp_script_test(chaos/kubeadm kubeadm/kubeadm_test.py BUSY PEERS TIMEOUT 9000)
# Faults on real processes; the simulated ones are tested beside the code.
kp_test(run BUSY COMMAND kubeproof run --backend process --workload cas-register --clients 5 --rate 200 --time 3s
                         --nemesis kill:leader:every=1500ms:for=500ms --output run-on-processes)
# A few cycles; the long run is for people: `kubeproof torture store --cycles 500`.
kp_test(torture BUSY COMMAND kubeproof torture store --cycles 8 --members 3)
