/**
 * Sends the requests of a submission so that each takes effect once, however often the user repeats or edits it. A
 * repeated submission runs its code again from the start, and each request then finds its step and uses that key.
 */
import { hasSecretParam } from "#shared/secret-params";
import { ApiError, SubmissionError } from "./problem.ts";
import { findRun, type Run, waitInRun } from "./runs.ts";
import {
  type Attempt,
  adoptSteps,
  isExpired,
  newKey,
  type RequestInput,
  type Step,
  setSteps,
} from "./submissions.ts";

/** Says what to do with an edit if an earlier version of the request has arrived. */
export interface Amendment<Result> {
  /** Returns whether the edit is sent without asking the user. */
  isUrgent?: (arrivedBody: Record<string, unknown>) => Promise<boolean>;
  /** Adds the edit to what has arrived. By default, the whole request is sent under a new key. */
  send?: (arrived: Result, arrivedBody: Record<string, unknown>) => Promise<unknown>;
}

export interface Write {
  method: string;
  path: string;
  input: RequestInput;
  file?: File | undefined;
  part?: string | undefined;
  amend?: Amendment<never> | undefined;
}

export interface Reply {
  data?: unknown;
  /** Whether the server has returned the stored response of an earlier request. */
  isReplayed?: boolean;
}

/** Sends a request. With `isLookup`, the server only returns the key's stored response, and executes nothing. */
export type Transport = (write: Write, key: string, isLookup?: true) => Promise<Reply>;

/** Saves uploading a photo again. Responses can have secrets, so they are not stored. */
const replies = new WeakMap<Step, Reply>();

/**
 * Sends a request as a step of the running submission, and returns the body of its response.
 * @throws SubmissionError if the user must look or decide first
 */
export async function sendOnce(write: Write, transport: Transport): Promise<unknown> {
  const run = findRun();
  if (!run) return (await transport(write, newKey())).data;
  const { submission } = run;
  const route = JSON.stringify([write.method, write.path, write.input.path, write.part]);
  const id = `${route} ${run.routes.filter((earlier) => earlier === route).length}`;
  run.routes.push(route);
  adoptSteps(submission, id);
  const expired = submission.steps.filter(isExpired);
  if (expired.length > 0 && !run.isWarned) throw new SubmissionError("expired");
  removeSteps(run, expired);
  const { input, file, part } = write;
  const attempt: Attempt = {
    ...(!hasSecretParam(input.body) && { input, snapshot: run.getSnapshot?.() }),
    file: file && `${file.name} ${file.size}`,
    parts: [...run.parts],
  };
  const send: Transport = (...args) => waitInRun(transport(...args), run);
  const data = await sendStep({ run, id, write, attempt, send });
  if (part !== undefined) run.parts.push(part);
  return data;
}

interface Sending {
  run: Run;
  id: string;
  write: Write;
  attempt: Attempt;
  send: Transport;
}

function removeSteps({ submission }: Run, steps: Step[]): void {
  setSteps(
    submission,
    submission.steps.filter((step) => !steps.includes(step)),
  );
}

function updateStep({ submission }: Run, step: Step, changes: Partial<Step>): void {
  Object.assign(step, changes);
  setSteps(submission, [...new Set([...submission.steps, step])]);
}

const isEqual = (a: unknown, b: unknown): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/** The version is ignored, because the request's own arrival has changed it. */
const isSameRequest = (a: Attempt | undefined, b: Attempt): boolean =>
  a?.input !== undefined &&
  a.file === b.file &&
  isEqual({ ...a.input, version: 0 }, { ...b.input, version: 0 });

async function sendStep(sending: Sending): Promise<unknown> {
  const { run, id, write, attempt } = sending;
  const step = run.submission.steps.find((candidate) => candidate.id === id);
  const reply = step && replies.get(step);
  if (step) run.visited.add(step);
  if (step?.outcome === "arrived" && reply && isSameRequest(step.attempts[0], attempt))
    return reply.data;
  // A step has another path if an edit with this route has been added to it.
  const isEdited = step?.outcome === "edited" || step?.path !== write.path;
  const earlier = step ? isEdited && step : findReplacedStep(sending);
  if (earlier && (await lookUp(sending, earlier))) return settleEdit(sending, earlier);
  if (earlier) removeSteps(run, [earlier]);
  else if (step) return sendAttempt(sending, step);
  return sendAttempt(sending, createStep(id, write, earlier ? earlier.key : newKey()));
}

const createStep = (id: string, { method, path, part }: Write, key: string): Step => ({
  id,
  method,
  path,
  isPart: part !== undefined,
  key,
  createdAt: Date.now(),
  outcome: "unknown",
  attempts: [],
});

/**
 * Finds the step that a request replaces although it has another route. For example, a reply that has reopened a ticket
 * would be sent as a comment next. The same path with another id is the next turn of a loop, unless the form has changed.
 */
function findReplacedStep({ run, write, attempt }: Sending): Step | undefined {
  if (write.method !== "post" || write.part !== undefined) return undefined;
  const { steps } = run.submission;
  const isNewPath = steps.every(({ path }) => path !== write.path);
  return steps.find(
    (step) =>
      step.method === "post" &&
      step.outcome !== "arrived" &&
      !step.isPart &&
      !run.visited.has(step) &&
      (isNewPath ||
        (step.path === write.path &&
          !isEqual(step.attempts.at(-1)?.snapshot, attempt.snapshot))),
  );
}

/** The codes with which the server says that a request was executed, but that it can't repeat the response. */
const EXECUTED_CODES = ["IDEMPOTENCY_ANSWER_SHOWN_ONCE", "IDEMPOTENCY_ANSWER_ERASED"];
const KEY_REUSED = "IDEMPOTENCY_KEY_REUSED";

async function sendAttempt(sending: Sending, step: Step): Promise<unknown> {
  const { run, write, attempt, send } = sending;
  const { attempts, outcome } = step;
  const wasUnknown = outcome === "unknown" && attempts.length > 0;
  run.visited.add(step);
  // The attempt is stored first, because the page may be reloaded before the response comes.
  const others = attempts.filter((other) => !isEqual(other.input, attempt.input));
  updateStep(run, step, { attempts: [...others, attempt] });
  try {
    const reply = await send(write, step.key);
    run.hadArrived ||= wasUnknown && !step.isPart && Boolean(reply.isReplayed);
    replies.set(step, reply);
    // The other methods have no stored response, but are safe to repeat.
    if (write.method !== "post") removeSteps(run, [step]);
    else updateStep(run, step, { outcome: "arrived", attempts: [attempt] });
    return reply.data;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    // Only an attempt that may have arrived is kept, and none can have if the key is used.
    const mayBeFirst = outcome === "unknown" && error.code !== KEY_REUSED;
    if (!(mayBeFirst && error.mayHaveArrived)) updateStep(run, step, { attempts });
    return handleFailure(sending, step, error);
  }
}

async function handleFailure(
  sending: Sending,
  step: Step,
  error: ApiError,
): Promise<unknown> {
  if (EXECUTED_CODES.includes(error.code)) throw new SubmissionError("arrived");
  if (error.code === KEY_REUSED) {
    await lookUp(sending, step);
    return settleEdit(sending, step);
  }
  const isUnsent = step.attempts.length === 0;
  const isDeleted = !isUnsent && step.method === "delete" && error.status === 404;
  if (isUnsent || isDeleted) removeSteps(sending.run, [step]);
  if (!isDeleted) throw error;
  return undefined;
}

/** Returns whether one of the step's attempts has arrived. If its response is found, the step keeps only that attempt. */
async function lookUp(sending: Sending, step: Step): Promise<boolean> {
  if (replies.has(step)) return true;
  let isKeyUsed = step.outcome !== "unknown";
  for (const attempt of step.attempts) {
    const result = await askForReply(sending, step, attempt);
    if (result === "unused") return false;
    isKeyUsed ||= result === "used";
    if (typeof result !== "object") continue;
    replies.set(step, result);
    updateStep(sending.run, step, { attempts: [attempt] });
    return true;
  }
  return isKeyUsed;
}

/** Returns the attempt's stored response, or else what the server has revealed about the key. */
async function askForReply(
  { write, send }: Sending,
  { method, path, key }: Step,
  { input, file }: Attempt,
): Promise<Reply | "used" | "unused" | undefined> {
  if (!input || Boolean(file) !== Boolean(write.file)) return undefined;
  try {
    return await send({ method, path, input, file: write.file }, key, true);
  } catch (error) {
    const { code, status } = error as ApiError;
    if (code === "CONFLICT") return "unused";
    if ([KEY_REUSED, ...EXECUTED_CODES].includes(code)) return "used";
    // An attempt that is invalid can't have arrived, but another may have.
    if (status === 422) return undefined;
    throw error;
  }
}

/** Handles a request of which an earlier version has arrived as `step`. */
async function settleEdit(sending: Sending, step: Step): Promise<unknown> {
  const { run, id, write, attempt } = sending;
  const [arrived] = step.attempts;
  const reply = replies.get(step);
  const isSamePath = step.path === write.path;
  // A photo that has arrived is not sent again, whatever else its request says now.
  const isPhoto = step.isPart && write.file !== undefined;
  run.visited.add(step);
  updateStep(run, step, { outcome: "arrived" });
  if (reply && isSamePath && (isPhoto || isSameRequest(arrived, attempt))) {
    run.hadArrived ||= !step.isPart;
    return reply.data;
  }
  if (run.choice === "keep" && !isPhoto) {
    if (reply && isSamePath) return reply.data;
    throw new SubmissionError("arrived");
  }
  const body = Object(arrived?.input?.body);
  // A photo whose response can't be found is another file than the one that has arrived.
  if (!isPhoto && !run.choice && !(await write.amend?.isUrgent?.(body))) {
    updateStep(run, step, { outcome: "edited" });
    throw new SubmissionError("edited");
  }
  if (reply && run.choice !== "new" && (await amend(sending, step, reply, body)))
    return reply.data;
  removeSteps(run, [step]);
  return sendAttempt(sending, createStep(id, write, newKey()));
}

/** Adds an edit to what has arrived, if the request says how. Returns whether it was added. */
async function amend(
  { run, id, write }: Sending,
  step: Step,
  { data }: Reply,
  arrivedBody: Record<string, unknown>,
): Promise<boolean> {
  if (!write.amend?.send) return false;
  // The next run must find this step again, also if it had another route.
  updateStep(run, step, { id });
  try {
    await write.amend.send(data as never, arrivedBody);
    return true;
  } catch (error) {
    // An urgent edit must get through even if what has arrived can't be added to, as with a ticket that is closed.
    const isRefused =
      error instanceof ApiError && error.status === 409 && !error.mayHaveArrived;
    if (isRefused && !run.choice) return false;
    throw error;
  }
}
