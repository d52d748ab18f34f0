/** Notifies everybody affected when an incident begins and ends. */
import type { HandlersOf, IncomingEvent, Tx } from "#backbone";
import { findAudience, findBuilding } from "../directory/directory.ts";
import { broadcast } from "../planning/broadcast.ts";
import { scheduleAccessChecks } from "../withdrawal/withdraw.ts";

const toSubject = (incidentId: string) => ({ type: "incident", id: incidentId }) as const;

interface IncidentScope {
  buildingId: string;
  unitIds: string[];
  actorId: string;
}

async function findRecipients(
  tx: Tx<"notifications">,
  { payload, timestamp }: { payload: IncidentScope; timestamp: Date },
): Promise<string[]> {
  const { buildingId, unitIds, actorId } = payload;
  const type = unitIds.length === 0 ? "building" : "unit";
  const audienceIds = await findAudience(
    tx,
    buildingId,
    { type, unitIds, roles: [] },
    timestamp,
  );
  return audienceIds.filter((userId) => userId !== actorId);
}

/** Announces the incident to everybody affected, except those who have been told before. */
async function announce(
  tx: Tx<"notifications">,
  event: IncomingEvent<"incident.created" | "incident.updated">,
  toldIds = new Set<string>(),
): Promise<void> {
  const { incidentId, buildingId, title, text } = event.payload;
  const building = (await findBuilding(tx, buildingId))?.name ?? null;
  const variables = { building, title, text };
  const notice = {
    template: "announcement",
    variables,
    subject: toSubject(incidentId),
    buildingId,
  } as const;
  const userIds = (await findRecipients(tx, event)).filter((id) => !toldIds.has(id));
  await broadcast(tx, event, userIds, notice);
}

export const onIncident = {
  "incident.created": (event, tx) => announce(tx, event),
  "incident.updated": async (event, tx) => {
    const { payload, timestamp } = event;
    const former = { payload: { ...payload, unitIds: payload.formerUnitIds }, timestamp };
    await announce(tx, event, new Set(await findRecipients(tx, former)));
    await scheduleAccessChecks(tx, { subject: toSubject(payload.incidentId) });
  },
  "incident.status_changed": async (event, tx) => {
    const { incidentId, buildingId, title, resolution: text } = event.payload;
    const notice = {
      template: "incident_resolved",
      variables: { title, text },
      subject: toSubject(incidentId),
      buildingId,
    } as const;
    await broadcast(tx, event, await findRecipients(tx, event), notice);
  },
} satisfies HandlersOf<"notifications">;
