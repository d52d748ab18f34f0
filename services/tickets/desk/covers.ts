import type { NameContext } from "#shared/directory/names";
import { type CoverSize, createCoverLinker, PICTURE_FILTER } from "#shared/files/covers";
import { attachments, FILE_LINK_PATH } from "../attachments.ts";

interface ListedTicket {
  id: string;
  duplicates?: readonly { id: string }[];
}

const listIds = ({ id, duplicates = [] }: ListedTicket): string[] => [
  id,
  ...duplicates.map((duplicate) => duplicate.id),
];

/**
 * Returns the tickets with a `coverUrl`, the link to a preview picture. It shows the ticket's first photo, or else the
 * first photo of one of its duplicates. One query loads the photos of all tickets.
 */
export async function addCovers<T extends ListedTicket>(
  context: NameContext & { now: Date },
  listedTickets: readonly T[],
  size: CoverSize,
  readableFilter: object,
): Promise<(T & { coverUrl: string | null })[]> {
  const [buildLink, photos] = await Promise.all([
    createCoverLinker(context, FILE_LINK_PATH, size),
    attachments(context.store.db)
      .find(
        {
          ticketId: { $in: listedTickets.flatMap(listIds) },
          ...PICTURE_FILTER,
          ...readableFilter,
        },
        { sort: { _id: -1 }, projection: { ticketId: 1 } },
      )
      .toArray(),
  ]);
  // The photos are sorted newest first, so the map ends up with each ticket's oldest photo.
  const firstPhotoIds = new Map(photos.map(({ ticketId, _id }) => [ticketId, _id]));
  return listedTickets.map((ticket) => ({
    ...ticket,
    coverUrl: buildLink(listIds(ticket).flatMap((id) => firstPhotoIds.get(id) ?? [])[0]),
  }));
}
