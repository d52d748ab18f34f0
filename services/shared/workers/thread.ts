/** The entry point of a worker thread. For each task, it imports the task's module and calls the named export. */
import { AppError } from "#backbone/basics";
import { type Outcome, restoreBuffer, type Task } from "./messages.ts";

export default async function run({ module, name, parameters }: Task): Promise<Outcome> {
  try {
    return {
      value: await (await import(module))[name](...parameters.map(restoreBuffer)),
    };
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    // An AppError is returned as plain data, because a thrown error would reach the main thread without its status,
    // code and data.
    const { name, message, status, code, data } = error;
    return { refusal: { name, message, status, code, data } };
  }
}
