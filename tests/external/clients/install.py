"""Installs the clients of clients.json, each with its program, into build/clients/NAME. There the
script `run` starts the program."""

import hashlib
import json
import os
import pathlib
import shlex
import shutil
import subprocess

from scripts.maven import fetch

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
OUT = ROOT / "build/clients"
SIDESTEP = ROOT / "build/release/bin/sidestep"
CLIENTS = json.loads((HERE / "clients.json").read_text(encoding="utf-8"))


def run(command, folder, **environment):
    done = subprocess.run(
        command,
        cwd=folder,
        env=os.environ | environment,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    if done.returncode:
        raise SystemExit(
            f"{done.stdout}{done.stderr}\n{command[0]} could not install the client in {folder}"
        )


# Each function installs a client into `out`, and returns the command that starts its program.


def cmake(client, _program, _out):
    """./dev has built our own programs."""
    return [SIDESTEP.with_name(client["target"])]


def go(client, program, out):
    shutil.copy(program, out)
    if not (out / "go.sum").exists():
        (out / "go.mod").write_text("module sidestep\ngo 1.18\n")
        run(["go", "get", f"{client['package']}@{client['version']}"], out)
    run(["go", "build", "-mod=mod", "-o", "program", "."], out)
    return [out / "program"]


def npm(client, program, out):
    run(
        [
            *"npm install --no-audit --no-fund --prefix .".split(),
            f"{client['package']}@{client['version']}",
        ],
        out,
    )
    return ["node", shutil.copy(program, out)]


def pip(client, program, out):
    if not (out / "bin").exists():
        run(["python3", "-m", "venv", "."], out)
    run(["bin/python", "-m", "pip", "install", f"{client['package']}=={client['version']}"], out)
    return [out / "bin/python", program]


def cargo(_client, program, out):
    """The Rust clients share the libraries that they were built with."""
    shutil.copytree(program.parent, out, dirs_exist_ok=True, copy_function=shutil.copy)
    run(
        ["cargo", "build"],
        out,
        CARGO_TARGET_DIR=str(OUT / "cargo"),
        CARGO_PROFILE_DEV_DEBUG="0",
        CARGO_INCREMENTAL="0",
    )
    return [shutil.copy(OUT / "cargo/debug/program", out)]


def maven(client, program, out):
    fetch(out / "jars", f"{client['package']}:{client['version']}")
    shutil.copy(program, out)
    (out / "jars/program.jar").unlink(missing_ok=True)
    run(["javac", "-proc:none", "-d", "classes", "-cp", "jars/*", program.name], out)
    run(["jar", "cf", "jars/program.jar", "-C", "classes", "."], out)
    # netty 4.0 needs it: releases up to 4.9.0
    opened = "--add-opens=java.base/java.nio=ALL-UNNAMED"
    java = [
        "java",
        opened,
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        f"-Duser.home={out / 'home'}",
        "-cp",
        out / "jars/*",
    ]
    # A check starts about 60 processes. They start faster from an archive of the classes that one
    # case has loaded.
    check_command = [
        SIDESTEP,
        *"check --only response-lost --".split(),
        *java,
        "-XX:DumpLoadedClassList=classes.txt",
        program.stem,
    ]
    # the grade does not matter here
    subprocess.run(check_command, cwd=out, stdout=subprocess.DEVNULL, check=False)
    run(
        [
            *java,
            "-Xshare:dump",
            "-XX:SharedClassListFile=classes.txt",
            "-XX:SharedArchiveFile=classes.jsa",
        ],
        out,
    )
    return [*java, f"-XX:SharedArchiveFile={out / 'classes.jsa'}", program.stem]


TOOLS = {tool.__name__: tool for tool in (cmake, go, npm, pip, cargo, maven)}


def install(client):
    """Returns the command that starts the client's program."""
    program = HERE / client["program"]
    out = OUT / client["name"]
    script = out / "run"
    recipe = [client.get(key) for key in ("package", "version", "arguments")]
    stamp = "# " + hashlib.sha256(repr(recipe).encode() + program.read_bytes()).hexdigest()
    if not script.exists() or stamp not in script.read_text():
        # a client may not create the folder of its log
        (out / "home/logs/rocketmq").mkdir(parents=True, exist_ok=True)
        words = TOOLS[client["tool"]](client, program, out) + client.get("arguments", [])
        command = shlex.join(map(str, words))
        script.write_text(
            f"#!/bin/sh\n{stamp}\nexport HOME={shlex.quote(str(out / 'home'))}\nexec {command}\n"
        )
        script.chmod(0o755)
    return [str(script)]
