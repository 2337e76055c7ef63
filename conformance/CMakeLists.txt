# The catalogue, its tests, the engine that runs them, and the tests of whole clusters.
kp_folder(conformance SPEED COLD LIBS GTest::gtest)
kp_embed(conformance kp::conformance EmbeddedCatalogue AS_JSON conformance/catalogue/*.yaml)
kp_embed(conformance kp::conformance EmbeddedDeviations conformance/expected/*.yaml)
kp_embed(conformance kp::conformance EmbeddedShellScript fixtures/testpod/testpod.sh)
kp_embed(conformance kp::conformance EmbeddedCases AS_JSON conformance/cases/*.yaml)
set(statements conformance/ledger/statements)
kp_embed(conformance kp::conformance EmbeddedStatements ${statements}/*/*.txt ${statements}/*/*/*.txt
         ${statements}/*/*/*/*.txt)
kp_embed(conformance kp::conformance EmbeddedCitations conformance/ledger/citations.txt)
set(generators)
if(rapidcheck_FOUND)
  set(generators rapidcheck)
endif()
kp_folder(conformance/trials SPEED COLD LIBS ${generators})
kp_embed(conformance/trials kp::conformance EmbeddedContradictions AS_JSON conformance/properties/contradictions/*.yaml)
kp_folder(conformance/properties WITH conformance/histories SPEED COLD WHOLE)
kp_folder(conformance/compare SPEED COLD)
kp_folder(conformance/behaviours SPEED COLD WHOLE TEST_DEPENDS conformance/properties)
kp_embed(conformance/behaviours kp::conformance EmbeddedManifests fixtures/manifests/roadmap/*.yaml
         fixtures/manifests/roadmap/*/*.yaml)
kp_folder(conformance/engine SPEED COLD TEST_DEPENDS conformance/behaviours)
kp_embed(conformance/engine kp::conformance EmbeddedUncited conformance/uncited.yaml)
kp_embed(conformance/engine kp::conformance EmbeddedConfirmations conformance/releases/confirmed.txt)
kp_embed(conformance/engine kp::conformance EmbeddedQuickSelection conformance/releases/quick.txt)

kp_script_test(conformance/releases releases/matrix_test.py ARGUMENTS)
kp_script_test(conformance/company releases/company_test.py ARGUMENTS --kubeproof ${KP_PROGRAM} Rules Network)
kp_script_test(conformance/company/both-runners releases/company_test.py PEERS ARGUMENTS --kubeproof ${KP_PROGRAM} BothRunners)
kp_script_test(conformance/ledger ledger/ledger_test.py ARGUMENTS)
kp_test(conformance/cases BUSY TIMEOUT 600 COMMAND kubeproof conform --backend sim --area documented --out cases)
# Some cases start privileged pods and write to the node's directories, and confine needs root.
kp_test(conformance/cases/containers BUSY PEERS TIMEOUT 3600
        COMMAND sh -c "unshare --mount true || exit 77 && exec \"$@\"" sh ${CMAKE_CURRENT_SOURCE_DIR}/official/confine
                ${KP_PROGRAM} conform --backend process --real-containers --area documented --out cases-containers)
kp_script_test(conformance/kubectl kubectl/kubectl_test.py BUSY TIMEOUT 900 COST 120)
kp_script_test(conformance/kubectl/all-versions kubectl/kubectl_test.py BUSY PEERS TIMEOUT 900
               ARGUMENTS --kubeproof ${KP_PROGRAM} --all-versions)
kp_script_test(conformance/by_hand kubectl/by_hand_test.py)
kp_script_test(conformance/containers containers/compare.py TIMEOUT 600 ARGUMENTS ${KP_PROGRAM})
kp_script_test(conformance/etcd etcd/etcd_test.py BUSY PEERS TIMEOUT 400)
kp_script_test(conformance/clients clients/clients_test.py BUSY PEERS TIMEOUT 480
               ARGUMENTS --kubeproof ${KP_PROGRAM} --folder ${CMAKE_BINARY_DIR}/clients)
foreach(name apiserver access_webhook audit_webhook)
  kp_script_test(conformance/clients/${name} clients/apiserver/${name}_test.py)
endforeach()

# With real packets: the rules of each node, from the API to its kernel. Then the same with IPv6 beside IPv4.
set(conform kubeproof conform --backend process --real-containers)
kp_test(conformance/policies BUSY NOT_RUN 3 COMMAND ${conform} --out policies
        --id services/policies/add-up,services/policies/ask-both-sides,services/policies/leave-the-own-node-out)
kp_test(conformance/dual-stack BUSY NOT_RUN 3 COMMAND ${conform} --ip-family dual --out dual-stack
        --id services/dual-stack/pods-reach-each-other-by-both-families,services/policies/keep-clients-out-in-both-families)
kp_test(conformance/memory-limit BUSY NOT_RUN 3 COMMAND ${conform} --out memory-limit
        --id pods/limits/memory-ends-a-container,pods/limits/pod-level-memory-is-shared,pods/status/of-a-running-pod)
kp_test(conformance/containers-inside BUSY NOT_RUN 3 COMMAND ${conform} --out containers-inside
        --id pods/kernel/dev-has-the-default-devices-and-links,pods/security/status-reports-the-user)
# The job that users run, on a cluster without any component of ours.
kp_script_test(conformance/kubeadm releases/kubeadm_test.py CASES ALONE PEERS TIMEOUT 10800)
kp_script_test(conformance/kine releases/kine_test.py BUSY PEERS TIMEOUT 3600)
# Kubernetes's own tests, on the bundled cluster. Listing them builds them. One of the others waits for half an hour.
kp_script_test(conformance/official/build official/suite.py FIXTURE PEERS TIMEOUT 10800 ARGUMENTS --kubeproof ${KP_PROGRAM} --list)
foreach(shard RANGE 1 6)
  foreach(tests conformance others)
    kp_script_test(conformance/official/${tests}/${shard} official/suite.py NEEDS conformance/official/build ALONE PEERS TIMEOUT 3600
                   ARGUMENTS --kubeproof ${KP_PROGRAM} --tests ${tests} --shard ${shard}/6 --clusters 2
                             --out ${CMAKE_BINARY_DIR}/official/${tests}-${shard})
  endforeach()
endforeach()
kp_script_test(conformance/official/verdicts official/suite_test.py ARGUMENTS)
kp_script_test(conformance/official/confine official/confine_test.py ARGUMENTS)
# No test may depend on the wording of a message.
kp_test(conformance/reworded BUSY PEERS TIMEOUT 900 COMMAND kubeproof --mutant messages-are-reworded conform --backend sim
        --messages any --out reworded)
set_tests_properties(conformance/reworded PROPERTIES PASS_REGULAR_EXPRESSION "no test detected the mutant")
# 3 says that there is no kubectl.
kp_test(scenario BUSY NOT_RUN 3 COMMAND kubeproof tool scenario missing-config claim-pending scheduler-down)

kp_script_test(conformance/pod-networks e2e/pod_networks_test.py)
foreach(name device_driver envtest nodes pressure rootless storage_driver watch_crds)
  kp_script_test(${name} e2e/${name}_test.py BUSY)
endforeach()
kp_script_test(egress e2e/egress_test.py BUSY TIMEOUT 400 COST 20)
kp_script_test(ingress e2e/ingress_test.py BUSY PEERS TIMEOUT 400)
kp_script_test(load_balancer e2e/load_balancer_test.py BUSY PEERS TIMEOUT 400)
kp_test(traced BUSY COMMAND ${KP_PYTHON} ${CMAKE_SOURCE_DIR}/fixtures/ordinary_container.py
        ${KP_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/e2e/traced_test.py --kubeproof ${KP_PROGRAM})
if(rapidcheck_FOUND)
  kp_script_test(older_kernel e2e/older_kernel_test.py BUSY
                 ARGUMENTS --kubeproof ${KP_PROGRAM} --containers $<TARGET_FILE:kp_reference_containers_test>)
endif()
