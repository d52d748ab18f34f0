/** For domains that import this path; new ones use `#shared/actor`. It is no part of the library. */
export * from "../../services/shared/actor.ts";
