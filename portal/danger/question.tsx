/** Shows the advice while somebody writes to the staff, and lets them say whether it is an emergency. */
import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import { api } from "../api/api.ts";
import { pause } from "../api/pause.ts";
import { Check } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Advice } from "./advice.tsx";
import { useDangerCheck, useTyped } from "./hooks.ts";
import { t } from "./words.ts";

/** undefined: the rules decide. */
export const readAnswer = ({ has, text }: Values): boolean | undefined =>
  has("isEmergency") ? text("isEmergency") === "yes" : undefined;

/** How long sending waits for a last check. */
const LAST_CHECK_MS = 2_000;

/**
 * Half a sentence may sound like a danger that the whole one denies, so advice for an earlier text is checked again.
 * Without an answer, the promise holds while that text is still there.
 */
export async function isAlarmPromised({ has, text }: Values): Promise<boolean> {
  if (!has("promise")) return false;
  const [judged, body] = [text("promise"), text("body")];
  if (judged === body) return true;
  const check = api.post("/danger-checks", { body: { text: body } });
  const answer = await Promise.race([check, pause(LAST_CHECK_MS)]).catch(() => {});
  return answer ? !!answer.danger : body.includes(judged);
}

/** An answer replaces the other one, and a "no" ends when the person changes the text that it was given for. */
function withdrawAnswer({ target, isTrusted }: Event): void {
  const { name, form } = target as HTMLInputElement;
  const isNewText =
    isTrusted && ["title", "description", "body", "reason"].includes(name);
  for (const box of form?.querySelectorAll<HTMLInputElement>("[name=isEmergency]") ?? [])
    if (name === box.name ? box !== target : isNewText && box.value === "no")
      box.checked = false;
}

/** People go on talking about a danger that is over, so on a resolved ticket no alarm is promised without a tick. */
export function DangerQuestion({ isResolved = false }: { isResolved?: boolean }): VNode {
  const ref = useRef<HTMLDivElement>(null);
  const {
    title = "",
    description,
    body,
    reason,
    isEmergency,
  } = useTyped(ref, withdrawAnswer);
  // The same text as the server will read: a report without details repeats its title.
  const text = `${title}\n${description || body || reason || title}`.trim();
  const { danger: found, judged } = useDangerCheck(text);
  const general = { kind: "other", name: t.emergency, advice: t.advice } as const;
  const danger = found ?? (isEmergency === "yes" ? general : null);
  const isDenied = isEmergency === "no";
  const alarm = isResolved && isEmergency !== "yes" ? t.alarmIfTicked : t.alarm;
  return (
    <div ref={ref}>
      <Advice of={danger}>
        <div class="small mt-2">{isDenied ? t.noAlarm : alarm}</div>
        {!isDenied && <input type="hidden" name="isAlarming" />}
        {!isDenied && !isResolved && (
          <input type="hidden" name="promise" value={judged} />
        )}
      </Advice>
      {/* The box always exists, so that a draft can restore it without a connection. */}
      <div hidden={!found && !isDenied}>
        <Check name="isEmergency" value="no" label={t.no} />
      </div>
      <Check name="isEmergency" value="yes" label={t.yes} />
    </div>
  );
}
