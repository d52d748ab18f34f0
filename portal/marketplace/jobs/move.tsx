/** One side proposes another time, and the other accepts it. */
import type { VNode } from "preact";
import { api, type Job } from "../../api/api.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { common } from "../../ui/words.ts";
import { HoursFields, hoursOf, type Span } from "../fields.tsx";
import { type Party, usePlace } from "../hooks.ts";
import { span } from "../parts.tsx";
import { explain } from "../refusals.ts";
import { hints, t } from "./words.ts";

const move = ({ id }: Job, { from, to }: Span): Promise<Job> =>
  api.post("/jobs/{id}/move", { path: { id }, body: { from, to } });

export function Move({ of }: { of: Job }): VNode {
  const timeZone = usePlace(of.buildingId)?.timeZone;
  return (
    <DialogButton
      title={t.move}
      submit={common.send}
      explain={explain}
      onSubmit={(values) => move(of, hoursOf(values, timeZone))}
    >
      <p>{hints.move}</p>
      <HoursFields timeZone={timeZone} initial={of} />
    </DialogButton>
  );
}

export function Proposal({
  of,
  proposal,
  party,
}: {
  of: Job;
  proposal: NonNullable<Job["proposal"]>;
  party: Party;
}): VNode {
  const timeZone = usePlace(of.buildingId)?.timeZone;
  return (
    <div class="alert alert-warning d-flex flex-wrap align-items-center justify-content-between gap-2 mt-3 mb-0">
      <div>
        <div class="fw-semibold">{t.proposed({ time: span(proposal, timeZone) })}</div>
        {hints.move}
      </div>
      {party !== "manager" && party !== proposal.by && (
        <ActionButton kind="primary" explain={explain} onClick={() => move(of, proposal)}>
          {t.acceptTime}
        </ActionButton>
      )}
    </div>
  );
}
