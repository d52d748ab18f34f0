/** For domains that import this path; new ones use `#backbone/basics`. It is no part of the library. */
export * from "../util/errors/check-version.ts";
