import logging
import threading
from collections import OrderedDict
from collections.abc import Callable

from . import _limits

type Job = Callable[[], object]


class Workers:
    """Daemon threads for code that may block. They start on demand and exit when idle.

    A ThreadPoolExecutor keeps its idle threads, and a blocked job keeps the process from exiting.
    The users of this class limit the number of jobs.
    """

    def __init__(self, name: str, threads_max: int) -> None:
        self._name = name
        self._threads_max = threads_max
        self._changed = threading.Condition()
        self._jobs: OrderedDict[Job, None] = OrderedDict()
        self._threads = 0
        self._idle = 0
        self._is_closed = False
        self._local = threading.local()

    def put(self, job: Job) -> bool:
        """Queue a job. Return False if it needs a thread, and the system refuses one."""
        with self._changed:
            self._jobs[job] = None
            self._changed.notify()
            return self.grow()

    def withdraw(self, job: Job) -> None:
        with self._changed:
            self._jobs.pop(job, None)

    def grow(self) -> bool:
        """Start a thread if a job needs one. Return False if the system refuses."""
        with self._changed:
            if len(self._jobs) > self._idle and self._threads < self._threads_max:
                try:
                    threading.Thread(target=self._serve, name=self._name, daemon=True).start()
                except RuntimeError:
                    return False
                self._threads += 1
            return True

    def help_out(self) -> None:
        """Run the queued jobs on this thread, if no worker exists."""
        with self._changed:
            if self._threads or not self._jobs:
                return
            self._threads += 1
        self._serve()

    def is_current(self) -> bool:
        """Return whether this thread is one of the workers."""
        return hasattr(self._local, "is_worker")

    def close(self) -> None:
        """Let the threads exit as soon as no job is left."""
        with self._changed:
            self._is_closed = True
            self._changed.notify_all()

    def _serve(self) -> None:
        self._local.is_worker = True
        while job := self._next():
            try:
                job()
            except BaseException:
                logging.getLogger("dedalus_client").exception("a callback has failed")
            del job

    def _next(self) -> Job | None:
        with self._changed:
            self._idle += 1
            self._changed.wait_for(lambda: self._jobs or self._is_closed, _limits.IDLE_SECONDS)
            self._idle -= 1
            if self._jobs:
                return self._jobs.popitem(last=False)[0]
            self._threads -= 1
            return None
