/**
 * This service's copy of each user's profile, built from the events of the iam service. Events can arrive in any order,
 * so each field has its own version.
 */
import {
  getAddressField,
  PROFILE_CHANNELS,
  type ProfileChannel,
} from "../channels/schemas.ts";

/** Records why and when an address was disabled, for example because the mailbox does not exist. */
export interface DisabledAddress {
  reason: string;
  at: Date;
}

export interface PersonDoc {
  _id: string;
  /** Empty until an event with the address has arrived. */
  email: string;
  phone?: string | null;
  displayName: string;
  locale: string;
  timeZone: string;
  /** The highest version of the events that have updated this profile. */
  version: number;
  /** For each field, the version of the event that last set it. */
  fieldVersions: Record<string, number>;
  /** The person's disabled addresses, by channel. Nothing is sent to them. */
  dead?: Partial<Record<ProfileChannel, DisabledAddress>>;
  /**
   * Set once the person has lost any role or other right. Later events may still list the person as a recipient of
   * something that they may no longer read, so their notifications get an extra access check.
   */
  hasLostRights?: true;
  /** True if the user account was deleted. The document then contains no personal data. */
  deleted: boolean;
}

/** The profile fields that the events `user.created` and `user.updated` can contain. */
export interface PersonFields {
  email?: string;
  phone?: string | null;
  displayName?: string;
  locale?: string;
  timeZone?: string;
}

const createEmptyPerson = (userId: string): PersonDoc => ({
  _id: userId,
  email: "",
  phone: null,
  displayName: "",
  locale: "en",
  timeZone: "UTC",
  version: 0,
  fieldVersions: {},
  deleted: false,
});

/**
 * Returns a copy of the person, updated with each of the event's fields whose stored version is older. Returns
 * undefined if there is no such field, or if the person is deleted. A changed e-mail address or phone number is no
 * longer marked as disabled.
 */
export function applyNewerFields(
  person: PersonDoc | null,
  userId: string,
  fields: PersonFields,
  version: number,
): PersonDoc | undefined {
  if (person?.deleted) return undefined;
  const updatedPerson = { ...(person ?? createEmptyPerson(userId)) };
  const versions = { ...updatedPerson.fieldVersions };
  const newerFields = Object.entries(fields).filter(
    ([name, value]) => value !== undefined && version > (versions[name] ?? 0),
  );
  if (newerFields.length === 0) return undefined;
  for (const [name, value] of newerFields) {
    Object.assign(updatedPerson, { [name]: value });
    versions[name] = version;
  }
  const changedNames = new Set(newerFields.map(([name]) => name));
  const disabledAddresses = { ...updatedPerson.dead };
  for (const channel of PROFILE_CHANNELS)
    if (changedNames.has(getAddressField(channel))) delete disabledAddresses[channel];
  return {
    ...updatedPerson,
    dead: disabledAddresses,
    fieldVersions: versions,
    version: Math.max(updatedPerson.version, version),
  };
}

/** Returns the document of a deleted user. It has no personal data, and keeps a late event from restoring the user. */
export const createTombstone = (userId: string, version: number): PersonDoc => ({
  ...createEmptyPerson(userId),
  version,
  deleted: true,
});

/** Returns the person's address for a channel, or undefined if there is none or it is disabled. */
export function getUsableAddress(
  person: PersonDoc,
  channel: ProfileChannel,
): string | undefined {
  if (person.dead?.[channel]) return undefined;
  return person[getAddressField(channel)] || undefined;
}

/**
 * Returns the person's address for a channel and its state, as the API shows them. Returns null if no address is known.
 */
export function viewAddress(person: PersonDoc | null, channel: ProfileChannel) {
  const address = person?.[getAddressField(channel)];
  if (!address) return null;
  const disabledAddress = person?.dead?.[channel];
  return {
    address,
    state: disabledAddress ? ("dead" as const) : ("ok" as const),
    reason: disabledAddress?.reason ?? null,
  };
}
