/** Tests that stored idempotent responses that mention an erased person are blanked after the erasing transaction. */
import { expect, it, jest } from "@jest/globals";
import { idempotencyMixin, outboxMixin } from "#backbone";
import { isolate } from "#backbone/testing";
import { testServers } from "#harness/servers";
import {
  ERASED_RESPONSE,
  responseCollection,
} from "../../../mixins/idempotency/answer.ts";
import {
  blankAnswersWith,
  eraseResponses,
  mentionsErasedPerson,
} from "../../../mixins/idempotency/blank-answers.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();

it.each([[[]], [["ada@example.com"]]])(
  "a personal value that is queued for erasure while stored responses are being erased is handled in the next pass: %j",
  async (earlier) => {
    const mixins = [outboxMixin(), idempotencyMixin()];
    const schema = { name: "shop", mixins, actions: { show: () => "ada@example.org" } };
    const { broker, db, call, stop } = await isolate(schema, {
      mongoUrl: testServers().mongoUrl,
    });
    defer(stop);
    await call("shop.show", {}, { meta: { idempotencyKey: "key-1" } });
    // `afterCommit` is stubbed out, so that the test decides when the responses are blanked.
    const erase = (values) =>
      broker
        .getLocalService("shop")
        .transaction(null, ({ collection, now }) =>
          blankAnswersWith({ collection, now, db, afterCommit() {} }, "person-1", values),
        );
    await erase(earlier);
    jest
      .spyOn(responseCollection(db), "updateMany")
      .mockImplementationOnce(() => erase(["ada@example.org"]));
    await eraseResponses(db);
    await eraseResponses(db);
    expect(await responseCollection(db).distinct("answer")).toEqual([ERASED_RESPONSE]);
    expect(await db.collection("erased_people").findOne()).toEqual({
      _id: "person-1",
      at: expect.any(Date),
    });
  },
);

it("an id is found as a whole word, and a UUID anywhere", async () => {
  const schema = { name: "shop", mixins: [outboxMixin()] };
  const { db, stop } = await isolate(schema, { mongoUrl: testServers().mongoUrl });
  defer(stop);
  const uuid = crypto.randomUUID();
  const erased = ["ana", "/users/ana?tab=1", "to\nana", "users%2Fana", 42, `x${uuid}`];
  const kept = ["joana", "anatol", 1425];
  const docs = [...erased, ...kept].map((value, _id) => ({
    _id,
    answer: JSON.stringify(value),
  }));
  await responseCollection(db).insertMany(docs);
  await db
    .collection("erased_people")
    .insertMany(["ana", "42", uuid].map((_id) => ({ _id, answersWait: true })));
  for (const { _id, answer } of docs)
    expect(await mentionsErasedPerson(db, answer)).toBe(_id < erased.length);
  await eraseResponses(db);
  expect(
    await responseCollection(db).distinct("_id", { answer: ERASED_RESPONSE }),
  ).toEqual([...erased.keys()]);
});
