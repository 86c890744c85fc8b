"""Writes docs/clients.md from the results of published.py."""
import itertools

HEAD = """# Published producer clients

What the producers of published RocketMQ clients do when brokers fail. `./dev slow clients --write` installed each client from its package registry, judged
it with `sidestep check --profile delivery`, and wrote this page. {summary}

"""
METHOD = """
**How.** Each client has an adapter in a folder of `ports`, with at most 100 lines. The Go, C++, Rust and Java clients and ali-ons send over real
connections to test servers. In the other clients, which use gRPC, the adapter answers the client's calls itself. For rocketmq-client-java a broker
that is down answers each call with the status UNAVAILABLE: gRPC reports the same for a refused connection. Timeouts are shorter than the default
ones, and the Java clients run with `sendMessageWithVIPChannel=false`. All other settings are the client's own.

A real proxy chooses the queue itself. So the requirements that compare queues are not judged for clients that use gRPC.

Java releases that behave alike have one line: 4.0.0 to 4.2.0, 4.3.0 to 4.9.8, 5.0.0 to 5.1.3, 5.1.4 to 5.2.0, 5.3.0 to 5.5.0. `./dev run` compares
each release with the rule.

The newest Go client selects queues like a Java client whose latency switch is off. `./dev slow clients client-go-newest` compares each of its choices,
through [a second adapter](../ports/client-go-selection/main.go). Only [the cases with an empty list](../ports/client-go-selection/known-failures.txt) fail: the selector panics.

## Findings

Each finding was seen by running the client against our test servers, not against real ones. `./dev slow clients` fails if a client no longer shows it, or if the sample client shows it too. It also
fails if no finding explains a ✗ of the table. If a finding names several requirements, its events show a violation of the first one.

In the events, `queues a2 b1` gives the topic two queues on broker a and one on b. After `down a` the broker refuses connections. After `silent a`
it does not answer, and after `busy a` it answers with the code 2. `send 3` sends three messages. In the results, `a/1` is an attempt at queue 1 of
broker a.

"""
MARKS = {"holds": "✓", "fails": "✗", "not judged": "–"}


def label(client):
    """ali-ons 3.12.0"""
    name = client["package"].removesuffix("/v2").rpartition("/")[2].rpartition(":")[2]
    return f"{name} {client.get('shown', client['version'])}"


def requirements(results):
    """{requirement: what must hold}, the worst for users first"""
    return {name: must for result in results.values() for name, (_, must) in result.get("requirements", {}).items()}


def row(client, result, columns):
    """The cells of a client's line."""
    about = [label(client), client["language"]]
    if "requirements" in result:
        return about + [MARKS[result["requirements"].get(name, ["not judged"])[0]] for name in columns]
    return about + ["not judged yet"]


def table(clients, results):
    columns = requirements(results)
    lines = [["client", "language", *columns], ["---"] * (2 + len(columns))]
    lines += [row(client, results.get(client["name"], {}), columns) for client in clients]
    return "\n".join("| " + " | ".join(line) + " |" for line in lines)


def summary(clients, results):
    judged = [client for client in clients if "requirements" in results.get(client["name"], {})]
    states = {client["name"]: {state for state, _ in results[client["name"]]["requirements"].values()} for client in judged}
    good = [label(client) for client in judged if "holds" in states[client["name"]] and "fails" not in states[client["name"]]]
    languages = {client["language"] for client in judged}
    return f"{len(judged)} releases in {len(languages)} languages were judged. No violation was found in: {', '.join(good) or 'none of them'}."


def shortened(lines, most=4):
    """Equal lines become one. Of many lines, those around the first failure are left, or else the last ones."""
    groups = [(line, len(list(group))) for line, group in itertools.groupby(lines)]
    told = [line if times == 1 else f"{line} ({times} times)" for line, times in groups]
    failure = next((i for i, line in enumerate(told) if "failed" in line), len(told))
    first = max(0, min(failure - 1, len(told) - most))
    return ["…"] * (first > 0) + told[first:first + most] + ["…"] * (first + most < len(told))


def violated(finding):
    """The requirements that a bug violates. The finding's story shows the first one."""
    return [finding["requirement"], *finding.get("also", [])]


def chapter(number, finding, clients, results):
    """A finding with what the first of its clients did."""
    if "withdrawn" in finding:  # it keeps its number, which others may have cited
        return f"### {number}. Withdrawn\n\n{finding['withdrawn']}\n"
    having = ", ".join(label(client) for client in clients if client["name"] in finding["clients"])
    done = next((results[name]["findings"][finding["id"]] for name in finding["clients"]
                 if finding["id"] in results.get(name, {}).get("findings", {})), ["not replayed yet"])
    report = f" The bug is [known]({finding['report']})." if "report" in finding else ""
    processes = f", in {finding['processes']} new processes" if "processes" in finding else ""
    return "\n".join([
        f"### {number}. {finding['title']}", "", f"{finding['users']}{report} Clients: {having} ([{', '.join(violated(finding))}](../spec/delivery.md)).", "",
        f"Events: `{finding['story']}`{processes}. Expected: {finding['expected']}. `./dev slow clients --show {finding['id']}` shows:", "",
        "```text", *shortened(done), "```", ""])


def text(clients, findings, results):
    musts = "\n".join(f"- **{name}**: {must}" for name, must in requirements(results).items())
    chapters = "\n".join(chapter(number, finding, clients, results) for number, finding in enumerate(findings, 1))
    head = HEAD.format(summary=summary(clients, results))
    legend = "✗: the client violates the [requirement](../spec/delivery.md). –: not judged. The worst for users come first:"
    return f"{head}{table(clients, results)}\n\n{legend}\n\n{musts}\n{METHOD}{chapters}"
