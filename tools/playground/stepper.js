// Connects stepper.html with the Producer, and runs the scenarios.
import { BROKERS, HEALTH, Producer, brokerOf, seconds } from "./producer.js";
import { SCENARIOS } from "./scenarios.js";

/** The time to read one step of a scenario, in ms. */
const STEP_TIME = 3000;
const SHOWN_CHOICES = 12;

const form = document.getElementById("stepper");
const fields = form.elements;
const part = (name) => form.querySelector("." + name);

let producer;
/** The scenario that a change of the rule runs again: {name, steps}, with the steps that are left. */
let scenario = null;
let timer = null;

function element(tag, className, ...children) {
  const made = Object.assign(document.createElement(tag), { className });
  made.append(...children);
  return made;
}

const tableRow = (className, ...cells) =>
  element("tr", className, ...cells.map((cell) => element("td", "", cell)));
const withCode = (text) =>
  text.split("`").map((piece, index) => (index % 2 ? element("code", "", piece) : piece));
const isolated = (item) => (item?.available === false ? "isolated" : "");

function showQueues({ queues, counter, chosen, faultItems }, search) {
  const entries = queues.map((queue, position) => {
    const entry = element("div", isolated(faultItems[BROKERS.indexOf(brokerOf(queue))]));
    entry.append(element("small", "", position), queue);
    entry.dataset.broker = brokerOf(queue);
    if (position === search?.position) entry.classList.add("taken");
    else if (search?.skipped.includes(position)) entry.classList.add("skipped");
    if (position === (counter + 1) % queues.length) entry.classList.add("next");
    return entry;
  });
  part("queues").replaceChildren(...entries);
  part("counter").textContent = counter;
  const cut = chosen.length > SHOWN_CHOICES ? "… " : "";
  part("chosen").textContent = cut + chosen.slice(-SHOWN_CHOICES).join(" ");
}

function showTables({ faultItems, now, latencyMax, notAvailableDuration }, applies) {
  const items = faultItems.map((item, b) => {
    if (!item) return tableRow("", BROKERS[b], "no item", "", "yes");
    const available = item.available ? "yes" : `in ${seconds(item.startTimestamp - now)}`;
    const times = [`${item.currentLatency} ms`, seconds(item.startTimestamp)];
    return tableRow(isolated(item), BROKERS[b], ...times, available);
  });
  part("items").replaceChildren(...items);
  part("now").textContent = seconds(now);

  const limits = latencyMax.map((latency) => `from ${latency.toLocaleString("en")} ms`);
  const durations = [0, ...notAvailableDuration];
  const levels = [`below ${latencyMax[0]} ms`, ...limits].map((limit, row) =>
    tableRow(row === applies ? "applies" : "", limit, seconds(durations[row])),
  );
  part("levels").replaceChildren(...levels);
}

function showViolations(violations) {
  const lines = violations.map(({ name, sentence, why, time }) => {
    const text = `The guarantee \`${name}\` broke at ${seconds(time)}: ${why}. It says: ${sentence}.`;
    return element("div", "violation", ...withCode(text));
  });
  if (lines.length === 0) lines.push("No guarantee is broken so far.");
  else if (scenario && producer.rule === "classic") lines.push("Choose the rule modern to compare.");
  part("verdict").replaceChildren(...lines);
}

const isScenarioOpen = () => scenario !== null && (scenario.steps.length > 0 || producer.last !== null);

function show() {
  const { state, event } = producer;
  showQueues(state, event.search);
  showTables(state, event.row);
  showViolations(state.violations);
  part("reason").replaceChildren(...withCode(event.reason));
  part("result").replaceChildren(...withCode(event.result));
  for (const button of fields.broker) {
    const health = producer.health[button.value];
    button.textContent = `${button.value} is ${health}`;
    button.className = health;
  }
  for (const button of fields.scenario) button.ariaPressed = button.value === scenario?.name;
  fields.send.textContent = producer.last ? "Retry the message" : "Send a message";
  fields.pause.textContent = timer === null ? "Continue" : "Pause";
  // Move the focus before hiding Pause, so that keyboard users keep their place. The selected
  // rule's radio button is a safe target: a key press meant for Pause has no effect there.
  if (!isScenarioOpen() && document.activeElement === fields.pause)
    form.querySelector("[name=rule]:checked").focus();
  fields.pause.hidden = !isScenarioOpen();
}

function pause() {
  clearTimeout(timer);
  timer = null;
}

function runStep() {
  if (producer.last) producer.attempt();
  else scenario.steps.shift()(producer);
  timer = isScenarioOpen() ? setTimeout(runStep, STEP_TIME) : null;
  show();
}

/** Starts anew, and runs the scenario if there is a name. */
function start(name) {
  pause();
  producer = new Producer(fields.rule.value, fields.latencySwitch.checked);
  scenario = name ? { name, steps: [...SCENARIOS[name]] } : null;
  if (scenario) runStep();
}

/** The reader takes over from the scenario. */
function leaveScenario() {
  pause();
  scenario = null;
}

/** By the name of a button. Each gets the button's value. */
const ACTIONS = {
  scenario(name) {
    const wasOff = !fields.latencySwitch.checked;
    fields.latencySwitch.checked = true;
    start(name);
    if (wasOff) {
      const notice = "The scenario turns `sendLatencyFaultEnable` on.";
      producer.event.reason = `${notice} ${producer.event.reason}`;
    }
  },
  pause: () => (timer === null ? runStep() : pause()),
  restart: () => start(),
  send() {
    leaveScenario();
    producer.attempt();
  },
  wait(ms) {
    leaveScenario();
    producer.wait(Number(ms));
  },
  broker(name) {
    leaveScenario();
    const kinds = Object.keys(HEALTH);
    producer.setHealth(name, kinds[(kinds.indexOf(producer.health[name]) + 1) % kinds.length]);
  },
};

for (const name of Object.keys(SCENARIOS)) {
  const properties = { type: "button", name: "scenario", value: name };
  part("scenarios").append(Object.assign(element("button", "", name), properties));
}
form.addEventListener("click", ({ target }) => {
  const button = target.closest("button"); // the search wraps the words that it has found
  if (!button) return;
  ACTIONS[button.name](button.value);
  show();
});
form.addEventListener("change", ({ target }) => {
  const { health } = producer;
  start(scenario?.name);
  // A scenario runs again, and sets up its own brokers.
  if (!scenario) {
    const change =
      target === fields.latencySwitch
        ? `\`sendLatencyFaultEnable\` is ${target.checked ? "on" : "off"} now`
        : "The rule has changed";
    producer.health = health;
    producer.event = {
      reason: `${change}, so the run starts anew.`,
      result: "The brokers stay as they are.",
    };
  }
  show();
});
form.addEventListener("submit", (event) => event.preventDefault());
start();
show();
