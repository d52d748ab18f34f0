/**
 * Asks the manager whether a changed name still means the same person. A new name with a later first day can be a
 * correction, but also a new owner or tenant.
 */
import type { VNode } from "preact";
import { installed } from "../shell/services.ts";
import { CheckField } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { t } from "./words.ts";

const RADIO_PROPS = { name: "isSamePerson", type: "radio", required: true } as const;

export function SamePersonQuestion({ question }: { question: string }): VNode {
  const fees = { hasFees: installed.billing };
  return (
    <fieldset class="mb-3">
      <legend class="fs-6 fw-semibold text-break">{question}</legend>
      <CheckField {...RADIO_PROPS} value="yes" label={t.samePerson(fees)} />
      <CheckField {...RADIO_PROPS} value="no" label={t.otherPerson(fees)} />
    </fieldset>
  );
}

export const readSamePerson = (values?: FormValues): { isSamePerson?: boolean } =>
  values?.has(RADIO_PROPS.name)
    ? { isSamePerson: values.text(RADIO_PROPS.name) === "yes" }
    : {};
