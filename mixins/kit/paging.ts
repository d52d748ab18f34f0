/** For domains that import this path; new ones use `#backbone/contracts`. It is no part of the library. */
export * from "../contracts/schema/paging.ts";
