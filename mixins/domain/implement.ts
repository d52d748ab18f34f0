/**
 * Keeps this import path working for existing code. New code imports `#shared/domain/implement`. This file is not part
 * of the library.
 */
export * from "../../services/shared/domain/implement.ts";
