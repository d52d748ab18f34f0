/** Generates programs of writes whose values are hard to copy, and change after each call. */
import * as fc from "fast-check";
import { BSON } from "mongodb";

class Money {
  cents = 1;
  parts = [{ cents: 1 }];
}
class Secret {
  #count = 1;
  raise = () => this.#count++;
  toBSON() {
    return { count: this.#count };
  }
}
class Registry extends Map {}

/** For each kind of value, a function that creates one, and a function that changes it. */
const VALUES = {
  plain: [() => ({ list: [1, { n: 1 }] }), ({ list }) => list.push(2)],
  instance: [() => new Money(), (money) => money.parts[0].cents++],
  toBSON: [() => new Secret(), (secret) => secret.raise()],
  map: [
    () =>
      new Registry([
        ["2", new Money()],
        ["1", 0],
      ]),
    (map) => map.get("2").cents++,
  ],
  set: [() => new Set([1]), (set) => set.add(set.size + 1)],
  date: [() => new Date(0), (date) => date.setTime(date.getTime() + 1)],
  bytes: [() => Uint8Array.of(1), (bytes) => bytes[0]++],
  binary: [() => new BSON.Binary(Buffer.of(1), 128), (binary) => binary.put(2)],
  code: [
    () => new BSON.Code("n", { n: new BSON.Double(1) }),
    ({ scope }) => Object.assign(scope, { n: 2 }),
  ],
  scalars: [
    () => [
      new BSON.Decimal128("1.10"),
      BSON.Long.ONE,
      new BSON.Double(1),
      2n,
      /a/i,
      new BSON.UUID("0".repeat(32)),
    ],
    (list) => list.reverse(),
  ],
};

const COLLATION = { collation: { locale: "en", strength: 1 } };
const ID_OF_OTHER_BSON = { _bsontype: "ObjectId", [Symbol.for("@@mdb.bson.version")]: 1 };

/** Each step returns a method's name, its arguments, and its options. */
const STEPS = {
  insert: ({ _id, value }) => ["insertOne", [{ _id, value, n: 0 }]],
  insertInstance: ({ _id, value }) => [
    "insertOne",
    [Object.assign(new Money(), { _id, value })],
  ],
  insertMap: ({ _id, value }) => [
    "insertOne",
    [
      new Map([
        ["_id", _id],
        ["value", value],
      ]),
    ],
  ],
  insertMany: ({ _id, value }) => ["insertMany", [[{ _id: `${_id}1`, value }, { _id }]]],
  insertUnchecked: ({ _id }) => [
    "insertMany",
    [
      [
        { _id: `${_id}2`, n: 101 },
        { _id, n: 101 },
      ],
    ],
    { bypassDocumentValidation: true },
  ],
  upsert: ({ _id, value }) => [
    "updateOne",
    [{ _id }, { $set: { value } }],
    { upsert: true },
  ],
  keepUndefined: ({ _id, value }) => [
    "updateOne",
    [{ _id }, { $set: { value, gap: undefined } }],
    { ignoreUndefined: false },
  ],
  setCode: ({ _id }) => [
    "updateMany",
    [{ _id: { $gte: _id } }, { $set: { code: "same" } }],
  ],
  useVariable: ({ _id }) => [
    "updateMany",
    [{}, [{ $set: { by: "$$by" } }]],
    { let: { by: _id } },
  ],
  updateAnyCase: ({ _id }) => [
    "updateOne",
    [{ _id: _id.toUpperCase() }, { $inc: { n: 1 } }],
    COLLATION,
  ],
  deleteAnyCase: ({ _id }) => ["deleteOne", [{ _id: _id.toUpperCase() }], COLLATION],
  deleteByValue: ({ value }) => ["deleteMany", [{ value: { $eq: value } }]],
};
const FAULTY_STEPS = {
  insertInvalid: ({ _id }) => ["insertOne", [{ _id, n: 101 }]],
  insertManyInvalid: ({ _id }) => ["insertMany", [[{ _id: `${_id}3` }, { _id, n: 101 }]]],
  updateInvalid: ({ _id }) => [
    "updateOne",
    [{ _id }, { $set: { n: 101 } }],
    { upsert: true },
  ],
  withoutOperator: ({ _id }) => ["updateOne", [{ _id }, { n: 1 }]],
  unknownOperator: ({ _id }) => ["updateOne", [{ _id }, { $raise: { n: 1 } }]],
  unknownIndex: ({ _id }) => ["deleteOne", [{ _id }], { hint: "missing" }],
  otherBson: ({ _id }) => ["insertOne", [{ _id, author: ID_OF_OTHER_BSON }]],
};

const ALL_STEPS = { ...STEPS, ...FAULTY_STEPS };

const pickName = (steps, weight) => ({
  arbitrary: fc.constantFrom(...Object.keys(steps)),
  weight,
});
const step = fc.record({
  name: fc.oneof(pickName(STEPS, 10), pickName(FAULTY_STEPS, 1)),
  _id: fc.constantFrom("a", "b", "c", "d"),
  read: fc.constantFrom("none", "none", "none", "none", "findOne", "command"),
});
export const writeProgram = fc.record({
  kind: fc.constantFrom(...Object.keys(VALUES)),
  publishes: fc.boolean(),
  steps: fc.array(step, { minLength: 2, maxLength: 6 }),
});

/** Plays a program on the collection `things`, and returns what its reads have seen. */
export async function playWrites(
  { kind, steps },
  writer,
  db,
  getSession,
  extraOptions = undefined,
) {
  const [create, change] = VALUES[kind];
  const value = create();
  const seen = [];
  let session = null;
  for (const { name, _id, read } of steps) {
    const [method, args, options] = ALL_STEPS[name]({ _id, value });
    await writer[method](
      ...args,
      extraOptions ? { ...options, ...extraOptions } : options,
    );
    change(value);
    if (read === "none") continue;
    session ??= getSession();
    const found =
      read === "findOne"
        ? await db.collection("things").findOne({ _id }, { session })
        : (await db.command({ find: "things", filter: { _id } }, { session })).cursor
            .firstBatch;
    seen.push(BSON.EJSON.stringify(found));
  }
  return seen;
}

export const describeError = ({
  name,
  code,
  message,
  keyPattern,
  keyValue,
  errInfo,
  writeErrors,
}) => ({
  name,
  code,
  // MongoDB puts the name of its command before some messages.
  message: message.replace(/^.* :: caused by :: | \(later\.\w+ on things\)$/g, ""),
  // For `insertMany`, the library gives the key too, although the driver does not.
  details: writeErrors
    ? writeErrors.map(({ index, code, errmsg, errInfo }) => ({
        index,
        code,
        errmsg,
        errInfo,
      }))
    : { keyPattern, keyValue, errInfo },
});
