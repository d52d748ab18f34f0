import { at, conflict, type FieldError, invalid, rateLimited } from "#backbone/basics";
import { legalText, type StateOf } from "#shared/states";
import { residencyStates } from "./states.ts";

type ResidencyStatus = StateOf<typeof residencyStates>;

export const CodeInvalidError = invalid(
  "CODE_INVALID",
  "This code does not exist or was revoked. Check its spelling, or ask the manager for a new one.",
  at("/code", "is invalid"),
);
export const CodeExpiredError = invalid(
  "CODE_EXPIRED",
  "This code has expired. Ask the manager for a new one.",
  at("/code", "has expired"),
);
export const CodeUsedUpError = invalid(
  "CODE_USED_UP",
  "This code has already been used the maximum number of times. Ask the manager for a new one.",
  at("/code", "can't be used again"),
);
export const PersonalCodeError = invalid(
  "PERSONAL_CODE_OPTIONS",
  "A personal code works once, with the unit and relation of its contact. Omit `unitIds`, `relation` and `maxUses`.",
);
export const TooManyCodesError = rateLimited(
  "TOO_MANY_CODES",
  (retryAfter: number) => `Too many wrong codes. Try again in ${retryAfter} s.`,
  (retryAfter) => ({ retryAfter }),
);
export const UnitNameTakenError = conflict(
  "UNIT_NAME_TAKEN",
  (name: string) => `The building already has a unit named ${name}.`,
);
export const AlreadyClaimedError = conflict(
  "RESIDENCY_EXISTS",
  "This user already has a pending or verified residency in this unit.",
);
export const IllegalResidencyStepError = conflict(
  "ILLEGAL_RESIDENCY_STEP",
  (
    from: ResidencyStatus,
    to: ResidencyStatus,
    allowedStatuses: readonly ResidencyStatus[],
  ) =>
    `A ${from} residency can't become ${to}; ${legalText(residencyStates, from, allowedStatuses)}.`,
  (_from, _to, allowedStatuses) => ({ legal: [...allowedStatuses] }),
);
export const ManagerUnknownError = invalid(
  "MANAGER_UNKNOWN",
  "No account has this managerId.",
  at("/managerId", "is not an account"),
);
export const HoursEmptyError = invalid(
  "BUSINESS_HOURS_EMPTY",
  "Business hours must end later than they begin, on the same day.",
  at("/businessHours/to", "must be later than from"),
);
/**
 * An import has invalid rows. The arguments are the first errors, the total number of errors, and the report on how the
 * file was read.
 */
export const ContactsInvalidError = invalid(
  "CONTACTS_INVALID",
  (_faults: FieldError[], total: number, _table?: object) =>
    `The contact list has ${total} errors, so nothing was imported. Use ?partial=true to import the valid rows.`,
  (faults, _total, table) => ({ errors: faults, ...(table && { table }) }),
);
export const ProofMissingError = invalid(
  "CLAIM_EMPTY",
  "Send the code you have received, or the building and the name of your flat.",
  at("/code", "is required without a flat"),
);
/** A newcomer has named a unit that the building doesn't have. `contact` says how to reach the building's management. */
export const UnitNameUnknownError = invalid(
  "UNIT_NAME_UNKNOWN",
  (contact: string | null) =>
    `The building has no flat with this name. Write it as in your lease, or ask the management${contact === null ? " for a code" : `: ${contact}`}.`,
  at("/unitName", "is not a flat of the building"),
);
export const TooManyClaimsError = conflict(
  "TOO_MANY_CLAIMS",
  (max: number, days: number) =>
    `No manager has confirmed your ${max} claims of the last ${days} days. Ask the management of your building for a code.`,
);
export const StayEmptyError = invalid(
  "STAY_EMPTY",
  "The last day must not be before the first day.",
  at("/to", "must not be before from"),
);
export const StayOverError = invalid(
  "STAY_OVER",
  "The last day has already passed. Omit `to`, or choose a future day.",
  at("/to", "must be today or later"),
);
export const StayBegunError = conflict(
  "STAY_BEGUN",
  "The residency has already begun, so its first day can't be in the future. End it, and create a new one.",
);
export const UnitRetiredError = conflict(
  "UNIT_RETIRED",
  "This unit is retired, so nobody can move in. A manager can restore it.",
);
export const NotRetiredError = conflict(
  "NOT_RETIRED",
  (what: "unit" | "building") => `This ${what} is not retired.`,
);
/**
 * The caller must confirm a retirement by sending the counts from its preview, such as the number of residents. This
 * error means that those counts differ from the current ones, which it contains.
 */
export const RetirementUnconfirmedError = conflict(
  "RETIREMENT_UNCONFIRMED",
  "The confirmed numbers do not match what is affected now. Read the preview again and send its `affected`.",
  (affected: Readonly<Record<string, number>>) => ({ affected }),
);
/**
 * The caller must confirm a change of time zone by sending the counts from its preview, such as the number of bookings.
 * This error means that those counts differ from the current ones, which it contains.
 */
export const TimeZoneUnconfirmedError = conflict(
  "TIME_ZONE_UNCONFIRMED",
  "The confirmed numbers do not match what is affected now. Read the preview again and send its `affected`.",
  (affected: Readonly<Record<string, number>>) => ({ affected }),
);
export const SameUnitError = conflict(
  "SAME_UNIT",
  "They already live in this unit. Choose another one.",
);
export const ContactExistsError = conflict(
  "CONTACT_EXISTS",
  "This person is already on the contact list of this unit. Change the existing entry.",
);
export const ContactClaimedError = conflict(
  "CONTACT_CLAIMED",
  "This person already has an account with this flat, so no invitation is needed.",
);
export const ContactLeftError = conflict(
  "CONTACT_LEFT",
  "This person's last day has passed. If it is wrong, correct it first.",
);
export const MergeImpossibleError = conflict(
  "MERGE_IMPOSSIBLE",
  "The other entry records a sale or a deleted account, which would be lost. Merge in the other direction, or delete the duplicate.",
);
export const SuccessorUnclearError = invalid(
  "SUCCESSOR_UNCLEAR",
  "Somebody else needs another name and a later first day, and can't take the entry of a person who has joined. Record a move-out, and add the new person.",
  at("/isSamePerson", "can't be false for this change"),
);
export const SamePersonUnclearError = invalid(
  "SAME_PERSON_UNCLEAR",
  "Is this the same person? Send isSamePerson: true for a correction, or false for a sale or a move.",
  at("/isSamePerson", "is required with another name and a later first day"),
);
export const SaleConfirmedError = conflict(
  "SALE_CONFIRMED",
  "This person has replaced another in a sale or a move. To undo that, first send the earlier name.",
);
/** An import can't tell what some rows mean. The argument has the first of its questions. */
export const ImportUnclearError = invalid(
  "IMPORT_UNCLEAR",
  "The list has changes that are unclear, such as possible sales, so nothing was imported. Answer each question in `errors`.",
  (questions: FieldError[]) => ({ errors: questions }),
);
export const ContactEmptyError = invalid(
  "CONTACT_EMPTY",
  "A contact needs an e-mail address or a name.",
  at("/name", "is needed"),
);
export const AddressMissingError = conflict(
  "ADDRESS_MISSING",
  "This contact has no e-mail address. Add one, or print a code.",
);
export const PartnerRequestError = conflict(
  "PARTNER_REQUEST_IMPOSSIBLE",
  "Only a confirmed resident can ask for somebody to be added, and for one person at a time.",
);
export const DocumentsFullError = conflict(
  "BUILDING_DOCUMENTS_FULL",
  (max: number) => `A building can have at most ${max} documents. Delete old ones first.`,
);
export const DocumentRevisionsFullError = conflict(
  "DOCUMENT_REVISIONS_FULL",
  (max: number) =>
    `This document already has ${max} versions, which is the maximum. Create a new document.`,
);
export const InvitationTooSoonError = rateLimited(
  "INVITED_ALREADY",
  "An invitation was sent to this address less than a day ago. You can repeat it later.",
  (retryAfter: number) => ({ retryAfter }),
);
