/** The messages that the worker pool and its threads send each other. */
import type { AppError } from "#backbone/basics";

export interface Task {
  /** The URL of the module that exports the function to run. */
  module: string;
  name: string;
  parameters: unknown[];
}

export type Outcome =
  | { value: unknown }
  | { refusal: Pick<AppError, "name" | "message" | "status" | "code" | "data"> };

/**
 * Converts a Uint8Array back to a Buffer, and returns other values unchanged. A Buffer that is sent to another thread
 * arrives there as a plain Uint8Array.
 */
export const restoreBuffer = (value: unknown): unknown =>
  value instanceof Uint8Array
    ? Buffer.from(value.buffer, value.byteOffset, value.length)
    : value;
