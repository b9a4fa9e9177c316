"""Deletes the pod of a primary that hangs, so that another server can become the primary.

CloudNativePG begins a failover, and asks the former primary to shut down. PostgreSQL that processes no signals never does, for
example when its volume does not answer. The operator's process in its pod lives on and renews the primary's lease, for which
the new primary waits for ever.
"""

import http.client
import http.server
import json
import os
import pathlib
import signal
import ssl
import sys
import threading
import time

ACCOUNT = pathlib.Path(os.environ["ACCOUNT"])
# Seconds that a shutdown may take.
PATIENCE = float(os.environ["PATIENCE"])
INTERVAL = float(os.environ["INTERVAL"])
NAMESPACE = os.environ["NAMESPACE"]
CLUSTERS = f"/apis/postgresql.cnpg.io/v1/namespaces/{NAMESPACE}/clusters"
PODS = f"/api/v1/namespaces/{NAMESPACE}/pods"


def log(text):
    print(text, flush=True)


class Missing(OSError):
    """There is no such object."""


def call(method, path, body=None):
    """What the API server answers."""
    # Kubernetes renews both files.
    trusted = ssl.create_default_context(cafile=ACCOUNT / "ca.crt")
    headers = {
        "Authorization": "Bearer " + (ACCOUNT / "token").read_text(),
        "Content-Type": "application/json",
    }
    server = http.client.HTTPSConnection(
        os.environ["KUBERNETES_SERVICE_HOST"], int(os.environ["KUBERNETES_SERVICE_PORT"]), timeout=5, context=trusted
    )
    try:
        server.request(method, path, body and json.dumps(body), headers)
        answer = server.getresponse()
        text = answer.read()
    finally:
        server.close()
    if answer.status != 200:
        kind = Missing if answer.status == 404 else OSError
        raise kind(f"{method} {path}: HTTP {answer.status} {text.decode(errors='replace')}")
    return json.loads(text)


def given_up(cluster):
    """The primary that the operator replaces because it failed; None if it does not, or if somebody stopped servers."""
    metadata, status = cluster["metadata"], cluster.get("status", {})
    annotations = metadata.get("annotations", {})
    if "deletionTimestamp" in metadata or annotations.get("cnpg.io/hibernation") == "on":
        return None
    if annotations.get("cnpg.io/fencedInstances", "[]") not in ("", "[]"):
        return None
    primary, target = status.get("currentPrimary"), status.get("targetPrimary")
    # With synchronous replicas, the operator sets both only after it has found that no acknowledged commit would be lost.
    return primary if status.get("phase") == "Failing over" and target and target != primary else None


def patience_for(cluster):
    """Without synchronous replicas, a primary that answers again has commits that no other server has: it may send them first."""
    spec = cluster["spec"]
    return PATIENCE + (0 if "synchronous" in spec["postgresql"] else spec["switchoverDelay"])


def hanging(pod):
    """The ID of PostgreSQL's container if it stopped answering and still runs; None if it ended or started again since."""
    if "deletionTimestamp" in pod["metadata"]:
        return None
    conditions = {condition["type"]: condition for condition in pod["status"].get("conditions", [])}
    ready = conditions.get("Ready", {"status": "Unknown"})
    for container in pod["status"].get("containerStatuses", []):
        if container["name"] == "postgres" and not container["ready"] and "running" in container["state"]:
            was_ready = container["state"]["running"]["startedAt"] < ready["lastTransitionTime"]
            return container["containerID"] if ready["status"] == "False" and was_ready else None
    return None


def find_hanging(cluster):
    """The pod of a primary that the operator has given up, and the ID of its container; None if it does not hang."""
    primary = given_up(cluster)
    try:
        pod = primary and call("GET", f"{PODS}/{primary}")
    except Missing:
        return None
    container = pod and hanging(pod)
    return (pod, container) if container else None


def look(since):
    """Looks at all Clusters, and deletes one pod at most. Takes and returns when each hanging container was first seen."""
    now, seen = time.monotonic(), {}
    for cluster in call("GET", CLUSTERS)["items"]:
        found = find_hanging(cluster)
        if not found:
            continue
        pod, container = found
        patience = patience_for(cluster)
        seen[container] = since.get(container, now)
        if container not in since:
            name = pod["metadata"]["name"]
            log(f"{name} has failed, and still runs. If it does not stop within {patience:g} s, its pod is deleted")
        if now - seen[container] >= patience:
            delete(pod, patience)
            break
    return seen


def delete(pod, patience):
    name, uid, version = (pod["metadata"][key] for key in ("name", "uid", "resourceVersion"))
    log(f"{name} hangs: it has not stopped within {patience:g} s, and no other server can take over before")
    # PostgreSQL gets a second, since it does not react anyway. Nothing is deleted if the pod has changed since it was read.
    call(
        "DELETE",
        f"{PODS}/{name}",
        {"gracePeriodSeconds": 1, "preconditions": {"uid": uid, "resourceVersion": version}},
    )
    log(f"deleted pod {name}. It comes back as a replica")


class Health(http.server.BaseHTTPRequestHandler):
    """Answers probes: ready as long as the Clusters can be read."""

    is_ready = False

    def do_GET(self):
        self.send_response(200 if Health.is_ready else 503)
        self.end_headers()

    def log_message(self, *_):
        pass


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    probes = http.server.HTTPServer(("", int(os.environ["PORT"])), Health)
    threading.Thread(target=probes.serve_forever, daemon=True).start()
    since, problem = {}, None
    while True:
        try:
            since, last, problem = look(since), problem, None
        except (OSError, http.client.HTTPException, ValueError, KeyError) as error:
            # What happened meanwhile is unknown, so that all waiting begins anew.
            since, last, problem = {}, problem, f"cannot tell which servers hang: {type(error).__name__}: {error}"
        if problem != last:
            log(problem or "the Clusters can be read again")
        Health.is_ready = problem is None
        time.sleep(INTERVAL)


main()
