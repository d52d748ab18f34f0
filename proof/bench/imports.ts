/**
 * Measures the cost of the library's option `restoreInput` for a call with large parameters. With this option, the
 * library undoes changes to the parameters before it retries a transaction.
 */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Bench, Figures, Variant } from "./lib/bench.ts";
import { getFigure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";
import { type CodeVersion, CURRENT_CODE, resolveCode } from "./product/checkout.ts";

const ROW_COUNT = 3_000;
const IMPORT_MODES = ["all at once", "in one transaction", "in turn"];
const WITHOUT_RESTORE = "with restoreInput: false";
const PROGRAM = join(import.meta.dirname, "lib/import-rows.mjs");

export const imports: Bench = {
  id: "imports",
  title: `One call stores ${ROW_COUNT.toLocaleString("en")} rows that it gets as parameters, and we measure the processor time of the node. It stores them in three ways: with one transaction for each row, started *all at once*; *in one transaction*; and with one transaction for each row *in turn*. This shows the cost of \`restoreInput\`, with which the library undoes changes to the parameters before it retries a transaction`,
  units: Object.fromEntries(IMPORT_MODES.map((mode) => [mode, "ms"])),
  goals: IMPORT_MODES.slice(0, 2).map((mode) => ({
    name: `Time for *${mode}*, relative to the time ${WITHOUT_RESTORE}`,
    value: (round) =>
      getFigure(round, CURRENT_CODE.name, mode) / getFigure(round, WITHOUT_RESTORE, mode),
    atMost: 1.5,
  })),
  limit:
    "When the transactions run in turn, the library compares all parameters before each of them. When thousands run at once, most of the time is spent in the MongoDB driver, which looks through its whole pool whenever a session ends.",
  warmUp: false,
  maxRounds: 3,
  async open({ against }) {
    const { env, dispose } = await openWorld({});
    const createVariant = (
      { name, folder }: CodeVersion,
      options: object = {},
    ): Variant => {
      const task = JSON.stringify({
        folder: folder(),
        rows: ROW_COUNT,
        ways: IMPORT_MODES,
        options,
      });
      const measure = async (): Promise<Figures> => {
        const { stdout } = await promisify(execFile)(process.execPath, [PROGRAM, task], {
          env: { MONGO_URL: env.MONGO_URL, DB_PREFIX: env.DB_PREFIX },
        });
        return JSON.parse(stdout);
      };
      return { name, measure };
    };
    const variants = [
      createVariant(CURRENT_CODE),
      createVariant({ ...CURRENT_CODE, name: WITHOUT_RESTORE }, { restoreInput: false }),
      ...(against ? [createVariant(resolveCode(against))] : []),
    ];
    return { variants, close: dispose };
  },
};
