/** Tests that a search document loses its author even if the author is deleted while a transaction is writing it. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { JOBS, type JobDoc } from "#backbone/operations";
import { createWorld } from "#harness/cluster";
import { publishEvents } from "#harness/crowd";
import { contracts } from "../../../services/contracts.ts";
import relay from "../../../services/relay/relay.service.ts";
import { documentCollection } from "../../../services/search/generation.ts";
import type { SearchDoc } from "../../../services/search/model.ts";
import search from "../../../services/search/search.service.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { world, broker } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const broker = await world.startBroker({ contracts, services: [relay, search] });
  return { world, broker };
});

it("a second cleanup removes a deleted author from search documents that were committed after the first cleanup", async () => {
  const userId = newId();
  await publishEvents(broker, "iam", "user.deleted", [{ userId, version: 2 }]);
  const db = broker.backbone.database("search");
  const jobs = db.collection<JobDoc>(JOBS);
  const job = await world.whenSettled(
    () => jobs.findOne({ _id: `forget/${userId}` }),
    "the second look",
  );
  // A MongoDB transaction can last 60 s, so the second cleanup must come later than that.
  expect(job.dueAt.getTime() - Date.now()).toBeGreaterThan(60_000);
  const documents = documentCollection(db, 1);
  const lateDocument = {
    _id: `post/${newId()}`,
    type: "post",
    ownerId: userId,
    shelf: null,
    words: ["lift"],
    at: new Date(),
  };
  await documents.insertOne(lateDocument as unknown as SearchDoc);
  await jobs.updateOne({ _id: job._id }, { $set: { dueAt: new Date(0) } });
  await world.settled();
  expect(await documents.countDocuments({ ownerId: userId })).toBe(0);
  expect(await documents.countDocuments({ _id: lateDocument._id, ownerId: null })).toBe(
    1,
  );
});
