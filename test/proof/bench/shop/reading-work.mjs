// The business logic of the benchmark `reading`, taken from the integration guide: an action that reads before it
// writes, and three consumers of its event. Both the library's shop and the hand-written shop run these functions.
// `tx.collection(name)` returns a collection that is bound to the transaction.
import { recordShipment } from "./drive.mjs";

const CUSTOMER_COUNT = 1_000;

/**
 * Derives the customer from the order's SKU, so that simultaneous orders belong to different customers. For example,
 * "A-1042" belongs to customer 42.
 */
export const findCustomerId = (sku) => Number(sku.slice(2)) % CUSTOMER_COUNT;

export async function placeOrder(tx, sku) {
  const customers = tx.collection("customers");
  const { _id: customerId } = await customers.findOne({ _id: findCustomerId(sku) });
  const { modifiedCount } = await customers.updateOne(
    { _id: customerId, credit: { $gte: 1 } },
    { $inc: { credit: -1 } },
  );
  if (modifiedCount === 0) throw new Error("No credit.");
  tx.collection("orders").later.insertOne({ _id: sku, customerId });
  return { sku, customerId };
}

export const EFFECTS = {
  async shipping(tx, { sku, customerId }) {
    const { street } = await tx.collection("addresses").findOne({ _id: customerId });
    await tx.collection("shipments").insertOne({ sku, street });
  },
  search: (tx, { sku, customerId }) =>
    tx
      .collection("entries")
      .updateOne({ _id: sku }, { $set: { customerId } }, { upsert: true }),
  audit: (tx, payload) => tx.collection("lines").insertOne({ ...payload }),
};

/**
 * Places an order for a customer who has already been read in this transaction. The results of the writes aren't
 * needed, so they use `later`, which sends them just before the commit.
 */
export function placeWithDeferredWrites(tx, sku, { _id: customerId, credit }) {
  if (credit < 1) throw new Error("No credit.");
  tx.collection("customers").later.updateOne(
    { _id: customerId },
    { $inc: { credit: -1 } },
  );
  tx.collection("orders").later.insertOne({ _id: sku, customerId });
  return { sku, customerId };
}

export async function readByIds(collection, ids) {
  const docs = await collection.find({ _id: { $in: ids } }).toArray();
  return new Map(docs.map((doc) => [doc._id, doc]));
}

/**
 * The handlers of the three consumers in their bulk form. Each takes many orders, and reads from the database at most
 * once.
 */
export const BULK_EFFECTS = {
  async shipping(tx, orders) {
    const addresses = await readByIds(
      tx.collection("addresses"),
      orders.map((order) => order.customerId),
    );
    for (const { sku, customerId } of orders)
      tx.collection("shipments").later.insertOne({
        sku,
        street: addresses.get(customerId).street,
      });
  },
  search(tx, orders) {
    for (const { sku, customerId } of orders)
      tx.collection("entries").later.updateOne(
        { _id: sku },
        { $set: { customerId } },
        { upsert: true },
      );
  },
  audit(tx, orders) {
    for (const order of orders) tx.collection("lines").later.insertOne({ ...order });
  },
};

const effectCountBySku = new Map();

/**
 * Counts that one consumer has committed its work for an order. The order is recorded as shipped when all three
 * consumers have done so.
 */
export function recordEffect({ sku }) {
  const count = (effectCountBySku.get(sku) ?? 0) + 1;
  if (count < 3) return void effectCountBySku.set(sku, count);
  effectCountBySku.delete(sku);
  recordShipment(sku);
}

export async function seed(database) {
  const createRows = (fields) =>
    Array.from({ length: CUSTOMER_COUNT }, (_, _id) => ({ _id, ...fields }));
  await database("orders")
    .collection("customers")
    .insertMany(createRows({ credit: 1e6 }));
  await database("shipping")
    .collection("addresses")
    .insertMany(createRows({ street: "1 Elm Street" }));
  const emptyCollections = {
    orders: "orders",
    shipping: "shipments",
    search: "entries",
    audit: "lines",
  };
  for (const [service, name] of Object.entries(emptyCollections))
    await database(service).createCollection(name);
}
