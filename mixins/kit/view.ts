/** For domains that import this path; new ones use `#shared/view`. It is no part of the library. */
export * from "../../services/shared/view.ts";
