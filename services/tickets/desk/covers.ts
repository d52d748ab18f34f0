import type { Asking } from "#shared/directory/names";
import { type CoverSize, IS_PICTURE, linkCovers } from "#shared/files/covers";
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
  context: Asking & { now: Date },
  listed: readonly T[],
  size: CoverSize,
): Promise<(T & { coverUrl: string | null })[]> {
  const [link, photos] = await Promise.all([
    linkCovers(context, LINKS, size),
    attachments(context.store.db)
      .find(
        { ticketId: { $in: listed.flatMap(listIds) }, ...IS_PICTURE },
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
