import type { Member } from "../api/api.ts";
import { type Loadable, useAll } from "../api/hooks.ts";
import { locale } from "../language/language.ts";
import { usePerson, worksIn } from "../shell/person.ts";

type LabelledMember = Member & { label: string };

/** People to choose from, sorted by name. For staff, a label also names the flats, which tell namesakes apart. */
export function useMembers(buildingId: string, q?: string): Loadable<LabelledMember[]> {
  const enabled = worksIn(usePerson().me, buildingId);
  const members = useAll("/members", { query: { buildingId, q } });
  const units = useAll(
    "/buildings/{id}/units",
    { path: { id: buildingId } },
    { enabled },
  );
  const flats = new Map(units.data?.map(({ id, name }) => [id, name]));
  const { compare } = new Intl.Collator(locale(), { numeric: true });
  const labelled = members.data?.map((one) => {
    const own = one.unitIds?.flatMap((id) => flats.get(id) ?? []) ?? [];
    return { ...one, label: [one.displayName, ...own].join(", ") };
  });
  return {
    data:
      enabled && !units.data
        ? undefined
        : labelled?.sort((a, b) => compare(a.label, b.label)),
    error: members.error ?? units.error,
    refetch: () => Promise.all([members.refetch(), enabled && units.refetch()]),
  };
}
