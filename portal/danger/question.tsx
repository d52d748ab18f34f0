/** Shows the advice while somebody writes to the staff, and lets them say whether it is an emergency. */
import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import { api } from "../api/api.ts";
import { pause } from "../api/pause.ts";
import { Check } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Advice } from "./advice.tsx";
import { AdvisedFields, type Fields } from "./advised-fields.tsx";
import { type Danger, isTyping, useDangerCheck, useTyped } from "./hooks.ts";
import { t } from "./words.ts";

const isDenial = (urgency: string | undefined): boolean =>
  urgency === "no" || urgency === "harmless-hurry";

/** undefined: the rules decide. */
export function readAnswer({ text }: Values): boolean | undefined {
  if (text("urgency") === "yes") return true;
  return isDenial(text("urgency")) ? false : undefined;
}

export const readPriority = ({ text }: Values): "high" | "normal" =>
  ["hurry", "harmless-hurry"].includes(text("urgency")) ? "high" : "normal";

/** How long sending waits for a last check. */
const LAST_CHECK_MS = 2_000;

/**
 * Half a sentence may sound like a danger that the whole one denies, so advice for an earlier text is checked again.
 * Without an answer, the promise holds while that text is still there.
 */
export async function isAlarmPromised({ has, text }: Values): Promise<boolean> {
  if (!has("promise")) return false;
  const [judged, body] = [text("promise"), text("body")];
  if (judged === body) return body !== "";
  const check = api.post("/danger-checks", { body: { text: body } });
  const answer = await Promise.race([check, pause(LAST_CHECK_MS)]).catch(() => {});
  return answer ? !!answer.danger : judged !== "" && body.includes(judged);
}

/** A denial ends when the person changes the text that it was given for. */
function withdrawDenial(event: Event): void {
  const { form } = event.target as HTMLInputElement;
  const choice = form?.elements.namedItem("urgency") as RadioNodeList;
  if (isTyping(event) && isDenial(choice.value))
    choice.value = choice.value === "no" ? "normal" : "hurry";
}

/** Returns the danger to advise on: the one found in the text, or a general one if the person has declared an emergency. */
export const chooseAdvice = (found: Danger, urgency: string | undefined): Danger =>
  found ??
  (urgency === "yes" ? { kind: "other", name: t.emergency, advice: t.advice } : null);

/** The fields of a new ticket. The answer also sets its priority. */
export function DangerQuestion(fields: Fields): VNode {
  const ref = useRef<HTMLDivElement>(null);
  const { title = "", description, urgency, typedIn } = useTyped(ref, withdrawDenial);
  // The same text as the server will read: a report without details repeats its title.
  const { danger: found } = useDangerCheck(`${title}\n${description || title}`.trim());
  const danger = chooseAdvice(found, urgency);
  const isDenied = isDenial(urgency);
  const advice = danger && (
    <Advice of={danger}>
      <div class="small mt-2">{isDenied ? t.noAlarm : t.alarm}</div>
    </Advice>
  );
  // Only an answer that was chosen with the advice in view denies a danger.
  const isAsked = Boolean(found) || isDenied;
  return (
    <div ref={ref}>
      <AdvisedFields {...fields} advice={advice} typedIn={typedIn} />
      <fieldset class="mb-3">
        <legend class="form-label fs-6 float-none">{t.question}</legend>
        {/* All options always exist, so that a draft can restore them without a connection. */}
        <div hidden={isAsked}>
          <Option value="normal" label={t.normal} />
          <Option value="hurry" label={t.hurry} />
        </div>
        <div hidden={!isAsked}>
          <Option value="no" label={t.no} />
          <Option value="harmless-hurry" label={t.hurryWithoutDanger} />
        </div>
        <Option value="yes" label={t.yes} />
      </fieldset>
    </div>
  );
}

const Option = (props: { value: string; label: string }): VNode => (
  <Check type="radio" name="urgency" initial={props.value === "normal"} {...props} />
);
