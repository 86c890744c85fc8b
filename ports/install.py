"""Installs published clients, each with its adapter, into build/ports. Every installed client has a script `run` that starts the adapter."""
import hashlib
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[1]
OUT = ROOT / "build/ports"
UNSTABLE = "rocketmq_rust,rocketmq_common,rocketmq_remoting,rocketmq_client_rust,rocketmq_runtime,rocketmq_error"  # use features of Rust's next release
GSON = "com.google.code.gson:gson:2.10.1"  # for the Java adapters


class CannotInstall(Exception):
    """Its text is the last error line of the tool that failed."""


def run(command, folder, **environment):
    """Returns what the command prints."""
    done = subprocess.run(command, cwd=folder, env=os.environ | environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    (folder / "install.log").write_text(done.stdout + done.stderr, encoding="utf-8")
    if done.returncode:
        lines = [line for line in (done.stdout + done.stderr).splitlines() if line.strip()]
        wrong = [line for line in lines if "error" in line.lower()] or lines or ["no message"]
        raise CannotInstall(f"{command[0]}: {wrong[0].strip()[:160]}")
    return done.stdout


# Each function installs a client into `out` and returns the command that starts its program.

def go(client, source, out):
    """Go lets a module below the client's name import the client's internal packages."""
    shutil.copy(source / "main.go", out)
    if not (out / "go.mod").exists():
        run(["go", "mod", "init", client["package"] + "/sidestep"], out)
        run(["go", "get", f"{client['package']}@{client['version']}"], out)
    run(["go", "build", "-o", "program", "."], out)
    return [out / "program"]


def npm(client, source, out):
    run(["npm", "install", "--no-audit", "--no-fund", "--prefix", ".", f"{client['package']}@{client['version']}"], out)
    return ["env", f"NODE_PATH={out / 'node_modules'}", "node", "--no-warnings", source / "adapter.js"]


def pip(client, source, out):
    if not (out / "bin").exists():
        run(["python3", "-m", "venv", "."], out)
    run(["bin/python", "-m", "pip", "install", f"{client['package']}=={client['version']}"], out)
    return [out / "bin/python", "-B", source / "adapter.py"]


def pip_with_library(client, source, out):
    """For a package that is a C++ library: compiles attempts.cpp against it."""
    command = pip(client, source, out)
    library = next(out.glob("lib/python3*/site-packages/rocketmq"))
    run(["c++", "-std=c++14", "-D_GLIBCXX_USE_CXX11_ABI=0", "-O1", "-shared", "-fPIC", source / "attempts.cpp", "-o", "attempts.so",
         f"-L{library}", "-lrocketmq", f"-Wl,-rpath,{library}", "-Wl,--allow-shlib-undefined"], out)
    return [*command, out / "attempts.so"]


def dependency(coordinates):
    group, artifact, version = coordinates.split(":")
    return f"<dependency><groupId>{group}</groupId><artifactId>{artifact}</artifactId><version>{version}</version></dependency>"


def maven(client, source, out):
    wanted = map(dependency, (f"{client['package']}:{client['version']}", GSON))
    (out / "pom.xml").write_text(
        '<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion><groupId>sidestep</groupId>'
        f"<artifactId>port</artifactId><version>1</version><dependencies>{''.join(wanted)}</dependencies></project>", encoding="utf-8")
    if not (out / "jars").exists():
        run(["mvn", "-B", "-q", "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies", "-DoutputDirectory=jars"], out)
    for path in source.glob("*.java"):
        code = path.read_text(encoding="utf-8")
        (out / path.name).write_text(code.replace("org.apache.rocketmq", client.get("classes", "org.apache.rocketmq")), encoding="utf-8")
    run(["javac", "-nowarn", "-d", ".", "-cp", "jars/*:.", "Sender.java"], out)
    opened = "--add-opens=java.base/java.nio=ALL-UNNAMED"  # netty 4.0 needs it: releases up to 4.9.0
    return ["java", opened, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", f"-Duser.home={OUT / 'home'}", "-Drocketmq.client.logUseSlf4j=true",
            "-Dcom.rocketmq.sendMessageWithVIPChannel=false", "-cp", f"{out}:{out}/jars/*", client.get("main", "Sender"),
            client["package"].split(":")[1], client["version"], client.get("lacks", "")]


def publish_hooks(client, out):
    """Copies the client's source and makes its module `hook` public, so that the adapter sees each attempt. Returns options for cargo."""
    if not (out / "client").exists():
        packages = json.loads(run(["cargo", "metadata", "--format-version", "1", "--features", client["version"]], out))["packages"]
        found = next(each for each in packages if (each["name"], each["version"]) == (client["package"], client["version"]))
        shutil.copytree(pathlib.Path(found["manifest_path"]).parent, out / "client")
        for name, hidden, public in (("lib.rs", "\nmod hook;", "\npub mod hook;"), ("hook.rs", "pub(crate) mod", "pub mod")):
            path = out / "client/src" / name
            path.write_text(path.read_text(encoding="utf-8").replace(hidden, public), encoding="utf-8")
    return ["--config", f'patch.crates-io.{client["package"]}.path="client"']


def cargo(client, source, out):
    """The Rust clients share the libraries that they were built with."""
    for path in source.iterdir():
        shutil.copy(path, out)
    options = publish_hooks(client, out) if client.get("hides_hooks") else []
    run(["cargo", "build", "--features", client["version"], *options], out, CARGO_TARGET_DIR=str(OUT / "cargo"), RUSTC_BOOTSTRAP=UNSTABLE)
    shutil.copy(OUT / "cargo/debug/program", out)
    return [out / "program", client["version"]]


ECOSYSTEMS = {"cargo": cargo, "go": go, "npm": npm, "pip": pip, "pip_with_library": pip_with_library, "maven": maven}


def fingerprint(client, source):
    """Changes with the client's version, with its adapter and with this program."""
    files = [pathlib.Path(__file__), *sorted(path for path in source.iterdir() if path.is_file())]
    matters = {key: value for key, value in client.items() if key != "shown"}
    return hashlib.sha256(repr(matters).encode() + b"".join(path.read_bytes() for path in files)).hexdigest()


def servers(client):
    """The command that starts the servers for a gRPC client. They use the protocol of a Python client, so that one is installed, too."""
    clients = json.loads((ROOT / "ports/clients.json").read_text(encoding="utf-8"))
    install(next(each for each in clients if each["name"] == "python-client"))
    file, *options = client["servers"].split()
    return shlex.join([str(OUT / "python-client/bin/python"), "-B", str(ROOT / "ports" / file), *options])


def install(client):
    """Returns the command that starts the client's adapter. Throws CannotInstall."""
    source, out = ROOT / "ports" / client["folder"], OUT / client["name"]
    script, stamp = out / "run", out / "stamp"
    expected = fingerprint(client, source)
    if script.exists() and stamp.exists() and stamp.read_text() == expected:
        return [str(script)]
    out.mkdir(parents=True, exist_ok=True)
    (OUT / "home/logs/rocketmq").mkdir(parents=True, exist_ok=True)  # rocketmq-holder does not create it
    command = ECOSYSTEMS[client["ecosystem"]](client, source, out)
    if client.get("sockets"):
        command = [sys.executable, "-B", ROOT / "ports/sockets.py", *command]
    if "servers" in client:
        command = ["env", f"SIDESTEP_SERVERS={servers(client)}", *command]
    line = shlex.join(str(part) for part in command)
    script.write_text(f"#!/bin/sh\nexport HOME={shlex.quote(str(OUT / 'home'))} PATH={shlex.quote(str(ROOT / 'build/release/bin'))}:$PATH\nexec {line}\n")
    script.chmod(0o755)
    stamp.write_text(expected)
    return [str(script)]
