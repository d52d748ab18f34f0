import { at, conflict, forbidden, invalid, rateLimited } from "#backbone/basics";

export const AudienceUnnamedError = invalid(
  "AUDIENCE_UNNAMED",
  (field: "unitIds" | "roles" | "floors") => `This audience requires ${field}.`,
  (field) => at(`/audience/${field}`, "is required"),
);
export const AudienceNotForKindError = invalid(
  "EMERGENCY_FOR_ALL",
  "Emergencies are always for the whole building.",
  at("/audience/type", "must be building"),
);
export const PublicNotForAllError = invalid(
  "NOT_PUBLIC",
  "Only announcements and emergencies for the whole building can be public.",
  at("/public", "must be false"),
);
export const BuildingUnnamedError = invalid(
  "BUILDING_UNNAMED",
  "Name the building, because you belong to none or to several.",
  at("/buildingId", "is required"),
);
export const MentionUnknownError = invalid(
  "MENTION_UNKNOWN",
  "Only people who can see the text can be mentioned.",
  (index: number) => at(`/mentions/${index}`, "contains somebody who can't see the text"),
);
export const ManagersOnlyError = forbidden(
  "MANAGERS_ONLY",
  (what: string, who = "managers") => `Only ${who} of the building can ${what}.`,
);
export const TimeOrderError = invalid(
  "TIME_ORDER",
  (field: string, after: string) => `${field} must be later than ${after}.`,
  (field, after) => at(`/${field}`, `must be later than ${after}`),
);
export const FloorEmptyError = invalid(
  "FLOOR_EMPTY",
  "No unit of the building is on these floors and in these sections.",
  at("/audience", "matches no unit"),
);
export const PostExpiredError = conflict(
  "POST_EXPIRED",
  "This post has expired. Write a new one if it applies again.",
);
export const NotPublishedError = conflict(
  "NOT_PUBLISHED",
  "This post is not published yet.",
);
export const UndoTooLateError = conflict(
  "UNDO_TOO_LATE",
  "It is too late to withdraw this, because people have been notified. Remove it and write a correction.",
);
export const SilencedError = forbidden(
  "SILENCED",
  (until: Date, reason: string) =>
    `You can't write in this building until ${until.toISOString()}: ${reason} Its managers can lift this earlier.`,
);
export const StaffNotSilencedError = conflict(
  "STAFF_NOT_SILENCED",
  "Staff can't be silenced. Revoke their role first.",
);
export const SameTextError = conflict(
  "SAME_TEXT",
  "You have already written this today. Please post it only once.",
);
const formatDuration = (seconds: number): string =>
  seconds < 120
    ? `${seconds} seconds`
    : seconds < 7_200
      ? `${Math.ceil(seconds / 60)} minutes`
      : `${Math.ceil(seconds / 3_600)} hours`;
export const FirstDayError = rateLimited(
  "FIRST_DAY_LIMIT",
  (what: string, seconds: number) =>
    `Welcome! To prevent spam, new accounts can write up to ${what} on their first day. You can continue in ${formatDuration(seconds)}.`,
  (_what, retryAfter) => ({ retryAfter }),
);
export const WritingTooFastError = rateLimited(
  "WRITING_TOO_FAST",
  (what: string, minutes: number, seconds: number) =>
    `You have written ${what} within ${minutes} minutes. You can continue in ${formatDuration(seconds)}.`,
  (_what, _minutes, retryAfter) => ({ retryAfter }),
);
export const FileUnknownError = invalid(
  "FILE_UNKNOWN",
  "Upload files first. Each file can be used by its owner in one text only.",
  (index: number) => at(`/fileIds/${index}`, "is not one of your unused files"),
);
export const TooManyFilesError = conflict(
  "TOO_MANY_FILES",
  (maxFiles: number) => `You have ${maxFiles} unused files. Use or delete some of them.`,
);
export const MembersOnlyError = forbidden(
  "MEMBERS_ONLY",
  (what: string) => `Only verified members of the building can ${what}.`,
);
export const ContentRemovedError = conflict("CONTENT_REMOVED", "This was removed.");
export const UnitUnknownError = invalid(
  "UNIT_UNKNOWN",
  "The audience contains a unit that does not belong to the building.",
  (index: number) => at(`/audience/unitIds/${index}`, "is not a unit of the building"),
);
export const NotAuthorError = forbidden(
  "AUTHOR_ONLY",
  (what: string) => `Only the author can ${what}.`,
);
export const IllegalContentStepError = conflict(
  "ILLEGAL_CONTENT_STEP",
  (from: string, to: string, _allowedStatuses: readonly string[]) =>
    `This is ${from} and can't become ${to}.`,
  (_from, _to, allowedStatuses) => ({ legal: [...allowedStatuses] }),
);
export const OwnContentError = conflict(
  "OWN_CONTENT",
  "You can't report your own text. Edit or remove it.",
);
export const AlreadyFlaggedError = conflict(
  "ALREADY_FLAGGED",
  "You have already reported this. A moderator will check it.",
);
export const CaseNotUndoableError = conflict(
  "CASE_NOT_UNDOABLE",
  "Only the decision to hide a text can be undone, and only while the text is hidden and has no newer case.",
);
export const PostFilesFullError = invalid(
  "POST_FILES_FULL",
  (limit: number) => `A post can have at most ${limit} files. Delete one first.`,
  at("/fileIds", "has too many files"),
);
export const CaseDecidedError = conflict(
  "CASE_DECIDED",
  (status: string) => `This case has already been decided: ${status}.`,
  {
    legal: [],
  },
);
export const PersonUnknownError = invalid(
  "PERSON_UNKNOWN",
  "Conversations are only possible with people in the same building.",
  (index: number) => at(`/participantIds/${index}`, "does not belong to the building"),
);
export const OwnSelfError = invalid(
  "OWN_SELF",
  "You can't choose yourself.",
  (path: string) => at(path, "is the caller"),
);
/** The blocker and the blocked person get the same error, so that the error doesn't reveal who has blocked whom. */
export const MessageBlockedError = forbidden(
  "MESSAGE_BLOCKED",
  "You can't exchange messages with this person.",
);
export const MessageEmptyError = invalid(
  "MESSAGE_EMPTY",
  "A message needs a text or a file.",
  at("/body", "is required"),
);
export const NobodyLeftError = conflict(
  "NOBODY_LEFT",
  "Everybody else has left this conversation.",
);
