/**
 * Keeps this import path working for existing code. New code imports `#backbone/contracts`. This file is not part of
 * the library.
 */
export * from "../contracts/schema/paging.ts";
