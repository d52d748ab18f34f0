/** The reply form below a ticket's timeline, which both the residents and the staff use. */
import { TriangleAlert } from "lucide-preact";
import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { Ticket } from "../api/api.ts";
import { ReplyForm } from "../conversation/reply-form.tsx";
import { SafetyAdvice } from "../danger/advice.tsx";
import {
  isTyping,
  useDangerCheck,
  useIsOnScreen,
  useTypedValues,
} from "../danger/hooks.ts";
import { chooseAdvice } from "../danger/question.tsx";
import { t as danger } from "../danger/words.ts";
import { usePhotos } from "../photos/picker.tsx";
import { usePerson } from "../shell/person.ts";
import { CheckField } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { FormerReportersField } from "./former-reporters.tsx";
import { useSendReply } from "./send-reply.ts";
import { explain, t } from "./words.ts";

export function Composer({
  ticket,
  isStaff,
}: {
  ticket: Ticket;
  isStaff: boolean;
}): VNode {
  const photos = usePhotos(`ticket/${ticket.id}/comment`);
  const isReporter = usePerson().me.id === ticket.reporterId && !isStaff;
  const asksOutcome = isReporter && ticket.status === "resolved";
  const sendReply = useSendReply(ticket, photos, { asksOutcome, isStaff });

  // If the sent comment reports a danger, scroll up to its advice. In a very low window, the whole page scrolls.
  const hasSent = useRef(false);
  useEffect(() => {
    if (hasSent.current && ticket.danger) scrollTo(0, 0);
  }, [ticket.danger?.reportedAt]);

  async function send(values: FormValues): Promise<void> {
    hasSent.current = !isStaff;
    await sendReply(values);
  }

  const reachesAll =
    (Boolean(ticket.duplicates?.length) || (!isStaff && !isReporter)) &&
    ![ticket, ...(ticket.duplicates ?? [])].some(({ reporterLeft }) => reporterLeft);
  const canResolve = ticket.status !== "resolved";
  return (
    <ReplyForm
      photos={photos}
      label={t.comment}
      placeholder={t.write}
      onSubmit={send}
      explain={explain}
      notes={
        <>
          {isStaff ? (
            <div class="for-note form-text">{t.staffOnly}</div>
          ) : (
            <DangerNotice asksOutcome={asksOutcome} known={ticket.danger} />
          )}
          {isReporter && ticket.reporterLeft && (
            <div class="form-text">{t.youHaveLeft}</div>
          )}
          {reachesAll && <div class="for-reply form-text">{t.reachesAll}</div>}
        </>
      }
      question={
        isStaff ? (
          <FormerReportersField ticket={ticket} />
        ) : (
          <OutcomeQuestion isShown={asksOutcome} />
        )
      }
      tool={!isStaff && <EmergencyToggle />}
      options={
        isStaff && (
          <>
            <CheckField name="internal" label={t.internal} />
            {canResolve && (
              <button
                type="submit"
                name="resolves"
                value="on"
                class="btn btn-sm btn-secondary"
              >
                {t.sendAndResolve}
              </button>
            )}
          </>
        )
      }
    />
  );
}

const EmergencyToggle = (): VNode => (
  <label class="emergency btn btn-secondary">
    <input type="checkbox" name="urgency" value="yes" aria-label={danger.yes} />
    <TriangleAlert aria-hidden="true" />
    {danger.emergency}
  </label>
);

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

function describeAlarm(isPromised: boolean, urgency: string | undefined): string {
  if (isPromised) return danger.alarm;
  return urgency === "no" ? danger.noAlarm : danger.alarmIfChosen;
}

/**
 * Shows safety advice if the text describes a danger, and says whether the reply will alert the staff. The advice is
 * left out while the same advice is on the screen above the timeline.
 * @param known the danger that the ticket already has
 */
function DangerNotice({
  asksOutcome,
  known,
}: {
  asksOutcome: boolean;
  known: Ticket["danger"];
}): VNode {
  const ref = useRef<HTMLDivElement>(null);
  const { body = "", urgency, reopens } = useTypedValues(ref, uncheckOtherAnswer);
  const { danger: detectedDanger, checkedText } = useDangerCheck(body.trim());
  const advice = chooseAdvice(detectedDanger, urgency);
  const isUndecided = asksOutcome && !reopens && urgency !== "yes";
  // If the ticket already has a danger, further comments will probably mention it again. So promise a new alarm only if
  // the user declares an emergency.
  const promisesAlarm = urgency === "yes" || (!urgency && !known);
  const hint = advice && !isUndecided && describeAlarm(promisesAlarm, urgency);
  const isKnownOnScreen = useIsOnScreen(".conversation-notice .btn-danger");
  const isRepeated =
    isKnownOnScreen && (!detectedDanger || detectedDanger.kind === known?.kind);
  return (
    <div ref={ref}>
      <SafetyAdvice danger={isRepeated ? null : advice}>
        {hint && <div class="small mt-2">{hint}</div>}
      </SafetyAdvice>
      <div class="small text-danger-emphasis" aria-live="polite">
        {isRepeated && hint}
      </div>
      {advice && urgency !== "no" && <input type="hidden" name="isAlarming" />}
      {/*
       * This field holds the text for which the form has promised an alarm, for the final check in `isAlarmPromised`.
       * On a resolved ticket, a reply gets that check even if no advice was shown, because the server doesn't alert
       * again for a danger that it already knows.
       */}
      {promisesAlarm && (advice || asksOutcome) && (
        <input type="hidden" name="promise" value={advice ? checkedText : ""} />
      )}
      {/* The checkbox is hidden but still rendered, so that a draft can restore it. */}
      <div hidden={urgency !== "no" && (!detectedDanger || isUndecided)}>
        <CheckField name="urgency" value="no" label={danger.no} />
      </div>
    </div>
  );
}

/**
 * Asks the reporter of a resolved ticket whether the problem is fixed. Yes closes the ticket at once, with the typed
 * text. No ticks a hidden checkbox, and the reply then reopens the ticket.
 */
function OutcomeQuestion({ isShown }: { isShown: boolean }): VNode {
  const box = useRef<HTMLInputElement>(null);
  const { reopens, urgency } = useTypedValues(box);
  function startReopening(): void {
    if (!box.current?.checked) box.current?.click();
    box.current?.form?.querySelector("textarea")?.focus();
  }
  return (
    <>
      <input ref={box} type="checkbox" name="reopens" hidden />
      {isShown && urgency !== "yes" && (
        <fieldset class="outcome">
          <legend class="fs-6 fw-semibold mb-0" aria-live="polite">
            {reopens ? t.sayWhatIsWrong : t.outcome}
          </legend>
          <button
            type="submit"
            name="closes"
            class={`btn ${reopens ? "btn-secondary" : "btn-primary"}`}
          >
            {t.fixed}
          </button>
          <button
            type="button"
            class={`btn btn-secondary ${reopens ? "active" : ""}`}
            aria-pressed={Boolean(reopens)}
            onClick={startReopening}
          >
            {t.reopen}
          </button>
        </fieldset>
      )}
    </>
  );
}
