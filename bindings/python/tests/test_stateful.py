"""State machines fail because of the cluster, and not because of the examples that Hypothesis happens to draw."""

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule, run_state_machine_as_test

from kubeproof.stateful import ClusterMachine


def run(machine):
    fixed = settings(machine.TestCase.settings, max_examples=10, stateful_step_count=5, derandomize=True, database=None)
    run_state_machine_as_test(machine, settings=fixed)


def test_large_examples_are_not_a_failure():
    written = []

    class Large(ClusterMachine):
        shape = {"store_only": True, "members": 1}

        # Two large values exceed the size of an example. Hypothesis gives up if no example fits.
        @rule(value=st.sampled_from([0, 5000, 5000, 5000]).flatmap(lambda n: st.binary(min_size=n, max_size=n)))
        def write(self, value):
            written.append(self.cluster.store.put("x", value.hex()))

    run(Large)
    assert written
    usual = RuleBasedStateMachine.TestCase.settings
    assert Large.TestCase.settings.suppress_health_check == usual.suppress_health_check


def test_a_broken_invariant_shrinks_to_the_smallest_value():
    class Small(ClusterMachine):
        shape = {"store_only": True, "members": 1}

        @rule(value=st.integers(0, 999))
        def write(self, value):
            self.cluster.store.put("x", str(value))

        @invariant()
        def values_are_small(self):
            found = self.cluster.store.get("x")
            assert not found or int(found.value) < 100, f"read {found.value}."

    with pytest.raises(AssertionError, match=r"read 100\."):
        run(Small)
