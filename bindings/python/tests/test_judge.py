"""The judge beside another one that knows nothing of it and tries every order, on small drawn histories."""

import json
import random

import pytest

import kubeproof as kp

NEVER = 10**9
VALUES = [1, 0.25, 0.5, "1", [1], {"a": 1}, True]  # none is another


def text(value):
    return json.dumps(value, sort_keys=True)


def put_or(take):
    """Containers: `take` gives the places of the items that may come out."""
    def step(state, f, value, answer, known):
        if value is not None:
            return [state + (text(value),)]
        if not state:
            return [state] if not known or answer is None else []
        return [state[:i] + state[i + 1:] for i in take(state) if not known or text(answer) == state[i]]
    return step


def register(state, f, value, answer, known):
    if f == "read":
        return [state] if not known or text(answer) == state else []
    if f == "write":
        return [text(value)]
    if known and answer is False:
        return [state] if text(value[0]) != state else []
    return [text(value[1])] if text(value[0]) == state else [] if known else [state]


def collection(state, f, value, answer, known):
    if f == "read":
        return [state] if not known or [text(each) for each in answer] == list(state) else []
    return [state + (text(value),)]


def members(state, f, value, answer, known):
    if f == "add":
        return [state | {text(value)}]
    if f == "remove":
        return [state - {text(value)}]
    return [state] if not known or answer == (text(value) in state) else []


def counter(state, f, value, answer, known):
    if f == "add":
        return [state + value]
    return [state] if not known or answer == state else []


def lock(state, f, value, answer, known):
    return [f] if state != f else []


def some(random):
    return random.choice(VALUES)


# By model: its steps, its first state, and its functions with what they are asked and may answer.
MODELS = {
    "register": (register, "null", {"read": (None, some), "write": (some, None),
                                    "cas": (lambda r: [some(r), some(r)], lambda r: r.choice([True, False]))}),
    "append-list": (collection, (), {"append": (some, None),
                                     "read": (None, lambda r: r.choices(VALUES, k=r.randrange(3)))}),
    "set": (members, frozenset(), {"add": (some, None), "remove": (some, None),
                                   "contains": (some, lambda r: r.random() < 0.5)}),
    "counter": (counter, 0, {"add": (lambda r: r.randrange(-1, 3), None), "read": (None, lambda r: r.randrange(4))}),
    "fifo-queue": (put_or(lambda items: [0]), (), {"enqueue": (some, None), "dequeue": (None, some)}),
    "unordered-queue": (put_or(lambda items: range(len(items))), (),
                        {"enqueue": (some, None), "dequeue": (None, some)}),
    "stack": (put_or(lambda items: [len(items) - 1]), (), {"push": (some, None), "pop": (None, some)}),
    "mutex": (lock, "release", {"acquire": (None, None), "release": (None, None)}),
}


def is_good(step, state, calls, done=0):
    """`calls` are (call, return, function, value, answer, known); those of unknown outcome may never have happened."""
    left = [i for i in range(len(calls)) if not done >> i & 1]
    if not any(calls[i][5] for i in left):
        return True
    first = min(calls[i][1] for i in left)
    return any(is_good(step, after, calls, done | 1 << i) for i in left if calls[i][0] < first
               for after in step(state, *calls[i][2:]))


def draw(model, random):
    """Events and calls of up to six calls by three clients. Most answers are those of a real object."""
    step, state, functions = MODELS[model]
    events, calls, busy = [], [], {}
    clients = list(range(3))
    to_come = random.randrange(2, 7)
    while to_come or busy:
        client = random.choice(clients if to_come else list(busy))
        if client not in busy:
            f = random.choice(list(functions))
            value = functions[f][0] and functions[f][0](random)
            events.append({"type": "invoke", "process": client, "f": f, "value": value})
            busy[client] = (len(events) - 1, f, value)
            to_come -= 1
            continue
        call, f, value = busy.pop(client)
        after, answer = [], None
        for _ in range(1 if random.random() < 0.1 else 20):
            answer = functions[f][1] and functions[f][1](random) if random.random() < 0.9 or f != "dequeue" else None
            after = step(state, f, value, answer, True)
            if after:
                break
        known = random.random() < 0.85
        state = after[0] if after else state
        events.append({"type": "ok" if known else "info", "process": client, "f": f,
                       "value": answer if known else value})
        calls.append((call, len(events) - 1 if known else NEVER, f, value, answer, known))
        if not known:
            clients[clients.index(client)] = client + 3
    return events, calls


@pytest.mark.parametrize("model", MODELS)
def test_a_verdict_is_what_every_order_says(model):
    step, state, _ = MODELS[model]
    seen = set()
    for seed in range(150):
        events, calls = draw(model, random.Random(f"{model} {seed}"))
        if not any(call[5] for call in calls):
            continue  # nothing succeeded, which proves nothing
        good = is_good(step, state, calls)
        verdict = kp.check(events, model=model)
        if good and verdict.valid is None:
            assert verdict.valid is None and "no object was both changed and observed" in str(verdict), (seed, events)
            continue
        seen.add(good)
        assert verdict.valid is good, (seed, events)
    assert seen == {True, False}
