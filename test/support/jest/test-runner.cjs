/**
 * Runs a test file with Jest's usual framework, but lets Node load its modules instead of Jest's sandbox. The files of
 * one worker then share the packages, the library and the services. The sandbox would load these for each file, and V8
 * would never get to optimise them. All other modules, such as the tests' helpers, are still new for each file.
 */
const { readFileSync } = require("node:fs");
const { registerHooks } = require("node:module");
const { pathToFileURL } = require("node:url");
const runWithCircus = require("jest-circus/runner").default;
const { ModuleMocker } = require("jest-mock");

const ROOT_URL = new URL("../../../", pathToFileURL(__filename)).href;
const SHARED_FOLDERS = /^(node_modules|mixins|services)\//;
const JEST_GLOBALS =
  "afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, jest, test";
/** The methods of the `jest` object that work without the sandbox. */
const SPY_METHODS = ["fn", "spyOn", "restoreAllMocks"];
/** Matches a file that calls another method of `jest`, such as a module mock, or that asks for the sandbox. */
const SANDBOX_PATTERN = new RegExp(
  `\\bjest\\s*\\.(?!${SPY_METHODS.join("|")})\\w+\\(|@jest-sandbox`,
);

let fileCount = 0;

/** Gives each test file its own `@jest/globals`, and its own copy of the modules that are not shared. */
function resolve(specifier, context, nextResolve) {
  if (specifier === "@jest/globals")
    return {
      url: `data:text/javascript,export const { ${JEST_GLOBALS} } = globalThis; // ${fileCount}`,
      shortCircuit: true,
    };
  const resolved = nextResolve(specifier, context);
  const { url } = resolved;
  const isNew =
    context.conditions.includes("import") &&
    url.startsWith(ROOT_URL) &&
    !SHARED_FOLDERS.test(url.slice(ROOT_URL.length));
  return isNew ? { ...resolved, url: `${url}?file=${fileCount}` } : resolved;
}

/** The parts of Jest's runtime that the framework calls. */
const nodeRuntime = {
  requireInternalModule(path) {
    // The framework keeps a file's tests in its module.
    delete require.cache[path];
    return require(path);
  },
  requireModule: require,
  unstable_shouldLoadAsEsm: () => true,
  unstable_importModule: (path) => import(pathToFileURL(path).href),
  setGlobalsForRuntime() {},
  enterTestCode() {},
  leaveTestCode() {},
};

/** Returns a function that restores the global variables. New ones stay, because a shared package may have added them. */
function saveGlobals() {
  const saved = Object.getOwnPropertyDescriptors(globalThis);
  return () => {
    delete globalThis[Symbol.for("EVENT_HANDLERS")];
    Object.defineProperties(globalThis, saved);
  };
}

module.exports = async (globalConfig, config, environment, runtime, path, report) => {
  // Coverage is counted by the sandbox, and watch mode must see the changed modules.
  const { collectCoverage, watch, watchAll } = globalConfig;
  if (collectCoverage || watch || watchAll || SANDBOX_PATTERN.test(readFileSync(path)))
    return runWithCircus(globalConfig, config, environment, runtime, path, report);
  fileCount++;
  const hooks = registerHooks({ resolve });
  const restoreGlobals = saveGlobals();
  const { exitCode } = process;
  globalThis.console = environment.global.console;
  const mocker = new ModuleMocker(globalThis);
  globalThis.jest = Object.fromEntries(
    SPY_METHODS.map((method) => [method, mocker[method].bind(mocker)]),
  );
  try {
    const node = { global: globalThis };
    return await runWithCircus(globalConfig, config, node, nodeRuntime, path, report);
  } finally {
    mocker.restoreAllMocks();
    hooks.deregister();
    restoreGlobals();
    process.exitCode = exitCode;
  }
};
