import { useApi } from "../api/hooks.ts";

/**
 * Returns whether a booking or job has been paid although its own status still says that it waits for payment. The
 * billing service learns of a payment first, and is minutes ahead if the other service is paused.
 * @param subjectId the id of the booking, or of the job's quote
 */
export function useIsPaid(subjectId: string, isWaiting: boolean): boolean {
  const { data } = useApi("/payments", { query: { subjectId } }, { enabled: isWaiting });
  const newest = data?.items[0];
  return (
    isWaiting && newest?.status === "succeeded" && newest.refundedAmount < newest.amount
  );
}
