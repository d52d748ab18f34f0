/**
 * Keeps this import path working for existing code. New code imports `#shared/actor`. This file is not part of the
 * library.
 */
export * from "../../services/shared/actor.ts";
