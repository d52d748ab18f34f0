/**
 * Stores submissions in `sessionStorage`. A submission is what a form or a button sends, from the first click until it
 * has arrived or is discarded. Each of its requests is a step with one idempotency key, whatever the request contains.
 */
const STORAGE_KEY = "residents.submissions";
/** The server remembers a key for 24 hours. The last hour is left for a slow request or a clock that has been reset. */
const KEY_LIFETIME_MS = 23 * 3_600_000;
/** Begins the name of a submission that has no draft. */
const UNNAMED = "#";

export interface RequestInput {
  path?: unknown;
  query?: unknown;
  body?: unknown;
  version?: number;
}

/** One version of a step's request. */
export interface Attempt {
  /** Missing if the request has a secret, such as a password. */
  input?: RequestInput;
  /** The name and size of the uploaded file. */
  file?: string | undefined;
  /** What the form showed when the attempt was made. */
  snapshot?: unknown;
  /** The parts, such as photos, that were sent before it. */
  parts: string[];
}

export interface Step {
  /** Finds the step again when the submission is repeated. */
  id: string;
  method: string;
  path: string;
  isPart: boolean;
  key: string;
  createdAt: number;
  /** `edited` means that an attempt has arrived, and that the user has not yet decided about a later edit. */
  outcome: "unknown" | "arrived" | "edited";
  /** The attempts that may have arrived. At most one of them has, because they share the key. */
  attempts: Attempt[];
}

export interface Submission {
  name: string;
  steps: Step[];
}

/** `partial` means that some steps have arrived and the others were not sent. `expired` means that a key is too old. */
export type SubmissionState = "unsent" | "partial" | "unknown" | "edited" | "expired";

export const isExpired = ({ createdAt }: Step): boolean =>
  Date.now() - createdAt > KEY_LIFETIME_MS;

export function getState({ steps }: Submission): SubmissionState {
  if (steps.some(isExpired)) return "expired";
  for (const state of ["edited", "unknown"] as const)
    if (steps.some(({ outcome }) => outcome === state)) return state;
  return steps.length > 0 ? "partial" : "unsent";
}

/** `crypto.randomUUID` is not used because it needs HTTPS. */
export const newKey = (): string => crypto.getRandomValues(new Uint32Array(4)).join("-");

const stored: { view?: string; begun?: Submission[] } = JSON.parse(
  sessionStorage.getItem(STORAGE_KEY) ?? "{}",
);
const submissions = new Map(
  stored.begun?.map((submission) => [submission.name, submission]),
);
let { view } = stored;

/** The functions that are called after each change of a submission. */
export const submissionListeners: Set<() => void> = new Set();

function store(): void {
  const begun = [...submissions.values()].filter(({ steps }) => steps.length > 0);
  if (begun.length > 0)
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify({ view, begun }));
  else sessionStorage.removeItem(STORAGE_KEY);
  for (const listener of submissionListeners) listener();
}

/** Returns the submission of a draft. Without a draft, it returns a new submission. */
export function openSubmission(draft?: string): Submission {
  if (!draft) return { name: UNNAMED + newKey(), steps: [] };
  const submission = submissions.get(draft) ?? { name: draft, steps: [] };
  submissions.set(draft, submission);
  return submission;
}

export function setSteps(submission: Submission, steps: Step[]): void {
  submission.steps = steps;
  submissions.set(submission.name, submission);
  store();
}

/** Hands a submission over to another draft, whose form can then finish it. */
export function moveSubmission(draft: string, newDraft: string): void {
  const submission = openSubmission(draft);
  submissions.delete(draft);
  submission.name = newDraft;
  setSteps(submission, submission.steps);
}

const isUnnamed = ({ name }: Submission): boolean => name.startsWith(UNNAMED);

/**
 * Lets a button, or a form without a draft, continue what it began before a reload or before its dialog was closed. It
 * has no lasting name, so its earlier submission is recognised by a step that both have.
 */
export function adoptSteps(submission: Submission, stepId: string): void {
  if (!isUnnamed(submission) || submission.steps.length > 0) return;
  const earlier = [...submissions.values()].find(
    (other) => isUnnamed(other) && other.steps.some(({ id }) => id === stepId),
  );
  if (!earlier) return;
  submission.steps = earlier.steps;
  setSteps(earlier, []);
}

/**
 * Ends the submissions without a draft, because the user has gone on to something else. For example, a booking that she
 * has cancelled since must not be the response to a new one. A button that is still shown keeps its submission.
 */
export function forgetUnnamed(): void {
  for (const submission of submissions.values())
    if (isUnnamed(submission)) submissions.delete(submission.name);
  store();
}

/** Call it with the path of each view that is shown. A reload shows the same view, and so ends no submission. */
export function noteView(path: string): void {
  if (view === path) return;
  view = path;
  forgetUnnamed();
}

export function dropAllSubmissions(): void {
  for (const submission of submissions.values()) submission.steps = [];
  store();
}
