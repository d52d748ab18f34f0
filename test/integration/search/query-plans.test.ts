/** Tests MongoDB's query plans for searches: they use an index, need no sort, and start with the rarest word. */
import { describe, expect, it } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import type { Actor } from "#shared/actor";
import { buildSearchAccess, type SearchAccess } from "../../../services/search/access.ts";
import { loadHitTexts } from "../../../services/search/candidates.ts";
import { find } from "../../../services/search/find.ts";
import {
  documentCollection,
  ensureIndex,
  vocabularyCollection,
} from "../../../services/search/generation.ts";
import { applyChange, type SearchDoc } from "../../../services/search/model.ts";
import { wordDoc } from "../../../services/search/vocabulary.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const BUILDINGS = Array.from({ length: 30 }, (_, n) => `b${n}`);
const LANGUAGES = ["english"];
/**
 * 90 words with the prefix "heat". Across all buildings, they need more index ranges than MongoDB can merge in sorted
 * order.
 */
const PREFIXED_WORDS = Array.from(
  { length: 90 },
  (_, n) => `heat${String.fromCharCode(97 + (n % 26))}${n}`,
);
const DOCUMENTS = 3_000;
const RARE_EVERY = 60;
const OWNERS = 100;

interface Profile {
  planSummary: string;
  hasSortStage?: boolean;
  docsExamined: number;
  keysExamined: number;
  op: string;
}

function document(n: number): SearchDoc {
  const buildingId = BUILDINGS[n % BUILDINGS.length] as string;
  const title = `common usual ${PREFIXED_WORDS[n % PREFIXED_WORDS.length]}${n % RARE_EVERY === 0 ? " seldom" : ""}`;
  const text = {
    ownerId: `owner${n % OWNERS}`,
    audience: "building",
    title,
    body: "",
    status: "visible",
    at: new Date(n * 60_000),
  };
  return applyChange(null, {
    type: "post",
    refId: String(n),
    buildingId,
    version: 1,
    text: { ...text, audience: "building" },
  }) as SearchDoc;
}

const db = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const db = world.client.db(`${world.env.DB_PREFIX}_search`);
  await ensureIndex(db);
  await documentCollection(db, 1).insertMany(
    Array.from({ length: DOCUMENTS }, (_, n) => document(n)),
  );
  const words = ["common", "usual", "seldom", ...PREFIXED_WORDS];
  for (const building of ["*", ...BUILDINGS])
    await vocabularyCollection(db, 1).insertMany(
      words.map((word) => wordDoc(building, word, LANGUAGES)),
    );
  return db;
});

describe("search query plans", () => {
  const everywhere = { filters: [{ shelf: { $ne: null } }], vocabularies: ["*"] };
  const manyShelves = {
    filters: [{ shelf: { $in: BUILDINGS.map((id) => `home:${id}`) } }],
    vocabularies: BUILDINGS,
  };

  /** Runs a search, and returns its hits together with the profiler's entries for its reads. */
  async function profileSearch(
    allowed: typeof everywhere | typeof manyShelves | SearchAccess,
    query: string,
  ) {
    await db.command({ profile: 0 });
    await db.dropCollection("system.profile");
    // The profile collection is enlarged, because a query with a hundred ranges makes a long entry.
    await db.createCollection("system.profile", { capped: true, size: 64 * 1024 * 1024 });
    await db.command({ profile: 2 });
    const found = await find(
      { db, allowed: allowed as never, languages: LANGUAGES },
      query,
    );
    await db.command({ profile: 0 });
    const where = {
      ns: `${db.databaseName}.documents_1`,
      op: { $in: ["query", "command"] },
    };
    return {
      found,
      reads: await db.collection<Profile>("system.profile").find(where).toArray(),
    };
  }

  it.each([
    ["everywhere", everywhere],
    ["in thirty buildings", manyShelves],
  ])(
    "a prefix that matches 90 words is read from an index without a sort stage, %s",
    async (_, allowed) => {
      const { found, reads } = await profileSearch(allowed, "heat");
      expect(found.length).toBeGreaterThanOrEqual(500);
      expect(reads.length).toBeGreaterThan(0);
      for (const { planSummary, hasSortStage } of reads)
        expect([planSummary.split(" ")[0], hasSortStage]).toEqual(["IXSCAN", undefined]);
    },
  );

  it("a user's own documents are found without scanning other users' index entries", async () => {
    const actor = { userId: "owner7", roles: [], memberships: [{ buildingId: "b7" }] };
    const { filters, vocabularies } = buildSearchAccess(actor as unknown as Actor, []);
    const ownAccess = { filters: filters.slice(-1), vocabularies };
    const { found, reads } = await profileSearch(ownAccess, "common");
    expect(found).toHaveLength(10);
    expect(reads.map(({ hasSortStage }) => hasSortStage)).toEqual([undefined]);
    expect(reads[0]?.keysExamined).toBeLessThanOrEqual(DOCUMENTS / OWNERS + 1);
  });

  it("a search hit is left out if it gets hidden between the index lookup and the loading of its text", async () => {
    const search = { db, allowed: everywhere, languages: LANGUAGES };
    const hits = (await find(search, "usual")).slice(0, 2);
    const [first, second] = await loadHitTexts(search, hits);
    expect(first?.doc.title).toContain("common usual");
    const shelve = (shelf: string | null = null) =>
      documentCollection(db, 1).updateOne(
        { _id: first?.doc._id ?? "" },
        { $set: { shelf } },
      );
    await shelve(null);
    const visibleHits = await loadHitTexts(search, hits).finally(() =>
      shelve(first?.doc.shelf),
    );
    expect(visibleHits).toEqual([second]);
  });

  it.each(["common seldom", "seldom common", "usual common seldom"])(
    "the query %p reads only the documents with the rarest word",
    async (query) => {
      const { found, reads } = await profileSearch(everywhere, query);
      const rare = DOCUMENTS / RARE_EVERY;
      expect(found).toHaveLength(rare);
      expect(
        Math.max(
          ...reads.filter(({ op }) => op === "command").map((read) => read.docsExamined),
        ),
      ).toBe(rare);
    },
  );
});
