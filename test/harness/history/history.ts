/**
 * Builds an installation with years of data in many buildings. One month of activity in one building is played through
 * the API, and the stored documents are then copied. So the data always has the product's current formats.
 */
import { createTestClock } from "../clock.ts";
import type { World } from "../cluster.ts";
import { startProductWithPayments } from "../paying.ts";
import { type DemoBuilding, seedDemoBuilding, simulateMonth } from "./month.ts";
import {
  collectIds,
  copySnapshot,
  countDocuments,
  findAddedDocuments,
  insertSnapshot,
  type Snapshot,
  takeSnapshot,
} from "./stock.ts";

export interface History extends DemoBuilding {
  readonly now: () => Date;
  /** Copies the demo building's month into the past, until the building has `months` months of data in total. */
  reachBack(months: number): Promise<void>;
  /**
   * Adds copies of the demo building. Each copy has its own people, and as many months of data as the demo building has
   * now.
   */
  addBuildings(count: number): Promise<void>;
  /** Returns the number of stored documents, without technical collections such as outboxes and jobs. */
  size(): number;
  close(): Promise<void>;
}

/**
 * Each copy has a unique number, its `mark`. Copies of a month use numbers below this value, and copies of a building
 * use multiples of it.
 */
const MARK_STEP_PER_BUILDING = 1_024;

export const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, offset) => from + offset);

/** Starts the product, and plays one month of activity in the demo building. The world's databases must be empty. */
export async function startHistory(world: World): Promise<History> {
  const clock = createTestClock();
  const paymentClient = await startProductWithPayments(world, { clock });
  await world.settled();
  const platformSnapshot = await takeSnapshot(world);
  const demoBuilding = await seedDemoBuilding(paymentClient);
  const setupSnapshot = await takeSnapshot(world);
  await simulateMonth(demoBuilding, clock);
  await world.settled();
  const finalSnapshot = await takeSnapshot(world);
  const monthDocuments = findAddedDocuments(setupSnapshot, finalSnapshot);
  const buildingSnapshots: Snapshot[] = [
    findAddedDocuments(platformSnapshot, finalSnapshot),
  ];
  const [platformIds, setupIds] = [
    collectIds(platformSnapshot),
    collectIds(setupSnapshot),
  ];
  const totals = { months: 1, buildings: 1, documents: countDocuments(finalSnapshot) };
  const add = (snapshot: Snapshot): Promise<void> => {
    totals.documents += countDocuments(snapshot);
    return insertSnapshot(snapshot);
  };
  return {
    ...demoBuilding,
    now: clock,
    async reachBack(months) {
      const shifts = range(totals.months, months).map((monthsBack) => ({
        mark: monthsBack,
        monthsBack,
        shared: setupIds,
      }));
      const pastDocuments = copySnapshot(monthDocuments, shifts, clock());
      totals.months = months;
      buildingSnapshots.push(pastDocuments);
      await add(pastDocuments);
    },
    async addBuildings(count) {
      for (let i = 0; i < count; i++) {
        const mark = MARK_STEP_PER_BUILDING * totals.buildings++;
        const shift = { mark, monthsBack: 0, shared: platformIds };
        await add(copySnapshot(buildingSnapshots.flat(), [shift], clock()));
      }
    },
    size: () => totals.documents,
    close: paymentClient.close,
  };
}
