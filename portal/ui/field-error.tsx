/**
 * Explains below a field why the browser or the server has rejected it. The browser's own bubble would be in the
 * browser's language, and some screen readers don't read it.
 */
import type { VNode } from "preact";
import { useId, useLayoutEffect, useState } from "preact/hooks";
import { ApiError } from "../api/problem.ts";
import { formatDay } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { isUserTyping } from "./keep-focus.ts";

const t = texts("ui/invalid");

const describeFormat = ({ type }: HTMLInputElement): string | undefined =>
  type === "email" || type === "tel" || type === "url" ? t[type] : undefined;

function describeFault(control: HTMLInputElement): string {
  const { validity, type, min, max } = control;
  if (validity.customError) return control.validationMessage;
  if (validity.badInput) return t.other;
  if (validity.valueMissing)
    return /checkbox|radio|select|file/.test(type) ? t.choose : t.missing;
  if (validity.tooShort) return t.tooShort({ count: control.minLength });
  const formatLimit = (limit: string): string =>
    type === "date" ? formatDay(limit) : limit.replace("T", " ");
  if (validity.rangeUnderflow) return t.tooEarly({ limit: formatLimit(min) });
  if (validity.rangeOverflow) return t.tooLate({ limit: formatLimit(max) });
  return describeFormat(control) ?? t.other;
}

/** Returns the listener for a field's wrapper, and the message to show below a rejected field, with its id. */
export function useFieldError() {
  const id = useId();
  const [error, setError] = useState<{
    control: HTMLInputElement;
    text: string;
    isAlert: boolean;
  }>();
  function onInvalidCapture(event: Event): void {
    event.preventDefault();
    const control = event.target as HTMLInputElement;
    if (
      control.type === "radio" &&
      control !== control.form?.querySelector(`[name="${control.name}"]`)
    )
      return;
    // A screen reader reads the message when the field gets the focus. If it has the focus already, an alert is needed.
    setError({
      control,
      text: event instanceof CustomEvent ? event.detail : describeFault(control),
      isAlert: document.activeElement === control,
    });
    if (control === control.form?.querySelector(":invalid:not(fieldset)"))
      control.focus();
  }
  const message: VNode | undefined = error && (
    <div id={id} class="field-error" role={error.isAlert ? "alert" : undefined}>
      {error.text}
    </div>
  );
  // The error lasts until the next submit, or the next input under this name, which radio buttons share.
  useLayoutEffect(() => {
    if (!error) return;
    const { control } = error;
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    const clear = ({ type, target }: Event): void => {
      if (type === "submit" || (target as HTMLInputElement).name === control.name)
        setError(undefined);
    };
    for (const type of ["input", "submit"])
      control.form?.addEventListener(type, clear, options);
    return () => listeners.abort();
  }, [error]);
  return { onInvalidCapture, errorId: error && id, message };
}

/** Empties the required fields that have only spaces, which the browser accepts, and returns whether there were any. */
export function clearBlankFields(form: HTMLFormElement): boolean {
  const blankFields = [
    ...form.querySelectorAll<HTMLInputElement>(":required:enabled:not([type=password])"),
  ].filter(({ value }) => /^\s+$/.test(value));
  for (const field of blankFields) field.value = "";
  return blankFields.length > 0;
}

/** Marks the fields that the server has rejected. */
export function markRejectedFields(form: HTMLFormElement, error: unknown): void {
  if (!(error instanceof ApiError)) return;
  const fields = error.errors
    .map(({ path }) => form.elements.namedItem(path.split("/").at(-1) ?? ""))
    .filter((control) => control instanceof HTMLElement) as HTMLInputElement[];
  // Other codes, such as `EMAIL_TAKEN`, reject a value whose format is right.
  const explain = (field: HTMLInputElement): string | undefined =>
    error.code === "INVALID_INPUT" ? describeFormat(field) : undefined;
  for (const field of fields)
    field.dispatchEvent(
      new CustomEvent("invalid", { detail: explain(field) ?? t.other }),
    );
  if (!isUserTyping()) fields[0]?.focus();
}
