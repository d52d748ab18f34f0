/** Tests that documents of the first releases, which lack some fields, follow today's rules after their migration. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { buildings } from "../../../services/notifications/directory/directory.ts";
import { applyNewerFields } from "../../../services/notifications/directory/people.ts";
import { completeDocuments } from "../../../services/notifications/migrations/complete-documents.ts";
import schema from "../../../services/notifications/notifications.service.ts";
import { people, pushSubscriptions } from "../../../services/notifications/repository.ts";
import { setUpService } from "../../support/services/service.ts";

const { db } = await setUpService(schema);

it("a profile without versions of its fields accepts only updates with a higher version", async () => {
  const _id = newId();
  await people(db).insertOne({ _id, email: "ann@example.com", locale: "en", version: 3 });
  await completeDocuments(db);
  const person = await people(db).findOne({ _id });
  expect(applyNewerFields(person, _id, { locale: "de" }, 3)).toBeUndefined();
  expect(applyNewerFields(person, _id, { locale: "de" }, 4).locale).toBe("de");
});

it("old buildings and devices get their missing fields, and newer ones keep theirs", async () => {
  const [createdAt, registeredAt] = [new Date(1_000), new Date(2_000)];
  await buildings(db).insertMany([{ _id: "old" }, { _id: "new", version: 5 }]);
  await pushSubscriptions(db).insertMany([
    { _id: "old", endpoint: "a", createdAt },
    { _id: "new", endpoint: "b", createdAt, registeredAt },
  ]);
  await completeDocuments(db);
  const read = (collection) => collection(db).find().sort({ _id: -1 }).toArray();
  expect(await read(buildings)).toMatchObject([{ version: 1 }, { version: 5 }]);
  expect(await read(pushSubscriptions)).toMatchObject([
    { registeredAt: createdAt },
    { registeredAt },
  ]);
});
