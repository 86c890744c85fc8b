"""Tests the Java library in ports/java as its users get it: the jar with each client, in a Spring
application, and on real servers."""
import argparse
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time

import admin as administration
import processes
import release as releases
import servers as cluster
import tables

ROOT = pathlib.Path(__file__).resolve().parents[3]
PAGE, PORT, JARS = ROOT / "docs/java.md", ROOT / "ports/java", ROOT / "build/java/jars"
BUILD = pathlib.Path(releases.BUILD) / "java-port"
CLIENTS, TOO_OLD = ("5.1.4", "5.3.2", "5.5.1"), "4.9.8"
SERVERS, STARTER, BOOT = "5.4.0", "2.3.4", "3.3.5"
TOPIC = "interop_java_port"
HEALTHY, FROZEN, KILLED = 5, 15, 10  # s
MOST_FAILED = 0.005  # the sends that meet the frozen broker before the rule avoids it
TABLE = re.compile(r"(?:^\|.*\n)+", re.MULTILINE)


def shown(mark, word):
    """The block of the page that has this word."""
    return next(
        block
        for block in re.findall(
            rf"^```{mark}\n(.*?)^```$", PAGE.read_text(encoding="utf-8"), re.MULTILINE | re.DOTALL
        )
        if word in block
    )


def java(home, class_path, *arguments):
    return [
        "java",
        "-Xmx512m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        f"-Duser.home={home}",
        "-cp",
        class_path,
        *arguments,
    ]


def with_client(version):
    jars = f"{PORT}/library/target/*"  # the library, and its tests
    return f"{jars}:{JARS}/{version}/*:{JARS}/shared/*:{BUILD}/junit/*"


def install_and_test():
    """Installs the library with the command of the page, and runs its tests on that jar with each
    client."""
    releases.run(
        ["sh", "-c", f"cd '{ROOT}' && {shown('sh', 'install')}"],
        900,
        "the command of docs/java.md failed",
    )
    releases.run(
        [
            "mvn",
            "-B",
            "-q",
            "-f",
            PORT / "library/pom.xml",
            "dependency:copy-dependencies",
            "-DincludeArtifactIds=junit,hamcrest-core",
            f"-DoutputDirectory={BUILD}/junit",
        ],
        300,
        "Maven could not fetch JUnit",
    )
    for version in CLIENTS:
        print(
            f"interop: the tests of the library with the client {version}",
            file=sys.stderr,
            flush=True,
        )
        releases.run(
            java(
                BUILD,
                with_client(version),
                "org.junit.runner.JUnitCore",
                "sidestep.SameBehaviourTest",
                "sidestep.LearningTest",
            ),
            600,
            f"a test fails with {version}",
        )
    releases.run(
        [
            "mvn",
            "-B",
            "-q",
            "-f",
            PORT / "spring-boot-starter/pom.xml",
            f"-Dboot.version={BOOT}",
            "test",
        ],
        600,
        f"a test of the starter fails with Spring Boot {BOOT}",
    )


def check_refusal():
    """A client that is too old must get a clear error."""
    program = java(BUILD, with_client(TOO_OLD), PORT / "examples/SendSync.java")
    errors = subprocess.run(program, input="", capture_output=True, text=True, check=False).stderr
    if "UnsupportedOperationException: sidestep does not fit" not in errors:
        raise processes.Failed(f"the library does not refuse the client {TOO_OLD}:\n{errors}")


def build_spring_application():
    """Returns its class path."""
    folder, sources = BUILD / "spring", pathlib.Path(releases.HERE) / "spring"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    pom = (
        (sources / "pom.xml")
        .read_text(encoding="utf-8")
        .replace("</dependencies>", shown("xml", "spring-boot-starter") + "</dependencies>")
    )
    (folder / "pom.xml").write_text(pom, encoding="utf-8")
    releases.fetch(
        folder / "pom.xml", f"-Dstarter.version={STARTER}", folder / "lib", "rocketmq-spring"
    )
    releases.run(
        [
            "javac",
            "-proc:none",
            "-d",
            folder,
            "-cp",
            f"{folder}/lib/*",
            sources / "Application.java",
        ],
        300,
        "the Spring application does not compile",
    )
    return f"{folder}:{folder}/lib/*"


def start(command):
    return processes.start(command, subprocess.PIPE, stdin=subprocess.PIPE, stderr=None, text=True)


def rows_of(program):
    output, _ = program.communicate("\n")
    if program.returncode != 0:
        raise processes.Failed(
            f"a Java program ended with exit code {program.returncode}:\n{output}"
        )
    return [line.split("\t") for line in output.splitlines() if re.match(r"a?sync\b.*\t", line)]


def under_trouble(commands, broker):
    """The rows of programs that send while the broker is healthy, then frozen, then killed."""
    programs = [start(command) for command in commands]
    for program in programs:
        if "ready\n" not in program.stdout:
            raise processes.Failed(f"a Java program did not start to send: {program.args}")
    time.sleep(HEALTHY)
    broker.signal(signal.SIGSTOP)
    time.sleep(FROZEN)
    broker.kill()
    time.sleep(KILLED)
    for program in programs:
        print(file=program.stdin, flush=True)
    return sorted(
        (row for program in programs for row in rows_of(program)), key=lambda row: row[0] == "async"
    )


def measure(release, spring, folder):
    """(the rows under trouble, the rows of throughput)"""
    with cluster.Servers(release, folder) as servers, administration.Admin(
        release, folder, servers.name_server.address
    ) as admin:
        address = servers.name_server.address
        admin.wait_registered(servers.brokers)
        admin.topic(servers.brokers, TOPIC)
        speed, trouble = (
            java(folder, with_client(CLIENTS[-1]), "sidestep.Measure", what, address, TOPIC)
            for what in ("speed", "trouble")
        )
        throughput = rows_of(start(speed))
        application = java(
            folder,
            spring,
            "Application",
            TOPIC,
            f"--rocketmq.name-server={address}",
            "--rocketmq.producer.group=spring",
            "--logging.level.root=off",
        )
        return under_trouble([trouble, application], servers.brokers[0]), throughput


def complaints_about(trouble, throughput):
    strict = [row for row in trouble if row[1].startswith("sidestep")]
    found = [
        f"{name}, {mode}: {failed} of {sent} sends failed"
        for mode, name, sent, failed, _ in strict
        if int(failed) > MOST_FAILED * int(sent)
    ]
    found += [
        f"{name}, {mode}: no send was slow, so none met the frozen broker"
        for mode, name, _, _, slow in strict
        if int(slow) == 0
    ]
    found += [
        f"{title}: {failed} sends failed with healthy brokers"
        for title, _, _, failed in throughput
        if int(failed) > 0
    ]
    return found + (
        []
        if len(strict) == 3
        else [f"sidestep has {len(strict)} rows instead of 3. Is the starter used?"]
    )


def write_tables(made):
    """Replaces the tables of the page that have the same head."""

    def head(table):
        return tuple(table.partition("\n")[0].split())

    by_head = {head(table): table + "\n" for table in made}
    PAGE.write_text(
        TABLE.sub(lambda old: by_head.get(head(old[0]), old[0]), PAGE.read_text(encoding="utf-8")),
        encoding="utf-8",
    )


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--write", action="store_true", help="update the tables of docs/java.md")
    write = parser.parse_args().write
    processes.exit_on_signal(3000)
    release = releases.Release(SERVERS)
    try:
        install_and_test()
        check_refusal()
        spring = build_spring_application()
        release.prepare()
        with tempfile.TemporaryDirectory(prefix="run-", dir=BUILD) as folder:
            trouble, throughput = measure(release, spring, folder)
    except processes.Failed as error:
        sys.exit(f"interop: {error}")
    finally:
        processes.end_all()
    made = [
        tables.table(["mode", "producer", "sends", "failed", "slower than 0.5 s"], trouble),
        tables.table(
            ["messages a second", "plain client", "sidestep", "change"],
            [
                [title, plain, strict, f"{100 * (int(strict) / int(plain) - 1):+.0f} %"]
                for title, plain, strict, _ in throughput
            ],
        ),
    ]
    print("\n\n".join(made))
    complaints = complaints_about(trouble, throughput)
    if write and not complaints:
        write_tables(made)
    sys.exit("\n".join(complaints) or 0)


if __name__ == "__main__":
    main()
