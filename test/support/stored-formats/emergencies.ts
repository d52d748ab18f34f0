/** Adds tickets whose reporter says whether they are an emergency. Releases support this from format 8 on. */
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
  // The fourth emergency exceeds the number of alarms that one person may raise in a day.
  for (const place of ["yard", "attic", "garage", "laundry"])
    await report(`Something is wrong in the ${place}`, true);
}
