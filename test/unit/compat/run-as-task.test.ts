/** Tests the async hook that tracks which task's code is currently running. */
import { setImmediate as turn } from "node:timers/promises";
import { expect, it } from "@jest/globals";

// Imports a separate copy of the module, because brokers from other test files may use the shared one.
const { runAsTask, unwatchRunningCode, watchRunningCode } = await import(
  "../../../mixins/compat/restore-input/run-as-task.ts?own"
);

it("the async hook stays enabled until its last user unregisters, and is enabled again by a new task", async () => {
  let resumes = 0;
  const task = { hasEnded: false, resume: () => resumes++, suspend() {} };
  const isResumeTracked = async (meanwhile) => {
    const { promise, resolve } = Promise.withResolvers();
    const ending = runAsTask(task, () => promise.then(() => resumes));
    await turn();
    meanwhile();
    await turn();
    const before = resumes;
    resolve();
    return (await ending) > before;
  };
  const [firstUser, secondUser] = [{}, {}];
  watchRunningCode(firstUser);
  watchRunningCode(secondUser);
  expect(await isResumeTracked(() => unwatchRunningCode(firstUser))).toBe(true);
  expect(await isResumeTracked(() => unwatchRunningCode(secondUser))).toBe(false);
  expect(await isResumeTracked(() => {})).toBe(true);
  unwatchRunningCode(firstUser);
});
