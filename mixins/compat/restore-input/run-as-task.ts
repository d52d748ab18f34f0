/**
 * Notifies a task whenever its code starts or stops running, across callbacks and `await`. Node calls an async hook
 * around every callback and after every `await`, and an AsyncLocalStorage tells which task that code belongs to.
 */
import { AsyncLocalStorage, createHook } from "node:async_hooks";

export interface Task {
  /**
   * Called when the task's code is about to run after other code. It must not throw, because an error in an async hook
   * ends the process.
   */
  resume(): void;
  /**
   * Called when other code is about to run after the task's code. It must not throw, because an error in an async hook
   * ends the process.
   */
  suspend?(): void;
  readonly hasEnded: boolean;
}

/** A task together with the tasks inside which it was started, outermost first. */
type Tasks = readonly Task[] | undefined;

const storage = new AsyncLocalStorage<Tasks>();
/** The tasks of the callbacks that are executing. It is a stack, because a callback can run inside another callback. */
const stack: Tasks[] = [];
/**
 * The tasks whose code has run last. The value is kept after a callback ends, because the next callback often belongs
 * to the same tasks.
 */
let currentTasks: Tasks;
const hookUsers = new Set<object>();

const hook = createHook({
  before: () => enter(storage.getStore()),
  after() {
    stack.pop();
    if (stack.length > 0) switchTo(stack.at(-1));
  },
});

/**
 * Enables the async hook. Call it long before the first task, because the hook misses any `await` that began while the
 * hook was disabled.
 */
export function watchRunningCode(hookUser: object): void {
  hookUsers.add(hookUser);
  hook.enable();
}

/**
 * Disables the async hook when its last user has left. Otherwise Jest, which loads the library again for each test
 * file, would keep every copy in memory.
 */
export function unwatchRunningCode(hookUser: object): void {
  hookUsers.delete(hookUser);
  if (hookUsers.size > 0) return;
  hook.disable();
  stack.length = 0;
  switchTo(undefined);
}

/** Runs `work`, and treats it and all asynchronous code that it starts as code of `task`. */
export function runAsTask<R>(task: Task, work: () => R): R {
  // The hook is enabled here too, because a broker that has not been started can also run transactions.
  if (hookUsers.size === 0) hook.enable();
  const outerTasks = storage.getStore()?.filter(({ hasEnded }) => !hasEnded) ?? [];
  const tasks = [...outerTasks, task];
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
  if (tasks === currentTasks) return;
  const previousTasks = currentTasks;
  currentTasks = tasks;
  if (previousTasks)
    for (const task of previousTasks.toReversed()) if (!task.hasEnded) task.suspend?.();
  if (tasks) for (const task of tasks) if (!task.hasEnded) task.resume();
}

/** Returns the tasks that the calling code belongs to. */
export const listRunningTasks = (): readonly Task[] => storage.getStore() ?? [];
