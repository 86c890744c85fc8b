"""Installs and judges the published producer clients of clients.json, and replays the bugs of findings.json.

    published.py [NAME…]     these clients; default: all. Two Rust clients take 10 minutes each to build for the first time
    published.py --write     also writes docs/clients.md, from these results and from the last ones of the other clients
    published.py --show ID   replays one finding and shows what the client does

Exit code 1: a client can't be installed, a client does not have the bug that a finding says, the sample port has it too, or a client violates a
requirement that none of its findings names.
"""
import argparse
import concurrent.futures
import json
import os
import pathlib
import shutil
import subprocess
import sys
import threading
import xml.etree.ElementTree

import install
import page
import stories

ROOT = install.ROOT
REPORT = ROOT / "build/report/ports"
SIDESTEP = ROOT / "build/release/bin/sidestep"
AT_ONCE = 4  # clients are judged together: most of the time they wait for silent brokers
INSTALLING = threading.Lock()  # builds need the whole machine, and some share a folder
ABOUT_QUEUES = ("DL-1", "DL-9", "DL-10", "DL-12")  # not judged for gRPC clients, because a real proxy chooses the queue itself
SAMPLE = [sys.executable, "-B", str(ROOT / "ports/python/adapter.py")]


def load(name):
    return json.loads((ROOT / "ports" / name).read_text(encoding="utf-8"))


def say(text):
    print(text, file=sys.stderr, flush=True)


def check(name, command, *options):
    """{requirement: [holds, fails or not judged, what must hold]}. The reports have this name."""
    junit, text = REPORT / f"{name}.xml", REPORT / f"{name}.txt"
    junit.unlink(missing_ok=True)
    with text.open("w", encoding="utf-8") as out:
        subprocess.run([SIDESTEP, "check", "--profile", "delivery", "--timeout", "120", "--junit", junit, *options, "--", *command],
                       stdin=subprocess.DEVNULL, stdout=out, stderr=subprocess.STDOUT, check=False)
    if not junit.exists():
        raise install.CannotInstall("sidestep: " + (text.read_text(encoding="utf-8").splitlines() or ["no message"])[-1])
    found = {}
    for suite in xml.etree.ElementTree.parse(junit).iter("testsuite"):
        if suite.get("name").startswith("delivery."):
            state = "fails" if suite.get("failures") != "0" else "not judged" if suite.get("skipped") != "0" else "holds"
            found[suite.get("name").removeprefix("delivery.")] = [state, suite.find("testcase").get("name")]
    return found


def verdicts(client, command):
    """The result of check(). A violation counts only if its case shows it again: on a busy machine a timeout may end too early. Otherwise the
    requirement is not judged, because some bugs show only in some processes."""
    saved = REPORT / f"{client['name']}-cases"
    shutil.rmtree(saved, ignore_errors=True)
    found = check(client["name"], command, "--out", saved)
    again = check(f"{client['name']}-again", command, "--cases", saved) if any(state == "fails" for state, _ in found.values()) else {}
    for name, verdict in found.items():
        if verdict[0] == "fails" and again[name][0] != "fails":
            say(f"== {client['name']}: {name} was violated once, and then no more in the same case")
            verdict[0] = "not judged"
        if client.get("grpc") and name in ABOUT_QUEUES:
            verdict[0] = "not judged"
    return found


def replay(findings, client, command):
    """{finding: what the client did}, and complaints about bugs that it does not have"""
    done, complaints = {}, []
    for finding in findings:
        if client["name"] in finding["clients"]:
            shown, lines = stories.shows(finding, command)
            done[finding["id"]] = lines
            if not shown:
                complaints.append(f"{client['name']} does not show the finding {finding['id']}; it did:\n  " + "\n  ".join(lines[-8:]))
    return done, complaints


def compare_selection(client):
    """Complaints if a client that follows Java's selection fails other cases than the known ones. `selection` is the folder of a second adapter."""
    if "selection" not in client:
        return []
    folder = client["selection"]
    try:
        with INSTALLING:
            command = install.install(client | {"name": folder, "folder": folder, "sockets": False})
    except install.CannotInstall as error:
        return [f"{client['name']}: the adapter ports/{folder} does not build: {error}"]
    done = subprocess.run([SIDESTEP, "check", "--group", "selection", "--allow-skips", "--known-failures", ROOT / "ports" / folder / "known-failures.txt",
                           "--", *command], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    say(f"== {client['name']}: its selection, compared with Java's\n{done.stdout}{done.stderr}")
    return [f"{client['name']}: the failed selection cases differ from ports/{folder}/known-failures.txt"] if done.returncode else []


def judge(client, findings):
    """The result that docs/clients.md needs, and complaints."""
    try:
        with INSTALLING:
            say(f"== {client['name']}: installing")
            command = install.install(client)
        say(f"== {client['name']}: judging")
        found = verdicts(client, command)
    except install.CannotInstall as error:
        return {}, [f"{client['name']} could not be installed or judged: {error}"]
    done, complaints = replay(findings, client, command)
    if all(state == "not judged" for state, _ in found.values()):
        complaints.append(f"{client['name']}: nothing could be judged; build/report/ports/{client['name']}.txt says why")
    failed = [name for name, (state, _) in found.items() if state == "fails"]
    say(f"== {client['name']}: {len(failed)} of {len(found)} requirements violated: {' '.join(failed)}; {len(done)} findings replayed")
    return {"requirements": found, "findings": done}, complaints + compare_selection(client)


def judge_and_keep(client, findings):
    """Keeps the result for later pages, and returns the complaints."""
    result, complaints = judge(client, findings)
    (REPORT / f"{client['name']}.json").write_text(json.dumps(result), encoding="utf-8")
    return complaints


def accused(findings):
    """The control: a finding must not accuse the sample port, which is correct."""
    return [f"the finding {finding['id']} accuses the sample port: {lines[-8:]}"
            for finding in findings for shown, lines in [stories.shows(finding, SAMPLE)] if shown]


def show(findings, name):
    finding = next((finding for finding in findings if finding["id"] == name), None)
    if finding is None:
        sys.exit(f"there is no finding '{name}'; the findings are: " + ", ".join(finding["id"] for finding in findings))
    client = next(client for client in load("clients.json") if client["name"] == finding["clients"][0])
    shown, lines = stories.shows(finding, install.install(client))
    print(f"{client['name']}: {finding['story']}\nexpected: {finding['expected']}\ngot:", *lines, sep="\n  ")
    return shown


def judge_all(clients, findings):
    with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        found = pool.map(lambda client: judge_and_keep(client, findings), clients)
        return accused(findings) + [complaint for some in found for complaint in some]


def with_findings(result, findings):
    """The result, with a violation for each finding that the client showed: the random cases of `sidestep check` may have missed it. The story
    of a finding shows only its `requirement`. Whether the client also violates those in `also` is left to `sidestep check`."""
    for finding in findings:
        if finding["id"] in result.get("findings", {}):
            result["requirements"][finding["requirement"]][0] = "fails"
    return result


def results(clients, findings):
    """The last result of each client that was judged at least once."""
    return {client["name"]: with_findings(json.loads(path.read_text(encoding="utf-8")), findings)
            for client in clients for path in [REPORT / f"{client['name']}.json"] if path.exists()}


def unexplained(findings, judged):
    """Complaints about violations in the table that no finding of their client names."""
    known = {(client, requirement) for finding in findings for client in finding["clients"] for requirement in page.violated(finding)}
    violations = [(client, requirement) for client, result in judged.items()
                  for requirement, (state, _) in result.get("requirements", {}).items() if state == "fails"]
    return [f"{client} violates {requirement}, but none of its findings names {requirement}. build/report/ports/{client}.txt shows the violation. If a "
            f"finding explains it, add {requirement} to the finding's `also` in ports/findings.json. Otherwise add a finding."
            for client, requirement in violations if (client, requirement) not in known]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", metavar="NAME", nargs="*")
    parser.add_argument("--write", action="store_true")
    parser.add_argument("--show", metavar="ID")
    args = parser.parse_args()
    os.chdir(ROOT)
    REPORT.mkdir(parents=True, exist_ok=True)
    clients, numbered = load("clients.json"), load("findings.json")
    findings = [finding for finding in numbered if "withdrawn" not in finding]
    if args.show:
        return 0 if show(findings, args.show) else 1
    unknown = set(args.names) - {client["name"] for client in clients}
    if unknown:
        parser.error(f"there is no client {', '.join(sorted(unknown))}; the clients are: {', '.join(client['name'] for client in clients)}")
    wanted = [client for client in clients if not args.names or client["name"] in args.names]
    complaints = judge_all(wanted, findings)
    judged = results(clients, findings)
    complaints += unexplained(findings, judged)
    print(page.table(clients, judged))
    print("\n".join(complaints))
    if args.write and not complaints:
        (ROOT / "docs/clients.md").write_text(page.text(clients, numbered, judged), encoding="utf-8")
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
