/** What the demo does once it has its people and buildings, in this order. */
import { bookings, court } from "./bookings.ts";
import { community } from "./community.ts";
import { desk } from "./desk.ts";
import { importOwners, readNotifications } from "./history.ts";
import { market, paidJob } from "./market.ts";
import { seedMoney, startReminders } from "./money.ts";
import { office } from "./office.ts";
import type { Past } from "./past.ts";
import { residents } from "./residents.ts";
import type { Stage } from "./stage.ts";
import { seedTickets } from "./tickets.ts";
import { reportToday } from "./today.ts";

export interface Step<S = Stage> {
  /** Stored in the progress, so it must not change. */
  name: string;
  /** Services that an installation may lack. The step waits for a start that has them. */
  needs?: readonly string[];
  /** It runs again after a failure. Only its POST requests are remembered, so all else must be repeatable. */
  run(stage: S): Promise<void>;
}

export const FIRST_STEPS: readonly Step[] = [
  { name: "residents", run: residents },
  { name: "desk", run: desk },
  { name: "bookings", run: bookings },
  { name: "court", needs: ["billing"], run: court },
  { name: "community", run: community },
  { name: "market", needs: ["marketplace"], run: market },
  { name: "paid job", needs: ["marketplace", "billing"], run: paidJob },
  { name: "office", run: office },
];

/** After `ready`, because they take longer. */
export const HISTORY_STEPS: readonly Step<Stage & { past: Past }>[] = [
  { name: "owners", run: importOwners },
  { name: "past tickets", run: seedTickets },
  { name: "money", needs: ["billing"], run: seedMoney },
  { name: "reminders", needs: ["billing"], run: startReminders },
  { name: "read notifications", run: readNotifications },
];

/** After a history, so that these tickets have the highest numbers. */
export const LAST_STEP: Step = { name: "today", run: reportToday };
