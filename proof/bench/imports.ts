/** What it costs that the library watches the input of a call, when that input is large. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Bench, Figures, Variant } from "./lib/bench.ts";
import { figure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";
import { type Code, codeOf, THIS_CODE } from "./product/checkout.ts";

const ROWS = 3_000;
const WAYS = ["all at once", "in one transaction", "in turn"];
const UNWATCHED = "with restoreInput: false";
const PROGRAM = join(import.meta.dirname, "lib/import-rows.mjs");

export const imports: Bench = {
  id: "imports",
  title: `One call stores ${ROWS.toLocaleString("en")} rows that it gets as parameters, and we measure the processor time of the node. It stores them in three ways: with one transaction for each row, started *all at once*; *in one transaction*; and with one transaction for each row *in turn*. This shows the cost of \`restoreInput\`, with which the library undoes changes to the parameters before it retries a transaction`,
  units: Object.fromEntries(WAYS.map((way) => [way, "ms"])),
  goals: WAYS.slice(0, 2).map((way) => ({
    name: `Time for *${way}*, relative to the time ${UNWATCHED}`,
    value: (r) => figure(r, THIS_CODE.name, way) / figure(r, UNWATCHED, way),
    atMost: 1.5,
  })),
  limit:
    "When the transactions run in turn, the library compares all parameters before each of them. When thousands run at once, most of the time is spent in the MongoDB driver, which looks through its whole pool whenever a session ends.",
  warmUp: false,
  maxRounds: 3,
  async open({ against }) {
    const { env, dispose } = await openWorld({});
    const createVariant = ({ name, folder }: Code, options: object = {}): Variant => {
      const task = JSON.stringify({ folder: folder(), rows: ROWS, ways: WAYS, options });
      const measure = async (): Promise<Figures> => {
        const { stdout } = await promisify(execFile)(process.execPath, [PROGRAM, task], {
          env: { MONGO_URL: env.MONGO_URL, DB_PREFIX: env.DB_PREFIX },
        });
        return JSON.parse(stdout);
      };
      return { name, measure };
    };
    const variants = [
      createVariant(THIS_CODE),
      createVariant({ ...THIS_CODE, name: UNWATCHED }, { restoreInput: false }),
      ...(against ? [createVariant(codeOf(against))] : []),
    ];
    return { variants, close: dispose };
  },
};
