import type { Job, Payment } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { manages, usePerson } from "../shell/person.ts";

/**
 * For a manager, returns the job that a payment or invoice is for. The record itself names only the job's quote, and a
 * manager may not open a resident's quote.
 */
export function useManagedJob(
  record: Pick<Payment, "buildingId" | "subject"> | undefined,
): Job | undefined {
  const { me } = usePerson();
  const { buildingId = "", subject } = record ?? {};
  return useApi(
    "/jobs",
    { query: { buildingId, quoteId: subject?.id } },
    { enabled: subject?.type === "quote" && manages(me, buildingId) },
  ).data?.items.find(({ quoteId }) => quoteId === subject?.id);
}
