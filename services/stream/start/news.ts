/** What is new in the caller's buildings, and the homes that they are about to get. */
import type { Actor } from "#shared/actor";
import type { TolerantReader } from "#shared/domain/reader";
import type { Start } from "./schemas.ts";

const SHOWN = 5;

export async function postsOf({ list }: TolerantReader): Promise<Start["posts"]> {
  // More than are shown, because removed posts stay in the feed as placeholders.
  const feed = await list("community.listPosts", { limit: 2 * SHOWN, covers: "tiny" });
  return feed
    .flatMap(
      ({ id, kind, title, authorName, pinned, publishedAt, status, coverUrl = null }) =>
        status === "visible" && title !== null
          ? { id, kind, title, authorName, pinned, publishedAt, coverUrl }
          : [],
    )
    .slice(0, SHOWN);
}

export async function ticketsOf({ list }: TolerantReader): Promise<Start["tickets"]> {
  const own = await list("tickets.list", {
    own: true,
    status: ["open", "in_progress", "deferred", "resolved"],
    limit: 4 * SHOWN,
    covers: "tiny",
  });
  // An older ticket is added if a visit is set, so that the reporter does not miss the visit.
  const shown = own.filter(({ visitAt }, index) => index < SHOWN || visitAt);
  return shown.map(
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
      coverUrl,
    }),
  );
}

export async function loadIncidents({ list }: TolerantReader, { memberships }: Actor) {
  const buildingIds = [...new Set(memberships.map(({ buildingId }) => buildingId))];
  const pages = await Promise.all(
    buildingIds.map((id) =>
      list("tickets.listIncidents", { id, status: "open", limit: SHOWN }),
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

export async function offersOf({ list }: TolerantReader): Promise<Start["offers"]> {
  const offers = await list("residency.listOffers", {});
  return offers.map(({ unitId, unitName, buildingName }) => ({
    unitId,
    unitName,
    buildingName,
  }));
}

export async function claimsOf({ list }: TolerantReader): Promise<Start["claims"]> {
  const residencies = await list("residency.listResidencies", {});
  return residencies.flatMap(({ id, unitName, buildingName, from, status }) =>
    status === "pending" || status === "upcoming"
      ? { id, unitName, buildingName, from, status }
      : [],
  );
}
