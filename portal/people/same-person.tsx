/**
 * Asks the manager whether a changed name still means the same person. A new name with a later first day can be a
 * correction, but also a new owner or tenant.
 */
import type { VNode } from "preact";
import { installed } from "../shell/services.ts";
import { CheckField, type Choices } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { t } from "./words.ts";

/** A question that must be answered, with no answer chosen in advance. */
export const RadioQuestion = (props: {
  name: string;
  question: string;
  choices: Choices;
}): VNode => (
  <fieldset class="mb-3">
    <legend class="fs-6 fw-semibold text-break">{props.question}</legend>
    {props.choices.map(([value, label]) => (
      <CheckField
        key={value}
        name={props.name}
        type="radio"
        required
        value={value}
        label={label}
      />
    ))}
  </fieldset>
);

export function SamePersonQuestion({ question }: { question: string }): VNode {
  const fees = { hasFees: installed.billing };
  return (
    <RadioQuestion
      name="isSamePerson"
      question={question}
      choices={[
        ["yes", t.samePerson(fees)],
        ["no", t.otherPerson(fees)],
      ]}
    />
  );
}

export const readSamePerson = (values?: FormValues): { isSamePerson?: boolean } =>
  values?.has("isSamePerson")
    ? { isSamePerson: values.text("isSamePerson") === "yes" }
    : {};
