/**
 * Deprecated exports of the entry point `/basics`. They keep code for earlier releases working. Don't add new names
 * here.
 */

export {
  /** @deprecated */ AppError,
  /** @deprecated */ at,
  /** @deprecated */ type ErrorData,
  /** @deprecated */ errorsOf,
  /** @deprecated */ type FieldError,
  /** @deprecated */ ForbiddenError,
  /** @deprecated */ failure,
  /** @deprecated */ forbidden,
  /** @deprecated */ InvalidInputError,
  /** @deprecated */ invalid,
  /** @deprecated */ MalformedUploadError,
  /** @deprecated */ RateLimitedError,
  /** @deprecated */ rateLimited,
  /** @deprecated */ tooLarge,
  /** @deprecated */ UnauthenticatedError,
  /** @deprecated */ UnavailableError,
  /** @deprecated */ unauthenticated,
  /** @deprecated */ unavailable,
  /** @deprecated */ VersionMismatchError,
} from "../util/errors/errors.ts";
export {
  /** @deprecated */ isHost,
  /** @deprecated */ isUrl,
  /** @deprecated */ parseHostPattern as hostPatternOf,
  /** @deprecated */ parseOrigin as originOf,
} from "../util/servers/web-address.ts";
export { /** @deprecated */ backOff } from "../util/time/back-off.ts";
export {
  /** @deprecated */ CHUNK_SIZE as PIECE,
  /** @deprecated */ inChunks as inPieces,
} from "../util/time/chunks.ts";
export {
  /** @deprecated */ type Clock,
  /** @deprecated */ DAY_MS,
  /** @deprecated */ DAY_S,
  /** @deprecated */ earlier,
  /** @deprecated */ HOUR_MS,
  /** @deprecated */ later,
  /** @deprecated */ MINUTE_MS,
} from "../util/time/clock.ts";
export { /** @deprecated */ withTimeout as inTime } from "../util/time/in-time.ts";
export { /** @deprecated */ canonicalJson } from "../util/values/canonical.ts";
export {
  /** @deprecated */ characterStart,
  /** @deprecated */ excerpt,
} from "../util/values/excerpt.ts";
export { /** @deprecated */ getField as partOf } from "../util/values/get-field.ts";
export {
  /** @deprecated */ canonicalIds,
  /** @deprecated */ firstIdAt,
  /** @deprecated */ isId,
  /** @deprecated */ UUID,
} from "../util/values/ids.ts";
export {
  /** @deprecated */ buildRecord as tableOf,
  /** @deprecated */ typedKeys as namesOf,
} from "../util/values/records.ts";
export {
  /** @deprecated */ checkNotBlank as blankFault,
  /** @deprecated */ checkSingleLine as lineFault,
  /** @deprecated */ checkSurrogates as surrogateFault,
  /** @deprecated */ createTrimmer as trimmer,
  /** @deprecated */ normalizeLine as tidyLine,
} from "../util/values/text.ts";
