/** Previews, issues and prints the fees of several buildings. */
import { api, download, type ResponseBody } from "../../api/api.ts";
import { ApiError } from "../../api/problem.ts";

export type Fee = ResponseBody<"get", "/fees">["items"][number];
/** The result of the latest preview or attempt to issue, by plan id. */
export type Previews = ReadonlyMap<string, Pick<Fee, "preview" | "refusal" | "run">>;

/** The number of buildings whose previews the API can compute within the time limit of one request. */
const BUILDINGS_PER_REQUEST = 40;
const RUNS_PER_FILE = 100;

export async function loadPreviews(
  month: string,
  ids: readonly string[],
): Promise<Previews> {
  const previews = new Map<string, Fee>();
  for (let offset = 0; offset < ids.length; offset += BUILDINGS_PER_REQUEST) {
    const buildingIds = ids.slice(offset, offset + BUILDINGS_PER_REQUEST);
    const { items } = await api.get("/fees", {
      query: { month, buildingIds, preview: true },
    });
    for (const fee of items) previews.set(fee.planId, fee);
  }
  return previews;
}

/**
 * Drafts and issues the invoices of one fee. If their total differs from the previewed total, they remain drafts.
 * @returns the run, or in `refusal` the reason why the invoices were not issued
 */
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

/**
 * Downloads the letters of the given charge runs, with one PDF for every 100 runs.
 * @returns whether there was at least one letter
 */
export async function downloadLetters(
  name: string,
  ids: readonly string[],
): Promise<boolean> {
  let hasLetters = false;
  for (let offset = 0; offset < ids.length; offset += RUNS_PER_FILE)
    try {
      const runIds = ids.slice(offset, offset + RUNS_PER_FILE);
      await download(name, "get", "/letters.pdf", { query: { runIds } });
      hasLetters = true;
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 404)) throw error;
    }
  return hasLetters;
}
