import type { ContactDoc, ContactFields } from "./contacts.ts";

/** The entry with these changes. It remains the same person. Pure. */
export function correctContact(
  old: ContactDoc,
  changes: Partial<ContactFields>,
): ContactDoc {
  const next = { ...old, ...changes };
  if (!old.name || old.name === next.name) return next;
  const others = (old.formerNames ?? []).filter((name) => name !== next.name);
  return { ...next, formerNames: [...others, old.name] };
}
