/**
 * Finds the user's edits in a form by comparing each field with its default value, which is the value that the server
 * has stored.
 */

export interface Edit {
  value: string;
  /** The field's default value at the time when the user changed the field. */
  base: string;
}
/** The edits of all fields that the user has changed, by field key. */
export type Edits = ReadonlyMap<string, Edit>;

/** A field that the user has edited while somebody else saved a different value for it. */
export interface Conflict {
  key: string;
  label: string;
  /** The value that the other person saved, as the field would display it. */
  theirValue: string;
}

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

const IGNORED_INPUT_TYPES = ["password", "file", "hidden", "submit", "button"];

const isCheckable = (
  control: Control,
): control is HTMLInputElement & { type: "checkbox" | "radio" } =>
  ["checkbox", "radio"].includes(control.type);

/**
 * Returns the form's fields, each with a unique key. Fields can share a name, so the key of a checkbox or radio button
 * includes its value, and other duplicates get an apostrophe appended.
 */
function listControls(form: HTMLFormElement): [string, Control][] {
  const byKey = new Map<string, Control>();
  for (const control of [...form.elements] as Control[]) {
    if (!control.name || IGNORED_INPUT_TYPES.includes(control.type)) continue;
    let key = isCheckable(control) ? `${control.name}=${control.value}` : control.name;
    while (byKey.has(key)) key += "'";
    byKey.set(key, control);
  }
  return [...byKey];
}

/** Returns those edits for which the form has no field. */
export function filterWithoutField(form: HTMLFormElement, edits: Edits): Edits {
  const controls = new Map(listControls(form));
  return new Map([...edits].filter(([key]) => !controls.has(key)));
}

const findDefaultOption = ({
  options,
}: HTMLSelectElement): HTMLOptionElement | undefined =>
  [...options].find(({ defaultSelected }) => defaultSelected) ?? options[0];

const readValue = (control: Control): string =>
  isCheckable(control) ? String(control.checked) : control.value;

function readDefault(control: Control): string {
  if (control instanceof HTMLSelectElement)
    return findDefaultOption(control)?.value ?? "";
  return isCheckable(control)
    ? String(control.defaultChecked)
    : control.defaultValue.replaceAll("\r\n", "\n");
}

/** Sets a field's value, and returns whether the value has changed. */
function writeValue(control: Control, value: string): boolean {
  const previousValue = readValue(control);
  if (previousValue === value) return false;
  if (isCheckable(control)) control.checked = value === "true";
  else control.value = value;
  // Keep the previous value if the option that a draft refers to doesn't exist any more.
  if (control instanceof HTMLSelectElement && control.selectedIndex < 0)
    control.value = previousValue;
  return readValue(control) !== previousValue;
}

/**
 * Returns the fields whose values differ from their defaults.
 * @param earlierEdits the edits that were read before; a field that is among them keeps its `base`
 */
export const readEdits = (
  form: HTMLFormElement,
  earlierEdits: Edits = new Map(),
): Edits =>
  new Map(
    listControls(form).flatMap(([key, control]) => {
      const [value, storedValue] = [readValue(control), readDefault(control)];
      return value === storedValue
        ? []
        : [[key, { value, base: earlierEdits.get(key)?.base ?? storedValue }]];
    }),
  );

/**
 * Writes the edits into the form, and resets all other fields to their defaults. Changed fields fire `input` and
 * `change` events, so that views react as if the user had typed.
 */
export function showEdits(form: HTMLFormElement, edits: Edits): void {
  const changedControls = listControls(form).filter(([key, control]) =>
    writeValue(control, edits.get(key)?.value ?? readDefault(control)),
  );
  for (const [, control] of changedControls) {
    if (control.matches("[type=radio]:not(:checked)")) continue;
    for (const type of ["input", "change"]) control.dispatchEvent(new Event(type));
  }
}

/** The key of the choice that lets a former tenant read a reply. It counts for one reply only. */
const TO_FORMER_REPORTER = "toFormer=yes";

/**
 * Returns the edits that remain after a submit. If the user has typed on in the meantime, only the sent beginning of
 * the text is removed. The checkboxes then stay as they are, so that the rest of an internal note stays internal.
 */
export function subtractEdits(edits: Edits, sentEdits: Edits): Edits {
  const remaining: Map<string, Edit> = new Map();
  let hasTypedOn = false;
  for (const [key, { value, base }] of edits) {
    const sentValue = sentEdits.get(key)?.value ?? "";
    if (key === TO_FORMER_REPORTER && sentValue) continue;
    const isText = base === "";
    const rest =
      isText && value.startsWith(sentValue)
        ? value.slice(sentValue.length).trimStart()
        : value;
    hasTypedOn ||= isText ? rest !== "" : value !== sentValue;
    if (rest) remaining.set(key, { value: rest, base });
  }
  return hasTypedOn ? remaining : new Map();
}

/** Returns whether `text` is the earlier text, or the earlier text followed by further words. */
const continuesText = (text: string, earlierText: string): boolean =>
  text.startsWith(earlierText) && /^(\s|$)/.test(text.slice(earlierText.length));

/** Returns the words that follow the earlier text, or the whole text if it has been changed in another way. */
export const findAddedText = (text: string, earlierText: string): string =>
  continuesText(text, earlierText) ? text.slice(earlierText.length).trim() : text;

/** Returns whether the user has changed nothing since the earlier edits, except by typing further words. */
export const continuesEdits = (edits: Edits, earlierEdits: Edits): boolean =>
  edits.size === earlierEdits.size &&
  [...earlierEdits].every(([key, { value }]) =>
    continuesText(edits.get(key)?.value ?? "", value),
  );

/** Returns whether the form's record has the values of these edits. */
export function areStored(form: HTMLFormElement, edits: Edits): boolean {
  const controls = new Map(listControls(form));
  return [...edits].every(([key, { value }]) => {
    const control = controls.get(key);
    return control !== undefined && readDefault(control).trim() === value.trim();
  });
}

export const findConflicts = (form: HTMLFormElement, edits: Edits): Conflict[] =>
  listControls(form).flatMap(([key, control]) => {
    const [edit, storedValue] = [edits.get(key), readDefault(control)];
    if (!edit || isCheckable(control) || [edit.base, edit.value].includes(storedValue))
      return [];
    const option =
      control instanceof HTMLSelectElement ? findDefaultOption(control) : undefined;
    const label = control.labels?.[0]?.firstChild?.textContent ?? control.name;
    return [{ key, label, theirValue: option?.text ?? storedValue }];
  });
