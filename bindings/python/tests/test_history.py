import pytest

import kubeproof as kp

STALE = """\
{"type":"invoke","process":0,"f":"write","value":1,"time":0}
{"type":"ok","process":0,"f":"write","value":1,"time":1}
{"type":"invoke","process":0,"f":"write","value":2,"time":2}
{"type":"ok","process":0,"f":"write","value":2,"time":3}
{"type":"invoke","process":1,"f":"read","value":null,"time":4}
{"type":"ok","process":1,"f":"read","value":1,"time":5}
"""


def call(process, f, value, answer=None):
    return [{"type": "invoke", "process": process, "f": f, "value": value},
            {"type": "ok", "process": process, "f": f, "value": value if answer is None else answer}]


def test_a_good_history_is_valid():
    verdict = kp.check(call(0, "write", 1) + call(1, "read", None, 1), model="register")
    assert verdict and verdict.valid is True


def test_a_stale_read_is_explained():
    verdict = kp.check(kp.History.parse(STALE), model="register")
    assert not verdict and verdict.valid is False
    assert "stale read: read 1 by process 1" in str(verdict)
    assert "stale read" in verdict._repr_html_()


def test_a_budget_that_does_not_suffice_is_no_verdict():
    overlapping = [{"type": "invoke", "process": p, "f": "write", "value": p} for p in range(12)]
    overlapping += [{"type": "ok", "process": p, "f": "write", "value": p} for p in range(12)]
    verdict = kp.check(overlapping + call(1, "read", None, 3) + call(1, "read", None, 4), kp.linearizable("register", steps=3))
    assert verdict.valid is None and not verdict


def test_files_of_every_format_are_read_and_written(tmp_path):
    history = kp.History.parse(STALE)
    assert len(history) == 6 and history[5]["value"] == 1
    for format in ("jsonl", "edn"):
        history.write(tmp_path / "history", format)
        assert list(kp.History.read(tmp_path / "history")) == list(history)


def test_tuples_are_of_many_objects_when_they_are_said_to_be():
    history = call(0, "write", ["x", 1]) + call(0, "write", ["y", 2]) + call(1, "read", ["x", None], ["x", 1])
    assert kp.check(history, model="register", independent=True)
    assert kp.check(history + call(1, "read", ["y", None], ["y", 1]), model="register", independent=True).valid is False


def test_a_format_that_cannot_say_all_refuses(tmp_path):
    history = kp.History([{**event, "key": key} for key in "xy" for event in call(0, "write", 1)])
    with pytest.raises(ValueError, match='porcupine-etcd supports only one key, but the history has "x" and "y"'):
        history.write(tmp_path / "history", "porcupine-etcd")


@pytest.mark.parametrize("history, model, words", [
    (call(0, "write", 1)[1:], "register", "line 1"),
    ([{"type": "invoke", "process": 0, "f": "write", "value": 1}] * 2, "register", "line 2"),
    ([{"type": "begun", "process": 0, "f": "write"}], "register", "type must be invoke, ok, fail"),
    (call(0, "write", 1), "registre", "registre"),
    (call(0, "push", 1), "register", "push"),
])
def test_bad_input_is_a_value_error_that_says_where(history, model, words):
    with pytest.raises(ValueError, match=words):
        kp.check(history, model=model)


def test_a_file_is_named_in_its_error(tmp_path):
    (tmp_path / "cut.jsonl").write_text(STALE[:100])
    with pytest.raises(ValueError, match="cut.jsonl: line 2"):
        kp.check(tmp_path / "cut.jsonl", model="register")


class Register(kp.Model):
    initial, pure = 0, {"read"}

    def step(self, state, op):
        if op.f == "write":
            return op.input
        assert op.output == state
        return state


def test_a_model_of_ones_own_judges_as_the_built_in_one():
    lost = [{"type": "invoke", "process": 7, "f": "write", "value": 7}]
    good = lost + call(0, "write", 1) + call(1, "read", None, 7)
    assert kp.check(good, model=Register())
    verdict = kp.check(kp.History.parse(STALE), model=Register())
    assert verdict.valid is False and 'read null -> 1 by process 1' in str(verdict)


def test_an_error_in_a_model_is_raised_with_its_trace():
    class Broken(Register):
        def step(self, state, op):
            return {}[op.f]

    with pytest.raises(KeyError, match="write") as error:
        kp.check(call(0, "write", 1), model=Broken())
    assert error.traceback[-1].name == "step"

    class Unhashable(Register):
        initial = []

    with pytest.raises(TypeError, match="unhashable"):
        kp.check(call(0, "write", 1), model=Unhashable())


def lost(history):
    for event in history:
        yield f"bad: {event}"


async def later(history):
    assert not history


@pytest.mark.parametrize("checker, words", [
    (lambda history: ["read 5 was lost"], "returned .'read 5 was lost'."),
    (lambda history: [], r"returned \[\]; a checker returns nothing, True, False or a Verdict"),
    (lambda history: {"valid?": False}, "returned"),
    (lambda history: (False, "lost"), "returned"),
    (lambda history: "lost", "returned"),
    (lambda history: 0, "returned 0"),
    (lost, "lost gave a generator, so none of its code has run"),
    (later, "later gave a coroutine"),
    (kp.linearizable, r"linearizable lacks its brackets: linearizable\(\)"),
])
def test_a_checker_that_says_something_else_is_a_type_error(checker, words):
    with pytest.raises(TypeError, match=words):
        kp.check(call(0, "read", None, 5), checker)


@pytest.mark.parametrize("answer, valid", [(None, True), (True, True), (False, False), (kp.Verdict(None), None)])
def test_a_checker_returns_nothing_a_truth_value_or_a_verdict(answer, valid):
    assert kp.check(call(0, "read", None, 5), lambda history: answer).valid is valid


class NumpysTrue:
    """As `(frame.value > 0).all()` gives it."""
    dtype = type("dtype", (), {"kind": "b"})
    ndim = 0

    def __bool__(self):
        return True


def test_truth_values_of_numpy_are_some():
    assert kp.check(call(0, "read", None, 5), lambda history: NumpysTrue()).valid is True
    assert kp.Verdict(NumpysTrue()).valid is True


def test_text_may_have_line_ends_of_every_kind():
    assert kp.History(call(0, "write", "a\u2028\x85\r\nb"))[1]["value"] == "a\u2028\x85\r\nb"


def test_bytes_that_are_no_text_stay_different():
    wrong = [*call(0, "write", "\udcff"), *call(0, "read", None, "\udcfe")]
    right = [*call(0, "write", "\udcff"), *call(0, "read", None, "\udcff")]
    assert kp.check(wrong, model="register").valid is False
    assert kp.check(right, model="register").valid is True


def test_a_verdict_has_three_values():
    with pytest.raises(TypeError, match="True, False or None, not .'lost'."):
        kp.Verdict(["lost"])


def test_a_model_that_would_never_run_is_a_type_error():
    class Lazy(Register):
        def step(self, state, op):
            yield state

    for model, words in ((Lazy(), "Lazy.step must return"), (Register, "Register lacks its brackets"),
                         (kp.History.parse(STALE), "expected a name or a Model, not <History")):
        with pytest.raises(TypeError, match=words):
            kp.check(call(0, "write", 1), model=model)


def test_an_event_that_json_cannot_carry_is_named():
    for value, error in (({1}, TypeError), (b"x", TypeError), (float("nan"), ValueError)):
        with pytest.raises(error, match="^line 2: "):
            kp.check([*call(0, "write", 1)[:1], {"type": "ok", "process": 0, "f": "write", "value": value}], model="register")


def test_models_are_listed():
    assert "register" in kp.models() and kp.models()["register"]
