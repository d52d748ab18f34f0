import { relayMixin } from "#backbone";
import { asServiceSchema } from "#backbone/support";

export default asServiceSchema("relay", { mixins: [relayMixin()] });
