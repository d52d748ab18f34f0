/** The async hook that tells a function's code from that of others. */
import { setImmediate as turn } from "node:timers/promises";
import { expect, it } from "@jest/globals";

// A copy of its own, because brokers of other test files may use the shared one.
const { runAsTask, unwatchRunningCode, watchRunningCode } = await import(
  "../../mixins/compat/restore-input/run-as-task.ts?own"
);

it("is on until its last user stops, and for a task without any", async () => {
  let resumes = 0;
  const task = { hasEnded: false, resume: () => resumes++, suspend() {} };
  const isHeard = async (meanwhile) => {
    const { promise, resolve } = Promise.withResolvers();
    const ending = runAsTask(task, () => promise.then(() => resumes));
    await turn();
    meanwhile();
    await turn();
    const before = resumes;
    resolve();
    return (await ending) > before;
  };
  const [one, other] = [{}, {}];
  watchRunningCode(one);
  watchRunningCode(other);
  expect(await isHeard(() => unwatchRunningCode(one))).toBe(true);
  expect(await isHeard(() => unwatchRunningCode(other))).toBe(false);
  expect(await isHeard(() => {})).toBe(true);
  unwatchRunningCode(one);
});
