/** The steps that fill the demo with data once its users and buildings exist, in the order in which they run. */

import type { Backdater } from "./backdater.ts";
import { seedBookings, seedCourt } from "./bookings.ts";
import { seedCommunity } from "./community.ts";
import type { DemoContext } from "./context.ts";
import { seedServiceDesk } from "./desk.ts";
import { importOwners, readNotifications } from "./history.ts";
import { seedMarketplace, seedPaidJob } from "./market.ts";
import { seedMoney, startReminders } from "./money.ts";
import { seedManagerData } from "./office.ts";
import { seedResidents } from "./residents.ts";
import { seedTickets } from "./tickets.ts";
import { seedTodaysTickets } from "./today.ts";

export interface Step<S = DemoContext> {
  /**
   * The step's name, under which the progress file records it as done. Renaming a step would therefore make it run
   * again.
   */
  name: string;
  /** The optional services that the step needs. If one is missing, the step is skipped until a later start has it. */
  needs?: readonly string[];
  /**
   * Runs the step, and is called again after a failure. POST requests take effect only once, but everything else must
   * be safe to repeat.
   */
  run(demo: S): Promise<void>;
}

export const FIRST_STEPS: readonly Step[] = [
  { name: "residents", run: seedResidents },
  { name: "desk", run: seedServiceDesk },
  { name: "bookings", run: seedBookings },
  { name: "court", needs: ["billing"], run: seedCourt },
  { name: "community", run: seedCommunity },
  { name: "market", needs: ["marketplace"], run: seedMarketplace },
  { name: "paid job", needs: ["marketplace", "billing"], run: seedPaidJob },
  { name: "office", run: seedManagerData },
];

/**
 * The steps that create the demo's history. They are slow, so they run after `npm start` has reported that it is ready.
 */
export const HISTORY_STEPS: readonly Step<DemoContext & { backdater: Backdater }>[] = [
  { name: "owners", run: importOwners },
  { name: "past tickets", run: seedTickets },
  { name: "money", needs: ["billing"], run: seedMoney },
  { name: "reminders", needs: ["billing"], run: startReminders },
  { name: "read notifications", run: readNotifications },
];

/** Creates today's tickets. It runs after the history, so that these tickets get the highest numbers. */
export const LAST_STEP: Step = { name: "today", run: seedTodaysTickets };
