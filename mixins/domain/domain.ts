/**
 * Keeps this import path working for existing code. New code imports `#shared/domain/domain`. This file is not part of
 * the library.
 */
export * from "../../services/shared/domain/domain.ts";
