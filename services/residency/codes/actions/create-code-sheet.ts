import { Readable } from "node:stream";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { inWorker } from "#shared/workers/pool";
import { publishCodeCreated } from "../../events.ts";
import { codes, findManagedBuilding, units } from "../../repository.ts";
import type { drawSheet } from "../code-sheet.ts";
import { generateCode, MAX_SHEET_PAGES } from "../codes.ts";

const drawSheetInWorker = inWorker<typeof drawSheet>(
  new URL("../code-sheet.ts", import.meta.url),
  "drawSheet",
);

/**
 * Creates a join code for each selected unit, up to 500, and returns the codes as a printable PDF. The codes are stored
 * only after the PDF is ready, so that a failure to draw it leaves no valid codes that nobody has seen.
 */
export const createCodeSheet = implement(
  "residency.createCodeSheet",
  async ({ deps: { home: appUrl }, params, actor, store, now, sendFile }) => {
    const { id, unitIds, language = "en", ...codeOptions } = params;
    const building = await findManagedBuilding(store.db, id, actor);
    const unitFilter = {
      buildingId: building._id,
      retiredAt: null,
      ...(unitIds && { _id: { $in: unitIds } }),
    };
    const unitDocs = await units(store.db)
      .find(unitFilter)
      .sort({ floor: 1, nameKey: 1 })
      .limit(MAX_SHEET_PAGES)
      .toArray();
    if (unitDocs.length === 0 || (unitIds && unitDocs.length < new Set(unitIds).size))
      throw new NotFoundError("The unit");
    const omittedCount = await units(store.db).countDocuments(unitFilter, {
      skip: MAX_SHEET_PAGES,
    });
    const newCodes = unitDocs.map((unit) => ({
      unit,
      ...generateCode(unit._id, codeOptions, actor.userId, now),
    }));
    const pages = newCodes.map(({ unit, code, doc }) => ({
      unitName: unit.name,
      code,
      expiresAt: doc.expiresAt,
    }));
    const { name: buildingName, address, timeZone } = building;
    const file = await drawSheetInWorker({
      buildingName,
      address,
      timeZone,
      language,
      home: appUrl,
      pages,
    });
    await store.inTransaction(async (tx) => {
      await codes(tx).insertMany(newCodes.map(({ doc }) => doc));
      for (const { doc } of newCodes)
        publishCodeCreated(tx, doc, building._id, actor.userId);
    });
    sendFile({
      name: `${buildingName}.pdf`,
      type: "application/pdf",
      bytes: file.length,
      omitted: omittedCount,
    });
    return Readable.from([file]) as never;
  },
);
