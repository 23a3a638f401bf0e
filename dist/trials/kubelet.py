"""Stands in for the kubelets and the DNS of a Kubernetes cluster, where there is no container engine.

Each container of a scheduled pod runs as a process in the unpacked image, with its own mounts, user, variables, probes
and preStop hook. Each pod is a new host of kube_network.py, with a new address. While the
file `names-lag` is in the state directory, the name of a replaced pod keeps its old address until a few seconds after
the new pod's replicas are in sync, as it does in the cache of a name server. The file `application-host` there has
the words that run a command on one more host.

    kubelet.py API_PORT CREDENTIALS_DIRECTORY IMAGE_ROOT STATE_DIRECTORY [IMAGE_VARIABLE=value...]
"""
import base64
import http.client
import json
import os
import re
import shlex
import signal
import ssl
import subprocess
import sys
import threading
import time
import traceback
from pathlib import Path

from kube_network import ROUTER, Host, NameServer

PORT = int(sys.argv[1])
CREDENTIALS, ROOT, STATE = map(Path, sys.argv[2:5])
IMAGE_VARIABLES = dict(each.split("=", 1) for each in sys.argv[5:])
TLS = ssl.create_default_context(cafile=CREDENTIALS / "ca.crt")
TICK = 0.05
NAME_LAG_SECONDS = 4

name_server = NameServer()
pods = {}
latest_addresses = {}
services = {}
lock = threading.Lock()


def request(method, path, body=None, content_type="application/json"):
    connection = http.client.HTTPSConnection(ROUTER, PORT, context=TLS)
    headers = {"Authorization": "Bearer " + (CREDENTIALS / "token").read_text().strip(), "Content-Type": content_type}
    connection.request(method, "/api/v1/" + path, None if body is None else json.dumps(body), headers)
    return connection.getresponse()


def api(*arguments):
    """Returns the response, or None if the object is gone or has been replaced."""
    with request(*arguments) as response:
        answer = json.load(response)
    if response.status in (404, 409):
        return None
    if response.status >= 300:
        raise RuntimeError(answer["message"])
    return answer


def watch(resource, handle):
    while True:
        for line in request("GET", resource + "?watch=true&resourceVersion=0"):
            event = json.loads(line)
            assert event["type"] != "ERROR", event
            handle(event["type"], event["object"])


def in_background(function, *arguments):
    """A failure ends the whole program, so that the test does not wait for a pod that nobody runs."""
    def run():
        try:
            function(*arguments)
        except Exception:
            traceback.print_exc()
            os._exit(1)
    threading.Thread(target=run, daemon=True).start()


def write(file, content):
    file.with_name(".new").write_bytes(content)
    file.with_name(".new").chmod(0o644)
    file.with_name(".new").replace(file)


def publish_names():
    with lock:
        names = {"kubernetes.default.svc.cluster.local": [ROUTER]}
        for service in services.values():
            spec, metadata = service["spec"], service["metadata"]
            name = f"{metadata['name']}.{metadata['namespace']}.svc.cluster.local"
            for pod in pods.values():
                is_selected = "selector" in spec and spec["selector"].items() <= pod.metadata["labels"].items()
                is_serving = pod.is_ready and not pod.is_deleted.is_set()
                if is_selected and (is_serving or spec.get("publishNotReadyAddresses")):
                    names.setdefault(name, []).append(pod.address)
                    if pod.spec.get("subdomain") == metadata["name"]:
                        names[f"{pod.spec['hostname']}.{name}"] = [pod.named_address]
        name_server.names = names


class Probe:
    """One HTTP probe of a container, with Kubernetes' period and failure threshold."""

    def __init__(self, pod, container, kind):
        self.spec = container[kind]
        self.address = pod.address
        self.port = next(each["containerPort"] for each in container["ports"]
                         if each["name"] == self.spec["httpGet"]["port"])
        self.failures = 0
        self.due = 0
        self.text = ""

    def result(self):
        """Returns True after a success, False after too many failures, and otherwise None."""
        if time.monotonic() < self.due:
            return None
        self.due = time.monotonic() + self.spec["periodSeconds"]
        connection = http.client.HTTPConnection(self.address, self.port, timeout=self.spec["timeoutSeconds"])
        try:
            connection.request("GET", self.spec["httpGet"]["path"])
            response = connection.getresponse()
            passed, self.text = response.status < 400, response.read().decode()
        except (OSError, http.client.HTTPException):
            passed = False
        finally:
            connection.close()
        self.failures = 0 if passed else self.failures + 1
        return True if passed else False if self.failures >= self.spec["failureThreshold"] else None


class Pod:
    def __init__(self, pod):
        self.metadata, self.spec = pod["metadata"], pod["spec"]
        self.name = self.metadata["name"]
        self.namespace = "namespaces/" + self.metadata["namespace"]
        self.host = Host(self.name)
        self.address = self.host.address
        is_lagging = (STATE / "names-lag").exists()
        self.named_address = latest_addresses.get(self.name, self.address) if is_lagging else self.address
        self.name_timer = None
        latest_addresses[self.name] = self.address
        self.directory = STATE / "pods" / self.metadata["uid"]
        self.user = "{runAsUser}:{runAsGroup}".format(**self.spec["securityContext"])
        self.is_ready = False
        self.is_deleted = threading.Event()
        self.volumes = {}

    def note(self, text):
        # One write keeps the lines of several threads apart.
        print(f"{time.strftime('%FT%T%z')} {self.name} {text}\n", end="", flush=True)

    def report(self, phase, is_ready=False):
        self.is_ready = is_ready
        publish_names()
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        condition = {"type": "Ready", "status": str(is_ready), "lastTransitionTime": now}
        status = {"phase": phase, "podIP": self.address, "conditions": [condition]}
        api("PATCH", f"{self.namespace}/pods/{self.name}/status", {"status": status},
            "application/strategic-merge-patch+json")
        self.note("is ready" if is_ready else f"is {phase}")

    def update_name_soon(self):
        def update():
            self.note("is found at its new address")
            self.named_address = self.address
            publish_names()
        if self.named_address != self.address and not self.name_timer:
            self.name_timer = threading.Timer(NAME_LAG_SECONDS, update)
            self.name_timer.start()

    def files(self, source):
        if "projected" in source:
            return {name: data for each in source["projected"]["sources"] for name, data in self.files(each).items()}
        if "configMap" in source:
            data = api("GET", f"{self.namespace}/configmaps/{source['configMap']['name']}")["data"]
            return {name: text.encode() for name, text in data.items()}
        if "secret" in source:
            data = api("GET", f"{self.namespace}/secrets/{source['secret']['secretName']}")["data"]
            return {name: base64.b64decode(text) for name, text in data.items()}
        if "serviceAccountToken" in source:
            issued = api("POST", f"{self.namespace}/serviceaccounts/{self.spec['serviceAccountName']}/token",
                         {"spec": {"expirationSeconds": source["serviceAccountToken"]["expirationSeconds"]}})
            return {source["serviceAccountToken"]["path"]: issued["status"]["token"].encode()}
        assert "emptyDir" in source or "persistentVolumeClaim" in source, source
        return {}

    def fill(self, volume):
        directory = self.directory / volume["name"]
        if "persistentVolumeClaim" in volume:
            claim = api("GET", f"{self.namespace}/persistentvolumeclaims/"
                        + volume["persistentVolumeClaim"]["claimName"])
            directory = STATE / "volumes" / claim["spec"]["volumeName"]
            (directory / "lost+found").mkdir(0o700, parents=True, exist_ok=True)
        directory.mkdir(parents=True, exist_ok=True)
        os.chown(directory, 0, self.spec["securityContext"]["fsGroup"])
        directory.chmod(0o2775)
        for name, data in self.files(volume).items():
            write(directory / name, data)
        self.volumes[volume["name"]] = directory

    def variables(self, container):
        fields = {"metadata.name": self.name, "status.podIP": self.address, "spec.nodeName": self.spec["nodeName"]}
        found = dict(IMAGE_VARIABLES, HOME="/home/appuser", KUBERNETES_SERVICE_HOST=ROUTER,
                     KUBERNETES_SERVICE_PORT=str(PORT))
        for each in container.get("env", []):
            field = each.get("valueFrom", {}).get("fieldRef", {}).get("fieldPath")
            found[each["name"]] = fields[field] if field else expand(each.get("value", ""), found)
        return found

    def start(self, container, command):
        root = shlex.quote(str(ROOT))
        steps = [f"mount --rbind {root} {root}",
                 shlex.join(["mount", "--bind", str(self.directory / "hosts"), str(ROOT / "etc/hosts")])]
        for mount in container["volumeMounts"]:
            target = ROOT / mount["mountPath"].lstrip("/")
            target.mkdir(parents=True, exist_ok=True)
            mode = "ro" if mount.get("readOnly") else "rw"
            steps.append(shlex.join(["mount", "-o", "bind," + mode, str(self.volumes[mount["name"]]), str(target)]))
        if container["securityContext"]["readOnlyRootFilesystem"]:
            steps.append(f"mount -o remount,bind,ro {root}")
        variables = [f"{name}={value}" for name, value in self.variables(container).items()]
        steps.append(f"exec chroot --userspec={self.user} {root} " + shlex.join(["env", "-i", *variables, *command]))
        with open(STATE / "logs" / f"{self.name}.log", "ab") as log:
            return subprocess.Popen([*self.host.entry, "unshare", "--mount", "sh", "-ec", "\n".join(steps)],
                                    stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)

    def supervise(self, container, process):
        """Runs the probes until the process ends, fails a probe, or the pod is deleted."""
        probes = {kind: Probe(self, container, kind) for kind in ("startupProbe", "livenessProbe", "readinessProbe")
                  if kind in container}
        refreshed = time.monotonic()
        while process.poll() is None and not self.is_deleted.wait(TICK):
            kind = "startupProbe" if "startupProbe" in probes else "livenessProbe"
            result = probes[kind].result() if kind in probes else None
            if result is False:
                self.note(f"has failed its {kind}")
                return
            if result and kind == "startupProbe":
                del probes[kind]
            if "startupProbe" not in probes and "readinessProbe" in probes:
                result = probes["readinessProbe"].result()
                if result or "cannot reach this broker" in probes["readinessProbe"].text:
                    self.update_name_soon()
                if result not in (None, self.is_ready):
                    self.report("Running", result)
            if time.monotonic() > refreshed + 5:
                refreshed = time.monotonic()
                for volume in self.spec["volumes"]:
                    if "secret" in volume:
                        self.fill(volume)

    def stop(self, container, process):
        deadline = time.monotonic() + self.spec["terminationGracePeriodSeconds"]
        hook = container.get("lifecycle", {}).get("preStop")
        if hook and process.poll() is None:
            self.note("runs its preStop hook")
            finish(self.start(container, hook["exec"]["command"]), deadline)
        if process.poll() is None:
            self.note("gets SIGTERM")
            process.terminate()
        return finish(process, deadline)

    def run_container(self, container, is_init):
        """Returns whether the container has succeeded, after restarting it as the pod's policy says."""
        while not self.is_deleted.is_set():
            variables = self.variables(container)
            process = self.start(container, [expand(each, variables) for each in container["command"]])
            self.supervise(container, process)
            status = self.stop(container, process)
            if self.spec["restartPolicy"] == "Never" or is_init and status == 0 or self.is_deleted.is_set():
                return status == 0
            self.note(f"restarts its container {container['name']}, which exited with {status}")
            self.report("Pending" if is_init else "Running")
            self.is_deleted.wait(5)
        return False

    def write_hosts_file(self):
        """A pod finds its own name without the name server."""
        names = self.name
        if "subdomain" in self.spec:
            names = f"{self.name}.{self.spec['subdomain']}.{self.metadata['namespace']}.svc.cluster.local {names}"
        write(self.directory / "hosts", f"127.0.0.1 localhost\n{self.address} {names}\n".encode())

    def run(self):
        self.write_hosts_file()
        for volume in self.spec["volumes"]:
            self.fill(volume)
        self.report("Pending")
        succeeded = all(self.run_container(each, True) for each in self.spec.get("initContainers", []))
        if succeeded:
            self.report("Running")
            (container,) = self.spec["containers"]
            succeeded = self.run_container(container, False)
        self.host.remove()
        self.report("Succeeded" if succeeded else "Failed")
        self.is_deleted.wait()
        with lock:
            del pods[self.metadata["uid"]]
        publish_names()
        api("DELETE", f"{self.namespace}/pods/{self.name}",
            {"gracePeriodSeconds": 0, "preconditions": {"uid": self.metadata["uid"]}})


def expand(text, variables):
    """Kubernetes replaces $(NAME) by a variable, and $$ by $."""
    return re.sub(r"\$\$|\$\(([^)]*)\)", lambda it: "$" if it[1] is None else variables.get(it[1], it[0]), text)


def finish(process, deadline):
    """Waits for a process, and then kills what is left of its group, as the end of a container does."""
    while process.poll() is None and time.monotonic() < deadline:
        time.sleep(TICK)
    try:
        os.killpg(process.pid, signal.SIGKILL)
    except ProcessLookupError:
        pass
    return process.wait()


def on_pod(kind, pod):
    uid = pod["metadata"]["uid"]
    is_deleted = kind == "DELETED" or "deletionTimestamp" in pod["metadata"]
    with lock:
        if uid not in pods and "nodeName" in pod["spec"] and not (STATE / "pods" / uid).exists() and kind != "DELETED":
            (STATE / "pods" / uid).mkdir(parents=True)
            pods[uid] = Pod(pod)
            in_background(pods[uid].run)
        if is_deleted and uid in pods:
            pods[uid].is_deleted.set()
    publish_names()


def on_service(kind, service):
    with lock:
        if kind == "DELETED":
            services.pop(service["metadata"]["uid"], None)
        else:
            services[service["metadata"]["uid"]] = service
    publish_names()


(STATE / "logs").mkdir(parents=True, exist_ok=True)
write(ROOT / "etc/resolv.conf", f"nameserver {ROUTER}\n".encode())
write(STATE / "application-host", "\n".join(Host("box").entry).encode())
in_background(name_server.serve)
in_background(watch, "services", on_service)
watch("pods", on_pod)
