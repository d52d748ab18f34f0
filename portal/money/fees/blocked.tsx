/** Explains why a fee plan can't be charged, and shows how to fix the cause. */
import type { VNode } from "preact";
import { api } from "../../api/api.ts";
import { ApiError } from "../../api/problem.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { type Flat, FlatLinks, useFlats } from "../flats.tsx";
import { explain, t } from "./words.ts";

const BLOCKING_CODES = [
  "SHARE_MISSING",
  "AREA_MISSING",
  "SHARES_NOT_WHOLE",
  "PLAN_WITHOUT_UNITS",
] as const;

interface Blocker {
  code: (typeof BLOCKING_CODES)[number];
  flats: Flat[];
}

export function findBlocker(error: unknown): Blocker | undefined {
  if (!(error instanceof ApiError)) return undefined;
  const code = BLOCKING_CODES.find((candidate) => candidate === error.code);
  return code && { code, flats: (error.problem.conflicts ?? []) as Flat[] };
}

export function BlockedNotice({
  code,
  flats,
  buildingId,
}: Blocker & { buildingId: string }): VNode {
  const { all: allFlats } = useFlats();
  return (
    <>
      <div class="alert alert-warning" role="alert">
        {explain[code]}
        <div>
          {flats.length > 0 ? (
            <FlatLinks flats={flats} class="alert-link" />
          ) : (
            <a class="alert-link" href="/app/people">
              {t.toFlats}
            </a>
          )}
        </div>
      </div>
      {code === "SHARES_NOT_WHOLE" && (
        <DialogButton
          title={t.useFlatShares}
          onSubmit={() =>
            api.put("/buildings/{id}/fee-units", {
              path: { id: buildingId },
              body: { units: allFlats.map(({ unitId }) => ({ unitId, share: null })) },
            })
          }
        >
          <p>{t.useFlatSharesHelp}</p>
        </DialogButton>
      )}
    </>
  );
}
