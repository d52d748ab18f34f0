import type { NameContext } from "#shared/directory/names";
import { type CoverSize, createCoverLinker, PICTURE_FILTER } from "#shared/files/covers";
import { attachments, LINKS } from "../attachments.ts";

interface Listed {
  id: string;
  duplicates?: readonly { id: string }[];
}

const listIds = ({ id, duplicates = [] }: Listed): string[] => [
  id,
  ...duplicates.map((one) => one.id),
];

/** Adds each ticket's first photo, or else one of the duplicates that it is listed with. One query serves all. */
export async function addCovers<T extends Listed>(
  context: NameContext & { now: Date },
  listed: readonly T[],
  size: CoverSize,
): Promise<(T & { coverUrl: string | null })[]> {
  const [link, photos] = await Promise.all([
    createCoverLinker(context, LINKS, size),
    attachments(context.store.db)
      .find(
        { ticketId: { $in: listed.flatMap(listIds) }, ...PICTURE_FILTER },
        { sort: { _id: -1 }, projection: { ticketId: 1 } },
      )
      .toArray(),
  ]);
  // The oldest photo overwrites the newer ones.
  const firsts = new Map(photos.map(({ ticketId, _id }) => [ticketId, _id]));
  return listed.map((ticket) => ({
    ...ticket,
    coverUrl: link(listIds(ticket).flatMap((id) => firsts.get(id) ?? [])[0]),
  }));
}
