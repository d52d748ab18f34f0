import { useApi } from "../api/hooks.ts";

/**
 * Whether a booking or job that still waits for its payment has been paid. Billing knows it first, by minutes if the other
 * service is paused.
 * @param subjectId of the booking, or of the job's quote
 */
export function useIsPaid(subjectId: string, isWaiting: boolean): boolean {
  const { data } = useApi("/payments", { query: { subjectId } }, { enabled: isWaiting });
  const newest = data?.items[0];
  return (
    isWaiting && newest?.status === "succeeded" && newest.refundedAmount < newest.amount
  );
}
