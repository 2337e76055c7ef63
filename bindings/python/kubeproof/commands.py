"""Commands that run to their end, on this machine or in a container."""

from __future__ import annotations

import itertools
import re
import shlex
import shutil
import subprocess
import tempfile
import time
from typing import Callable, Mapping, Optional, Sequence, Union

import _kubeproof

from .errors import Error, TimedOut
from .evidence import Tally

_MOST_OUTPUT = 4000  # characters in a message
_NAME = re.compile(r"[a-z0-9][a-z0-9./-]*")


def describe_command(command: Sequence[str]) -> str:
    """Returns the command for a message, without its values. The first words of kubectl and Helm are names."""
    words = [str(word) for word in command]
    names = words[1:] if words[0] in ("kubectl", "helm") else []
    count = 1 + len(list(itertools.takewhile(_NAME.fullmatch, names)))
    return _kubeproof.redacted(shlex.join(words[:count - 1] + _kubeproof.without_values(words[count - 1:])))


class Completed(subprocess.CompletedProcess[str]):
    """The result of a command. It is true in a condition only if the exit code was 0."""

    def __bool__(self) -> bool:
        return self.returncode == 0


class CommandFailed(Error):
    """A command exited with a code other than 0. Pass `check=False` to get its result instead.

    Attributes:
        returncode: the exit code.
        stdout: its standard output.
        stderr: its standard error.
    """

    def __init__(self, result: subprocess.CompletedProcess[str], where: str = ""):
        output = (result.stderr.strip() or result.stdout.strip())[-_MOST_OUTPUT:]
        output = output.encode("utf-8", "surrogateescape").decode("utf-8", "replace")
        _kubeproof.hide_secrets(None, [str(word) for word in result.args])
        super().__init__(_kubeproof.redacted(f"`{describe_command(result.args)}` exited with code {result.returncode}"
                                             f"{where and ' in ' + where}{output and ': ' + output}"))
        self.returncode = result.returncode
        self.stdout = result.stdout
        self.stderr = result.stderr


def run_command(command: Sequence[str], *, environment: Optional[Mapping[str, str]] = None,
                stdin: Union[str, bytes] = "", check: bool = True,
                within: float = 600) -> subprocess.CompletedProcess[str]:
    """Runs a command on this machine, and returns its output as text."""
    _prepare(command)
    try:
        ran = subprocess.run(command, env=environment, capture_output=True, timeout=within, check=False,
                             input=stdin.encode("utf-8", "surrogateescape") if isinstance(stdin, str) else stdin)
    except subprocess.TimeoutExpired:
        raise _timed_out(command, within) from None
    result = _result(command, ran.returncode, ran.stdout, ran.stderr)
    if check and result.returncode != 0:
        raise CommandFailed(result)
    return result


def run_command_while(command: Sequence[str], poll: Callable[[subprocess.Popen[bytes]], None], *,
                      environment: Mapping[str, str], within: float) -> subprocess.CompletedProcess[str]:
    """Calls `poll` until the command exits, with any code. An exception from `poll` kills the command."""
    _prepare(command)
    deadline = time.monotonic() + within
    with tempfile.TemporaryFile() as stdout, tempfile.TemporaryFile() as stderr:
        with subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, stdout=stdout, stderr=stderr) as ran:
            try:
                while ran.poll() is None:
                    if time.monotonic() > deadline:
                        raise _timed_out(command, within)
                    poll(ran)
            finally:
                ran.kill()
        stdout.seek(0)
        stderr.seek(0)
        return _result(command, ran.returncode, stdout.read(), stderr.read())


def _prepare(command: Sequence[str]) -> None:
    if not shutil.which(command[0]):
        raise Error(f"{command[0]} is not installed, or is not on PATH")
    _kubeproof.hide_secrets(None, [str(word) for word in command])
    Tally.note_command()


def _timed_out(command: Sequence[str], within: float) -> TimedOut:
    return TimedOut(f"`{describe_command(command)}` did not exit within {within:g} s")


def _result(command: Sequence[str], code: int, stdout: bytes, stderr: bytes) -> subprocess.CompletedProcess[str]:
    return Completed(list(command), code, stdout.decode("utf-8", "surrogateescape"),
                     stderr.decode("utf-8", "surrogateescape"))
