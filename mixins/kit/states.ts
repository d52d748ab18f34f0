/** For domains that import this path; new ones use `#shared/states`. It is no part of the library. */
export * from "../../services/shared/states.ts";
