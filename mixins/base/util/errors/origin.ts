/**
 * Records whether an error came from the library (`backbone`) or from the application's own code (`program`). A closed
 * socket or a code 503 counts as an outage only if it comes from the library's MongoDB client or from a call to a
 * service. If the application's own code throws the same error, it is an ordinary failure.
 */
import { AppError } from "./errors.ts";

const origins = new WeakMap<object, "backbone" | "program">();

/**
 * Records the error's origin, and throws the error. An origin that is already recorded is kept, because an error from
 * the library also passes through the application's code on its way up.
 */
function markAndThrow(error: unknown, origin: "backbone" | "program"): never {
  if (typeof error === "object" && error !== null && !origins.has(error))
    origins.set(error, origin);
  throw error;
}

export const rethrowFromBackbone = (error: unknown): never =>
  markAndThrow(error, "backbone");

/**
 * Rethrows an error from the application's code, and marks it so that it is not mistaken for an outage of MongoDB or a
 * service. An AppError is marked as the library's (`backbone`) instead, so that the application can report an outage on
 * purpose by throwing an UnavailableError.
 */
export const rethrowFromApplication = (error: unknown): never =>
  markAndThrow(error, error instanceof AppError ? "backbone" : "program");

export const isFromApplication = (error: unknown): boolean =>
  origins.get(error as object) === "program";
