"""A private host for an event loop. No thread stays behind, and none runs while a worker is forked."""
import asyncio
import multiprocessing
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, Optional, TypeVar

from .private import PrivateHost

T = TypeVar("T")


async def on_thread(work: Callable[..., T], *arguments: Any) -> T:
    """Not on the loop's own executor, whose threads live as long as the loop."""
    executor = ThreadPoolExecutor(1)
    running = executor.submit(work, *arguments)
    try:
        return await asyncio.wrap_future(running)
    finally:
        executor.shutdown(wait=running.done())


async def work(host: PrivateHost, processes: Optional[int], office: Any = None) -> None:
    """As PrivateHost.work."""
    if multiprocessing.get_start_method() == "fork":  # a fork stops the loop on any thread
        await on_thread(host.await_workers, *host.start_workers(processes, office))
    else:
        await on_thread(host.work, processes, office)
