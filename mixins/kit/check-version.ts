/**
 * Keeps this import path working for existing code. New code imports `#backbone/basics`. This file is not part of the
 * library.
 */
export * from "../util/errors/check-version.ts";
