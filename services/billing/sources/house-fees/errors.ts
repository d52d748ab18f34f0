import { at, conflict, invalid } from "#backbone/basics";
import { formatFixedPoint } from "../../documents/basics/decimals.ts";

export const PeriodUnknownError = invalid(
  "PERIOD_UNKNOWN",
  (interval: string, example: string, _path: string) =>
    `The plan is charged every ${interval}: name a period as ${example}.`,
  (interval, example, path) => at(path, `must be a ${interval}, as ${example}`),
);
export const AmountMissingError = invalid(
  "PLAN_AMOUNT_MISSING",
  "Say which amount holds from that period on.",
  at("/amount", "is required with amountFrom"),
);
export const PlanNotDueError = invalid(
  "PLAN_NOT_DUE",
  (from: string, to: string | null) =>
    `The plan is charged from ${from}${to === null ? " on" : ` to ${to}`}; the period has no day of that.`,
  at("/period", "is before or after the plan"),
);
export const PlanWithoutUnitsError = conflict(
  "PLAN_WITHOUT_UNITS",
  "The building has no units that could be charged. Add them first.",
);
/** The units' shares don't add up to 100 %. `sum` is their total in basis points. */
export const SharesNotWholeError = conflict(
  "SHARES_NOT_WHOLE",
  (sum: number) =>
    `The shares of all units add up to ${formatFixedPoint(sum, 2)} %, not to 100 %. Correct the shares of the fee units.`,
);
type Units = readonly { unitId: string; name: string }[];
const MAX_LISTED_UNITS = 100;
const toConflictDetails = (_firstUnit: string, units: Units) => ({
  conflicts: units
    .slice(0, MAX_LISTED_UNITS)
    .map(({ unitId, name }) => ({ unitId, unitName: name })),
});
export const ShareMissingError = conflict(
  "SHARE_MISSING",
  (unit: string, _units: Units) =>
    `The plan is charged by shares, and ${unit} has none. Give every unit its share, or its own amount.`,
  toConflictDetails,
);
export const AreaMissingError = conflict(
  "AREA_MISSING",
  (unit: string, _units: Units) =>
    `The plan is charged by the square metre, and the area of ${unit} is not set. Give every unit its area, or its own amount.`,
  toConflictDetails,
);
export const HoldersOverlapError = invalid(
  "HOLDERS_OVERLAP",
  (_index: number, day: string) =>
    `Two people of a unit would pay for the same day, ${day}. End the one before the other begins.`,
  (index, day) => at(`/units/${index}/holders`, `have a day in common: ${day}`),
);
export const HolderUnknownError = invalid(
  "HOLDER_UNKNOWN",
  (_path: string) =>
    "isSamePerson needs the id of one of the unit's payers. To undo a sale, first send the earlier name.",
  (path) => at(`${path}/id`, "is no payer of the unit"),
);
export const HolderUnclearError = invalid(
  "HOLDER_UNCLEAR",
  (_path: string) =>
    "Is this the same payer? Send isSamePerson: true for a corrected name, or false for a sale or a move.",
  (path) =>
    at(`${path}/isSamePerson`, "is required with another name and a later first day"),
);
export const RelationUnclearError = invalid(
  "RELATION_UNCLEAR",
  (_path: string) =>
    "Whose fees does this payer pay? The building has plans for owners and for tenants, so send the relation owner or tenant.",
  (path) => at(`${path}/relation`, "is required"),
);
export const UnitUnknownError = invalid(
  "FEE_UNIT_UNKNOWN",
  (_index: number) => "This is no unit of the building.",
  (index) => at(`/units/${index}/unitId`, "is no unit of the building"),
);
export const RunOutdatedError = conflict(
  "RUN_OUTDATED",
  (drafts: number) =>
    `The plan, the units or their payers have changed, and the preview differs from ${drafts} of the drafts. Nothing was issued. Redraft the run, or discard it.`,
);
export const RunBusyError = conflict(
  "RUN_BUSY",
  (status: string) =>
    `The run is still ${status} its invoices. Try again when it has finished.`,
);
export const RunIssuedError = conflict(
  "RUN_ISSUED",
  "The run is issued and has no drafts. Credit it to take its invoices back.",
);
export const RunImportedError = conflict(
  "RUN_IMPORTED",
  "Imported charges have no plan to draft them from. Discard the run, and import the corrected file.",
);
export const NoteAnswerInvalidError = invalid(
  "NOTE_ANSWER_INVALID",
  (_openNotes: readonly object[]) =>
    "Say how much of each credit note is a discount. discounts must name every credit note that the preview lists in notes, once and with at most the note's amount.",
  (conflicts) => ({ conflicts }),
);
