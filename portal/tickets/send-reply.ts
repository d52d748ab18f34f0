/** Sends what a user has entered into a ticket's reply form. */

import { useRef } from "preact/hooks";
import { api, type Input, type Ticket } from "../api/api.ts";
import { ApiError, isTransientError } from "../api/problem.ts";
import { isAlarmPromised, readEmergencyAnswer } from "../danger/question.tsx";
import { t as danger } from "../danger/words.ts";
import type { PhotoSelection } from "../photos/picker.tsx";
import type { FormValues } from "../ui/form.tsx";
import { InputError } from "../ui/problem.tsx";
import { readFormerReporters } from "./former-reporters.tsx";
import { MAX_REASON_LENGTH, transitionTicket, useWorkActions } from "./step.tsx";
import { t } from "./words.ts";

type Step = "comment" | "resolve" | "reopen" | "close";

/** A text whose request has been started, and that may or may not have arrived. */
interface Attempt {
  text: string;
  /** The form's other values at that time. */
  choices: string;
  isEmergency: boolean | undefined;
  request: () => Promise<unknown>;
}

/**
 * @param asksOutcome whether the form asks the reporter of a resolved ticket if the problem is fixed
 * @throws InputError if that question has no answer. A complaint would then stay off the desk, and thanks such as "the
 * smell of gas is gone" would alert the staff
 */
function chooseStep({ has, text }: FormValues, asksOutcome: boolean): Step {
  if (has("resolves")) return "resolve";
  if (!asksOutcome) return "comment";
  if (has("closes")) return "close";
  if (has("reopens") || text("urgency") === "yes") return "reopen";
  throw new InputError(t.answerFirst);
}

/** @throws InputError if required text is missing, the text is too long, or an internal note has photos */
function validateReply(values: FormValues, step: Step, hasPhotos: boolean): void {
  const { length } = readText(values);
  const [isBlank, isTooLong] = [length === 0, length > MAX_REASON_LENGTH];
  const [errorText] = [
    isBlank && step === "resolve" && t.sayWhatWasDone,
    isBlank && step === "reopen" && t.sayWhatIsWrong,
    isBlank && step === "comment" && !hasPhotos && t.textOrPhoto,
    values.has("internal") && hasPhotos && t.noInternalPhotos,
    step !== "comment" && isTooLong && t.tooLong({ most: MAX_REASON_LENGTH }),
  ].filter(Boolean);
  if (errorText) throw new InputError(errorText);
}

/**
 * Returns the reply's `isEmergency` flag. If the form has told the user that the staff will be alerted, the flag is
 * set, because the server's own detection alerts only once for each kind of danger on a ticket.
 */
const readEmergency = async (values: FormValues): Promise<boolean | undefined> =>
  readEmergencyAnswer(values) ?? ((await isAlarmPromised(values)) || undefined);

/**
 * Posts a comment. An emergency is sent with `keepMerged`, without which a node of 1.9.0 separates a duplicate whose
 * main ticket already has the same danger.
 */
export const postComment = (
  { id }: Ticket,
  comment: NonNullable<Input<"post", "/tickets/{id}/comments">["body"]>,
): Promise<unknown> =>
  api.post("/tickets/{id}/comments", {
    path: { id },
    body: { ...comment, ...(comment.isEmergency && { keepMerged: true }) },
  });

/** Returns the reply's text. An emergency can be sent without one, and then gets a standard text. */
const readText = ({ text }: FormValues): string =>
  text("body") || (text("urgency") === "yes" ? danger.yes : "");

/** Returns whether `text` is the earlier text, or the earlier text followed by further words. */
const continues = (text: string, earlierText: string): boolean =>
  text.startsWith(earlierText) && /^(\s|$)/.test(text.slice(earlierText.length));

/** Returns the function that sends the form. */
export function useSendReply(
  ticket: Ticket,
  photos: PhotoSelection,
  { asksOutcome, isStaff }: { asksOutcome: boolean; isStaff: boolean },
): (values: FormValues) => Promise<void> {
  const { resolve } = useWorkActions(ticket);
  const attempts = useRef<Attempt[]>([]);
  // Without a text, the last photo notifies the recipients. A retry must repeat that request as it was.
  const notifyingPhotos = useRef(new Set<string>());

  const readReaders = (values: FormValues) =>
    isStaff && !values.has("internal") ? readFormerReporters(ticket, values) : {};

  async function request(
    step: Step,
    body: string,
    values: FormValues,
    isEmergency?: boolean,
  ) {
    const readers = readReaders(values);
    if (step === "resolve") {
      // A reporter who has moved out doesn't get the resolution, so the text is sent to them as a comment.
      if (readers.toFormerReporter) await postComment(ticket, { body, ...readers });
      return resolve(body);
    }
    if (step === "reopen")
      return transitionTicket(ticket, { to: "open", reason: body, isEmergency });
    const visibility = values.has("internal") ? "internal" : "public";
    return postComment(ticket, { body, visibility, isEmergency, ...readers });
  }

  /**
   * Sends the text. If an earlier attempt has failed, it may still have arrived and changed the ticket. So its request
   * is repeated as it was, with the same idempotency key, and only the words that were added since are sent anew.
   */
  async function sendText(step: Step, values: FormValues): Promise<void> {
    const choices = ["resolves", "reopens", "internal", "urgency", "toFormer"]
      .map(values.text)
      .join();
    let text = readText(values);
    const repeated: Attempt[] = [];
    for (const attempt of attempts.current) {
      if (attempt.choices !== choices || !continues(text, attempt.text)) break;
      await attempt.request();
      repeated.push(attempt);
      text = text.slice(attempt.text.length).trim();
    }
    if (!text) return;
    const hasAlerted = repeated.some(({ isEmergency }) => isEmergency);
    const isEmergency = hasAlerted ? undefined : await readEmergency(values);
    const send = () =>
      request(repeated.length > 0 ? "comment" : step, text, values, isEmergency);
    attempts.current = [...repeated, { text, choices, isEmergency, request: send }];
    await send();
  }

  return async (values) => {
    const step = chooseStep(values, asksOutcome);
    validateReply(values, step, photos.files.length > 0);
    const readers = readReaders(values);
    const trySendText = () =>
      sendText(step, values).catch((error: Error) => {
        if (error instanceof ApiError && error.status < 500 && !isTransientError(error))
          attempts.current.pop();
        throw error;
      });
    // Upload the photos first, because the comment notifies the recipients, who should then find the photos. A comment
    // about a danger is urgent, so it is sent before the photos.
    const isAlarming = values.has("isAlarming") && step !== "close";
    if (isAlarming) await trySendText();
    const hasOnlyPhotos = step === "comment" && !readText(values);
    await photos.uploadAll(
      (file, { key, isLast }) => {
        if (hasOnlyPhotos && isLast) notifyingPhotos.current.add(key);
        return api.post("/tickets/{id}/attachments", {
          path: { id: ticket.id },
          query: {
            ...readers,
            ...(notifyingPhotos.current.has(key) && { notify: true }),
          },
          file,
        });
      },
      { isFinal: true },
    );
    if (step === "close")
      await transitionTicket(ticket, { to: "closed", reason: values.optional("body") });
    else if (!isAlarming) await trySendText();
    photos.remove(photos.files);
    attempts.current = [];
    notifyingPhotos.current.clear();
  };
}
