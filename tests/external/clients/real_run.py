"""Performs the steps of a case on real servers, as tools/check/runner.cpp does on emulated ones,
and records what happens in the form of tools/check/record.h. It judges nothing."""

import collections
import concurrent.futures
import dataclasses
import glob
import itertools
import os
import random
import re
import signal
import string
import subprocess
import threading
import time
import typing

from . import real_cluster
from .real_cluster import KEY_TOPIC, MAIN_TOPIC, TOPICS

# Times are in seconds. The values are those of spec/check.md.
RESULT_TIMEOUT = 60
MAX_WAIT = 65
SETTLE_TIME = 0.3
MIN_RECOVERY_TIME = 5
MAX_SHUTDOWN_TIME = 30
FIRST_SENDS = 6  # one of them must succeed
CONSECUTIVE_SUCCESSES = 24  # show that a topic works again
START_DEFAULTS = {"warm_up": 12, "name_servers": 1, "burst": 0, "other_topics": []}
SEND_DEFAULTS = {"count": 24, "pause": 20, "topics": [MAIN_TOPIC], "keys": [""], "size": 0}

MAX_STARTUP_TIME = 10
LATE_COPY_TIME = 3  # for a slow broker to store a duplicate
POLL_INTERVAL = 1
UNKNOWN_QUEUE = -1
RESULT = re.compile(r"(?P<outcome>ok|error) (?P<name>msg-\d+)\S* ?(?P<error>.*)")

message_numbers = itertools.count()
topic_suffixes = itertools.count()
startup_lock = threading.Lock()  # a start needs a whole processor


def millis(seconds):
    return round(1000 * seconds)


def is_change(step):
    return step["do"] in ("state", "route")


def recovery_steps(steps):
    """The steps that end all faults, and then send until each topic works [DL-29]."""
    states = {}
    for step in steps:
        if step["do"] == "state" and not step.get("once"):
            states |= dict.fromkeys(step["servers"], step["state"])
    repairs = [
        {"do": "state", "servers": [server], "state": "healthy"}
        for server, state in states.items()
        if state != "healthy"
    ]
    return [*repairs, {"do": "recover"}]


def real_topic(topic, suffix):
    """Brokers remember topics, so each run has new names for those that a case creates."""
    return topic if topic in TOPICS else topic + suffix


@dataclasses.dataclass
class Send:
    name: str
    body: str
    topic: str
    key: str
    phase: str
    step: typing.Optional[int]
    process: int
    route: list  # the writable queues when the send began
    offered: set  # the queues of all routes that the client may have read by then
    began: float
    ended: float = 0
    results: int = 0
    is_ok: bool = False
    error: str = ""


class ProgramFailure(Exception):
    """The program has crashed, hangs, cannot send at all [DL-16], or does not exit [DL-32]."""

    def __init__(self, kind, words):
        super().__init__(words)
        self.kind = kind


class Run:
    """One client in one case."""

    def __init__(self, suspect, cluster, suffix):
        self.suspect = suspect
        self.cluster = cluster
        self.suffix = suffix
        self.steps = enumerate(suspect.steps())
        self.process = None
        self.process_count = 0
        self.failure = None
        self.has_missed_the_route = False  # then only the recovery phase is left
        self.resumed_at = 0
        self.stopped_at = 0
        self.sends = {}  # by name
        self.result_arrived = threading.Condition()
        self.offered = collections.defaultdict(set)  # by topic
        self.usable = {}  # by the index of each completed step that sends

    def resume(self):
        """Performs the steps up to the next change of the cluster, which many runs share. Returns
        False if the run has ended."""
        if self.failure:
            return False
        self.resumed_at = time.monotonic()
        try:
            for index, step in self.steps:
                if self.has_missed_the_route and step["do"] != "recover":
                    continue
                if self.process or step["do"] == "start":
                    for topic, queues in self.cluster.routes.items():
                        self.offered[topic].update(queues)
                if is_change(step):
                    return True
                self.perform(index, step)
        except ProgramFailure as failure:
            self.failure = failure
        time.sleep(SETTLE_TIME)
        self.stop()
        return False

    def perform(self, index, step):
        if step["do"] == "start":
            self.start(START_DEFAULTS | step)
        elif step["do"] == "wait":
            time.sleep(step["ms"] / 1000)
        elif step["do"] == "send":
            self.send_messages(index, SEND_DEFAULTS | step)
        elif step["do"] == "stop":
            self.end_input()
        else:
            self.recover()

    def start(self, step):
        self.stop()
        topics = [*step["other_topics"], MAIN_TOPIC]
        with startup_lock:
            self.launch(step["name_servers"])
            if step["warm_up"] == 0:
                return
            burst = [self.write(MAIN_TOPIC, "burst") for _ in range(step["burst"])]
            first = burst[0] if burst else self.write(topics[0], "warm_up")
            with self.result_arrived:
                self.result_arrived.wait_for(lambda: first.results, MAX_STARTUP_TIME)
        self.wait_for_results()
        if first.is_ok and not burst:
            del topics[0]
        for topic in topics:
            self.send_until_success(topic)
        for _ in range(step["warm_up"] - 1):
            self.send_one(MAIN_TOPIC, "warm_up")

    def send_until_success(self, topic):
        for _ in range(FIRST_SENDS):
            if self.send_one(topic, "warm_up").is_ok:
                return
            time.sleep(SETTLE_TIME)
        where = "" if topic == MAIN_TOPIC else f" to {topic}"
        raise ProgramFailure("no_success", f"fails each of its first {FIRST_SENDS} sends{where}")

    def send_messages(self, index, step):
        sends = []
        began = time.monotonic()
        topics = itertools.cycle(step["topics"])
        keys = itertools.cycle(step["keys"])
        while not self.is_done(step, sends, time.monotonic() - began):
            sends.append(self.write(next(topics), "step", next(keys), index, step["size"]))
            if not step.get("at_once"):
                self.wait_for_results()
                time.sleep(step["pause"] / 1000)
        self.wait_for_results()
        if "one_copy" in step.get("expect", []):
            time.sleep(LATE_COPY_TIME)
        if "current_route" in step.get("expect", []):
            self.has_missed_the_route = any(map(self.uses_old_route, sends))
        self.usable[index] = [
            (broker, queue)
            for broker, queue in sends[0].route
            if self.cluster.states[broker] in ("healthy", "moved")
        ]

    def uses_old_route(self, send):
        """As in tools/check/record.h: a queue that no route has offered is not an old one."""
        attempts = self.attempts_of(send)
        return any(attempt["was_offered"] and not attempt["is_in_route"] for attempt in attempts)

    def is_done(self, step, sends, elapsed):
        if "seconds" in step:
            return elapsed > step["seconds"]
        if elapsed > MAX_WAIT:
            return True
        if "until" in step:
            broker, lowest_queue = step["until"]
            copies = self.cluster.copies(sends[-1].name) if sends else []
            return any(copy.broker == broker and copy.queue >= lowest_queue for copy in copies)
        return len(sends) == step["count"]

    def end_input(self):
        self.process.stdin.close()
        try:
            status = self.process.wait(MAX_SHUTDOWN_TIME)
        except subprocess.TimeoutExpired:
            words = f"still runs {MAX_SHUTDOWN_TIME:.1f} s"
        else:
            if status == 0:
                return
            words = describe_status(status)
        raise ProgramFailure("shutdown", words + " after the end of its input")

    def recover(self):
        """Ends when each topic works, or with a failed or stale send after the deadline."""
        deadline = max(self.resumed_at + MAX_WAIT, time.monotonic() + MIN_RECOVERY_TIME)
        topics = {send.topic for send in self.sends.values() if send.process == self.process_count}
        successes = {topic: 0 for topic in sorted(topics) if self.route_of(topic)}
        while successes:
            for topic in list(successes):
                send = self.send_one(topic, "recovery", "key" if topic == KEY_TOPIC else "")
                if send.is_ok and not self.uses_old_route(send):
                    successes[topic] += 1
                elif send.began > deadline:
                    return
                else:
                    successes[topic] = 0
                    time.sleep(SETTLE_TIME)
                if successes[topic] == CONSECUTIVE_SUCCESSES:
                    del successes[topic]

    def launch(self, name_servers):
        port = real_cluster.PROXY_PORT if self.suspect.is_grpc else real_cluster.NAME_SERVER_PORT
        hosts = list(real_cluster.NAME_SERVER_HOSTS.values())[:name_servers]
        if self.suspect.case.get("host_names"):
            hosts[0] = "localhost"
        if self.suspect.case.get("ipv6"):
            hosts[0] = "[::1]"
        self.process = subprocess.Popen(
            self.suspect.command,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
            env=os.environ | {"NAMESRV_ADDR": ";".join(f"{host}:{port}" for host in hosts)},
        )
        self.process_count += 1
        threading.Thread(target=self.read_results, args=[self.process], daemon=True).start()

    def stop(self):
        self.stopped_at = time.monotonic()
        if self.process and self.process.poll() is None:
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()

    def write(self, topic, phase, key="", step=None, size=0):
        name = f"msg-{next(message_numbers)}"
        padding = random.choices(string.ascii_lowercase, k=max(size - len(name), 0))
        send = Send(
            name=name,
            body=name + "".join(padding),
            topic=topic,
            key=key,
            phase=phase,
            step=step,
            process=self.process_count,
            route=self.route_of(topic),
            offered=set(self.offered[real_topic(topic, self.suffix)]),
            began=time.monotonic(),
        )
        self.sends[name] = send
        line = f"{real_topic(topic, self.suffix)} {send.body} {key}".strip() + "\n"
        try:
            os.write(self.process.stdin.fileno(), line.encode())
        except BrokenPipeError:
            pass  # wait_for_results() reports it
        return send

    def send_one(self, topic, phase, key=""):
        send = self.write(topic, phase, key)
        self.wait_for_results()
        return send

    def read_results(self, process):
        for line in process.stdout:
            result = RESULT.match(line.decode(errors="replace"))
            if not result or result["name"] not in self.sends:
                continue
            send = self.sends[result["name"]]
            with self.result_arrived:
                if send.results == 0:
                    send.ended = time.monotonic()
                    send.is_ok = result["outcome"] == "ok"
                    send.error = result["error"].strip()
                send.results += 1
                self.result_arrived.notify()

    def wait_for_results(self):
        with self.result_arrived:
            while not all(send.results for send in self.sends.values()):
                if self.result_arrived.wait(POLL_INTERVAL):
                    continue
                status = self.process.poll()
                if status is not None:
                    raise ProgramFailure("crash", describe_status(status))
                last_event = max(send.ended or send.began for send in self.sends.values())
                if time.monotonic() - last_event > RESULT_TIMEOUT:
                    raise ProgramFailure("hang", f"prints no result within {RESULT_TIMEOUT:.1f} s")

    def route_of(self, topic):
        """A proxy chooses the queue, so for gRPC each broker counts as its queue 0."""
        route = self.cluster.routes.get(real_topic(topic, self.suffix), [])
        if self.suspect.is_grpc:
            return [(broker, queue) for broker, queue in route if queue == 0]
        return route

    def attempts_of(self, send):
        """The commit logs show the stored attempts. Of the others, the wire shows only the broker,
        so the client gets the benefit of the doubt for their queue, id and body."""
        copies = self.cluster.copies(send.name)
        tried = self.cluster.tried_brokers.get(send.name, set())
        attempts = []
        for broker in sorted(tried - {copy.broker for copy in copies}):
            attempts.append(
                {
                    "queue": (broker, UNKNOWN_QUEUE),
                    "topic": send.topic,
                    "id": copies[0].id if copies else "",
                    "is_intact": True,
                    "is_stored": False,
                    "was_offered": any(broker == each for each, _ in send.offered),
                    "is_in_route": any(broker == each for each, _ in send.route),
                }
            )
        for copy in copies:
            queue = (copy.broker, 0 if self.suspect.is_grpc else copy.queue)
            is_own_topic = copy.topic == real_topic(send.topic, self.suffix)
            attempts.append(
                {
                    "queue": queue,
                    "topic": send.topic if is_own_topic else copy.topic,
                    "id": copy.id,
                    "is_intact": copy.body == send.body.encode(),
                    "is_stored": True,
                    "was_offered": queue in send.offered,
                    "is_in_route": queue in send.route,
                }
            )
        return attempts

    def record(self, held_up):
        """The input of judge_record.cpp."""
        routes = []
        sends = []
        for send in self.sends.values():
            if send.route not in routes:
                routes.append(send.route)
            sends.append(self.record_of_send(send, routes.index(send.route)))
        record = {
            "is_grpc": self.suspect.is_grpc,
            "sends": sends,
            "routes": routes,
            "usable": self.usable,
            "held_up": held_up,
        }
        if self.failure:
            record["failure"] = {"kind": self.failure.kind, "words": str(self.failure)}
        return record

    def record_of_send(self, send, route_index):
        attempts = self.attempts_of(send)
        for attempt in attempts:
            if attempt["is_stored"]:  # the judge compares the queues of attempts that have a route
                attempt["route"] = route_index
        record = {
            "topic": send.topic,
            "key": send.key,
            "phase": send.phase,
            "began": millis(send.began),
            "ended": millis(send.ended or self.stopped_at),
            "process": send.process,
            "results": send.results,
            "is_ok": send.is_ok,
            "error": send.error,
            "attempts": attempts,
        }
        if send.step is not None:
            record["step"] = send.step
        return record


def describe_status(status):
    if status < 0:
        return f"ended by signal {-status} ({signal.strsignal(-status)})"
    return f"exited with {status}"


def processor_waits():
    """The seconds for which each thread of the servers and clients has waited for a processor. The
    namespace has no other processes."""
    waits = {}
    for path in glob.glob("/proc/[0-9]*/task/*/schedstat"):
        try:
            with open(path, "rb", buffering=0) as stream:
                _running_ns, waiting_ns, _slices = stream.read().split()
        except OSError:
            continue  # the thread has ended
        waits[path] = int(waiting_ns) / 1e9
    return waits


def watch_load(stop):
    """Returns the intervals in which a thread has mostly waited for a processor."""
    held_up = []
    begin = time.monotonic()
    before = processor_waits()
    while not stop.wait(POLL_INTERVAL):
        end = time.monotonic()
        waits = processor_waits()
        longest = max((waits[thread] - before.get(thread, 0) for thread in waits), default=0)
        if longest > (end - begin) / 2:
            held_up.append({"begin": millis(begin), "end": millis(end)})
        begin = end
        before = waits
    return held_up


def run_together(cluster, suspects, other_way):
    """Runs cases whose changes all begin the same list. Returns each suspect with its record.
    Cluster.set_state() explains `other_way`."""
    changes = max((suspect.changes() for suspect in suspects), key=len)
    has_two_name_servers = any("name-server-2" in step.get("servers", []) for step in changes)
    suffix = str(next(topic_suffixes))

    def apply(step):
        if any(entry.get("bare_ipv6") for entry in step.get("brokers", [])):
            cluster.drop_brackets()
        elif step["do"] == "route":
            topics = [real_topic(topic, suffix) for topic in step.get("topics", TOPICS)]
            cluster.set_route(step["brokers"], topics)
        elif step["state"] == "drops_telemetry":
            cluster.drop_telemetry_once(step["servers"])
        elif step.get("once"):
            cluster.fault_once(step["servers"], step["state"])
        elif step.get("new_address"):
            cluster.move(step["servers"])
        elif step["servers"][0] in real_cluster.NAME_SERVER_HOSTS:
            cluster.set_name_server(step["servers"][0], step["state"], has_two_name_servers)
        else:
            delay = step.get("delay", real_cluster.DEFAULT_DELAY_MS)
            cluster.set_state(step["servers"], step["state"], delay, other_way)
            time.sleep(SETTLE_TIME)

    new_topics = [topic for step in changes for topic in step.get("topics", [])]
    cluster.heal([real_topic(topic, suffix) for topic in new_topics])
    if suspects[0].case.get("ipv6"):
        cluster.use_ipv6()
    if has_two_name_servers and "errs" in suspects[0].states():
        cluster.use_second_name_server([real_topic(topic, suffix) for topic in TOPICS + new_topics])
    runs = [Run(suspect, cluster, suffix) for suspect in suspects]
    has_ended = threading.Event()
    with concurrent.futures.ThreadPoolExecutor(len(runs) + 1) as pool:
        held_up = pool.submit(watch_load, has_ended)
        try:
            remaining = iter(changes)
            while any(list(pool.map(Run.resume, runs))):  # list() waits for all runs
                apply(next(remaining))
        finally:
            has_ended.set()
            for run in runs:
                run.stop()
    return [(run.suspect, run.record(held_up.result())) for run in runs]
