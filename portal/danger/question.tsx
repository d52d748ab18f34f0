/**
 * Shows safety advice while a user writes to the staff about a danger, and lets the user say whether it is an
 * emergency.
 */
import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import { api } from "../api/api.ts";
import { pause } from "../api/pause.ts";
import { CheckField } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { SafetyAdvice } from "./advice.tsx";
import { FieldsWithAdvice, type TextFields } from "./fields-with-advice.tsx";
import { type Danger, isTyping, useDangerCheck, useTypedValues } from "./hooks.ts";
import { t } from "./words.ts";

/** Returns whether the user has chosen one of the answers that say that nobody is in danger. */
const isDenial = (urgency: string | undefined): boolean =>
  urgency === "no" || urgency === "harmless-hurry";

/**
 * Returns whether the user has declared an emergency (true) or denied a danger (false). Returns undefined otherwise,
 * and the server's detection rules then decide.
 */
export function readEmergencyAnswer({ text }: FormValues): boolean | undefined {
  if (text("urgency") === "yes") return true;
  return isDenial(text("urgency")) ? false : undefined;
}

export const readPriority = ({ text }: FormValues): "high" | "normal" =>
  ["hurry", "harmless-hurry"].includes(text("urgency")) ? "high" : "normal";

/** The longest time for which sending waits for a final danger check of the text. */
const FINAL_CHECK_TIMEOUT_MS = 2_000;

/**
 * Returns whether the form has told the user that this comment will alert the staff. The hidden field `promise` holds
 * the text for which that notice was shown.
 * If the text has changed since, it is checked again, because the rest of a sentence can reverse its meaning. If that
 * check fails or times out, the result is true as long as the comment still contains the earlier text.
 */
export async function isAlarmPromised({ has, text }: FormValues): Promise<boolean> {
  if (!has("promise")) return false;
  const [checkedText, body] = [text("promise"), text("body")];
  if (checkedText === body) return body !== "";
  const check = api.post("/danger-checks", { body: { text: body } });
  const result = await Promise.race([check, pause(FINAL_CHECK_TIMEOUT_MS)]).catch(
    () => {},
  );
  return result ? !!result.danger : checkedText !== "" && body.includes(checkedText);
}

/** Resets the answer "nobody is in danger" when the user edits the text, because the answer referred to the old text. */
function withdrawDenial(event: Event): void {
  const { form } = event.target as HTMLInputElement;
  const choice = form?.elements.namedItem("urgency") as RadioNodeList;
  if (isTyping(event) && isDenial(choice.value))
    choice.value = choice.value === "no" ? "normal" : "hurry";
}

/** Returns the danger to advise on: the one found in the text, or a general one if the person has declared an emergency. */
export const chooseAdvice = (
  detectedDanger: Danger,
  urgency: string | undefined,
): Danger =>
  detectedDanger ??
  (urgency === "yes" ? { kind: "other", name: t.emergency, advice: t.advice } : null);

/**
 * Renders the fields of a new ticket, followed by the question of how urgent it is. The answer also sets the ticket's
 * priority.
 */
export function DangerQuestion(fields: TextFields): VNode {
  const ref = useRef<HTMLDivElement>(null);
  const {
    title = "",
    description,
    urgency,
    activeField,
  } = useTypedValues(ref, withdrawDenial);
  // Check the same text as the server will. If the description is empty, the title is sent as the description too.
  const { danger: detectedDanger } = useDangerCheck(
    `${title}\n${description || title}`.trim(),
  );
  const danger = chooseAdvice(detectedDanger, urgency);
  const isDenied = isDenial(urgency);
  const advice = danger && (
    <SafetyAdvice danger={danger}>
      <div class="small mt-2">{isDenied ? t.noAlarm : t.alarm}</div>
    </SafetyAdvice>
  );
  // Offer the answers that deny a danger only after a danger was detected, so that the user has seen the advice before
  // choosing one.
  const asksAboutDanger = Boolean(detectedDanger) || isDenied;
  return (
    <div ref={ref}>
      <FieldsWithAdvice {...fields} advice={advice} activeField={activeField} />
      <fieldset class="mb-3">
        <legend class="form-label fs-6 float-none">{t.question}</legend>
        {/* Unused options are hidden but still rendered, so that a draft can restore the chosen option while offline. */}
        <div hidden={asksAboutDanger}>
          <Option value="normal" label={t.normal} />
          <Option value="hurry" label={t.hurry} />
        </div>
        <div hidden={!asksAboutDanger}>
          <Option value="no" label={t.no} />
          <Option value="harmless-hurry" label={t.hurryWithoutDanger} />
        </div>
        <Option value="yes" label={t.yes} />
      </fieldset>
    </div>
  );
}

const Option = (props: { value: string; label: string }): VNode => (
  <CheckField type="radio" name="urgency" initial={props.value === "normal"} {...props} />
);
