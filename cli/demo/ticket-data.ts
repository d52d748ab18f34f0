/** The tickets of the demo's history, which cover about three months. */
import type { ParamsOf } from "#shared/contract";
import { BIRCH, type House } from "./houses.ts";

export const STATUSES = ["open", "in_progress", "resolved", "closed"] as const;

export interface DemoTicket
  extends Pick<
    ParamsOf<"tickets.create">,
    "category" | "title" | "description" | "priority"
  > {
  daysAgo: number;
  /** The ticket's building. The default is Linden Court. */
  house?: House;
  /** The name of a flat, such as "B 0.02", or of a common area, such as "Yard". */
  place: string;
  status: (typeof STATUSES)[number];
  resolution?: string;
}

export const DEMO_TICKETS: readonly DemoTicket[] = [
  {
    daysAgo: 74,
    place: "B 0.02",
    category: "plumbing",
    title: "Toilet keeps running",
    description: "The cistern refills every few minutes.",
    status: "closed",
    resolution: "The valve was replaced.",
  },
  {
    daysAgo: 66,
    place: "Entrance",
    category: "security",
    title: "Front door does not latch",
    description: "It has to be pulled shut.",
    status: "closed",
    resolution: "The door closer was adjusted.",
  },
  {
    daysAgo: 53,
    place: "A 4.01",
    category: "heating",
    title: "Radiators gurgle",
    description: "Mostly in the morning.",
    status: "closed",
    resolution: "All radiators were bled.",
  },
  {
    daysAgo: 45,
    place: "Yard",
    category: "cleaning",
    title: "Old mattress by the bins",
    description: "It has been there for a week.",
    status: "closed",
    resolution: "The city has fetched it.",
  },
  {
    daysAgo: 33,
    place: "B 2.01",
    category: "electrical",
    title: "Doorbell is silent",
    description: "Parcels go to the neighbours.",
    status: "closed",
    resolution: "A loose contact was fixed.",
  },
  {
    daysAgo: 26,
    place: "Laundry",
    category: "appliance",
    title: "Washing machine does not spin",
    description: "The left one stops with error 18.",
    status: "closed",
    resolution: "A sock was taken out of the pump.",
  },
  {
    daysAgo: 18,
    place: "A 0.01",
    category: "structural",
    title: "Roller shutter is jammed",
    description: "The one in the living room.",
    status: "closed",
    resolution: "It has a new belt.",
  },
  {
    daysAgo: 6,
    place: "B 3.02",
    category: "plumbing",
    title: "Shower drains slowly",
    description: "A plunger has not helped.",
    status: "resolved",
    resolution: "The trap was cleaned.",
  },
  {
    daysAgo: 5,
    place: "Entrance",
    category: "other",
    title: "Name missing on a letter box",
    description: "It should say Silva.",
    status: "resolved",
    resolution: "The new sign is up.",
  },
  {
    daysAgo: 4,
    place: "Lift",
    category: "elevator",
    title: "Lift door closes too fast",
    description: "It is hard to get in with a pram.",
    status: "in_progress",
    priority: "high",
  },
  {
    daysAgo: 3,
    place: "B 4.01",
    category: "structural",
    title: "Damp patch on the ceiling",
    description: "It grows after heavy rain.",
    status: "in_progress",
    priority: "high",
  },
  {
    daysAgo: 2,
    place: "A 3.01",
    category: "electrical",
    title: "Intercom is too quiet",
    description: "Visitors are hard to understand.",
    status: "in_progress",
  },
  {
    daysAgo: 2,
    place: "B 1.02",
    category: "plumbing",
    title: "Low pressure in the bathroom",
    description: "The kitchen tap is fine.",
    status: "open",
  },
  {
    daysAgo: 1,
    place: "A 3.02",
    category: "structural",
    title: "Draught at the balcony door",
    description: "The seal has come off.",
    status: "open",
  },
  {
    daysAgo: 1,
    place: "B 4.02",
    category: "noise",
    title: "Fan on the roof hums",
    description: "It can be heard in the bedroom.",
    status: "open",
  },
  {
    daysAgo: 1,
    place: "Yard",
    category: "cleaning",
    title: "Paper bin is always full",
    description: "A second one would help.",
    status: "open",
    priority: "low",
  },
  {
    daysAgo: 1,
    place: "Laundry",
    category: "appliance",
    title: "Dryer takes no coins",
    description: "They fall straight through.",
    status: "open",
    priority: "low",
  },
  {
    daysAgo: 59,
    house: BIRCH,
    place: "Cellar",
    category: "electrical",
    title: "Cellar light stays on",
    description: "The timer does not switch it off.",
    status: "closed",
    resolution: "The timer was replaced.",
  },
  {
    daysAgo: 22,
    house: BIRCH,
    place: "1",
    category: "heating",
    title: "Thermostat is stuck",
    description: "The living room is far too warm.",
    status: "closed",
    resolution: "It has a new valve head.",
  },
  {
    daysAgo: 3,
    house: BIRCH,
    place: "6",
    category: "plumbing",
    title: "Kitchen drain smells",
    description: "Mostly in the evening.",
    status: "in_progress",
  },
  {
    daysAgo: 1,
    house: BIRCH,
    place: "Yard",
    category: "other",
    title: "Bicycle stand is bent",
    description: "A van has backed into it.",
    status: "open",
  },
];
