import { newId } from "#backbone/basics";
import { comeAndGo } from "../world/leaving.ts";
import { neighbours } from "../world/neighbours.ts";
import type { Bench } from "./lib/bench.ts";
import { figure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

export const b13: Bench = {
  id: "B13",
  title:
    "a resident moves out: until the building and all that was said there is closed to them",
  units: { ended: "ms" },
  goals: [
    {
      name: "404 to the token given out before, for building, posts, comments, conversations, members, resources, ms",
      value: (round) => figure(round, "moving out", "ended"),
      atMost: 1_000,
    },
  ],
  limit:
    "The way of one event, and whoever looks: eight requests one after the other, every 20 ms.",
  async open() {
    const world = await openWorld();
    const house = await neighbours(world);
    const measure = async () => ({
      ended: (await comeAndGo(house, `Mover-${newId()}`)).tookMs,
    });
    return { variants: [{ name: "moving out", measure }], close: () => world.dispose() };
  },
};
