/** Checks that imports between billing's folders follow the layers in services/billing/README.md. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { parseImports } from "../../scripts/testing/specifiers.ts";

const BILLING = "services/billing";
/** The layers from top to bottom. The top-level files come first, because they wire the folders together. */
const FOLDERS =
  `billing.service.ts contract.ts contract-metrics.ts contract-settings.ts actions migrations
  features/portfolio features/revisions features/closing features/manual-entries features/reminders features/imports
  features/reports features/personal-data features/ops
  sources/bank-matching sources/bookings-and-jobs sources/card-settlement sources/job-bills sources/payouts
  sources/connected-accounts sources/payer-links sources/house-fees
  books/issuing books/payers books/ledger
  documents/bank-files documents/invoices documents/card-payments documents/basics`.split(
    /\s+/,
  );
const getLayerIndex = (file) =>
  FOLDERS.findIndex((folder) => `${file}/`.startsWith(`${BILLING}/${folder}/`));

const files = readdirSync(join(ROOT, BILLING), { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith(".ts"))
  .map((name) => join(BILLING, name));

it("every billing folder is assigned to a layer", () => {
  expect(files.filter((file) => getLayerIndex(file) < 0)).toEqual([]);
});

it("no billing file imports from a higher layer", () => {
  const upwardImports = files
    .flatMap((file) => parseImports(file, readFileSync(join(ROOT, file), "utf8")))
    .filter(
      ({ from, to }) => to.startsWith(BILLING) && getLayerIndex(to) < getLayerIndex(from),
    );
  expect(upwardImports.map(({ from, to }) => `${from} imports ${to}`)).toEqual([]);
});
