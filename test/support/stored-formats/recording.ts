/**
 * Reads and writes recordings. A recording is one file per stored format, with a release's stored data and API
 * responses.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { ROOT } from "#harness/root";
import type { Reading } from "./answers.ts";
import type { StoredCollection } from "./databases.ts";
import type { Effects } from "./effects.ts";
import type { StoredQueues } from "./queues.ts";

export interface Recording {
  /** The time at which the product's clock was stopped while the responses were recorded. */
  at: string;
  collections: StoredCollection[];
  rabbit: StoredQueues;
  /** The users' tokens, by e-mail address. */
  sessions: Record<string, { token: string; refreshToken: string }>;
  /** Unused tokens from e-mailed links. `invitation` is set only if the release had invitations. */
  links: { verify: string; reset: string; unsubscribe: string; invitation?: string };
  secrets?: Secrets;
  readings: Reading[];
  /** Ids of the events that were not yet published. */
  waitingInOutboxes: string[];
  /** What users saw after the recorded release itself had handled the waiting events and the dead letters. */
  effects: Effects;
}

export interface Secrets {
  apiKey: string;
  calendarPath: string;
  secondFactor: { email: string; secret: string; recoveryCode: string };
}

/** The value of `Reading.as` for responses that were read with the API key. */
export const API_KEY = "the API key";
export const PASSWORD = "a password of the demo";
export const MANAGER = "mara.manager@example.com";
export const STAFF = "sam.staff@example.com";
export const RESIDENT = "rita.resident@example.com";
export const NEIGHBOUR = "ned.neighbour@example.com";
export const LINKED = "lena.linked@example.com";
export const UNVERIFIED = "una.unverified@example.com";
export const INVITED = "ida.invited@example.com";

const FOLDER = join(ROOT, "test/support/stored-formats");
const getRecordingPath = (format: number): string => join(FOLDER, `${format}.json.gz`);

export const recordedFormats = (): number[] =>
  readdirSync(FOLDER)
    .filter((name) => name.endsWith(".json.gz"))
    .map((name) => Number.parseInt(name, 10))
    .sort((a, b) => a - b);

export const readRecording = (format: number): Recording =>
  JSON.parse(gunzipSync(readFileSync(getRecordingPath(format))).toString());

/**
 * Writes a new recording.
 * @throws Error if this format is already recorded
 */
export const writeRecording = (format: number, recording: Recording): void =>
  writeFileSync(
    getRecordingPath(format),
    gzipSync(JSON.stringify(recording), { level: 9 }),
    {
      flag: "wx",
    },
  );
