import { Readable } from "node:stream";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { inWorker } from "#shared/workers/pool";
import { publishCodeCreated } from "../../events.ts";
import { codes, findManagedBuilding, units } from "../../repository.ts";
import type { drawSheet } from "../code-sheet.ts";
import { MAX_PAGES, makeCode } from "../codes.ts";

const draw = inWorker<typeof drawSheet>(
  new URL("../code-sheet.ts", import.meta.url),
  "drawSheet",
);

/** The codes are stored after the PDF was created, so that a failure leaves no unknown codes. */
export const createCodeSheet = implement(
  "residency.createCodeSheet",
  async ({ deps: { home }, params, actor, store, now, sendFile }) => {
    const { id, unitIds, language = "en", ...rules } = params;
    const building = await findManagedBuilding(store.db, id, actor);
    const asked = {
      buildingId: building._id,
      retiredAt: null,
      ...(unitIds && { _id: { $in: unitIds } }),
    };
    const found = await units(store.db)
      .find(asked)
      .sort({ floor: 1, nameKey: 1 })
      .limit(MAX_PAGES)
      .toArray();
    if (found.length === 0 || (unitIds && found.length < new Set(unitIds).size))
      throw new NotFoundError("The unit");
    const omitted = await units(store.db).countDocuments(asked, { skip: MAX_PAGES });
    const made = found.map((unit) => ({
      unit,
      ...makeCode(unit._id, rules, actor.userId, now),
    }));
    const pages = made.map(({ unit, code, doc }) => ({
      unitName: unit.name,
      code,
      expiresAt: doc.expiresAt,
    }));
    const { name: buildingName, address, timeZone } = building;
    const file = await draw({
      buildingName,
      address,
      timeZone,
      language,
      home,
      pages,
    });
    await store.inTransaction(async (tx) => {
      await codes(tx).insertMany(made.map(({ doc }) => doc));
      for (const { doc } of made) publishCodeCreated(tx, doc, building._id, actor.userId);
    });
    sendFile({
      name: `${buildingName}.pdf`,
      type: "application/pdf",
      bytes: file.length,
      omitted,
    });
    return Readable.from([file]) as never;
  },
);
