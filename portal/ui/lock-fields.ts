/** Keeps the user from changing a form that is being sent, where its success would throw that change away. */
import { TEXT_FIELD } from "./keep-focus.ts";

/** A text field becomes read-only instead of disabled, so that it keeps the focus. */
const chooseLock = (field: Element): string =>
  field.matches(TEXT_FIELD) ? "readonly" : "disabled";

export function lockFields(form: HTMLFormElement): void {
  for (const field of form.querySelectorAll("input, textarea, select")) {
    if (field.hasAttribute(chooseLock(field))) continue;
    field.toggleAttribute(chooseLock(field), true);
    field.toggleAttribute("data-locked", true);
  }
}

export function unlockFields(form: HTMLFormElement): void {
  for (const field of form.querySelectorAll("[data-locked]")) {
    field.removeAttribute(chooseLock(field));
    field.removeAttribute("data-locked");
  }
}
