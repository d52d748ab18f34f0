/** Compares the fields of a form with their default values, which are what the server has. */

export interface Edit {
  value: string;
  /** The default value at the time when the person changed the field. */
  base: string;
}
/** The fields that the person has changed, by their keys. */
export type Edits = ReadonlyMap<string, Edit>;

/** A field that both the person and somebody else have changed. */
export interface Conflict {
  key: string;
  label: string;
  /** The other person's value, as the field would show it. */
  theirs: string;
}

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

const NOT_KEPT = ["password", "file", "hidden", "submit", "button"];

const isTickable = (
  control: Control,
): control is HTMLInputElement & { type: "checkbox" | "radio" } =>
  ["checkbox", "radio"].includes(control.type);

/** Fields can share a name: boxes are told apart by their values, others by their order. */
function listControls(form: HTMLFormElement): [string, Control][] {
  const byKey = new Map<string, Control>();
  for (const control of [...form.elements] as Control[]) {
    if (!control.name || NOT_KEPT.includes(control.type)) continue;
    let key = isTickable(control) ? `${control.name}=${control.value}` : control.name;
    while (byKey.has(key)) key += "'";
    byKey.set(key, control);
  }
  return [...byKey];
}

const findDefaultOption = ({
  options,
}: HTMLSelectElement): HTMLOptionElement | undefined =>
  [...options].find(({ defaultSelected }) => defaultSelected) ?? options[0];

const readValue = (control: Control): string =>
  isTickable(control) ? String(control.checked) : control.value;

function readDefault(control: Control): string {
  if (control instanceof HTMLSelectElement)
    return findDefaultOption(control)?.value ?? "";
  return isTickable(control)
    ? String(control.defaultChecked)
    : control.defaultValue.replaceAll("\r\n", "\n");
}

/** @returns whether the field has changed */
function writeValue(control: Control, value: string): boolean {
  const before = readValue(control);
  if (before === value) return false;
  if (isTickable(control)) control.checked = value === "true";
  else control.value = value;
  // The choice of a draft may be gone.
  if (control instanceof HTMLSelectElement && control.selectedIndex < 0)
    control.value = before;
  return readValue(control) !== before;
}

/** @param known earlier edits, whose bases are kept */
export const readEdits = (form: HTMLFormElement, known: Edits = new Map()): Edits =>
  new Map(
    listControls(form).flatMap(([key, control]) => {
      const [value, stored] = [readValue(control), readDefault(control)];
      return value === stored
        ? []
        : [[key, { value, base: known.get(key)?.base ?? stored }]];
    }),
  );

/** Shows the edits, and the default value in every other field. Views hear of it as if the person had typed. */
export function showEdits(form: HTMLFormElement, edits: Edits): void {
  const changed = listControls(form).filter(([key, control]) =>
    writeValue(control, edits.get(key)?.value ?? readDefault(control)),
  );
  for (const [, control] of changed) {
    if (control.matches("[type=radio]:not(:checked)")) continue;
    for (const type of ["input", "change"]) control.dispatchEvent(new Event(type));
  }
}

export const findConflicts = (form: HTMLFormElement, edits: Edits): Conflict[] =>
  listControls(form).flatMap(([key, control]) => {
    const [edit, stored] = [edits.get(key), readDefault(control)];
    if (!edit || isTickable(control) || [edit.base, edit.value].includes(stored))
      return [];
    const option =
      control instanceof HTMLSelectElement ? findDefaultOption(control) : undefined;
    const label = control.labels?.[0]?.firstChild?.textContent ?? control.name;
    return [{ key, label, theirs: option?.text ?? stored }];
  });
