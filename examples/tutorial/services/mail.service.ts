import {
  type BackboneSchema,
  consumerMixin,
  jobKind,
  jobsMixin,
} from "@residents/backbone";

const confirm = jobKind<{ orderId: string }>({
  kind: "confirm",
  async run({ data }) {
    // A real service would call its e-mail provider here.
    console.log(`E-mail: thank you for ${data.orderId}`);
    return (tx) => tx.collection("sent").insertOne({ orderId: data.orderId });
  },
});

const mail: BackboneSchema = {
  name: "mail",
  mixins: [consumerMixin(), jobsMixin({ kinds: [confirm] })],
  consumes: {
    "order.placed": ({ payload: { orderId } }, tx) =>
      tx.schedule(confirm.job({ key: orderId, data: { orderId } })),
  },
};

export default mail;
