"""A file system in an image file, whose power can be cut."""
import contextlib
import ctypes
import fcntl
import os
import random
import shutil
import struct
import subprocess
from pathlib import Path

from outcome import Untried, need

FS_IOC_SHUTDOWN, WITHOUT_FLUSHING_THE_JOURNAL = 0x8004587d, 2
SYNC_FILE_RANGE_WRITE = 2
# A node's journal grows only while ten times its size is free.
SIZE_BYTES = 2 << 30
LIBC = ctypes.CDLL(None)


def succeeds(*command: object) -> bool:
    return subprocess.run([str(each) for each in command], capture_output=True).returncode == 0


class Disk:
    def __init__(self, path: Path, file_system: str) -> None:
        self.path, self.image = path, path.with_suffix('.img')
        with open(self.image, 'w') as image:
            image.truncate(SIZE_BYTES)
        options = ['-b', '4096', '-i', '16384', '-m', '0'] if file_system == 'ext4' else []
        maker = 'mkfs.' + file_system
        if not shutil.which(maker) or not succeeds(maker, '-q', *options, self.image):
            raise Untried(f'{maker} is missing, or has failed')
        path.mkdir()
        if not succeeds('mount', '-o', 'loop', self.image, path):
            raise Untried(f'this kernel does not mount {file_system} on a loop device')
        # Btrfs can be shut down only from Linux 6.19 on.
        try:
            self.cut()
        except OSError as failure:
            raise Untried(f'this kernel cannot shut down {file_system}: {failure}') from failure
        self.remount()

    def cut(self) -> None:
        """From now on nothing reaches the image, not even the journal of the file system."""
        self._expect_own_mount()
        root = os.open(self.path, os.O_RDONLY)
        try:
            fcntl.ioctl(root, FS_IOC_SHUTDOWN, struct.pack('I', WITHOUT_FLUSHING_THE_JOURNAL))
        finally:
            os.close(root)

    def _expect_own_mount(self) -> None:
        """A cut must never reach another file system, such as the one that holds an empty mount point."""
        mounts = (line.split() for line in Path('/proc/self/mounts').read_text().splitlines())
        device = next((Path(row[0]).name for row in mounts if row[1] == str(self.path)), '')
        backing = Path('/sys/block', device, 'loop/backing_file')
        if not device or not backing.exists() or backing.read_text().strip() != str(self.image):
            raise Untried(f'{self.path} is not the mount point of {self.image}')

    def remount(self) -> None:
        need(30, lambda: succeeds('umount', self.path), f'the unmounting of {self.path}')
        need(5, lambda: succeeds('mount', '-o', 'loop', self.image, self.path), f'the mounting of {self.path}')

    def write_back(self, dice: random.Random) -> None:
        """Does early what the kernel does in its own time: writes some pages of some files, or commits the journal."""
        for directory, _, names in os.walk(self.path):
            for name in names:
                if dice.random() < 0.15:
                    write_some_pages(Path(directory, name), dice)
        if dice.random() < 0.5:
            self.commit_journal()
        elif dice.random() < 0.05:
            succeeds('sync', '-f', self.path)

    def commit_journal(self) -> None:
        """As the fsync of another program does."""
        with open(self.path / 'other', 'w') as other:
            other.write('x')
            other.flush()
            os.fsync(other.fileno())


def write_some_pages(path: Path, dice: random.Random) -> None:
    with contextlib.suppress(FileNotFoundError), open(path, 'rb') as file:
        size = os.fstat(file.fileno()).st_size
        first = dice.choice([0, 0, dice.randint(0, size)])
        count = dice.choice([0, dice.randint(0, size - first)])
        LIBC.sync_file_range(file.fileno(), ctypes.c_int64(first), ctypes.c_int64(count), SYNC_FILE_RANGE_WRITE)
