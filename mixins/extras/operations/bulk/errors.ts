/** The errors of bulk operations on dead letters. */
import {
  at,
  conflict,
  invalid,
  notFound,
  unavailable,
} from "../../../base/util/errors/errors.ts";

export const BulkNotFoundError = notFound(
  "BULK_NOT_FOUND",
  (id: string) => `The bulk operation ${id} was not found.`,
);

/** The parameters that select the dead letters are missing or contradict each other. */
export const SelectionError = invalid(
  "SELECTION_INVALID",
  (message: string, _path?: string) => message,
  (message, path = "/filter") => at(path, message),
);

/** No dead letter matches the filter. */
export const NothingSelectedError = invalid(
  "NOTHING_SELECTED",
  (status: string, filter: object) =>
    `No dead letter that is ${status} matches ${describeFilter(filter)}. Check the groups.`,
  at("/filter", "matches nothing"),
);

const describeFilter = (filter: object): string =>
  Object.entries(filter)
    .map(([name, value]) => `${name} ${String(value)}`)
    .join(", ");

/** The bulk operation's status does not allow the command, for example because the operation has ended. */
export const BulkStateError = conflict(
  "BULK_STATE",
  (message: string, _status: string) => message,
  (_message, status) => ({ status }),
);

/** The services that responded have no matching dead letters, but some other services did not respond. */
export const OwnersUnavailableError = unavailable(
  "OWNERS_AWAY",
  (unavailableServices: readonly string[]) =>
    `No matching dead letters in the services that answered; ${unavailableServices.join(", ")} did not. Try again when they are available.`,
  { tellReason: true },
);
