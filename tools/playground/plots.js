// Draws the runs side by side with uPlot. The plots of a row have the same scale.
import uPlot from "./uPlot.esm.js";

const COLOURS = ["#d1495b", "#1b9aaa", "#edae49", "#66a182", "#9b7ede", "#8d96a3"];
/** Brokers often get equal shares. A solid line would then hide the one below it. */
const DASHES = [[], [], [6, 6]];

const ROWS = [
  { title: "Messages a second to each broker", values: (second) => second.attempts, legend: true },
  { title: "Failed messages a second", values: (second) => [second.failed] },
  { title: "Latency in ms (99th percentile)", values: (second) => [second.p99] },
];

let plots = [];

/** Shades the time of the fault; `from` and `to` are in ms. */
function shade(plot, { from, to }) {
  const [left, right] = [from, to].map((time) => plot.valToPos(time / 1000, "x", true));
  plot.ctx.fillStyle = "#d1495b20";
  plot.ctx.fillRect(left, plot.bbox.top, right - left, plot.bbox.height);
}

function drawPlot(box, row, run, top, faults) {
  const text = getComputedStyle(box).color;
  const axis = { stroke: text, grid: { stroke: "#88888830" }, ticks: { show: false } };
  const values = run.seconds.map(row.values);
  const lines = values[0].map((_, line) => values.map((second) => second[line]));
  const series = lines.map((_, line) => ({
    label: String.fromCharCode("a".charCodeAt(0) + line),
    stroke: row.legend ? COLOURS[line % COLOURS.length] : text,
    width: 2,
    dash: DASHES[line % DASHES.length],
    points: { show: false },
  }));
  const options = {
    title: row.title,
    width: box.clientWidth,
    height: 140,
    scales: { x: { time: false }, y: { range: uPlot.rangeNum(0, Math.max(top, 4), 0.05, true) } },
    axes: [{ ...axis, size: 25, values: (_, times) => times.map((time) => `${time} s`) }, axis],
    series: [{}, ...series],
    legend: { show: Boolean(row.legend) && lines.length <= COLOURS.length, live: false },
    cursor: { show: false },
    hooks: { drawClear: [(plot) => faults.forEach((fault) => shade(plot, fault))] },
  };
  return new uPlot(options, [values.map((_, second) => second), ...lines], box);
}

/** Replaces all plots. Each run has its element in `boxes`. */
export function drawPlots(boxes, runs, faults) {
  plots.forEach((plot) => plot.destroy());
  plots = ROWS.flatMap((row) => {
    const values = runs.flatMap((run) => run.seconds.flatMap(row.values));
    const top = values.reduce((one, other) => Math.max(one, other), 0);
    return runs.map((run, side) => drawPlot(boxes[side], row, run, top, faults));
  });
}
