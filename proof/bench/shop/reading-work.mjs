// The example of the integration guide: an action that reads before it writes, and three consumers of its event. The library
// and its peer run these same functions. `tx.collection(name)` is a collection within the transaction.
import { shipped } from "./drive.mjs";

const CUSTOMERS = 1_000;

/** Simultaneous orders are of different customers. */
export const findCustomerId = (sku) => Number(sku.slice(2)) % CUSTOMERS;

export async function place(tx, sku) {
  const customers = tx.collection("customers");
  const { _id: customerId } = await customers.findOne({ _id: findCustomerId(sku) });
  const { modifiedCount } = await customers.updateOne(
    { _id: customerId, credit: { $gte: 1 } },
    { $inc: { credit: -1 } },
  );
  if (modifiedCount === 0) throw new Error("No credit.");
  await tx.collection("orders").insertOne({ _id: sku, customerId });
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

/** The rest of an order whose customer has been read in this transaction, with writes whose results nobody needs. */
export function placeLater(tx, sku, { _id: customerId, credit }) {
  if (credit < 1) throw new Error("No credit.");
  tx.collection("customers").later.updateOne(
    { _id: customerId },
    { $inc: { credit: -1 } },
  );
  tx.collection("orders").later.insertOne({ _id: sku, customerId });
  return { sku, customerId };
}

export async function readByIds(collection, ids) {
  const found = await collection.find({ _id: { $in: ids } }).toArray();
  return new Map(found.map((one) => [one._id, one]));
}

/** The same effects for many orders, with one read. */
export const BULK_EFFECTS = {
  async shipping(tx, orders) {
    const addresses = await readByIds(
      tx.collection("addresses"),
      orders.map((one) => one.customerId),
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

const effectsDone = new Map();

/** Call it after the commit of an effect. An order is complete after all three. */
export function noteEffect({ sku }) {
  const count = (effectsDone.get(sku) ?? 0) + 1;
  if (count < 3) return void effectsDone.set(sku, count);
  effectsDone.delete(sku);
  shipped(sku);
}

export async function seed(database) {
  const rows = (fields) =>
    Array.from({ length: CUSTOMERS }, (_, _id) => ({ _id, ...fields }));
  await database("orders")
    .collection("customers")
    .insertMany(rows({ credit: 1e6 }));
  await database("shipping")
    .collection("addresses")
    .insertMany(rows({ street: "1 Elm Street" }));
  const others = {
    orders: "orders",
    shipping: "shipments",
    search: "entries",
    audit: "lines",
  };
  for (const [service, name] of Object.entries(others))
    await database(service).createCollection(name);
}
