import { type BackboneSchema, consumerMixin } from "@residents/backbone";

const WAREHOUSE = ["A-1", "B-2"];

const shipping: BackboneSchema = {
  name: "shipping",
  mixins: [consumerMixin()],
  consumes: {
    async "order.placed"({ payload: { orderId, sku } }, tx) {
      if (!WAREHOUSE.includes(sku)) throw new Error(`${sku} is not in the warehouse.`);
      tx.collection("shipments").later.insertOne({ orderId, sku });
    },
  },
  actions: {
    list() {
      const shipments = this.broker.backbone.database(this.name).collection("shipments");
      return shipments.distinct("orderId");
    },
  },
};

export default shipping;
