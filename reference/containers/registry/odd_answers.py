"""What registries do out there, each in a repository of its own that is named for it."""
import gzip
import json
from typing import Any, Optional

from odd_registry import LOGIN, OCI, Answer, Case, OddRegistry, Request, digest_of, error

LIMIT = "You have reached your pull rate limit."


def busy(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    return error(429, "TOOMANYREQUESTS", "later", Retry_After="0") if request.earlier == 0 else None


def restarting(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    return Answer(503, b"<html>") if request.earlier == 0 else None


def elsewhere(registry: OddRegistry, request: Request) -> Optional[Answer]:
    place = request.usual.headers.get("Docker-Content-Digest", request.reference)
    if request.headers.get("Authorization") != LOGIN:
        return Answer(401, headers={"WWW-Authenticate": 'Basic realm="r"'})
    if request.kind == "manifests":
        return None
    return Answer(307, headers={"Location": f"http://{registry.storage}/{place}"})


def token(registry: OddRegistry, request: Request, path: str = "token") -> Optional[Answer]:
    if request.headers.get("Authorization") == "Bearer t":
        return None
    realm = f'Bearer realm="http://{registry.storage}/{path}",service="r",scope="repository:x:pull"'
    return Answer(401, headers={"WWW-Authenticate": realm})


def oauth(registry: OddRegistry, request: Request) -> Optional[Answer]:
    return token(registry, request, "token/oauth")


def breaking(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    """Gives half of what is left each time, and half of all to who does not say where to go on."""
    if request.kind == "manifests":
        return None
    whole = request.usual.body
    begin = int(request.headers.get("Range", "bytes=0-")[6:-1])
    if begin == 0:
        return Answer(200, whole, cut=True)
    where = {"Content-Range": f"bytes {begin}-{len(whole) - 1}/{len(whole)}"}
    return Answer(206, whole[begin:], where, cut=request.earlier < 2)


def forgetful(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    """Sends all again to who wants the rest."""
    return Answer(200, request.usual.body, cut=request.earlier == 0) if request.kind == "blobs" else None


def nameless(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    request.usual.headers.pop("Docker-Content-Digest", None)
    return None


def headless(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    return Answer(405) if request.method == "HEAD" else None


def talkative(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    request.usual.always_whole = True
    return None


def untyped(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    """As servers of plain files do."""
    request.usual.headers["Content-Type"] = "application/json"
    return None


def exact(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    if request.kind == "manifests":
        request.usual.headers["Content-Type"] += "; charset=utf-8"
    return None


def packing(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    if request.method == "HEAD" or request.kind == "manifests":
        return None
    return Answer(200, gzip.compress(request.usual.body), {"Content-Encoding": "gzip"})


def limited(_registry: OddRegistry, _request: Request) -> Optional[Answer]:
    return error(429, "TOOMANYREQUESTS", LIMIT)


def broken(_registry: OddRegistry, _request: Request) -> Optional[Answer]:
    return error(500, "UNKNOWN", "unknown error")


def circular(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    return Answer(302, headers={"Location": request.reference})


def private(_registry: OddRegistry, _request: Request) -> Optional[Answer]:
    return error(401, "UNAUTHORIZED", "authentication required", WWW_Authenticate='Basic realm="r"')


def forbidding(_registry: OddRegistry, _request: Request) -> Optional[Answer]:
    return error(403, "DENIED", "requested access to the resource is denied")


def mistaken(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    request.usual.headers["Docker-Content-Digest"] = digest_of(b"another")
    return None


def damaged(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    return Answer(200, request.usual.body[:-1] + b"!") if request.kind == "blobs" else None


def short(_registry: OddRegistry, request: Request) -> Optional[Answer]:
    return Answer(200, request.usual.body[:7]) if request.kind == "blobs" else None


def nested(registry: OddRegistry, name: str) -> dict[str, Any]:
    unknown = {**registry.add_document(OCI + "manifest.v1+json", layers=[]),
               "platform": {"architecture": "unknown", "os": "unknown"}}
    return registry.index(unknown, registry.add_image(name, "arm64"), registry.index(registry.add_image(name)))


def of_others(registry: OddRegistry, name: str) -> dict[str, Any]:
    return registry.index(registry.add_image(name, "arm64"))


def of_docker(registry: OddRegistry, name: str) -> dict[str, Any]:
    """The same under the names that Docker had for it before the OCI."""
    text = registry.blobs[registry.add_image(name)["digest"]].decode()
    for new, old in (("image.manifest.v1+json", "distribution.manifest.v2+json"),
                     ("image.config.v1+json", "container.image.v1+json"),
                     ("image.layer.v1.tar+gzip", "image.rootfs.diff.tar.gzip")):
        text = text.replace("vnd.oci." + new, "vnd.docker." + old)
    return registry.add(text.encode(), "application/vnd.docker.distribution.manifest.v2+json")


def of_schema_1(registry: OddRegistry, name: str) -> dict[str, Any]:
    kind = "application/vnd.docker.distribution.manifest.v1+prettyjws"
    old = {"schemaVersion": 1, "mediaType": kind, "name": name, "tag": "1", "fsLayers": [], "history": []}
    return registry.add(json.dumps(old).encode(), kind)


def chart(registry: OddRegistry, name: str) -> dict[str, Any]:
    """Of Helm: registries have more than images."""
    layer = registry.add(b"name: " + name.encode(), "application/vnd.cncf.helm.chart.content.v1.tar+gzip")
    return registry.add_document(OCI + "manifest.v1+json", layers=[layer],
                                 config=registry.add(b"{}", "application/vnd.cncf.helm.config.v1+json"))


CASES = {
    "busy": Case(busy), "restarting": Case(restarting, containerd="asks again as of 2.1"),
    "elsewhere": Case(elsewhere, login=True, containerd="1.7.24 sends the login to another port of the host"),
    "token": Case(token, login=True), "oauth": Case(oauth, login=True), "breaking": Case(breaking),
    "forgetful": Case(forgetful), "nameless": Case(nameless), "headless": Case(headless), "exact": Case(exact),
    "talkative": Case(talkative), "untyped": Case(untyped, containerd="goes by this header alone"),
    "packing": Case(packing), "nested": Case(image=nested), "docker": Case(image=of_docker),
    "limited": Case(limited, refusal="status 429: toomanyrequests: " + LIMIT),
    "broken": Case(broken, refusal="status 500: unknown: unknown error"),
    "circular": Case(circular, refusal="sends us round in circles"),
    "private": Case(private, refusal="pull access denied, repository does not exist or may require authorization: "),
    "forbidding": Case(forbidding, refusal="authorization failed: denied: requested access to the resource is denied"),
    "mistaken": Case(mistaken, refusal="the content has another digest"),
    "damaged": Case(damaged, refusal="the content has another digest"),
    "short": Case(short, refusal="sent 7 of "),
    "foreign": Case(image=of_others, refusal="no match for platform in manifest"),
    "old": Case(image=of_schema_1, refusal="schema version 1 is not supported"),
    "chart": Case(image=chart, refusal="1 layers, but 0 in its configuration", containerd="1.7.24 accepts it"),
}
