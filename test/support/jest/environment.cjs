/**
 * The Jest environment. Tests run in Node's own global context (see runtime.cjs), so it binds mocks and fake timers to
 * that context instead of Jest's sandbox.
 */
const { ModernFakeTimers } = require("@jest/fake-timers");
const { TestEnvironment } = require("jest-environment-node");
const { ModuleMocker } = require("jest-mock");
const { measureFile } = require("../../../scripts/testing/costs.ts");

module.exports = class NativeEnvironment extends TestEnvironment {
  #recordCost;

  constructor(config, context) {
    super(config, context);
    this.#recordCost = measureFile(context.testPath);
    this.moduleMocker = new ModuleMocker(globalThis);
    this.fakeTimersModern = new ModernFakeTimers({
      config: config.projectConfig,
      global: globalThis,
    });
  }

  async setup() {
    await super.setup();
    this.handleTestEvent = (await import("../server-errors.ts")).failOnServerErrors;
  }

  async teardown() {
    await super.teardown();
    this.#recordCost();
  }
};
