/** Previews, issues and prints the fees of several buildings. */
import { type Answer, api, download } from "../../api/api.ts";
import { ApiError } from "../../api/problem.ts";

export type Fee = Answer<"get", "/fees">["items"][number];
/** By plan. */
export type Previews = ReadonlyMap<string, Pick<Fee, "preview" | "refusal" | "run">>;

/** So many previews fit into the time of a request. */
const BUILDINGS_PER_REQUEST = 40;
const RUNS_PER_FILE = 100;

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

/** If the sum is not the one that was previewed, the invoices stay drafts. @returns the run, or why they were not issued */
export async function issueFee({
  planId,
  period,
  preview,
}: Fee): Promise<Pick<Fee, "preview" | "refusal" | "run">> {
  try {
    const { id, version, draftTotal } = await api.post("/charge-plans/{id}/runs", {
      path: { id: planId },
      body: { period },
    });
    if (draftTotal !== preview?.total)
      return { run: null, refusal: { code: "CHANGED", message: "" } };
    const run = await api.post("/charge-runs/{id}/issue", { path: { id }, version });
    return { run, preview: { ...preview, invoices: 0, total: 0 } };
  } catch (error) {
    if (!(error instanceof ApiError && [409, 412, 422].includes(error.status)))
      throw error;
    return { run: null, refusal: { code: error.code, message: error.message } };
  }
}

/** @returns whether there was any letter */
export async function downloadLetters(
  name: string,
  ids: readonly string[],
): Promise<boolean> {
  let hasAny = false;
  for (let at = 0; at < ids.length; at += RUNS_PER_FILE)
    try {
      const runIds = ids.slice(at, at + RUNS_PER_FILE);
      await download(name, "get", "/letters.pdf", { query: { runIds } });
      hasAny = true;
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 404)) throw error;
    }
  return hasAny;
}
