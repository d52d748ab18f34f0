import { Readable } from "node:stream";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { inWorker } from "#shared/workers/pool";
import { PersonalCodeError } from "../../errors.ts";
import { publishCodeCreated } from "../../events.ts";
import { codes, findManagedBuilding, units } from "../../repository.ts";
import type { drawSheet } from "../code-sheet.ts";
import { generatePersonalCodes, generateUnitCodes, MAX_SHEET_PAGES } from "../codes.ts";

const drawSheetInWorker = inWorker<typeof drawSheet>(
  new URL("../code-sheet.ts", import.meta.url),
  "drawSheet",
);

const collator = new Intl.Collator("en", { numeric: true });

/**
 * Creates a join code for each selected unit or person, up to 500, and returns the codes as a printable PDF. The codes
 * are stored only after the PDF is ready, so that a failure or a time-out leaves no valid codes that nobody has seen.
 */
export const createCodeSheet = implement(
  "residency.createCodeSheet",
  async ({ deps: { home: appUrl }, params, actor, store, now, sendFile }) => {
    const { id, unitIds, contactIds, language = "en", ...options } = params;
    const building = await findManagedBuilding(store.db, id, actor);
    if (unitIds && contactIds) throw new PersonalCodeError();
    const unitDocs = await units(store.db)
      .find(
        { buildingId: id, retiredAt: null, ...(unitIds && { _id: { $in: unitIds } }) },
        { projection: { name: 1, staircase: 1 } },
      )
      .toArray();
    if (unitDocs.length === 0 || (unitIds && unitDocs.length < new Set(unitIds).size))
      throw new NotFoundError("The unit");
    // The pages have the order of the letter boxes.
    unitDocs.sort(
      (a, b) =>
        collator.compare(a.staircase ?? "", b.staircase ?? "") ||
        collator.compare(a.name, b.name),
    );
    const request = { building, options, createdBy: actor.userId, now };
    const printedUnitIds = unitDocs.slice(0, MAX_SHEET_PAGES).map(({ _id }) => _id);
    const newCodes = await (contactIds
      ? generatePersonalCodes(store.db, { contactIds }, request)
      : generateUnitCodes(store.db, printedUnitIds, request));
    const codesByUnit = Map.groupBy(newCodes, ({ doc }) => doc.unitId);
    const pages = unitDocs.flatMap(({ _id, name: unitName }) =>
      (codesByUnit.get(_id) ?? []).map(({ doc: { expiresAt }, ...page }) => ({
        ...page,
        unitName,
        expiresAt,
      })),
    );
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
      omitted: contactIds ? 0 : unitDocs.length - pages.length,
    });
    return Readable.from([file]) as never;
  },
);
