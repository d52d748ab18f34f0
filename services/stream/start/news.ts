/**
 * Loads the news for the app's start page: posts, the caller's tickets, incidents, and the units that the caller can
 * claim or has claimed.
 */
import type { Actor } from "#shared/actor";
import type { TolerantReader } from "#shared/domain/reader";
import type { Start } from "./schemas.ts";

const MAX_ITEMS = 5;

export async function loadPosts({ list }: TolerantReader): Promise<Start["posts"]> {
  // Twice as many posts are loaded as are shown, because the feed also contains placeholders for removed posts.
  const feed = await list("community.listPosts", {
    limit: 2 * MAX_ITEMS,
    covers: "tiny",
  });
  return feed
    .flatMap(({ status, language, coverUrl = null, ...post }) => {
      const { id, kind, title, authorName, pinned, publishedAt } = post;
      if (status !== "visible" || title === null) return [];
      const languageField = language && { language };
      return {
        id,
        kind,
        title,
        authorName,
        pinned,
        publishedAt,
        coverUrl,
        ...languageField,
      };
    })
    .slice(0, MAX_ITEMS);
}

export async function loadOwnTickets({
  list,
}: TolerantReader): Promise<Start["tickets"]> {
  const [ownTickets, unreadSubjects] = await Promise.all([
    list("tickets.list", {
      own: true,
      status: ["open", "in_progress", "deferred", "resolved"],
      limit: 4 * MAX_ITEMS,
      covers: "tiny",
    }),
    list("notifications.listUnreadSubjects", {}),
  ]);
  const hasUnreadReply = (ticketId: string): boolean =>
    unreadSubjects.some(({ id, hasReply }) => id === ticketId && hasReply);
  // Show the newest tickets, and also older tickets that have a visit time, so that the reporter does not miss the
  // visit.
  const shownTickets = ownTickets
    .filter(({ isBuildingRetired }) => !isBuildingRetired)
    .filter(({ visitAt }, index) => index < MAX_ITEMS || visitAt);
  return shownTickets.map(
    ({
      id,
      number,
      title,
      status,
      updatedAt,
      category,
      buildingId,
      visitAt,
      coverUrl = null,
    }) => ({
      id,
      number,
      title,
      status,
      updatedAt,
      category,
      buildingId,
      ...(visitAt && { visitAt }),
      ...(hasUnreadReply(id) && { hasUnreadReply: true }),
      coverUrl,
    }),
  );
}

export async function loadIncidents({ list }: TolerantReader, { memberships }: Actor) {
  const buildingIds = [...new Set(memberships.map(({ buildingId }) => buildingId))];
  const pages = await Promise.all(
    buildingIds.map((id) =>
      list("tickets.listIncidents", { id, status: "open", limit: MAX_ITEMS }),
    ),
  );
  return pages.flat().map(({ id, buildingId, title, text, expectedEndAt }) => ({
    id,
    buildingId,
    title,
    text,
    expectedEndAt,
  }));
}

export async function loadUnitOffers({ list }: TolerantReader): Promise<Start["offers"]> {
  const offers = await list("residency.listOffers", {});
  return offers.map(({ unitId, unitName, buildingName }) => ({
    unitId,
    unitName,
    buildingName,
  }));
}

export async function loadPendingResidencies({
  list,
}: TolerantReader): Promise<Start["claims"]> {
  const residencies = await list("residency.listResidencies", {});
  return residencies.flatMap(({ id, unitName, buildingName, from, status }) =>
    status === "pending" || status === "upcoming"
      ? { id, unitName, buildingName, from, status }
      : [],
  );
}
