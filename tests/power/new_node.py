"""A node that `moldau --secure` has just created must come back from a power cut, with its keys and its records."""
import subprocess

from outcome import COUNTS, Wrong, within
from workspace import Workspace

PORT = 9010


def cut_a_new_node(workspace: Workspace) -> None:
    disk = workspace.disk('disk')

    def start(life: str) -> subprocess.Popen:
        """A command that ran before the node is ready could miss its credentials, and would wait for its timeout."""
        process = workspace.spawn(life, 'moldau', '--secure', '--port', PORT, '--set', 'moldau.http.listeners=',
                                  directory=disk.path)
        within(180, lambda: process.poll() is not None or 'ready in' in workspace.log(life))
        if 'ready in' not in workspace.log(life):
            raise Wrong(f'the node does not start: {workspace.log(life)[-500:]}')
        return process

    def succeeds(*words: str) -> bool:
        return workspace.run('moldau', *words, '-b', f'127.0.0.1:{PORT}', directory=disk.path)[0] == 0

    node = start('first')
    if not succeeds('topic', 'create', 'orders'):
        raise Wrong(f'the new node creates no topic: {workspace.log("first")[-500:]}')
    disk.cut()
    node.kill()
    node.wait()
    disk.remount()
    COUNTS['power cuts'] += 1

    start('second')
    if not succeeds('topic', 'describe', 'orders'):
        raise Wrong(f'the node does not serve its topic again: {workspace.log("second")[-500:]}')
    if empty := [each.name for each in (disk.path / 'moldau-secure').iterdir() if not each.stat().st_size
                 and each.is_file()]:
        raise Wrong(f'these files are empty: {empty}')
