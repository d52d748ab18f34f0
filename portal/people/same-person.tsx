/** Another name with a later first day may be a correction, or a sale or a move. Only the manager knows. */
import type { VNode } from "preact";
import { installed } from "../shell/services.ts";
import { Check } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { t } from "./words.ts";

const RADIO = { name: "isSamePerson", type: "radio", required: true } as const;

export function SamePersonQuestion({ question }: { question: string }): VNode {
  const fees = { hasFees: installed.billing };
  return (
    <fieldset class="mb-3">
      <legend class="fs-6 fw-semibold text-break">{question}</legend>
      <Check {...RADIO} value="yes" label={t.samePerson(fees)} />
      <Check {...RADIO} value="no" label={t.otherPerson(fees)} />
    </fieldset>
  );
}

export const readSamePerson = (values?: Values): { isSamePerson?: boolean } =>
  values?.has(RADIO.name) ? { isSamePerson: values.text(RADIO.name) === "yes" } : {};
