/**
 * An installation with years of history in many buildings. One building lives through one month by the API, and what
 * that stored is copied. So the history has the product's present formats, whatever they are.
 */
import { testClock } from "../clock.ts";
import type { World } from "../cluster.ts";
import { startTill } from "../paying.ts";
import { type Home, liveAMonth, moveIn } from "./month.ts";
import {
  addedSince,
  copiesOf,
  idsOf,
  type Stock,
  sizeOf,
  store,
  takeStock,
} from "./stock.ts";

export interface History extends Home {
  readonly now: () => Date;
  /** Gives the home building a past of so many months in all. */
  reachBack(months: number): Promise<void>;
  /** Adds buildings with people of their own, and with the past that the home building has now. */
  addBuildings(count: number): Promise<void>;
  /** The number of documents, without those of the backbone. */
  size(): number;
  close(): Promise<void>;
}

/** Marks of months are below it, those of buildings its multiples. */
const BUILDING_MARK = 1_024;

export const numbers = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, n) => from + n);

/** Starts the product in an empty world. */
export async function startHistory(world: World): Promise<History> {
  const clock = testClock();
  const till = await startTill(world, { clock });
  await world.settled();
  const platform = await takeStock(world);
  const home = await moveIn(till);
  const lasting = await takeStock(world);
  await liveAMonth(home, clock);
  await world.settled();
  const present = await takeStock(world);
  const month = addedSince(lasting, present);
  const building: Stock[] = [addedSince(platform, present)];
  const [ofPlatform, ofBuilding] = [idsOf(platform), idsOf(lasting)];
  const made = { months: 1, buildings: 1, documents: sizeOf(present) };
  const add = (stock: Stock): Promise<void> => {
    made.documents += sizeOf(stock);
    return store(stock);
  };
  return {
    ...home,
    now: clock,
    async reachBack(months) {
      const moves = numbers(made.months, months).map((monthsBack) => ({
        mark: monthsBack,
        monthsBack,
        shared: ofBuilding,
      }));
      const past = copiesOf(month, moves, clock());
      made.months = months;
      building.push(past);
      await add(past);
    },
    async addBuildings(count) {
      for (let n = 0; n < count; n++) {
        const mark = BUILDING_MARK * made.buildings++;
        const move = { mark, monthsBack: 0, shared: ofPlatform };
        await add(copiesOf(building.flat(), [move], clock()));
      }
    },
    size: () => made.documents,
    close: till.close,
  };
}
