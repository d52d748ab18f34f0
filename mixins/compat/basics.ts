/** What earlier releases exported from the entry `/basics`. These names keep working, and nothing is added here. */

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
  /** @deprecated */ hostPatternOf,
  /** @deprecated */ isHost,
  /** @deprecated */ isUrl,
  /** @deprecated */ originOf,
} from "../util/servers/web-address.ts";
export { /** @deprecated */ backOff } from "../util/time/back-off.ts";
export {
  /** @deprecated */ type Clock,
  /** @deprecated */ DAY_MS,
  /** @deprecated */ DAY_S,
  /** @deprecated */ earlier,
  /** @deprecated */ HOUR_MS,
  /** @deprecated */ later,
  /** @deprecated */ MINUTE_MS,
} from "../util/time/clock.ts";
export { /** @deprecated */ inTime } from "../util/time/in-time.ts";
export {
  /** @deprecated */ inPieces,
  /** @deprecated */ PIECE,
} from "../util/time/turns.ts";
export { /** @deprecated */ canonicalJson } from "../util/values/canonical.ts";
export {
  /** @deprecated */ characterStart,
  /** @deprecated */ excerpt,
} from "../util/values/excerpt.ts";
export {
  /** @deprecated */ canonicalIds,
  /** @deprecated */ firstIdAt,
  /** @deprecated */ isId,
  /** @deprecated */ UUID,
} from "../util/values/ids.ts";
export { /** @deprecated */ partOf } from "../util/values/part-of.ts";
export {
  /** @deprecated */ namesOf,
  /** @deprecated */ tableOf,
} from "../util/values/tables.ts";
export {
  /** @deprecated */ blankFault,
  /** @deprecated */ lineFault,
  /** @deprecated */ surrogateFault,
  /** @deprecated */ tidyLine,
  /** @deprecated */ trimmer,
} from "../util/values/text.ts";
