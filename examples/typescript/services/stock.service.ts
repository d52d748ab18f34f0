import { consumerMixin } from "@residents/backbone";
import { Service, type ServiceBroker } from "moleculer";

export default class StockService extends Service {
  constructor(broker: ServiceBroker) {
    super(broker);
    this.parseServiceSchema({
      name: "stock",
      mixins: [consumerMixin()],
      actions: { list: this.list },
      consumes: {
        "product.created": ({ payload }, tx) =>
          tx.collection("shelves").later.insertOne({ name: payload.name, count: 0 }),
      },
    });
  }

  list(): Promise<object[]> {
    return this.broker.backbone
      .database(this.name)
      .collection("shelves")
      .find()
      .toArray();
  }
}
