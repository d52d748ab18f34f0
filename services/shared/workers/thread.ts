/** What a thread of the pool does with a task. */
import { AppError } from "#backbone/basics";
import { type Outcome, received, type Task } from "./messages.ts";

export default async function run({ module, name, parameters }: Task): Promise<Outcome> {
  try {
    return { value: await (await import(module))[name](...parameters.map(received)) };
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    // A thrown error would arrive without its status, code and data.
    const { name, message, status, code, data } = error;
    return { refusal: { name, message, status, code, data } };
  }
}
