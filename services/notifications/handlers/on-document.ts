/**
 * Notifies the people who may read a building's document when it is published or revised, unless the manager has chosen
 * to notify nobody.
 */
import type { HandlersOf, IncomingEvent, Tools, Tx } from "#backbone";
import { findAudience, findBuilding, findManagers } from "../directory/directory.ts";
import { broadcast } from "../planning/broadcast.ts";

const WHOLE_BUILDING = { type: "building" as const, unitIds: [], roles: [] };

async function notifyReaders(
  event: IncomingEvent<"document.created" | "document.revised">,
  tx: Tx<"notifications">,
  { call }: Pick<Tools<"notifications">, "call">,
): Promise<void> {
  const {
    documentId,
    buildingId,
    audience,
    title,
    description,
    revision,
    isTold: shouldNotify,
  } = event.payload;
  if (!shouldNotify) return;
  const managers = await findManagers(tx, buildingId);
  const findReadersByAudience = {
    residents: () => findAudience(tx, buildingId, WHOLE_BUILDING, event.timestamp),
    // Only the residency service knows who currently owns a unit, so it is asked.
    owners: async () => (await call("residency.ownersOf", { buildingId })).userIds,
    managers: async () => [],
  };
  const readers = new Set([...(await findReadersByAudience[audience]()), ...managers]);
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
  "document.created": { handle: notifyReaders, batch: false },
  "document.revised": { handle: notifyReaders, batch: false },
} satisfies HandlersOf<"notifications">;
