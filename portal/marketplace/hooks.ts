/** Who the reader is in the marketplace. */
import type { Building, Provider, Quote } from "../api/api.ts";
import { type Loadable, useApi } from "../api/hooks.ts";
import { usePerson } from "../shell/person.ts";

export type Party = "customer" | "provider" | "manager";

/** `data` is null for somebody who has no profile. */
export function useOwnProvider(enabled = true): Loadable<Provider | null> {
  const { data, error, refetch } = useApi(
    "/providers",
    { query: { mine: true } },
    { enabled },
  );
  return { data: data && (data.items[0] ?? null), error, refetch };
}

/** The reader's part in a quote or job. Whoever is on neither side sees it as a manager. */
export const toParty = ({ side }: Pick<Quote, "side">): Party => side ?? "manager";

/** undefined: the reader no longer lives or works there. */
export const usePlace = (buildingId: string | undefined): Building | undefined =>
  usePerson().buildings.find(({ id }) => id === buildingId);
