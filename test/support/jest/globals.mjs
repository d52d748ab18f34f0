/**
 * Replaces `@jest/globals`. Each export forwards to the global of the currently running test file, because imported
 * modules stay loaded across test files.
 */
const forward = (name) =>
  new Proxy(() => {}, {
    apply: (_target, _this, args) => globalThis[name](...args),
    get: (_target, key) => globalThis[name][key],
  });

export const afterAll = forward("afterAll");
export const afterEach = forward("afterEach");
export const beforeAll = forward("beforeAll");
export const beforeEach = forward("beforeEach");
export const describe = forward("describe");
export const expect = forward("expect");
export const it = forward("it");
export const jest = forward("jest");
export const test = forward("test");
