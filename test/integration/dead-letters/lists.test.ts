/** Tests paging and filtering in the lists of dead letters and of their audit entries. */
import { describe, expect, it } from "@jest/globals";
import type { DeadLetterResult } from "../../../mixins/dead-letters/action-schemas.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { startLab } from "./lab.ts";

const lab = await setUp(async (defer) => {
  const lab = await startLab();
  defer(() => lab.dispose());
  return lab;
});

describe("dead-letter and audit lists", () => {
  it("paging returns every dead letter once, newest first", async () => {
    await Promise.all(
      Array.from({ length: 5 }, (_, size) => lab.dead({ size }, "PAGED")),
    );
    const filter = { fingerprint: "lab|PAGED|thing.made", limit: 2 };
    const seen: string[] = [];
    let cursor: string | null = null;
    do {
      const page: DeadLetterResult<"list"> = await lab.ask("ops.listDeadLetters", {
        ...filter,
        ...(cursor && { cursor }),
      });
      seen.push(...page.items.map((item) => `${item.deadAt} ${item.id}`));
      cursor = page.nextCursor;
    } while (cursor);
    expect(seen).toHaveLength(5);
    expect(seen).toEqual([...new Set(seen)].sort().reverse());
    expect(seen[0]).not.toContain("size");
  });

  it("the list omits payloads, applies its filters, and rejects invalid parameters", async () => {
    const { id } = await lab.dead({ size: 1, note: "private" }, "FILTERED");
    const filters = {
      consumer: "lab",
      eventType: "thing.made",
      status: "open",
      fingerprint: "lab|FILTERED|thing.made",
    };
    const { items } = await lab.ask<DeadLetterResult<"list">>(
      "ops.listDeadLetters",
      filters,
    );
    expect(items.map((item) => item.id)).toEqual([id]);
    expect(JSON.stringify(items)).not.toContain("private");
    expect(
      (
        await lab.ask<DeadLetterResult<"list">>("ops.listDeadLetters", {
          ...filters,
          eventType: "thing.other",
        })
      ).items,
    ).toEqual([]);
    await expect(
      lab.ask("ops.listDeadLetters", { consumer: "nobody" }),
    ).rejects.toMatchObject({ status: 404 });
    await expect(
      lab.ask("ops.listDeadLetters", { cursor: "rubbish" }),
    ).rejects.toMatchObject({ status: 422 });
    await expect(lab.ask("ops.listDeadLetters", { nonsense: 1 })).rejects.toMatchObject({
      status: 422,
    });
  });

  it("the audit can be paged, and filtered by actor or dead letter", async () => {
    const { id } = await lab.dead();
    await lab.ask("ops.discardDeadLetter", { id, reason: "audit me" }, "zoe");
    await lab.ask("ops.restoreDeadLetter", { id }, "zoe");
    const first = await lab.ask<DeadLetterResult<"audit">>("ops.audit", {
      actorId: "zoe",
      limit: 1,
    });
    expect(first.items.map(({ step }) => step)).toEqual(["restored"]);
    const second = await lab.ask<DeadLetterResult<"audit">>("ops.audit", {
      actorId: "zoe",
      limit: 1,
      cursor: first.nextCursor,
    });
    expect(second.items.map(({ step, detail }) => [step, detail])).toEqual([
      ["discarded", { reason: "audit me" }],
    ]);
    expect(
      (await lab.ask<DeadLetterResult<"audit">>("ops.audit", { deadLetterId: id })).items,
    ).toHaveLength(3);
  });
});
