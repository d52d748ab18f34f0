/**
 * V8's coverage of a worker. Jest's own collector stops after each test file, and V8 then forgets the branches of the modules
 * that stay loaded. This one keeps counting.
 */
const { Session } = require("node:inspector/promises");
const { fileURLToPath } = require("node:url");

let session;

exports.startCoverage = async () => {
  if (session) return;
  session = new Session();
  session.connect();
  await session.post("Profiler.enable");
  await session.post("Profiler.startPreciseCoverage", {
    callCount: true,
    detailed: true,
  });
};

/** Returns the counts since the last call. Node replaces types by spaces, so their positions need no source map. */
exports.takeCoverage = async () => {
  const { result } = await session.post("Profiler.takePreciseCoverage");
  return result
    .filter(({ url }) => url.startsWith("file://"))
    .map((script) => ({ ...script, url: fileURLToPath(script.url) }));
};
