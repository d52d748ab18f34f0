/**
 * Keeps this import path working for existing code. New code imports `#backbone`. This file is not part of the library.
 */
export type { Tx } from "./tx.ts";
