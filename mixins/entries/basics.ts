/** The entry point `/basics`, with errors and ids for a service's actions. Don't add new exports here. */

export { checkVersion } from "../util/errors/check-version.ts";
export { conflict, NotFoundError, notFound } from "../util/errors/errors.ts";
export { newId } from "../util/values/ids.ts";

// Deprecated exports of earlier releases.

export * from "../compat/basics.ts";
