/** What people have typed but not sent. It stays in this tab through a reload, a lost connection and a new login. */
const PREFIX = "residents.draft.";
const NOT_KEPT = ["password", "file", "hidden", "submit", "button"];

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

const controlsOf = (form: HTMLFormElement): Control[] =>
  ([...form.elements] as Control[]).filter(
    ({ name, type }) => name && !NOT_KEPT.includes(type),
  );
const isTicked = (control: Control): control is HTMLInputElement =>
  ["checkbox", "radio"].includes(control.type);

export function keepDraft(name: string, form: HTMLFormElement): void {
  const pairs = controlsOf(form)
    .filter((control) => !isTicked(control) || control.checked)
    .map((control) => [control.name, control.value]);
  sessionStorage.setItem(PREFIX + name, String(new URLSearchParams(pairs)));
}

export function restoreDraft(name: string, form: HTMLFormElement): void {
  const kept = sessionStorage.getItem(PREFIX + name);
  if (kept === null) return;
  const values = new URLSearchParams(kept);
  for (const control of controlsOf(form)) {
    if (isTicked(control)) control.checked = values.has(control.name, control.value);
    else control.value = values.get(control.name) ?? control.value;
    if ("number" in control.dataset) control.dispatchEvent(new Event("input"));
  }
}

export const dropDraft = (name: string): void => sessionStorage.removeItem(PREFIX + name);

/** Another person in this tab must not see the drafts of the one before. */
export function draftsBelongTo(userId: string): void {
  const owner = sessionStorage.getItem(PREFIX);
  if (owner !== null && owner !== userId) sessionStorage.clear();
  sessionStorage.setItem(PREFIX, userId);
}
