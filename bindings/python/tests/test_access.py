"""Only the refusal of the request under test, for the user under test, may satisfy a test of a denial."""
import json

import pytest

import kubeproof as kp
from kubeproof.access import Identity

pytestmark = pytest.mark.kubeproof(nodes=0, members=1)
RBAC = "rbac.authorization.k8s.io"


def grant(cluster, subject, verbs, resources, kind="Group"):
    name = f"grant-{len(cluster.list('roles'))}"
    cluster.apply([
        {"apiVersion": f"{RBAC}/v1", "kind": "Role", "metadata": {"name": name},
         "rules": [{"apiGroups": [""], "resources": resources, "verbs": verbs}]},
        {"apiVersion": f"{RBAC}/v1", "kind": "RoleBinding", "metadata": {"name": name},
         "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": name}, "subjects": [{"kind": kind, "name": subject}]}])


@pytest.mark.parametrize("name, groups, subject", [
    ("", [], "system:unauthenticated"), ("dev", ["developers"], "developers"), ("dev", [], "system:authenticated"),
    ("system:serviceaccount:default:api", [], "system:serviceaccounts:default")])
@pytest.mark.parametrize("may_ask", [True, False])
def test_the_request_and_the_review_agree(cluster, name, groups, subject, may_ask):
    cluster.apply([{"apiVersion": "v1", "kind": kind, "metadata": {"name": "api"}}
                   for kind in ("Secret", "ServiceAccount")])
    grant(cluster, "dev", ["list"], ["pods"], "User")
    user = cluster.as_user(name, groups=groups)
    if not may_ask:
        for binding in "system:basic-user", "system:discovery":
            cluster.patch(f"clusterrolebinding/{binding}", {"subjects": None})
    assert not user.can("list", "secrets")
    with pytest.raises(kp.Forbidden):
        user.list("secrets")
    grant(cluster, subject, ["list"], ["secrets"])
    cluster.eventually(lambda: user.can("list", "secrets"))
    assert user.list("secrets").names == ["api"]
    assert not user.can("list", "secrets", namespace="*") and not user.can("get", "secret", "api")


def test_subresources_and_paths(cluster):
    grant(cluster, "dev", ["create"], ["pods/exec"], "User")
    dev = cluster.as_user("dev")
    cluster.eventually(lambda: dev.can("create", "pods/exec"))
    assert not dev.can("create", "pods") and not dev.can("impersonate", "users") and not dev.can("*", "*")
    assert dev.can("get", "/version") and not dev.can("get", "/metrics") and cluster.can("*", "*")


@pytest.mark.parametrize("verb, resource", [("read", "secrets"), ("list", "secrest"), ("get", "secrets/password"),
                                            ("list", "/metrics")])
def test_a_mistyped_question_is_not_answered_with_no(cluster, verb, resource):
    with pytest.raises(ValueError):
        cluster.as_user("dev").can(verb, resource)


@pytest.mark.parametrize("arguments", [{"groups": ["developers"]}, {"name": "dev", "groups": "developers"}])
def test_groups_need_a_user(cluster, arguments):
    with pytest.raises(ValueError, match="groups"):
        cluster.as_user(**arguments)


@pytest.mark.kubeproof(backend="process")
def test_a_caller_who_may_not_impersonate_learns_nothing(cluster, tmp_path):
    cluster.eventually(lambda: cluster.get("serviceaccount/default"))
    token = cluster.request("POST", "/api/v1/namespaces/default/serviceaccounts/default/token", {"spec": {}})
    config = kp.manifests(cluster.kubeconfig)[0]
    config["users"][0]["user"] = {"token": token["status"]["token"]}
    (tmp_path / "config").write_text(json.dumps(config))
    with kp.connect(tmp_path / "config") as caller:
        with pytest.raises(kp.Forbidden):
            caller.list("secrets")
        dev = caller.as_user("dev")
        for call in lambda: dev.list("secrets"), lambda: dev.watch("secrets").next():
            with pytest.raises(kp.NoVerdict, match="impersonation of dev was refused"):
                call()
        with pytest.raises(kp.NoVerdict, match="access review was refused"):
            dev.can("list", "secrets")


def test_a_proxy_that_drops_the_impersonation_shows_nothing():
    refusal = {"message": 'secrets is forbidden: User "ci" cannot list resource "secrets" in API group ""'}
    assert isinstance(Identity("dev", [], "", False).error_of(403, refusal), kp.NoVerdict)
    assert isinstance(Identity("ci", [], "", False).error_of(403, refusal), kp.Forbidden)
