/** Previews and issues the fees of several buildings. */
import { type Answer, api } from "../../api/api.ts";
import { ApiError } from "../../api/problem.ts";

export type Fee = Answer<"get", "/fees">["items"][number];
/** By plan. */
export type Previews = ReadonlyMap<string, Pick<Fee, "preview" | "refusal">>;

/** So many previews fit into the time of a request. */
const BUILDINGS_PER_REQUEST = 40;

export async function loadPreviews(
  month: string,
  ids: readonly string[],
): Promise<Previews> {
  const previews = new Map<string, Fee>();
  for (let at = 0; at < ids.length; at += BUILDINGS_PER_REQUEST) {
    const buildingIds = ids.slice(at, at + BUILDINGS_PER_REQUEST);
    const { items } = await api.get("/fees", {
      query: { month, buildingIds, preview: true },
    });
    for (const fee of items) previews.set(fee.planId, fee);
  }
  return previews;
}

/** If the sum is not the one that was previewed, the invoices stay drafts. @returns why they were not issued */
export async function issueFee({
  planId,
  period,
  preview,
}: Fee): Promise<Fee["refusal"]> {
  try {
    const { id, version, draftTotal } = await api.post("/charge-plans/{id}/runs", {
      path: { id: planId },
      body: { period },
    });
    if (draftTotal !== preview?.total) return { code: "CHANGED", message: "" };
    await api.post("/charge-runs/{id}/issue", { path: { id }, version });
    return undefined;
  } catch (error) {
    if (!(error instanceof ApiError && [409, 412, 422].includes(error.status)))
      throw error;
    return { code: error.code, message: error.message };
  }
}
