/** For domains that import this path; new ones use `#shared/domain/domain`. It is no part of the library. */
export * from "../../services/shared/domain/domain.ts";
