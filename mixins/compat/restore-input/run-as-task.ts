/**
 * Tells when the code of a task begins and ends to run, whatever it has waited for. Node calls the hook around every callback
 * and after every `await`, and the async context says whose code that is.
 */
import { AsyncLocalStorage, createHook } from "node:async_hooks";

export interface Task {
  /** The code of others has run last, and its own code follows. */
  resume(): void;
  /** Its own code has run last, and that of others follows. Neither method may throw, because an error in a hook ends the process. */
  suspend?(): void;
  readonly hasEnded: boolean;
}

/** A task, and those that have begun it. */
type Tasks = readonly Task[] | undefined;

const storage = new AsyncLocalStorage<Tasks>();
/** Callbacks can run inside each other. */
const stack: Tasks[] = [];
/** Stays between two callbacks, because the next one is often of the same task. */
let current: Tasks;
const users = new Set<object>();

const hook = createHook({
  before: () => enter(storage.getStore()),
  after() {
    stack.pop();
    if (stack.length > 0) switchTo(stack.at(-1));
  },
});

/** Call it long before the first task, because the hook does not hear of an `await` that has begun earlier. */
export function watchRunningCode(user: object): void {
  users.add(user);
  hook.enable();
}

/** Jest loads the library anew for each test file, and would keep every copy whose hook is on. */
export function unwatchRunningCode(user: object): void {
  users.delete(user);
  if (users.size > 0) return;
  hook.disable();
  stack.length = 0;
  switchTo(undefined);
}

/** Runs `work`, and all that it causes, as the code of the task. */
export function runAsTask<R>(task: Task, work: () => R): R {
  // A broker that does not run can have transactions too.
  if (users.size === 0) hook.enable();
  const outer = storage.getStore()?.filter(({ hasEnded }) => !hasEnded) ?? [];
  const tasks = [...outer, task];
  enter(tasks);
  try {
    return storage.run(tasks, work);
  } finally {
    stack.pop();
    switchTo(stack.at(-1));
  }
}

function enter(tasks: Tasks): void {
  stack.push(tasks);
  switchTo(tasks);
}

function switchTo(tasks: Tasks): void {
  if (tasks === current) return;
  const left = current;
  current = tasks;
  if (left) for (const task of left.toReversed()) if (!task.hasEnded) task.suspend?.();
  if (tasks) for (const task of tasks) if (!task.hasEnded) task.resume();
}

/** The tasks whose code this is. */
export const listRunningTasks = (): readonly Task[] => storage.getStore() ?? [];
