/** The releases whose tests and whose library can run beside today's code, with their last commits. */
export const COMMITS = new Map([
  ["1.1.0", "f67b73e2"],
  ["1.2.0", "4b202e73"],
  ["1.3.0", "c0c2a902"],
  ["1.4.0", "79d39ae5"],
  ["1.5.0", "0749da82"],
]);
