/** Sends what a user has entered into a ticket's reply form. */

import { api, type Ticket } from "../api/api.ts";
import type { Amendment } from "../api/send-once.ts";
import { addsDanger } from "../danger/edit.ts";
import { isAlarmPromised, readEmergencyAnswer } from "../danger/question.tsx";
import { t as danger } from "../danger/words.ts";
import type { PhotoSelection } from "../photos/picker.tsx";
import { findAddedText } from "../ui/edits.ts";
import type { FormValues } from "../ui/form.tsx";
import { InputError } from "../ui/problem.tsx";
import { readFormerReporters } from "./former-reporters.tsx";
import { MAX_REASON_LENGTH, transitionTicket, useWorkActions } from "./step.tsx";
import { t } from "./words.ts";

type Step = "comment" | "resolve" | "reopen" | "close";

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

/** Returns the reply's text. An emergency can be sent without one, and then gets a standard text. */
const readText = ({ text }: FormValues): string =>
  text("body") || (text("urgency") === "yes" ? danger.yes : "");

const readArrivedText = ({ body, reason }: Record<string, unknown>): string =>
  String(body ?? reason ?? "");

/** Returns the function that sends the form. */
export function useSendReply(
  ticket: Ticket,
  photos: PhotoSelection,
  { asksOutcome, isStaff }: { asksOutcome: boolean; isStaff: boolean },
): (values: FormValues) => Promise<void> {
  const { resolve } = useWorkActions(ticket);
  const path = { id: ticket.id };

  const readReaders = (values: FormValues) =>
    isStaff && !values.has("internal") ? readFormerReporters(ticket, values) : {};

  /** If an earlier version of a resident's reply has arrived, an edit that adds a danger follows it as a comment. */
  const amendReply = (text: string, isEmergency?: boolean): Amendment<unknown> => ({
    isUrgent: async (arrived) =>
      !isStaff &&
      addsDanger(
        { text: readArrivedText(arrived), isEmergency: arrived.isEmergency },
        { text, isEmergency },
      ),
    send(_, arrived) {
      const body = findAddedText(text, readArrivedText(arrived)) || danger.yes;
      return api.post("/tickets/{id}/comments", {
        path,
        body: { body, isEmergency },
        amend: amendReply(body, isEmergency),
      });
    },
  });

  async function sendText(step: Step, values: FormValues): Promise<unknown> {
    const body = readText(values);
    if (!body) return;
    const readers = readReaders(values);
    if (step === "resolve") {
      // A reporter who has moved out doesn't get the resolution, so the text is sent to them as a comment.
      if (readers.toFormerReporter)
        await api.post("/tickets/{id}/comments", { path, body: { body, ...readers } });
      return resolve(body);
    }
    const isEmergency = await readEmergency(values);
    const amend = amendReply(body, isEmergency);
    if (step === "reopen")
      return api.post("/tickets/{id}/transitions", {
        path,
        body: { to: "open", reason: body, isEmergency },
        amend,
      });
    const visibility = values.has("internal") ? "internal" : "public";
    return api.post("/tickets/{id}/comments", {
      path,
      body: { body, visibility, isEmergency, ...readers },
      amend,
    });
  }

  return async (values) => {
    const step = chooseStep(values, asksOutcome);
    validateReply(values, step, photos.files.length > 0);
    const readers = readReaders(values);
    // Upload the photos first, because the comment notifies the recipients, who should then find the photos. A comment
    // about a danger is urgent, so it is sent before the photos.
    const isAlarming = values.has("isAlarming") && step !== "close";
    if (isAlarming) await sendText(step, values);
    const hasOnlyPhotos = step === "comment" && !readText(values);
    await photos.uploadAll(
      (file, { key, isLast }) =>
        api.post("/tickets/{id}/attachments", {
          path,
          // Without a text, the last photo notifies the recipients.
          query: { ...readers, ...(hasOnlyPhotos && isLast && { notify: true }) },
          file,
          part: key,
        }),
      { isFinal: true },
    );
    if (step === "close")
      await transitionTicket(ticket, { to: "closed", reason: values.optional("body") });
    else if (!isAlarming) await sendText(step, values);
    photos.remove(photos.files);
  };
}
