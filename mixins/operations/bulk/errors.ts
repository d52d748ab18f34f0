/** Errors of bulk operations. */
import {
  at,
  conflict,
  invalid,
  notFound,
  unavailable,
} from "../../util/errors/errors.ts";

export const BulkNotFoundError = notFound(
  "BULK_NOT_FOUND",
  (id: string) => `The bulk operation ${id} was not found.`,
);

/** The selection is empty, ambiguous or unlimited. */
export const SelectionError = invalid(
  "SELECTION_INVALID",
  (message: string, _path?: string) => message,
  (message, path = "/filter") => at(path, message),
);

/** No letter matches. */
export const NothingSelectedError = invalid(
  "NOTHING_SELECTED",
  (status: string, filter: object) =>
    `No dead letter that is ${status} matches ${named(filter)}. Check the groups.`,
  at("/filter", "matches nothing"),
);

const named = (filter: object): string =>
  Object.entries(filter)
    .map(([name, value]) => `${name} ${String(value)}`)
    .join(", ");

/** The operation has ended, or is being stopped. */
export const BulkStateError = conflict(
  "BULK_STATE",
  (message: string, _status: string) => message,
  (_message, status) => ({ status }),
);

/** Some services did not answer, and the others have no matching letters. */
export const OwnersUnavailableError = unavailable(
  "OWNERS_AWAY",
  (away: readonly string[]) =>
    `No matching dead letters in the services that answered; ${away.join(", ")} did not. Try again when they are available.`,
  { tellReason: true },
);
