"""Adds the server's jar to the wheel. Runs Maven first if the sources were never built, as after pip install git+…"""
import os
import subprocess
from typing import Any, Dict

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class JarHook(BuildHookInterface):
    def initialize(self, version: str, build_data: Dict[str, Any]) -> None:
        sources = os.path.abspath(os.path.join(self.root, "..", "..", ".."))
        jar = os.path.join(sources, "target", "holdfast-run.jar")
        if not os.path.exists(jar):
            # the launcher knows how to build it, and says what is missing for that
            launcher = "holdfast.cmd" if os.name == "nt" else "holdfast"
            built = subprocess.run([os.path.join(sources, launcher), "--version"], stdout=subprocess.PIPE,
                                   stderr=subprocess.STDOUT, universal_newlines=True)
            if not os.path.exists(jar):
                raise SystemExit(built.stdout.strip())
        build_data["force_include"][jar] = "holdfast_server/holdfast-run.jar"
