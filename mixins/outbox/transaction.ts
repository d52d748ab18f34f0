/** For domains that import this path; new ones use `#backbone`. It is no part of the library. */
export type { Tx } from "./tx.ts";
