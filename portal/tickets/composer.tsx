/** The field below a ticket's timeline, in which everybody replies. */
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { api, type Input, type Ticket } from "../api/api.ts";
import { type ApiError, isPassing } from "../api/problem.ts";
import { Advice } from "../danger/advice.tsx";
import { isTyping, useDangerCheck, useTyped } from "../danger/hooks.ts";
import { chooseAdvice, isAlarmPromised, readAnswer } from "../danger/question.tsx";
import { t as danger } from "../danger/words.ts";
import { ChosenPhotos, PhotoButton, usePhotos } from "../photos/picker.tsx";
import { usePerson } from "../shell/person.ts";
import { Check } from "../ui/fields.tsx";
import { Form, type Values } from "../ui/form.tsx";
import { InputError } from "../ui/problem.tsx";
import { common } from "../ui/words.ts";
import { MAX_REASON_LENGTH, takeStep, useWork } from "./step.tsx";
import { explain, t } from "./words.ts";

/** Leads the reporter of a resolved ticket to the field, with the answer that the problem is back. */
export function startReopening(): void {
  document.querySelector<HTMLElement>(".composer [value=back]")?.click();
  document.querySelector<HTMLElement>(".composer textarea")?.focus();
}

/** Whether the text reopens the ticket. An emergency always does. */
const reopens = ({ text }: Values): boolean =>
  text("outcome") === "back" || text("urgency") === "yes";

/** @throws InputError */
function checkReply(values: Values, hasPhotos: boolean, asksOutcome: boolean): void {
  const { text, has } = values;
  const isReopening = asksOutcome && reopens(values);
  const isBlank = !text("body") && text("urgency") !== "yes";
  const isTooLong = text("body").length > MAX_REASON_LENGTH;
  const [fault] = [
    isBlank && has("resolves") && t.sayWhatWasDone,
    isBlank && isReopening && t.sayWhatIsWrong,
    isBlank && !hasPhotos && t.textOrPhoto,
    has("internal") && hasPhotos && t.noInternalPhotos,
    (isReopening || has("resolves")) &&
      isTooLong &&
      t.tooLong({ most: MAX_REASON_LENGTH }),
  ].filter(Boolean);
  if (fault) throw new InputError(fault);
}

/** The rules raise each kind of danger only once, so an alarm that the form has announced is sent as an emergency. */
const readEmergency = async (values: Values): Promise<boolean | undefined> =>
  readAnswer(values) ?? ((await isAlarmPromised(values)) || undefined);

/** Sends an emergency with `keepMerged`, and again without it if a node of 1.6.0 rejects that field during an upgrade. */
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
  // A second attempt must repeat the request of the first, which may have raised or reopened the ticket.
  const [attempted, setAttempted] = useState<Ticket>();
  const known = attempted ?? ticket;
  const { resolve } = useWork(known);
  const asksOutcome = isReporter && known.status === "resolved";

  // A sent comment may turn out to be a danger, whose advice is at the top of the page.
  const hasSent = useRef(false);
  const showsAdvice = useRef(false);
  useEffect(() => {
    showsAdvice.current = hasSent.current && ticket.danger !== null;
    if (showsAdvice.current) scrollTo(0, 0);
  }, [ticket.danger?.reportedAt]);

  async function sendText(values: Values): Promise<unknown> {
    setAttempted(known);
    hasSent.current = !isStaff;
    const isFixed = asksOutcome && !reopens(values);
    const isEmergency = isFixed ? false : await readEmergency(values);
    const body = values.optional("body") ?? (isEmergency && danger.yes);
    if (!body) return;
    if (values.has("resolves")) return resolve(body);
    if (asksOutcome && !isFixed)
      return takeStep(ticket, { to: "open", reason: body, isEmergency });
    const visibility = values.has("internal") ? "internal" : "public";
    return postComment(ticket, { body, visibility, isEmergency });
  }

  async function send(values: Values): Promise<void> {
    checkReply(values, photos.files.length > 0, asksOutcome);
    const isAlarming = values.has("isAlarming");
    const sendOrForget = () =>
      sendText(values).catch((error: Error) => {
        if (!isPassing(error)) setAttempted(undefined);
        throw error;
      });
    // Photos go first, because the comment tells the other side to look. Only an alarm can't wait for them.
    if (isAlarming) await sendOrForget();
    await photos.send((file) => api.post("/tickets/{id}/attachments", { path, file }));
    if (!isAlarming) await sendOrForget();
    showsAdvice.current = isAlarming;
    photos.set([]);
    setAttempted(undefined);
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
      clears
      beside={
        <>
          {isStaff && known.status !== "resolved" && (
            <button type="submit" name="resolves" class="btn btn-secondary">
              {t.sendAndResolve}
            </button>
          )}
          <div class="composer-tools d-flex align-items-center gap-2 me-auto">
            <PhotoButton of={photos} />
            {isStaff ? (
              <Check name="internal" label={t.internal} />
            ) : (
              <Check name="urgency" value="yes" label={danger.yes} />
            )}
          </div>
        </>
      }
    >
      {!isStaff && (
        <Questions
          asksOutcome={asksOutcome}
          hasPhotos={photos.files.length > 0}
          hasDanger={known.danger !== null}
        />
      )}
      <ChosenPhotos of={photos} />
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

/** The two answers about a danger exclude each other, and a denial ends when its text changes. */
function keepOneAnswer(event: Event): void {
  const { form, name, value, checked } = event.target as HTMLInputElement;
  const isAnswer = name === "urgency" && checked;
  if (!isAnswer && !isTyping(event)) return;
  const other = isAnswer && value === "no" ? "yes" : "no";
  const box = form?.querySelector<HTMLInputElement>(`[name=urgency][value=${other}]`);
  if (box) box.checked = false;
}

/** What a text makes necessary: the advice on a danger, and on a resolved ticket the question whether the problem is back. */
function Questions(props: {
  asksOutcome: boolean;
  hasPhotos: boolean;
  hasDanger: boolean;
}): VNode {
  const { asksOutcome } = props;
  const ref = useRef<HTMLDivElement>(null);
  const { body = "", urgency, outcome } = useTyped(ref, keepOneAnswer);
  const isFixed = asksOutcome && outcome === "fixed" && urgency !== "yes";
  const { danger: found, judged } = useDangerCheck(isFixed ? "" : body.trim());
  const advice = chooseAdvice(found, urgency);
  const isUndecided = asksOutcome && !outcome && urgency !== "yes";
  const hasBegun = [body, outcome, props.hasPhotos].some(Boolean);
  // People go on talking about a known danger, so no alarm is promised unless they choose it.
  const promisesAlarm = urgency === "yes" || (!urgency && !props.hasDanger);
  const notice = urgency === "no" ? danger.noAlarm : danger.alarmIfChosen;
  return (
    <div ref={ref}>
      <Advice of={advice}>
        {!isUndecided && (
          <div class="small mt-2">{promisesAlarm ? danger.alarm : notice}</div>
        )}
        {urgency !== "no" && <input type="hidden" name="isAlarming" />}
      </Advice>
      {promisesAlarm && (
        <AlarmPromise judged={advice && judged} isBack={outcome === "back"} />
      )}
      {/* Hidden fields still exist, so that a draft can restore them. */}
      <div hidden={urgency !== "no" && (!found || isUndecided)}>
        <Check name="urgency" value="no" label={danger.no} />
      </div>
      {asksOutcome && <OutcomeQuestion isShown={hasBegun} isRequired={isUndecided} />}
    </div>
  );
}

const OutcomeQuestion = (props: { isShown: boolean; isRequired: boolean }): VNode => (
  <fieldset hidden={!props.isShown}>
    <legend class="fs-6 fw-semibold mb-1">{t.outcome}</legend>
    <Check
      type="radio"
      name="outcome"
      value="fixed"
      label={t.fixed}
      required={props.isShown && props.isRequired}
    />
    <Check type="radio" name="outcome" value="back" label={t.back} />
  </fieldset>
);

/**
 * Tells `isAlarmPromised` for which text the advice was shown. A text that reopens the ticket gets a last check even
 * without advice, because the rules skip a danger that they already know.
 */
const AlarmPromise = ({
  judged,
  isBack,
}: {
  judged: string | null;
  isBack: boolean;
}): VNode | null =>
  judged !== null || isBack ? (
    <input type="hidden" name="promise" value={judged ?? ""} />
  ) : null;
