import { outboxMixin } from "@residents/backbone";
import type { Context, ServiceSchema } from "moleculer";

const products: ServiceSchema = {
  name: "products",
  mixins: [outboxMixin()],
  actions: {
    create: {
      params: { name: "string" },
      handler(ctx: Context<{ name: string }>) {
        const { name } = ctx.params;
        return this.transaction(ctx, async (tx) => {
          const { insertedId } = await tx.collection("products").insertOne({ name });
          tx.publish("product.created", { name }, { aggregateId: insertedId });
          return { id: insertedId };
        });
      },
    },
  },
};

export default products;
