/** Moves a job to another time. The customer or the provider proposes the time, and the other party accepts it. */
import type { VNode } from "preact";
import { api, type Job } from "../../api/api.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { common } from "../../ui/words.ts";
import { explain } from "../error-texts.ts";
import { HoursFields, readTimeRange, type TimeRange } from "../fields.tsx";
import { type Party, useBuildingById } from "../hooks.ts";
import { formatTimeRange } from "../parts.tsx";
import { hints, t } from "./words.ts";

const move = ({ id }: Job, { from, to }: TimeRange): Promise<Job> =>
  api.post("/jobs/{id}/move", { path: { id }, body: { from, to } });

export function MoveJobButton({ job }: { job: Job }): VNode {
  const timeZone = useBuildingById(job.buildingId)?.timeZone;
  return (
    <DialogButton
      title={t.move}
      submit={common.send}
      explain={explain}
      onSubmit={(values) => move(job, readTimeRange(values, timeZone))}
    >
      <p>{hints.move}</p>
      <HoursFields timeZone={timeZone} initial={job} />
    </DialogButton>
  );
}

export function TimeProposal({
  job,
  proposal,
  party,
}: {
  job: Job;
  proposal: NonNullable<Job["proposal"]>;
  party: Party;
}): VNode {
  const timeZone = useBuildingById(job.buildingId)?.timeZone;
  return (
    <div class="alert alert-warning d-flex flex-wrap align-items-center justify-content-between gap-2 mt-3 mb-0">
      <div>
        <div class="fw-semibold">
          {t.proposed({ time: formatTimeRange(proposal, timeZone) })}
        </div>
        {hints.move}
      </div>
      {party !== "manager" && party !== proposal.by && (
        <ActionButton
          kind="primary"
          explain={explain}
          onClick={() => move(job, proposal)}
        >
          {t.acceptTime}
        </ActionButton>
      )}
    </div>
  );
}
