/**
 * Sets up how the demo building handles tickets: its service hours, a team of caretakers, a common area and a shared
 * ticket view.
 */
import type { DemoContext } from "./context.ts";

export async function seedServiceDesk({
  manager,
  staff,
  buildingId,
}: DemoContext): Promise<void> {
  await manager.call("PATCH", `/buildings/${buildingId}/service`, {
    week: [
      { days: [1, 2, 3, 4, 5], from: "08:00", to: "18:00" },
      { days: [6], from: "09:00", to: "13:00" },
    ],
    holidays: { country: "DE", region: "BE" },
  });
  const team = {
    name: "Caretakers",
    categories: ["electrical", "cleaning"],
    members: [{ userId: staff.id }],
  };
  await manager.call("POST", `/buildings/${buildingId}/teams`, {
    ...team,
    assigns: true,
  });
  await manager.call("POST", `/buildings/${buildingId}/common-areas`, {
    name: "Stairway",
  });
  const view = {
    name: "Late or urgent",
    filter: { priority: ["urgent", "high"], status: ["open", "in_progress"] },
  };
  await manager.call("POST", "/ticket-views", {
    ...view,
    buildingId,
    sort: "due",
    shared: true,
  });
}
