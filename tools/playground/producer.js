// A producer for the stepper: it makes one attempt at a time, and says why it chose the queue.
// stepper.cpp makes each choice. The reasons are inferred from how far its counter advanced.

export const BROKERS = ["a", "b", "c"];

/** How a broker ends an attempt, and after how many ms. A click takes the next entry. */
export const HEALTH = {
  fast: { latency: 5, failed: false },
  slow: { latency: 600, failed: false },
  dead: { latency: 10, failed: true },
};

const MOST_ATTEMPTS = 3;

const download = await fetch(new URL("stepper.wasm", import.meta.url));
if (!download.ok) throw new Error(`${download.url} has the HTTP status ${download.status}.`);
const bytes = await download.arrayBuffer();
// The C++ library links some system calls, but the stepper needs none of them.
const imports = { wasi_snapshot_preview1: new Proxy({}, { get: () => () => 0 }) };
const wasm = (await WebAssembly.instantiate(bytes, imports)).instance.exports;
wasm._initialize();

function readState() {
  const address = wasm.state();
  const text = new Uint8Array(wasm.memory.buffer, address);
  return JSON.parse(new TextDecoder().decode(text.subarray(0, text.indexOf(0))));
}

export const brokerOf = (queue) => queue.split("/")[0];
export const seconds = (ms) => `${(ms / 1000).toLocaleString("en")} s`;

/** The entry of the list that a selection has taken, and the entries that it has skipped. */
function searchOf(rule, before, after) {
  const size = before.queues.length;
  const steps = after.counter - before.counter;
  const round = before.queues.map((_, step) => (before.counter + 1 + step) % size);
  // classic steps its counter again only after pickOneAtLeast. modern steps it for each entry.
  if (rule === "classic" && steps > 1)
    return { position: round[1], skipped: round, foundNone: true };
  const found = round.findIndex((position) => before.queues[position] === after.chosen.at(-1));
  const foundNone = steps > size;
  return { position: round[found], skipped: foundNone ? round : round.slice(0, found), foundNone };
}

/** Why the selection has taken its queue. Java's names are in backticks. */
function reasonOf({ rule, latencySwitch, last }, before, after, search) {
  const queue = after.chosen.at(-1);
  const entry = before.queues[search.position];
  if (search.foundNone && rule === "modern") {
    const scope = last ? "No other broker" : "No broker";
    const pass = `takes ${queue} in a second pass, which asks only \`isReachable\``;
    return `${scope} is available, so \`selectOneMessageQueue\` ${pass}. This rule never calls \`pickOneAtLeast\`.`;
  }
  if (search.foundNone) {
    const cause = last
      ? `A retry accepts only the last broker, and broker ${last} has no available queue`
      : "No queue of the list is available";
    const pick = `\`pickOneAtLeast\` takes the best broker that has a fault item: ${brokerOf(queue)}`;
    const damage = entry === queue ? "" : ` Its queue ${queue} overwrites ${entry} in the list.`;
    return `${cause}, so ${pick}.${damage}`;
  }
  if (search.skipped.length === 0) {
    const index = `${before.counter + 1} mod ${before.queues.length} = ${search.position}`;
    return `\`selectOneMessageQueue\` takes the next queue in turn, ${queue}, because ${index}.`;
  }
  if (last && latencySwitch && rule === "classic")
    return `\`selectOneMessageQueue\` takes ${queue}, because a retry accepts only the last broker.`;
  const skipped = new Set(search.skipped.map((position) => brokerOf(before.queues[position])));
  const causes = [...skipped].map((name) =>
    name === last ? `${name} (\`lastBrokerName\`)` : `${name} (\`isAvailable\` is false)`,
  );
  return `\`selectOneMessageQueue\` skips broker ${causes.join(" and ")}, and takes ${queue}.`;
}

/** What an update has done to the broker's isolation; empty if the broker is available. */
function isolationOf(broker, failed, before, after) {
  const [old, item] = [before, after].map((state) => state.faultItems[BROKERS.indexOf(broker)]);
  if (item?.available !== false) return "";
  const left = seconds(item.startTimestamp - after.now);
  if (item.startTimestamp === old?.startTimestamp)
    return ` \`updateFaultItem\` keeps the earlier isolation, which ends in ${left}.`;
  const counts = failed ? ` counts that as ${after.errorLatency.toLocaleString("en")} ms, and` : "";
  return ` \`updateFaultItem\`${counts} isolates the broker for ${left}.`;
}

/** The module has one strategy, so a new Producer ends the one before. */
export class Producer {
  health = Object.fromEntries(BROKERS.map((name) => [name, "fast"]));
  /** The broker whose failure the next attempt retries; null: the next attempt is a first one. */
  last = null;
  /** What the latest action has done: {reason, result}, and for an attempt {search, row}. */
  event = {
    reason: "Send a message, or run a scenario.",
    result: "Click a broker to make it slow or dead.",
  };
  #attempts = 0;

  constructor(rule, latencySwitch) {
    this.rule = rule;
    this.latencySwitch = latencySwitch;
    wasm.start(rule === "modern", latencySwitch);
    this.state = readState();
  }

  attempt() {
    const before = this.state;
    wasm.select(BROKERS.indexOf(this.last));
    const after = readState();
    const search = searchOf(this.rule, before, after);
    const reason = reasonOf(this, before, after, search);

    const broker = brokerOf(after.chosen.at(-1));
    const { latency, failed } = HEALTH[this.health[broker]];
    wasm.wait(latency);
    wasm.update(BROKERS.indexOf(broker), latency, failed);
    this.state = readState();
    this.#attempts = this.last ? this.#attempts + 1 : 1;
    this.last = failed && this.#attempts < MOST_ATTEMPTS ? broker : null;

    const counted = failed ? after.errorLatency : latency;
    const row = this.latencySwitch ? after.latencyMax.filter((max) => max <= counted).length : -1;
    this.event = { reason, result: this.#resultAt(broker, before), search, row };
  }

  wait(ms) {
    wasm.wait(ms);
    const before = this.state;
    this.state = readState();
    const isBack = (_, b) =>
      before.faultItems[b]?.available === false && this.state.faultItems[b].available;
    const back = BROKERS.filter(isBack).join(" and ");
    const result = back && `\`isAvailable\` is true again for broker ${back}.`;
    this.event = { reason: `The clock moves on by ${seconds(ms)}.`, result };
  }

  setHealth(broker, health) {
    this.health[broker] = health;
    const result = "The producer learns that only from an attempt at this broker.";
    this.event = { reason: `Broker ${broker} is ${health} now.`, result };
  }

  #resultAt(broker, before) {
    const { latency, failed } = HEALTH[this.health[broker]];
    const response = failed
      ? `Broker ${broker} refuses the connection.`
      : `Broker ${broker} stores the message in ${latency} ms.`;
    const isolation = isolationOf(broker, failed, before, this.state);
    const end = failed && !this.last ? ` The send fails after ${MOST_ATTEMPTS} attempts.` : "";
    return response + isolation + end;
  }
}
