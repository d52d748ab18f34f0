import { nameKey } from "#shared/text/name-key";
import type { ContactDoc, ContactFields, Predecessor } from "./contacts.ts";

/**
 * The entry with these changes. It remains the same person, unless it gets another name together with a later first
 * day. The earlier name undoes that. Pure.
 */
export function correctContact(
  old: ContactDoc,
  changes: Partial<ContactFields>,
  { now, newId }: { now: Date; newId(): string },
): ContactDoc {
  const { isRestored: _, ...next } = { ...old, ...changes };
  if (!old.name || old.name === next.name) return next;
  const { recordId, formerNames, formerLogin, predecessors = [], ...entry } = next;
  const isNamed = (name: string): boolean => nameKey(name) === nameKey(next.name ?? "");
  if (
    old.userId === null &&
    next.from &&
    next.from > (old.from ?? "") &&
    !isNamed(old.name)
  ) {
    const predecessor: Predecessor = {
      ...pickIdentity(old),
      ...{ name: old.name, relation: old.relation ?? null },
      ...{ from: old.from ?? null, to: old.to ?? null },
      ...{ replacedAt: now, replacedFrom: next.from },
    };
    return { ...entry, recordId: newId(), predecessors: [...predecessors, predecessor] };
  }
  const last = predecessors.at(-1);
  if (last && isNamed(last.name))
    return { ...entry, ...pickIdentity(last), predecessors: predecessors.slice(0, -1) };
  const others = (formerNames ?? []).filter((name) => name !== next.name);
  return { ...next, formerNames: [...others, old.name] };
}

const pickIdentity = ({
  recordId,
  formerNames,
  formerLogin,
}: ContactDoc | Predecessor) => ({
  ...(recordId && { recordId }),
  ...(formerNames && { formerNames }),
  ...(formerLogin && { formerLogin }),
});
