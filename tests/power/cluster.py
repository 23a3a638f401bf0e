"""Real nodes on loopback, each with disks of its own."""
import re
import signal
import subprocess
from pathlib import Path
from typing import NamedTuple

from disk import Disk
from outcome import COUNTS, Wrong, within
from wire import Connection, pack
from workspace import Workspace

METADATA = 3
CLUSTER_ID = 'bW9sZGF1LXBvd2VyLWN1dA'
ALARMS = re.compile('does not follow its leader|AssertionError|NullPointerException|IllegalStateException')


def port(node: int) -> int:
    """The port for clients. The controller has the next one."""
    return 9000 + 10 * node


class Replicas(NamedTuple):
    leader: int
    assigned: list[int]
    in_sync: list[int]


class Cluster:
    def __init__(self, workspace: Workspace, size: int, disks: int, settings: dict[str, object]) -> None:
        self.workspace = workspace
        self.nodes = list(range(1, size + 1))
        self.disks = {node: [workspace.disk(f'disk{node}-{each}') for each in range(disks)] for node in self.nodes}
        # All nodes share the remote storage, which loses its power when all of them do.
        self.tier = workspace.disk('tier')
        (self.tier.path / 'root').mkdir()
        self.tier.commit_journal()
        self.processes: dict[int, subprocess.Popen] = {}
        for node in self.nodes:
            self._format(node, {**self._settings(node), **settings})

    def _settings(self, node: int) -> dict[str, object]:
        copies = min(3, len(self.nodes))
        return {
            'process.roles': 'broker,controller', 'node.id': node, 'controller.listener.names': 'CONTROLLER',
            'listeners': f'PLAINTEXT://127.0.0.1:{port(node)},CONTROLLER://127.0.0.1:{port(node) + 1}',
            'controller.quorum.voters': ','.join(f'{each}@127.0.0.1:{port(each) + 1}' for each in self.nodes),
            'log.dirs': ','.join(self.directories(node)), 'moldau.http.listeners': '',
            'log.cleaner.dedupe.buffer.size': 8_000_000, 'auto.create.topics.enable': 'false',
            'min.insync.replicas': min(2, copies),
            'offsets.topic.num.partitions': 1, 'offsets.topic.replication.factor': copies,
            'transaction.state.log.num.partitions': 1, 'transaction.state.log.replication.factor': copies,
            'transaction.state.log.min.isr': min(2, copies),
            'share.coordinator.state.topic.num.partitions': 1,
            'share.coordinator.state.topic.replication.factor': copies,
            'share.coordinator.state.topic.min.isr': min(2, copies),
            'remote.log.storage.system.enable': 'true', 'rsm.config.storage.root': self.tier.path / 'root',
            'rlmm.config.remote.log.metadata.topic.num.partitions': 1,
        }

    def _format(self, node: int, settings: dict[str, object]) -> None:
        file = self.workspace.path / f'{node}.properties'
        file.write_text(''.join(f'{key}={value}\n' for key, value in settings.items()))
        status, output = self.workspace.run('bin/kafka-storage.sh', 'format', '-t', CLUSTER_ID, '-c', file)
        if status:
            raise Wrong(f'node {node} was not formatted: {output}')

    def directories(self, node: int) -> list[str]:
        return [str(each.path / 'data') for each in self.disks[node]]

    def journal_files(self, *nodes: int) -> list[Path]:
        return [file for node in nodes or self.nodes for each in self.directories(node)
                for file in Path(each).glob('moldau-journal-*')]

    def start(self, *nodes: int) -> None:
        for node in nodes or self.nodes:
            settings = f'{node}.properties'
            self.processes[node] = self.workspace.spawn(f'node{node}', 'bin/kafka-server-start.sh', settings)

    def running(self) -> list[int]:
        return [node for node, process in self.processes.items() if process.poll() is None]

    def signal(self, how: signal.Signals, *nodes: int) -> None:
        for node in nodes or self.nodes:
            self.processes[node].send_signal(how)

    def stop(self, *nodes: int) -> None:
        """Stops the nodes at the same time, and kills those that have not ended after 30 seconds."""
        self.signal(signal.SIGTERM, *nodes)
        within(30, lambda: not set(self.running()) & set(nodes or self.nodes))
        self.kill(*nodes)

    def kill(self, *nodes: int) -> None:
        self.signal(signal.SIGKILL, *nodes)
        for node in nodes or self.nodes:
            self.processes[node].wait()

    def cut(self, *nodes: int) -> None:
        """The nodes lose their power at once. They are frozen first, so that they never see an I/O error."""
        disks: list[Disk] = [disk for node in nodes or self.nodes for disk in self.disks[node]]
        if not nodes:
            disks.append(self.tier)
        self.signal(signal.SIGSTOP, *nodes)
        for each in disks:
            each.cut()
        self.kill(*nodes)
        for each in disks:
            each.remount()
        COUNTS['power cuts'] += 1
        COUNTS['cuts that left a journal'] += bool(self.journal_files(*nodes))

    def await_whole(self) -> None:
        """Waits until all nodes run, and all replicas are in sync."""
        def has_ended() -> bool:
            return len(self.running()) < len(self.nodes)

        if not within(180, lambda: has_ended() or not self._lacking()):
            raise Wrong(f'the cluster is not whole after three minutes: {self._lacking()}')
        for node in set(self.nodes) - set(self.running()):
            raise Wrong(f'node {node} has exited: {self.workspace.log(f"node{node}").splitlines()[-1]}')

    def _lacking(self) -> list[str]:
        lacking = []
        for node in self.nodes:
            connection = Connection(port(node), 5)
            try:
                if sorted(self.brokers(connection)) != self.nodes:
                    lacking.append(f'node {node} does not know all brokers')
                lacking += [f'{name} has {each}' for name, each in self.partitions(connection).items()
                            if each.leader < 0 or sorted(each.in_sync) != sorted(each.assigned)]
            except OSError as failure:
                lacking.append(f'node {node} does not respond: {failure}')
        return lacking

    def expect_no_alarm(self) -> None:
        for node in self.nodes:
            for line in self.workspace.log(f'node{node}').splitlines():
                if ALARMS.search(line):
                    raise Wrong(f'node {node} has logged: {line}')

    @staticmethod
    def brokers(connection: Connection) -> list[int]:
        response = connection.ask(METADATA, 1, pack('i', 0))
        return response.array(lambda: (response.unpack('i'), response.string(), response.unpack('i'),
                                       response.string())[0])

    @staticmethod
    def partitions(connection: Connection) -> dict[tuple[str, int], Replicas]:
        response = connection.ask(METADATA, 7, pack('i?', -1, False))
        response.unpack('i')
        response.array(lambda: (response.unpack('i'), response.string(), response.unpack('i'), response.string()))
        response.string()
        response.unpack('i')
        found = {}
        for _ in range(response.unpack('i')):
            _, topic, _ = response.unpack('h'), response.string(), response.unpack('?')
            for _ in range(response.unpack('i')):
                _, index, leader, _ = response.unpack('hiii')
                assigned, in_sync, _ = (response.array(lambda: response.unpack('i')) for _ in range(3))
                found[topic, index] = Replicas(leader, assigned, in_sync)
        return found
