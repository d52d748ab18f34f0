/** What releases have from format 8 on: people's own word on an emergency. */
import { type House, send } from "./activity.ts";

export async function declareEmergencies(house: House): Promise<void> {
  const report = (title: string, isEmergency: boolean) =>
    send(house, house.people.resident, "POST /tickets", {
      unitId: house.unitId,
      category: "other",
      title,
      description: "Please have a look.",
      isEmergency,
    });
  await report("It smells of gas in the kitchen", false);
  // The last one is beyond a person's alarms of a day.
  for (const place of ["yard", "attic", "garage", "laundry"])
    await report(`Something is wrong in the ${place}`, true);
}
