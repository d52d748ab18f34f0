/**
 * Keeps this import path working for existing code. New code imports `#shared/states`. This file is not part of the
 * library.
 */
export * from "../../services/shared/states.ts";
