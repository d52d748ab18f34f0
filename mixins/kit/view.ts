/**
 * Keeps this import path working for existing code. New code imports `#shared/view`. This file is not part of the
 * library.
 */
export * from "../../services/shared/view.ts";
