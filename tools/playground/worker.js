// Runs the simulator in the background, so that a long run blocks no control.
// A message is {module, name, texts}: it calls a function of playground.cpp.
// The reply is {result}, or {error} with a text.

class SimulatorError extends Error {}

function call(module, name, texts) {
  const read = (address) => {
    const bytes = new Uint8Array(wasm.memory.buffer, address >>> 0);
    return new TextDecoder().decode(bytes.subarray(0, bytes.indexOf(0)));
  };
  const write = (text) => {
    const bytes = new TextEncoder().encode(text + "\0");
    const address = wasm.allocate(bytes.length);
    new Uint8Array(wasm.memory.buffer).set(bytes, address);
    return address;
  };
  const fail = (address) => {
    throw new SimulatorError(read(address));
  };
  // The C++ library links some system calls, but the simulator needs none of them.
  const system = new Proxy({}, { get: () => () => 0 });
  const imports = { page: { fail }, wasi_snapshot_preview1: system };
  const wasm = new WebAssembly.Instance(module, imports).exports;
  wasm._initialize();
  return JSON.parse(read(wasm[name](...texts.map(write))));
}

onmessage = ({ data: { module, name, texts } }) => {
  try {
    postMessage({ result: call(module, name, texts) });
  } catch (error) {
    const crash = `The run needs too much memory (${error.message}). Use the command below.`;
    postMessage({ error: error instanceof SimulatorError ? error.message : crash });
  }
};
