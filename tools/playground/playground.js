// Connects the form of playground.html with the simulator, the plots and the URL. It checks no
// value: the simulator does that, so its own errors appear.
import { drawPlots } from "./plots.js";

const SIDES = ["left", "right"];

/** What an option of the form adds to its kind of fault, or changes in it. */
const FAULTS = {
  slow: { delay: 700 },
  all_slow: { kind: "slow", delay: 1100, brokers: [] },
  error: { code: 14 },
  weak: { rate: 100 },
};

const form = document.getElementById("playground");
const fields = form.elements;
const part = (name) => form.querySelector("." + name);

const module = await WebAssembly.compile(
  await (await fetch(new URL("simulator.wasm", import.meta.url))).arrayBuffer(),
);

let worker;

/** Ends an earlier call, whose promise then never settles. */
function callSimulator(name, ...texts) {
  worker?.terminate();
  worker = new Worker(new URL("worker.js", import.meta.url));
  worker.postMessage({ module, name, texts });
  return new Promise((resolve) => (worker.onmessage = ({ data }) => resolve(data)));
}

const javaRules = (await callSimulator("java_rules")).result;

/** A text that is not a number stays a text, so that the simulator refuses it. */
const number = (text, factor = 1) => (/^-?\d+(\.\d+)?$/.test(text) ? text * factor : text);
const milliseconds = (seconds) => number(seconds, 1000);

function scenario() {
  const from = milliseconds(fields.start.value);
  const to = from + milliseconds(fields.duration.value);
  const kind = fields.fault.value;
  return {
    about: fields.fault.selectedOptions[0].text,
    brokers: number(fields.brokers.value),
    load: number(fields.load.value),
    end: to > 40000 ? Number(to) + 20000 : 60000,
    faults: kind === "none" ? [] : [{ kind, brokers: ["a"], from, to, ...FAULTS[kind] }],
  };
}

function client(side) {
  const rule = fields[side].value;
  if (!(rule in javaRules)) return { name: rule, rule };
  const java = { name: rule, rule };
  if (hasAttemptTimeout(side)) java.attempt_timeout = number(fields[side + "_cap"].value);
  if (!fields[side + "_switch"].checked)
    return { ...java, name: rule + "-off", settings: { send_latency_fault_enable: false } };
  const [latency, isolation] = tableFields(side).map((field) =>
    field.value.split(/[\s,]+/).filter(Boolean).map((entry) => number(entry)),
  );
  return { ...java, settings: { latency_max: latency, not_available_duration: isolation } };
}

const hasAttemptTimeout = (side) => fields[side].value === "modern";
const tableFields = (side) => [fields[side + "_latency"], fields[side + "_isolation"]];

function resetTables(side) {
  const own = javaRules[fields[side].value];
  const [latency, isolation] = tableFields(side);
  latency.value = latency.defaultValue = own?.latency.join(" ") ?? "";
  isolation.value = isolation.defaultValue = own?.isolation.join(" ") ?? "";
}

function readAddress() {
  const given = new URLSearchParams(location.search);
  // Each rule precedes its tables in the form, so tables in the URL override the rule's defaults.
  for (const field of form.querySelectorAll("[name]")) {
    const value = given.get(field.name);
    if (value !== null && field.type === "checkbox") field.checked = value !== "off";
    else if (value !== null) field.value = value;
    if (value !== null && field.selectedIndex === -1) field.add(new Option(value, value, true, true));
    if (SIDES.includes(field.name)) resetTables(field.name);
  }
}

function writeAddress() {
  const settings = new URLSearchParams();
  for (const field of form.querySelectorAll("[name]")) {
    if (field.type === "checkbox") settings.set(field.name, field.checked ? "on" : "off");
    else if (field.value !== field.defaultValue) settings.set(field.name, field.value);
  }
  history.replaceState(null, "", "?" + settings);
}

function showField(field, isShown) {
  for (const element of [field, ...field.labels]) element.hidden = !isShown;
}

function showControls() {
  for (const slider of form.querySelectorAll("[type=range]"))
    slider.value = slider.nextElementSibling.value;
  for (const side of SIDES) {
    const isJava = fields[side].value in javaRules;
    const latencySwitch = fields[side + "_switch"];
    showField(latencySwitch, isJava);
    showField(fields[side + "_cap"], hasAttemptTimeout(side));
    for (const field of tableFields(side)) showField(field, isJava && latencySwitch.checked);
  }
}

function command(scenarioText, clientsText) {
  const quoted = (text) => `'${text.replaceAll("'", "'\\''")}'`;
  return [
    `echo ${quoted(scenarioText)} >scenario.json`,
    `echo ${quoted(clientsText)} >clients.json`,
    "sidestep simulate scenario.json --clients clients.json",
  ].join("\n");
}

function sentence(clients, runs) {
  const [left, right] = runs.map((run, side) => {
    const counts = [run.failed, run.messages].map((count) => count.toLocaleString("en"));
    const mean = run.mean.toFixed(1);
    const percent = ((100 * run.failed) / Math.max(run.messages, 1)).toFixed(2);
    const failures = `${counts.join(" of ")} messages fail (${percent} %)`;
    return `${clients[side].name}, ${failures} and a send takes ${mean} ms`;
  });
  return `Simulated with ${left}; with ${right}.`;
}

let redraw = () => {};

async function update() {
  showControls();
  const [simulated, clients] = [scenario(), SIDES.map(client)];
  const texts = [simulated, clients].map((value) => JSON.stringify(value));
  part("command").textContent = command(...texts);
  form.ariaBusy = "true";
  const { result, error } = await callSimulator("run", ...texts);
  part("sentence").textContent = error ?? sentence(clients, result.runs);
  part("sentence").classList.toggle("error", !result);
  part("report").textContent = result?.report ?? "";
  redraw = () => drawPlots(form.querySelectorAll(".plots"), result?.runs ?? [], simulated.faults);
  redraw();
  form.ariaBusy = "false";
}

for (const side of SIDES) {
  const select = fields[side];
  for (const name of ["strict", ...Object.keys(javaRules)])
    select.add(new Option(name, name, false, name === select.dataset.start));
}
readAddress();
update();

form.addEventListener("submit", (event) => event.preventDefault());
form.addEventListener("input", ({ target }) => {
  if (target.type === "range") target.nextElementSibling.value = target.value;
  if (SIDES.includes(target.name)) resetTables(target.name);
  update();
});
// Not for each step of a slider: browsers limit how often a page may change its URL.
form.addEventListener("change", writeAddress);
addEventListener("resize", () => redraw());
new MutationObserver(() => redraw()).observe(document.body, {
  attributeFilter: ["data-md-color-scheme"],
});
