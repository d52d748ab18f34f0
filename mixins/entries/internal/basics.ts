/**
 * Helpers for errors, ids, times and strings. This module loads no database driver, so worker threads and scripts can
 * import it.
 */

export { checkVersion } from "../../base/util/errors/check-version.ts";
export {
  AppError,
  at,
  ConflictError,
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
} from "../../base/util/errors/errors.ts";
export {
  isHost,
  isUrl,
  parseHostPattern,
  parseOrigin,
} from "../../base/util/servers/web-address.ts";
export { backOff } from "../../base/util/time/back-off.ts";
export { CHUNK_SIZE, inChunks, inPages } from "../../base/util/time/chunks.ts";
export {
  type Clock,
  DAY_MS,
  DAY_S,
  earlier,
  HOUR_MS,
  later,
  MINUTE_MS,
} from "../../base/util/time/clock.ts";
export { withTimeout } from "../../base/util/time/in-time.ts";
export { canonicalJson } from "../../base/util/values/canonical.ts";
export { computeEditDistance } from "../../base/util/values/edit-distance.ts";
export { escapeRegExp } from "../../base/util/values/escape-regexp.ts";
export { characterStart, excerpt } from "../../base/util/values/excerpt.ts";
export { getField } from "../../base/util/values/get-field.ts";
export {
  canonicalIds,
  firstIdAt,
  isId,
  newId,
  UUID,
} from "../../base/util/values/ids.ts";
export { buildRecord, typedKeys } from "../../base/util/values/records.ts";
export {
  checkNotBlank,
  checkSingleLine,
  checkSurrogates,
  createTrimmer,
  normalizeLine,
} from "../../base/util/values/text.ts";
