/** Measures what it costs to record and compare the large parameters of a call, which a retry of its transactions needs. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Bench, Figures, Variant } from "./lib/bench.ts";
import { getFigure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";
import { type CodeVersion, CURRENT_CODE, resolveCode } from "./product/checkout.ts";

const ROW_COUNT = 3_000;
const IMPORT_MODES = ["all at once", "in one transaction", "in turn"];
const UNWATCHED = "with the rows outside of ctx.params";
const PROGRAM = join(import.meta.dirname, "lib/import-rows.mjs");

export const imports: Bench = {
  id: "imports",
  title: `One call stores ${ROW_COUNT.toLocaleString("en")} rows that it gets as parameters, and we measure the processor time of the node. It stores them in three ways: with one transaction for each row, started *all at once*; *in one transaction*; and with one transaction for each row *in turn*. This shows what it costs that the library checks the parameters for changes, so that a transaction can be retried`,
  units: Object.fromEntries(IMPORT_MODES.map((mode) => [mode, "ms"])),
  goals: IMPORT_MODES.map((mode) => ({
    name: `Time for *${mode}*, relative to the time ${UNWATCHED}`,
    value: (round) =>
      getFigure(round, CURRENT_CODE.name, mode) / getFigure(round, UNWATCHED, mode),
    atMost: 1.5,
  })),
  limit:
    "When thousands run at once, most of the time is spent in the MongoDB driver, which looks through its whole pool whenever a session ends.",
  warmUp: false,
  maxRounds: 3,
  async open({ against }) {
    const { env, dispose } = await openWorld({});
    const createVariant = ({ name, folder }: CodeVersion, isInParams = true): Variant => {
      const task = JSON.stringify({
        folder: folder(),
        rows: ROW_COUNT,
        ways: IMPORT_MODES,
        isInParams,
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
      createVariant({ ...CURRENT_CODE, name: UNWATCHED }, false),
      ...(against ? [createVariant(resolveCode(against))] : []),
    ];
    return { variants, close: dispose };
  },
};
