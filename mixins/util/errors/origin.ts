/**
 * Where an error arose. A reset socket or a code 503 is an outage only if it comes from the backbone's own client or from a
 * call. What a program's own code throws is its failure, whatever the code.
 */
import { AppError } from "./errors.ts";

const origins = new WeakMap<object, "backbone" | "program">();

/** The first note stays, because an error passes the program's code on its way up. */
function note(error: unknown, origin: "backbone" | "program"): never {
  if (typeof error === "object" && error !== null && !origins.has(error))
    origins.set(error, origin);
  throw error;
}

export const rethrowFromBackbone = (error: unknown): never => note(error, "backbone");

/** A declared error, such as UnavailableError, says itself what it means. */
export const rethrowFromProgram = (error: unknown): never =>
  note(error, error instanceof AppError ? "backbone" : "program");

export const isFromProgram = (error: unknown): boolean =>
  origins.get(error as object) === "program";
