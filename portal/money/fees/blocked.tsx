/** Why a plan can't be charged, and the way out. */
import type { VNode } from "preact";
import { api } from "../../api/api.ts";
import { ApiError } from "../../api/problem.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { type Flat, FlatLinks, useFlats } from "../flats.tsx";
import { explain, t } from "./words.ts";

const CODES = [
  "SHARE_MISSING",
  "AREA_MISSING",
  "SHARES_NOT_WHOLE",
  "PLAN_WITHOUT_UNITS",
] as const;

interface Obstacle {
  code: (typeof CODES)[number];
  flats: Flat[];
}

export function findObstacle(error: unknown): Obstacle | undefined {
  if (!(error instanceof ApiError)) return undefined;
  const code = CODES.find((one) => one === error.code);
  return code && { code, flats: (error.problem.conflicts ?? []) as Flat[] };
}

export function Blocked({
  code,
  flats,
  buildingId,
}: Obstacle & { buildingId: string }): VNode {
  const { all } = useFlats();
  return (
    <>
      <div class="alert alert-warning" role="alert">
        {explain[code]}
        <div>
          {flats.length > 0 ? (
            <FlatLinks of={flats} class="alert-link" />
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
              body: { units: all.map(({ unitId }) => ({ unitId, share: null })) },
            })
          }
        >
          <p>{t.useFlatSharesHelp}</p>
        </DialogButton>
      )}
    </>
  );
}
