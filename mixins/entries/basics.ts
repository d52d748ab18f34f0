/** Errors and ids for a service's actions. This entry gets nothing new. */

export { checkVersion } from "../util/errors/check-version.ts";
export { conflict, NotFoundError, notFound } from "../util/errors/errors.ts";
export { newId } from "../util/values/ids.ts";

// Deprecated exports of earlier releases.

export * from "../compat/basics.ts";
