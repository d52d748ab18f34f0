/** The reply form below a ticket's timeline, which both the residents and the staff use. */
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { api, type Input, type Ticket } from "../api/api.ts";
import { type ApiError, isTransientError } from "../api/problem.ts";
import { SafetyAdvice } from "../danger/advice.tsx";
import { isTyping, useDangerCheck, useTypedValues } from "../danger/hooks.ts";
import {
  chooseAdvice,
  isAlarmPromised,
  readEmergencyAnswer,
} from "../danger/question.tsx";
import { t as danger } from "../danger/words.ts";
import { ChosenPhotos, PhotoButton, usePhotos } from "../photos/picker.tsx";
import { usePerson } from "../shell/person.ts";
import { CheckField } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { InputError } from "../ui/problem.tsx";
import { common } from "../ui/words.ts";
import { MAX_REASON_LENGTH, transitionTicket, useWorkActions } from "./step.tsx";
import { explain, t } from "./words.ts";

/**
 * Helps the reporter reopen a resolved ticket: it selects the answer that the problem is back, and focuses the reply
 * field.
 */
export function startReopening(): void {
  document.querySelector<HTMLElement>(".composer [value=back]")?.click();
  document.querySelector<HTMLElement>(".composer textarea")?.focus();
}

/**
 * Returns whether a reply reopens a resolved ticket. It does if the user says that the problem is back, or declares an
 * emergency.
 */
const reopensTicket = ({ text }: FormValues): boolean =>
  text("outcome") === "back" || text("urgency") === "yes";

/**
 * Checks a reply before it is sent.
 * @throws InputError if required text is missing, the text is too long, or an internal note has photos
 */
function validateReply(
  values: FormValues,
  hasPhotos: boolean,
  asksOutcome: boolean,
): void {
  const { text, has } = values;
  const isReopening = asksOutcome && reopensTicket(values);
  const isBlank = !text("body") && text("urgency") !== "yes";
  const isTooLong = text("body").length > MAX_REASON_LENGTH;
  const [errorText] = [
    isBlank && has("resolves") && t.sayWhatWasDone,
    isBlank && isReopening && t.sayWhatIsWrong,
    isBlank && !hasPhotos && t.textOrPhoto,
    has("internal") && hasPhotos && t.noInternalPhotos,
    (isReopening || has("resolves")) &&
      isTooLong &&
      t.tooLong({ most: MAX_REASON_LENGTH }),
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
 * Posts a comment. An emergency is sent with `keepMerged`, which keeps a duplicate merged if its main ticket already
 * has the same danger. During an upgrade, a node of 1.6.0 may reject that field, so the comment is then sent again
 * without it.
 */
function postComment(
  { id }: Ticket,
  comment: NonNullable<Input<"post", "/tickets/{id}/comments">["body"]>,
): Promise<unknown> {
  const post = (body: typeof comment) =>
    api.post("/tickets/{id}/comments", { path: { id }, body });
  if (!comment.isEmergency) return post(comment);
  return post({ ...comment, keepMerged: true }).catch((error: ApiError) => {
    if (!error.errors?.some(({ path }) => path === "/keepMerged")) throw error;
    return post(comment);
  });
}

export function Composer({
  ticket,
  isStaff,
}: {
  ticket: Ticket;
  isStaff: boolean;
}): VNode {
  const path = { id: ticket.id };
  const draft = `ticket/${ticket.id}/comment`;
  const photos = usePhotos(draft);
  const isReporter = usePerson().me.id === ticket.reporterId && !isStaff;
  // A retry must send the same request as the first attempt. That attempt may already have reopened the ticket or
  // raised an alarm, so a retry uses the ticket as it was before.
  const [ticketAtFirstAttempt, setTicketAtFirstAttempt] = useState<Ticket>();
  const baseTicket = ticketAtFirstAttempt ?? ticket;
  const { resolve } = useWorkActions(baseTicket);
  const asksOutcome = isReporter && baseTicket.status === "resolved";

  // If the server detects a danger in the sent comment, scroll to the top of the page, where the safety advice appears.
  const hasSent = useRef(false);
  const showsAdvice = useRef(false);
  useEffect(() => {
    showsAdvice.current = hasSent.current && ticket.danger !== null;
    if (showsAdvice.current) scrollTo(0, 0);
  }, [ticket.danger?.reportedAt]);

  async function sendText(values: FormValues): Promise<unknown> {
    setTicketAtFirstAttempt(baseTicket);
    hasSent.current = !isStaff;
    const isFixed = asksOutcome && !reopensTicket(values);
    const isEmergency = isFixed ? false : await readEmergency(values);
    const body = values.optional("body") ?? (isEmergency && danger.yes);
    if (!body) return;
    if (values.has("resolves")) return resolve(body);
    if (asksOutcome && !isFixed)
      return transitionTicket(ticket, { to: "open", reason: body, isEmergency });
    const visibility = values.has("internal") ? "internal" : "public";
    return postComment(ticket, { body, visibility, isEmergency });
  }

  async function send(values: FormValues): Promise<void> {
    validateReply(values, photos.files.length > 0, asksOutcome);
    const isAlarming = values.has("isAlarming");
    const trySendText = () =>
      sendText(values).catch((error: Error) => {
        if (!isTransientError(error)) setTicketAtFirstAttempt(undefined);
        throw error;
      });
    // Upload the photos first, because the comment notifies the recipients, who should then find the photos. A comment
    // about a danger is urgent, so it is sent before the photos.
    if (isAlarming) await trySendText();
    await photos.uploadAll((file) =>
      api.post("/tickets/{id}/attachments", { path, file }),
    );
    if (!isAlarming) await trySendText();
    showsAdvice.current = isAlarming;
    photos.set([]);
    setTicketAtFirstAttempt(undefined);
  }

  const reachesAll = Boolean(ticket.duplicates?.length) || (!isStaff && !isReporter);
  return (
    <Form
      class="composer card"
      draft={draft}
      submit={common.send}
      onSubmit={send}
      onDone={() =>
        showsAdvice.current
          ? scrollTo(0, 0)
          : document.querySelector(".timeline-end")?.scrollIntoView({ block: "nearest" })
      }
      explain={explain}
      resetsOnSuccess
      extraButtons={
        <>
          {isStaff && baseTicket.status !== "resolved" && (
            <button type="submit" name="resolves" class="btn btn-secondary">
              {t.sendAndResolve}
            </button>
          )}
          <div class="composer-tools d-flex align-items-center gap-2 me-auto">
            <PhotoButton photos={photos} />
            {isStaff ? (
              <CheckField name="internal" label={t.internal} />
            ) : (
              <CheckField name="urgency" value="yes" label={danger.yes} />
            )}
          </div>
        </>
      }
    >
      {!isStaff && (
        <ReplyQuestions
          asksOutcome={asksOutcome}
          hasPhotos={photos.files.length > 0}
          hasDanger={baseTicket.danger !== null}
        />
      )}
      <ChosenPhotos photos={photos} />
      <textarea
        class="form-control"
        name="body"
        aria-label={t.comment}
        placeholder={t.write}
        rows={1}
        maxLength={5_000}
      />
      {isStaff && <div class="for-note form-text">{t.staffOnly}</div>}
      {reachesAll && <div class="for-reply form-text">{t.reachesAll}</div>}
    </Form>
  );
}

/**
 * Keeps the checkboxes "emergency" and "nobody is in danger" mutually exclusive. Editing the text also clears "nobody
 * is in danger", because that answer referred to the old text.
 */
function uncheckOtherAnswer(event: Event): void {
  const { form, name, value, checked } = event.target as HTMLInputElement;
  const isAnswer = name === "urgency" && checked;
  if (!isAnswer && !isTyping(event)) return;
  const otherValue = isAnswer && value === "no" ? "yes" : "no";
  const box = form?.querySelector<HTMLInputElement>(
    `[name=urgency][value=${otherValue}]`,
  );
  if (box) box.checked = false;
}

/**
 * The parts of the reply form that depend on the user's input: safety advice if the text describes a danger, and on a
 * resolved ticket the question of whether the problem is back.
 */
function ReplyQuestions(props: {
  asksOutcome: boolean;
  hasPhotos: boolean;
  hasDanger: boolean;
}): VNode {
  const { asksOutcome } = props;
  const ref = useRef<HTMLDivElement>(null);
  const { body = "", urgency, outcome } = useTypedValues(ref, uncheckOtherAnswer);
  const isFixed = asksOutcome && outcome === "fixed" && urgency !== "yes";
  const { danger: detectedDanger, checkedText } = useDangerCheck(
    isFixed ? "" : body.trim(),
  );
  const advice = chooseAdvice(detectedDanger, urgency);
  const isUndecided = asksOutcome && !outcome && urgency !== "yes";
  const hasInput = [body, outcome, props.hasPhotos].some(Boolean);
  // If the ticket already has a danger, further comments will probably mention it again. So promise a new alarm only if
  // the user declares an emergency.
  const promisesAlarm = urgency === "yes" || (!urgency && !props.hasDanger);
  const notice = urgency === "no" ? danger.noAlarm : danger.alarmIfChosen;
  return (
    <div ref={ref}>
      <SafetyAdvice danger={advice}>
        {!isUndecided && (
          <div class="small mt-2">{promisesAlarm ? danger.alarm : notice}</div>
        )}
        {urgency !== "no" && <input type="hidden" name="isAlarming" />}
      </SafetyAdvice>
      {promisesAlarm && (
        <AlarmPromiseField
          checkedText={advice && checkedText}
          isProblemBack={outcome === "back"}
        />
      )}
      {/* The checkbox is hidden but still rendered, so that a draft can restore it. */}
      <div hidden={urgency !== "no" && (!detectedDanger || isUndecided)}>
        <CheckField name="urgency" value="no" label={danger.no} />
      </div>
      {asksOutcome && <OutcomeQuestion isShown={hasInput} isRequired={isUndecided} />}
    </div>
  );
}

const OutcomeQuestion = (props: { isShown: boolean; isRequired: boolean }): VNode => (
  <fieldset hidden={!props.isShown}>
    <legend class="fs-6 fw-semibold mb-1">{t.outcome}</legend>
    <CheckField
      type="radio"
      name="outcome"
      value="fixed"
      label={t.fixed}
      required={props.isShown && props.isRequired}
    />
    <CheckField type="radio" name="outcome" value="back" label={t.back} />
  </fieldset>
);

/**
 * A hidden field with the text for which the form has promised an alarm. When the reply is sent, `isAlarmPromised` uses
 * it for a final danger check. A reply that reopens the ticket gets that check even if no advice was shown, because the
 * server doesn't alert again for a danger that it already knows.
 */
const AlarmPromiseField = ({
  checkedText,
  isProblemBack,
}: {
  checkedText: string | null;
  isProblemBack: boolean;
}): VNode | null =>
  checkedText !== null || isProblemBack ? (
    <input type="hidden" name="promise" value={checkedText ?? ""} />
  ) : null;
