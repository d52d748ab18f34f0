import type { Member } from "../api/api.ts";
import { type Loadable, useAllPages } from "../api/hooks.ts";
import { locale } from "../language/language.ts";
import { usePerson, worksIn } from "../shell/person.ts";

type LabelledMember = Member & { label: string };

/**
 * Loads a building's members for a selection list, sorted by name. If the user works in the building, each label also
 * names the member's flats, to tell apart people with the same name.
 */
export function useMembers(buildingId: string, q?: string): Loadable<LabelledMember[]> {
  const enabled = worksIn(usePerson().me, buildingId);
  const members = useAllPages("/members", { query: { buildingId, q } });
  const units = useAllPages(
    "/buildings/{id}/units",
    { path: { id: buildingId } },
    { enabled },
  );
  const flats = new Map(units.data?.map(({ id, name }) => [id, name]));
  const { compare } = new Intl.Collator(locale(), { numeric: true });
  const labelledMembers = members.data?.map((member) => {
    const flatNames = member.unitIds?.flatMap((id) => flats.get(id) ?? []) ?? [];
    return { ...member, label: [member.displayName, ...flatNames].join(", ") };
  });
  return {
    data:
      enabled && !units.data
        ? undefined
        : labelledMembers?.sort((a, b) => compare(a.label, b.label)),
    error: members.error ?? units.error,
    refetch: () => Promise.all([members.refetch(), enabled && units.refetch()]),
  };
}
