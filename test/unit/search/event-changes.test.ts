/** Tests how events about a document update its chunks in the search index. */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { toChanges } from "../../../services/search/event-changes.ts";

/** Returns, for each chunk of the document that the event changes, whether the chunk stays searchable. */
function listedAfter(eventType: string, pieces: string[], formerPieces: number) {
  const payload = {
    documentId: newId(),
    buildingId: newId(),
    title: "House rules",
    version: 2,
    kind: "house_rules",
    audience: "residents",
    description: null,
    revision: 2,
    pieces,
    formerPieces,
  } as const;
  return toChanges(eventType, { payload, timestamp: new Date() }).map(
    ({ status }) => status?.listed,
  );
}

describe("search chunks of a document", () => {
  it("hides the leftover chunks from search when the text gets shorter", () => {
    expect(listedAfter("document.updated", ["a"], 3)).toEqual([true, false, false]);
    expect(listedAfter("document.updated", ["a", "b"], 1)).toEqual([true, true]);
  });

  it.each([
    ["document.updated", 1, 1_000_000],
    ["document.deleted", 0, 1_000_000],
    ["document.updated", 50_000, 0],
  ])(
    "updates at most 100 chunks for the event %s with %d chunks now and %d before",
    (type, now, before) => {
      expect(listedAfter(type, Array(now).fill(""), before)).toHaveLength(100);
    },
  );
});
