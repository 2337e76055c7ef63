import pytest

import kubeproof as kp

WEB = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: IMAGE}]}
"""


def config_map(name, **data):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}


def test_a_deployment_comes_up_and_goes(cluster):
    cluster.apply(WEB.replace("IMAGE", cluster.image))
    web = cluster.wait_for("deployment", "web")
    assert web.condition("Available") == "True" and web.at("status.readyReplicas") == 2
    pods = cluster.list("pods", labels="app=web")
    assert len(pods) == 2 and all(pod.condition("Ready") == "True" for pod in pods)
    cluster.eventually(lambda: any(line.startswith("Scheduled: ") for line in cluster.events(pods[0])))
    cluster.delete("deploy", "web")
    cluster.eventually(lambda: not cluster.list("pods", labels="app=web"))


@pytest.mark.kubeproof(nodes=0)
def test_refusals_are_exceptions_of_their_kind(cluster):
    made = cluster.create(config_map("a", key="1"))
    with pytest.raises(kp.AlreadyExists) as refusal:
        cluster.create(config_map("a"))
    assert refusal.value.code == 409 and "already exists" in refusal.value.message
    cluster.patch("configmap", "a", {"data": {"key": "2"}})
    with pytest.raises(kp.Conflict):
        cluster.replace(made)
    with pytest.raises(kp.NotFound):
        cluster.get("configmap", "b")
    with pytest.raises(kp.Invalid):
        cluster.create(config_map("Not A Name"))
    with pytest.raises(kp.Forbidden):
        cluster.as_user("ann", groups=["system:authenticated"]).list("secrets")
    with pytest.raises(kp.Error, match="no resource 'gadgets'"):
        cluster.list("gadgets")
    with pytest.raises(ValueError, match="needs an apiVersion"):
        cluster.create({"metadata": {"name": "a"}})


@pytest.mark.kubeproof(nodes=0)
def test_a_watch_sees_changes_in_order(cluster):
    cluster.eventually(lambda: cluster.list("configmaps"))  # kube-root-ca.crt, which every namespace gets
    since = cluster.list("configmaps").resource_version
    with cluster.watch("configmaps", since=since) as watch:
        cluster.create(config_map("a"))
        cluster.patch("configmap", "a", {"data": {"key": "1"}})
        cluster.delete("configmap", "a")
        seen = []
        while len(seen) < 3:
            kind, item = watch.next()
            if kind != "BOOKMARK":
                seen.append((kind, item.name))
        assert seen == [("ADDED", "a"), ("MODIFIED", "a"), ("DELETED", "a")]


@pytest.mark.kubeproof(nodes=0)
def test_a_server_is_asked_once_which_kinds_it_has(cluster, monkeypatch):
    asked = []
    request = cluster.request
    monkeypatch.setattr(cluster, "request", lambda method, path, *rest, **named: (
        asked.append(path), request(method, path, *rest, **named))[1])
    for _ in range(3):
        cluster.list("deployments")
    assert asked[-2:] == ["/apis/apps/v1/namespaces/default/deployments"] * 2


@pytest.mark.kubeproof(nodes=0)
def test_text_of_any_kind_comes_back_unchanged(cluster):
    text = "Grüße, 世界 \u0000\u001f \U0001f600 \"quoted\""
    cluster.create(config_map("a", key=text))
    assert cluster.get("configmap", "a")["data"]["key"] == text


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_manifest_may_be_saved_by_any_editor(tmp_path, encoding):
    path = tmp_path / "a.yaml"
    path.write_text("kind: ConfigMap\r\nmetadata: {name: Grüße}\r\n", encoding=encoding, newline="")
    assert kp.manifests(path) == [{"kind": "ConfigMap", "metadata": {"name": "Grüße"}}]


def test_what_is_no_manifest_is_named(tmp_path):
    path = tmp_path / "a.yaml"
    for text, words in (("a: 1\nb: Grüße".encode("latin-1"), "line 2 is not UTF-8"), (b"a: [", "line 1")):
        path.write_bytes(text)
        with pytest.raises(ValueError, match=f"a.yaml: {words}"):
            kp.manifests(path)
    with pytest.raises(ValueError, match=r'got .web.yaml.; the manifest in a file is Path\("web.yaml"\)'):
        kp.manifests("web.yaml")


def test_waiting_has_an_end_that_says_what_was_seen(cluster):
    with pytest.raises(kp.TimedOut, match="pod/none.*nothing"):
        cluster.wait_for("pod", "none", within=5)


def test_waiting_in_vain_says_what_events_warn_of(cluster):
    pod = {"containers": [{"name": "c", "image": cluster.image}], "nodeSelector": {"disk": "none"}}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": pod})
    with pytest.raises(kp.TimedOut, match="pod/web: FailedScheduling: 0/. nodes are available"):
        cluster.wait_for("pod", "web", within=5)


def test_the_same_seed_gives_the_same_run():
    def run(seed):
        with kp.simulate(nodes=1, seed=seed) as cluster:
            cluster.apply(WEB.replace("IMAGE", cluster.image))
            cluster.wait_for("deployment", "web", "Available")
            return cluster.now, [(pod.name, pod.uid) for pod in cluster.list("pods")]

    assert run(5) == run(5) != run(6)


def test_simulated_time_costs_nothing(sim):
    before = sim.now
    sim.sleep(600)
    assert sim.now - before == pytest.approx(600)


def test_skipped_time_passes_on_the_calendar_alone():
    with kp.simulate(nodes=1, members=1) as cluster:
        cluster.apply(WEB.replace("IMAGE", cluster.image))
        cluster.wait_for("deployment", "web")
        pods, now = cluster.list("pods").names, cluster.now
        cluster.skip_time(366 * 24 * 3600)
        assert (cluster.date.date().isoformat(), cluster.now) == ("2026-01-02", now)
        assert cluster.create(config_map("late")).at("metadata.creationTimestamp").startswith("2026-01-02")
        cluster.always(lambda: cluster.list("pods").names == pods and cluster.get("node", "node-1").condition("Ready")
                       == "True", during=60)
        for seconds, message in ((-1, "must not be negative"), (8 * 366 * 24 * 3600, "at most 9 years")):
            with pytest.raises(ValueError, match=message):
                cluster.skip_time(seconds)
