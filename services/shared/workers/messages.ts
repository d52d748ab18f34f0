/** What the pool and its threads send each other. */
import type { AppError } from "#backbone/basics";

export interface Task {
  /** URL of the module. */
  module: string;
  name: string;
  parameters: unknown[];
}

export type Outcome =
  | { value: unknown }
  | { refusal: Pick<AppError, "name" | "message" | "status" | "code" | "data"> };

/** A Buffer arrives in another thread as a plain Uint8Array. */
export const received = (value: unknown): unknown =>
  value instanceof Uint8Array
    ? Buffer.from(value.buffer, value.byteOffset, value.length)
    : value;
