/** Checks that `tx.collection` takes the calls that the driver takes, and that `tx.publish` takes a job's times. */
import type { PublishOptions, Tx } from "#backbone";

interface Order {
  _id: string;
  status: "open" | "paid";
  tags: string[];
}
declare const tx: Tx;
declare const probeTx: Tx<"probe">;
const made = { probeId: "p", size: 1 };
declare const text: string;
const orders = tx.collection<Order>("orders");

(await orders.find().toArray()) satisfies Order[];
(await orders.countDocuments()).toFixed();
(await orders.findOne())?.status satisfies string | undefined;
(
  await orders.findOne<{ total: number }>({}, { projection: { total: 1 } })
)?.total.toFixed();
(await orders.find<{ total: number }>({}).next())?.total.toFixed();
(await orders.distinct("tags")).map((tag) => tag.toUpperCase());
(await orders.distinct("address.city")) satisfies string[];
(await orders.distinct("status")).includes(text);
// @ts-expect-error: a status is no number
(await orders.distinct("status")) satisfies number[];
// @ts-expect-error: an order has no total
(await orders.findOne({}))?.total;
declare const found: Awaited<ReturnType<typeof orders.findOne>>;
found satisfies Order | null;
type Method = (typeof orders)[
  | "countDocuments"
  | "aggregate"
  | "deleteOne"
  | "deleteMany"];
declare const firstArgument: Parameters<Method>[0];
firstArgument satisfies object;

(await tx.collection("untyped").distinct("_id")).map((id) => id as string);
declare const list: Order[];
list.forEach(orders.later.insertOne, orders.later);
await Promise.all(list.map(orders.insertOne.bind(orders)));

await orders.findOneAndUpdate({}, [{ $set: { status: "paid" } }]);
await orders.deleteMany();
orders.later.deleteOne({ _id: "A" }, { collation: { locale: "en", strength: 1 } });

probeTx.publish("probe.made", made, { dueAt: "2030-01-01" });
probeTx.publish("probe.made", made, { dueAt: Date.now() });
export const readDueAt = (options: PublishOptions) => options.dueAt?.getTime();
export const mock: Pick<Tx, "publish"> = {
  publish: (_type, _payload, options) => String(options?.dueAt?.getTime()),
};
