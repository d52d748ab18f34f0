/**
 * The service's copy of people's data, based on iam's events. Events can arrive in any order, so each field has its own
 * version.
 */
import { fieldOf, PERSONAL, type PersonalChannel } from "../channels/schemas.ts";

/** An address that no longer accepts messages. */
export interface Dead {
  reason: string;
  at: Date;
}

export interface PersonDoc {
  _id: string;
  /** "": not known yet. */
  email: string;
  phone?: string | null;
  displayName: string;
  locale: string;
  timeZone: string;
  /** The highest version seen. */
  version: number;
  /** The version of each field. */
  fieldVersions?: Record<string, number>;
  dead?: Partial<Record<PersonalChannel, Dead>>;
  /** A right of theirs has ended at some time, so an event may name them although they must not hear of it. */
  hasLostRights?: true;
  /** All personal data have been erased. */
  deleted: boolean;
}

/** Fields of user.created and user.updated. */
export interface PersonFields {
  email?: string;
  phone?: string | null;
  displayName?: string;
  locale?: string;
  timeZone?: string;
}

const nobody = (userId: string): PersonDoc => ({
  _id: userId,
  email: "",
  phone: null,
  displayName: "",
  locale: "en",
  timeZone: "UTC",
  version: 0,
  deleted: false,
});

/** For each field the highest version wins. A new address is enabled again. Returns undefined if nothing changes. */
export function withFields(
  person: PersonDoc | null,
  userId: string,
  fields: PersonFields,
  version: number,
): PersonDoc | undefined {
  if (person?.deleted) return undefined;
  const next = { ...(person ?? nobody(userId)) };
  const versions = { ...next.fieldVersions };
  // Documents of earlier versions have a common version for all fields.
  const unnamed = person && !person.fieldVersions ? person.version : 0;
  const isNewer = (name: string): boolean => version > (versions[name] ?? unnamed);
  const newer = Object.entries(fields).filter(
    ([name, value]) => value !== undefined && isNewer(name),
  );
  if (newer.length === 0) return undefined;
  for (const [name, value] of newer) {
    Object.assign(next, { [name]: value });
    versions[name] = version;
  }
  const changed = new Set(newer.map(([name]) => name));
  const dead = { ...next.dead };
  for (const channel of PERSONAL) if (changed.has(fieldOf(channel))) delete dead[channel];
  return {
    ...next,
    dead,
    fieldVersions: versions,
    version: Math.max(next.version, version),
  };
}

/** Keeps only a marker, so that a late event can't restore the person. */
export const forgotten = (userId: string, version: number): PersonDoc => ({
  ...nobody(userId),
  version,
  deleted: true,
});

/** The address for a channel. undefined: there is none, or it is disabled. */
export function addressOf(
  person: PersonDoc,
  channel: PersonalChannel,
): string | undefined {
  if (person.dead?.[channel]) return undefined;
  return person[fieldOf(channel)] || undefined;
}

/** null: unknown. */
export function addressState(person: PersonDoc | null, channel: PersonalChannel) {
  const address = person?.[fieldOf(channel)];
  if (!address) return null;
  const dead = person?.dead?.[channel];
  return {
    address,
    state: dead ? ("dead" as const) : ("ok" as const),
    reason: dead?.reason ?? null,
  };
}
