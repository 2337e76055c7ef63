"""Hypothesis looks for steps after which a store has forgotten something, and shows the fewest."""

from typing import Optional

from hypothesis import settings, strategies as st
from hypothesis.stateful import invariant, rule

import kubeproof as kp
from kubeproof.stateful import FaultyMachine


class Register(FaultyMachine):
    shape = {"store_only": True, "members": 3}
    last: Optional[str] = None
    unanswered: frozenset[str] = frozenset()

    @rule(value=st.integers(0, 999).map(str))
    def write(self, value: str) -> None:
        try:
            self.cluster.store.put("x", value)
            self.last = value
        except kp.StoreError:
            self.unanswered |= {value}  # it may still come, even after later ones

    @invariant()
    def a_read_sees_the_last_write(self) -> None:
        found = self.cluster.eventually(lambda: [self.cluster.store.get("x")], within=20)[0]
        assert (found and found.value) in {self.last} | self.unanswered


TestRegister = Register.TestCase
TestRegister.settings = settings(TestRegister.settings, max_examples=20, stateful_step_count=10)
