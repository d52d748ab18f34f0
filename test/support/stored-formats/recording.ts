/** What a release has stored and answered, as one file for each stored format. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { ROOT } from "../../../proof/world/root.ts";
import type { Reading } from "./answers.ts";
import type { StoredCollection } from "./databases.ts";
import type { Effects } from "./effects.ts";
import type { StoredQueues } from "./queues.ts";

export interface Recording {
  /** The product's clock stood still at this time while it answered. */
  at: string;
  collections: StoredCollection[];
  rabbit: StoredQueues;
  /** By e-mail address. */
  sessions: Record<string, { token: string; refreshToken: string }>;
  /** Tokens from e-mails that nobody has used yet. `invitation`: if the release had them. */
  links: { verify: string; reset: string; unsubscribe: string; invitation?: string };
  secrets?: Secrets;
  readings: Reading[];
  /** Ids of the events that were not yet published. */
  waitingInOutboxes: string[];
  /** What the release itself made of the waiting events and the dead letters. */
  effects: Effects;
}

export interface Secrets {
  apiKey: string;
  calendarPath: string;
  secondFactor: { email: string; secret: string; recoveryCode: string };
}

/** `Reading.as` for what was read with `Secrets.apiKey`. */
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
const fileOf = (format: number): string => join(FOLDER, `${format}.json.gz`);

export const recordedFormats = (): number[] =>
  readdirSync(FOLDER)
    .filter((name) => name.endsWith(".json.gz"))
    .map((name) => Number.parseInt(name, 10))
    .sort((a, b) => a - b);

export const readRecording = (format: number): Recording =>
  JSON.parse(gunzipSync(readFileSync(fileOf(format))).toString());

/** @throws Error if this format is recorded already */
export const writeRecording = (format: number, recording: Recording): void =>
  writeFileSync(fileOf(format), gzipSync(JSON.stringify(recording), { level: 9 }), {
    flag: "wx",
  });
