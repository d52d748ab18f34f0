/** Errors, ids, times and texts. It loads no driver, so worker threads and scripts can use it. */

export { checkVersion } from "../errors/check-version.ts";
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
  RateLimitedError,
  rateLimited,
  tooLarge,
  UnauthenticatedError,
  UnavailableError,
  unauthenticated,
  unavailable,
  VersionMismatchError,
} from "../errors/errors.ts";
export { hostPatternOf, isHost, isUrl, originOf } from "../servers/web-address.ts";
export { backOff } from "../time/back-off.ts";
export {
  type Clock,
  DAY_MS,
  DAY_S,
  earlier,
  HOUR_MS,
  later,
  MINUTE_MS,
} from "../time/clock.ts";
export { inTime } from "../time/in-time.ts";
export { inPieces, PIECE } from "../time/turns.ts";
export { canonicalJson } from "../values/canonical.ts";
export { characterStart, excerpt } from "../values/excerpt.ts";
export { canonicalIds, firstIdAt, isId, newId, UUID } from "../values/ids.ts";
export { partOf } from "../values/part-of.ts";
export { namesOf, tableOf } from "../values/tables.ts";
export {
  blankFault,
  lineFault,
  surrogateFault,
  tidyLine,
  trimmer,
} from "../values/text.ts";
