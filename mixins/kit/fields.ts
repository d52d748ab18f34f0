/** For domains that import this path; new ones use `#shared/fields`. It is no part of the library. */
export * from "../../services/shared/fields.ts";
