/**
 * Helpers for errors, ids, times and strings. This module loads no database driver, so worker threads and scripts can
 * import it.
 */

export { checkVersion } from "../util/errors/check-version.ts";
export {
  AppError,
  at,
  conflict,
  type ErrorData,
  errorsOf,
  type FieldError,
  ForbiddenError,
  failure,
  forbidden,
  InvalidInputError,
  invalid,
  MalformedUploadError,
  NotFoundError,
  notFound,
  OverloadedError,
  RateLimitedError,
  rateLimited,
  tooLarge,
  UnauthenticatedError,
  UnavailableError,
  unauthenticated,
  unavailable,
  VersionMismatchError,
} from "../util/errors/errors.ts";
export {
  isHost,
  isUrl,
  parseHostPattern,
  parseOrigin,
} from "../util/servers/web-address.ts";
export { backOff } from "../util/time/back-off.ts";
export { CHUNK_SIZE, inChunks, inPages } from "../util/time/chunks.ts";
export {
  type Clock,
  DAY_MS,
  DAY_S,
  earlier,
  HOUR_MS,
  later,
  MINUTE_MS,
} from "../util/time/clock.ts";
export { withTimeout } from "../util/time/in-time.ts";
export { canonicalJson } from "../util/values/canonical.ts";
export { computeEditDistance } from "../util/values/edit-distance.ts";
export { escapeRegExp } from "../util/values/escape-regexp.ts";
export { characterStart, excerpt } from "../util/values/excerpt.ts";
export { getField } from "../util/values/get-field.ts";
export { canonicalIds, firstIdAt, isId, newId, UUID } from "../util/values/ids.ts";
export { buildRecord, typedKeys } from "../util/values/records.ts";
export {
  checkNotBlank,
  checkSingleLine,
  checkSurrogates,
  createTrimmer,
  normalizeLine,
} from "../util/values/text.ts";
