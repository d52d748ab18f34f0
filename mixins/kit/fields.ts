/**
 * Keeps this import path working for existing code. New code imports `#shared/fields`. This file is not part of the
 * library.
 */
export * from "../../services/shared/fields.ts";
