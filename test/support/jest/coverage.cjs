/**
 * Collects V8 coverage for the whole life of a Jest worker. Jest's own collector stops after each test file, which
 * makes V8 lose the branch counts of modules that stay loaded.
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

/**
 * Returns the coverage counts since the last call. They need no source map, because Node replaces type annotations with
 * spaces and so keeps all positions.
 */
exports.takeCoverage = async () => {
  const { result } = await session.post("Profiler.takePreciseCoverage");
  return result
    .filter(({ url }) => url.startsWith("file://"))
    .map((script) => ({ ...script, url: fileURLToPath(script.url) }));
};
