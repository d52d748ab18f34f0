/** Notifies the readers of new documents. */
import type { HandlersOf, IncomingEvent, Tools, Tx } from "#backbone";
import { audienceOf, findBuilding, managersOf } from "../directory/directory.ts";
import { broadcast } from "../planning/broadcast.ts";

const EVERYBODY = { type: "building" as const, unitIds: [], roles: [] };

async function tell(
  event: IncomingEvent<"document.created" | "document.revised">,
  tx: Tx<"notifications">,
  { call }: Pick<Tools<"notifications">, "call">,
): Promise<void> {
  const { documentId, buildingId, audience, title, description, revision, isTold } =
    event.payload;
  if (!isTold) return;
  const managers = await managersOf(tx, buildingId);
  const others = {
    residents: () => audienceOf(tx, buildingId, EVERYBODY, event.timestamp),
    // residency determines the current owners and tenants.
    owners: async () => (await call("residency.ownersOf", { buildingId })).userIds,
    managers: async () => [],
  };
  const readers = new Set([...(await others[audience]()), ...managers]);
  const building = (await findBuilding(tx, buildingId))?.name ?? null;
  await broadcast(
    tx,
    event,
    [...readers].filter((userId) => userId !== event.meta.actorId),
    {
      template: "document_published",
      variables: { building, title, text: description, isNew: revision === 1 },
      subject: { type: "document", id: documentId },
      buildingId,
    },
  );
}

export const onDocument = {
  "document.created": { handle: tell, batch: false },
  "document.revised": { handle: tell, batch: false },
} satisfies HandlersOf<"notifications">;
