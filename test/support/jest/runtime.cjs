/**
 * Jest's runtime, with Node's module loader instead of Jest's own.
 *
 * Jest loads every module again for each test file, which took a third of the processor time of an end-to-end test. Here a
 * worker loads a module once. Test files therefore share the state of modules, and modules can't be mocked.
 */
const { registerHooks } = require("node:module");
const { pathToFileURL } = require("node:url");
const Runtime = require("jest-runtime").default;
const { shouldInstrument } = require("@jest/transform");
const { startCoverage, takeCoverage } = require("./coverage.cjs");

const globalsUrl = pathToFileURL(require.resolve("./globals.mjs")).href;
registerHooks({
  resolve: (specifier, context, next) =>
    specifier === "@jest/globals"
      ? { url: globalsUrl, shortCircuit: true }
      : next(specifier, context),
});

/**
 * The methods of `jest` that need Jest's own module loader. They are replaced by functions that throw, because they
 * would silently do nothing.
 */
const MODULE_MOCKS = [
  "mock",
  "doMock",
  "setMock",
  "unstable_mockModule",
  "resetModules",
  "isolateModules",
  "isolateModulesAsync",
];

module.exports = class NativeRuntime extends Runtime {
  #testPath;
  #isCovered;
  #coverage = [];

  constructor(...args) {
    super(...args);
    const [config, , , , , coverageOptions, testPath] = args;
    this.#testPath = testPath;
    this.#isCovered = ({ url }) => shouldInstrument(url, coverageOptions, config);
  }

  unstable_shouldLoadAsEsm() {
    return true;
  }

  async unstable_importModule(path) {
    return import(pathToFileURL(path).href);
  }

  /** Reloads jest-circus for each test file, because it keeps a file's tests in its module state and in a global. */
  requireInternalModule(path) {
    delete require.cache[path];
    delete globalThis[Symbol.for("EVENT_HANDLERS")];
    return require(path);
  }

  /** Makes the running file's `it`, `expect`, `jest` and so on global, where globals.mjs finds them too. */
  setGlobalsForRuntime(globals) {
    const jest = this.jestGlobals.jestObjectFor(this.#testPath);
    for (const name of MODULE_MOCKS)
      jest[name] = () => {
        throw new Error(
          `jest.${name} is not available, because test files share their modules. Pass a jest.fn() in, or use jest.spyOn.`,
        );
      };
    Object.assign(globalThis, globals, { jest });
  }

  collectV8Coverage() {
    return startCoverage();
  }

  async stopCollectingV8Coverage() {
    this.#coverage = (await takeCoverage()).filter(this.#isCovered);
  }

  getAllV8CoverageInfoCopy() {
    return this.#coverage.map((result) => ({ result }));
  }
};
