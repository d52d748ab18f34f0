/** Who the reader is in the marketplace. */
import type { Building, Provider, Quote } from "../api/api.ts";
import { type Loadable, useApi } from "../api/hooks.ts";
import { manages, usePerson } from "../shell/person.ts";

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

/** The reader's part in a quote or job. undefined: it is not known yet. */
export function useParty(
  of: Pick<Quote, "customerId" | "providerId" | "buildingId">,
): Party | undefined {
  const { me } = usePerson();
  const isCustomer = of.customerId === me.id;
  const isManager = manages(me, of.buildingId);
  const own = useOwnProvider(isManager && !isCustomer).data;
  if (isCustomer) return "customer";
  if (!isManager || own?.id === of.providerId) return "provider";
  return own === undefined ? undefined : "manager";
}

/** undefined: the reader no longer lives or works there. */
export const usePlace = (buildingId: string | undefined): Building | undefined =>
  usePerson().buildings.find(({ id }) => id === buildingId);
